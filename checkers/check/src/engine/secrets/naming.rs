//! Tells a secret by the name of its field or its variable.

use std::iter;

use super::index::WINDOW;

/// A field whose name contains one of these holds a secret. checkers/docs/check-app-security.md
/// has all three lists.
pub(super) const SECRET_STEMS: [&str; 13] = [
    "accesskey",
    "apikey",
    "authorization",
    "credential",
    "csrf",
    "pass",
    "password",
    "privatekey",
    "pwd",
    "retype",
    "secret",
    "token",
    "xsrf",
];
/// These count only as whole words of a name.
const SECRET_WORDS: [&str; 7] = ["cvc", "cvv", "jwt", "otp", "pin", "pw", "totp"];
/// These also name ordinary data, so they count only if the value looks random.
const AMBIGUOUS_WORDS: [&str; 6] = ["auth", "key", "session", "sessionid", "sid", "signature"];
const NAME_MAX: usize = 200;

pub(crate) fn is_secret_name(name: &str) -> bool {
    (1..=NAME_MAX).contains(&name.len()) && {
        let joined = name.to_lowercase().replace(['-', '_', '.'], "").replace("passenger", "");
        SECRET_STEMS.iter().any(|stem| joined.contains(stem)) || has_word(name, &SECRET_WORDS)
    }
}

/// Whether a name that may also be that of ordinary data has a secret as its value.
pub(crate) fn is_random_secret(name: &str, value: &str) -> bool {
    looks_random(value) && has_word(name, &AMBIGUOUS_WORDS) && !has_word(name, &["idempotency"])
}

/// Whether a name in snake case, kebab case or camel case has one of these words.
fn has_word(name: &str, words: &[&str]) -> bool {
    let mut spaced = String::new();
    for (previous, character) in iter::once(' ').chain(name.chars()).zip(name.chars()) {
        spaced.extend((previous.is_lowercase() && character.is_uppercase()).then_some(' '));
        spaced.push(character.to_ascii_lowercase());
    }
    spaced.split(|character: char| !character.is_alphabetic()).any(|word| words.contains(&word))
}

pub(crate) fn looks_random(value: &str) -> bool {
    let has_mixed_case = || {
        4 * value.matches(char::is_uppercase).count() >= value.len()
            && value.contains(char::is_lowercase)
    };
    value.len() >= 2 * WINDOW
        && !value.contains(' ')
        && (value.contains(char::is_numeric) || has_mixed_case())
}
