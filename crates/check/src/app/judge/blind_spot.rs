//! What a schedule that has passed may have done wrong all the same, because the comparison cannot
//! see it. Each is a gap.

use crate::{
    app::{
        diagnosis::stack_trace,
        judge::{
            baseline::Baseline,
            comparison::pattern::{LooseCell, Uncompared},
            gap::{self, Gap, Gaps},
            verdict_rules::Reference,
        },
        run::{
            history::Run,
            ids::{Role, Slot},
            step::Step,
        },
        statement::{
            parsed::{Label, is_redis_read},
            reply::Reply,
            sql_facts::Kind,
            sql_tokenizer::Clauses,
        },
        testbed::database::table,
    },
    engine::{redis_command::KeyId, text::shorten},
};

/// Redis commands whose effect adds up, and is not compared.
const MESSAGE_COMMANDS: [&str; 11] = [
    "APPEND", "DECR", "DECRBY", "HINCRBY", "INCR", "INCRBY", "LPUSH", "PUBLISH", "RPUSH", "XADD",
    "ZINCRBY",
];

/// Adds the gaps of a schedule that has passed.
pub(crate) fn add_of_pass(gaps: &mut Gaps, baseline: &Baseline<'_>, run: &Run) {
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
    let keys = outcome.keys.keys().filter(is_new).filter(|key| is_shared_key(baseline, key));
    gap::add(
        gaps,
        Gap::UncomparedValue,
        keys.map(|key| format!("{}, which no serial run leaves", key_name(key))),
    );
    gap::add(gaps, Gap::UncomparedValue, loose_cells(&matching, run));
    if !gaps.contains_key(&Gap::UncomparedEffect) {
        gap::add(gaps, Gap::UncomparedEffect, extra_effect(baseline, run));
    }
    let is_expected = |slot: &Slot| {
        let mut logs = baseline.serial.iter().flat_map(|serial| &serial.logs);
        let has_failed = slot.is_operation() && !outcome.succeeded.contains(&slot.role());
        has_failed
            || logs.any(|(other, log)| {
                other.is_worker() == slot.is_worker() && stack_trace::has_trace(log)
            })
    };
    let traces =
        run.logs.iter().filter(|(slot, log)| stack_trace::has_trace(log) && !is_expected(slot));
    gap::add(gaps, Gap::LoggedError, traces.map(|(slot, _)| slot.process_name().to_owned()));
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
            keys.filter(|key| is_shared_key(baseline, key)).map(key_name),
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

/// Whether both serial orders use a key, so that its name is not a generated one. A lock's token
/// does not count, and neither do the keys of a worker's library.
fn is_shared_key(baseline: &Baseline<'_>, (_, key): &KeyId) -> bool {
    Role::OPERATIONS.into_iter().all(|first| {
        let steps = baseline.starting_with(first).steps.iter().filter(|step| !step.is_poll);
        let mut uses =
            steps.filter(|step| step.statement.commands.iter().any(|(_, own)| own == key));
        let is_read =
            |step: &Step| step.statement.commands.iter().any(|(name, _)| is_redis_read(name));
        let is_fill = |step: &Step| step.slot.is_operation() && !step.statement.is_script();
        !uses.clone().any(|step| step.statement.is_redis_claim())
            && uses.any(|step| is_read(step) || is_fill(step))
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
        names.extend(cells.map(|cell| {
            format!("{}.{}, which was written after a stale read", cell.table, cell.column)
        }));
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
            let overlaps = reads.shares_key(written)
                || read.statement.clauses.has_range && reads.shares_resource(written);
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

/// A step whose effect is not compared, and that a schedule made more often than any serial run.
fn extra_effect(baseline: &Baseline<'_>, run: &Run) -> Option<String> {
    fn effects(run: &Run) -> impl Iterator<Item = &Step> {
        run.steps.iter().filter(|step| match step.statement.kind {
            Kind::Call => step.reply == Reply::Done,
            Kind::Redis => {
                let is_message =
                    |(name, _): &(String, Vec<u8>)| MESSAGE_COMMANDS.contains(&name.as_str());
                let is_script = step.statement.is_script() && step.has_effect();
                // A worker's jobs show in the rows, and its library's commands vary.
                step.slot.is_operation()
                    && (is_script || step.statement.commands.iter().any(is_message))
            }
            _ => step.statement.facts.notifies && !run.is_rolled_back(step),
        })
    }
    let count = |run: &Run, label: Label| {
        effects(run).filter(|step| step.statement.label() == label).count()
    };
    let is_extra = |step: &&Step| {
        let label = step.statement.label();
        // Only code that has met a conflict sends what no serial run does, such as a wake-up.
        let most =
            baseline.serial.iter().map(|serial| count(serial, label)).max().unwrap_or_default();
        count(run, label) > most && (most > 0 || run.outcome.contended.is_empty())
    };
    effects(run).find(is_extra).map(|step| step.statement.text.clone())
}
