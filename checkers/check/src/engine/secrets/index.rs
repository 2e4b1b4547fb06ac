//! Finds secrets in a text, also in part: an application may store half of a signed cookie, and
//! the proxies keep only the start of a long parameter.

use std::{
    collections::{BTreeSet, HashSet},
    ops::Range,
};

use super::unescaped::Unescaped;

/// Any part of a secret with this many bytes is found.
pub(crate) const WINDOW: usize = 8;
const SECRET_MIN: usize = 3;
/// The rest of a longer secret is not indexed.
const SECRET_MAX: usize = 16 << 10;
const ENTRIES_MAX: usize = 3_000_000;
const ELLIPSES: [&str; 2] = ["…", "..."];

#[derive(Clone, Copy)]
pub(crate) enum Priority {
    High,
    /// May fill only half of the index, as a cookie that changes with each response would.
    Low,
}

#[derive(Default)]
pub(super) struct Index {
    windows: HashSet<[u8; WINDOW]>,
    /// The first bytes of each secret, which is all of a short one.
    prefixes: BTreeSet<Vec<u8>>,
    /// The last bytes of each, reversed.
    suffixes: BTreeSet<Vec<u8>>,
}

impl Index {
    pub(super) fn is_empty(&self) -> bool {
        self.prefixes.is_empty()
    }

    pub(super) fn add(&mut self, secret: &str, priority: Priority) {
        let limit = match priority {
            Priority::High => ENTRIES_MAX,
            Priority::Low => ENTRIES_MAX / 2,
        };
        let secret = &secret[..secret.floor_char_boundary(SECRET_MAX)];
        // What looks like an escape in the secret itself survives one round of unescaping.
        for form in [&Unescaped::new(secret).bytes, secret.as_bytes()].map(<[u8]>::trim_ascii) {
            let size = self.windows.len() + WINDOW * self.prefixes.len();
            if form.len() >= SECRET_MIN && size < limit {
                self.windows.extend(form.windows(WINDOW).filter_map(<[u8]>::first_chunk::<WINDOW>));
                self.prefixes.insert(form.iter().take(WINDOW).copied().collect());
                self.suffixes.insert(form.iter().rev().take(WINDOW).copied().collect());
            }
        }
    }

    /// The matches in an unescaped text. They may overlap.
    pub(super) fn find(&self, text: &[u8]) -> Vec<Range<usize>> {
        let mut matches: Vec<Range<usize>> = Vec::new();
        for (start, window) in text.windows(WINDOW).enumerate() {
            if self.windows.contains(window) {
                match matches.last_mut() {
                    Some(last) if last.end > start => last.end = start + WINDOW,
                    _ => matches.push(start..start + WINDOW),
                }
            }
        }
        for start in 0..text.len() {
            let ranges = (start + SECRET_MIN..start + WINDOW)
                .take_while(|end| *end <= text.len())
                .map(|end| start..end);
            let prefixes =
                ranges.clone().take_while(|range| has_prefix(&self.prefixes, &text[range.clone()]));
            matches.extend(prefixes.filter(|range| {
                self.prefixes.contains(&text[range.clone()]) || precedes_cut(text, range.end)
            }));
            if follows_cut(text, start) {
                matches.extend(ranges.filter(|range| {
                    let reversed: Vec<u8> = text[range.clone()].iter().rev().copied().collect();
                    has_prefix(&self.suffixes, &reversed)
                }));
            }
        }
        matches
    }
}

fn has_prefix(set: &BTreeSet<Vec<u8>>, prefix: &[u8]) -> bool {
    set.range(prefix.to_vec()..).next().is_some_and(|next| next.starts_with(prefix))
}

pub(super) fn precedes_cut(text: &[u8], end: usize) -> bool {
    let after = text[end..].trim_prefix(b" ");
    ELLIPSES.iter().any(|ellipsis| after.starts_with(ellipsis.as_bytes()))
}

pub(super) fn follows_cut(text: &[u8], start: usize) -> bool {
    let before = text[..start].trim_suffix(b" ");
    ELLIPSES.iter().any(|ellipsis| before.ends_with(ellipsis.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changing_cookies_leave_room_for_passwords() {
        let mut index = Index::default();
        index.windows.extend((0..ENTRIES_MAX as u64 / 2).map(u64::to_le_bytes));
        index.add("cookie-0001", Priority::Low);
        index.add("form-0002", Priority::High);
        assert!(index.find(b"cookie-0001").is_empty());
        assert_eq!(index.find(b"form-0002").len(), 1);
    }
}
