//! What a check should have seen, but did not. Fixed limits, such as a third operation, are no gaps.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::{
    app::{
        judge::{baseline::Baseline, outcome::Run, success},
        model::{
            clock,
            exchange::{self, REPLAYED},
            ids::Role,
            statement::{parsed::PLAIN_SETS, reply::Reply, sql_facts::Interior},
            step::Step,
            table::{self, Column},
        },
    },
    engine::{process_group, redis_command, resp},
};

#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    strum::Display,
    strum::VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Gap {
    /// The search ended before a schedule with one pause had run.
    PauseLeftOut,
    /// The operation never sent the statement before which it was to pause.
    PauseMissed,
    FaultLeftOut,
    FaultMissed,
    /// A round trip has several statements that could not be paused apart.
    Procedure,
    /// One process of the worker ran two jobs at once.
    OverlappingJobs,
    DelayedJob,
    /// The idle application repeats a statement on a table that operations write.
    BackgroundStatement,
    UncomparedValue,
    /// The actors interleaved, and wrote a value that differs in every run.
    StaleWrite,
    /// A schedule sent other messages, increments or outside lookups than any serial run.
    UncomparedEffect,
    /// A schedule printed a stack trace that no serial run has.
    LoggedError,
    /// An idempotent operation responds before it has stored anything.
    WriteAfterResponse,
    /// Too many rows look alike to tell whether their ids refer to each other correctly.
    AmbiguousRows,
    LongReply,
    UnseenResponses,
    /// The response does not tell a success from a refusal.
    UnclearSuccess,
    /// An operation did its work for only one of the two buyers.
    IdleBuyer,
    /// Both actors sent one idempotency key, but the stub never answers that it is in use.
    KeyInUse,
    /// A warning did not show again in a replay.
    UnrepeatedWarning,
    /// A recorded request changed something, but cannot be checked.
    RequestLeftOut,
    /// Two recorded requests share a row, but got no schedule.
    PairLeftOut,
    /// Work in the background writes a table at no fixed time, so the table is not compared.
    BackgroundWork,
}

/// Each gap, with what it concerns: statements, columns or keys.
pub(crate) type Gaps = BTreeMap<Gap, BTreeSet<String>>;

pub(crate) fn add(gaps: &mut Gaps, gap: Gap, subjects: impl IntoIterator<Item = String>) {
    for subject in subjects {
        gaps.entry(gap).or_default().insert(subject);
    }
}

/// Adds the gaps that one run shows.
pub(crate) fn add_of_run(gaps: &mut Gaps, run: &Run) {
    let texts = |is_selected: fn(&Step) -> bool| {
        let mut labels = BTreeSet::new();
        let steps = run
            .steps
            .iter()
            .filter(move |step| is_selected(step) && labels.insert(step.statement.label()));
        steps.map(|step| step.statement.text.clone())
    };
    // The values in a statement differ from run to run, so one run's are enough.
    for (gap, is_selected) in [
        (
            Gap::Procedure,
            (|step| {
                step.statement.interior == Interior::Closed || step.statement.calls_compound_routine
            }) as fn(&Step) -> bool,
        ),
        (Gap::OverlappingJobs, |step| step.overlaps_job),
    ] {
        if !gaps.contains_key(&gap) {
            add(gaps, gap, texts(is_selected));
        }
    }
    add(
        gaps,
        Gap::DelayedJob,
        run.state.delay_queues.iter().cloned().chain(tables_with_delayed_jobs(run)),
    );
    add(gaps, Gap::UncomparedValue, unread_keys(run));
    let sets_sequence = run.steps.iter().any(|step| step.statement.facts.sets_sequence);
    add(
        gaps,
        Gap::UncomparedValue,
        sets_sequence.then(|| "the sequence that `setval` moves".to_owned()),
    );
    add(gaps, Gap::KeyInUse, calls_with_shared_key(run));
    for (role, ending) in &run.endings {
        let last = run.exchanges_of(*role).next_back();
        let is_cut = last.map_or(ending.stdout.len() >= process_group::KEPT_MAX, |exchange| {
            exchange.body.len() >= exchange::BODY_MAX
        });
        add(
            gaps,
            Gap::LongReply,
            (is_cut && ending.has_succeeded).then(|| role.letter().to_owned()),
        );
    }
}

/// The tables that a worker polls, and in which a new row has a time that has not come yet.
fn tables_with_delayed_jobs(run: &Run) -> impl Iterator<Item = String> {
    let is_polled = |name: &str| {
        run.steps
            .iter()
            .any(|step| step.is_poll && step.statement.tables.contains(&table::word(name)))
    };
    let clock = run.state.clock;
    let is_due_later = move |(column, value): (&Column, &Option<String>)| {
        let is_expiry = ["expir", "lease", "lock", "until"]
            .iter()
            .any(|word| column.name.to_lowercase().contains(word));
        let offset = value.as_ref().and_then(|value| clock::offset(value, clock));
        // A server may round a time up to the next second.
        !is_expiry && !column.is_key && offset.is_some_and(|offset| offset > clock.length + 1.0)
    };
    let rows = run
        .state
        .changes
        .iter()
        .filter(move |change| change.count > 0 && is_polled(&change.table.name));
    let delayed =
        rows.filter(move |change| change.table.columns.iter().zip(&change.row).any(is_due_later));
    delayed.map(|change| change.table.name.clone())
}

/// The Redis keys that a run has set, but that could not be read back.
fn unread_keys(run: &Run) -> Vec<String> {
    let mut keys =
        Vec::from_iter(run.state.has_unread_keys.then(|| "all of its many Redis keys".to_owned()));
    for step in run.steps.iter().filter(|step| step.has_effect()) {
        let commands = &step.statement.commands;
        let is_set = |name: &str| PLAIN_SETS.contains(&name);
        if commands.iter().any(|(name, key)| is_set(name) && key.len() >= resp::ARGUMENT_MAX) {
            keys.push(format!("Redis keys with names of {} bytes or more", resp::ARGUMENT_MAX));
        }
        if commands.iter().any(|(name, _)| name == "MSET")
            && step.statement.clauses.values.len() > 2
        {
            keys.push("the Redis keys of an MSET after its first".to_owned());
        }
        if commands.len() >= redis_command::KEYS_MAX {
            keys.push(format!(
                "the Redis keys of a MULTI after its first {}",
                redis_command::KEYS_MAX
            ));
        }
    }
    keys
}

fn calls_with_shared_key(run: &Run) -> impl Iterator<Item = String> {
    // After a fault, the first call has ended before its retry begins.
    let steps = run.steps.iter().filter(|_| !run.plan.pauses.is_empty());
    let replays = steps.filter(|step| step.reply == Reply::Value(REPLAYED.to_owned()));
    let shared = replays.filter(|replay| {
        run.steps.iter().any(|first| {
            first.slot != replay.slot && first.statement.label() == replay.statement.label()
        })
    });
    shared.filter_map(|step| step.statement.call_name().map(str::to_owned))
}

/// Adds the gaps that the serial runs show together.
pub(crate) fn add_of_baseline(
    gaps: &mut Gaps,
    baseline: &Baseline<'_>,
    background_tables: &BTreeSet<String>,
) {
    let steps = || baseline.serial.iter().flat_map(|run| &run.steps).filter(|step| !step.is_poll);
    let written: BTreeSet<&String> = steps()
        .filter(|step| step.has_effect())
        .filter_map(|step| step.statement.target.as_ref())
        .collect();
    let is_written = |table: &&String| written.contains(&table::word(table));
    add(gaps, Gap::BackgroundStatement, background_tables.iter().filter(is_written).cloned());
    let heartbeats = baseline.observer.ignored.heartbeats().iter().filter(is_written);
    add(
        gaps,
        Gap::UncomparedValue,
        heartbeats.map(|table| format!("{table}, which the idle worker writes too")),
    );
    let mut work = baseline.alone(Role::A).steps_of(Role::A).filter(|step| step.has_effect());
    let unacknowledged =
        work.next().filter(|first| baseline.cast.is_retry && first.follows_response);
    add(gaps, Gap::WriteAfterResponse, unacknowledged.map(|step| step.statement.text.clone()));
    let has_responses = baseline.serial.iter().any(|run| !run.exchanges.is_empty());
    if baseline.cast.project.serve.is_some() && !has_responses {
        gaps.entry(Gap::UnseenResponses).or_default();
    }
    for (role, operation) in baseline.cast.operations() {
        let success = baseline.observer.success(role);
        let has_worked = |role| {
            baseline
                .serial
                .iter()
                .any(|run| success::has_worked(run, role, operation, &baseline.observer.ignored))
        };
        let places =
            success::unclear_places(success, &baseline.serial, role, &baseline.observer.ignored);
        add(gaps, Gap::UnclearSuccess, places);
        if baseline.cast.has_one_operation() && !has_worked(role) && has_worked(role.other()) {
            add(gaps, Gap::IdleBuyer, [baseline.cast.buyer(role).to_string()]);
        }
    }
}
