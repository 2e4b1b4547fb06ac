//! Says in which records and cells a run differs from a pattern.

use serde_json::Value;

use super::{Ids, Item, Pattern, Sample, Scope, group, groups};
use crate::app::judge::comparison::{
    key_records,
    record::{Effect, Record, Source, text},
    record_diff::{Cell, DiffKind, RecordDiff},
    shape::{Matcher, Shape, reported},
};

/// The most unmatched records of a run that are explained.
const RECORDS_MAX: usize = 200;
/// The most records that are tried for one item. A larger group is matched by position.
const CANDIDATES_MAX: usize = 300;

impl Pattern {
    /// The differences in the rows, keys and calls.
    pub(crate) fn data_differences(&self, run: Sample<'_>) -> Vec<RecordDiff> {
        self.differences(run, Scope::Data)
    }

    pub(crate) fn reply_differences(&self, run: Sample<'_>) -> Vec<RecordDiff> {
        self.differences(run, Scope::Replies)
    }

    fn differences(&self, run: Sample<'_>, scope: Scope) -> Vec<RecordDiff> {
        let records = self.optional_columns.apply(run.records);
        let run = Sample { records: &records, ..run };
        // An id that refers to the wrong row is reported only if all else is equal, to avoid noise.
        let explain = |ids| {
            let mut differences = self.explain(run, &mut self.matcher(run.clock, ids));
            differences.retain(|it| scope.includes(it.source));
            differences
        };
        Some(explain(Ids::Any))
            .filter(|it| !it.is_empty())
            .unwrap_or_else(|| explain(Ids::OneToOne))
    }

    fn explain(&self, run: Sample<'_>, matcher: &mut Matcher<'_>) -> Vec<RecordDiff> {
        let mut groups = groups(run.records.iter());
        let mut items: Vec<&Item> = self.items.iter().collect();
        items.retain(|item| {
            let Some(records) = groups.get_mut(&group(&item.sample)) else { return true };
            let mut candidates = records.iter().take(CANDIDATES_MAX);
            let index = candidates.position(|it| matcher.matches(&item.shape, &it.fields));
            index.map(|it| records.remove(it)).is_none()
        });

        items.truncate(RECORDS_MAX);
        let mut differences = Vec::new();
        for record in groups.into_values().flatten().take(RECORDS_MAX) {
            let twins = items.iter().enumerate().filter(|(_, item)| is_twin(item, record, matcher));
            let twins: Vec<(usize, &&Item)> = twins.collect();
            let cells = twins
                .into_iter()
                .map(|(index, it)| (cells(Some(it), Some(record), matcher), index));
            // The name of a Redis key may have an id, which says less than its value.
            let is_in_name =
                |cell: &Cell| record.source == Source::Redis && cell.column == key_records::KEY;
            let kind =
                match cells.min_by_key(|(cells, _)| (cells.len(), !cells.iter().any(is_in_name))) {
                    Some((cells, index)) => {
                        items.remove(index);
                        DiffKind::Changed { cells }
                    }
                    None => self.unpaired(run, None, Some(record), matcher),
                };
            differences.push(difference(record, kind));
        }

        for item in items {
            let kind = self.unpaired(run, Some(item), None, matcher);
            let updated = (kind == DiffKind::Kept).then(|| as_updated(&item.sample, run)).flatten();
            differences.push(difference(updated.unwrap_or(&item.sample), kind));
        }
        differences.retain(|it| it.kind != DiffKind::Changed { cells: Vec::new() });
        differences
    }

    /// What it means that only the pattern or only the run has a record.
    fn unpaired(
        &self,
        run: Sample<'_>,
        item: Option<&Item>,
        record: Option<&Record>,
        matcher: &mut Matcher<'_>,
    ) -> DiffKind {
        let Some(subject) = record.or(item.map(|it| &it.sample)) else {
            return DiffKind::Kept;
        };
        let is_new = |it: &&Record| {
            (it.source, &it.name, it.effect) == (subject.source, &subject.name, Effect::Inserted)
        };
        let count = run.records.iter().filter(is_new).count();
        let serial_count = self.items.iter().map(|it| &it.sample).filter(is_new).count();
        let deletes_it = |it: &Record| {
            (&it.name, it.effect) == (&subject.name, Effect::Deleted)
                && subject.key.iter().all(|name| it.fields[name] == subject.fields[name])
        };
        let is_deleted =
            run.records.iter().chain(self.items.iter().map(|it| &it.sample)).any(deletes_it);

        match (subject.effect, record) {
            // The other side has no values to compare, and its deletion is a difference already.
            (Effect::Updated, _) if is_deleted => DiffKind::Changed { cells: Vec::new() },
            (Effect::Updated, _) => DiffKind::Changed { cells: cells(item, record, matcher) },
            (Effect::Inserted, Some(_)) => DiffKind::Extra { count, serial_count },
            (Effect::Inserted, None) => DiffKind::Missing { count, serial_count },
            (Effect::Deleted, Some(_)) => DiffKind::Deleted,
            (Effect::Deleted, None) => DiffKind::Kept,
        }
    }
}

/// Whether both may be the same row: one of the seed with the same key, or any two new ones.
fn is_twin(item: &Item, record: &Record, matcher: &Matcher<'_>) -> bool {
    let mut lenient =
        Matcher { clock: matcher.clock, variables: matcher.variables, renaming: None };
    let sample = &item.sample;
    let mut key = item.columns().filter(|(name, _)| sample.key.contains(name));
    let is_same_kind = (sample.source, &sample.name, sample.effect)
        == (record.source, &record.name, record.effect);
    is_same_kind
        && match record.effect {
            Effect::Deleted => false,
            Effect::Inserted => true,
            _ => key.all(|(name, shape)| lenient.matches(shape, &record.fields[name])),
        }
}

/// The key and the new values of a row of the seed, if the run has updated it.
fn as_updated<'a>(seeded: &Record, run: Sample<'a>) -> Option<&'a Record> {
    run.records.iter().find(|record| {
        (&record.name, record.effect) == (&seeded.name, Effect::Updated)
            && seeded.key.iter().all(|name| record.fields[name] == seeded.fields[name])
    })
}

fn difference(record: &Record, kind: DiffKind) -> RecordDiff {
    let is_changed = matches!(kind, DiffKind::Changed { .. });
    let row = record.fields().filter(|(name, _)| !is_changed || record.key.contains(name));
    RecordDiff {
        source: record.source,
        name: record.name.clone(),
        row: row
            .filter(|(_, it)| !it.is_null())
            .map(|(name, it)| (name.clone(), reported(&text(it))))
            .collect(),
        kind,
        is_unkeyed_call: matches!(record.source, Source::Call | Source::Email)
            && !record.has_idempotency_key,
    }
}

/// The cells in which two versions of a row differ. What an update lacks is as in the seed.
fn cells(item: Option<&Item>, record: Option<&Record>, matcher: &mut Matcher<'_>) -> Vec<Cell> {
    let records = || record.into_iter().chain(item.map(|it| &it.sample));
    let mut columns: Vec<&String> =
        records().flat_map(Record::fields).map(|(name, _)| name).collect();
    columns.sort();
    columns.dedup();
    let seeded = records().next().map_or(&Value::Null, |it| &it.seeded);
    let mark = matcher.mark();
    let mut cells = Vec::new();
    for column in columns {
        let value_of = |record: Option<&'_ Record>| {
            record.and_then(|it| it.fields.get(column)).unwrap_or(&seeded[column]).clone()
        };
        let sample = value_of(item.map(|it| &it.sample));
        let shape = item.and_then(|it| it.columns().find(|(name, _)| *name == column));
        let literal = Shape::Literal(sample.clone());
        let shape = shape.map_or(&literal, |(_, shape)| shape);
        let mut leaves = Vec::new();
        compare(shape, &value_of(record), &sample, String::new(), matcher, &mut leaves);
        cells.extend(leaves.into_iter().map(|(path, [value, serial_value])| Cell {
            column: column.clone(),
            path,
            value,
            serial_value,
            is_present_time: shape.is_present_time(),
        }));
    }
    matcher.undo(mark);
    cells
}

/// Adds the innermost paths at which a value differs from its shape, each with both values.
fn compare(
    shape: &Shape,
    value: &Value,
    sample: &Value,
    path: String,
    matcher: &mut Matcher<'_>,
    leaves: &mut Vec<(String, [String; 2])>,
) {
    if matcher.matches(shape, value) {
        return;
    }

    let mut descend = |shape: Option<&Shape>, value: &Value, sample: &Value, path| {
        let literal = Shape::Literal(sample.clone());
        compare(shape.unwrap_or(&literal), value, sample, path, matcher, leaves);
    };
    match (shape, value, sample) {
        (Shape::Literal(_) | Shape::Object(_), Value::Object(own), Value::Object(other)) => {
            for name in own.keys().chain(other.keys().filter(|name| !own.contains_key(*name))) {
                let member =
                    if let Shape::Object(members) = shape { members.get(name) } else { None };
                descend(member, &value[name], &sample[name], format!("{path}.{name}"));
            }
        }
        (Shape::Array(shapes), Value::Array(own), Value::Array(other))
            if own.len() == other.len() =>
        {
            for (index, shape) in shapes.iter().enumerate() {
                descend(Some(shape), &own[index], &other[index], format!("{path}[{index}]"));
            }
        }
        _ => leaves.push((path, matcher.contrast(shape, value, sample))),
    }
}
