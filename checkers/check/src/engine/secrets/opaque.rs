//! Recognizes password hashes, the passwords of URLs and encoded values by their form alone.

use std::ops::Range;

use base64::prelude::{BASE64_STANDARD_NO_PAD, BASE64_URL_SAFE_NO_PAD, Engine};

use super::unescaped::hexadecimal;

/// How the usual password hashes begin. A leaked hash allows an offline attack on the password.
const HASH_PREFIXES: [&str; 10] = [
    "$2a$",
    "$2b$",
    "$2y$",
    "argon2i$",
    "argon2id$",
    "pbkdf2-sha",
    "pbkdf2:sha",
    "pbkdf2_sha",
    "scrypt$",
    "scrypt:",
];
/// Shorter values are ids, which a reader needs.
const BASE64_MIN: usize = 48;
/// Longer than a SHA-256 digest.
const HEXADECIMAL_MIN: usize = 65;
/// For a value of which only the start was recorded.
const TRUNCATED_MIN: usize = 16;
const DECODED_MIN: usize = 6;

/// Where a text has password hashes, without the name of their algorithm.
pub(super) fn password_hashes(text: &str) -> impl Iterator<Item = Range<usize>> {
    let prefixes = HASH_PREFIXES.iter().flat_map(|prefix| text.match_indices(prefix));
    prefixes.filter_map(|(start, prefix)| {
        let last = start + prefix.len() - 1;
        let (_, hash) = words(&text[last..], "$./+=,:").next()?;
        let hash = hash.trim_end_matches([',', '.']);
        Some(last + hash.find(['$', ':'])? + 1..last + hash.len()).filter(|range| !range.is_empty())
    })
}

/// Where a text has the password of a URL. A shell's variable in its place is none.
pub(super) fn url_passwords(text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices("://").filter_map(|(offset, separator)| {
        let start = offset + separator.len();
        let ends_authority = |it: char| it.is_whitespace() || "/?#\"<>".contains(it);
        let (login, _) = text[start..].split(ends_authority).next()?.rsplit_once('@')?;
        let (user, password) = login.split_once(':')?;
        let is_literal = !password.is_empty() && !password.starts_with('$');
        is_literal.then(|| start + user.len() + 1..start + login.len())
    })
}

/// Whether a value is mostly one long encoded text.
pub(crate) fn is_encoded(value: &str) -> bool {
    2 * encoded_values(value).map(|(range, _)| range.len()).sum::<usize>() > value.len()
}

/// Each long text in Base64 or hexadecimal, with its size for display. Signed sessions and JWTs
/// join several with `.` or `:`.
pub(super) fn encoded_values(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    let mut covered = 0;
    words(text, "+/-_.:%").filter_map(move |(offset, word)| {
        if word.len() < TRUNCATED_MIN || offset < covered {
            return None;
        }
        // A route, or the namespace of a key, stays.
        let plain =
            word.find(|character: char| character.is_uppercase() || character.is_numeric())?;
        let start = offset + word[..plain].rfind(['/', ':']).map_or(0, |index| index + 1);
        let value = text[start..offset + word.len()].trim_end_matches(['.', ':']);
        let rest = &text[start + value.len()..];
        let is_truncated = rest.starts_with('…');
        let is_long = |min| value.len() >= if is_truncated { TRUNCATED_MIN } else { min };
        let digits = without_radix(value);
        let is_binary = digits.bytes().all(|byte| byte.is_ascii_hexdigit())
            && (digits.len() >= HEXADECIMAL_MIN || value.starts_with('x') && is_truncated);
        if !(is_binary || is_long(BASE64_MIN) && has_mixed_case(value)) {
            return None;
        }
        let rest = after_wrapped_lines(rest, value.len()).trim_start_matches('=');
        let size = text.len() - rest.len() - start;
        covered = text.len() - rest.trim_start_matches('…').len();
        let bound = if is_truncated { "+" } else { "" };
        Some((start..covered, format!("<{size}{bound} encoded bytes>")))
    })
}

/// Ruby and MIME wrap Base64 after 60 and 76 characters.
fn after_wrapped_lines(mut rest: &str, mut width: usize) -> &str {
    while [60, 76].contains(&width)
        && let Some(line) = ["\r\n", "\n", "\\n"].iter().find_map(|end| rest.strip_prefix(end))
    {
        width = words(line, "+/").next().map_or(0, |(_, word)| word.len());
        rest = &line[width..];
    }
    rest
}

/// Unlike the words of a path or a class name, Base64 has few long runs of lower-case letters.
fn has_mixed_case(text: &str) -> bool {
    let runs = text.split(|character: char| !character.is_ascii_lowercase()).map(str::len);
    let in_words: usize = runs.clone().filter(|length| *length >= 3).sum();
    let upper = text.bytes().filter(u8::is_ascii_uppercase).count();
    2 * in_words < text.len()
        && 6 * upper >= text.len()
        && 9 * runs.filter(|length| *length > 0).count() >= text.len()
}

/// Each word that is valid hexadecimal or Base64, with its content.
pub(super) fn decoded_words(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    let long = words(text, "+/-_").filter(|(_, word)| word.len() >= DECODED_MIN);
    long.filter_map(|(start, word)| {
        let digits = without_radix(word);
        let pairs =
            (0..digits.len() / 2).map(|index| Some(hexadecimal(&digits[2 * index..], 2)? as u8));
        let bytes = pairs
            .collect::<Option<Vec<u8>>>()
            .or_else(|| BASE64_STANDARD_NO_PAD.decode(word).ok())
            .or_else(|| BASE64_URL_SAFE_NO_PAD.decode(word).ok())?;
        Some((start..start + word.len(), String::from_utf8_lossy(&bytes).into_owned()))
    })
}

/// The backslash of `\x` is no part of a word.
fn without_radix(word: &str) -> &str {
    word.strip_prefix("0x").or_else(|| word.strip_prefix('x')).unwrap_or(word)
}

/// The runs of ASCII letters, digits and `symbols`, each with its offset.
fn words<'a>(text: &'a str, symbols: &'a str) -> impl Iterator<Item = (usize, &'a str)> {
    text.split(move |character: char| {
        !character.is_ascii_alphanumeric() && !symbols.contains(character)
    })
    .map(move |word| (word.as_ptr().addr() - text.as_ptr().addr(), word))
}
