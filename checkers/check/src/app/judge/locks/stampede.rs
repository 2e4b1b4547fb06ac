//! Recognizes a lock that only saves a second computation of a cached value. A client may rightly
//! go on without it, although a statistic then counts two misses.
//!
//! ```text
//! A: GET quote -> nil, SET lock NX, (paused),                              INCR misses, SETEX quote
//! B:                                          …, INCR misses, SETEX quote
//! ```

use crate::app::{
    judge::{
        cache_fill::{self, KeyUse, LaterWork},
        comparison::{
            record::Source,
            record_diff::{DiffKind, RecordDiff},
        },
        harm::Harm,
        outcome::Run,
    },
    model::{ids::Role, redis_key, statement::reply::Reply, step::Step, tokens},
};

/// Whether the holder only fills a cache and counts, and a harm of `run` is only in those counters.
/// `work` is what it writes under the lock in the run `serial`.
pub(crate) fn is_stampede(serial: &Run, mut work: Vec<&Step>, run: &Run, harm: &Harm) -> bool {
    let fills = |step: &Step| {
        let usage = |key| cache_fill::classify(serial, step.role(), key, LaterWork::Absent);
        let keys = &step.statement.keys;
        !keys.is_empty()
            && keys.iter().all(|key| match usage(key) {
                KeyUse::Fill => true,
                // A guard would turn the second operation away.
                KeyUse::FillOrGuard => harm.serial_successes == run.outcome.succeeded,
                KeyUse::Other => false,
            })
    };
    work.retain(|step| !only_counts(serial, step));
    let is_statistic = |diff: &RecordDiff| {
        // Only a serial run has a hit to count.
        [run, serial].into_iter().any(|run| {
            run.steps.iter().any(|step| is_counted_by(step, diff) && only_counts(run, step))
        })
    };

    Role::OPERATIONS.into_iter().all(|role| serial.has_ended_well(role))
        && run.outcome.violation.is_none()
        && !work.is_empty()
        && work.into_iter().all(fills)
        && !harm.differences.is_empty()
        && harm.differences.iter().all(is_statistic)
}

/// Whether a step may be a count in a key or a table that no step of the run reads.
fn only_counts(run: &Run, step: &Step) -> bool {
    let is_blind = |step: &Step| match &step.statement.commands[..] {
        [] => {
            !step.statement.clauses.assignments.is_empty()
                && matches!(step.reply, Reply::Written { .. })
        }
        commands => commands
            .iter()
            .all(|(name, _)| redis_key::is_increment(name) || name.contains("EXPIRE")),
    };
    let shares_data = |other: &&Step| {
        !other.statement.keys.is_disjoint(&step.statement.keys)
            || !other.statement.tables.is_disjoint(&step.statement.tables)
    };
    is_blind(step) && run.steps.iter().filter(shares_data).all(is_blind)
}

fn is_counted_by(Step { statement, .. }: &Step, diff: &RecordDiff) -> bool {
    match (diff.redis_key(), &diff.kind) {
        (Some(key), _) => statement.keys.contains(key.as_bytes()),
        (None, DiffKind::Changed { cells }) if diff.source == Source::Table => {
            statement.writes_table(&diff.name)
                && cells.iter().all(|cell| tokens::is_number(&cell.value))
        }
        (None, _) => false,
    }
}
