//! Recognizes a lock that only saves a second computation of a cached value. A client may rightly
//! go on without it, although a statistic then counts two misses.
//!
//! ```text
//! A: GET quote -> nil, SET lock NX, (paused),                              INCR misses, SETEX quote
//! B:                                          …, INCR misses, SETEX quote
//! ```

use super::Assessment;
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
    model::{
        ids::Role, lock_watch::KeyIndex, redis_key, statement::reply::Reply, step::Step, tokens,
    },
};

impl Assessment<'_> {
    /// Whether the holder only fills a cache and counts under this lock, and a harm of `run` is only
    /// in those counters.
    pub(super) fn is_stampede(&self, key: KeyIndex, run: &Run, harm: &Harm) -> bool {
        let serial = self.serial;
        let fills = |step: &Step| {
            let usage = |key| cache_fill::classify(serial.run, step.role(), key, LaterWork::Absent);
            let keys = &step.statement.keys;
            !keys.is_empty()
                && keys.iter().all(|key| match usage(key) {
                    KeyUse::Fill => true,
                    // A guard would turn the second operation away.
                    KeyUse::FillOrGuard => harm.serial_successes == run.outcome.succeeded,
                    KeyUse::Other => false,
                })
        };
        let held = (0..self.holder_steps).filter(|step| serial.before(*step, key).exists());
        let work = held.map(|step| serial.step(step)).filter(|it| self.is_work(serial.run, it));
        let others = Vec::from_iter(work.filter(|step| !only_counts(serial.run, step)));
        let is_statistic = |diff: &RecordDiff| {
            // Only a serial run has a hit to count.
            [run, serial.run].into_iter().any(|run| {
                run.steps.iter().any(|step| is_counted_by(step, diff) && only_counts(run, step))
            })
        };

        Role::OPERATIONS.into_iter().all(|role| serial.run.has_ended_well(role))
            && run.outcome.violation.is_none()
            && !others.is_empty()
            && others.into_iter().all(fills)
            && !harm.differences.is_empty()
            && harm.differences.iter().all(is_statistic)
    }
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
