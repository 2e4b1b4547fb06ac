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

    /// Its name as a word of a statement: without its schema. A quoted name may contain a dot.
    pub(crate) fn word(&self) -> String {
        let in_quotes = ['"', '`'].into_iter().find_map(|quote| {
            Some(self.quoted.strip_suffix(quote)?.rsplit_once(&format!(".{quote}"))?.1)
        });
        in_quotes.or(self.name.rsplit('.').next()).unwrap_or_default().to_lowercase()
    }
}

/// Whether a word of a statement names the table that reports call `name`.
pub(crate) fn is_called(name: &str, word: &str) -> bool {
    let name = name.to_lowercase();
    name.strip_suffix(word).is_some_and(|schema| schema.is_empty() || schema.ends_with('.'))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_dot_outside_the_quotes_ends_the_schema() {
        for (name, quoted, word) in [
            ("shop.items", "shop.items", "items"),
            ("shop.Items", r#"shop."Items""#, "items"),
            ("shop.items", r#"public."shop.items""#, "shop.items"),
            ("a.b.items", r#""a.b".items"#, "items"),
            ("a.b.c.d", r#""a.b"."c.d""#, "c.d"),
            ("shop.items", "`app`.`shop.items`", "shop.items"),
        ] {
            let table = Table { quoted: quoted.to_owned(), ..Table::with_key(name, &[]) };
            assert_eq!(table.word(), word, "{quoted}");
            assert!(is_called(name, word) && !is_called(name, &word[1..]), "{quoted}");
        }
    }
}
