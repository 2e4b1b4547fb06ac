//! Completes a PostgreSQL URL from the environment variables of libpq, as `psql` does.

use url::Url;

/// A variable, and the URL parameters that outrank it. It is added as the first of them.
type Variable = (&'static str, &'static [&'static str]);

const HOST: Variable = ("PGHOST", &["host"]);
const PORT: Variable = ("PGPORT", &["port"]);
const MODE: Variable = ("PGSSLMODE", &["sslmode", "ssl-mode"]);
/// Those that apply whatever the host and the mode are.
const OTHERS: [Variable; 8] = [
    ("PGHOSTADDR", &["hostaddr"]),
    ("PGOPTIONS", &["options"]),
    ("PGSERVICE", &["service"]),
    ("PGTARGETSESSIONATTRS", &["target_session_attrs"]),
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

/// `url` with the settings for its server, encryption and authentication that it omits and
/// `variable` has. The login's variables are read later. A setting that this client cannot honour
/// is added too, so that the URL is rejected. Internal to Locklab.
pub fn with_libpq_variables(url: &str, variable: impl Fn(&str) -> Option<String>) -> String {
    let Some(given) = parse(url) else { return url.to_owned() };
    let variable = |name: &str| variable(name).filter(|it| !it.is_empty());
    let mut complete = given.clone();
    let mut fill = |(name, parameters): Variable, value: Option<String>| {
        // `options[search_path]` is sqlx's form of `options`.
        let is_named = |name: &str| parameters.iter().any(|it| name.split('[').next() == Some(it));
        let is_given = complete.query_pairs().any(|(name, _)| is_named(&name));
        if let Some(value) = value.or_else(|| variable(name)).filter(|_| !is_given) {
            complete.query_pairs_mut().append_pair(parameters[0], &value);
        }
    };
    if given.host_str().is_none_or(str::is_empty) {
        fill(HOST, None);
    }
    if given.port().is_none() {
        fill(PORT, None);
    }
    let own_mode = given.query_pairs().filter(|(it, _)| MODE.1.contains(&&**it)).last();
    let require = |is_required: bool| is_required.then(|| "require".to_owned());
    let is_switch =
        |name: &str, value: &str| matches!((name, value), ("ssl", "true") | ("requiressl", "1"));
    let mode = (own_mode.map(|(_, it)| it.into()))
        .or_else(|| require(given.query_pairs().any(|(name, value)| is_switch(&name, &value))))
        .or_else(|| variable(MODE.0))
        .or_else(|| require(variable("PGREQUIRESSL").is_some_and(|it| it == "1")));
    if mode.as_deref().is_none_or(|it| !it.eq_ignore_ascii_case("disable")) {
        TLS.into_iter().for_each(|it| fill(it, None));
    }
    fill(MODE, mode);
    OTHERS.into_iter().for_each(|it| fill(it, None));
    if Url::parse(url).is_ok_and(|it| it == complete) { url.to_owned() } else { complete.into() }
}

/// libpq also takes a login or a port without a host, which a standard URL cannot have. They become
/// parameters.
fn parse(text: &str) -> Option<Url> {
    match Url::parse(text) {
        Err(url::ParseError::EmptyHost) => {}
        other => return other.ok(),
    }
    let (scheme, rest) = text.split_once("://")?;
    let (authority, rest) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let (login, port) = authority.rsplit_once('@').unwrap_or(("", authority));
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    let mut url = Url::parse(&format!("{scheme}://{rest}")).ok()?;
    let moved = [("user", user), ("password", password), ("port", port.trim_prefix(':'))];
    let moved = moved.into_iter().filter(|(_, value)| !value.is_empty());
    // The values are percent-encoded already, except for what is special only in a query.
    let moved =
        moved.map(|(name, it)| format!("{name}={}", it.replace('+', "%2B").replace('&', "%26")));
    let query = Vec::from_iter(moved.chain(url.query().map(str::to_owned))).join("&");
    url.set_query(Some(&query));
    Some(url)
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
            ("postgres://h:1/d", "PGSSLMODE= PGHOST=a PGPORT=2", ""),
            ("postgres://h:1/d", "PGOPTIONS=x PGHOSTADDR=b", "?hostaddr=b&options=x"),
            ("postgres://h:1/d?options[a]=b", "PGOPTIONS=x", ""),
            ("postgres://h:1/d?ssl=true", "PGSSLMODE=disable", "&sslmode=require"),
            ("postgres://h:1/d", "PGSSLROOTCERT=ca", "?sslrootcert=ca"),
            ("postgres://h:1/d", "PGSERVICE=shop", "?service=shop"),
            ("postgres://h:1/d?ssl-mode=require", "PGSSLMODE=disable PGSERVICE=a", "&service=a"),
            ("postgres://h:1/d?sslmode=disable", "PGSSLMODE=require PGSSLROOTCERT=system", ""),
            ("postgres://h:1/d?sslmode=disable", "PGREQUIREAUTH=md5", "&require_auth=md5"),
            ("postgres://h:1/d?channel_binding=prefer", "PGCHANNELBINDING=require", ""),
            ("postgres:///d", "PGHOST=a PGHOSTADDR=b PGPORT=2", "?host=a&port=2&hostaddr=b"),
        ] {
            let variable = |name: &str| {
                let mut all = variables.split(' ').filter_map(|it| it.split_once('='));
                all.find(|(it, _)| *it == name).map(|(_, value)| value.to_owned())
            };
            assert_eq!(with_libpq_variables(url, variable), format!("{url}{added}"), "{variables}");
        }
    }
}
