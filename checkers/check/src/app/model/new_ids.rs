//! The values by which a later request may refer to a row that an earlier one has created.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::RangeInclusive,
};

use crate::app::model::table::{self, Change};

/// Outside of a key, a value of such a length may be a token.
const TOKEN_LENGTHS: RangeInclusive<usize> = 8..=128;

/// For each table and column, its values in the order of the rows.
#[derive(Debug, Clone, Default)]
pub(crate) struct NewIds(BTreeMap<(String, String), Vec<String>>);

impl NewIds {
    /// In a run, a job may have stored such a value too, such as the id of an outside call.
    pub(crate) fn of(changes: &[Change]) -> Self {
        let mut ids = Self::default();
        for row in table::inserted(changes) {
            for (column, value) in row.cells() {
                if column.is_key || TOKEN_LENGTHS.contains(&value.len()) {
                    let place = (row.table.word(), column.name.clone());
                    ids.0.entry(place).or_default().push(value.to_owned());
                }
            }
        }
        ids
    }

    /// A text with the `present` value for each word that is one of these ids, in one of `tables`.
    pub(crate) fn replace(&self, text: &str, tables: &BTreeSet<String>, present: &Self) -> String {
        let mut renamed = BTreeMap::new();
        for (place, recorded) in self.0.iter().filter(|((table, _), _)| tables.contains(table)) {
            for (old, new) in recorded.iter().zip(present.0.get(place).into_iter().flatten()) {
                renamed.entry(old.as_str()).or_insert(new.as_str());
            }
        }

        let is_separator = |it: char| !it.is_alphanumeric() && !"-_".contains(it);
        let parts = text.split_inclusive(is_separator).flat_map(|part| {
            let word = part.trim_end_matches(is_separator);
            [renamed.get(word).copied().unwrap_or(word), &part[word.len()..]]
        });
        parts.collect()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::app::model::table::Table;

    #[test]
    fn the_last_id_of_a_bulk_insert_is_replaced() {
        let table = Arc::new(Table::with_key("messages", &["id"]));
        let row = |id: u32| Change {
            table: Arc::clone(&table),
            count: 1,
            row: vec![Some(id.to_string())],
        };
        let [recorded, present] =
            [1..=5_000, 5_001..=10_000].map(|ids| NewIds::of(&Vec::from_iter(ids.map(row))));
        let replace =
            |table: &str| recorded.replace("/v1/5000", &[table.to_owned()].into(), &present);
        assert_eq!([replace("messages"), replace("orders")], ["/v1/10000", "/v1/5000"]);
    }
}
