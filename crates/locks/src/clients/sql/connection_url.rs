//! Parses PostgreSQL and MySQL connection URLs.
//!
//! The parser of sqlx alone is not enough: it echoes invalid input in errors, logs unknown
//! parameters, ignores most settings of the environment, and skips certificate verification where the
//! databases' own clients do not.

use std::{env, path::PathBuf};

use percent_encoding::percent_decode_str;
use sqlx::{
    ConnectOptions,
    mysql::{MySqlConnectOptions, MySqlSslMode},
    postgres::{PgConnectOptions, PgSslMode},
};
use url::Url;

use super::{
    Dialect,
    libpq_variables::with_libpq_variables,
    password_file,
    server_trust::{Mode, Trust, has_system_cas, libpq_file},
};
use crate::clients::url_params::{Security, UnsupportedProtection, retain_known_params};

/// What the URL of one kind of database may contain.
struct UrlSyntax {
    schemes: &'static [&'static str],
    parameters: &'static [&'static str],
    /// The values for what TLS is to do.
    modes: &'static [(&'static str, Mode)],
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
        "passfile",
        "application_name",
        "options",
    ],
    modes: &[
        ("disable", Mode::Disable),
        ("allow", Mode::Allow),
        ("prefer", Mode::Prefer),
        ("require", Mode::Require),
        ("verify-ca", Mode::VerifyCa),
        ("verify-full", Mode::VerifyFull),
    ],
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
        "tls-sni-servername",
        "socket",
        "timezone",
        "time-zone",
    ],
    modes: &[
        ("disabled", Mode::Disable),
        ("preferred", Mode::Prefer),
        ("required", Mode::Require),
        ("verify_ca", Mode::VerifyCa),
        ("verify_identity", Mode::VerifyFull),
    ],
    other_mode: "ssl-mode must be one of DISABLED, PREFERRED, REQUIRED, VERIFY_CA, VERIFY_IDENTITY",
};

/// The parameters that name a CA, in URLs of both databases.
const CA_PARAMETERS: &[&str] = &["sslrootcert", "ssl-root-cert", "sslca", "ssl-ca"];
/// The parameters that name a client certificate.
const CERT_PARAMETERS: &[&str] = &["sslcert", "ssl-cert"];
/// The parameters that say what TLS is to do.
const MODE: &[&str] = &["sslmode", "ssl-mode"];

const MULTIPLE_HOSTS: &str = "multiple hosts are not supported. Use a proxy, or a DNS name that always points to the primary";
const REVOCATION_LIST: &str = "a certificate revocation list (~/.postgresql/root.crl) is not supported. Remove it, or \
    connect through a local TLS proxy";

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

/// A valid URL, and the verification that it asks for.
struct Request {
    /// It has only parameters that are known here.
    url: Url,
    mode: Mode,
    /// The file with the server's CA.
    ca: Option<PathBuf>,
}

impl Request {
    /// Reads a URL. The variables and files of libpq complete that of a PostgreSQL.
    fn parse(dialect: Dialect, text: &str) -> Result<Self, InvalidUrl> {
        if dialect == Dialect::MySql {
            return MYSQL.read(text);
        }
        let mut request = POSTGRES.read(&with_libpq_variables(text, |it| env::var(it).ok()))?;
        let url = &request.url;
        if has_socket(url) {
            if value(url, &["hostaddr"]).is_some() {
                let reason = "hostaddr (PGHOSTADDR) cannot be combined with a socket. Remove one";
                return Err(POSTGRES.malformed(reason));
            }
            // No other process can listen there, and Postgres speaks no TLS there.
            request.mode = Mode::Disable;
        } else if value(url, CA_PARAMETERS).is_some_and(|it| it == "system") {
            (request.mode, request.ca) = (Mode::VerifyFull, None);
        } else {
            request.ca = request.ca.or_else(|| libpq_file("root.crt"));
        }
        if request.trust() == Trust::File && libpq_file("root.crl").is_some() {
            return Err(InvalidUrl(Problem::Unsupported(UnsupportedProtection(REVOCATION_LIST))));
        }
        Ok(request)
    }

    fn trust(&self) -> Trust {
        match self.ca {
            Some(_) if self.mode >= Mode::Require => Trust::File,
            None if self.mode >= Mode::VerifyCa => Trust::System,
            _ => Trust::Unverified,
        }
    }

    fn enforced_mode(&self) -> Mode {
        self.mode.enforced(self.ca.is_some(), has_system_cas)
    }

    fn postgres(&self) -> Result<PgConnectOptions, sqlx::Error> {
        let mut url = without(&self.url, &["passfile"]);
        // Keeps sqlx from reading the password file.
        url.query_pairs_mut().append_pair("password", "");
        let mut target = apply_defaults(PgConnectOptions::from_url(&url)?, &url);
        if let Some(host) = strip_brackets(target.get_host()) {
            target = target.host(&host);
        }
        target = match &self.ca {
            Some(ca) => target.ssl_root_cert(ca),
            // No CAs but those of the system.
            None => target.ssl_root_cert_from_pem(Vec::new()),
        };
        let password = given_password(&self.url)
            .or_else(|| password_file::password(&target, exact_value(&self.url, &["passfile"])));
        let mode = match self.enforced_mode() {
            Mode::Disable => PgSslMode::Disable,
            Mode::Allow => PgSslMode::Allow,
            Mode::Prefer => PgSslMode::Prefer,
            Mode::Require => PgSslMode::Require,
            Mode::VerifyCa => PgSslMode::VerifyCa,
            Mode::VerifyFull => PgSslMode::VerifyFull,
        };
        // A pooler may refuse a setting that it does not know, and no number here has a fraction.
        Ok(target.password(&password.unwrap_or_default()).ssl_mode(mode).extra_float_digits(None))
    }

    fn mysql(&self) -> Result<MySqlConnectOptions, sqlx::Error> {
        let mut target = MySqlConnectOptions::from_url(&self.url)?;
        if let Some(host) = strip_brackets(target.get_host()) {
            target = target.host(&host);
        }
        let mode = match self.enforced_mode() {
            Mode::Disable => MySqlSslMode::Disabled,
            Mode::Allow | Mode::Prefer => MySqlSslMode::Preferred,
            Mode::Require => MySqlSslMode::Required,
            Mode::VerifyCa => MySqlSslMode::VerifyCa,
            Mode::VerifyFull => MySqlSslMode::VerifyIdentity,
        };
        // Each session sets its `sql_mode` itself, and some servers refuse these.
        Ok(target.ssl_mode(mode).pipes_as_concat(false).no_engine_substitution(false))
    }
}

/// The CAs with which this URL verifies its server. `None` if it is invalid. Internal to Locklab.
#[must_use]
pub fn trust(dialect: Dialect, text: &str) -> Option<Trust> {
    Request::parse(dialect, text).ok().map(|it| it.trust())
}

impl Target {
    pub(super) fn parse(dialect: Dialect, text: &str) -> Result<Self, InvalidUrl> {
        let request = Request::parse(dialect, text)?;
        // An error of sqlx repeats what it is about.
        let invalid = |syntax: UrlSyntax| syntax.malformed("invalid user, password or parameter");
        // sqlx logs every statement, and warns of slow ones. Here, these only wait for a lock,
        // which is normal.
        Ok(match dialect {
            Dialect::Postgres => {
                let target = request.postgres().map_err(|_| invalid(POSTGRES))?;
                Self::Postgres(Box::new(target.disable_statement_logging()))
            }
            Dialect::MySql => {
                let target = request.mysql().map_err(|_| invalid(MYSQL))?;
                Self::MySql(Box::new(target.disable_statement_logging()))
            }
        })
    }

    /// A copy that reads the TLS files again, which may have been renewed. sqlx keeps what it has
    /// read until a TLS option is set.
    pub(super) fn reloaded(&self) -> Self {
        match self.clone() {
            Self::Postgres(it) => {
                let mode = it.get_ssl_mode();
                Self::Postgres(Box::new(it.ssl_mode(mode)))
            }
            Self::MySql(it) => {
                let mode = it.get_ssl_mode();
                Self::MySql(Box::new(it.ssl_mode(mode)))
            }
        }
    }

    /// Whether the server's certificate must be valid for its host name.
    pub(super) fn verifies_host(&self) -> bool {
        match self {
            Self::Postgres(it) => matches!(it.get_ssl_mode(), PgSslMode::VerifyFull),
            Self::MySql(it) => matches!(it.get_ssl_mode(), MySqlSslMode::VerifyIdentity),
        }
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
        Target::MySql(it) if it.get_socket().is_some() => return Err(NoTcpUrl::UnixSocket),
        _ if target.verifies_host() => return Err(NoTcpUrl::HostCheck),
        Target::Postgres(it) => {
            // A password file is searched by address, so its password moves into the URL.
            let login = it.clone().host("localhost").username("user").to_url_lossy();
            let host = value(&given, &["hostaddr"]).unwrap_or_else(|| it.get_host().to_owned());
            (host, it.get_port(), login.password().map(str::to_owned))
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
    fn read(&self, text: &str) -> Result<Request, InvalidUrl> {
        let place = text.split_once("://").map_or(text, |(_, rest)| rest);
        let place = place.split(['/', '?']).next().unwrap_or_default();
        if place.rsplit('@').next().is_some_and(|hosts| hosts.contains(',')) {
            return Err(self.malformed(MULTIPLE_HOSTS));
        }
        let mut url = Url::parse(text).map_err(|_| self.malformed("invalid URL syntax"))?;
        if !self.schemes.contains(&url.scheme()) {
            return Err(self.malformed("unsupported scheme"));
        }
        if ["host", "hostaddr"]
            .iter()
            .filter_map(|it| value(&url, &[it]))
            .any(|it| it.contains(','))
        {
            return Err(self.malformed(MULTIPLE_HOSTS));
        }
        let ca = exact_value(&url, CA_PARAMETERS).map(PathBuf::from);
        let mut mode = match value(&url, MODE) {
            Some(mode) => {
                let found = self.modes.iter().find(|(name, _)| *name == mode);
                found.ok_or_else(|| self.malformed(self.other_mode))?.1
            }
            // The default would fall back to no encryption.
            None if ca.is_some() || value(&url, CERT_PARAMETERS).is_some() => Mode::Require,
            None => Mode::Prefer,
        };
        if self.schemes == POSTGRES.schemes
            && let Some(binding) = value(&url, &["channel_binding"])
        {
            url = without(&url, &["channel_binding"]);
            // This client has no channel binding. But that is to keep out impostors, and so does
            // the name in a certificate.
            if !["disable", "prefer"].contains(&&*binding) {
                mode = Mode::VerifyFull;
            }
        }
        let security = match mode {
            Mode::Disable | Mode::Allow | Mode::Prefer => Security::None,
            Mode::Require | Mode::VerifyCa => Security::Encrypted,
            Mode::VerifyFull => Security::Verified,
        };
        let url = retain_known_params(url, self.parameters, security)
            .map_err(|error| InvalidUrl(Problem::Unsupported(error)))?;
        Ok(Request { url, mode, ca })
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

/// The last value in the URL under one of these names. As in libpq, an empty one counts as missing.
fn exact_value(url: &Url, names: &[&str]) -> Option<String> {
    let found = url.query_pairs().filter(|(name, _)| names.contains(&&**name)).last();
    found.map(|(_, value)| value.into_owned()).filter(|it| !it.is_empty())
}

/// Like [`exact_value`], in lower case.
fn value(url: &Url, names: &[&str]) -> Option<String> {
    exact_value(url, names).map(|it| it.to_lowercase())
}

/// The password of a PostgreSQL URL, or else that of PGPASSWORD.
fn given_password(url: &Url) -> Option<String> {
    let in_login = || Some(percent_decode_str(url.password()?).decode_utf8().ok()?.into_owned());
    let variable = || env::var("PGPASSWORD").ok().filter(|it| !it.is_empty());
    exact_value(url, &["password"]).or_else(in_login).or_else(variable)
}

/// Fills what the URL does not say with the defaults of libpq, where those of sqlx differ.
fn apply_defaults(mut target: PgConnectOptions, url: &Url) -> PgConnectOptions {
    let has_parameter = |names: &[&str]| value(url, names).is_some();
    let has_host = url.host_str().is_some_and(|host| !host.is_empty());
    if !has_host && !has_parameter(&["host"]) {
        target = target.host(value(url, &["hostaddr"]).as_deref().unwrap_or("localhost"));
    }
    if target.get_database().is_none() {
        let user = target.get_username().to_owned();
        target = target.database(&user);
    }
    if !has_parameter(&["application_name"]) {
        target = target.application_name("locklab");
    }
    target
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dialect(url: &str) -> Dialect {
        if url.starts_with("mysql") { Dialect::MySql } else { Dialect::Postgres }
    }

    fn parse(url: &str) -> Result<Target, InvalidUrl> {
        Target::parse(dialect(url), url)
    }

    #[test]
    fn tls_modes_match_other_clients() {
        use Mode::{Disable, Prefer, Require, VerifyFull};
        for (url, mode) in [
            ("postgres://h/d", Prefer),
            ("postgres://h/d?sslmode=REQUIRE", Require),
            ("postgres://h/d?ssl=true", Require),
            ("postgres://h/d?sslmode=require&channel_binding=require", VerifyFull),
            ("postgres://h/d?sslmode=require&sslrootcert=system", VerifyFull),
            ("postgres:///d?host=/run/postgresql&sslmode=require", Disable),
            ("postgres://h/d?sslrootcert=a", Require),
            ("postgres://h/d?sslrootcert=a&sslmode=prefer", Prefer),
            ("postgres://h/d?sslcert=a", Require),
            ("mysql://h/d?ssl-cert=a", Require),
            ("mysql://h/d", Prefer),
            ("mysql://h/d?ssl-mode=REQUIRED&useSSL=true", Require),
            ("mysql://h/d?ssl-ca=a", Require),
            ("mysql://h/d?ssl-ca=a&ssl-mode=DISABLED", Disable),
        ] {
            assert_eq!(Request::parse(dialect(url), url).unwrap().mode, mode, "{url}");
        }
    }

    #[test]
    fn valid_libpq_urls_are_read() {
        let socket = "postgres://u:p%40+&=@:7/d?host=/run/x";
        let Target::Postgres(target) = parse(socket).unwrap() else { unreachable!() };
        let password = given_password(&Request::parse(Dialect::Postgres, socket).unwrap().url);
        assert_eq!((target.get_username(), target.get_port()), ("u", 7));
        assert_eq!(password.as_deref(), Some("p@+&="));
        for url in [
            "postgres://h/d?hostaddr=::1&sslmode=verify-full",
            "postgres://h/d?ssl_min_protocol_version=TLSv1.2&sslsni=1&sslnegotiation=postgres",
            "postgres://h/d?target_session_attrs=read-write&krbsrvname=postgres&passfile=/nowhere",
        ] {
            parse(url).unwrap();
        }
    }

    #[test]
    fn a_setting_that_would_change_the_server_is_named() {
        for (url, named) in [
            ("postgres://u:p@h1:1,h2:2/d", "multiple hosts"),
            ("postgres:///d?host=h1,h2", "multiple hosts"),
            ("postgres:///d?host=/run/x&hostaddr=::1", "PGHOSTADDR"),
            ("postgres://h/d?sslmode=require&service=shop", "PGSERVICE"),
            ("postgres://h/d?target_session_attrs=standby", "target_session_attrs"),
            ("mysql://h/d?unix_socket=/run/x", "socket="),
        ] {
            let error = parse(url).unwrap_err().to_string();
            assert!(error.contains(named), "{url}: {error}");
        }
    }

    #[test]
    fn unknown_parameters_are_dropped() {
        let read = |url| POSTGRES.read(url).unwrap().url.to_string();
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
