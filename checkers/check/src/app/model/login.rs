//! How a client logs in to the test database.

use std::{collections::BTreeSet, net::SocketAddr};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// The name of both the user and the database on a server that Locklab starts.
pub(crate) const NAME: &str = "locklab";
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'_').remove(b'-').remove(b'.');

#[derive(Clone, Default)]
pub(crate) struct Login {
    pub user: String,
    pub password: String,
    pub database: String,
    /// Whether the server is the user's, whose other databases must stay untouched.
    pub is_external: bool,
    /// The further databases that the setup has created on such a server.
    pub created: BTreeSet<String>,
}

impl Login {
    pub(crate) fn embedded(password: &str) -> Self {
        Self {
            user: NAME.to_owned(),
            password: password.to_owned(),
            database: NAME.to_owned(),
            is_external: false,
            created: BTreeSet::new(),
        }
    }

    pub(crate) fn url(&self, scheme: &str, address: SocketAddr, database: &str) -> String {
        let [user, password, database] = [&*self.user, &self.password, database].map(encoded);
        format!("{scheme}://{user}:{password}@{address}/{database}")
    }
}

pub(crate) fn encoded(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}
