//! Which rows the recorded requests use, and so which of them can race each other.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::{
        model::{
            history::History,
            statement::sql_tokenizer::VALUE_MAX,
            table::{self, Change},
        },
        project::ignored_data::Ignored,
    },
    engine::text::shorten,
};

/// The most cells that are kept of one request, and the most pairs that are tried.
const CELLS_MAX: usize = 500;
const PAIRS_MAX: usize = 2_000;

/// A table, a column that identifies a row or its parent, and its value.
type KeyCell = (String, String, String);

#[derive(Default)]
pub(super) struct RowUse {
    /// Each written row, as its table and its key.
    rows: BTreeSet<(String, String)>,
    written: BTreeSet<KeyCell>,
    read: BTreeSet<KeyCell>,
}

impl RowUse {
    pub(super) fn of(run: &History, ignored: &Ignored) -> Self {
        let mut used = Self::default();
        let is_reference = |column: &str| column.to_lowercase().ends_with("id");
        for Change { table, row, .. } in run
            .state
            .changes
            .iter()
            .filter(|change| !ignored.has(&change.table.name))
            .take(CELLS_MAX)
        {
            let name = table::word(&table.name);
            let cells = || {
                table.columns.iter().zip(row).filter_map(|(column, value)| {
                    Some((column, shorten(value.as_ref()?, VALUE_MAX)))
                })
            };
            let key: Vec<String> =
                cells().filter(|(column, _)| column.is_key).map(|(_, value)| value).collect();
            used.rows.insert((name.clone(), key.join(",")));
            let keys = cells().filter(|(column, _)| column.is_key || is_reference(&column.name));
            used.written.extend(
                keys.map(|(column, value)| (name.clone(), column.name.to_lowercase(), value)),
            );
        }
        for step in run.steps.iter().take(CELLS_MAX) {
            let statement = &step.statement;
            for table in &statement.tables {
                used.read.extend(
                    statement
                        .clauses
                        .conditions()
                        .map(|(column, value)| (table.clone(), column.clone(), value.clone())),
                );
            }
            let key = |key: &[u8]| {
                ("redis".to_owned(), String::new(), shorten(&String::from_utf8_lossy(key), 200))
            };
            used.read.extend(statement.commands.iter().map(|(_, name)| key(name)));
            used.written.extend(
                step.written_keys().filter(|_| step.has_effect()).map(|(_, name)| key(&name)),
            );
        }
        used
    }

    fn tables(&self) -> BTreeSet<&String> {
        self.rows
            .iter()
            .map(|(table, _)| table)
            .chain(self.written.iter().map(|(table, ..)| table))
            .collect()
    }
}

/// The pairs of requests in which one writes a row that the other writes, or reads by a key. Each
/// has the index of the earlier request first. The likeliest to race come first.
pub(super) fn pairs(uses: &[&RowUse]) -> Vec<[usize; 2]> {
    let mut writers: BTreeMap<&String, f64> = BTreeMap::new();
    uses.iter()
        .flat_map(|used| used.tables())
        .for_each(|table| *writers.entry(table).or_default() += 1.0);
    // A table that nearly every request writes says little about a pair.
    let weight = |tables: BTreeSet<&String>| {
        tables.into_iter().map(|table| 1.0 / writers[table]).fold(0.0, f64::max)
    };
    let mut pairs = Vec::new();
    for (later, second) in uses.iter().enumerate() {
        for (earlier, first) in uses[..later].iter().enumerate() {
            let both =
                weight(first.rows.intersection(&second.rows).map(|(table, _)| table).collect());
            let [one, other] = [(first, second), (second, first)].map(|(writer, reader)| {
                weight(writer.written.intersection(&reader.read).map(|(table, ..)| table).collect())
            });
            // Each depends on the other in any race, so a use in both directions counts most.
            pairs.push((
                2.0 * both + 2.0 * one.min(other) + 0.25 * one.max(other),
                [earlier, later],
            ));
        }
    }
    pairs.retain(|(score, _)| *score > 0.0);
    pairs.sort_by(|(one, _), (other, _)| other.total_cmp(one));
    pairs.into_iter().take(PAIRS_MAX).map(|(_, pair)| pair).collect()
}
