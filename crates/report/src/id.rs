//! The stable ids by which scripts select the items of a report.

use std::borrow::Cow;

use serde::Serialize;

/// Lowercase words, joined by `-` or `.`. An id never changes, even if its item is reworded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Id(Cow<'static, str>);

impl Id {
    fn new(id: Cow<'static, str>) -> Self {
        debug_assert!(is_well_formed(&id), "malformed id: {id:?}");
        Self(id)
    }

    /// The id as the JSON has it.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

fn is_well_formed(id: &str) -> bool {
    let is_allowed = |it: char| it.is_ascii_lowercase() || it.is_ascii_digit() || it == '-';
    id.split('.').all(|word| !word.is_empty() && word.chars().all(is_allowed))
}

impl From<&'static str> for Id {
    fn from(id: &'static str) -> Self {
        Self::new(id.into())
    }
}

impl From<String> for Id {
    fn from(id: String) -> Self {
        Self::new(id.into())
    }
}

impl PartialEq<&str> for Id {
    fn eq(&self, other: &&str) -> bool {
        self.0 == *other
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_no_id() {
        assert!(["served", "no-oversell.mysql-row", "p99-ms"].into_iter().all(is_well_formed));
        assert!(!["", "sold out", "Settings", "sold/s", "test."].into_iter().any(is_well_formed));
    }
}
