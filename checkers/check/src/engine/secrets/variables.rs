//! The secrets of the environment and of the `.env` files, which the user's code may store or print.

use std::{collections::BTreeSet, env, ops::Range, path::Path};

use super::{
    index::{self, Index, Priority, WINDOW},
    naming::{is_random_secret, is_secret_name, looks_random},
    position::{self, Names, TextKind, WORD_MAX},
    unescaped::Unescaped,
};
use crate::engine::{dotenv, text_file};

/// Each variable, also if another one overrides it.
pub(super) fn of_environment() -> impl Iterator<Item = (String, String)> {
    let files = [".env", ".env.*", ".envrc"].into_iter().flat_map(glob::glob).flatten().flatten();
    let stored = files.flat_map(|file| dotenv::parse(&text_file::read(&file.to_string_lossy())));
    let inherited = env::vars_os().map(|(name, value)| {
        (name.to_string_lossy().into_owned(), value.to_string_lossy().into_owned())
    });
    stored.chain(inherited)
}

#[derive(Default)]
pub(super) struct VariableSecrets {
    index: Index,
    /// Each secret, unescaped.
    whole: BTreeSet<Vec<u8>>,
}

impl VariableSecrets {
    pub(super) fn of(variables: impl IntoIterator<Item = (String, String)>) -> Self {
        let mut secrets = Self::default();
        for (name, value) in variables {
            for secret in secrets_of(&name, value.trim()).into_iter().filter(|it| !is_ordinary(it))
            {
                secrets.index.add(secret, Priority::High);
                secrets.whole.insert(Unescaped::new(secret).bytes);
            }
        }
        secrets
    }

    pub(super) fn is_empty(&self) -> bool {
        self.index.is_empty()
    }

    /// A whole secret is masked even inside a word. A part of one may be in other text by chance.
    pub(super) fn find(
        &self,
        text: &Unescaped<'_>,
        kind: TextKind,
        names: &Names,
    ) -> Vec<Range<usize>> {
        let mut matches = self.index.find(&text.bytes);
        matches.retain(|range| {
            let found = &text.bytes[range.clone()];
            let is_found =
                |secret: &Vec<u8>| found.windows(secret.len().max(1)).any(|it| it == secret);
            let is_cut = index::precedes_cut(&text.bytes, range.end)
                || index::follows_cut(&text.bytes, range.start);
            let part = String::from_utf8_lossy(found);
            self.whole.iter().any(is_found) && !names.has_all(found)
                || (is_cut || !is_plain_word(part.trim_matches(|it: char| !it.is_alphanumeric())))
                    && position::is_value(text, range.clone(), kind, names)
        });
        matches
    }
}

/// The value, or the parts of a URL or a connection string that are secret.
fn secrets_of<'a>(name: &str, value: &'a str) -> Vec<&'a str> {
    let is_secret = |name: &str, value: &str| is_secret_name(name) || is_random_secret(name, value);
    let options = value.split(['?', '&', ';', ' ']).filter_map(|option| option.split_once('='));
    let mut secrets =
        Vec::from_iter(options.filter(|(name, it)| is_secret(name, it)).map(|(_, it)| it));
    let urls = value.split("://").skip(1);
    // A password may have a slash that should have been encoded.
    for (login, _) in urls.clone().filter_map(|url| url.split(['?', ' ']).next()?.rsplit_once('@'))
    {
        let (user, password) = login.split_once(':').unwrap_or((login, ""));
        secrets.extend([password].into_iter().chain(looks_random(user).then_some(user)));
    }
    if !value.contains("://") {
        secrets.extend(is_secret(name, value).then_some(value));
    } else if is_secret_name(name) || name.to_lowercase().contains("webhook") {
        let parts = urls.flat_map(|url| url.split(['/', '?', '&', '=', '"', ' ']).skip(1));
        secrets.extend(parts.filter(|part| looks_random(part)));
    }
    secrets
}

/// Whether masking it would hide text that a reader needs.
fn is_ordinary(value: &str) -> bool {
    let is_number = value.chars().all(|it| it.is_ascii_digit() || it == '.');
    value.len() < WINDOW || is_number || is_plain_word(value) || is_path(value)
}

fn is_plain_word(text: &str) -> bool {
    let rest = || text.chars().skip(1);
    text.len() <= WORD_MAX
        && text.starts_with(char::is_alphabetic)
        && (rest().all(char::is_lowercase) || rest().all(char::is_uppercase))
}

/// Base64 may begin with a slash too.
fn is_path(value: &str) -> bool {
    let has_root = ["/", "./", "../", "~/"].iter().any(|root| value.starts_with(root));
    Path::new(value).exists() || has_root && !value.split('/').any(looks_random)
}

#[cfg(test)]
mod tests {
    use super::super::Secrets;

    fn masked(variable: &str, text: &str) -> String {
        let (name, value) = variable.split_once('=').unwrap();
        let secrets = Secrets::of_variables([(name.to_owned(), value.to_owned())]);
        secrets.add_names(["products"]);
        secrets.mask_output(text)
    }

    #[test]
    fn a_secret_is_masked_wherever_it_stands() {
        for (variable, secret) in [
            ("DEPLOY_TOKEN=@", "9fKq27LmZx04TtVb"),
            ("db_pass=@", "my_own_words"),
            ("STRIPE_KEY=@", "sk_4eC39HqLyjWDarjt"),
            ("AWS_SECRET_ACCESS_KEY=@", "/JalrXUtnFEMI7K7MDENG/bPxRfiCY"),
            ("BROKER=amqp://shop:@\0db/shop", "h4/Zq81xkw"),
            ("SENTRY_DSN=https://@\0sentry/1", "4e39a7c1b2d04f6e"),
            ("JDBC=jdbc:mysql://db/shop?user=shop&password=@", "h4Zq81xkw"),
            ("DSN=Host=db;Password=@;Database=shop", "h4Zq81xkw"),
            ("SLACK_WEBHOOK=https://slack/services/@", "Xy81Kd07Hq2Lw9Zr"),
        ] {
            let variable = variable.replace('@', secret).replace('\0', "@");
            for text in ["@", "file-@.json", "GET lock:@ -> 1", "shop said '@'"] {
                let expected = text.replace('@', "***");
                assert_eq!(masked(&variable, &text.replace('@', secret)), expected, "{variable}");
            }
        }
        assert_eq!(masked("TOKEN=9fKq27LmZx04TtVb", "SET a 9fKq27…"), "SET a ***…");
    }

    #[test]
    fn ordinary_values_stay_readable() {
        for (variable, text) in [
            ("PWD=/srv/shop/current", "/srv/shop/current/shop.py"),
            ("SECRETS_FILE=src/lib.rs", "src/lib.rs"),
            ("TOKEN_TTL=86400000", "SET a 1 PX 86400000"),
            ("ADMIN_PASSWORD=changeme", "'changeme'"),
            ("DB_PASSWORD=s3cr3t!", "s3cr3t!"),
            ("SECRET_KEY=development-7Hq2Lw9Z", "env = 'development'"),
            ("DB_PASSWORD=products2024", "UPDATE products"),
            ("TOKEN_URL=https://accounts.example/oauth/token", "https://accounts.example/oauth"),
            ("BUILD=7Hq2Lw9Zr4x81Kd0", "7Hq2Lw9Zr4x81Kd0"),
        ] {
            assert_eq!(masked(variable, text), text, "{variable}");
        }
    }

    #[test]
    fn the_password_of_any_url_is_masked() {
        let text = "redis://:pw@a/0, 'mysql://u:p@ss@b', redis://:$PASSWORD@c, http://d:80/@e";
        let expected = "redis://:***@a/0, 'mysql://u:***@b', redis://:$PASSWORD@c, http://d:80/@e";
        assert_eq!(masked("A=", text), expected);
    }
}
