//! Which tables and rows the recorded requests use.
//!
//! Two requests are a pair if one writes a table or a key that the other uses. Their rows only
//! decide how early the pair runs, and whether it is a gap if it cannot run.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::{
        model::{
            history::History,
            overlap::{Access, Overlap, overlap},
            redis_key,
            statement::{
                footprint::AccessSet, parsed::Statement, sql_facts::Kind, sql_tokenizer::VALUE_MAX,
            },
            step::Step,
            table::Change,
        },
        project::ignored_data::Ignored,
    },
    engine::text::shorten,
};

/// The most rows and statements of one request that count towards that order.
const CELLS_MAX: usize = 500;
/// Stands for Redis among the tables.
const REDIS: &str = "redis";

/// What a request has used of one table, or of Redis.
#[derive(Clone, Default)]
struct TableUse {
    /// The primary keys of the written rows.
    rows: AccessSet,
    /// Each column that identifies a row or its parent, with its value.
    written: AccessSet,
    read: AccessSet,
}

#[derive(Clone, Default)]
pub(super) struct RowUse {
    tables: BTreeMap<String, TableUse>,
    /// Every table, pattern of Redis keys and outside resource that it uses, and those that it may write.
    used: BTreeSet<String>,
    written: BTreeSet<String>,
    /// Whether it may use any other too, through a view, a routine, a script or a job.
    pub has_hidden_use: bool,
}

impl RowUse {
    pub(super) fn of(run: &History, ignored: &Ignored) -> Self {
        let mut uses = Self::default();
        let changes = run.state.changes.iter().filter(|change| !ignored.has(&change.table.name));
        let keys = run.state.key_changes.iter().flatten();
        uses.written.extend(changes.clone().map(|change| change.table.word()));
        uses.written.extend(keys.map(|change| redis_key::pattern(&change.key.1)));
        uses.used.clone_from(&uses.written);
        run.steps.iter().for_each(|step| uses.add_resources(step, ignored));

        changes.take(CELLS_MAX).for_each(|change| uses.add_row(change));
        run.steps.iter().take(CELLS_MAX).for_each(|step| uses.add_conditions(step));
        uses
    }

    fn add_resources(&mut self, step: &Step, ignored: &Ignored) {
        let statement = &step.statement;
        let tables = statement.tables.iter().filter(|table| !ignored.has_word(table));
        let keys = statement.keys.iter().filter(|key| !ignored.has_key(key));
        let path = statement.call_name().and_then(|name| Some(name.split_once(' ')?.1.to_owned()));
        let named = BTreeSet::from_iter(
            tables.cloned().chain(keys.map(|key| redis_key::pattern(key))).chain(path),
        );

        // A write that changed nothing here may do so in the other request's state.
        if statement.may_change() || statement.is_locking() {
            self.written.extend(named.clone());
        }
        self.used.extend(named);
        // These include the tables that its foreign keys check.
        self.used.extend(statement.footprint.reads.resources().cloned());
        let is_indirect = statement.footprint.is_unknown
            && (statement.target.is_none() || step.has_hidden_check());
        self.has_hidden_use |= is_indirect || statement.is_script() || statement.lists_keys();
    }

    fn add_row(&mut self, change: &Change) {
        let name = change.table.word();
        let TableUse { rows, written, .. } = self.tables.entry(name.clone()).or_default();
        rows.insert(&name, &[change.key().join(",")].into());
        for (column, value) in change.cells() {
            if column.is_key || column.name.to_lowercase().ends_with("id") {
                written
                    .insert(&name, &[condition(&column.name, &shorten(value, VALUE_MAX))].into());
            }
        }
    }

    fn add_conditions(&mut self, step: &Step) {
        let Statement { tables, clauses, footprint, kind, facts, .. } = &step.statement;
        let mut conditions =
            BTreeSet::from_iter(clauses.conditions().map(|(column, it)| condition(column, it)));
        let selects = !step.statement.is_insert() || facts.has_select || !conditions.is_empty();
        // A read without a key is unlikely to overlap a write, but can close a cycle.
        conditions.insert(String::new());
        for table in tables.iter().filter(|_| selects) {
            self.tables.entry(table.clone()).or_default().read.insert(table, &conditions);
        }

        if *kind == Kind::Redis {
            let TableUse { read, written, .. } = self.tables.entry(REDIS.to_owned()).or_default();
            read.extend(&footprint.reads);
            read.extend(&footprint.writes);
            if step.has_effect() {
                written.extend(&footprint.writes);
            }
        }
    }

    pub(super) fn changes_row_of(&self, other: &Self) -> bool {
        self.tables.iter().any(|(table, one)| {
            other.tables.get(table).is_some_and(|other| {
                let [one, other] =
                    [one, other].map(|it| if table == REDIS { &it.written } else { &it.rows });
                overlap(Access::Set(one), Access::Set(other)) >= Overlap::Possible
            })
        })
    }

    /// Whether this request writes a table or a key that the other one may use.
    pub(super) fn may_affect(&self, other: &Self) -> bool {
        other.has_hidden_use || !self.written.is_disjoint(&other.used)
    }
}

/// Drivers write a UUID with or without hyphens, or as bytes.
fn condition(column: &str, value: &str) -> String {
    format!("{column}={}", value.trim_start_matches("0x").replace('-', "")).to_lowercase()
}

/// What the statements of two requests suggest. The likeliest race comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Sharing {
    /// They share a row, and each may depend on the other, as in any race.
    Cycle,
    /// One writes a row that the other reads.
    OneWay,
    /// They share only a table, as far as their text shows.
    Table,
}

/// How many of these requests write each table.
pub(super) fn writers<'a>(uses: impl Iterator<Item = &'a RowUse>) -> BTreeMap<&'a String, f64> {
    let mut writers = BTreeMap::new();
    for (table, used) in uses.flat_map(|used| &used.tables) {
        *writers.entry(table).or_default() +=
            f64::from(!used.rows.is_empty() || !used.written.is_empty());
    }
    writers
}

/// What two requests share, and a score that orders the pairs.
pub(super) fn sharing(
    [first, second]: [&RowUse; 2],
    writers: &BTreeMap<&String, f64>,
) -> (Sharing, f64) {
    // For rows that both write, that only the first writes, and that only the second does.
    let mut weights = [0.0_f64; 3];
    let mut shares_table = [false; 3];
    for (table, one) in &first.tables {
        let Some(other) = second.tables.get(table) else { continue };
        let sets =
            [(&one.rows, &other.rows), (&other.read, &one.written), (&one.read, &other.written)];
        for (kind, (used, written)) in sets.into_iter().enumerate() {
            let overlap = overlap(Access::Set(used), Access::Set(written));
            shares_table[kind] |= overlap != Overlap::None;
            if overlap >= Overlap::Possible {
                // A table that nearly every request writes says little about a pair.
                weights[kind] = weights[kind].max(1.0 / writers[table]);
            }
        }
    }

    let [both, one, other] = weights;
    let is_mutual = shares_table[1] && shares_table[2];
    // A use in both directions counts most.
    let score = 2.0 * both + 2.0 * one.min(other) + 0.25 * one.max(other);
    match score > 0.0 {
        true if both > 0.0 || is_mutual => (Sharing::Cycle, score),
        true => (Sharing::OneWay, score),
        false => (Sharing::Table, f64::from(is_mutual)),
    }
}
