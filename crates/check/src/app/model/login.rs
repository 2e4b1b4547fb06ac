//! How a client logs in to the test database.

use std::net::SocketAddr;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// The name of both the user and the database on a server that Locklab starts.
pub(crate) const NAME: &str = "locklab";
const MASK: &str = "***";
/// A longer password does not occur in other text by chance.
const WORD_MAX: usize = 12;
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'_').remove(b'-').remove(b'.');

#[derive(Clone, Default)]
pub(crate) struct Login {
    pub user: String,
    pub password: String,
    pub database: String,
    /// Whether the server is the user's, whose other databases must stay untouched.
    pub is_external: bool,
}

impl Login {
    pub(crate) fn embedded(password: &str) -> Self {
        Self {
            user: NAME.to_owned(),
            password: password.to_owned(),
            database: NAME.to_owned(),
            is_external: false,
        }
    }

    /// Hides the password of the user's server, which outlives the check. A word such as `postgres`
    /// is hidden only where it is a password: elsewhere, the mask would garble and reveal it.
    pub(crate) fn mask(&self, text: &str) -> String {
        let password = &self.password;
        if !self.is_external || password.is_empty() {
            return text.to_owned();
        }
        let is_word = password.len() <= WORD_MAX
            && (password.chars().all(|it| it.is_ascii_lowercase())
                || password.chars().all(|it| it.is_ascii_digit()));
        if !is_word && *password != self.user {
            return text.replace(&encoded(password), MASK).replace(password, MASK);
        }
        let mut masked = String::new();
        let mut copied = 0;
        for (start, _) in text.match_indices(password) {
            let end = start + password.len();
            if is_credential(&text[..start], &text[end..]) {
                masked.extend([&text[copied..start], MASK]);
                copied = end;
            }
        }
        masked + &text[copied..]
    }

    pub(crate) fn url(&self, scheme: &str, address: SocketAddr, database: &str) -> String {
        let [user, password, database] = [&*self.user, &self.password, database].map(encoded);
        format!("{scheme}://{user}:{password}@{address}/{database}")
    }
}

pub(crate) fn encoded(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}

/// Whether what stands between these texts is a password: in a URL, after a label such as
/// `PGPASSWORD=` or MySQL's `-p`, or alone on its line.
fn is_credential(before: &str, after: &str) -> bool {
    let label = before.trim_end_matches([' ', '=', ':', '>', '"', '\'']);
    let has_label = label.len() < before.len()
        && ["password", "passwd", "pass", "pwd"].iter().any(|name| {
            let end = label.get(label.len().saturating_sub(name.len())..);
            end.is_some_and(|end| end.eq_ignore_ascii_case(name))
        });
    let is_alone = (before.is_empty() || before.ends_with('\n'))
        && (after.is_empty() || after.starts_with(['\r', '\n']));
    !after.starts_with(char::is_alphanumeric)
        && (has_label
            || is_alone
            || before.ends_with(" -p")
            || before.ends_with(':') && after.starts_with('@'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_common_word_is_masked_only_as_a_password() {
        for (password, text, expected) in [
            ("postgres", "postgres://postgres:postgres@db", "postgres://postgres:***@db"),
            ("postgres", "django.db.backends.postgresql", "django.db.backends.postgresql"),
            (
                "root",
                "/root/a {'PASSWORD': 'root'} mysql -proot",
                "/root/a {'PASSWORD': '***'} mysql -p***",
            ),
            (
                "password",
                "wrong password\nPGPASSWORD=password\npassword",
                "wrong password\nPGPASSWORD=***\n***",
            ),
            ("p@ss1", "with p@ss1 or p%40ss1", "with *** or ***"),
        ] {
            let login = Login { is_external: true, ..Login::embedded(password) };
            assert_eq!(login.mask(text), expected);
        }
    }
}
