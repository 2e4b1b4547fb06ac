//! What a schedule that has passed may have done wrong all the same, because the comparison cannot
//! see it. Each is a gap.

use std::collections::BTreeSet;

use crate::{
    app::{
        diagnosis::stack_trace,
        judge::{
            baseline::Baseline,
            comparison::pattern::{LooseCell, Uncompared},
            excuse::Excuse,
            gap::{self, Gap, Gaps},
            verdict_rules::Reference,
        },
        run::{history::Run, ids::Role, step::Step},
        statement::{parsed::is_redis_read, reply::Reply, sql_facts::Kind, sql_tokenizer::Clauses},
        testbed::database::table,
    },
    engine::{redis_command::KeyId, text::shorten},
};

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
    let samples = || matching.iter().flat_map(|reference| &reference.samples);
    let is_new = |key: &&KeyId| {
        !matching.is_empty() && samples().all(|sample| !sample.keys.contains_key(*key))
    };
    let keys = outcome.keys.keys().filter(is_new).filter(|key| has_fixed_name(baseline, key));
    gap::add(
        gaps,
        Gap::UncomparedValue,
        keys.map(|key| format!("{}, which no serial run with these rows leaves", key_name(key))),
    );
    gap::add(gaps, Gap::StaleWrite, loose_cells(&matching, run));
    // Code that has met a conflict may send and print what no serial run does.
    if excuse.is_none() {
        gap::add(gaps, Gap::UncomparedEffect, baseline.judge.unusual_messages(outcome));
        let expected: BTreeSet<&str> = baseline.serial.iter().flat_map(with_stack_trace).collect();
        let unexpected = with_stack_trace(run).filter(|process| !expected.contains(process));
        gap::add(gaps, Gap::LoggedError, unexpected.map(str::to_owned));
    }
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

/// The cells that an actor wrote after a stale read, and whose value could have been wrong without
/// failing the comparison: a hash, a measured amount, or a time that was computed or marks a range.
fn loose_cells(matching: &[&Reference], run: &Run) -> Vec<String> {
    let mut names = Vec::new();
    for (read, write) in writes_after_stale_reads(run) {
        let Clauses { assignments, .. } = &write.statement.clauses;
        let is_written = |cell: &LooseCell| {
            let column = cell.column.to_lowercase();
            write.statement.target == Some(table::word(cell.table))
                && (write.statement.is_insert()
                    || assignments.iter().any(|it| it.column == column && !it.is_relative))
                && (!cell.is_present_time
                    || read.statement.clauses.has_range && !write.statement.is_insert())
        };
        let cells = matching
            .iter()
            .flat_map(|reference| reference.pattern.loose_cells())
            .filter(is_written);
        names.extend(cells.map(|cell| format!("{}.{}", cell.table, cell.column)));
    }
    names
}

/// Each read that another actor's commit made stale, with each later write of the reader.
fn writes_after_stale_reads(run: &Run) -> Vec<(&Step, &Step)> {
    let steps: Vec<&Step> = run.answered().map(|index| &run.steps[index]).collect();
    let committed_at = |time: usize| match steps[time].transaction {
        None => time,
        own => steps.iter().rposition(|step| step.transaction == own).unwrap_or(time),
    };
    let is_write = |time: &usize| {
        steps[*time].statement.kind == Kind::Write
            && steps[*time].has_effect()
            && !run.is_rolled_back(steps[*time])
    };
    let writes: Vec<(usize, usize)> =
        (0..steps.len()).filter(is_write).map(|time| (time, committed_at(time))).collect();
    let mut pairs = Vec::new();
    for (read_at, read) in
        steps.iter().enumerate().filter(|(_, step)| step.statement.facts.has_select)
    {
        let reads = &read.statement.footprint.reads;
        let is_missed = |&&(time, committed_at): &&(usize, usize)| {
            let written = &steps[time].statement.footprint.writes;
            // The reader may also find a row by one column, and write it by another.
            let is_rewritten = steps[read_at..].iter().any(|own| {
                own.slot == read.slot
                    && own.statement.may_change()
                    && own.statement.footprint.writes.shares_key(written)
            });
            let overlaps = reads.shares_key(written)
                || reads.shares_resource(written)
                    && (read.statement.clauses.has_range
                        || is_rewritten && !steps[time].statement.is_insert());
            steps[time].slot != read.slot && committed_at > read_at && overlaps
        };
        let Some(stale_at) =
            writes.iter().filter(is_missed).map(|(_, committed_at)| *committed_at).min()
        else {
            continue;
        };
        let own = writes.iter().filter(|(time, committed_at)| {
            steps[*time].slot == read.slot && *time >= read_at && *committed_at > stale_at
        });
        pairs.extend(own.map(|(time, _)| (*read, steps[*time])));
    }
    pairs
}
