//! An update records only the columns that it changed. One that stores a time or a serialized map
//! sometimes leaves its column as it was, which must not look like another outcome.

use std::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
};

use crate::app::judge::comparison::record::{self, Effect, Record};

/// The length of a Unix time.
const OPAQUE_MIN: usize = 10;

/// A table, and the key of one of its rows.
type RowId = (String, Vec<String>);

/// The columns of seeded rows that only some runs of one order have changed.
#[derive(Debug, Clone, Default)]
pub(super) struct OptionalColumns(BTreeMap<RowId, BTreeSet<String>>);

impl OptionalColumns {
    pub(super) fn learn<'a>(runs: impl Iterator<Item = &'a [Record]>) -> Self {
        let mut first: BTreeMap<RowId, BTreeSet<&String>> = BTreeMap::new();
        let mut optional_columns = Self::default();
        for (row, record) in runs.flatten().filter_map(|record| Some((row_id(record)?, record))) {
            let columns: BTreeSet<&String> = record.fields().map(|(column, _)| column).collect();
            let known = first.entry(row.clone()).or_insert_with(|| columns.clone());
            // A short value, such as a status, is an outcome of its own.
            let is_opaque =
                |column: &&&String| record::text(&record.seeded[**column]).len() >= OPAQUE_MIN;
            for column in known.symmetric_difference(&columns).filter(is_opaque) {
                optional_columns.0.entry(row.clone()).or_default().insert((*column).clone());
            }
        }
        optional_columns
    }

    /// The records with the seed's value in each of those columns that they lack.
    pub(super) fn apply<'a>(&self, records: &'a [Record]) -> Cow<'a, [Record]> {
        let mut padded = Cow::Borrowed(records);
        for (index, record) in records.iter().enumerate().filter(|_| !self.0.is_empty()) {
            let Some(columns) = row_id(record).and_then(|row| self.0.get(&row)) else { continue };
            let seeded = record.seeded.as_object().into_iter().flatten();
            let fields = seeded.filter_map(|(column, old)| {
                Some((
                    column.clone(),
                    record.fields.get(column).or(columns.contains(column).then_some(old))?.clone(),
                ))
            });
            padded.to_mut()[index].fields = fields.collect();
        }
        padded
    }
}

fn row_id(record: &Record) -> Option<RowId> {
    let key = record.key.iter().map(|column| record::text(&record.fields[column]));
    (record.effect == Effect::Updated).then(|| (record.name.clone(), key.collect()))
}
