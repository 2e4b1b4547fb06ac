//! Whether two accesses use the same rows or keys. The search, the selection of recorded pairs and
//! the dependency graph all ask [`overlap`].
//!
//! Locklab sees statements and replies, but not which rows the database touches. So the answer is
//! an estimate, and each caller decides how much certainty it needs.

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

/// How likely two accesses are to share a row or a key, from least to most likely.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Overlap {
    None,
    /// Nothing points to a common row, but nothing rules one out: two conditions can select one
    /// row, and a trigger can write any table.
    Unlikely,
    /// They use one table, perhaps with a common value.
    Possible,
    /// The statements or their replies point to the same row or key.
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

/// Compares tables and values only. Different values do not rule out a common row, because they may
/// belong to different columns. An empty set of values stands for any row.
///
/// ```text
/// read:  SELECT … FROM users WHERE id = 7
/// write: DELETE FROM users WHERE name = 'ann'    => Unlikely
/// ```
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
    // A copy reads its source, not its target, unless a row in the target makes it fail.
    //   read:  INSERT INTO archive SELECT … FROM orders
    //   write: INSERT INTO archive …                      => None
    if own.is_copy && own.target == rival.target && !reader.is_turned_down() {
        return Overlap::None;
    }
    // A statement that checks and then writes is assumed to check what another execution of the
    // same statement writes.
    //   read:  CALL buy(1)
    //   write: CALL buy(1)    => Certain
    if reader.has_hidden_check() && own.label() == rival.label() {
        return Overlap::Certain;
    }
    if !rival.target.as_ref().is_some_and(|table| own.tables.contains(table)) {
        return of_unnamed_table(reader, rival);
    }
    // An update does not affect a read that uses none of the updated columns.
    //   read:  SELECT name FROM products
    //   write: UPDATE products SET stock = 4    => None
    let assignments = &rival.clauses.assignments;
    let is_update = !rival.is_insert() && !assignments.is_empty();
    if reader.is_read() && is_update && !assignments.iter().any(|it| own.facts.may_read(&it.column))
    {
        return Overlap::None;
    }
    // A plain insert has no `WHERE` to compare. Its constraints check the values that it inserts.
    //   read:  INSERT INTO users VALUES ('ann') -> duplicate key
    //   write: INSERT INTO users VALUES ('ann')                     => Certain
    if own.is_insert() && !own.facts.has_select {
        let shares_value =
            own.clauses.values.iter().any(|value| rival.clauses.values.contains(value));
        return if shares_value { Overlap::Certain } else { Overlap::Possible };
    }
    of_rows(reader, write)
}

/// The overlap with a write whose table is unknown, or is not named by the reader.
fn of_unnamed_table(reader: &Step, write: &Statement) -> Overlap {
    let read = &reader.statement;
    // A foreign key makes the database read a table that the statement does not name.
    //   read:  INSERT INTO orders … -> foreign key violation
    //   write: DELETE FROM products                             => Possible
    let is_foreign_key_check = reader.reply.conflict() == Some(Conflict::Constraint)
        && of_sets(&read.footprint.reads, &write.footprint.writes) != Overlap::None;
    // A stored routine, on either side, may use any table.
    //   read:  SELECT units_left(1)
    //   write: UPDATE products SET stock = 4    => Possible
    let hides_reads =
        read.footprint.is_unknown && (read.tables.is_empty() || reader.has_hidden_check());
    let is_opaque = hides_reads || write.target.is_none();

    if is_foreign_key_check || is_opaque && write.kind == Kind::Write {
        Overlap::Possible
    } else if read.footprint.is_unknown || write.footprint.is_unknown {
        // A trigger or a cascade could still connect the two tables.
        Overlap::Unlikely
    } else {
        Overlap::None
    }
}

/// Whether `later` changes a value that `earlier` has written.
fn of_writes(earlier: &Step, later: &Step) -> Overlap {
    let [one, other] = [earlier, later].map(|step| &step.statement);
    if one.kind != other.kind {
        return Overlap::None;
    }
    match one.kind {
        Kind::Redis => return of_keys(earlier, later),
        Kind::Call => return of_calls(one, other),
        _ => {}
    }
    let [own, rival] = [one, other].map(|statement| &statement.clauses);
    // Updates of different columns both survive, even in one row.
    //   earlier: UPDATE users SET name = 'ann'
    //   later:   UPDATE users SET age = 30        => None
    let have_other_columns = !one.is_insert()
        && !own.assignments.is_empty()
        && !rival.assignments.is_empty()
        && !rival.assignments.iter().any(|it| own.assigns(&it.column));
    if one.target.is_none() || one.target != other.target || have_other_columns {
        Overlap::None
    } else if !other.is_insert() {
        of_rows(later, earlier)
    } else if rival.assignments.is_empty() {
        // A plain insert adds a row, and overwrites nothing.
        Overlap::None
    } else if own.values.first() == rival.values.first() {
        // An upsert overwrites the row with its key, which is usually its first value.
        //   earlier: INSERT INTO totals VALUES (7, 1)
        //   later:   INSERT INTO totals VALUES (7, 2) ON CONFLICT … DO UPDATE …    => Certain
        Overlap::Certain
    } else {
        Overlap::Possible
    }
}

/// An outside call overwrites an earlier one if it updates the same resource. A `POST` is assumed
/// to create a new resource.
///
/// ```text
/// earlier: PUT /contacts/7
/// later:   DELETE /contacts/7    => Certain
/// ```
fn of_calls(earlier: &Statement, later: &Statement) -> Overlap {
    let path = |statement: &Statement| statement.text.split(' ').nth(2).map(str::to_owned);
    let is_update = ["PUT ", "PATCH ", "DELETE "]
        .iter()
        .any(|method| later.call_name().is_some_and(|name| name.starts_with(method)));
    if is_update && path(earlier) == path(later) { Overlap::Certain } else { Overlap::None }
}

/// Redis commands name their keys, except that `KEYS` and `SCAN` may return any key.
///
/// ```text
/// one:   SCAN 0
/// other: SET seat:7 ann    => Possible
/// ```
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
    if selector.statement.clauses.equalities.is_empty() {
        // Without any condition, a statement covers every row. A range or a join may not.
        //   selector: SELECT count(*) FROM seats
        //   write:    DELETE FROM seats WHERE id = 7    => Certain
        if has_simple_filter(&selector.statement) { Overlap::Certain } else { Overlap::Possible }
    } else if write.statement.is_insert() {
        of_new_row(selector, &write.statement)
    } else {
        of_existing_row(selector, write)
    }
}

/// Whether a statement has no join, and no condition other than `column = value`.
fn has_simple_filter(statement: &Statement) -> bool {
    statement.tables.len() == 1 && !statement.clauses.has_other_filter
}

/// An inserted row is covered if it has every value that the selector looks for.
///
/// ```text
/// selector: SELECT … FROM users WHERE name = 'ann'
/// insert:   INSERT INTO users (name) VALUES ('ann')    => Certain
/// ```
fn of_new_row(selector: &Step, insert: &Statement) -> Overlap {
    let sought = &selector.statement.clauses.equal_values;
    let is_inserted = |value: &String| insert.clauses.values.contains(value);
    if sought.iter().all(is_inserted) {
        return Overlap::Certain;
    }
    // A value that the insert does not list may still be a default or a generated id. So the new
    // row is ruled out only if the selector has found a row by unrelated values.
    //   selector: SELECT … FROM users WHERE id = 7 -> 1 row
    //   insert:   INSERT INTO users (name) VALUES ('ann')      => None
    let has_found_other_row = !sought.iter().any(is_inserted)
        && has_simple_filter(&selector.statement)
        && !selector.reply.is_empty()
        && selector.statement.facts.aggregates.is_empty();
    if has_found_other_row { Overlap::None } else { Overlap::Possible }
}

/// An updated or deleted row is covered if the write finds it by a value that the selector has
/// looked for, or has returned.
///
/// ```text
/// selector: SELECT id FROM users WHERE name = 'ann' -> 7
/// write:    DELETE FROM users WHERE id = 7                  => Certain
/// ```
fn of_existing_row(selector: &Step, write: &Step) -> Overlap {
    let [own, rival] = [selector, write].map(|step| &step.statement.clauses);
    // A write that filters by no value is assumed to change every row.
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
            // Different values in one column mean different rows, unless a statement changes that
            // column. In a join, the column may belong to another table.
            //   selector: SELECT … FROM users WHERE id = 7
            //   write:    DELETE FROM users WHERE id = 8      => None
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
    let overlaps = |used: &AccessSet, written: &AccessSet| {
        overlap(Access::Set(used), Access::Set(written)) != Overlap::None
    };
    one.is_unknown
        || other.is_unknown
        || overlaps(&one.writes, &other.writes)
        || overlaps(&one.reads, &other.writes)
        || overlaps(&other.reads, &one.writes)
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
