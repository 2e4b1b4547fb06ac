//! What tells one user's connection from another's, besides its statements.

use std::{
    collections::BTreeSet,
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash},
    mem,
};

/// A pooled connection may set a new request id for each request.
const DISTINCT_MAX: usize = 256;

#[derive(Default)]
pub(super) struct SessionSettings {
    /// The login, and every setting since. Any of them may still be in force.
    distinct: BTreeSet<u64>,
    /// Those since the previous step, in order.
    recent: u64,
}

impl SessionSettings {
    pub(super) fn add_login(&mut self, login: impl Hash) {
        self.remember(hash(login));
    }

    pub(super) fn add_statement(&mut self, text: &str) {
        self.recent = hash((self.recent, text));
        self.remember(hash(text));
    }

    /// The hash for the next step.
    pub(super) fn next_hash(&mut self) -> u64 {
        hash((&self.distinct, mem::take(&mut self.recent)))
    }

    fn remember(&mut self, setting: u64) {
        if self.distinct.len() < DISTINCT_MAX {
            self.distinct.insert(setting);
        }
    }
}

fn hash(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The hashes of two steps, with `statements` before the first.
    fn hashes(login: &str, statements: &[&str]) -> [u64; 2] {
        let mut settings = SessionSettings::default();
        settings.add_login(login);
        statements.iter().for_each(|text| settings.add_statement(text));
        [settings.next_hash(), settings.next_hash()]
    }

    #[test]
    fn a_login_or_a_setting_marks_every_later_step() {
        let ann = hashes("shop", &["SET ROLE ann"]);
        assert_eq!(ann, hashes("shop", &["SET ROLE ann"]));
        assert_ne!(ann[1], hashes("shop", &["SET ROLE bob"])[1]);
        assert_ne!(hashes("ann", &[])[1], hashes("bob", &[])[1]);
    }

    #[test]
    fn a_step_shows_which_setting_came_last() {
        let [ann, bob] = ["SET ROLE ann", "SET ROLE bob"];
        assert_ne!(hashes("shop", &[ann, bob])[0], hashes("shop", &[bob, ann])[0]);
    }
}
