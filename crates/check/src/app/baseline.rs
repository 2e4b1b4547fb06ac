//! The serial runs, which define the correct outcomes, and the verdict on any other run.

use std::collections::{BTreeMap, BTreeSet};

use tokio::time::{self, Duration, Instant};

use crate::{
    app::{
        comparison::Comparison,
        failure_probe,
        gate::Step,
        plan::{Buyer, Plan},
        run::{Run, Runner},
        statement::{Conflict, Kind},
    },
    engine::inconclusive::{Inconclusive, Measured, inconclusive},
};

const ORDERS: [&[Buyer]; 4] = [&Buyer::BOTH, &[Buyer::B, Buyer::A], &[Buyer::A], &[Buyer::B]];
/// Between two runs that are compared, so that timestamps in whole seconds differ too.
const IDLE: Duration = Duration::from_millis(1_100);
const LINGER_MARGIN: Duration = Duration::from_millis(200);

/// What is wrong with a run, the worst first.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::Display, strum::VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Verdict {
    Race,
    Invariant,
    LeaseExpired,
    Leftover,
    Deadlock,
}

pub(crate) struct Baseline {
    /// One run for each of [`ORDERS`].
    pub serial: Vec<Run>,
    /// The tables that an operation writes or locks, as words of a statement.
    pub written: BTreeSet<String>,
}

/// The serial runs, or how they failed to repeat.
type Repeated = Result<Vec<Run>, Inconclusive>;

impl Baseline {
    pub(crate) async fn measure(
        runner: &mut Runner<'_>,
        progress: &dyn Fn(String),
    ) -> Measured<Self> {
        if let Some(violation) = runner.violation().await? {
            return inconclusive(format!(
                "`{}` returns rows before any operation has run. A query of --invariant must select \
                 what is wrong, such as a negative stock",
                violation.query
            ));
        }
        progress("Running the operation without concurrency".to_owned());
        let warm_up = warm_up(runner).await?;
        let mut serial = serial_runs(runner, warm_up).await?;
        if serial.is_err() && runner.args().serve.is_some() {
            progress("Restarting the application for each run".to_owned());
            runner.restarts_apps = true;
            serial = serial_runs(runner, None).await?;
        }
        let serial = serial?;
        if serial[0].succeeded.len() == 2 {
            failure_probe::require_failure(&runner.testbed.commands).await?;
            if runner.comparison.rows(&serial[0].changes).is_empty()
                && runner.args().invariant.is_empty()
            {
                let reason = "the command always succeeds and changes no row that is compared, so a \
                    race would not show. Check that it performs the operation, and that --ignore \
                    leaves its tables in";
                return Err(runner.explain(reason, &serial[0], Buyer::A).await);
            }
        }
        let mut written = BTreeSet::new();
        for run in &serial {
            let timing = &mut runner.timing;
            timing.longest_sleep = timing.longest_sleep.max(run.longest_sleep);
            for (performed, step) in run.performed() {
                let count = timing.occurrences.entry(performed.pause.label).or_default();
                *count = (performed.pause.occurrence + 1).max(*count);
                if step.statement.kind == Kind::Write {
                    written.extend(step.statement.tables.iter().cloned());
                }
            }
            written.extend(run.changes.iter().map(|it| runner.comparison.tables[it.table].word()));
        }
        Ok(Self { serial, written })
    }

    /// False if a pause before this step has the same effect as one after it.
    pub(crate) fn matters(&self, step: &Step) -> bool {
        let statement = &step.statement;
        statement.kind != Kind::Read
            || statement.is_opaque
            || statement.tables.is_empty()
            || !statement.tables.is_disjoint(&self.written)
            || step.in_transaction && step.may_take_snapshot
    }

    /// The serial runs with one buyer allow the other one to abort, as in optimistic locking.
    pub(crate) fn judge(&self, run: &Run, comparison: &Comparison) -> Option<Verdict> {
        let matches = |serial: &Run| {
            serial.succeeded == run.succeeded
                && comparison.difference(&run.changes, &serial.changes).is_empty()
        };
        let is_seed = run.succeeded.is_empty() && comparison.rows(&run.changes).is_empty();
        let is_serial = is_seed || self.serial.iter().any(matches);
        if !is_serial && run.has_expired_key {
            Some(Verdict::LeaseExpired)
        } else if !is_serial && run.succeeded.len() == 2 {
            Some(Verdict::Race)
        } else if run.violation.is_some() {
            Some(Verdict::Invariant)
        } else if !is_serial {
            Some(Verdict::Leftover)
        } else {
            run.conflicts().contains(&Conflict::Deadlock).then_some(Verdict::Deadlock)
        }
    }

    /// The index of the serial run that is most like `run`.
    pub(crate) fn nearest(&self, run: &Run, comparison: &Comparison) -> usize {
        let distance = |serial: &Run| {
            let is_other = serial.succeeded != run.succeeded;
            let rows = comparison.difference(&run.changes, &serial.changes).len();
            (is_other && serial.plan.order.len() == 1, is_other, rows)
        };
        (0..self.serial.len()).min_by_key(|it| distance(&self.serial[*it])).unwrap_or_default()
    }
}

/// Fills pools and caches, and learns what the application sends on its own. Returns the run,
/// unless it ended before the application's last write.
async fn warm_up(runner: &mut Runner<'_>) -> Measured<Option<Run>> {
    let run = runner.run(&Plan::serial(ORDERS[0])).await?;
    if run.steps.iter().all(|step| step.statement.kind == Kind::Redis) {
        let outcome = if run.succeeded.contains(&Buyer::A) { "" } else { "failed, and " };
        let reason = format!(
            "the command {outcome}sent no SQL statement to the temporary database. If it used \
             another database, it may have changed that one. Make it use DATABASE_URL, or with \
             --serve, send its request to $APP_URL, in single quotes"
        );
        return Err(runner.explain(&reason, &run, Buyer::A).await);
    }
    if !run.succeeded.contains(&Buyer::A) {
        let reason = "the command failed without concurrency. It must exit with 0 on the seed data";
        return Err(runner.explain(reason, &run, Buyer::A).await);
    }
    runner.testbed.database.check_schema().await?;
    let halfway = Instant::now() + IDLE / 2;
    time::sleep(IDLE).await;
    let mut linger = None;
    runner.testbed.gate().send_modify(|traffic| {
        let mut counts: BTreeMap<(Buyer, u32), usize> = BTreeMap::new();
        for (buyer, statement, at) in &traffic.idle {
            let count = counts.entry((*buyer, statement.label())).or_default();
            *count += 1;
            if *count > 1 && *at > halfway {
                traffic.background.insert(statement.label());
            }
        }
        let late = traffic.idle.iter().filter(|(_, statement, _)| {
            statement.kind == Kind::Write && !traffic.background.contains(&statement.label())
        });
        let delays = late.filter_map(|(buyer, _, at)| {
            at.checked_duration_since(run.operations[*buyer as usize].ended?)
        });
        linger = delays.max();
    });
    runner.timing.linger = linger.map_or(Duration::ZERO, |it| it.min(IDLE) + LINGER_MARGIN);
    Ok(linger.is_none().then_some(run))
}

/// Runs each order. The first one also learns the volatile columns from an earlier run of itself.
async fn serial_runs(runner: &mut Runner<'_>, warm_up: Option<Run>) -> Measured<Repeated> {
    let mut runs = Vec::new();
    for order in ORDERS {
        let mut run = runner.run(&Plan::serial(order)).await?;
        if !run.succeeded.contains(&order[0]) {
            let reason = format!(
                "the command failed with BUYER={}, although it ran first on the restored seed data. \
                 Check that the seed suits both buyers, and that the operation keeps no state in \
                 files or other servers",
                order[0] as usize + 1
            );
            return Ok(Err(runner.explain(&reason, &run, order[0]).await));
        }
        // A warm-up may differ from later runs, so it gets a second comparison.
        if runs.is_empty() && warm_up.as_ref().is_none_or(|it| learn(runner, it, &run).is_err()) {
            time::sleep(IDLE).await;
            let earlier = run;
            run = runner.run(&earlier.plan).await?;
            if let Err(reason) = learn(runner, &earlier, &run) {
                return Ok(Err(runner.explain(&reason, &run, Buyer::B).await));
            }
        }
        runs.push(run);
    }
    Ok(Ok(runs))
}

/// Learns the volatile columns from two runs of one order, or says how else they differ.
pub(crate) fn learn(runner: &mut Runner<'_>, earlier: &Run, later: &Run) -> Result<(), String> {
    if earlier.succeeded != later.succeeded {
        return Err(format!(
            "two identical runs without concurrency differ: first {}, then {}. Check that the \
             operation makes no random choice, and keeps no state in files or other servers",
            earlier.successes(),
            later.successes()
        ));
    }
    runner.comparison.learn(&earlier.changes, &later.changes).map_err(|table| {
        format!(
            "two identical runs without concurrency change different rows of {table}. If a random \
             choice or a background job causes that, pass --ignore {table}, and test that table \
             with --invariant"
        )
    })
}
