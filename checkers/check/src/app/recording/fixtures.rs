//! Recognizes the requests with which a test suite resets its database.

use std::collections::BTreeSet;

use crate::app::{
    model::{history::History, statement::sql_facts::Kind, step::Step, table::Change},
    project::recorded_request::RecordedRequest,
};

/// Whether a request empties tables, whatever the other tables hold. A suite's reset does, but so
/// does a request that replaces a whole menu.
pub(super) fn empties_tables(steps: &[Step]) -> bool {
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

/// Whether a new row has a value that the request has sent.
fn stores_input(request: &RecordedRequest, changes: &[Change]) -> bool {
    let query = request.uri.query().unwrap_or_default().as_bytes();
    let pairs = form_urlencoded::parse(query).chain(form_urlencoded::parse(&request.body));
    let texts = Vec::from_iter(pairs.flat_map(|(name, value)| [name, value]));
    let sent = BTreeSet::from_iter(texts.iter().flat_map(|text| words(text)));
    // A number may be equal by chance.
    let is_sent = |value: &String| {
        value.contains(char::is_alphabetic) && words(value).all(|word| sent.contains(word))
    };
    changes
        .iter()
        .filter(|change| change.count > 0)
        .flat_map(|change| change.row.iter().flatten())
        .any(is_sent)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// What a request that empties tables has done.
pub(super) struct Replacement {
    tables: BTreeSet<String>,
    stores_input: bool,
}

impl Replacement {
    pub(super) fn of(request: &RecordedRequest, run: &History) -> Option<Self> {
        empties_tables(&run.steps).then(|| Self {
            tables: run.steps.iter().flat_map(|step| step.statement.tables.clone()).collect(),
            stores_input: stores_input(request, &run.state.changes),
        })
    }

    /// A reset undoes the work of a suite's other requests, which write these tables. It loads fixed
    /// rows, or else takes its fixtures as input, and replaces all of those tables.
    pub(super) fn may_be_reset(&self, written_by_others: &BTreeSet<String>) -> bool {
        !written_by_others.is_empty()
            && (!self.stores_input || written_by_others.is_subset(&self.tables))
    }
}
