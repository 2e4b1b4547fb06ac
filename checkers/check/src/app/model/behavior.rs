//! What a request writes and replies, without the values that differ in every run.

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
};

use serde_json::Value;

use crate::app::model::{exchange::Exchange, tokens};

/// From these lengths on, a word is a token: with a digit, and with both cases.
pub(crate) const ID_MIN: usize = 8;
const TOKEN_MIN: usize = 20;

#[derive(Debug, Clone, Default)]
pub(crate) struct Behavior {
    pub writes: Writes,
    pub reply: ReplyWords,
}

/// The lasting writes of a request, by a name that is the same in every run.
pub(crate) type Writes = BTreeMap<String, LastingWrite>;

#[derive(Debug, Clone, Default)]
pub(crate) struct LastingWrite {
    /// Whether it only adds to a table or a key that the request does not read, as to an audit log.
    pub is_blind: bool,
    /// What it sets, unless it only adds.
    pub values: BTreeSet<String>,
    /// How many rows it has changed. A Redis command or an outside call counts as one.
    pub rows: u64,
}

/// A hash of each word of a response, together with its place in the JSON.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ReplyWords {
    words: BTreeSet<u64>,
    numbers: BTreeSet<u64>,
}

/// How far a reply is from some samples.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReplyDistance {
    /// Only in what varies between them too.
    Same,
    /// It has other numbers, or further words.
    Values,
    /// It lacks a word that they all have.
    Wording,
}

impl ReplyWords {
    /// `is_generated` selects the words to leave out, besides those that look like ids.
    pub(crate) fn of(response: &Exchange, is_generated: &dyn Fn(&str) -> bool) -> Self {
        let text = String::from_utf8_lossy(&response.body);
        let mut words = Self::default();
        words.add("", &serde_json::from_str(&text).unwrap_or_else(|_| text.into()), is_generated);
        words
    }

    fn add(&mut self, path: &str, value: &Value, is_generated: &dyn Fn(&str) -> bool) {
        let is_kept = |word: &&str| !is_generated(word);
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.add(path, item, is_generated)),
            Value::Object(members) => {
                for (name, member) in members {
                    let name = String::from_iter(stable_words(name).filter(is_kept));
                    self.add(&format!("{path}.{name}"), member, is_generated);
                }
            }
            Value::String(text) => {
                for word in stable_words(text).filter(is_kept) {
                    let set = if word.contains(char::is_numeric) {
                        &mut self.numbers
                    } else {
                        &mut self.words
                    };
                    set.insert(BuildHasherDefault::<DefaultHasher>::new().hash_one((path, word)));
                }
            }
            scalar => self.add(path, &scalar.to_string().into(), is_generated),
        }
    }

    /// Without the words that none of these replies has.
    pub(crate) fn shared_with(mut self, others: &[Self]) -> Self {
        self.words.retain(|word| others.iter().any(|other| other.words.contains(word)));
        self
    }

    pub(crate) fn distance(&self, samples: &[Self]) -> ReplyDistance {
        let lacks_constant = |part: fn(&Self) -> &BTreeSet<u64>| {
            let mut missing = samples.iter().take(1).flat_map(|it| part(it).difference(part(self)));
            missing.any(|word| samples.iter().all(|sample| part(sample).contains(word)))
        };
        let is_longer = samples.iter().all(|sample| self.words.len() > sample.words.len());
        if lacks_constant(|it| &it.words) {
            ReplyDistance::Wording
        } else if lacks_constant(|it| &it.numbers) || is_longer {
            ReplyDistance::Values
        } else {
            ReplyDistance::Same
        }
    }
}

/// The words of a text, without those that look like times or tokens. A random word need not look
/// like one: `judge/generated.rs` finds the others.
pub(crate) fn stable_words(text: &str) -> impl Iterator<Item = &str> {
    tokens::words(text).into_iter().filter(|word| tokens::is_word(word) && !looks_like_token(word))
}

pub(crate) fn looks_like_token(word: &str) -> bool {
    let has_both_cases = word.contains(char::is_lowercase) && word.contains(char::is_uppercase);
    word.len() >= ID_MIN && word.contains(char::is_numeric)
        || word.len() >= TOKEN_MIN && has_both_cases
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_the_samples_share_makes_a_reply_differ() {
        let words = |text: &str| {
            let mut words = ReplyWords::default();
            words.add("", &serde_json::from_str(text).unwrap_or_else(|_| text.into()), &|_| false);
            words
        };
        for (samples, reply, expected) in [
            (
                [r#"{"ok":true,"ms":3}"#, r#"{"ok":true,"ms":4}"#],
                r#"{"ok":true,"ms":9}"#,
                ReplyDistance::Same,
            ),
            (["At 2031-01-02 03:04:05"; 2], "At 2031-01-02 03:04:06", ReplyDistance::Same),
            (["Your code: QXA", "Your code: BBT"], "Your code: ZOP", ReplyDistance::Same),
            ([r#"{"code":0}"#; 2], r#"{"code":4001}"#, ReplyDistance::Values),
            ([r#"{"errors":[]}"#; 2], r#"{"errors":["used"]}"#, ReplyDistance::Values),
            ([r#"{"a":true,"b":false}"#; 2], r#"{"a":false,"b":true}"#, ReplyDistance::Wording),
            (["<p>Thanks</p>"; 2], "<p>Sold out</p>", ReplyDistance::Wording),
        ] {
            assert_eq!(words(reply).distance(&samples.map(words)), expected, "{reply}");
        }
    }
}
