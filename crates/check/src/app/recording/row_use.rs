//! Which rows the recorded requests use, and so which of them can race each other.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::{
        model::{
            history::History,
            overlap::{Access, Overlap, overlap},
            statement::{
                footprint::AccessSet, parsed::Statement, sql_facts::Kind, sql_tokenizer::VALUE_MAX,
            },
            table::{self, Change},
        },
        project::ignored_data::Ignored,
    },
    engine::text::shorten,
};

/// The most cells that are kept of one request, and the most pairs that are tried.
const CELLS_MAX: usize = 500;
const PAIRS_MAX: usize = 2_000;

/// What a request has used of one table, or of Redis.
#[derive(Default)]
struct TableUse {
    /// The primary keys of the written rows.
    rows: AccessSet,
    /// Each column that identifies a row or its parent, with its value.
    written: AccessSet,
    read: AccessSet,
}

#[derive(Default)]
pub(super) struct RowUse(BTreeMap<String, TableUse>);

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
            let TableUse { rows, written, .. } = used.0.entry(name.clone()).or_default();
            rows.insert(&name, &[key.join(",")].into());
            for (column, value) in
                cells().filter(|(column, _)| column.is_key || is_reference(&column.name))
            {
                written.insert(&name, &[format!("{}={value}", column.name.to_lowercase())].into());
            }
        }
        for step in run.steps.iter().take(CELLS_MAX) {
            let Statement { tables, clauses, footprint, kind, .. } = &step.statement;
            let mut conditions = BTreeSet::from_iter(
                clauses.conditions().map(|(column, value)| format!("{column}={value}")),
            );
            // A read without a key is unlikely to overlap a write, but can close a cycle.
            conditions.insert(String::new());
            for table in tables.iter().filter(|_| {
                !step.statement.is_insert()
                    || step.statement.facts.has_select
                    || conditions.len() > 1
            }) {
                used.0.entry(table.clone()).or_default().read.insert(table, &conditions);
            }
            if *kind == Kind::Redis {
                let TableUse { read, written, .. } = used.0.entry("redis".to_owned()).or_default();
                read.extend(&footprint.reads);
                read.extend(&footprint.writes);
                if step.has_effect() {
                    written.extend(&footprint.writes);
                }
            }
        }
        used
    }
}

pub(crate) struct SharingPair {
    /// The earlier request comes first.
    pub indexes: [usize; 2],
    /// Whether each of the two may depend on the other, as in any race.
    pub may_form_cycle: bool,
}

/// The pairs of requests in which one writes a row that the other writes, or reads by a key. The
/// likeliest to race come first.
pub(super) fn pairs(uses: &[&RowUse]) -> Vec<SharingPair> {
    let mut writers: BTreeMap<&String, f64> = BTreeMap::new();
    for (table, used) in uses.iter().flat_map(|used| &used.0) {
        *writers.entry(table).or_default() +=
            f64::from(!used.rows.is_empty() || !used.written.is_empty());
    }
    let mut pairs = Vec::new();
    for (later, second) in uses.iter().enumerate() {
        for (earlier, first) in uses[..later].iter().enumerate() {
            let mut weights = [0.0_f64; 3];
            let mut shared_tables = [0; 3];
            for (table, one) in &first.0 {
                let Some(other) = second.0.get(table) else { continue };
                let sets = [
                    (&one.rows, &other.rows),
                    (&other.read, &one.written),
                    (&one.read, &other.written),
                ];
                for (kind, (used, written)) in sets.into_iter().enumerate() {
                    let overlap = overlap(Access::Set(used), Access::Set(written));
                    shared_tables[kind] += usize::from(overlap != Overlap::None);
                    if overlap >= Overlap::Possible {
                        // A table that nearly every request writes says little about a pair.
                        weights[kind] = weights[kind].max(1.0 / writers[table]);
                    }
                }
            }
            let [both, one, other] = weights;
            let may_form_cycle = both > 0.0 || shared_tables[1] > 0 && shared_tables[2] > 0;
            // A use in both directions counts most.
            let score = 2.0 * both + 2.0 * one.min(other) + 0.25 * one.max(other);
            pairs.push((score, SharingPair { indexes: [earlier, later], may_form_cycle }));
        }
    }
    pairs.retain(|(score, _)| *score > 0.0);
    pairs.sort_by(|(one, _), (other, _)| other.total_cmp(one));
    pairs.into_iter().take(PAIRS_MAX).map(|(_, pair)| pair).collect()
}
