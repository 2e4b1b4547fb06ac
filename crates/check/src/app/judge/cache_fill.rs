//! Tells the fill of a cache from a guard. Both write a key after a miss, but only a guard is work.
//!
//! ```text
//! cache: GET price -> nil, SELECT price -> 30, SETEX price 30
//! guard: GET used -> nil,  SELECT ticket,      SETEX used 1
//! ```

use std::collections::BTreeSet;

use serde_json::Value;

use crate::app::{
    judge::comparison::record,
    model::{
        behavior, encoding,
        history::History,
        ids::Role,
        statement::{reply::Reply, sql_facts::Kind},
        step::Step,
    },
};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyUse {
    /// The operation has missed the key, and stored in it what it then read elsewhere.
    Fill,
    /// A fill that a guard may make too. It does not count as work.
    FillOrGuard,
    Other,
}

fn sets_value(step: &Step, key: &[u8]) -> bool {
    step.statement.keys.contains(key) && step.has_effect() && !step.statement.only_sets_ttl()
}

/// Whether only the rival's hit renews the TTL of a key. A guard may set the TTL on both paths.
pub(crate) fn has_sliding_expiry(run: &History, role: Role, key: &[u8]) -> bool {
    let is_renewal = |step: &Step| {
        step.statement.keys.contains(key) && step.has_effect() && step.statement.only_sets_ttl()
    };
    let mut rival = run.steps_of(role.other());
    rival.clone().any(is_renewal)
        && !rival.any(|step| sets_value(step, key))
        && !run.steps_of(role).any(is_renewal)
}

pub(super) fn classify(run: &History, role: Role, key: &[u8], has_later_work: bool) -> KeyUse {
    let uses_key = |step: &Step| step.statement.keys.contains(key);
    let writes_key = |step: &Step| sets_value(step, key);
    let mut steps = run.steps_of(role).skip_while(|step| !uses_key(step));
    let is_miss = |reply: &Reply| reply.is_empty() || result(reply).contains("nil");
    // A script that writes when it is sent again was refused, as by a busy lock.
    let is_retried = |first: &Step| {
        run.steps_of(role)
            .any(|it| writes_key(it) && it.statement.label() == first.statement.label())
    };
    let is_probe = |step: &Step| step.is_read() || step.statement.only_sets_ttl();
    if !steps.next().is_some_and(|it| is_probe(it) && is_miss(&it.reply) && !is_retried(it)) {
        return KeyUse::Other;
    }
    if has_sliding_expiry(run, role, key)
        || run.exchanges_of(role).all(|it| it.request.starts_with("GET "))
    {
        return KeyUse::Fill;
    }

    let rival = run.steps_of(role.other());
    let has_hit = rival.clone().any(uses_key) && !rival.clone().any(writes_key);
    let is_lookup = |step: &Step| step.statement.kind == Kind::Call && step.reply == Reply::Done;
    let is_source = |read: &&Step| {
        let is_same = |step: &&Step| step.statement.label() == read.statement.label();
        let count = |role: Role| run.steps_of(role).filter(is_same).count();
        let is_skipped = !has_hit || count(role.other()) < count(role);
        (read.is_read() || is_lookup(read)) && !uses_key(read) && is_skipped
    };
    let sources = Vec::from_iter(steps.take_while(|step| !writes_key(step)).filter(is_source));

    // What the request knew before is no result of a read.
    let inputs = sources.iter().flat_map(|read| read.statement.clauses.filter_values.clone());
    let value = stored_value(run, key);
    let mut stored = &contents(&value) - &words(&inputs.chain([encoding::text(key)]).collect());
    // Another route may use the value without returning it.
    let is_repeated = has_hit && routes(run, role).eq(routes(run, role.other()));
    let own = response(run, role);
    let shared = if is_repeated { &own & &response(run, role.other()) } else { own.clone() };
    // A hit would return what is stored, as the miss does. Case: `twin-guard_record`.
    if !stored.is_disjoint(&own) && stored.is_disjoint(&shared) && !has_later_work {
        return KeyUse::Other;
    }
    let is_pickle = value.as_str().and_then(encoding::binary).is_some();
    let is_served = !stored.is_disjoint(&shared)
        || is_pickle && shared.contains("[]") && sources.iter().any(|it| it.reply.is_empty());

    // A flag equals an id or a count by chance.
    stored.retain(|word| !matches!(word.parse(), Ok(0..=1_u8)));
    let is_copied = sources.iter().any(|read| !stored.is_disjoint(&result(&read.reply)));
    // A guard mostly stores one word, such as its holder's name.
    let is_data = stored.len() > 1 || stored.iter().any(|word| word.parse::<f64>().is_ok());
    // Later rows and a lookup's result are not recorded, and a pickle hides its numbers.
    let is_untraceable = is_pickle
        || sources
            .iter()
            .any(|it| is_lookup(it) || matches!(it.reply, Reply::Rows { count: 2.., .. }));
    let is_persistent = run.state.persistent_keys.iter().any(|id| id.1 == key)
        || run.state.key_changes.iter().flatten().any(|it| it.key.1 == key && !it.has_ttl);

    // If a guard protects later work, the lack of that work still shows the refusal.
    let is_fill = if is_copied {
        is_served && !is_persistent || has_later_work
    } else {
        let may_be_derived = is_served || is_data && (is_untraceable || has_later_work);
        !sources.is_empty() && !is_persistent && may_be_derived
    };
    if is_fill {
        KeyUse::Fill
    } else if is_copied && (is_served || is_data) {
        KeyUse::FillOrGuard
    } else {
        KeyUse::Other
    }
}

fn routes(run: &History, role: Role) -> impl Iterator<Item = String> {
    let paths = run.exchanges_of(role).filter_map(|it| it.request.split('?').next());
    paths.map(|path| path.replace(char::is_numeric, ""))
}

fn response(run: &History, role: Role) -> BTreeSet<String> {
    let bodies = run.exchanges_of(role).map(|it| record::parse(&String::from_utf8_lossy(&it.body)));
    bodies.flat_map(|body| contents(&body)).collect()
}

fn result(reply: &Reply) -> BTreeSet<String> {
    match reply {
        Reply::Value(text) => words(&text.as_str().into()),
        rows => words(&rows.first_row().into()),
    }
}

/// What the key holds after the run, or else the arguments of its first write.
fn stored_value(run: &History, key: &[u8]) -> Value {
    let changes = run.state.key_changes.iter().flatten();
    let changed = changes.filter_map(|change| Some((&change.key, change.new.as_ref()?)));
    let mut values = run.state.keys.iter().map(|(id, value)| (id, value)).chain(changed);
    let value = values.find(|(id, _)| id.1 == key).map(|(_, value)| value.clone());
    let write = run.steps.iter().find(|it| it.statement.keys.contains(key) && it.has_effect());
    let arguments = || write.map(|step| step.statement.clauses.values.clone()).into();
    record::normalized(&value.unwrap_or_else(arguments))
}

/// The words of a value, and its empty parts: that nothing was found is a result too.
fn contents(value: &Value) -> BTreeSet<String> {
    match value {
        Value::Array(items) if !items.is_empty() => items.iter().flat_map(contents).collect(),
        Value::Object(members) if !members.is_empty() => {
            members.values().flat_map(contents).collect()
        }
        Value::Null | Value::Array(_) | Value::Object(_) => [value.to_string()].into(),
        _ => words(value),
    }
}

/// The words of a value, without booleans, times, tokens and the names of members.
fn words(value: &Value) -> BTreeSet<String> {
    match value {
        Value::Array(items) => items.iter().flat_map(words).collect(),
        Value::Object(members) => members.values().flat_map(words).collect(),
        Value::String(text) if text.parse::<bool>().is_err() => {
            let bytes = encoding::binary(text).unwrap_or_else(|| text.clone().into_bytes());
            behavior::stable_words(&String::from_utf8_lossy(&bytes), &BTreeSet::new())
                .filter(|word| word.contains(char::is_alphanumeric))
                .map(str::to_owned)
                .collect()
        }
        _ => BTreeSet::new(),
    }
}
