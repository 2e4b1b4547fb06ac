//! The value of `--db-server`.

mod secure_settings;

use std::{env, fmt};

use percent_encoding::percent_decode_str;
use url::Url;

use crate::app::model::statement::dialect::Dialect;

const EXPECTED: &str = "Expected postgres://$USER:$PASSWORD@HOST:PORT, or the same with mysql://";

#[derive(Clone)]
pub(crate) struct ServerUrl {
    pub dialect: Dialect,
    pub host: String,
    pub port: u16,
    pub user: String,
    pub password: String,
    /// The database to which Locklab connects to create its own. It may be empty.
    pub database: String,
}

impl ServerUrl {
    /// No error repeats the text, which has a password.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let invalid = |cause: &str| format!("--db-server {cause}. {EXPECTED}");
        let url = Url::parse(text.trim()).map_err(|error| {
            invalid(&format!("is no URL ({error}). Percent-encode @, / and # in a password"))
        })?;
        let (dialect, port) = match url.scheme() {
            "postgres" | "postgresql" | "postgis" => (Dialect::Postgres, 5432),
            "mysql" | "mariadb" => (Dialect::Mysql, 3306),
            _ => return Err(invalid("has an unknown scheme")),
        };
        if let Some((setting, fix)) =
            secure_settings::unmet(&url, dialect, |name| env::var(name).ok())
        {
            return Err(format!(
                "{setting} asks for a secure connection to --db-server, but Locklab must read the \
                 statements that it relays, and so has not connected. If the server is disposable, and \
                 accepts plain connections, {fix}. Otherwise, omit --db-server"
            ));
        }
        if url.fragment().is_some() || url.path().contains('@') {
            return Err(invalid("has a stray # or @, which a password must percent-encode"));
        }
        let host = url.host_str().filter(|it| !it.is_empty() && !url.username().is_empty());
        let host = host.ok_or_else(|| invalid("needs a user and a host"))?;
        let decoded = |text: &str| percent_decode_str(text).decode_utf8_lossy().into_owned();
        Ok(Self {
            dialect,
            host: host.trim_matches(['[', ']']).to_owned(),
            port: url.port().unwrap_or(port),
            user: decoded(url.username()),
            password: decoded(url.password().unwrap_or_default()),
            database: decoded(url.path().trim_start_matches('/')),
        })
    }
}

impl fmt::Debug for ServerUrl {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.host, self.port)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_decoded_and_errors_hide_the_password() {
        let url = ServerUrl::parse("postgresql://ci:p%40ss@[::1]/shop?sslmode=prefer").unwrap();
        assert_eq!(
            (&*url.host, url.port, &*url.password, &*url.database),
            ("::1", 5432, "p@ss", "shop")
        );
        for (text, expected) in [
            ("mysql://root:secret@db:x", "is no URL"),
            ("redis://root:secret@db", "unknown scheme"),
            ("postgres:///secret", "needs a user and a host"),
            ("mysql://root:secret@db?ssl-mode=REQUIRED", "`ssl-mode` in the URL asks for a secure"),
        ] {
            let error = ServerUrl::parse(text).unwrap_err();
            assert!(error.contains(expected) && !error.contains("secret"), "{error}");
        }
    }
}
