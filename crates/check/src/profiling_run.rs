//! Runs one worker alone to learn its commands, keys and TTL, or why it cannot be checked.

use std::{collections::BTreeMap, fmt::Write};

use tokio::{
    sync::Semaphore,
    time::{self, Duration, Instant},
};

use crate::{
    args::CheckArgs,
    keyspace_observer::{Key, KeyId},
    lock_profile::{Profile, TTL_MIN},
    trial::{Inconclusive, Measured, inconclusive, seconds},
    trial_run::Case,
    worker::Worker,
    worker_history::{Fault, History, Phase},
};
use locklab_embedded::redis::ask;
use locklab_shop::backends::version::ServerVersion;

const TRIES: usize = 3;
/// Each step multiplies the cases.
const STEPS_MAX: usize = 32;

type Keys = BTreeMap<KeyId, Key>;

/// The lock's profile and the version of Redis. An error is a message for the user.
pub(crate) async fn measure(args: &CheckArgs) -> Measured<(Profile, ServerVersion)> {
    let (mut setup, boots, mut tries) = (Profile::default(), Semaphore::new(1), 0);
    loop {
        tries += 1;
        let mut case = Case::start(args, &setup, &boots, true).await?;
        let measured = run_alone(&mut case).await;
        let version = version(&case).await;
        let Some(worker) = case.workers.pop() else { return Ok((measured?, version)) };
        if !setup.needs_replica && worker.get(sends_wait) {
            drop(case);
            (setup.needs_replica, tries) = (true, 0);
            continue;
        }
        // A stall may have cost the worker its lease, and with it some of its steps.
        let may_have_stalled = worker.get(|it| {
            it.violation.is_none() && it.has_ended() && it.steps.iter().any(|it| it.succeeded())
        });
        match measured {
            Ok(profile) if tries == TRIES || worker.get(|it| profile.exited_in_time(it)) => {
                return Ok((profile, version));
            }
            Err(reason) if tries == TRIES || !may_have_stalled => {
                return inconclusive(explain(&worker, reason).await);
            }
            _ => {}
        }
    }
}

fn sends_wait(history: &History) -> bool {
    history.steps.iter().any(|step| step.name == "WAIT")
}

async fn run_alone(case: &mut Case<'_>) -> Measured<Profile> {
    let worker = case.worker(Fault::None).await?;
    let lacks_replica = |it: &History| sends_wait(it) && !case.profile.needs_replica;
    worker.until("call $LOCKLAB/read", |it| it.entered.is_some() || lacks_replica(it)).await?;
    if worker.get(lacks_replica) {
        return inconclusive("the worker needs a replica");
    }
    if worker.get(|it| it.steps.is_empty()) {
        return inconclusive(
            "the worker entered its critical section without sending a command to REDIS_URL. The \
             worker may have no lock, or only a local lock. If the worker uses another Redis, it \
             may have changed keys there",
        );
    }
    let held = keys(case).await?;
    worker.completes().await?;
    let released = keys(case).await?;

    let keys = lock_keys(&held, &released);
    let key_ttl = keys.iter().filter_map(|id| held.get(id)?.ttl).min();
    let ttl = case.args.ttl.or(key_ttl);
    let seen = if keys.is_empty() { case.keyspace.lock().await.last_ttl } else { ttl };
    if let Some(ttl) = seen.filter(|ttl| *ttl < TTL_MIN) {
        let (ttl, min) = (seconds(ttl), seconds(TTL_MIN));
        return inconclusive(format!(
            "the lock's TTL is {ttl}, but the check needs at least {min}. Is the TTL in the \
             wrong unit?"
        ));
    }
    if keys.is_empty() {
        return inconclusive(
            "the worker entered its critical section, but Redis contains no lock key",
        );
    }
    let steps = |phase| worker.get(|it| it.steps_in(phase).cloned().collect::<Vec<_>>());
    let (acquire, release) = (steps(Phase::Acquire), steps(Phase::Release));
    if acquire.len() + release.len() > STEPS_MAX {
        return inconclusive(format!(
            "the worker sends more than {STEPS_MAX} commands. Remove the Redis commands that are \
             not part of your lock"
        ));
    }
    let (expires, needs_replica) = (key_ttl.is_some(), case.profile.needs_replica);
    let is_named = acquire.iter().any(|step| step.succeeded() && step.mentions(&keys));
    let named_keys = if is_named { keys.clone() } else { Vec::new() };
    Ok(Profile { acquire, release, keys, named_keys, expires, ttl, needs_replica })
}

async fn keys(case: &Case<'_>) -> Measured<Keys> {
    let mut keyspace = case.keyspace.lock().await;
    keyspace.observe(Instant::now()).await?;
    Ok(keyspace.keys.clone())
}

/// Of the keys that exist in the critical section, prefers those that the release changes, and
/// then those that expire. This leaves out fencing counters, caches and probes.
fn lock_keys(held: &Keys, released: &Keys) -> Vec<KeyId> {
    let rank = |id: &KeyId, key: &Key| {
        let is_probe = key.ttl.is_some_and(|ttl| ttl < Duration::from_millis(100));
        let is_released = released.get(id).is_none_or(|after| after.digest != key.digest);
        (!is_probe, is_released, key.ttl.is_some())
    };
    let best = held.iter().map(|(id, key)| rank(id, key)).max();
    held.iter().filter(|(id, key)| Some(rank(id, key)) == best).map(|(id, _)| id.clone()).collect()
}

async fn version(case: &Case<'_>) -> ServerVersion {
    let info = ask::<redis::InfoDict>(&case.redis.primary, &["INFO", "server"]).await.ok();
    let named = [("Valkey", "valkey_version"), ("Redis", "redis_version")].into_iter().find_map(
        |(product, field)| Some(format!("{product} {}", info.as_ref()?.get::<String>(field)?)),
    );
    ServerVersion { backend: "redis", version: named.unwrap_or_else(|| "unknown".to_owned()) }
}

/// Adds what helps to debug the worker.
async fn explain(worker: &Worker, Inconclusive(mut text): Inconclusive) -> String {
    // Its last output may still be in the pipe.
    time::sleep(Duration::from_millis(100)).await;
    if worker.get(|it| it.connects == 0 && it.entered.is_none()) {
        text += "\nYour program never connected to REDIS_URL. If your program connected to another \
             Redis server, check that server for changed keys.";
    }
    if let Some(error) = worker.get(|it| it.last_error.clone()) {
        let hint = if error.starts_with("NOAUTH") {
            " Your program must log in with REDIS_PASSWORD."
        } else {
            ""
        };
        write!(text, "\nThe last error from Redis: {error}{hint}").ok();
    }
    if let Some(status) = worker.process.status().filter(|status| !status.success()) {
        write!(text, "\nYour program ended with {status}.").ok();
    }
    let output = worker.process.output();
    if !output.is_empty() {
        write!(text, "\nThe end of your program's output:\n  {}", output.replace('\n', "\n  "))
            .ok();
    }
    text + "\nTo get an example program, run: locklab check --example php|python|node|sh"
}
