//! Tables and their rows, as text.

use std::{
    collections::BTreeSet,
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
    sync::Arc,
};

use serde::{Deserialize, Serialize};

const UNDIGESTED_MAX: usize = 256;

pub(crate) type Row = Vec<Option<String>>;

#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Column {
    pub name: String,
    pub is_key: bool,
    /// Only MySQL needs it.
    pub data_type: String,
    pub is_generated: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Table {
    /// For display: without quotes, and without the default database and schema.
    pub name: String,
    pub columns: Vec<Column>,
    /// For SQL.
    pub quoted: String,
    /// A materialized view, which cannot have triggers.
    pub is_view: bool,
}

impl Table {
    /// A table whose first column is its key.
    pub(crate) fn with_key(name: &str, columns: &[&str]) -> Self {
        let column = |(index, name): (usize, &&str)| Column {
            name: (*name).to_owned(),
            is_key: index == 0,
            ..Column::default()
        };
        let columns = columns.iter().enumerate().map(column).collect();
        Self { name: name.to_owned(), columns, quoted: String::new(), is_view: false }
    }
}

/// A table's name as a word of a statement.
pub(crate) fn word(table: &str) -> String {
    table.rsplit('.').next().unwrap_or_default().to_lowercase()
}

/// A row that the database has more or less often than the seed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Change {
    pub table: Arc<Table>,
    pub row: Row,
    /// Negative for a row of the seed that was updated or deleted.
    pub count: i64,
}

impl Change {
    /// The values of its primary key.
    pub(crate) fn key(&self) -> Vec<&str> {
        self.cells().filter(|(column, _)| column.is_key).map(|(_, value)| value).collect()
    }

    /// Those that are not NULL.
    pub(crate) fn cells(&self) -> impl Iterator<Item = (&Column, &str)> {
        self.table
            .columns
            .iter()
            .zip(&self.row)
            .filter_map(|(column, it)| Some((column, it.as_deref()?)))
    }

    /// The bytes of its values.
    pub(crate) fn size(&self) -> usize {
        self.row.iter().flatten().map(String::len).sum()
    }

    /// Replaces each long value with its digest, which still shows whether two values are equal.
    pub(crate) fn digest_long_values(&mut self) {
        for value in self.row.iter_mut().flatten().filter(|value| value.len() > UNDIGESTED_MAX) {
            let digest = BuildHasherDefault::<DefaultHasher>::default().hash_one(&value);
            *value = format!("<{} bytes, digest {digest:016x}>", value.len());
        }
    }
}

/// The rows that are new, and not the new version of another.
pub(crate) fn inserted(changes: &[Change]) -> impl Iterator<Item = &Change> {
    let removed = changes.iter().filter(|it| it.count < 0).map(|it| (&it.table.name, it.key()));
    let removed = BTreeSet::from_iter(removed);
    changes.iter().filter(move |it| it.count > 0 && !removed.contains(&(&it.table.name, it.key())))
}
