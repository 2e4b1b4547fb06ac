//! Tells the fill of a cache from a guard. Both write a key after a miss, but only a guard is work.
//!
//! ```text
//! cache: GET price -> nil, SELECT price -> 30, SETEX price 30
//! guard: GET used -> nil,  SELECT ticket,      SETEX used 1
//! ```
//!
//! A request that leaves out work and replies differently counts as refused. So a cache that is
//! mistaken for a guard makes a hit look like a refusal, and fails correct code. A guard that is
//! mistaken for a cache can hide that two requests got past it.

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
    /// A cache and a guard could both have made this write. It does not count as work.
    FillOrGuard,
    /// A guard, or any other write that counts as work.
    Other,
}

/// Whether the operation does other work after its last write of the key. If so, mistaking a guard
/// for a cache is harmless: the refused request also leaves out that work, which shows the refusal.
///
/// ```text
/// A: GET used -> nil, SELECT ticket, SETEX used …, INSERT entries
/// B: GET used -> …
/// ```
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LaterWork {
    Present,
    Absent,
}

fn sets_value(step: &Step, key: &[u8]) -> bool {
    step.statement.keys.contains(key) && step.has_effect() && !step.statement.only_sets_ttl()
}

/// Whether only the rival's hit renews the TTL of a key, as in a cache with a sliding expiry. A
/// guard may set the TTL on both paths.
///
/// ```text
/// miss: GET price -> nil, SETEX price 30
/// hit:  GET price -> 30,  EXPIRE price
/// ```
pub(crate) fn has_sliding_expiry(run: &History, role: Role, key: &[u8]) -> bool {
    let is_renewal = |step: &Step| {
        step.statement.keys.contains(key) && step.has_effect() && step.statement.only_sets_ttl()
    };
    let mut rival = run.steps_of(role.other());
    rival.clone().any(is_renewal)
        && !rival.any(|step| sets_value(step, key))
        && !run.steps_of(role).any(is_renewal)
}

/// Decides whether an operation's write of a key fills a cache.
pub(super) fn classify(run: &History, role: Role, key: &[u8], later_work: LaterWork) -> KeyUse {
    if !starts_with_miss(run, role, key) {
        return KeyUse::Other;
    }
    // An HTTP `GET` is not meant to change anything, so it has nothing to guard. This condition
    // also holds for an actor without HTTP requests, such as a worker.
    let sends_only_gets = run.exchanges_of(role).all(|it| it.request.starts_with("GET "));
    if sends_only_gets || has_sliding_expiry(run, role, key) {
        return KeyUse::Fill;
    }
    StoredValue::of(run, role, key).key_use(later_work)
}

/// Whether the response of either operation has a word of the value that `role` has stored.
pub(super) fn is_in_response(run: &History, role: Role, key: &[u8]) -> bool {
    let stored = stored_words(run, role, key);
    Role::OPERATIONS.into_iter().any(|role| !stored.is_disjoint(&response(run, role)))
}

/// The request already knew the words in the key and in its filters, so those are left out.
fn stored_words(run: &History, role: Role, key: &[u8]) -> BTreeSet<String> {
    let sources = source_reads(run, role, key).into_iter();
    let inputs = sources.flat_map(|read| read.statement.clauses.filter_values.clone());
    &contents(&stored_value(run, key)) - &words(&inputs.chain([encoding::text(key)]).collect())
}

/// Whether the operation's first command on the key finds that the key is missing.
fn starts_with_miss(run: &History, role: Role, key: &[u8]) -> bool {
    let Some(first) = run.steps_of(role).find(|step| step.statement.keys.contains(key)) else {
        return false;
    };
    let is_probe = first.is_read() || first.statement.only_sets_ttl();
    let is_miss = first.reply.is_empty() || result(&first.reply).contains("nil");
    // A script that writes when it is sent again has met a busy lock, not a missing key.
    //   first try: EVAL acquire -> 0
    //   retry:     EVAL acquire -> 1
    let is_retry =
        |step: &Step| sets_value(step, key) && step.statement.label() == first.statement.label();
    is_probe && is_miss && !run.steps_of(role).any(is_retry)
}

/// The evidence about a value that an operation has stored after a miss.
struct StoredValue {
    origin: Origin,
    /// The response contains it. If the rival had a hit on the same route, both responses do.
    is_served: bool,
    /// The response to the miss contains it, but the response to the hit does not.
    is_withheld_on_hit: bool,
    /// It has a number or several words. A guard mostly stores one word, such as its holder's name.
    looks_like_data: bool,
    /// Its key has no TTL, which is unusual for a cache.
    is_persistent: bool,
}

/// How a stored value relates to the reads between the miss and the write.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    /// There is no such read.
    NoSource,
    /// It shares a word with the result of a read.
    Copied,
    /// A copy would go unnoticed: rows after the first and the results of outside calls are not
    /// recorded, and a binary value hides its numbers.
    Untraceable,
    /// It is in no result, but may have been computed from one.
    NotCopied,
}

impl StoredValue {
    fn of(run: &History, role: Role, key: &[u8]) -> Self {
        let sources = source_reads(run, role, key);
        let value = stored_value(run, key);
        let mut stored = stored_words(run, role, key);

        // If the rival calls another route, it may use the cached value without returning it.
        let has_comparable_hit =
            has_hit(run, role.other(), key) && routes(run, role).eq(routes(run, role.other()));
        let own = response(run, role);
        let served =
            if has_comparable_hit { &own & &response(run, role.other()) } else { own.clone() };
        let is_withheld_on_hit = !stored.is_disjoint(&own) && stored.is_disjoint(&served);
        let is_binary = value.as_str().and_then(encoding::binary).is_some();
        // An empty list in a binary format has no words to find in a response.
        //   miss: GET tags -> nil, SELECT tags -> no rows, SETEX tags <pickle>, responds []
        //   hit:  GET tags -> <pickle>,                                         responds []
        let is_empty_list =
            is_binary && served.contains("[]") && sources.iter().any(|it| it.reply.is_empty());
        let is_served = !stored.is_disjoint(&served) || is_empty_list;

        // A guard's flag, 0 or 1, often equals an id or a count by chance.
        stored.retain(|word| !matches!(word.parse(), Ok(0..=1_u8)));
        let is_partly_recorded =
            |read: &&Step| is_lookup(read) || matches!(read.reply, Reply::Rows { count: 2.., .. });
        let origin = if sources.is_empty() {
            Origin::NoSource
        } else if sources.iter().any(|read| !stored.is_disjoint(&result(&read.reply))) {
            Origin::Copied
        } else if is_binary || sources.iter().any(is_partly_recorded) {
            Origin::Untraceable
        } else {
            Origin::NotCopied
        };
        let looks_like_data =
            stored.len() > 1 || stored.iter().any(|word| word.parse::<f64>().is_ok());
        let is_persistent = run.state.persistent_keys.iter().any(|(_, name)| name == key)
            || run.state.key_changes.iter().flatten().any(|it| it.key.1 == key && !it.has_ttl);
        Self { origin, is_served, is_withheld_on_hit, looks_like_data, is_persistent }
    }

    fn key_use(&self, later_work: LaterWork) -> KeyUse {
        let Self { origin, is_served, is_withheld_on_hit, looks_like_data, is_persistent } = *self;
        let has_later_work = later_work == LaterWork::Present;
        // A cache returns the stored value on a hit too. Case: `twin-guard_record`.
        //   miss: GET gift -> nil, SELECT amount -> 30, SETEX gift 30, responds 30
        //   hit:  GET gift -> 30,                                      responds "already claimed"
        if is_withheld_on_hit && !has_later_work {
            return KeyUse::Other;
        }
        match origin {
            // A copy that is served and expires has every sign of a cache.
            //   miss: GET price -> nil, SELECT price -> 30, SETEX price 30, responds 30
            //   hit:  GET price -> 30,                                      responds 30
            Origin::Copied if is_served && !is_persistent || has_later_work => KeyUse::Fill,
            // A copy that is not served, or never expires, may also be a guard's record of what it
            // has granted. Case: `possible-guard`.
            Origin::Copied if is_served || looks_like_data => KeyUse::FillOrGuard,
            Origin::Copied | Origin::NoSource => KeyUse::Other,
            // Without a visible copy, the evidence is weaker, so the key must have a TTL.
            //   miss: GET gross -> nil, SELECT net -> 30, SETEX gross 36, responds 36
            //   hit:  GET gross -> 36,                                    responds 36
            Origin::Untraceable | Origin::NotCopied => {
                let needs_no_proof = origin == Origin::Untraceable || has_later_work;
                let may_be_derived = is_served || looks_like_data && needs_no_proof;
                if may_be_derived && !is_persistent { KeyUse::Fill } else { KeyUse::Other }
            }
        }
    }
}

/// The reads between the miss and the write that may have supplied the value. A cache exists to
/// save such reads, so one that is also sent on a hit, like `SELECT users` here, does not count.
///
/// ```text
/// miss: GET price -> nil, SELECT users, SELECT price, SETEX price 30
/// hit:  GET price -> 30,  SELECT users
/// ```
fn source_reads<'a>(run: &'a History, role: Role, key: &[u8]) -> Vec<&'a Step> {
    let uses_key = |step: &Step| step.statement.keys.contains(key);
    let rival_has_hit = has_hit(run, role.other(), key);
    let is_source = |read: &&Step| {
        let is_same = |step: &&Step| step.statement.label() == read.statement.label();
        let count = |role: Role| run.steps_of(role).filter(is_same).count();
        let is_sent_on_hit = rival_has_hit && count(role.other()) >= count(role);
        (read.is_read() || is_lookup(read)) && !uses_key(read) && !is_sent_on_hit
    };
    let after_miss = run.steps_of(role).skip_while(|step| !uses_key(step)).skip(1);
    after_miss.take_while(|step| !sets_value(step, key)).filter(is_source).collect()
}

/// Whether an operation uses the key without setting its value.
fn has_hit(run: &History, role: Role, key: &[u8]) -> bool {
    run.steps_of(role).any(|step| step.statement.keys.contains(key))
        && !run.steps_of(role).any(|step| sets_value(step, key))
}

/// Whether a step is an outside call that only reads. The stub records no reply for such a call.
fn is_lookup(step: &Step) -> bool {
    step.statement.kind == Kind::Call && step.reply == Reply::Done
}

/// The requests of an operation, without query strings and digits.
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
            behavior::stable_words(&String::from_utf8_lossy(&bytes))
                .filter(|word| word.contains(char::is_alphanumeric))
                .map(str::to_owned)
                .collect()
        }
        _ => BTreeSet::new(),
    }
}
