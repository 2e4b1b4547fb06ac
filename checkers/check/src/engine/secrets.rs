//! The passwords, cookies and tokens that no output may show.
//!
//! `variables` finds them in the environment, and `index` in a text. `position` tells a value from a
//! name, so that the password `admin` leaves the table `admin_users` alone. `opaque` recognizes
//! hashes, encoded values and the passwords of URLs by their form.

pub(crate) mod index;
pub(crate) mod naming;
pub(crate) mod opaque;
mod position;
mod unescaped;
mod variables;

use std::{cmp::Reverse, fmt, ops::Range, sync::Arc};

use locklab_report::Report;
use parking_lot::RwLock;
use serde_json::Value;

use self::{
    index::{Index, Priority},
    position::{Names, TextKind},
    unescaped::Unescaped,
    variables::VariableSecrets,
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
    variables: VariableSecrets,
    names: Names,
}

impl fmt::Debug for Secrets {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Secrets")
    }
}

impl Secrets {
    /// Those of the process's variables, and of the `.env` files in the working directory.
    pub(crate) fn of_environment() -> Self {
        Self::of_variables(variables::of_environment())
    }

    pub(crate) fn of_variables(variables: impl IntoIterator<Item = (String, String)>) -> Self {
        let known = Known { variables: VariableSecrets::of(variables), ..Known::default() };
        Self(Arc::new(RwLock::new(known)))
    }

    pub(crate) fn add(&self, secret: &str, priority: Priority) {
        self.0.write().index.add(secret, priority);
    }

    pub(crate) fn add_login(&self, user: &str, password: &str) {
        self.add_names([user]);
        self.add(password, Priority::High);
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

    /// Masks only the secrets of variables and the passwords of URLs. Those are never a name, so this
    /// also suits a finished report.
    pub(crate) fn mask_variables(&self, output: &str) -> String {
        let known = self.0.read();
        let find = |text: &str, kind| known.find_variables(text, kind);
        replace(output, spans(output, TextKind::Output, find).chain(url_spans(output)).collect())
    }

    /// Applies [`Self::mask_variables`] to each string of a document, and to each text in bytes.
    pub(crate) fn mask_json(&self, document: &mut Value) {
        match document {
            Value::String(text) => *text = self.mask_variables(text),
            Value::Object(members) => members.values_mut().for_each(|it| self.mask_json(it)),
            Value::Array(items) => match text_of_bytes(items) {
                Some(text) => *document = self.mask_variables(&text).into_bytes().into(),
                None => items.iter_mut().for_each(|item| self.mask_json(item)),
            },
            _ => {}
        }
    }

    /// Likewise for a report. Its pictures have no text of the user's.
    pub(crate) fn mask_report(&self, mut report: Report) -> Report {
        let mask = |text: &mut String| *text = self.mask_variables(text);
        report.answer.iter_mut().for_each(mask);
        for part in &mut report.parts {
            part.checks
                .iter_mut()
                .flat_map(|check| {
                    [&mut check.claim.text, &mut check.seen].into_iter().chain(&mut check.fix)
                })
                .for_each(mask);
            part.tables.iter_mut().flat_map(|table| &mut table.rows).flatten().for_each(mask);
            part.evidence.iter_mut().for_each(|evidence| self.mask_json(evidence));
            mask(&mut part.title);
        }
        report
    }

    /// Masks only what requests have carried, as the entries of accepted findings may have it.
    pub(crate) fn mask_requests(&self, output: &str) -> String {
        let known = self.0.read();
        let found = spans(output, TextKind::Output, |text, kind| known.find_requests(text, kind));
        replace(output, found.chain(opaque_spans(output, TextKind::Output)).collect())
    }

    fn mask(&self, text: &str, kind: TextKind) -> String {
        let known = self.0.read();
        let find = |text: &str, kind| {
            [known.find_requests(text, kind), known.find_variables(text, kind)].concat()
        };
        let found = spans(text, kind, find).chain(url_spans(text));
        replace(text, found.chain(opaque_spans(text, kind)).collect())
    }
}

fn text_of_bytes(items: &[Value]) -> Option<String> {
    let bytes = items.iter().map(|item| u8::try_from(item.as_u64()?).ok());
    String::from_utf8(bytes.collect::<Option<_>>()?).ok()
}

/// A part of a text, and what is shown in its place.
type Span = (Range<usize>, String);

fn opaque_spans(text: &str, kind: TextKind) -> impl Iterator<Item = Span> {
    let hashes = opaque::password_hashes(text).map(|range| (range, MASK.to_owned()));
    let encoded = opaque::encoded_values(text)
        .filter(move |(range, _)| kind != TextKind::Message || range.len() > SHORTENED_ID_MAX);
    hashes.chain(encoded)
}

fn url_spans(text: &str) -> impl Iterator<Item = Span> {
    opaque::url_passwords(text).map(|range| (range, MASK.to_owned()))
}

/// What `find` finds in the text, and the encoded words in whose content it finds something.
fn spans(
    text: &str,
    kind: TextKind,
    find: impl Fn(&str, TextKind) -> Vec<Range<usize>>,
) -> impl Iterator<Item = Span> {
    let found = find(text, kind);
    let wrappers = opaque::decoded_words(text)
        .filter(move |(_, content)| !find(content, TextKind::Value).is_empty());
    found.into_iter().chain(wrappers.map(|(range, _)| range)).map(|range| (range, MASK.to_owned()))
}

impl Known {
    fn find_requests(&self, text: &str, kind: TextKind) -> Vec<Range<usize>> {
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

    fn find_variables(&self, text: &str, kind: TextKind) -> Vec<Range<usize>> {
        if self.variables.is_empty() {
            return Vec::new();
        }
        let unescaped = Unescaped::new(text);
        let matches = self.variables.find(&unescaped, kind, &self.names).into_iter();
        matches.map(|range| unescaped.source_range(range)).collect()
    }
}

/// Spans that touch or overlap get the replacement of the first.
fn replace(text: &str, mut spans: Vec<Span>) -> String {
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
