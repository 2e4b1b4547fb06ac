//! The outcome of one serial order, learned from several runs, and the search for a renaming.
//!
//! Generated values, such as ids, differ in every run. A run matches a pattern if its generated
//! values can be renamed one to one, so that a row that refers to the wrong parent is still noticed.
//!
//! ```text
//! pattern: orders(id=X, user=ann), orders(id=Y, user=bob), payments(order=X)
//! run:     orders(id=8, user=ann), orders(id=7, user=bob), payments(order=8)    => X=8, Y=7
//! ```

mod explanation;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

use serde_json::Value;

use crate::app::{
    judge::comparison::{
        optional_columns::OptionalColumns,
        record::{Effect, Record, Source, text},
        record_diff::{Cell, RecordDiff},
        shape::{Learner, Matcher, Shape},
        variables::{Renaming, Variables},
    },
    model::{clock::Clock, tokens},
};

/// The search for a renaming gives up after this many dead ends, and accepts any generated values.
const BACKTRACKS_MAX: usize = 5_000;

/// The records of a run.
#[derive(Clone, Copy)]
pub(crate) struct Sample<'a> {
    pub records: &'a [Record],
    pub clock: Clock,
}

/// Only records with the same source, name, effect and columns can match.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Group<'a> {
    source: Source,
    name: &'a str,
    effect: Effect,
    columns: Vec<&'a String>,
}

/// Which records are compared.
#[derive(Clone, Copy)]
enum Scope {
    /// Rows, keys and calls.
    Data,
    Replies,
    All,
}

impl Scope {
    fn includes(self, source: Source) -> bool {
        match self {
            Self::Data => source != Source::Reply,
            Self::Replies => source == Source::Reply,
            Self::All => true,
        }
    }
}

/// How generated values are compared.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ids {
    /// One renaming must fit all records.
    OneToOne,
    /// Each value only needs the right form.
    Any,
}

#[derive(PartialEq, Eq)]
enum SearchResult {
    Matched,
    NoMatch,
    /// The search exceeded [`BACKTRACKS_MAX`].
    GaveUp,
}

/// What the runs have in common in one record.
#[derive(Debug, Clone)]
struct Item {
    /// Its fields, as an object.
    shape: Shape,
    /// From the latest run.
    sample: Record,
}

/// One column of an [`Item`].
struct ItemCell<'a> {
    record: &'a Record,
    column: &'a String,
    shape: &'a Shape,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Pattern {
    /// The most specific ones come first, so that they bind the variables.
    items: Vec<Item>,
    variables: Variables,
    optional_columns: OptionalColumns,
}

/// A cell in which a wrong value would not be noticed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Uncompared {
    pub table: String,
    pub column: String,
    /// The key of a seeded row that had a value there.
    pub row: Option<String>,
}

impl fmt::Display for Uncompared {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { table, column, row } = self;
        write!(formatter, "{table}.{column} ({})", row.as_deref().unwrap_or("new values"))
    }
}

impl Uncompared {
    /// Whether it is this cell as a whole, and not a member of its JSON.
    pub(crate) fn is(&self, difference: &RecordDiff, cell: &Cell) -> bool {
        let is_same_row = |key: &String| {
            let has = |(name, value): &(String, String)| {
                key.split(", ").any(|it| it == format!("{name}={value}"))
            };
            difference.row.iter().all(has)
        };
        let is_same_column = self.table == difference.name && self.column == cell.column;
        is_same_column && cell.path.is_empty() && self.row.as_ref().is_none_or(is_same_row)
    }
}

/// A cell that matches more than one value, and is not tied to any other cell.
pub(crate) struct LooseCell<'a> {
    /// The table, or the kind of call.
    pub table: &'a str,
    pub column: &'a str,
    /// Whether it is the time of the run, and not one that was computed.
    pub is_present_time: bool,
}

impl Pattern {
    /// Learns which values are constant and which are generated, from runs of one serial order.
    /// `None` if the runs changed different numbers of rows, or different columns.
    ///
    /// ```text
    /// run 1: orders(id=7, total=30)
    /// run 2: orders(id=8, total=30)    => orders(id=X, total=30)
    /// ```
    pub(crate) fn learn(samples: &[Sample<'_>]) -> Option<Self> {
        // Out of order, the ids of a sequence would seem to go backwards, and so look random.
        let mut samples = samples.to_vec();
        samples.sort_by(|one, other| one.clock.start.total_cmp(&other.clock.start));
        let optional_columns = OptionalColumns::learn(samples.iter().map(|sample| sample.records));
        let padded: Vec<_> =
            samples.iter().map(|sample| optional_columns.apply(sample.records)).collect();
        let mut runs: Vec<_> = padded.iter().map(|records| groups(records.iter())).collect();
        let sizes = |run: &BTreeMap<Group<'_>, Vec<&Record>>| {
            run.values().map(Vec::len).collect::<Vec<_>>()
        };
        if !runs.iter().all(|run| run.keys().eq(runs[0].keys()) && sizes(run) == sizes(&runs[0])) {
            return None;
        }

        let clocks: Vec<Clock> = samples.iter().map(|it| it.clock).collect();
        let mut variables = Variables::default();
        let mut items = Vec::new();
        while !runs.first()?.is_empty() {
            let lists = runs.iter_mut().filter_map(|run| Some(run.pop_first()?.1));
            let lists = aligned(lists.collect());
            for index in 0..lists[0].len() {
                let records: Vec<&Record> = lists.iter().map(|list| list[index]).collect();
                items.push(Item::learn(&records, &clocks, &mut variables));
            }
        }

        variables.find_identifiers();
        items.sort_by_key(|item| (item.sample.source, item.shape.variety()));
        Some(Self { items, variables, optional_columns })
    }

    /// Whether a renaming makes the rows, keys and calls equal.
    pub(crate) fn matches_data(&self, run: Sample<'_>) -> bool {
        self.matches(run, Scope::Data)
    }

    /// Whether a single renaming makes both the data and the replies equal.
    pub(crate) fn matches_with_replies(&self, run: Sample<'_>) -> bool {
        self.matches(run, Scope::All)
    }

    fn matches(&self, run: Sample<'_>, scope: Scope) -> bool {
        match self.search(run, scope, Ids::OneToOne) {
            SearchResult::Matched => true,
            SearchResult::NoMatch => false,
            // Giving up is no evidence of a race, so compare everything except the renaming.
            SearchResult::GaveUp => self.search(run, scope, Ids::Any) == SearchResult::Matched,
        }
    }

    /// Whether the search for a renaming gives up, so that any generated values match.
    pub(crate) fn is_ambiguous(&self, run: Sample<'_>) -> bool {
        self.search(run, Scope::Data, Ids::OneToOne) == SearchResult::GaveUp
    }

    fn search(&self, run: Sample<'_>, scope: Scope, ids: Ids) -> SearchResult {
        let items = Vec::from_iter(self.items.iter().filter(|it| scope.includes(it.sample.source)));
        let records = self.optional_columns.apply(run.records);
        let compared = records.iter().filter(|record| scope.includes(record.source));
        let Some(candidates) = candidates(&items, compared) else { return SearchResult::NoMatch };
        assign(&items, &candidates, &mut self.matcher(run.clock, ids))
    }

    /// Whether some reply of the serial runs has the form of this one.
    pub(crate) fn knows_reply(&self, reply: &Record, clock: Clock) -> bool {
        let mut matcher = self.matcher(clock, Ids::Any);
        let mut replies = self.items.iter().filter(|it| it.sample.source == Source::Reply);
        replies.any(|item| matcher.matches(&item.shape, &reply.fields))
    }

    fn matcher(&self, clock: Clock, ids: Ids) -> Matcher<'_> {
        let renaming = (ids == Ids::OneToOne).then(Renaming::default);
        Matcher { clock, variables: &self.variables, renaming }
    }

    /// Whether chance decides which rows an operation writes.
    pub(crate) fn has_random_key(&self) -> bool {
        self.variables.has_random_key()
    }

    /// Whether a row or a call has a time. One in a reply decides nothing.
    pub(crate) fn has_time(&self) -> bool {
        self.items.iter().any(|it| it.sample.source != Source::Reply && it.shape.has_time())
    }

    fn stored_cells(&self) -> impl Iterator<Item = ItemCell<'_>> {
        let tables = self
            .items
            .iter()
            .filter(|it| matches!(it.sample.source, Source::Table | Source::Redis));
        tables.flat_map(Item::cells)
    }

    /// The columns with generated values or times, as `table.column`.
    pub(crate) fn generated(&self) -> impl Iterator<Item = String> {
        let cells = self
            .stored_cells()
            .filter(|cell| cell.shape.variety() > 0 && cell.shape.is_compared(&self.variables));
        cells.map(|ItemCell { record, column, .. }| format!("{}.{column}", record.name))
    }

    pub(crate) fn loose_cells(&self) -> impl Iterator<Item = LooseCell<'_>> {
        let effects = self.items.iter().filter(|item| item.sample.source != Source::Reply);
        effects.flat_map(Item::cells).filter_map(|ItemCell { record, column, shape }| {
            // A key that looks like a time is not renamed, so what refers to it is not checked.
            let is_key = record.key.contains(column);
            let is_loose = if is_key { shape.has_time() } else { shape.is_loose(&self.variables) };
            let is_present_time = !is_key && shape.is_present_time();
            is_loose.then_some(LooseCell { table: &record.name, column, is_present_time })
        })
    }

    pub(crate) fn uncompared(&self) -> impl Iterator<Item = Uncompared> {
        let cells = self.stored_cells().filter(|cell| !cell.shape.is_compared(&self.variables));
        cells.map(|ItemCell { record, column, .. }| {
            let key = record.key.iter().map(|it| format!("{it}={}", text(&record.fields[it])));
            let row =
                (!record.seeded[column].is_null()).then(|| key.collect::<Vec<_>>().join(", "));
            Uncompared { table: record.name.clone(), column: column.clone(), row }
        })
    }
}

impl Item {
    fn learn(records: &[&Record], clocks: &[Clock], variables: &mut Variables) -> Self {
        let sample = records[records.len() - 1].clone();
        // All replies count as one table, so that an id that both actors receive is noticed.
        //   pattern: A -> {"id": X}, B -> {"id": Y}
        //   run:     A -> {"id": 7}, B -> {"id": 7}    => no match
        let table = if sample.source == Source::Reply { "" } else { &sample.name };
        let column = |(name, _): (&String, _)| {
            let values: Vec<&Value> = records.iter().map(|it| &it.fields[name]).collect();
            let mut learner = Learner { clocks, variables, is_in_key: sample.key.contains(name) };
            (name.clone(), learner.learn(&values, &format!("{table}.{name}")))
        };
        Self { shape: Shape::Object(sample.fields().map(column).collect()), sample }
    }

    fn cells(&self) -> impl Iterator<Item = ItemCell<'_>> {
        self.columns().map(|(column, shape)| ItemCell { record: &self.sample, column, shape })
    }

    fn columns(&self) -> impl Iterator<Item = (&String, &Shape)> {
        match &self.shape {
            Shape::Object(columns) => Some(columns),
            _ => None,
        }
        .into_iter()
        .flatten()
    }
}

fn group(record: &Record) -> Group<'_> {
    let columns = record.fields().map(|(name, _)| name).collect();
    Group { source: record.source, name: &record.name, effect: record.effect, columns }
}

/// Each group in the order of its keys, which is usually the order of creation.
fn groups<'a>(records: impl Iterator<Item = &'a Record>) -> BTreeMap<Group<'a>, Vec<&'a Record>> {
    let mut groups: BTreeMap<Group<'_>, Vec<&Record>> = BTreeMap::new();
    records.for_each(|record| groups.entry(group(record)).or_default().push(record));
    // Shorter values come first, so that 9 sorts before 10.
    let natural = |value: &Value| {
        let text = text(value);
        (text.len(), text)
    };
    for records in groups.values_mut() {
        records.sort_by_cached_key(|it| {
            it.key.iter().map(|name| natural(&it.fields[name])).collect::<Vec<_>>()
        });
    }
    groups
}

/// Sorts one group's records of each run so that corresponding records have the same index. Random
/// keys sort differently in each run, so the columns whose values recur in every run decide first.
///
/// ```text
/// run 1: (id=3f, user=ann), (id=c2, user=bob)
/// run 2: (id=1a, user=bob), (id=e9, user=ann)    => sorted by user
/// ```
fn aligned(mut lists: Vec<Vec<&Record>>) -> Vec<Vec<&Record>> {
    let values = |list: &[&Record], name: &str| {
        let mut values: Vec<String> = list.iter().map(|it| text(&it.fields[name])).collect();
        values.sort();
        values
    };
    let first = lists[0][0];
    let (stable, varying): (Vec<&String>, Vec<&String>) =
        first.fields().map(|(name, _)| name).partition(|name| {
            let expected = values(&lists[0], name);
            lists[1..].iter().all(|list| values(list, name) == expected)
        });
    let words = |list: &Vec<&Record>| {
        let cells = list.iter().flat_map(|it| varying.iter().map(|name| text(&it.fields[*name])));
        let cells = Vec::from_iter(cells);
        BTreeSet::from_iter(cells.iter().flat_map(|it| tokens::words(it)).map(str::to_owned))
    };
    let sorted = lists.iter().filter(|list| list.len() > 1);
    let constant = sorted.map(words).reduce(|one, next| &one & &next).unwrap_or_default();
    let is_generated = |word: &str| !constant.contains(word);
    for list in &mut lists {
        list.sort_by_cached_key(|record| {
            let stable = stable.iter().map(|name| text(&record.fields[*name]));
            let varying = varying
                .iter()
                .map(|name| tokens::skeleton(&text(&record.fields[*name]), &is_generated));
            stable.chain(varying).collect::<Vec<_>>()
        });
    }
    lists
}

/// The records of a run, in buckets by their group and its constant columns. An item can only match
/// a record in its own bucket, which keeps the search small.
///
/// ```text
/// items:   (id=X, user=ann), (id=Y, user=ann) | (id=Z, user=bob)
/// records: (id=7, user=ann), (id=9, user=ann) | (id=8, user=bob)
/// ```
struct Candidates<'a> {
    buckets: Vec<Vec<&'a Record>>,
    /// One entry for each item, in the order of the items.
    of_item: Vec<FirstGuess>,
}

/// Where an item's record probably is. The search starts there, and wraps around in the bucket.
#[derive(Clone, Copy)]
struct FirstGuess {
    bucket: usize,
    /// An index into that bucket. No two items start at the same record.
    start: usize,
}

/// The record that the search has given to an item.
struct Choice {
    /// The distance from [`FirstGuess::start`]. All smaller offsets have been tried.
    offset: usize,
    /// The state of the renaming before this choice, for [`Matcher::undo`].
    mark: usize,
}

/// `None` if some bucket has more items than records, or fewer.
fn candidates<'a>(
    items: &[&Item],
    records: impl Iterator<Item = &'a Record>,
) -> Option<Candidates<'a>> {
    let mut varying: BTreeMap<Group<'_>, BTreeSet<&String>> = BTreeMap::new();
    for item in items {
        let columns = item.columns().filter(|(_, shape)| shape.variety() > 0);
        varying.entry(group(&item.sample)).or_default().extend(columns.map(|(name, _)| name));
    }

    let bucket_name = |record: &Record| {
        let group = group(record);
        let varying = varying.get(&group)?;
        let cells = record.fields().filter(|(name, _)| !varying.contains(name));
        Some(format!("{group:?}{:?}", cells.map(|(_, value)| value).collect::<Vec<_>>()))
    };
    let mut names: BTreeMap<String, usize> = BTreeMap::new();
    let mut sizes = Vec::new();
    let mut of_item = Vec::new();
    for item in items {
        let bucket = *names.entry(bucket_name(&item.sample)?).or_insert(sizes.len());
        sizes.resize(sizes.len().max(bucket + 1), 0);
        of_item.push(FirstGuess { bucket, start: sizes[bucket] });
        sizes[bucket] += 1;
    }

    let mut buckets = vec![Vec::new(); sizes.len()];
    for record in groups(records).into_values().flatten() {
        buckets[*names.get(&bucket_name(record)?)?].push(record);
    }
    buckets.iter().map(Vec::len).eq(sizes).then_some(Candidates { buckets, of_item })
}

/// Gives each item a record of its own. It backtracks, because a record that fits one item may bind
/// a variable to a value that a later item contradicts.
///
/// ```text
/// items:   orders(id=X), orders(id=Y), payments(order=X)
/// records: orders(id=7), orders(id=8), payments(order=8)    => X=7 fails, X=8 matches
/// ```
fn assign(items: &[&Item], candidates: &Candidates<'_>, matcher: &mut Matcher<'_>) -> SearchResult {
    let mut is_used: Vec<Vec<bool>> =
        candidates.buckets.iter().map(|it| vec![false; it.len()]).collect();
    let mut assigned: Vec<Choice> = Vec::new();
    let mut tried = 0;
    let mut backtracks = 0;
    while let Some(item) = items.get(assigned.len()) {
        let FirstGuess { bucket, start } = candidates.of_item[assigned.len()];
        let records = &candidates.buckets[bucket];
        let mark = matcher.mark();
        let found = (tried..records.len()).find(|offset| {
            let index = (start + offset) % records.len();
            !is_used[bucket][index] && matcher.matches(&item.shape, &records[index].fields)
        });
        if let Some(offset) = found {
            is_used[bucket][(start + offset) % records.len()] = true;
            assigned.push(Choice { offset, mark });
            tried = 0;
            continue;
        }
        let Some(Choice { offset, mark }) = assigned.pop() else { return SearchResult::NoMatch };
        backtracks += 1;
        if backtracks > BACKTRACKS_MAX {
            return SearchResult::GaveUp;
        }
        let FirstGuess { bucket, start } = candidates.of_item[assigned.len()];
        let size = is_used[bucket].len();
        is_used[bucket][(start + offset) % size] = false;
        matcher.undo(mark);
        tried = offset + 1;
    }
    SearchResult::Matched
}
