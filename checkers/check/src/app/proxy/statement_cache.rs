//! Parsed statements. Every run sends nearly the same ones, and an ORM's have thousands of tokens.

use std::collections::HashMap;

use crate::app::model::statement::{
    catalog::Catalog,
    dialect::Dialect,
    parsed::{Query, Statement},
};

/// The bytes of the texts and values that are kept. Their statements take several times as much.
const SIZE_MAX: usize = 8 << 20;
/// What a statement counts at least.
const ENTRY_SIZE: usize = 512;

/// Valid for one catalog.
#[derive(Default)]
pub(super) struct StatementCache {
    statements: HashMap<Vec<Query>, Statement>,
    size: usize,
}

impl StatementCache {
    pub(super) fn parse(
        &mut self,
        batch: &[Query],
        dialect: Dialect,
        catalog: &Catalog,
    ) -> Statement {
        if let Some(statement) = self.statements.get(batch) {
            return statement.clone();
        }
        let statement = Statement::sql(batch, dialect, catalog);
        let texts = batch.iter().flat_map(|(text, values)| values.iter().chain([text]));
        let size = ENTRY_SIZE + texts.map(String::len).sum::<usize>();
        if self.size + size > SIZE_MAX {
            *self = Self::default();
        } else {
            self.size += size;
            self.statements.insert(batch.to_vec(), statement.clone());
        }
        statement
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_tells_values_apart_and_stays_bounded() {
        let mut cache = StatementCache::default();
        let padding = "x".repeat(SIZE_MAX / 4);
        for id in [1, 2, 1, 3, 4, 5, 2] {
            let query = ("SELECT $1".to_owned(), vec![id.to_string(), padding.clone()]);
            let statement = cache.parse(&[query], Dialect::Postgres, &Catalog::default());
            assert_eq!(statement.text, format!("SELECT {id}"));
            assert!(cache.statements.len() < 4);
        }
    }
}
