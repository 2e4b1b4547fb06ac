//! The forms of the Redis keys that an application names after a random word. A step on such a key
//! needs the same label in every run, or no pause could find it.

use std::collections::{BTreeMap, BTreeSet};

use crate::app::model::tokens;

/// A key with one generated word, such as `ticket:` and 12 bytes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct KeyForm {
    prefix: String,
    length: usize,
    suffix: String,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct KeyForms(BTreeSet<KeyForm>);

impl KeyForms {
    /// Each sample is a key, divided into its start, its generated part and its end.
    pub(crate) fn learn(samples: BTreeSet<[&str; 3]>) -> Self {
        let mut groups: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for [start, part, end] in samples {
            groups.entry((start, part.len(), end)).or_default().push(part);
        }
        let form = |((start, length, end), parts): ((&str, usize, &str), Vec<&str>)| {
            let (prefix, suffix) = tokens::affixes(&parts);
            KeyForm {
                prefix: format!("{start}{prefix}"),
                length: length - prefix.len() - suffix.len(),
                suffix: format!("{suffix}{end}"),
            }
        };
        Self(groups.into_iter().filter(|(_, parts)| parts.len() > 1).map(form).collect())
    }

    pub(crate) fn extend(&mut self, other: &Self) {
        self.0.extend(other.0.iter().cloned());
    }

    /// A key with a digit in place of its generated word, so that the word counts as an id.
    pub(crate) fn with_id(&self, key: &[u8]) -> Vec<u8> {
        let fits = |form: &&KeyForm| {
            let rest = key.strip_prefix(form.prefix.as_bytes());
            let word = rest.and_then(|rest| rest.strip_suffix(form.suffix.as_bytes()));
            word.is_some_and(|word| word.len() == form.length && !word.contains(&b':'))
        };
        let form = self.0.iter().find(fits);
        form.map_or_else(|| key.to_vec(), |it| format!("{}0{}", it.prefix, it.suffix).into_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_word_that_varies_is_replaced() {
        let samples = ["job_qzbl", "job_dlpy"].map(|part| ["queue:", part, ":state"]);
        let forms = KeyForms::learn(samples.into());
        for (key, expected) in [
            ("queue:job_x-Yz:state", "queue:job_0:state"),
            ("queue:job_latest:state", "queue:job_latest:state"),
            ("queue:job_qzbl", "queue:job_qzbl"),
        ] {
            assert_eq!(forms.with_id(key.as_bytes()), expected.as_bytes());
        }
    }
}
