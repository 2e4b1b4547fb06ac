//! Splits a value into the parts that can vary on their own.

use crate::app::model::clock;

/// What may join the parts of one generated word, as in a UUID, a JWT or Base64.
pub(crate) const JOINERS: &str = "-_/+=.$%~";

pub(crate) fn is_word(token: &str) -> bool {
    token.starts_with(is_word_character)
}

fn is_word_character(character: char) -> bool {
    character.is_alphanumeric() || JOINERS.contains(character)
}

/// Dates, words, and single other characters.
pub(crate) fn words(mut text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    while let Some(first) = text.chars().next() {
        let length = clock::date_length(text).unwrap_or_else(|| match is_word_character(first) {
            true => text.find(|it| !is_word_character(it)).unwrap_or(text.len()),
            false => first.len_utf8(),
        });
        let (token, rest) = text.split_at(length);
        tokens.push(token);
        text = rest;
    }
    tokens
}

pub(crate) fn is_number(token: &str) -> bool {
    token.starts_with(|it: char| it.is_ascii_digit())
        && token.chars().all(|it| it.is_ascii_digit() || it == '.')
}

/// The numbers of a word, and what is between them.
pub(crate) fn numbers(mut word: &str) -> Vec<&str> {
    let digits = |text: &str| text.find(|it: char| !it.is_ascii_digit()).unwrap_or(text.len());
    let mut tokens = Vec::new();
    while !word.is_empty() {
        let length = match digits(word) {
            0 => word.find(|it: char| it.is_ascii_digit()).unwrap_or(word.len()),
            whole => match word[whole..].strip_prefix('.').map(digits) {
                Some(fraction @ 1..) => whole + 1 + fraction,
                _ => whole,
            },
        };
        let (token, rest) = word.split_at(length);
        tokens.push(token);
        word = rest;
    }
    tokens
}

/// The longest start and end that all words share, each up to a joiner.
pub(crate) fn affixes<'a>(words: &[&'a str]) -> (&'a str, &'a str) {
    let first = words[0];
    let joiners = || first.match_indices(|it| JOINERS.contains(it)).map(|(at, _)| at);
    let mut prefixes = joiners().map(|at| &first[..=at]);
    let prefix = prefixes.rfind(|prefix| words.iter().all(|it| it.starts_with(prefix)));
    let prefix = prefix.unwrap_or_default();
    let mut suffixes = joiners().filter(|at| *at >= prefix.len()).map(|at| &first[at..]);
    let suffix =
        suffixes.find(|suffix| words.iter().all(|it| it[prefix.len()..].ends_with(suffix)));
    (prefix, suffix.unwrap_or_default())
}

/// The text without its generated words, and without those that have digits, which are mostly ids.
pub(crate) fn skeleton(text: &str, is_generated: &dyn Fn(&str) -> bool) -> String {
    let varies = |word: &str| word.contains(|it: char| it.is_ascii_digit()) || is_generated(word);
    words(text).into_iter().filter(|word| !varies(word)).collect()
}
