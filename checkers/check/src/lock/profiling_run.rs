//! Runs one worker alone to learn its commands, keys and TTL, or why it cannot be checked.

use std::{collections::BTreeMap, fmt::Write};

use tokio::time::{self, Duration, Instant};

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive, inconclusive},
        isolation,
        redis_command::KeyId,
        redis_link::missing_command,
        text::shorten,
        timestamps::{self, Timestamp},
    },
    lock::{
        args::CheckArgs,
        clock_keys, evidence,
        keyspace_observer::{Effect, Key},
        lock_profile::{Profile, TTL_MAX, TTL_MIN, TTL_PLAUSIBLE},
        refusal_hints,
        trial_run::{Case, Context},
        worker::Worker,
        worker_history::{Fault, History, Phase},
    },
};
use locklab_embedded::redis::ask;
use locklab_report::ServerVersion;

const TRIES: usize = 3;
/// Each step multiplies the schedules.
const STEPS_MAX: usize = 32;

type Keys = BTreeMap<KeyId, Key>;

/// The lock's profile and the version of Redis. An error is a message for the user.
pub(crate) async fn measure(
    args: &CheckArgs,
    progress: &dyn Fn(String),
) -> Fallible<(Profile, ServerVersion)> {
    let mut setup = Profile::default();
    let mut tries = 0;
    loop {
        tries += 1;
        let context = Context::new(args, &setup, progress);
        let mut case = Case::start(&context, true).await?;
        let measured = profile_uncontended(&mut case).await;
        let version = version(&case).await;
        let Some(worker) = case.workers.pop() else { return Ok((measured?, version)) };
        drop(case);
        if !setup.needs_replica && worker.get(sends_wait) {
            setup.needs_replica = true;
            tries = 0;
            continue;
        }
        // A stall may have cost the worker its lease, and with it some of its steps.
        let may_have_stalled = worker.get(|it| {
            let is_slow = it
                .exited
                .zip(it.steps.first())
                .is_some_and(|(exited, first)| exited - first.prepared >= TTL_MIN);
            it.violation.is_none() && is_slow
        });
        match measured {
            // Labels depend on the lock's keys, and only a second run shows which names are stable.
            Ok(profile) if setup.keys.is_empty() && !profile.keys.is_empty() => {
                setup = profile;
                tries = 0;
            }
            Ok(mut profile) if tries == TRIES || worker.get(|it| profile.released_in_time(it)) => {
                if !worker.get(|it| profile.released_in_time(it)) {
                    profile.gaps.push(
                        "the worker outlasted its lease when it ran alone, so it may have skipped \
                         its release (raise the TTL)",
                    );
                }
                reject_clock_keys(args, &setup, &profile)?;
                return Ok((with_all_permits(args, profile, progress).await?, version));
            }
            Err(reason) if tries == TRIES || !may_have_stalled => {
                return inconclusive(explain(&worker, reason).await);
            }
            _ => {}
        }
    }
}

/// A run-once guard may name its period. A lock that does cannot pass, and no schedule shows why.
fn reject_clock_keys(args: &CheckArgs, first: &Profile, second: &Profile) -> Fallible<()> {
    let is_shared = |key: &&KeyId| first.keys.iter().any(|it| clock_keys::have_same_stem(it, key));
    let mut keys = second.keys.iter().filter(is_shared).filter(|_| !args.once);
    let Some((key, period)) = keys.find_map(|it| Some((it, clock_keys::period_in(&it.1)?))) else {
        return Ok(());
    };
    inconclusive(format!(
        "the name of its key {} changes with the clock: {period} is the current period. When the \
         name changes, a second worker gets the lock although the first still holds it. Use a \
         constant name. If this is a rate limiter, pass --rate. If it runs a job once per period, \
         pass --once",
        key_name(key)
    ))
}

/// Runs the worker alone once more, because a key may depend on the clock in a way that its name
/// does not show.
///
/// # Errors
/// It now uses another key, so the search did not test one lock.
pub(crate) async fn confirm_keys(context: &Context<'_>) -> Fallible<()> {
    let Profile { keys: before, stable_keys, .. } = context.profile;
    let Some(old) = before.first().filter(|_| !stable_keys.is_empty()) else { return Ok(()) };
    let held = async {
        let mut case = Case::start(context, true).await?;
        case.holder(Fault::None).await?;
        keys(&case).await
    };
    let Ok(held) = held.await else {
        context.note_gap("the last run, which shows whether the key's name changes, had no result");
        return Ok(());
    };
    let is_unchanged = before.iter().any(|key| held.contains_key(key));
    match held.keys().find(|key| !stable_keys.contains(key)).filter(|_| !is_unchanged) {
        Some(new) => inconclusive(format!(
            "the name of its key changes with the clock: it was {} at the start of the check, and \
             {} at the end. When the name changes, a second worker gets the lock although the \
             first still holds it. Use a constant name",
            key_name(old),
            key_name(new)
        )),
        None => Ok(()),
    }
}

fn key_name((_, name): &KeyId) -> String {
    format!("`{}`", shorten(&String::from_utf8_lossy(name), 60))
}

/// Takes all permits of a semaphore, and adds the keys of the others if each has its own.
async fn with_all_permits(
    args: &CheckArgs,
    mut profile: Profile,
    progress: &dyn Fn(String),
) -> Fallible<Profile> {
    if args.holders == 1 {
        return Ok(profile);
    }
    let held = {
        let context = Context::new(args, &profile, progress);
        let mut case = Case::start(&context, true).await?;
        if let Some(permits) = case.count_permits(args.holders).await? {
            return inconclusive(format!(
                "it admits only {permits} at once, which is fewer than --holders"
            ));
        }
        keys(&case).await?
    };
    if !profile.stable_keys.is_empty() {
        profile.stable_keys.extend(held.keys().cloned());
    }
    for (id, key) in held {
        let is_sibling = profile.keys.iter().any(|it| clock_keys::have_same_stem(it, &id));
        if is_sibling && !profile.keys.contains(&id) {
            profile.named_keys.extend((!profile.named_keys.is_empty()).then(|| id.clone()));
            profile.keys.push(id);
            profile.kinds.push(key.kind);
        }
    }
    Ok(profile)
}

fn sends_wait(history: &History) -> bool {
    history.steps.iter().any(|step| step.name == "WAIT")
}

async fn profile_uncontended(case: &mut Case<'_>) -> Fallible<Profile> {
    let worker = case.worker(Fault::None).await?;
    let lacks_replica = |it: &History| sends_wait(it) && !case.profile.needs_replica;
    worker.until("call $LOCKLAB/read", |it| it.entered.is_some() || lacks_replica(it)).await?;
    if worker.get(lacks_replica) {
        return inconclusive("the worker needs a replica");
    }
    let held = keys(case).await?;
    let cost = worker.cost();
    let completed = worker.run_to_completion().await;
    if worker.get(|it| it.steps.is_empty() && it.violation.is_none()) {
        return inconclusive(
            "the worker entered its critical section without sending a command to REDIS_URL. The \
             worker may have no lock, only a local lock, or another Redis",
        );
    }
    completed?;
    let released = keys(case).await?;
    let history = worker.get(History::clone);

    let mut keys = lock_keys(&held, &released, &case.profile.keys);
    if keys.is_empty() {
        // It may release too early, or acquire too late.
        let effects = history.steps.iter().flat_map(|step| step.effects());
        keys.extend(
            effects
                .filter(|(_, effect)| *effect == Effect::Created)
                .take(1)
                .map(|(key, _)| key.clone()),
        );
    }
    let values: Vec<&Key> = keys.iter().filter_map(|id| held.get(id)).collect();
    let last_ttl = case.keyspace.lock().await.last_ttl;
    let key_ttl =
        if values.is_empty() { last_ttl } else { values.iter().filter_map(|key| key.ttl).min() };
    let times: Vec<Timestamp> =
        held.values().flat_map(|key| timestamps::find(&key.content)).collect();
    let stored = stored_deadline(&values, &history);
    let deadline = stored.filter(|deadline| key_ttl.is_some_and(|ttl| *deadline < ttl / 2));
    // A time in a value, or another key that expires first, may end the lease before the TTL does.
    let may_end_lease = |key: &Key| {
        timestamps::may_contain(&key.content) || key.ttl.is_some_and(|ttl| Some(ttl) < key_ttl)
    };
    let lease = key_ttl.filter(|_| !held.values().any(may_end_lease)).or(case.args.ttl).or(stored);
    let ttl = case.args.ttl.or(deadline).or(key_ttl);
    if let Some(ttl) = ttl.filter(|ttl| *ttl < TTL_MIN) {
        return inconclusive(format!(
            "the lock's TTL is {}, but the check needs at least {}. Is the TTL in the wrong unit?",
            seconds(ttl),
            seconds(TTL_MIN)
        ));
    }
    let steps = |phase| history.steps_in(phase).cloned().collect::<Vec<_>>();
    let acquire = steps(Phase::Acquire);
    let release = steps(Phase::Release);
    if acquire.len() + release.len() > STEPS_MAX {
        return inconclusive(format!(
            "the worker sends more than {STEPS_MAX} commands. Remove the Redis commands that are \
             not part of your lock"
        ));
    }
    let is_named = history.steps.iter().any(|step| step.was_executed() && step.mentions(&keys));
    let is_stable =
        case.profile.keys.is_empty() || keys.iter().all(|key| case.profile.keys.contains(key));
    let has_second_resolution = times.iter().any(|time| time.has_second_resolution);
    let needs_clock = case.args.ttl.or(deadline).is_some() || has_second_resolution;
    let mut warnings = warnings(case.args, &values, key_ttl);
    if has_second_resolution && ttl.is_some_and(|ttl| ttl <= Duration::from_secs(1)) {
        warnings.push(
            "The lock stores a time in whole seconds. If that ends the lease, a lease of 1 s or \
             less can end at once, and the check cannot tell an overlap from an expiry. Use \
             milliseconds, or a longer lease."
                .to_owned(),
        );
    }
    Ok(Profile {
        named_keys: if is_named && is_stable { keys.clone() } else { Vec::new() },
        stable_keys: held.keys().filter(|_| is_stable).cloned().collect(),
        kinds: values.iter().map(|key| key.kind.clone()).collect(),
        warnings,
        gaps: Vec::new(),
        expires: key_ttl.is_some(),
        needs_replica: case.profile.needs_replica,
        has_timestamps: !times.is_empty(),
        expires_by_wall_clock: needs_clock && ttl.is_some_and(|ttl| ttl <= TTL_MAX),
        setup_commands: history.setup_commands,
        is_ttl_the_lease: key_ttl == ttl,
        has_token: history.token.is_some(),
        acquire,
        release,
        keys,
        ttl,
        lease,
        has_second_resolution,
        cost,
    })
}

/// The lease, if the lock's value has its end. The key's TTL may then be only for cleaning up.
fn stored_deadline(values: &[&Key], history: &History) -> Option<Duration> {
    let age = history.steps.iter().rfind(|step| step.phase == Phase::Acquire)?.arrived.elapsed();
    let times = values.iter().flat_map(|key| timestamps::find(&key.content));
    let leases =
        times.filter_map(|time| Duration::try_from_secs_f64(time.offset + age.as_secs_f64()).ok());
    leases.filter(|lease| *lease >= TTL_MIN).min()
}

fn warnings(args: &CheckArgs, values: &[&Key], ttl: Option<Duration>) -> Vec<String> {
    let mut warnings = Vec::new();
    let is_current_second = |key: &&Key| {
        key.content.parse::<u64>().is_ok()
            && timestamps::find(&key.content)
                .iter()
                .any(|it| it.has_second_resolution && it.offset <= 0.0)
    };
    if values.iter().any(is_current_second) && args.ttl.is_none() && !args.once {
        warnings.push(
            "The lock's value is the current second. If it serves as the owner token, \
             two workers that start in the same second share it. Use a random token."
                .to_owned(),
        );
    }
    if let Some(ttl) = ttl.filter(|ttl| *ttl > TTL_PLAUSIBLE && !args.once && args.ttl.is_none()) {
        let count = ttl.as_secs();
        warnings.push(format!(
            "The TTL is {count} s, so a crash blocks everyone for {} minutes. If you meant \
             {count} ms, use PX instead of EX.",
            count / 60
        ));
    }
    warnings
}

async fn keys(case: &Case<'_>) -> Fallible<Keys> {
    let mut keyspace = case.keyspace.lock().await;
    keyspace.observe(Instant::now()).await?;
    Ok(keyspace.keys.clone())
}

/// Of the keys that exist in the critical section, prefers those that an earlier run had too, then
/// those that the release changes, and then those that expire. This leaves out presence keys,
/// fencing counters, caches and probes.
fn lock_keys(held: &Keys, released: &Keys, earlier: &[KeyId]) -> Vec<KeyId> {
    let rank = |id: &KeyId, key: &Key| {
        let is_probe = key.ttl.is_some_and(|ttl| ttl < Duration::from_millis(100));
        let is_released = released.get(id).is_none_or(|after| after.digest != key.digest);
        (earlier.contains(id), !is_probe, is_released, key.ttl.is_some())
    };
    let best = held.iter().map(|(id, key)| rank(id, key)).max();
    held.iter().filter(|(id, key)| Some(rank(id, key)) == best).map(|(id, _)| id.clone()).collect()
}

pub(crate) async fn version(case: &Case<'_>) -> ServerVersion {
    let info = ask::<redis::InfoDict>(&case.redis.primary, &["INFO", "server"]).await.ok();
    let named = info.as_ref().and_then(missing_command::product);
    ServerVersion { backend: "redis", version: named.unwrap_or_else(|| "unknown".to_owned()) }
}

/// Adds what helps to debug the worker.
pub(crate) async fn explain(
    worker: &Worker,
    Inconclusive { reason: mut text, .. }: Inconclusive,
) -> String {
    // Its last output may still be in the pipe.
    time::sleep(Duration::from_millis(100)).await;
    if worker.get(|it| it.connects == 0) {
        text += "\nYour program never connected to REDIS_URL.";
        if !isolation::is_active() {
            text += " If it connected to another Redis server, check that server for changed keys.";
        }
    }
    text.extend(refusal_hints::refusals().map(|hint| format!("\n{hint}")));
    if let Some(deployment) = worker.get(|it| it.probed_for) {
        write!(
            text,
            "\nIf your program uses {deployment}, which is not supported, connect to REDIS_URL \
             with an ordinary single-server client."
        )
        .ok();
    }
    let commands = worker.get(evidence::commands);
    if !commands.is_empty() {
        write!(text, "\nThe commands that it sent:\n  {}", commands.join("\n  ")).ok();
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
    text + "\nTo get an example program, run: locklab check --example python"
}
