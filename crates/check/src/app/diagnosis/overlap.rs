//! Whether two steps use the same row or key, as far as their statements and replies tell.

use std::collections::BTreeSet;

use crate::{
    app::model::{
        statement::{
            parsed::Statement,
            reply::{Conflict, Reply},
            sql_facts::{Interior, Kind},
        },
        step::Step,
    },
    engine::redis_command::KeyId,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Overlap {
    None,
    /// They use one table, and nothing recorded says which rows.
    Possible,
    Certain,
}

/// Whether the database checks something for this step that its text does not show.
pub(super) fn has_hidden_check(step: &Step) -> bool {
    let statement = &step.statement;
    matches!(statement.interior, Interior::HiddenCheck | Interior::CheckedWrite)
        || statement.is_deferred_triggers()
}

/// Whether a step only reads, perhaps with a lock.
pub(super) fn is_read(step: &Step) -> bool {
    let statement = &step.statement;
    match statement.kind {
        Kind::Read => true,
        Kind::Write => statement.is_locking() && !statement.tables.is_empty(),
        Kind::Redis => !statement.may_change(),
        _ => false,
    }
}

/// Whether the database or Redis turned a write down. Its sender learns from that as from a read.
pub(super) fn is_turned_down(step: &Step) -> bool {
    step.is_void_write()
        || step.reply.conflict() == Some(Conflict::Constraint)
        || step.statement.is_redis_claim() && step.reply.is_empty()
}

/// Whether `write` changes what `reader` selects or checks.
pub(super) fn of_read(reader: &Step, write: &Step) -> Overlap {
    let [own, rival] = [reader, write].map(|step| &step.statement);
    if own.kind == Kind::Redis || rival.kind == Kind::Redis {
        return of_keys(reader, write);
    }
    if own.is_copy && own.target == rival.target && !is_turned_down(reader) {
        return Overlap::None;
    }
    if has_hidden_check(reader) && own.label() == rival.label() {
        return Overlap::Certain;
    }
    if !rival.target.as_ref().is_some_and(|table| own.tables.contains(table)) {
        let is_key_check = reader.reply.conflict() == Some(Conflict::Constraint)
            && own.footprint.reads.shares_resource(&rival.footprint.writes);
        let is_opaque = own.footprint.is_unknown
            && (own.tables.is_empty() || has_hidden_check(reader))
            || rival.target.is_none();
        return if is_key_check || is_opaque && rival.kind == Kind::Write {
            Overlap::Possible
        } else {
            Overlap::None
        };
    }
    let assignments = &rival.clauses.assignments;
    let is_update = !rival.is_insert() && !assignments.is_empty();
    if is_read(reader) && is_update && !assignments.iter().any(|it| own.facts.may_read(&it.column))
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
pub(super) fn of_writes(earlier: &Step, later: &Step) -> Overlap {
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
        step.statement.commands.iter().map(|(_, key)| (step.database, key.clone())).collect()
    };
    if keys(one).is_disjoint(&keys(other)) { Overlap::None } else { Overlap::Certain }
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
