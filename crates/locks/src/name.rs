//! Validated lock names, which are safe in Redis keys, log lines and URLs.

use std::{fmt, str::FromStr, sync::Arc};

use serde::{Deserialize, Serialize};

/// The longest name, in bytes.
pub const NAME_MAX: usize = 64;

/// The accepted names in words, for error messages.
pub const NAME_VALID: &str = "1 to 64 ASCII letters, digits, underscores, dots, colons or hyphens";
/// The accepted names as a regular expression, for an API description.
#[doc(hidden)]
pub const NAME_PATTERN: &str = "^[A-Za-z0-9_.:-]{1,64}$";

/// A validated lock name. Cheap to clone, because every claim carries one.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct Name(Arc<str>);

impl Name {
    /// The name as text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The name of a buyer's own lock. No parsed name can equal it.
    #[doc(hidden)]
    #[must_use]
    pub fn of_buyer(number: u8) -> Self {
        Self(format!("buyer@{number}").into())
    }

    /// This buyer's name in one process.
    #[doc(hidden)]
    #[must_use]
    pub fn in_process(&self, process: u32) -> Self {
        Self(format!("{self}.{process:08x}").into())
    }

    /// This name with a prefix. The result may exceed the length limit.
    pub(crate) fn after(&self, prefix: &Self) -> Self {
        Self(format!("{prefix}{self}").into())
    }
}

impl Default for Name {
    fn default() -> Self {
        Self("default".into())
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The text is not a valid name; [`NAME_VALID`] says what is.
#[derive(Debug, thiserror::Error)]
#[error("expected {NAME_VALID}")]
pub struct InvalidName;

impl FromStr for Name {
    type Err = InvalidName;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let allowed = |c: u8| c.is_ascii_alphanumeric() || b"_.:-".contains(&c);
        if (1..=NAME_MAX).contains(&text.len()) && text.bytes().all(allowed) {
            Ok(Self(text.into()))
        } else {
            Err(InvalidName)
        }
    }
}

impl TryFrom<String> for Name {
    type Error = InvalidName;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        text.parse()
    }
}

#[cfg(test)]
mod tests {
    use serde::de::value::{self, StrDeserializer};

    use super::*;

    #[test]
    fn names_are_safe_in_keys_and_logs() {
        for good in ["default", "A-1_b.c:d", &"x".repeat(64)] {
            assert_eq!(good.parse::<Name>().unwrap().as_str(), good);
        }
        for bad in ["", "a b", "a/b", "a\n", "ü", "{x}", &"x".repeat(65)] {
            assert!(bad.parse::<Name>().is_err(), "{bad:?}");
            let text = StrDeserializer::<value::Error>::new(bad);
            assert!(Name::deserialize(text).is_err(), "{bad:?} came from another process");
        }
    }
}
