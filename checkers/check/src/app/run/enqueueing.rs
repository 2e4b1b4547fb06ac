//! Whether an operation may have enqueued a job, so that an idle worker is suspicious.

use crate::app::{
    model::{step::Step, word_lists},
    proxy::idle_log::IdleLog,
};

/// The Redis commands with which queues add a job, apart from scripts.
const PUSHES: [&str; 5] = ["LPUSH", "PUBLISH", "RPUSH", "XADD", "ZADD"];

/// `polls` are the statements of the idle workers.
pub(crate) fn may_enqueue(step: &Step, polls: &IdleLog) -> bool {
    let statement = &step.statement;
    let is_queue = |table: &String| {
        polls.0.values().any(|poll| poll.statement.tables.contains(table))
            || statement.is_insert() && word_lists::QUEUES.has_part_of(table)
    };
    let writes_queue = statement.is_script()
        || statement.commands.iter().any(|(name, _)| PUSHES.contains(&name.as_str()))
        || statement.target.as_ref().is_some_and(is_queue)
        || statement.facts.notifies
        || statement.may_notify;
    // A stored routine may write any table.
    let is_hidden =
        statement.target.is_none() && statement.footprint.is_unknown && step.has_effect();
    step.slot.is_operation() && (writes_queue || is_hidden)
}
