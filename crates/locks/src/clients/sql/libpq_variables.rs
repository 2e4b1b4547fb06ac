//! Completes a PostgreSQL URL from the environment variables of libpq, as `psql` does.

use url::Url;

/// A variable, and the URL parameters that outrank it. It is added as the first of them.
type Variable = (&'static str, &'static [&'static str]);

const HOST: [Variable; 2] = [("PGHOST", &["host"]), ("PGHOSTADDR", &["hostaddr", "host"])];
const PORT: Variable = ("PGPORT", &["port"]);
const MODE: Variable = ("PGSSLMODE", &["sslmode", "ssl-mode"]);
const AUTHENTICATION: [Variable; 4] = [
    ("PGCHANNELBINDING", &["channel_binding"]),
    ("PGREQUIREAUTH", &["require_auth"]),
    ("PGGSSENCMODE", &["gssencmode"]),
    ("PGREQUIREPEER", &["requirepeer"]),
];
/// Those that have no effect under `sslmode=disable`.
const TLS: [Variable; 7] = [
    ("PGSSLROOTCERT", &["sslrootcert", "ssl-root-cert", "ssl-ca"]),
    ("PGSSLCERT", &["sslcert", "ssl-cert"]),
    ("PGSSLKEY", &["sslkey", "ssl-key"]),
    ("PGSSLCRL", &["sslcrl"]),
    ("PGSSLCRLDIR", &["sslcrldir"]),
    ("PGSSLCERTMODE", &["sslcertmode"]),
    ("PGSSLMINPROTOCOLVERSION", &["ssl_min_protocol_version"]),
];

/// `url` with the server's address, and the settings for encryption and authentication, that it
/// omits and `variable` has. sqlx adds the user, the password and the database. A setting that this
/// client cannot honour is added too, so that the URL is rejected. Internal to Locklab.
pub fn with_libpq_variables(url: &str, variable: impl Fn(&str) -> Option<String>) -> String {
    let Ok(given) = Url::parse(url) else { return url.to_owned() };
    let variable = |name: &str| variable(name).filter(|it| !it.is_empty() && !is_met(name, it));
    let mut complete = given.clone();
    let mut fill = |(name, parameters): Variable, value: Option<String>| {
        let is_given = complete.query_pairs().any(|(it, _)| parameters.contains(&&*it));
        if let Some(value) = value.or_else(|| variable(name)).filter(|_| !is_given) {
            complete.query_pairs_mut().append_pair(parameters[0], &value);
        }
    };
    if given.host_str().is_none_or(str::is_empty) {
        HOST.into_iter().for_each(|it| fill(it, None));
    }
    if given.port().is_none() {
        fill(PORT, None);
    }
    let own_mode = given.query_pairs().filter(|(it, _)| MODE.1.contains(&&**it)).last();
    if own_mode.is_none() {
        fill(("PGSERVICE", &["service"]), None);
    }
    let requires_tls = || variable("PGREQUIRESSL").filter(|it| it == "1").map(|_| "require".into());
    let mode = own_mode.map(|(_, it)| it.into()).or_else(|| variable(MODE.0)).or_else(requires_tls);
    if mode.as_deref().is_none_or(|it: &str| !it.eq_ignore_ascii_case("disable")) {
        TLS.into_iter().for_each(|it| fill(it, None));
    }
    fill(MODE, mode);
    AUTHENTICATION.into_iter().for_each(|it| fill(it, None));
    if complete == given { url.to_owned() } else { complete.into() }
}

/// Whether every connection meets this setting: rustls speaks nothing older than TLS 1.2.
fn is_met(name: &str, value: &str) -> bool {
    name == "PGSSLMINPROTOCOLVERSION" && !value.eq_ignore_ascii_case("TLSv1.3")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_fill_what_the_url_omits() {
        for (url, variables, added) in [
            ("postgres://h:1/d", "PGSSLMODE=require", "?sslmode=require"),
            ("postgres://h:1/d", "PGREQUIRESSL=1", "?sslmode=require"),
            ("postgres://h:1/d", "PGREQUIRESSL=1 PGSSLMODE=prefer", "?sslmode=prefer"),
            ("postgres://h:1/d", "PGSSLMODE= PGHOST=a PGPORT=2 PGOPTIONS=x", ""),
            ("postgres://h:1/d", "PGSSLROOTCERT=ca", "?sslrootcert=ca"),
            ("postgres://h:1/d", "PGSSLMINPROTOCOLVERSION=TLSv1.2", ""),
            ("postgres://h:1/d", "PGSERVICE=shop", "?service=shop"),
            ("postgres://h:1/d?ssl-mode=require", "PGSSLMODE=disable PGSERVICE=shop", ""),
            ("postgres://h:1/d?sslmode=disable", "PGSSLMODE=require PGSSLROOTCERT=system", ""),
            ("postgres://h:1/d?sslmode=disable", "PGREQUIREAUTH=md5", "&require_auth=md5"),
            ("postgres://h:1/d?channel_binding=prefer", "PGCHANNELBINDING=require", ""),
            ("postgres:///d", "PGHOST=a PGHOSTADDR=b PGPORT=2", "?host=a&port=2"),
        ] {
            let variable = |name: &str| {
                let mut all = variables.split(' ').filter_map(|it| it.split_once('='));
                all.find(|(it, _)| *it == name).map(|(_, value)| value.to_owned())
            };
            assert_eq!(with_libpq_variables(url, variable), format!("{url}{added}"), "{variables}");
        }
    }
}
