//! Parses PostgreSQL and MySQL connection URLs.
//!
//! The parser of sqlx alone is not enough: it echoes invalid input in errors, logs unknown
//! parameters, ignores most settings of the environment, and skips certificate verification where the
//! databases' own clients do not.

use std::env;

use sqlx::{
    ConnectOptions,
    mysql::{MySqlConnectOptions, MySqlSslMode},
    postgres::{PgConnectOptions, PgSslMode},
};
use url::Url;

use super::{Dialect, libpq_variables::with_libpq_variables};
use crate::clients::url_params::{UnsupportedProtection, retain_known_params};

/// What the URL of one kind of database may contain.
struct UrlSyntax {
    schemes: &'static [&'static str],
    parameters: &'static [&'static str],
    /// The values for what TLS is to do.
    modes: &'static [&'static str],
    other_mode: &'static str,
}

const POSTGRES: UrlSyntax = UrlSyntax {
    schemes: &["postgres", "postgresql"],
    parameters: &[
        "sslmode",
        "ssl-mode",
        "sslrootcert",
        "ssl-root-cert",
        "ssl-ca",
        "sslcert",
        "ssl-cert",
        "sslkey",
        "ssl-key",
        "statement-cache-capacity",
        "host",
        "hostaddr",
        "port",
        "dbname",
        "user",
        "password",
        "application_name",
        "options",
    ],
    modes: &["disable", "allow", "prefer", "require", "verify-ca", "verify-full"],
    other_mode: "sslmode (PGSSLMODE) must be one of disable, allow, prefer, require, verify-ca, verify-full",
};

const MYSQL: UrlSyntax = UrlSyntax {
    schemes: &["mysql", "mariadb"],
    parameters: &[
        "sslmode",
        "ssl-mode",
        "sslca",
        "ssl-ca",
        "sslcert",
        "ssl-cert",
        "sslkey",
        "ssl-key",
        "statement-cache-capacity",
        "socket",
        "timezone",
        "time-zone",
    ],
    modes: &["disabled", "preferred", "required", "verify_ca", "verify_identity"],
    other_mode: "ssl-mode must be one of DISABLED, PREFERRED, REQUIRED, VERIFY_CA, VERIFY_IDENTITY",
};

/// The parameters that name a CA, in URLs of both databases.
const CA_PARAMETERS: &[&str] = &["sslrootcert", "ssl-root-cert", "sslca", "ssl-ca"];
/// The parameters that name a client certificate.
const CERT_PARAMETERS: &[&str] = &["sslcert", "ssl-cert"];
/// The parameters that say what TLS is to do.
const MODE: &[&str] = &["sslmode", "ssl-mode"];

/// The URL cannot be used here. The error never contains it, nor a part of it, because any part may
/// hold a password.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
pub struct InvalidUrl(Problem);

#[derive(Debug, thiserror::Error)]
enum Problem {
    #[error(
        "not a database URL ({reason}); expected {scheme}://[user[:password]@]host[:port]/database"
    )]
    Malformed { reason: &'static str, scheme: &'static str },
    #[error(transparent)]
    Unsupported(UnsupportedProtection),
}

/// How to connect to a database.
#[derive(Debug, Clone)]
pub(super) enum Target {
    Postgres(Box<PgConnectOptions>),
    MySql(Box<MySqlConnectOptions>),
}

impl Target {
    /// Reads a URL. The variables of libpq complete that of a PostgreSQL.
    pub(super) fn parse(dialect: Dialect, text: &str) -> Result<Self, InvalidUrl> {
        let (known, text) = match dialect {
            Dialect::Postgres => (POSTGRES, with_libpq_variables(text, |it| env::var(it).ok())),
            Dialect::MySql => (MYSQL, text.to_owned()),
        };
        let (url, requires_binding) = known.read(&text)?;
        // An error of sqlx repeats what it is about.
        let parse_error = |_| known.malformed("invalid user, password or parameter");
        // sqlx logs every statement, and warns of slow ones. Here, these only wait for a lock,
        // which is normal.
        Ok(match dialect {
            Dialect::Postgres => {
                let trusts_system = value(&url, CA_PARAMETERS).is_some_and(|it| it == "system");
                let url = if trusts_system { without(&url, CA_PARAMETERS) } else { url };
                let target = PgConnectOptions::from_url(&url).map_err(parse_error)?;
                let mut target = apply_defaults(target, &url).disable_statement_logging();
                if let Some(host) = strip_brackets(target.get_host()) {
                    target = target.host(&host);
                }
                if has_socket(&url) {
                    // No other process can listen there, and Postgres speaks no TLS there.
                    target = target.ssl_mode(PgSslMode::Disable);
                } else if trusts_system || requires_binding {
                    target = target.ssl_mode(PgSslMode::VerifyFull);
                } else if should_verify_ca(&url) {
                    target = target.ssl_mode(PgSslMode::VerifyCa);
                } else if has_only_a_client_cert(&url) {
                    target = target.ssl_mode(PgSslMode::Require);
                }
                // A pooler may refuse a setting that it does not know, and no number here has a
                // fraction.
                Self::Postgres(Box::new(target.extra_float_digits(None)))
            }
            Dialect::MySql => {
                let mut target = MySqlConnectOptions::from_url(&url).map_err(parse_error)?;
                if should_verify_ca(&url) {
                    target = target.ssl_mode(MySqlSslMode::VerifyCa);
                } else if has_only_a_client_cert(&url) {
                    target = target.ssl_mode(MySqlSslMode::Required);
                }
                if let Some(host) = strip_brackets(target.get_host()) {
                    target = target.host(&host);
                }
                // Each session sets its `sql_mode` itself, and some servers refuse these.
                target = target.pipes_as_concat(false).no_engine_substitution(false);
                Self::MySql(Box::new(target.disable_statement_logging()))
            }
        })
    }

    /// Whether this is a PostgreSQL whose certificate must be valid for its host name.
    pub(super) fn verifies_postgres_host(&self) -> bool {
        let Self::Postgres(target) = self else { return false };
        matches!(target.get_ssl_mode(), PgSslMode::VerifyFull)
    }

    /// Whether this is a Unix socket of MySQL, and the URL does not require TLS.
    pub(super) fn may_use_mysql_socket_without_tls(&self) -> bool {
        let Self::MySql(target) = self else { return false };
        target.get_socket().is_some()
            && matches!(target.get_ssl_mode(), MySqlSslMode::Disabled | MySqlSslMode::Preferred)
    }
}

/// Why the address in a URL cannot be replaced. Internal to Locklab.
#[derive(Debug)]
pub enum NoTcpUrl {
    /// The text is not a valid URL.
    Invalid,
    /// The server is behind a Unix socket.
    UnixSocket,
    /// The server's certificate must be valid for the host in the URL.
    HostCheck,
}

/// An equivalent URL in which only the host and the port say where the server is, so that the
/// caller can replace them. Internal to Locklab.
///
/// # Errors
/// There is no such URL.
pub fn tcp_url(dialect: Dialect, text: &str) -> Result<Url, NoTcpUrl> {
    let target = Target::parse(dialect, text).map_err(|_| NoTcpUrl::Invalid)?;
    let given = Url::parse(text).map_err(|_| NoTcpUrl::Invalid)?;
    let (host, port, password) = match &target {
        Target::Postgres(_) if has_socket(&given) => return Err(NoTcpUrl::UnixSocket),
        Target::Postgres(_) if target.verifies_postgres_host() => return Err(NoTcpUrl::HostCheck),
        Target::Postgres(it) => {
            // A password file is searched by address, so its password moves into the URL.
            let login = it.clone().host("localhost").username("user").to_url_lossy();
            let host = value(&given, &["hostaddr"]).unwrap_or_else(|| it.get_host().to_owned());
            (host, it.get_port(), login.password().map(str::to_owned))
        }
        Target::MySql(it) if it.get_socket().is_some() => return Err(NoTcpUrl::UnixSocket),
        Target::MySql(it) if matches!(it.get_ssl_mode(), MySqlSslMode::VerifyIdentity) => {
            return Err(NoTcpUrl::HostCheck);
        }
        Target::MySql(it) => {
            (it.get_host().to_owned(), it.get_port(), given.password().map(str::to_owned))
        }
    };
    let mut url = without(&given, &["host", "hostaddr", "port"]);
    let host = if host.contains(':') { format!("[{host}]") } else { host };
    url.set_host(Some(&host)).map_err(|_| NoTcpUrl::Invalid)?;
    let result = url.set_port(Some(port)).and_then(|()| url.set_password(password.as_deref()));
    result.map(|()| url).map_err(|()| NoTcpUrl::Invalid)
}

impl UrlSyntax {
    /// The URL without parameters that are not known here, if all others are valid; and whether it
    /// asks for channel binding. This client has none. But that is to keep out impostors, and so
    /// does the name in a certificate.
    fn read(&self, text: &str) -> Result<(Url, bool), InvalidUrl> {
        let place = text.split_once("://").map_or(text, |(_, rest)| rest);
        let place = place.split(['/', '?']).next().unwrap_or_default();
        if place.rsplit('@').next().is_some_and(|hosts| hosts.contains(',')) {
            return Err(self.malformed(
                "multiple hosts are not supported. Use a proxy, or a DNS name that always points \
                 to the primary",
            ));
        }
        let mut url = Url::parse(text).map_err(|_| self.malformed("invalid URL syntax"))?;
        if !self.schemes.contains(&url.scheme()) {
            return Err(self.malformed("unsupported scheme"));
        }
        let binding =
            value(&url, &["channel_binding"]).filter(|_| self.schemes == POSTGRES.schemes);
        if binding.is_some() {
            url = without(&url, &["channel_binding"]);
        }
        let requires_binding = binding.is_some_and(|it| !["disable", "prefer"].contains(&&*it));
        let url = retain_known_params(url, self.parameters)
            .map_err(|error| InvalidUrl(Problem::Unsupported(error)))?;
        let has_both = value(&url, &["hostaddr"]).is_some() && url.host_str().is_some();
        match value(&url, MODE) {
            Some(mode) if !self.modes.contains(&mode.as_str()) => {
                Err(self.malformed(self.other_mode))
            }
            // sqlx would look for the address in the certificate.
            Some(mode) if has_both && mode.starts_with("verify") => Err(self.malformed(
                "hostaddr cannot be combined with certificate verification: remove hostaddr",
            )),
            _ => Ok((url, requires_binding)),
        }
    }

    fn malformed(&self, reason: &'static str) -> InvalidUrl {
        InvalidUrl(Problem::Malformed { reason, scheme: self.schemes[0] })
    }
}

/// The URL without these parameters.
fn without(url: &Url, names: &[&str]) -> Url {
    let pairs = url.query_pairs().into_owned();
    let pairs: Vec<_> = pairs.filter(|(name, _)| !names.contains(&&**name)).collect();
    let mut rest = url.clone();
    rest.set_query(None);
    if !pairs.is_empty() {
        rest.query_pairs_mut().extend_pairs(pairs);
    }
    rest
}

/// An address without the brackets that it has in a URL: no certificate is for those. `None` if
/// there are none.
fn strip_brackets(host: &str) -> Option<String> {
    Some(host.strip_circumfix('[', ']')?.to_owned())
}

/// Whether a URL leads to a Unix socket.
fn has_socket(url: &Url) -> bool {
    let host = url.host_str().is_some_and(|host| host.to_lowercase().starts_with("%2f"));
    host || value(url, &["host"]).is_some_and(|host| host.starts_with('/'))
}

/// The last value in the URL under one of these names, in lower case.
fn value(url: &Url, names: &[&str]) -> Option<String> {
    let found = url.query_pairs().filter(|(name, _)| names.contains(&&**name)).last();
    found.map(|(_, value)| value.to_lowercase())
}

/// Whether to check the server's certificate against the CA, although the mode does not say so. The
/// databases' own clients do this if the URL names a CA.
fn should_verify_ca(url: &Url) -> bool {
    let has_ca = value(url, CA_PARAMETERS).is_some();
    has_ca && value(url, MODE).is_none_or(|mode| mode.starts_with("require"))
}

/// Whether the URL asks for TLS only by a client certificate. The default mode would fall back to no
/// encryption.
fn has_only_a_client_cert(url: &Url) -> bool {
    value(url, CERT_PARAMETERS).is_some() && value(url, MODE).is_none()
}

/// Fills what the URL does not say of the server with the usual defaults, where those of sqlx differ.
///
/// What the URL does not say of the user comes from where `psql` has it: PGUSER, PGDATABASE,
/// PGPASSWORD, and the file that PGPASSFILE names, or `~/.pgpass`.
fn apply_defaults(mut target: PgConnectOptions, url: &Url) -> PgConnectOptions {
    let has_parameter = |names: &[&str]| value(url, names).is_some();
    let has_host = url.host_str().is_some_and(|host| !host.is_empty());
    if !has_host && !has_parameter(&["host", "hostaddr"]) {
        target = target.host("localhost");
    }
    if target.get_database().is_none() {
        let user = target.get_username().to_owned();
        target = target.database(&user);
    }
    if !has_parameter(CA_PARAMETERS) {
        // No CAs but those of the system.
        target = target.ssl_root_cert_from_pem(Vec::new());
    }
    if !has_parameter(&["application_name"]) {
        target = target.application_name("locklab");
    }
    target
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(url: &str) -> Result<Target, InvalidUrl> {
        let is_mysql = url.starts_with("mysql");
        Target::parse(if is_mysql { Dialect::MySql } else { Dialect::Postgres }, url)
    }

    #[test]
    fn tls_modes_match_other_clients() {
        for (url, mode) in [
            ("postgres://h/d", "prefer"),
            ("postgres://h/d?sslmode=REQUIRE", "require"),
            ("postgres://h/d?sslmode=require&channel_binding=require", "verify-full"),
            ("postgres://h/d?sslmode=require&sslrootcert=system", "verify-full"),
            ("postgres:///d?host=/run/postgresql&sslmode=require", "disable"),
            ("postgres://h/d?sslrootcert=a", "verify-ca"),
            ("postgres://h/d?sslrootcert=a&sslmode=require", "verify-ca"),
            ("postgres://h/d?sslrootcert=a&sslmode=prefer", "prefer"),
            ("postgres://h/d?sslrootcert=a&sslmode=verify-full", "verify-full"),
            ("postgres://h/d?sslcert=a", "require"),
            ("mysql://h/d?ssl-cert=a", "REQUIRED"),
            ("mysql://h/d", "PREFERRED"),
            ("mysql://h/d?ssl-mode=REQUIRED", "REQUIRED"),
            ("mysql://h/d?ssl-ca=a", "VERIFY_CA"),
            ("mysql://h/d?ssl-ca=a&ssl-mode=DISABLED", "DISABLED"),
        ] {
            let read = match parse(url).unwrap() {
                Target::Postgres(target) => target.to_url_lossy(),
                Target::MySql(target) => target.to_url_lossy(),
            };
            assert_eq!(value(&read, MODE), Some(mode.to_lowercase()), "{url}");
        }
    }

    #[test]
    fn unknown_parameters_are_dropped() {
        let read = |url| POSTGRES.read(url).unwrap().0.to_string();
        assert_eq!(read("postgres://h/d?schema=shop"), "postgres://h/d");
        let url = "postgres://h/d?options[search_path]=shop";
        assert_eq!(read(url), url);
    }

    /// A certificate may be for an address, but not for one in brackets.
    #[test]
    fn ipv6_hosts_lose_their_brackets() {
        for url in ["postgres://u@[::1]:1/d", "mysql://u@[::1]:1/d"] {
            let host = match parse(url).unwrap() {
                Target::Postgres(target) => target.get_host().to_owned(),
                Target::MySql(target) => target.get_host().to_owned(),
            };
            assert_eq!(host, "::1", "{url}");
        }
        let several = parse("postgres://u:p@h1:1,h2:2/d").unwrap_err().to_string();
        assert!(several.contains("multiple hosts"), "{several}");
        let both = parse("postgres://h/d?hostaddr=::1&sslmode=verify-full").unwrap_err();
        assert!(both.to_string().contains("remove hostaddr"), "{both}");
    }

    #[test]
    fn errors_do_not_leak_the_url() {
        for url in [
            "hunter2",
            "http://hunter2",
            "postgres://h:hunter2/d",
            "postgres://h/d?port=hunter2",
            "postgres://h/d?hostaddr=hunter2",
            "postgres://h/d?sslmode=hunter2",
            "postgres://h/d?sslhunter2=x",
            "mysql://h/d?ssl-mode=hunter2",
            "mysql://h/d?useSSL=hunter2",
        ] {
            let error = parse(url).unwrap_err().to_string();
            assert!(!error.contains("hunter2"), "{url}: {error}");
        }
    }
}
