//! Tells whether the text of a secret stands as a value or as a name. A mask in a name would
//! garble the report, and reveal the secret.

use std::{collections::HashSet, ops::Range};

use super::{
    index::WINDOW,
    naming::{SECRET_STEMS, is_secret_name},
    unescaped::Unescaped,
};

/// A longer word does not occur by chance.
pub(super) const WORD_MAX: usize = 16;
const NAMES_MAX: usize = 200_000;
const NAME_LENGTH_MAX: usize = 64;
/// How many bytes on each side of a match are considered.
const CONTEXT: usize = 80;
const QUOTES: [char; 2] = ['\'', '"'];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TextKind {
    Value,
    Output,
    Message,
}

/// The identifiers of tables, columns, routes and fields, in lower case.
#[derive(Default)]
pub(super) struct Names(HashSet<String>);

impl Names {
    pub(super) fn add(&mut self, name: &str) {
        let room = NAMES_MAX.saturating_sub(self.0.len());
        let is_name =
            |word: &String| word.len() <= NAME_LENGTH_MAX && word.contains(char::is_alphabetic);
        self.0.extend(identifiers(name).filter(is_name).take(room));
    }

    /// Whether a text consists of known names.
    pub(super) fn has_all(&self, text: &[u8]) -> bool {
        let text = String::from_utf8_lossy(text);
        identifiers(&text).all(|word| self.0.contains(&word) || SECRET_STEMS.contains(&&*word))
    }
}

fn identifiers(text: &str) -> impl Iterator<Item = String> {
    text.split(|character| !is_identifier(character))
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
}

fn is_identifier(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

pub(super) fn is_value(
    text: &Unescaped<'_>,
    range: Range<usize>,
    kind: TextKind,
    names: &Names,
) -> bool {
    let bytes = &text.bytes;
    let is_separator = |byte: &&u8| b" _-./=:\"'".contains(byte);
    let start = range.start + bytes[range.clone()].iter().take_while(is_separator).count();
    let end = range.end - bytes[start..range.end].iter().rev().take_while(is_separator).count();
    let [before, found, after] =
        [start.saturating_sub(CONTEXT)..start, start..end, end..bytes.len().min(end + CONTEXT)]
            .map(|range| String::from_utf8_lossy(&bytes[range]));
    let head = &before[before.trim_end_matches(is_identifier).len()..];
    let tail = &after[..after.len() - after.trim_start_matches(is_identifier).len()];
    let is_name =
        found.chars().all(|character| is_identifier(character) || "-./".contains(character))
            && (names.has_all(found.as_bytes())
                || names.has_all([head, &found, tail].concat().as_bytes()));
    let is_credential = before.ends_with(':') && after.starts_with('@')
        || before.ends_with(" -p") && tail.is_empty();
    if is_credential || !is_name && !is_word(&found) {
        return true;
    }
    let is_in_word =
        before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
    if is_in_word || is_key(&after) {
        return kind == TextKind::Value && !is_name && found.len() >= WINDOW;
    }
    if is_joined(before.chars().rev()) || is_joined(after.chars()) {
        return kind == TextKind::Value && !is_name;
    }
    let is_label = after.starts_with(':') && !before.ends_with(':');
    let is_alone = || {
        let Range { start, end } = text.source_range(range);
        text.source[..start].ends_with('\n')
            && text.source[end..].lines().next().is_none_or(str::is_empty)
    };
    match kind {
        TextKind::Value => true,
        TextKind::Output => {
            !is_name && !is_label || follows_operator_or_quote(&before) || is_alone()
        }
        TextKind::Message => follows_operator_or_quote(&before),
    }
}

/// Whether it is a plain word or number, which other text may have by chance.
fn is_word(text: &str) -> bool {
    let consists_of = |class: fn(char) -> bool| {
        text.chars().skip(1).all(|character| class(character) || "_-".contains(character))
    };
    let is_alphabetic = text.starts_with(char::is_alphabetic)
        && (consists_of(char::is_lowercase) || consists_of(char::is_uppercase));
    text.len() <= WORD_MAX && (is_alphabetic || text.chars().all(char::is_numeric))
}

/// As in `password=`, `"password":` and `'password' =>`.
fn is_key(after: &str) -> bool {
    let is_member = |rest: &str| {
        rest.starts_with(':') && !rest.starts_with("::") || rest.trim_start().starts_with("=>")
    };
    after.starts_with('=') || after.strip_prefix(QUOTES).is_some_and(is_member)
}

/// Whether these neighbours, the nearest first, make a word part of an identifier or a path.
fn is_joined(mut neighbours: impl Iterator<Item = char>) -> bool {
    match neighbours.next() {
        Some('_' | '/') => true,
        Some('.' | '-' | '@') => neighbours.next().is_some_and(char::is_alphanumeric),
        _ => false,
    }
}

/// Whether a value comes next: after `=`, after a secret's label, or in a string literal.
fn follows_operator_or_quote(before: &str) -> bool {
    let label = before.trim_end_matches([' ', '=', ':', '>', '(', '"', '\'']);
    let separator = &before[label.len()..];
    let word = &label[label.trim_end_matches(is_identifier).len()..];
    let prefix = &label[..label.len() - word.len()];
    // Code and MySQL's errors also quote names: `form['password']`, `.get('password')`.
    let quotes_name = label.strip_suffix('[').is_some_and(|rest| rest.ends_with(is_identifier))
        || separator == "('" && word == "get"
        || separator == " '"
            && ["column", "field", "key", "table"].contains(&&*word.to_lowercase());
    // A route is no label: "Race in POST /password: admin has 2 new rows".
    let is_labelled = is_secret_name(word)
        && !prefix.ends_with('/')
        && (separator.contains(['=', ':', '>']) || prefix.ends_with("--"));
    is_labelled
        || ["=", ":", "=("].contains(&separator)
        || separator.ends_with('\'') && !quotes_name
        || separator.ends_with('"') && separator.contains([':', '='])
}
