//! What a schedule that has passed may have done wrong all the same, because the comparison cannot
//! see it. Each is a gap.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            comparison::pattern::{LooseCell, Uncompared},
            excuse::Excuse,
            gap::{self, Gap, Gaps},
            interleaving::{self, Interleaving},
            outcome::{Outcome, Run},
            stack_trace,
            verdict_rules::Reference,
        },
        model::{
            ids::Role,
            statement::{parsed::is_redis_read, reply::Reply},
            step::Step,
            table,
        },
    },
    engine::{redis_command::KeyId, text::shorten},
};

/// A read with at most this many columns wants each of them.
const NARROW_READ_MAX: usize = 3;

/// Adds the gaps of a schedule that has passed.
pub(crate) fn add_of_pass(
    gaps: &mut Gaps,
    baseline: &Baseline<'_>,
    run: &Run,
    excuse: Option<Excuse>,
) {
    let outcome = &run.outcome;
    let matching = baseline.judge.matching(outcome);
    if !matching.is_empty()
        && matching.iter().all(|reference| reference.pattern.is_ambiguous(outcome.sample()))
    {
        gaps.entry(Gap::AmbiguousRows).or_default();
    }
    if run.plan.pauses.is_empty() {
        return;
    }
    let interleaving = interleaving::of(run);
    let has_interleaved = !interleaving.reads.is_empty();
    gap::add(
        gaps,
        Gap::UncomparedValue,
        unexpected_keys(baseline, &matching, run, has_interleaved),
    );
    gap::add(gaps, Gap::StaleWrite, loose_cells(&matching, run, &interleaving));
    // Code that has met a conflict may send and print what no serial run does.
    if excuse.is_none() {
        gap::add(gaps, Gap::UncomparedEffect, baseline.judge.unusual_messages(outcome));
        let expected: BTreeSet<&str> = baseline.serial.iter().flat_map(with_stack_trace).collect();
        let unexpected = with_stack_trace(run).filter(|process| !expected.contains(process));
        gap::add(gaps, Gap::LoggedError, unexpected.map(str::to_owned));
    }
}

/// The Redis keys that exist although no serial run with these rows leaves them, or the reverse.
fn unexpected_keys(
    baseline: &Baseline<'_>,
    matching: &[&Reference],
    run: &Run,
    has_interleaved: bool,
) -> Vec<String> {
    let samples: Vec<&Outcome> = matching.iter().flat_map(|reference| &reference.samples).collect();
    let Some(first) = samples.first() else { return Vec::new() };
    let own = &run.outcome.keys;
    let new_since = |sample: &&Outcome| {
        Vec::from_iter(own.keys().filter(|key| !sample.keys.contains_key(*key)))
    };
    let is_set_by_operation = |key: &KeyId| {
        run.steps
            .iter()
            .any(|step| step.slot.is_operation() && step.written_keys().any(|own| own == *key))
    };
    let new = samples.iter().map(new_since).min_by_key(Vec::len).unwrap_or_default();
    // A key with a generated name is new in every run, so no serial run tells its value.
    let new = new.into_iter().filter_map(|key| match has_fixed_name(baseline, key) {
        true => Some(format!("{}, which no serial run with these rows leaves", key_name(key))),
        false => (has_interleaved && is_set_by_operation(key))
            .then(|| "a Redis key with a generated name".to_owned()),
    });
    let lost = first.keys.keys().filter(|key| {
        !own.contains_key(*key)
            && samples.iter().all(|sample| sample.keys.contains_key(*key))
            && run.adds_to(key)
    });
    new.chain(lost.map(|key| format!("{}, which is gone with what was added to it", key_name(key))))
        .collect()
}

/// The kinds of process that have printed a stack trace.
fn with_stack_trace(run: &Run) -> impl Iterator<Item = &'static str> {
    let logs = run.logs.iter().map(|(slot, log)| (slot.process_name(), log));
    let outputs = logs.chain(run.endings.values().map(|ending| ("command", &ending.stderr)));
    outputs.filter(|(_, output)| stack_trace::has_trace(output)).map(|(process, _)| process)
}

/// Adds the values that the operations read and write, and in which any value would pass.
pub(crate) fn add_of_baseline(gaps: &mut Gaps, baseline: &Baseline<'_>) {
    let references = &baseline.judge.references;
    let cells = references.iter().flat_map(|reference| reference.pattern.uncompared());
    gap::add(
        gaps,
        Gap::UncomparedValue,
        cells.filter(|cell| is_read_and_written(baseline, cell)).map(|cell| cell.to_string()),
    );
    for reference in references {
        let is_blind =
            |key: &&KeyId| reference.key_pattern(key).is_some_and(|pattern| !pattern.is_compared());
        let keys = reference.samples[0].keys.keys().filter(is_blind);
        gap::add(
            gaps,
            Gap::UncomparedValue,
            keys.filter(|key| has_fixed_name(baseline, key) && !is_lock(baseline, key))
                .map(key_name),
        );
    }
}

fn is_read_and_written(baseline: &Baseline<'_>, cell: &Uncompared) -> bool {
    let table = table::word(&cell.table);
    let column = cell.column.to_lowercase();
    let steps = baseline.serial.iter().flat_map(|run| &run.steps);
    let mut uses = steps.filter(|step| step.statement.tables.contains(&table));
    let is_assigned =
        |step: &Step| step.statement.clauses.assignments.iter().any(|it| it.column == column);
    let is_read = |step: &Step| match &step.reply {
        Reply::Rows { columns, count: 1.., .. } => {
            step.statement.facts.may_read(&column)
                || columns.iter().any(|name| name.to_lowercase().ends_with(&column))
        }
        _ => false,
    };
    (cell.row.is_some() || uses.clone().any(is_assigned)) && uses.any(is_read)
}

/// Whether both serial orders use a key, so that its name is not a generated one. The keys that a
/// worker's library only writes do not count.
fn has_fixed_name(baseline: &Baseline<'_>, (_, key): &KeyId) -> bool {
    let uses_it = |step: &Step| {
        let is_relevant = |name: &str| step.slot.is_operation() || is_redis_read(name);
        !step.is_poll
            && step.statement.commands.iter().any(|(name, own)| own == key && is_relevant(name))
    };
    Role::OPERATIONS
        .into_iter()
        .all(|first| baseline.starting_with(first).steps.iter().any(uses_it))
}

/// Whether a key is claimed and never read, so that its value is only a token.
fn is_lock(baseline: &Baseline<'_>, (_, key): &KeyId) -> bool {
    let steps = baseline.serial.iter().flat_map(|run| &run.steps);
    let mut uses = steps.filter(|step| step.statement.commands.iter().any(|(_, own)| own == key));
    uses.all(|step| {
        step.written_keys().next().is_some()
            && (step.statement.is_redis_claim() || !step.has_effect())
    })
}

fn key_name((_, key): &KeyId) -> String {
    format!("the Redis key {}", shorten(&String::from_utf8_lossy(key), 60))
}

/// If the actors have interleaved, the cells whose value could be wrong without failing the comparison:
/// a hash, a short random code, a measured amount, or a time that is more than the time of the write.
fn loose_cells(
    matching: &[&Reference],
    run: &Run,
    Interleaving { reads, writes }: &Interleaving<'_>,
) -> Vec<String> {
    let sets = |write: &Step, cell: &LooseCell<'_>| {
        let column = cell.column.to_lowercase();
        write.statement.target == Some(table::word(cell.table))
            && write
                .statement
                .clauses
                .assignments
                .iter()
                .any(|it| it.column == column && !it.is_relative)
    };
    let is_derived_time = |cell: &LooseCell<'_>| {
        let column = cell.column.to_lowercase();
        // An ORM reads every column, and sets `updated_at` whatever it has read.
        let asks_for_it = |read: &Step| {
            read.statement.facts.may_read(&column)
                && matches!(&read.reply, Reply::Rows { first, .. } if first.len() <= NARROW_READ_MAX)
        };
        reads.iter().any(|read| {
            (read.statement.clauses.has_range || asks_for_it(read))
                && run.steps.iter().any(|write| write.slot == read.slot && sets(write, cell))
        })
    };
    let cells = matching.iter().flat_map(|reference| reference.pattern.loose_cells());
    cells
        .filter(|cell| match cell.is_present_time {
            true => is_derived_time(cell),
            false => !reads.is_empty() || writes.iter().any(|write| sets(write, cell)),
        })
        .map(|cell| format!("{}.{}", cell.table, cell.column))
        .collect()
}
