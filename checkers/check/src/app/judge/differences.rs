//! Lists every way in which a run differs from one serial order. What varies between serial
//! runs, such as an id or a time, is no difference. Nothing else is forgiven here.

use std::cell::LazyCell;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            comparison::{
                pattern::{Pattern, Sample},
                record_diff::{DiffKind, RecordDiff},
            },
            outcome::{Outcome, Run},
            references::{Reference, References},
            stack_trace,
        },
        model::{exchange::Exchange, ids::Role, tokens},
    },
    engine::redis_command::KeyId,
};

#[derive(Debug, Clone)]
pub(super) enum Difference {
    /// In a row or an outside call, or in a key if Redis is the only store.
    Data(RecordDiff),
    /// Each row has a counterpart, but no renaming of the generated values fits all of them.
    Renaming,
    /// A query of `--invariant` returned a row.
    Invariant,
    /// The operation succeeded. In the serial order, it is refused or does not run.
    Success(Role),
    /// The operation failed. In the serial order, it succeeds or does not run.
    Failure(Role),
    /// An operation failed in both, but with another status or exit code.
    Refusal,
    /// An operation was refused with a GraphQL or JSON-RPC error that no serial run has.
    RpcError,
    /// The operation ended with an unhandled error.
    Error(Role),
    Deadlock,
    /// A violated constraint failed an operation that succeeds in every serial order.
    Constraint(Role),
    /// Two inserts lock the same keys in opposite orders. No pause is possible inside a statement.
    InsertOrder,
    /// In the response of an operation that succeeded.
    Reply(RecordDiff),
    /// Each reply fits, but not under the renaming of the rows.
    ReplyRenaming,
    /// In the value of a Redis key beside an SQL database.
    KeyValue(KeyId, RecordDiff),
    ExtraKey(KeyId),
    MissingKey(KeyId),
    /// In the notifications, increments or outside lookups with this name.
    Message(String),
    /// This kind of process printed a stack trace, as it does in no serial run.
    StackTrace(&'static str),
    /// The order is a serial one of requests, but not of whole operations.
    RequestOrder,
}

pub(super) fn list(run: &Run, reference: &Reference, baseline: &Baseline<'_>) -> Vec<Difference> {
    let mut differences = in_records(&run.outcome, reference);
    differences.extend(in_endings(run, reference, &baseline.references));
    differences.extend(has_new_rpc_error(run, baseline).then_some(Difference::RpcError));
    differences.extend(in_keys(&run.outcome, reference, &baseline.references));
    differences.extend(in_messages(&run.outcome, reference));
    differences.extend(run.outcome.violation.is_some().then_some(Difference::Invariant));
    differences.extend((!reference.plan.pauses.is_empty()).then_some(Difference::RequestOrder));
    let is_new = |process: &&str| {
        !baseline.serial.iter().flat_map(with_stack_trace).any(|known| known == *process)
    };
    differences.extend(with_stack_trace(run).filter(is_new).map(Difference::StackTrace));
    differences
}

/// Replies are compared under the renaming of the rows, and so only if the rows match.
fn in_records(outcome: &Outcome, Reference { pattern, .. }: &Reference) -> Vec<Difference> {
    let sample = outcome.sample();
    if pattern.matches_with_replies(sample) {
        return Vec::new();
    }
    if pattern.matches_data(sample) {
        let diffs = pattern.reply_differences(sample);
        if diffs.is_empty() {
            return vec![Difference::ReplyRenaming];
        }
        // Only a success has a reply, so an extra or a missing one is listed with the endings.
        let changed =
            diffs.into_iter().filter(|diff| matches!(diff.kind, DiffKind::Changed { .. }));
        return changed.map(Difference::Reply).collect();
    }
    match pattern.data_differences(sample) {
        diffs if diffs.is_empty() => vec![Difference::Renaming],
        diffs => diffs.into_iter().map(Difference::Data).collect(),
    }
}

fn in_endings(run: &Run, reference: &Reference, references: &References) -> Vec<Difference> {
    let Outcome { succeeded, refusals, errors, timed_out, has_deadlock, .. } = &run.outcome;
    let new_successes = succeeded.difference(reference.succeeded());
    let mut differences: Vec<_> = new_successes.copied().map(Difference::Success).collect();
    for (role, refusal) in refusals {
        differences.extend(match reference.samples[0].refusals.get(role) {
            Some(serial) => (serial != refusal).then_some(Difference::Refusal),
            None => Some(Difference::Failure(*role)),
        });
        let mut orders = references.all.iter().filter(|order| order.is_complete());
        if run.fatal_violation(*role).is_some() && orders.all(|it| it.succeeded().contains(role)) {
            differences.push(Difference::Constraint(*role));
        }
    }
    differences.extend(errors.keys().chain(timed_out).copied().map(Difference::Error));
    differences.extend(has_deadlock.then_some(Difference::Deadlock));
    differences.extend(run.opposite_inserts().map(|_| Difference::InsertOrder));
    differences
}

/// Some servers report an exception just as a deliberate error, so only the message tells them apart.
fn has_new_rpc_error(run: &Run, baseline: &Baseline<'_>) -> bool {
    let messages =
        |run: &Run, role: Role| {
            let errors = run.exchanges_of(role).flat_map(Exchange::rpc_errors);
            let is_generated = |word: &str| baseline.observer.generated.has_word(run, word);
            Vec::from_iter(errors.map(|it| {
                tokens::skeleton(it["message"].as_str().unwrap_or_default(), &is_generated)
            }))
        };
    let Outcome { refusals, errors, .. } = &run.outcome;
    refusals.keys().filter(|role| !errors.contains_key(role)).any(|role| {
        let is_known =
            |own: &String| baseline.serial.iter().any(|it| messages(it, *role).contains(own));
        !messages(run, *role).iter().all(is_known)
    })
}

fn in_keys<'a>(
    outcome: &'a Outcome,
    reference: &'a Reference,
    references: &'a References,
) -> Vec<Difference> {
    let serial_keys = reference.samples[0].keys.keys();
    let missing = serial_keys.filter(|key| !outcome.keys.contains_key(*key));
    let mut differences: Vec<_> = missing.cloned().map(Difference::MissingKey).collect();
    let similar_orders =
        LazyCell::new(|| [references.matching(outcome), references.with_same_updates(outcome)]);
    for (key, value) in &outcome.keys {
        let mut patterns = Vec::from_iter(reference.key_pattern(key));
        if patterns.is_empty() {
            differences.push(Difference::ExtraKey(key.clone()));
            // Another order with these rows may tell what the key should hold.
            let in_orders = |orders: &Vec<&'a Reference>| {
                Vec::from_iter(orders.iter().filter_map(|order| order.key_pattern(key)))
            };
            patterns =
                similar_orders.iter().map(in_orders).find(|it| !it.is_empty()).unwrap_or_default();
        }
        let mismatches: Option<Vec<_>> =
            patterns.iter().map(|pattern| pattern.mismatch(value, outcome.clock)).collect();
        if let Some([value, serial_value]) = mismatches.into_iter().flatten().next() {
            let diff = RecordDiff::of_key(&key.1, value, serial_value);
            differences.push(Difference::KeyValue(key.clone(), diff));
        }
    }
    differences
}

fn in_messages(outcome: &Outcome, reference: &Reference) -> Vec<Difference> {
    let mut samples: Vec<Sample<'_>> =
        reference.samples.iter().map(Outcome::message_sample).collect();
    // Their number may vary even without concurrency.
    let has_as_many = |sample: &Sample<'_>| sample.records.len() == outcome.messages.len();
    if samples.iter().any(has_as_many) {
        samples.retain(has_as_many);
    }
    let pattern = Pattern::learn(&samples).or_else(|| Pattern::learn(&samples[..1]));
    let pattern = pattern.filter(|it| !it.matches_with_replies(outcome.message_sample()));
    let diffs = pattern.iter().flat_map(|it| it.data_differences(outcome.message_sample()));
    diffs.map(|diff| Difference::Message(diff.name)).collect()
}

/// The kinds of process that have printed a stack trace.
fn with_stack_trace(run: &Run) -> impl Iterator<Item = &'static str> {
    let logs = run.logs.iter().map(|(slot, log)| (slot.process_name(), log));
    let outputs = logs.chain(run.endings.values().map(|ending| ("command", &ending.stderr)));
    outputs.filter(|(_, output)| stack_trace::has_trace(output)).map(|(process, _)| process)
}
