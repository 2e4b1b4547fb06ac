//! The tables, columns, Redis keys and outside calls that are not compared.

use std::{collections::BTreeSet, sync::Arc};

use crate::{
    app::model::{
        encoding,
        table::{self, Table},
    },
    engine::{
        inconclusive::{Fallible, inconclusive},
        text::list,
    },
};

#[derive(Debug, Clone, Default)]
pub(crate) struct Ignored {
    /// The values of `--ignore`.
    names: Vec<String>,
    /// The tables that the idle workers write, as words of a statement.
    heartbeats: BTreeSet<String>,
    /// The tables that work in the background writes: in every pair, and in the present one.
    background: BTreeSet<String>,
    late: BTreeSet<String>,
}

impl Ignored {
    pub(crate) fn new(names: &[String], heartbeats: BTreeSet<String>) -> Self {
        Self {
            names: names.iter().map(|it| it.trim().to_owned()).collect(),
            heartbeats,
            ..Self::default()
        }
    }

    /// Ignores tables that work in the background writes.
    pub(crate) fn add_background(&mut self, tables: &BTreeSet<String>) {
        self.background.extend(tables.iter().cloned());
    }

    /// Replaces the tables that only the present pair ignores.
    pub(crate) fn set_late(&mut self, tables: &BTreeSet<String>) {
        self.late.clone_from(tables);
    }

    pub(crate) fn background(&self) -> BTreeSet<String> {
        &self.background | &self.late
    }

    pub(crate) fn heartbeats(&self) -> &BTreeSet<String> {
        &self.heartbeats
    }

    /// Whether a table, or a kind of outside call, is ignored as a whole.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.names.iter().any(|it| it.eq_ignore_ascii_case(name))
            || [&self.heartbeats, &self.background, &self.late]
                .into_iter()
                .flatten()
                .any(|word| table::is_called(name, word))
    }

    /// Whether a Redis key is ignored. `*` in a name stands for any text.
    pub(crate) fn has_key(&self, key: &[u8]) -> bool {
        let key = encoding::text(key);
        let matches = |name: &String| {
            *name == key
                || name.contains('*') && glob::Pattern::new(name).is_ok_and(|it| it.matches(&key))
        };
        self.names.iter().filter(|name| !name.starts_with("*.")).any(matches)
    }

    pub(crate) fn has_column(&self, table: &str, column: &str) -> bool {
        self.has_member(table, column) || self.has_member("*", column)
    }

    /// Whether a member of an outside call is ignored. `*` stands only for tables.
    pub(crate) fn has_member(&self, owner: &str, member: &str) -> bool {
        let name = format!("{owner}.{member}");
        self.names.iter().any(|it| it.eq_ignore_ascii_case(&name))
    }

    /// Like [`Self::has`], for a table as a word of a statement.
    pub(crate) fn has_word(&self, word: &str) -> bool {
        self.heartbeats.contains(word)
            || self.background.contains(word)
            || self.late.contains(word)
            || self.names.iter().any(|it| !it.starts_with("*.") && table::is_called(it, word))
    }

    /// Rejects a name that is no table, no column, no outside call and no pattern of Redis keys.
    pub(crate) fn check(&self, tables: &[Arc<Table>]) -> Fallible<()> {
        let find = |name: &str| tables.iter().find(|it| it.name.eq_ignore_ascii_case(name));
        let is_call = |name: &str| {
            name.contains(" /") || name.to_lowercase().split('.').next() == Some("email")
        };
        let is_key = |name: &str| {
            tables.is_empty() || name.contains(':') || name.ends_with('*') && !name.ends_with(".*")
        };
        for name in self.names.iter().filter(|it| find(it).is_none() && !is_call(it) && !is_key(it))
        {
            if let Some(column) = name.strip_prefix("*.") {
                let mut columns = tables.iter().flat_map(|table| &table.columns);
                if columns.any(|it| it.name.eq_ignore_ascii_case(column)) {
                    continue;
                }
                return inconclusive(format!(
                    "--ignore {name} names no column of any table. Spell the column as the database does"
                ));
            }
            let split = name.rsplit_once('.').and_then(|(table, it)| Some((find(table)?, it)));
            let Some((table, column)) = split else {
                let known = list(tables.iter().map(|it| it.name.clone()).collect());
                return inconclusive(format!(
                    "--ignore {name} names no table. The tables are {known}. For a Redis key, pass '{name}*'"
                ));
            };
            if !table.columns.iter().any(|it| it.name.eq_ignore_ascii_case(column)) {
                let known = list(table.columns.iter().map(|it| it.name.clone()).collect());
                return inconclusive(format!(
                    "--ignore {name} names no column. The columns are {known}"
                ));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_star_stands_for_every_table() {
        let ignored = Ignored::new(&["*.updatedat".to_owned()], BTreeSet::new());
        assert!(
            ignored.has_column("orders", "updatedAt") && ignored.has_column("a.b", "updatedAt")
        );
        assert!(!ignored.has_column("orders", "total") && !ignored.has("orders"));
        assert!(!ignored.has_member("POST /charges", "updatedAt"));
        let check = |column| ignored.check(&[Arc::new(Table::with_key("orders", &["id", column]))]);
        assert!(check("updatedAt").is_ok());
        assert!(check("updated_at").is_err());
    }
}
