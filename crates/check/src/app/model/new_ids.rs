//! The values by which a later request may refer to a row that an earlier one has created.

use crate::app::model::table::{self, Change};

/// Outside of a key, a value of such a length may be a token.
const TOKEN_LENGTHS: std::ops::RangeInclusive<usize> = 8..=128;
const IDS_MAX: usize = 1_000;

#[derive(Debug, Clone)]
pub(crate) struct NewId {
    /// As a word of a statement.
    pub table: String,
    column: String,
    value: String,
}

/// In a run, a job may have stored such a value too, such as the id of an outside call.
pub(crate) fn of(changes: &[Change]) -> Vec<NewId> {
    let ids = table::inserted(changes).flat_map(|row| {
        let cells = row
            .cells()
            .filter(|(column, value)| column.is_key || TOKEN_LENGTHS.contains(&value.len()));
        cells.map(|(column, value)| NewId {
            table: table::word(&row.table.name),
            column: column.name.clone(),
            value: value.to_owned(),
        })
    });
    ids.take(IDS_MAX).collect()
}

/// A text with the `present` value for each word that is a `recorded` one.
pub(crate) fn replace(text: &str, recorded: &[&NewId], present: &[NewId]) -> String {
    let is_separator = |it: char| !it.is_alphanumeric() && !"-_".contains(it);
    let renamed = |word: &str| {
        let old = recorded.iter().find(|id| id.value == word)?;
        let is_beside = |id: &NewId| (&id.table, &id.column) == (&old.table, &old.column);
        let position =
            recorded.iter().filter(|id| is_beside(id)).position(|id| id.value == word)?;
        Some(present.iter().filter(|id| is_beside(id)).nth(position)?.value.as_str())
    };
    let parts = text.split_inclusive(is_separator).flat_map(|part| {
        let word = part.trim_end_matches(is_separator);
        [renamed(word).unwrap_or(word), &part[word.len()..]]
    });
    parts.collect()
}
