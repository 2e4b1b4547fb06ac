//! The gaps that a single run shows, whatever its outcome.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::{
            gap::{self, Gap, Gaps},
            outcome::Run,
        },
        model::{
            clock,
            exchange::{self, REPLAYED},
            statement::{parsed::PLAIN_SETS, reply::Reply, sql_facts::Interior},
            step::Step,
            table::Change,
        },
    },
    engine::{process_group, redis_command, resp},
};

/// Adds the gaps that one run shows.
pub(crate) fn add(gaps: &mut Gaps, run: &Run) {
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
            gap::add(gaps, gap, texts(is_selected));
        }
    }

    gap::add(
        gaps,
        Gap::DelayedJob,
        run.state.delay_queues.iter().cloned().chain(tables_with_delayed_jobs(run)),
    );
    gap::add(gaps, Gap::UncomparedValue, unread_keys(run));
    let sets_sequence = run.steps.iter().any(|step| step.statement.facts.sets_sequence);
    gap::add(
        gaps,
        Gap::UncomparedValue,
        sets_sequence.then(|| "the sequence that `setval` moves".to_owned()),
    );

    gap::add(gaps, Gap::KeyInUse, calls_with_shared_key(run));
    for (role, ending) in &run.endings {
        let last = run.exchanges_of(*role).next_back();
        let is_cut = last.map_or(ending.stdout.len() >= process_group::KEPT_MAX, |exchange| {
            exchange.body.len() >= exchange::BODY_MAX
        });
        gap::add(
            gaps,
            Gap::LongReply,
            (is_cut && ending.has_succeeded).then(|| role.letter().to_owned()),
        );
    }
}

/// The tables in which a new row has a future time, in a column that a worker's poll reads.
fn tables_with_delayed_jobs(run: &Run) -> impl Iterator<Item = String> {
    let clock = run.state.clock;
    let is_delayed = move |change: &&Change| {
        let polls = run.steps.iter().filter(|step| step.is_poll).map(|step| &step.statement);
        let polls = polls.filter(|poll| poll.tables.contains(&change.table.word()));
        change.table.columns.iter().zip(&change.row).any(|(column, value)| {
            let offset = value.as_ref().and_then(|value| clock::offset(value, clock));
            // A server may round a time up to the next second.
            offset.is_some_and(|offset| offset > clock.length + 1.0)
                && !column.is_key
                && polls.clone().any(|poll| poll.facts.may_read(&column.name.to_lowercase()))
        })
    };
    let new_rows = run.state.changes.iter().filter(|change| change.count > 0);
    new_rows.filter(is_delayed).map(|change| change.table.name.clone())
}

/// The Redis keys that a run has set, but that could not be read back.
fn unread_keys(run: &Run) -> Vec<String> {
    if run.state.key_changes.is_some() {
        return Vec::new();
    }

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
