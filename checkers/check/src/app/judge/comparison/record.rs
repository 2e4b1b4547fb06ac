//! One row that a run changed, one outside call that it made, or one reply that it gave.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter, mem,
};

use serde::Serialize;
use serde_json::{Map, Value};

use crate::app::{
    model::{
        encoding::{self, with_long_numbers_quoted},
        exchange::{Call, Channel},
        table::{Change, Row, Table},
    },
    project::ignored_data::Ignored,
};

/// How many encodings are unwrapped, one inside the other.
const ENCODINGS_MAX: usize = 4;

const LOOPBACK: [&str; 2] = ["127.0.0.1:", "localhost:"];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Source {
    Table,
    Call,
    Email,
    Reply,
    Redis,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Effect {
    Inserted,
    Updated,
    Deleted,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Record {
    pub source: Source,
    /// The table, the kind of call, or the actor that got the reply.
    pub name: String,
    pub effect: Effect,
    /// An object with a member for each column. An update has only the key and what it changed.
    pub fields: Value,
    /// The columns of the primary key.
    pub key: Vec<String>,
    /// An updated row as the seed has it.
    pub seeded: Value,
    pub has_idempotency_key: bool,
}

impl Record {
    pub(crate) fn new(source: Source, name: &str, mut fields: Map<String, Value>) -> Self {
        // Any package of a build can make `serde_json` preserve the order of insertion.
        fields.sort_keys();
        Self {
            source,
            name: name.to_owned(),
            effect: Effect::Inserted,
            fields: Value::Object(fields),
            key: Vec::new(),
            seeded: Value::Null,
            has_idempotency_key: false,
        }
    }

    pub(crate) fn fields(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.fields.as_object().into_iter().flatten()
    }
}

pub(crate) fn of_rows(changes: &[Change], ignored: &Ignored) -> Vec<Record> {
    let changes: Vec<&Change> = changes.iter().filter(|it| !ignored.has(&it.table.name)).collect();
    let mut removed = BTreeMap::new();
    for (index, change) in changes.iter().enumerate().filter(|(_, it)| it.count < 0) {
        removed.extend(primary_key(change).map(|key| (key, index)));
    }

    let mut is_updated = vec![false; changes.len()];
    // Without a key, a row's old and new versions cancel out if only ignored columns changed.
    let mut counts: BTreeMap<(&str, String), (i64, Record)> = BTreeMap::new();
    let mut records = Vec::new();
    let added = changes.iter().enumerate().filter(|(_, it)| it.count > 0);
    for (index, change) in added.chain(changes.iter().enumerate().filter(|(_, it)| it.count < 0)) {
        let mut record = of_row(&change.table, &change.row, ignored);
        let old =
            primary_key(change).filter(|_| change.count > 0).and_then(|it| removed.remove(&it));
        if let Some(old) = old {
            is_updated[old] = true;
            let seeded = of_row(&change.table, &changes[old].row, ignored).fields;
            let is_changed = |name: &String, value: &Value| seeded[name] != *value;
            if record.fields().any(|(name, value)| is_changed(name, value)) {
                let Record { fields, key, .. } = &mut record;
                fields.as_object_mut().into_iter().for_each(|fields| {
                    fields.retain(|name, value| key.contains(name) || is_changed(name, value));
                });
                records.push(Record { effect: Effect::Updated, seeded, ..record });
            }
        } else if !is_updated[index] {
            let key = (change.table.name.as_str(), record.fields.to_string());
            counts.entry(key).or_insert((0, record)).0 += change.count;
        }
    }

    for (count, record) in counts.into_values() {
        let effect = if count < 0 { Effect::Deleted } else { Effect::Inserted };
        records.extend(iter::repeat_n(Record { effect, ..record }, count.unsigned_abs() as usize));
    }
    records
}

fn primary_key(change: &Change) -> Option<(&Table, Vec<&Option<String>>)> {
    let cells = change.table.columns.iter().zip(&change.row).filter(|(column, _)| column.is_key);
    let key: Vec<&Option<String>> = cells.map(|(_, value)| value).collect();
    (!key.is_empty()).then_some((&*change.table, key))
}

fn of_row(table: &Table, row: &Row, ignored: &Ignored) -> Record {
    let cells = table.columns.iter().zip(row);
    let cells = cells.filter(|(column, _)| !ignored.has_column(&table.name, &column.name));
    let key = cells.clone().filter(|(column, _)| column.is_key).map(|(it, _)| it.name.clone());
    let fields =
        cells.map(|(column, it)| (column.name.clone(), it.as_deref().map_or(Value::Null, parse)));
    Record { key: key.collect(), ..Record::new(Source::Table, &table.name, fields.collect()) }
}

/// The field that tells the last of the calls that overwrite each other from the earlier ones.
pub(crate) const CALL_ORDER: &str = "call_order";

pub(crate) fn of_calls(calls: &[Call], ignored: &Ignored) -> Vec<Record> {
    let record = |(index, call): (usize, &Call)| {
        let source = if call.channel == Channel::Email { Source::Email } else { Source::Call };
        let members = call.content.as_object().into_iter().flatten();
        let members = members.filter(|(name, _)| !ignored.has_member(&call.name, name));
        let mut fields: Map<String, Value> =
            members.map(|(name, value)| (name.clone(), normalized(value))).collect();
        let has_rival = calls.iter().filter(|other| overwrite_each_other(call, other)).count() > 1;
        if has_rival && !ignored.has_member(&call.name, CALL_ORDER) {
            let later: Vec<&Call> = calls[index + 1..]
                .iter()
                .filter(|later| overwrite_each_other(call, later))
                .collect();
            let place = match later[..] {
                [] => "last",
                _ if later.iter().any(|later| set_same_part(call, later)) => "earlier",
                _ => "last for its part",
            };
            fields.insert(CALL_ORDER.to_owned(), Value::from(place));
        }
        let has_idempotency_key = call.idempotency_key.is_some();
        Record { has_idempotency_key, ..Record::new(source, &call.name, fields) }
    };
    calls.iter().enumerate().filter(|(_, call)| !ignored.has(&call.name)).map(record).collect()
}

/// Whether two calls set the state of one resource, so that the later one wins.
fn overwrite_each_other(one: &Call, other: &Call) -> bool {
    let [own, rival] = [one, other].map(|call| {
        let (method, path) = call.name.split_once(' ')?;
        // Stripe updates a resource with a POST to its id.
        let is_update = ["PUT", "PATCH", "DELETE"].contains(&method)
            || method == "POST" && path.ends_with("/*");
        is_update.then(|| (path, &call.content["path"]))
    });
    own.is_some() && own == rival
}

/// Whether two calls on one resource have the same query, and set the same members.
fn set_same_part(one: &Call, other: &Call) -> bool {
    let [own, rival] = [one, other].map(|call| {
        call.content.as_object().into_iter().flat_map(Map::keys).collect::<BTreeSet<_>>()
    });
    one.query == other.query && own == rival
}

/// A text as a value whose leaves are texts. JSON is parsed, so that each member varies on its own.
pub(crate) fn parse(text: &str) -> Value {
    let decoded = iter::successors(encoding::decode(text), |inner| encoding::decode(inner))
        .take(ENCODINGS_MAX)
        .last();
    let text = decoded.as_deref().unwrap_or(text);
    let json = text
        .starts_with(['{', '['])
        .then(|| serde_json::from_str(&with_long_numbers_quoted(text)).ok())
        .flatten();
    json.map_or_else(|| Value::String(text.to_owned()), |it| normalized(&it))
}

pub(crate) fn normalized(json: &Value) -> Value {
    match json {
        Value::Null => Value::Null,
        Value::String(text) => parse(text),
        Value::Array(items) => items.iter().map(normalized).collect(),
        Value::Object(members) => {
            let members = members.iter().map(|(name, it)| (name.clone(), normalized(it)));
            // Sorted, even if `serde_json` preserves the order of members.
            members.collect::<BTreeMap<_, _>>().into_iter().collect()
        }
        scalar => Value::String(scalar.to_string()),
    }
}

/// Every process has ports of its own, which it may put into a link.
pub(crate) fn erase_ports(value: &mut Value, ports: &BTreeSet<u16>) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| erase_ports(item, ports)),
        Value::Object(members) => {
            members.values_mut().for_each(|member| erase_ports(member, ports));
        }
        Value::String(text) => {
            *text = LOOPBACK
                .iter()
                .fold(mem::take(text), |text, host| without_ports(&text, host, ports));
        }
        _ => {}
    }
}

fn without_ports(text: &str, host: &str, ports: &BTreeSet<u16>) -> String {
    let mut parts = text.split(host);
    let first = parts.next().unwrap_or_default().to_owned();
    let rest = parts.map(|part| {
        let after_port = part.trim_start_matches(|it: char| it.is_ascii_digit());
        let is_own =
            part[..part.len() - after_port.len()].parse().is_ok_and(|port| ports.contains(&port));
        if is_own { format!("{host}PORT{after_port}") } else { format!("{host}{part}") }
    });
    first + &rest.collect::<String>()
}

/// A value as one text.
pub(crate) fn text(value: &Value) -> String {
    match value {
        Value::Null => "NULL".to_owned(),
        Value::String(text) => text.clone(),
        json => json.to_string(),
    }
}
