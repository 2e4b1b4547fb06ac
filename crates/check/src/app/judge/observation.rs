//! Reads from the steps and the output of a run how each operation fared.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};

use crate::{
    app::{
        diagnosis::stack_trace,
        judge::{
            comparison::record::{self, Record, Source},
            outcome::{Outcome, UnhandledError},
        },
        project::ignore::Ignored,
        run::{
            history::{Ending, Event, Exit, FinalState, Run},
            ids::{Role, Slot},
            step::Step,
        },
        statement::{
            parsed::is_redis_read,
            reply::Conflict,
            sql_facts::{IfLocked, Kind},
        },
    },
    engine::redis_command::KeyId,
};

/// The signals by which a program crashes: ILL, TRAP, ABRT, BUS, FPE and SEGV. A shell adds 128.
const CRASH_SIGNALS: [i32; 6] = [4, 5, 6, 7, 8, 11];
const PLAIN_SETS: [&str; 6] = ["SET", "SETEX", "PSETEX", "MSET", "HSET", "HMSET"];

pub(crate) fn observe(run: &Run, ignored: &Ignored) -> Outcome {
    let FinalState { clock, changes, calls, violation, keys, expired_keys, .. } = &run.state;
    let mut outcome = Outcome {
        clock: *clock,
        records: [record::of_rows(changes, ignored), record::of_calls(calls, ignored)].concat(),
        keys: keys.iter().map(|(key, value)| (key.clone(), record::normalized(value))).collect(),
        violation: violation.clone(),
        has_expired_lease: has_shared_lease(run, expired_keys),
        has_deadlock: run.conflicts().contains(&Conflict::Deadlock),
        ..Outcome::default()
    };
    for (&role, ending) in &run.endings {
        let steps: Vec<&Step> = run.steps_of(role).collect();
        if ending.has_succeeded {
            outcome.succeeded.insert(role);
            outcome.records.push(reply(run, role, ending));
        }
        if has_skipped(&steps) {
            outcome.skipped.insert(role);
        }
        if steps
            .iter()
            .any(|it| is_refused_lock(it) || it.reply.conflict().is_some() || is_void_write(it))
        {
            outcome.contended.insert(role);
        }
        if let Some(error) =
            unhandled_error(run, role, ending).filter(|_| !has_timed_out(run, role, ending))
        {
            outcome.errors.insert(role, error);
        }
    }
    outcome
}

/// The response to an operation's last request, or else its standard output.
fn reply(run: &Run, role: Role, ending: &Ending) -> Record {
    let mut fields = Map::new();
    let body = match run.exchanges_of(role).next_back() {
        Some(exchange) => {
            fields.insert(
                "status".to_owned(),
                Value::String(exchange.status.unwrap_or_default().to_string()),
            );
            String::from_utf8_lossy(&exchange.body).into_owned()
        }
        None => ending.stdout.clone(),
    };
    fields.insert("body".to_owned(), record::parse(body.trim()));
    Record::new(Source::Reply, role.letter(), fields)
}

fn unhandled_error(run: &Run, role: Role, ending: &Ending) -> Option<UnhandledError> {
    if run.exchanges_of(role).any(|it| it.status == Some(500)) {
        return Some(UnhandledError::ServerError);
    }
    if run.exchanges_of(role).any(|it| it.is_dropped) {
        return Some(UnhandledError::Disconnect);
    }
    let signal = match ending.exit? {
        Exit::Code(0) => return None,
        Exit::Code(code) => Some(code - 128).filter(|signal| CRASH_SIGNALS.contains(signal)),
        Exit::Signal(signal) => Some(signal),
    };
    let exception = stack_trace::uncaught_exception(&ending.stdout, &ending.stderr);
    exception.map(UnhandledError::Exception).or(signal.map(UnhandledError::Signal))
}

/// Whether an operation gave up a wait that a pause had prolonged.
fn has_timed_out(run: &Run, role: Role, ending: &Ending) -> bool {
    let is_timeout = |it: &Step| {
        it.reply.conflict() == Some(Conflict::LockTimeout)
            && it.statement.facts.if_locked != IfLocked::Fail
    };
    let was_delayed = run.events.iter().any(|event| match *event {
        Event::Waited(index) | Event::Paused(index) => run.steps[index].role() == role,
        Event::Polled(slot) | Event::Stalled(slot) => slot.role() == role,
        _ => false,
    });
    let last_response =
        run.exchanges_of(role).next_back().map(|it| String::from_utf8_lossy(&it.body));
    // Only where the error is named: the code in a stack trace may have a parameter of that name.
    let says_so = |text: &str| {
        let mut lines =
            text.lines().filter(|it| !it.starts_with([' ', '\t', '#'])).map(str::to_lowercase);
        lines.any(|it| ["timeout", "timed out", "timedout"].iter().any(|word| it.contains(word)))
    };
    let short_response = last_response.filter(|it| it.len() < 1_000).unwrap_or_default();
    let has_conflict = run.steps_of(role).any(|it| it.reply.conflict().is_some());
    run.steps_of(role).any(is_timeout)
        || was_delayed
            && !has_conflict
            && [&*ending.stderr, run.log(role), &short_response].into_iter().any(says_so)
}

/// Whether a try-lock said that another actor has the lock.
pub(crate) fn is_refused_lock(step: &Step) -> bool {
    match step.statement.facts.if_locked {
        IfLocked::Refuse | IfLocked::SkipRows => step.reply.is_empty(),
        IfLocked::Fail => step.reply.conflict() == Some(Conflict::LockTimeout),
        IfLocked::Wait => step.statement.is_redis_claim() && step.reply.is_empty(),
    }
}

/// Whether a guarded `UPDATE`, or an `INSERT` that ignores conflicts, wrote no row.
pub(crate) fn is_void_write(step: &Step) -> bool {
    step.statement.kind == Kind::Write && step.statement.target.is_some() && step.reply.is_empty()
}

fn has_skipped(steps: &[&Step]) -> bool {
    // A lock that is a script or a row is recognized by its place: it is all that was tried.
    let is_claim = |step: &&Step| {
        let names_lock = |text: &str| ["lock", "lease", "mutex"].iter().any(|it| text.contains(it));
        let target = step.statement.target.as_deref();
        step.statement.is_script() && step.reply.is_empty()
            || target.is_some_and(names_lock)
                && (is_void_write(step) || step.reply.conflict() == Some(Conflict::Constraint))
    };
    steps.iter().any(|it| is_refused_lock(it) || is_claim(it))
        && !steps.iter().any(|it| it.has_effect())
}

/// The Redis keys that operations overwrite, or read and then change. Locks are not among them.
pub(crate) fn cache_keys(run: &Run) -> BTreeSet<KeyId> {
    let mut read: BTreeSet<(Slot, KeyId)> = BTreeSet::new();
    let mut keys = BTreeSet::new();
    let mut locks = BTreeSet::new();
    for (_, step) in run.performed() {
        for (name, key) in &step.statement.commands {
            let key = (step.database, key.clone());
            if is_redis_read(name) {
                read.insert((step.slot, key));
            } else if step.statement.is_redis_claim() {
                locks.insert(key);
            } else if PLAIN_SETS.contains(&name.as_str())
                || read.contains(&(step.slot, key.clone()))
            {
                keys.insert(key);
            }
        }
    }
    &keys - &locks
}

/// Whether one of these keys is a lock that two actors tried to take.
fn has_shared_lease(run: &Run, expired: &BTreeSet<Vec<u8>>) -> bool {
    let mut takers: BTreeMap<&Vec<u8>, BTreeSet<Slot>> = BTreeMap::new();
    for step in
        run.steps.iter().filter(|it| it.statement.is_redis_claim() || it.statement.is_script())
    {
        for (_, key) in step.statement.commands.iter().filter(|(_, key)| expired.contains(key)) {
            takers.entry(key).or_default().insert(step.slot);
        }
    }
    takers.values().any(|slots| slots.len() > 1)
}
