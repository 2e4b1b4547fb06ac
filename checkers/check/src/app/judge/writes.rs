//! Which writes of a run count as its work.

use crate::app::{
    model::{
        history::History,
        statement::sql_facts::{Kind, Verb},
        step::Step,
        word_lists,
    },
    project::ignored_data::Ignored,
};

/// Whether a step has changed something that is committed, and is not ignored.
pub(super) fn is_lasting(run: &History, step: &Step, ignored: &Ignored) -> bool {
    let statement = &step.statement;
    let has_ignored_keys =
        !statement.keys.is_empty() && statement.keys.iter().all(|key| ignored.has_key(key));
    let is_ignored = has_ignored_keys
        || statement.target.as_ref().is_some_and(|table| ignored.has_word(table))
        || statement.call_name().is_some_and(|name| ignored.has(name));
    step.has_effect() && !run.is_rolled_back(step) && !is_ignored
}

/// Whether a step made an outside call, or committed a change to rows that are compared.
pub(super) fn is_lasting_work(run: &History, step: &Step, ignored: &Ignored) -> bool {
    let statement = &step.statement;
    let is_session = |name: &String| {
        let tables = run.state.changes.iter().map(|change| &change.table);
        let mut columns = tables
            .filter(|table| table.word() == *name)
            .flat_map(|table| &table.columns)
            .peekable();
        // A table whose rows have not changed is not recorded, and has had no effect either.
        word_lists::SESSIONS.has_word_of(name)
            && (columns.peek().is_none()
                || columns.any(|column| word_lists::SESSION_COLUMNS.has(&column.name)))
    };
    let saves_session =
        statement.facts.verb != Verb::Delete && statement.target.as_ref().is_some_and(is_session);
    statement.kind != Kind::Redis && !saves_session && is_lasting(run, step, ignored)
}
