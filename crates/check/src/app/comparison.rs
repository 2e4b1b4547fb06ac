//! Compares the rows that two runs changed, without the values that differ in every run.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::database::{Change, Table},
    engine::{
        inconclusive::{Measured, inconclusive},
        resp::shorten,
    },
};

/// The most characters of a value that are displayed.
const VALUE_MAX: usize = 32;
/// The most values of a row, or names of a list, that are displayed.
const LISTED_MAX: usize = 12;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cell {
    Null,
    Value(String),
    /// Equal to any other masked value.
    Masked,
}

/// How much more often than the seed each row occurs, with the index of its table.
pub(crate) type Rows = BTreeMap<(usize, Vec<Cell>), i64>;

/// The index of a table, and of one of its columns.
type ColumnId = (usize, usize);

#[derive(Debug, Clone)]
pub(crate) struct Comparison {
    pub tables: Vec<Table>,
    pub ignored_tables: BTreeSet<usize>,
    ignored: BTreeSet<ColumnId>,
    /// The columns that differ between identical runs, such as ids and timestamps.
    volatile: BTreeSet<ColumnId>,
}

impl Comparison {
    /// `ignore` has the values of `--ignore`.
    pub(crate) fn new(tables: Vec<Table>, ignore: &[String]) -> Measured<Self> {
        let mut ignored_tables = BTreeSet::new();
        let mut ignored = BTreeSet::new();
        let find = |name: &str| position(tables.iter().map(|it| it.name.as_str()), name);
        for name in ignore.iter().map(|it| it.trim()) {
            if let Some(table) = find(name) {
                ignored_tables.insert(table);
                continue;
            }
            let split = name.rsplit_once('.').and_then(|(table, it)| Some((find(table)?, it)));
            let Some((table, column)) = split else {
                let known = list(tables.iter().map(|it| it.name.clone()).collect());
                return inconclusive(format!(
                    "--ignore {name} names no table. The tables are {known}"
                ));
            };
            let names = || tables[table].columns.iter().map(|it| it.name.as_str());
            let Some(column) = position(names(), column) else {
                let known = list(names().map(str::to_owned).collect());
                return inconclusive(format!(
                    "--ignore {name} names no column. The columns are {known}"
                ));
            };
            ignored.insert((table, column));
        }
        Ok(Self { tables, ignored_tables, ignored, volatile: BTreeSet::new() })
    }

    /// A volatile column keeps NULL and the values that an update left alone, so that a missing
    /// timestamp still counts.
    pub(crate) fn rows(&self, changes: &[Change]) -> Rows {
        let changes = changes.iter().filter(|it| !self.ignored_tables.contains(&it.table));
        let mut seeded = BTreeSet::new();
        for Change { table, row, .. } in changes.clone().filter(|it| it.count < 0) {
            seeded.extend(row.iter().enumerate().map(|(column, value)| ((*table, column), value)));
        }
        let mut rows = Rows::new();
        for Change { table, row, count } in changes {
            let cells = row.iter().enumerate().map(|(column, value)| {
                let id = (*table, column);
                match value {
                    _ if self.ignored.contains(&id) => Cell::Masked,
                    None => Cell::Null,
                    _ if self.volatile.contains(&id) && !seeded.contains(&(id, value)) => {
                        Cell::Masked
                    }
                    Some(value) => Cell::Value(value.clone()),
                }
            });
            *rows.entry((*table, cells.collect())).or_default() += count;
        }
        rows.retain(|_, count| *count != 0);
        rows
    }

    /// How much more often each row occurs after `changes` than after `expected`.
    pub(crate) fn difference(&self, changes: &[Change], expected: &[Change]) -> Rows {
        let mut rows = self.rows(changes);
        for (row, count) in self.rows(expected) {
            *rows.entry(row).or_default() -= count;
        }
        rows.retain(|_, count| *count != 0);
        rows
    }

    /// Masks the columns in which two runs of one serial order differ. If that does not make them
    /// equal, it masks nothing, and returns the name of a table that still differs.
    pub(crate) fn learn(&mut self, one: &[Change], other: &[Change]) -> Result<(), String> {
        let mut counts: BTreeMap<(ColumnId, Cell), i64> = BTreeMap::new();
        for ((table, cells), count) in self.difference(one, other) {
            for (column, cell) in cells.into_iter().enumerate() {
                *counts.entry(((table, column), cell)).or_default() += count;
            }
        }
        let mut learned = self.clone();
        learned.volatile.extend(counts.iter().filter(|(_, n)| **n != 0).map(|((id, _), _)| *id));
        match learned.difference(one, other).keys().next() {
            Some((table, _)) => Err(self.tables[*table].name.clone()),
            None => {
                *self = learned;
                Ok(())
            }
        }
    }

    /// The volatile columns, as `table.column`.
    pub(crate) fn volatile_columns(&self) -> Vec<String> {
        let name = |&(table, column): &ColumnId| {
            format!("{}.{}", self.tables[table].name, self.tables[table].columns[column].name)
        };
        self.volatile.iter().map(name).collect()
    }

    /// Each row of a difference in words, with the name of its table.
    pub(crate) fn describe(&self, mut difference: Rows) -> Vec<[String; 2]> {
        let mut lines = Vec::new();
        while let Some(((index, cells), count)) = difference.pop_first() {
            let table = &self.tables[index];
            let key = key_cells(table, &cells);
            let same_key = difference.keys().take_while(|(other, _)| *other == index);
            let twin =
                same_key.filter(|_| key.is_some()).find(|(_, it)| key_cells(table, it) == key);
            let text = match twin.cloned().and_then(|it| difference.remove_entry(&it)) {
                Some(((_, other), _)) if count > 0 => describe_update(table, &cells, &other),
                Some(((_, other), _)) => describe_update(table, &other, &cells),
                None => {
                    let kind = if count > 0 { "extra" } else { "missing" };
                    let rows = match count.abs() {
                        1 => format!("{kind} row"),
                        count => format!("{count} {kind} rows"),
                    };
                    let values = values(table, &cells, false);
                    if values.is_empty() { rows } else { format!("{rows}: {values}") }
                }
            };
            lines.push([table.name.clone(), text]);
        }
        lines
    }
}

/// An exact match comes before one in another case.
fn position<'a>(mut names: impl Iterator<Item = &'a str> + Clone, name: &str) -> Option<usize> {
    names
        .clone()
        .position(|it| it == name)
        .or_else(|| names.position(|it| it.eq_ignore_ascii_case(name)))
}

/// Joins the first few items, and counts the others.
pub(crate) fn list(mut items: Vec<String>) -> String {
    let more = items.len().saturating_sub(LISTED_MAX);
    items.truncate(LISTED_MAX);
    items.join(", ") + &if more > 0 { format!(" and {more} more") } else { String::new() }
}

/// The primary key, unless there is none or it is masked.
fn key_cells<'a>(table: &Table, cells: &'a [Cell]) -> Option<Vec<&'a Cell>> {
    let key = table.columns.iter().zip(cells).filter(|(column, _)| column.is_key);
    let key: Vec<&Cell> = key.map(|(_, cell)| cell).collect();
    (!key.is_empty() && !key.contains(&&Cell::Masked)).then_some(key)
}

fn values(table: &Table, cells: &[Cell], is_key_only: bool) -> String {
    let shown = table.columns.iter().zip(cells).filter(|(column, cell)| {
        (column.is_key || !is_key_only) && matches!(cell, Cell::Value(it) if !it.is_empty())
    });
    list(shown.map(|(column, cell)| format!("{}={}", column.name, display(cell))).collect())
}

fn describe_update(table: &Table, cells: &[Cell], expected: &[Cell]) -> String {
    let pairs = table.columns.iter().zip(cells.iter().zip(expected));
    let changed =
        pairs.filter(|(_, (cell, expected))| cell != expected).map(|(column, (cell, expected))| {
            format!("{} is {} instead of {}", column.name, display(cell), display(expected))
        });
    format!("row {}: {}", values(table, cells, true), list(changed.collect()))
}

fn display(cell: &Cell) -> String {
    match cell {
        Cell::Null => "NULL".to_owned(),
        Cell::Value(value) if value.is_empty() => "''".to_owned(),
        Cell::Value(value) => shorten(value, VALUE_MAX),
        Cell::Masked => "a new value".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn comparison(ignore: &[&str]) -> Measured<Comparison> {
        let tables = vec![
            Table::with_key("products", &["id", "stock", "views"]),
            Table::with_key("orders", &["id", "number", "paid_at"]),
        ];
        Comparison::new(tables, &ignore.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>())
    }

    fn change(table: usize, row: &str, count: i64) -> Change {
        let row = row.split(' ').map(|it| (it != "NULL").then(|| it.to_owned())).collect();
        Change { table, row, count }
    }

    fn orders(rows: &[&str]) -> Vec<Change> {
        rows.iter().map(|row| change(1, row, 1)).collect()
    }

    fn update(row: &str) -> Vec<Change> {
        vec![change(0, "1 5 0", -1), change(0, row, 1)]
    }

    #[test]
    fn volatile_columns_hide_new_ids_but_not_duplicates_or_nulls() {
        let mut it = comparison(&[]).unwrap();
        let serial = orders(&["1 n1 10:00", "2 n2 10:00"]);
        it.learn(&serial, &orders(&["3 n1 10:01", "4 n2 10:01"])).unwrap();
        assert_eq!(it.volatile_columns(), ["orders.id", "orders.paid_at"]);

        let describe = |rows| it.describe(it.difference(&orders(rows), &serial)).concat().join("|");
        assert_eq!(describe(&["6 n1 10:02", "5 n2 10:03"]), "");
        assert_eq!(
            describe(&["5 n1 10:02", "6 n1 10:02"]),
            "orders|extra row: number=n1|orders|missing row: number=n2"
        );
        assert_ne!(describe(&["5 n1 10:02", "6 n2 NULL"]), "");
    }

    #[test]
    fn runs_with_different_row_counts_teach_nothing() {
        let mut it = comparison(&[]).unwrap();
        let learned = it.learn(&orders(&["1 n1 10:00"]), &orders(&["2 n1 10:01", "3 n2 10:01"]));
        assert_eq!(learned, Err("orders".to_owned()));
        assert!(it.volatile_columns().is_empty());
    }

    #[test]
    fn an_update_is_described_by_its_key() {
        let it = comparison(&[]).unwrap();
        let describe = |changes: &[Change]| it.describe(it.difference(changes, &update("1 3 0")));
        assert_eq!(describe(&update("1 4 0")), [["products", "row id=1: stock is 4 instead of 3"]]);
        assert_eq!(describe(&[]), [["products", "row id=1: stock is 5 instead of 3"]]);
    }

    #[test]
    fn ignored_tables_and_columns_are_not_compared() {
        let it = comparison(&["Products.views", "orders"]).unwrap();
        assert!(it.rows(&[update("1 5 7"), orders(&["1 n1 NULL"])].concat()).is_empty());
        assert_eq!(it.rows(&update("1 4 7")).len(), 2);
    }

    #[test]
    fn an_unknown_name_lists_the_known_ones() {
        for (name, known) in [("order", "products, orders"), ("orders.paid", "id, number, paid_at")]
        {
            assert!(comparison(&[name]).unwrap_err().0.ends_with(known), "{name}");
        }
    }
}
