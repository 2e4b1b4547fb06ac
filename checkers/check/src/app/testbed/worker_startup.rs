//! Starts the workers, and learns what they send while they have no job.

use std::{collections::BTreeSet, ffi::OsStr};

use tokio::time::{self, Duration, Instant};

use crate::{
    app::{
        model::ids::Slot,
        proxy::{
            gate::Polls,
            idle_log::{IdleLog, IdleStatement},
        },
        testbed::commands::{Commands, Identity, advice_on_exit},
        waits,
    },
    engine::{flags::seconds, inconclusive::Fallible, process_group::Process},
};

/// Starts a worker for each identity, and waits until all are idle.
pub(super) async fn start(
    commands: &Commands<'_>,
    worker: &OsStr,
    identities: &[Identity],
) -> Fallible<Vec<Process>> {
    let spawn = |identity| commands.spawn_shell(worker, identity);
    let workers = identities.iter().map(spawn).collect::<Fallible<Vec<_>>>()?;
    let is_known = !commands.gate.borrow().polls.labels.is_empty();
    let deadline = Instant::now() + commands.project.patience;
    let mut statements = 0;
    let mut quiet = Duration::ZERO;
    loop {
        time::sleep(waits::WORKER_START_TICK).await;
        if let Some((worker, status)) = workers.iter().find_map(|it| Some((it, it.status()?))) {
            let reason =
                format!("the worker exited ({status}). {}", advice_on_exit(worker, status));
            return Err(commands.explain(&reason, &[("worker", worker)]).await);
        }
        let (is_connected, count, is_polling) = {
            let traffic = commands.gate.borrow();
            let clients = Slot::WORKERS.map(|slot| &traffic.clients[slot]);
            let is_blocked = clients.iter().all(|it| it.blocked > 0);
            let log = &traffic.worker_idle.0;
            let is_polling = is_blocked || log.values().any(IdleStatement::is_periodic);
            (clients.iter().all(|it| it.accepted > 0), log.len(), is_polling)
        };
        if !is_connected || std::mem::replace(&mut statements, count) != count {
            quiet = Duration::ZERO;
        }
        // A worker that is busy may still be starting.
        quiet += if workers.iter().all(Process::is_asleep) {
            waits::WORKER_START_TICK
        } else {
            waits::WORKER_START_TICK / 10
        };
        let settled = match (is_known, is_polling) {
            (true, _) => waits::RESTARTED_WORKER_SETTLED,
            (false, true) => waits::WORKER_SETTLED,
            (false, false) => waits::SLOW_WORKER_SETTLED,
        };
        if quiet >= settled || is_connected && Instant::now() > deadline {
            break;
        }
        if Instant::now() > deadline {
            let reason = format!(
                "the worker connected to neither the test database nor Redis in {}. Its queue \
                 must be in one of them: make it use DATABASE_URL and REDIS_URL",
                seconds(waits::missed(commands.project.patience))
            );
            return Err(commands.explain(&reason, &[("worker", &workers[0])]).await);
        }
    }
    if !is_known {
        let polls = polls(&commands.gate.borrow().worker_idle);
        commands.gate.set_polls(polls);
    }
    Ok(workers)
}

fn polls(log: &IdleLog) -> Polls {
    let labels = |is_selected: fn(&IdleStatement) -> bool| {
        log.0.iter().filter(|(_, it)| is_selected(it)).map(|(label, _)| *label).collect()
    };
    // A job may release its lock with the same script as the worker does, as with Celery and redis-py.
    let uses_lock = |script: &IdleStatement| {
        let mut acquires = log.0.values().map(|it| &it.statement).filter(|it| it.is_redis_claim());
        acquires.any(|acquire| !acquire.keys.is_disjoint(&script.statement.keys))
    };
    Polls {
        labels: labels(|_| true),
        fetches: labels(|it| it.has_been_empty && (it.is_periodic() || it.statement.is_blocking())),
        claims: labels(|it| it.has_been_empty),
        scripts: log
            .0
            .iter()
            .filter(|(_, it)| !uses_lock(it))
            .filter_map(|(label, it)| Some((it.statement.script_hash.clone()?, *label)))
            .collect(),
        periodic: labels(IdleStatement::is_periodic),
        period: log.0.values().filter_map(|it| it.period).max().unwrap_or_default(),
    }
}

/// The tables that an idle worker keeps writing.
pub(super) fn heartbeat_tables(log: &IdleLog) -> BTreeSet<String> {
    let heartbeats = log.0.values().filter(|it| it.is_periodic() && !it.has_been_empty);
    heartbeats.filter_map(|it| it.statement.target.clone()).collect()
}
