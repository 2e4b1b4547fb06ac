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

/// Whether the command of this upper-case name adds to a number, or subtracts from it.
pub(crate) fn is_increment(name: &str) -> bool {
    name.contains("INCR") || name.contains("DECR")
}
