//! The passwords, cookies and tokens that no output may show.
//!
//! `fields` finds them in requests, and `index` in a text. `position` tells a value from a name, so
//! that the password `admin` leaves the table `admin_users` alone. `opaque` recognizes hashes and
//! encoded values by their form.

pub(crate) mod fields;
pub(crate) mod index;
pub(crate) mod opaque;
mod position;
#[cfg(test)]
mod tests;
mod unescaped;

use std::{cmp::Reverse, fmt, ops::Range, sync::Arc};

use hyper::{HeaderMap, Uri};
use parking_lot::RwLock;

use self::{
    fields::Fields,
    index::{Index, Priority},
    position::{Names, TextKind},
    unescaped::Unescaped,
};

pub(crate) const MASK: &str = "***";
/// A message shortens ids, which then look like the start of an encoded value.
const SHORTENED_ID_MAX: usize = 40;

/// Its clones share what they learn.
#[derive(Clone, Default)]
pub(crate) struct Secrets(Arc<RwLock<Known>>);

#[derive(Default)]
struct Known {
    index: Index,
    names: Names,
}

impl fmt::Debug for Secrets {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Secrets")
    }
}

impl Secrets {
    pub(crate) fn add_request(
        &self,
        uri: &Uri,
        headers: &HeaderMap,
        body: &[u8],
        priority: Priority,
    ) {
        let Fields { secrets, cookies, names, .. } = Fields::of(uri, headers, body);
        let mut known = self.0.write();
        secrets.iter().for_each(|secret| known.index.add(secret, Priority::High));
        cookies.iter().for_each(|cookie| known.index.add(cookie, priority));
        names.iter().for_each(|name| known.names.add(name));
    }

    pub(crate) fn add_login(&self, user: &str, password: &str) {
        self.add_names([user]);
        self.0.write().index.add(password, Priority::High);
    }

    /// Adds the names of tables and columns, which stay readable even if a secret equals them.
    pub(crate) fn add_names<'a>(&self, names: impl IntoIterator<Item = &'a str>) {
        let mut known = self.0.write();
        names.into_iter().for_each(|name| known.names.add(name));
    }

    /// Masks a cell, an SQL literal or a parameter.
    pub(crate) fn mask_value(&self, value: &str) -> String {
        self.mask(value, TextKind::Value)
    }

    /// Masks a text of the application that mixes names and values, such as a log, a response or a URL.
    pub(crate) fn mask_output(&self, output: &str) -> String {
        self.mask(output, TextKind::Output)
    }

    /// Masks a sentence of Locklab's, or a line of code, in which a bare word is no value.
    pub(crate) fn mask_message(&self, message: &str) -> String {
        self.mask(message, TextKind::Message)
    }

    fn mask(&self, text: &str, kind: TextKind) -> String {
        let known = self.0.read();
        let hidden = known.find(text, kind).into_iter().chain(opaque::password_hashes(text));
        let mut spans: Vec<_> = hidden.map(|range| (range, MASK.to_owned())).collect();
        spans.extend(
            opaque::encoded_values(text)
                .filter(|(range, _)| kind != TextKind::Message || range.len() > SHORTENED_ID_MAX),
        );
        if !known.index.is_empty() {
            let wrappers = opaque::decoded_words(text)
                .filter(|(_, content)| !known.find(content, TextKind::Value).is_empty());
            spans.extend(wrappers.map(|(range, _)| (range, MASK.to_owned())));
        }
        replace(text, spans)
    }
}

impl Known {
    fn find(&self, text: &str, kind: TextKind) -> Vec<Range<usize>> {
        if self.index.is_empty() {
            return Vec::new();
        }
        let unescaped = Unescaped::new(text);
        let matches = self.index.find(&unescaped.bytes).into_iter();
        matches
            .filter(|range| position::is_value(&unescaped, range.clone(), kind, &self.names))
            .map(|range| unescaped.source_range(range))
            .collect()
    }
}

/// Spans that touch or overlap get the replacement of the first.
fn replace(text: &str, mut spans: Vec<(Range<usize>, String)>) -> String {
    spans.sort_by_key(|(range, _)| (range.start, Reverse(range.end)));
    let mut masked = String::new();
    let mut end = 0;
    for (range, replacement) in spans {
        if range.start > end || end == 0 {
            masked.extend([&text[end..range.start], &replacement]);
        }
        end = end.max(range.end);
    }
    masked + &text[end..]
}
