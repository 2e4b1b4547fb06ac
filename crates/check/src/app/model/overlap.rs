//! Whether two accesses use the same rows or keys. The search, the selection of recorded pairs and
//! the dependency graph all ask [`overlap`].

use std::collections::BTreeSet;

use crate::{
    app::model::{
        statement::{
            footprint::{AccessSet, Footprint},
            parsed::Statement,
            reply::{Conflict, Reply},
            sql_facts::Kind,
        },
        step::Step,
    },
    engine::redis_command::KeyId,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Overlap {
    None,
    /// Nothing points to a common row, but nothing rules one out: two conditions can select one
    /// row, and a trigger can write any table.
    Unlikely,
    /// They use one table, perhaps with a common value.
    Possible,
    Certain,
}

#[derive(Clone, Copy)]
pub(crate) enum Access<'a> {
    /// What a step selects or checks.
    Read(&'a Step),
    Write(&'a Step),
    /// What many steps read, or what they write. It has no columns and no replies.
    Set(&'a AccessSet),
}

/// Whether `write` changes what `other` has used.
pub(crate) fn overlap(other: Access<'_>, write: Access<'_>) -> Overlap {
    match (other, write) {
        (Access::Read(reader), Access::Write(write)) => of_read(reader, write),
        (Access::Write(earlier), Access::Write(later)) => of_writes(earlier, later),
        _ => of_sets(other.set(), write.set()),
    }
}

impl<'a> Access<'a> {
    fn set(self) -> &'a AccessSet {
        match self {
            Self::Read(step) => &step.statement.footprint.reads,
            Self::Write(step) => &step.statement.footprint.writes,
            Self::Set(set) => set,
        }
    }
}

fn of_sets(one: &AccessSet, other: &AccessSet) -> Overlap {
    let mut overlap = Overlap::None;
    for (own, keys) in one.shared_resources(other) {
        if own.is_empty() || keys.is_empty() || !own.is_disjoint(keys) {
            return Overlap::Possible;
        }
        overlap = Overlap::Unlikely;
    }
    overlap
}

/// Whether `write` changes what `reader` selects or checks.
fn of_read(reader: &Step, write: &Step) -> Overlap {
    let [own, rival] = [reader, write].map(|step| &step.statement);
    if own.kind == Kind::Redis || rival.kind == Kind::Redis {
        return of_keys(reader, write);
    }
    if own.is_copy && own.target == rival.target && !reader.is_turned_down() {
        return Overlap::None;
    }
    if reader.has_hidden_check() && own.label() == rival.label() {
        return Overlap::Certain;
    }
    if !rival.target.as_ref().is_some_and(|table| own.tables.contains(table)) {
        let is_key_check = reader.reply.conflict() == Some(Conflict::Constraint)
            && of_sets(&own.footprint.reads, &rival.footprint.writes) != Overlap::None;
        let is_opaque = own.footprint.is_unknown
            && (own.tables.is_empty() || reader.has_hidden_check())
            || rival.target.is_none();
        return if is_key_check || is_opaque && rival.kind == Kind::Write {
            Overlap::Possible
        } else if own.footprint.is_unknown || rival.footprint.is_unknown {
            Overlap::Unlikely
        } else {
            Overlap::None
        };
    }
    let assignments = &rival.clauses.assignments;
    let is_update = !rival.is_insert() && !assignments.is_empty();
    if reader.is_read() && is_update && !assignments.iter().any(|it| own.facts.may_read(&it.column))
    {
        return Overlap::None;
    }
    if own.is_insert() && !own.facts.has_select {
        let shares_value =
            own.clauses.values.iter().any(|value| rival.clauses.values.contains(value));
        return if shares_value { Overlap::Certain } else { Overlap::Possible };
    }
    of_rows(reader, write)
}

/// Whether `later` changes a value that `earlier` has written.
fn of_writes(earlier: &Step, later: &Step) -> Overlap {
    let [one, other] = [earlier, later].map(|step| &step.statement);
    if one.kind != other.kind {
        return Overlap::None;
    }
    match one.kind {
        Kind::Redis => return of_keys(earlier, later),
        Kind::Call => {
            let path = |statement: &Statement| statement.text.split(' ').nth(2).map(str::to_owned);
            let is_update = ["PUT ", "PATCH ", "DELETE "]
                .iter()
                .any(|method| other.call_name().is_some_and(|name| name.starts_with(method)));
            return if is_update && path(one) == path(other) {
                Overlap::Certain
            } else {
                Overlap::None
            };
        }
        _ => {}
    }
    let [own, rival] = [one, other].map(|statement| &statement.clauses);
    let have_other_columns = !one.is_insert()
        && !own.assignments.is_empty()
        && !rival.assignments.is_empty()
        && !rival.assignments.iter().any(|it| own.assigns(&it.column));
    if one.target.is_none() || one.target != other.target || have_other_columns {
        Overlap::None
    } else if !other.is_insert() {
        of_rows(later, earlier)
    } else if rival.assignments.is_empty() {
        Overlap::None
    } else if own.values.first() == rival.values.first() {
        Overlap::Certain
    } else {
        Overlap::Possible
    }
}

fn of_keys(one: &Step, other: &Step) -> Overlap {
    let keys = |step: &Step| -> BTreeSet<KeyId> {
        step.statement.keys.iter().map(|key| (step.database, key.clone())).collect()
    };

    match keys(other) {
        written if !written.is_disjoint(&keys(one)) => Overlap::Certain,
        written if one.statement.lists_keys() && !written.is_empty() => Overlap::Possible,
        _ => Overlap::None,
    }
}

/// Whether the `WHERE` of `selector` covers the row that `write` changes in the same table.
fn of_rows(selector: &Step, write: &Step) -> Overlap {
    let [own, rival] = [selector, write].map(|step| &step.statement.clauses);
    let is_exact = selector.statement.tables.len() == 1 && !own.has_other_filter;
    if own.equalities.is_empty() {
        return if is_exact { Overlap::Certain } else { Overlap::Possible };
    }
    if write.statement.is_insert() {
        // The other columns may have their default, or a generated id.
        return match own.equal_values.iter().filter(|value| rival.values.contains(value)).count() {
            count if count == own.equal_values.len() => Overlap::Certain,
            0 if is_exact
                && !selector.reply.is_empty()
                && selector.statement.facts.aggregates.is_empty() =>
            {
                Overlap::None
            }
            _ => Overlap::Possible,
        };
    }
    let mut overlap =
        if rival.filter_values.is_empty() { Overlap::Certain } else { Overlap::Possible };
    for (column, value) in rival.conditions() {
        let mut same = own.conditions().filter(|(other, _)| *other == column).peekable();
        let is_named = same.peek().is_some();
        if same.any(|(_, other)| other == value) || !is_named && returns(selector, column, value) {
            overlap = Overlap::Certain;
        } else if is_named
            && selector.statement.tables.len() == 1
            && !rival.assigns(column)
            && !own.assigns(column)
        {
            return Overlap::None;
        }
    }
    overlap
}

/// Whether the first row of a reply has this value in this column.
fn returns(step: &Step, column: &str, value: &str) -> bool {
    let Reply::Rows { columns, first, .. } = &step.reply else { return false };
    columns
        .iter()
        .zip(first)
        .any(|(name, own)| name.eq_ignore_ascii_case(column) && own.trim_matches('\'') == value)
}

/// Whether swapping the two can change a result, however unlikely that is.
pub(crate) fn conflict(one: &Footprint, other: &Footprint) -> bool {
    let sets =
        [(&one.writes, &other.writes), (&one.reads, &other.writes), (&other.reads, &one.writes)];
    one.is_unknown
        || other.is_unknown
        || sets.iter().any(|(used, written)| {
            overlap(Access::Set(used), Access::Set(written)) != Overlap::None
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::statement::{catalog::Catalog, dialect::Dialect};

    fn statement(text: &str) -> Statement {
        let names = |names: &[&str]| names.iter().map(|it| (*it).to_owned()).collect();
        let catalog = Catalog {
            tables: names(&["products", "bookings", "users", "orders"]),
            indirect: names(&["buy", "offers"]),
            routines: names(&["buy"]),
            triggered: names(&["bookings"]),
            cascading: names(&["users"]),
            neighbours: [("orders".to_owned(), names(&["products"]))].into(),
            ..Catalog::default()
        };
        Statement::sql(&[(text.to_owned(), Vec::new())], Dialect::Postgres, &catalog)
    }

    #[test]
    fn what_is_unknown_conflicts_with_everything() {
        let other = statement("DELETE FROM products WHERE id = 1").footprint;
        for (text, conflicts) in [
            ("SELECT * FROM users", false),
            ("INSERT INTO users VALUES (1)", false),
            ("SELECT * FROM products WHERE id = 2", true),
            ("INSERT INTO orders VALUES (1)", true),
            ("DELETE FROM users", true),
            ("INSERT INTO bookings VALUES (1)", true),
            ("SELECT * FROM offers", true),
            ("SELECT last_value FROM a_sequence", true),
            ("SELECT pg_advisory_lock(1) FROM users", true),
            ("LOCK users", true),
        ] {
            assert_eq!(conflict(&statement(text).footprint, &other), conflicts, "{text}");
        }
    }
}
