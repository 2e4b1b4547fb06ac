//! What a request writes and replies, without the values that differ in every run.

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
};

use serde_json::Value;

use crate::app::model::{exchange::Exchange, tokens};

/// From these lengths on, a word is a token: with a digit, and with both cases.
const ID_MIN: usize = 8;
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
    /// `ids` are the keys of the run's new rows.
    pub(crate) fn of(response: &Exchange, ids: &BTreeSet<&str>) -> Self {
        let text = String::from_utf8_lossy(&response.body);
        let mut words = Self::default();
        words.add("", &serde_json::from_str(&text).unwrap_or_else(|_| text.into()), ids);
        words
    }

    fn add(&mut self, path: &str, value: &Value, ids: &BTreeSet<&str>) {
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.add(path, item, ids)),
            Value::Object(members) => {
                for (name, member) in members {
                    self.add(
                        &format!("{path}.{}", String::from_iter(stable_words(name, ids))),
                        member,
                        ids,
                    );
                }
            }
            Value::String(text) => {
                for word in stable_words(text, ids) {
                    let set = if word.contains(char::is_numeric) {
                        &mut self.numbers
                    } else {
                        &mut self.words
                    };
                    set.insert(BuildHasherDefault::<DefaultHasher>::new().hash_one((path, word)));
                }
            }
            scalar => self.add(path, &scalar.to_string().into(), ids),
        }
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

/// The words of a text, without times, tokens and these ids.
pub(crate) fn stable_words<'a>(
    text: &'a str,
    ids: &BTreeSet<&str>,
) -> impl Iterator<Item = &'a str> {
    let is_generated = |word: &str| {
        let is_id = word.len() >= ID_MIN && word.contains(char::is_numeric);
        let is_token = word.len() >= TOKEN_MIN
            && word.contains(char::is_lowercase)
            && word.contains(char::is_uppercase);
        is_id || is_token || ids.contains(word)
    };
    tokens::words(text).into_iter().filter(move |word| tokens::is_word(word) && !is_generated(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_the_samples_share_makes_a_reply_differ() {
        let words = |text: &str| {
            let mut words = ReplyWords::default();
            words.add(
                "",
                &serde_json::from_str(text).unwrap_or_else(|_| text.into()),
                &BTreeSet::new(),
            );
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
