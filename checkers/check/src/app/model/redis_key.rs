//! What a run has done to a Redis key.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{app::model::encoding, engine::redis_command::KeyId};

/// From this length on, a part of a key with both cases is a token, even without a digit.
const TOKEN_MIN: usize = 16;

/// A key whose value differs from the seed's. A hash and a sorted set are objects, and a list, a set
/// and a stream are arrays.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct KeyChange {
    pub key: KeyId,
    /// `None` if the key did not exist.
    pub old: Option<Value>,
    pub new: Option<Value>,
    pub has_ttl: bool,
}

/// A key with `*` for each part that may be generated, such as `order:*:items`.
pub(crate) fn pattern(key: &[u8]) -> String {
    let is_generated = |part: &str| {
        let has_both_cases = part.contains(char::is_lowercase) && part.contains(char::is_uppercase);
        part.contains(|it: char| it.is_ascii_digit()) || part.len() >= TOKEN_MIN && has_both_cases
    };
    let key = encoding::text(key);
    Vec::from_iter(key.split(':').map(|part| if is_generated(part) { "*" } else { part })).join(":")
}

/// A key with a digit in place of each of these members, so that its part counts as generated.
pub(crate) fn without_members(key: &[u8], members: &[&str]) -> Vec<u8> {
    let Ok(mut text) = String::from_utf8(key.to_vec()) else { return key.to_vec() };
    for member in members.iter().filter(|it| !it.contains(char::is_numeric)) {
        // Of a long member, a reply has only the start.
        let start = member.trim_end_matches('…');
        let is_whole = |(before, after): &(&str, &str)| {
            !before.ends_with(char::is_alphanumeric)
                && (start != *member || !after.starts_with(char::is_alphanumeric))
        };
        let mut splits =
            text.rmatch_indices(start).map(|(at, _)| (&text[..at], &text[at + start.len()..]));
        if let Some((before, after)) = splits.find(is_whole) {
            text = format!("{before}0{after}");
        }
    }
    text.into_bytes()
}

/// Whether the command of this upper-case name adds to a number, or subtracts from it.
pub(crate) fn is_increment(name: &str) -> bool {
    name.contains("INCR") || name.contains("DECR")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_member_is_a_generated_part() {
        for (key, member, expected) in [
            ("voucher:red-fox:owner", "red-fox", "voucher:*:owner"),
            ("seat:a:state", "a", "seat:*:state"),
            ("vouchers", "voucher", "vouchers"),
            ("voucher:abcdef", "abc…", "voucher:*"),
            ("voucher:7", "voucher:7", "voucher:*"),
        ] {
            assert_eq!(pattern(&without_members(key.as_bytes(), &[member])), expected);
        }
    }
}
