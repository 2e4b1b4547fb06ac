//! Turns a changed Redis key into records, so that it is compared as a table is. A string is one row.
//! Each field of a hash is one, and so is each element of a list, a set or a stream.

use std::{collections::BTreeMap, iter};

use serde_json::{Map, Value};

use crate::app::{
    judge::comparison::record::{self, Effect, Record, Source},
    model::{
        encoding,
        redis_key::{self, KeyChange},
    },
};

/// The columns of such a record.
pub(crate) const KEY: &str = "key";
pub(crate) const FIELD: &str = "field";
const VALUE: &str = "value";

pub(crate) fn of(
    KeyChange { key: (_, key), old, new, .. }: &KeyChange,
    random_members: &[&str],
) -> Vec<Record> {
    let name = redis_key::pattern(&redis_key::without_members(key, random_members));
    let row = |effect: Effect, field: Option<&String>, value: &Value| {
        let mut fields = Map::from_iter([(KEY.to_owned(), encoding::text(key).into())]);
        fields.extend(field.map(|field| (FIELD.to_owned(), record::parse(field))));
        fields.sort_keys();
        let columns = fields.keys().cloned().collect();
        fields.insert(VALUE.to_owned(), record::normalized(value));
        Record { effect, key: columns, ..Record::new(Source::Redis, &name, fields) }
    };

    let mut records = Vec::new();
    let mut seeded = named_values(old.as_ref());
    for (field, value) in named_values(new.as_ref()) {
        records.extend(match seeded.remove(&field) {
            None => Some(row(Effect::Inserted, field, value)),
            Some(old) => (old != value).then(|| Record {
                seeded: row(Effect::Updated, field, old).fields,
                ..row(Effect::Updated, field, value)
            }),
        });
    }
    records.extend(seeded.into_iter().map(|(field, old)| row(Effect::Deleted, field, old)));

    let mut counts: BTreeMap<String, (isize, &Value)> = BTreeMap::new();
    for (version, sign) in [(old, -1), (new, 1)] {
        for element in version.iter().filter_map(Value::as_array).flatten() {
            counts.entry(element.to_string()).or_insert((0, element)).0 += sign;
        }
    }
    for (count, element) in counts.into_values().filter(|(count, _)| *count != 0) {
        let effect = if count < 0 { Effect::Deleted } else { Effect::Inserted };
        records.extend(iter::repeat_n(row(effect, None, element), count.unsigned_abs()));
    }
    records
}

/// The fields of a hash or a sorted set, or the one value of a string.
fn named_values(value: Option<&Value>) -> BTreeMap<Option<&String>, &Value> {
    match value {
        None | Some(Value::Array(_)) => BTreeMap::new(),
        Some(Value::Object(fields)) => fields.iter().map(|(name, it)| (Some(name), it)).collect(),
        Some(string) => BTreeMap::from([(None, string)]),
    }
}
