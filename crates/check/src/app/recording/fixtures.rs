//! Recognizes the requests with which a test suite resets its database.

use std::collections::BTreeSet;

use crate::app::model::{statement::sql_facts::Kind, step::Step};

/// Whether a request empties tables, whatever the other tables hold. Racing it would only show that
/// a reset destroys the work of another request.
pub(super) fn is_reset(steps: &[Step]) -> bool {
    let statements = || steps.iter().map(|step| &step.statement);
    let emptied: BTreeSet<&String> = statements()
        .filter(|statement| statement.facts.resets || statement.facts.deletes_all)
        .flat_map(|statement| &statement.tables)
        .collect();
    let written: BTreeSet<&String> = statements().flat_map(|statement| &statement.target).collect();
    let first =
        statements().find(|statement| statement.facts.resets || !statement.tables.is_empty());
    first.is_some_and(|first| first.kind == Kind::Write)
        && (emptied.len() > 1 || statements().any(|statement| statement.facts.resets))
        && statements()
            .flat_map(|statement| &statement.tables)
            .all(|table| emptied.contains(table) || written.contains(table))
}
