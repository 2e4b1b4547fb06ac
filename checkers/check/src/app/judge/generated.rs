//! Learns from the serial runs which words are random, whatever they look like.
//!
//! A word that occurs in only one run of a repeated order is generated. A generator keeps its
//! length, so any other new word of that length is generated too.
//!
//! ```text
//! A, B: {"state": "paid", "receipt": "kQzTbWnR"}
//! A, B: {"state": "paid", "receipt": "xLmPcVdG"}    => new words of 8 characters are generated
//! ```

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::app::{
    judge::{
        comparison::record::{Record, Source},
        outcome::Run,
    },
    model::{behavior, encoding, history::History, key_forms::KeyForms, tokens},
};

/// What divides a Redis key or a path.
const NAME_SEPARATORS: [char; 5] = [':', '/', '?', '&', '='];

#[derive(Debug, Clone, Default)]
pub(crate) struct Generated {
    /// Of responses, and of the values that writes send.
    texts: Vocabulary,
    /// Of the names of Redis keys, outside calls and redirects.
    names: Vocabulary,
}

#[derive(Debug, Clone, Default)]
struct Vocabulary {
    /// In how many runs each word occurs.
    runs: BTreeMap<String, usize>,
    /// The lengths of the generated words.
    lengths: BTreeSet<usize>,
}

impl Vocabulary {
    fn learn(serial: &[&Run], words_of: fn(&History) -> BTreeSet<String>) -> Self {
        let words = Vec::from_iter(serial.iter().map(|run| words_of(run)));
        let mut vocabulary = Self::default();
        for word in words.iter().flatten() {
            *vocabulary.runs.entry(word.clone()).or_default() += 1;
        }
        for (run, words) in serial.iter().zip(&words) {
            // Without a repeat, a word may belong to its order, as "sold out" does.
            let is_repeated = is_repeated(run, serial.iter().copied());
            let varying = words.iter().filter(|word| vocabulary.is_single(word));
            let generated = varying.filter(|word| is_repeated || looks_generated(word));
            let lengths = Vec::from_iter(generated.map(String::len));
            vocabulary.lengths.extend(lengths);
        }
        vocabulary
    }

    /// Whether a word, and not a number, occurs in exactly one run.
    fn is_single(&self, word: &str) -> bool {
        self.runs.get(word) == Some(&1) && word.contains(char::is_alphabetic)
    }

    fn is_generated(&self, word: &str) -> bool {
        self.lengths.contains(&word.len()) && self.runs.get(word).is_none_or(|runs| *runs == 1)
    }

    fn has_unproven(&self, words: &BTreeSet<String>) -> bool {
        words.iter().any(|word| self.is_single(word) && !looks_generated(word))
    }
}

impl Generated {
    pub(super) fn learn(serial: &[&Run]) -> Self {
        Self { texts: Vocabulary::learn(serial, texts), names: Vocabulary::learn(serial, names) }
    }

    /// Whether a word of a run's response or write is generated. One that no serial run has, and
    /// that this run has stored, may have any length.
    pub(super) fn has_word(&self, run: &History, word: &str) -> bool {
        let Vocabulary { runs, lengths } = &self.texts;
        self.texts.is_generated(word)
            || !lengths.is_empty() && !runs.contains_key(word) && is_stored(run, word)
    }

    /// Puts `*` for each generated part into the names of keys and calls.
    pub(super) fn mask_names(&self, records: &mut [Record]) {
        let part = |part: &str| {
            let word = part.trim_end_matches(NAME_SEPARATORS);
            let shown = if self.names.is_generated(word) { "*" } else { word };
            format!("{shown}{}", &part[word.len()..])
        };
        let is_named = |it: &&mut Record| matches!(it.source, Source::Redis | Source::Call);
        for record in records.iter_mut().filter(is_named) {
            record.name = record.name.split_inclusive(NAME_SEPARATORS).map(part).collect();
        }
    }

    /// The forms of the keys of these runs that have a generated part.
    pub(crate) fn key_forms(&self, serial: &[Run]) -> KeyForms {
        let mut samples = BTreeSet::new();
        for key in serial.iter().flat_map(|run| used_keys(run)) {
            let is_random =
                |part: &&str| self.names.is_single(part) && self.names.is_generated(part);
            let Some(part) = key.split(NAME_SEPARATORS).find(is_random) else { continue };
            samples.extend(key.split_once(part).map(|(start, end)| [start, part, end]));
        }
        KeyForms::learn(samples)
    }

    /// Whether only a repeat of its order can tell if a name in a serial run is generated.
    pub(super) fn has_unproven_name(&self, run: &History) -> bool {
        self.names.has_unproven(&names(run))
    }

    /// The same for a word of its responses and writes.
    pub(super) fn has_unproven_text(&self, run: &History) -> bool {
        self.texts.has_unproven(&texts(run))
    }
}

pub(super) fn is_repeated<'a>(run: &Run, serial: impl Iterator<Item = &'a Run>) -> bool {
    serial.filter(|other| other.plan == run.plan).count() > 1
}

/// This only saves a repeat: a word that occurs once, and looks like this, is no constant.
fn looks_generated(word: &str) -> bool {
    word.contains(char::is_numeric) || behavior::looks_like_token(word)
}

fn texts(run: &History) -> BTreeSet<String> {
    let bodies = run.exchanges.iter().map(|it| String::from_utf8_lossy(&it.body).into_owned());
    let writes = run.steps.iter().filter(|step| step.slot.is_operation() && step.has_effect());
    let values = writes.flat_map(|step| step.statement.clauses.values.iter().cloned());
    let mut words = BTreeSet::new();
    for text in bodies.chain(values) {
        add_words(&serde_json::from_str(&text).unwrap_or(Value::String(text)), &mut words);
    }
    words
}

fn add_words(value: &Value, words: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| add_words(item, words)),
        Value::Object(members) => {
            for (name, member) in members {
                add_words(&name.as_str().into(), words);
                add_words(member, words);
            }
        }
        Value::String(text) => {
            let own = tokens::words(text).into_iter().filter(|word| tokens::is_word(word));
            words.extend(own.map(str::to_owned));
        }
        scalar => drop(words.insert(scalar.to_string())),
    }
}

fn names(run: &History) -> BTreeSet<String> {
    let changed = run.state.key_changes.iter().flatten().map(|it| encoding::text(&it.key.1));
    let keys = changed.chain(used_keys(run).map(str::to_owned));
    let calls = run.state.calls.iter().map(|call| call.name.clone());
    let locations = run.exchanges.iter().filter_map(|exchange| exchange.location.clone());
    let names = Vec::from_iter(keys.chain(calls).chain(locations));
    names.iter().flat_map(|name| name.split(NAME_SEPARATORS)).map(str::to_owned).collect()
}

fn used_keys(run: &History) -> impl Iterator<Item = &str> {
    let steps = run.steps.iter().filter(|step| step.slot.is_operation());
    steps.flat_map(|step| &step.statement.keys).filter_map(|key| str::from_utf8(key).ok())
}

fn is_stored(run: &History, word: &str) -> bool {
    let state = &run.state;
    let added = state.changes.iter().filter(|change| change.count > 0);
    let mut cells = added.flat_map(|change| change.row.iter().flatten());
    let changed = state.key_changes.iter().flatten().filter_map(|change| change.new.as_ref());
    let mut keys = state.keys.iter().map(|(_, value)| value).chain(changed);
    cells.any(|cell| cell == word) || keys.any(|value| has_leaf(value, word))
}

fn has_leaf(value: &Value, word: &str) -> bool {
    match value {
        Value::Array(items) => items.iter().any(|item| has_leaf(item, word)),
        Value::Object(members) => members.values().any(|member| has_leaf(member, word)),
        leaf => leaf.as_str() == Some(word),
    }
}
