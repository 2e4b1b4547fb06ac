//! The settings that ask for encryption, or for a proof of the server's identity. The proxies can
//! give neither, so with one of them, nothing connects to `--db-server`.

use url::Url;

use crate::app::model::statement::dialect::Dialect;

/// Drivers name these options in many ways, such as `sslmode`, `useSSL` and `tls`.
const STEMS: [&str; 10] =
    ["ssl", "tls", "encrypt", "secure", "cert", "channelbinding", "auth", "gss", "peer", "service"];
/// The values with which such an option allows a plain connection.
const PLAIN: [&str; 12] = [
    "",
    "0",
    "allow",
    "disable",
    "disabled",
    "false",
    "no",
    "none",
    "off",
    "postgres",
    "prefer",
    "preferred",
];
/// The variables of libpq, each of which stands for an option that the URL omits. A service's file
/// may have any option.
const VARIABLES: [&str; 10] = [
    "PGSSLMODE",
    "PGREQUIRESSL",
    "PGSSLNEGOTIATION",
    "PGSSLROOTCERT",
    "PGSSLCERT",
    "PGSSLCERTMODE",
    "PGCHANNELBINDING",
    "PGREQUIREAUTH",
    "PGGSSENCMODE",
    "PGSERVICE",
];

/// The first such setting, without its value, and how to lift it.
pub(super) fn unmet(
    url: &Url,
    dialect: Dialect,
    variable: impl Fn(&str) -> Option<String>,
) -> Option<(String, String)> {
    let asks = |name: &str, value: &str| {
        let value = value.trim().to_lowercase();
        // For `require_auth`, even `none` restricts the server's methods.
        STEMS.iter().any(|stem| normalized(name).contains(stem))
            && (!PLAIN.contains(&&*value) || normalized(name).contains("auth") && value == "none")
    };
    if let Some((name, _)) = url.query_pairs().find(|(name, value)| asks(name, value)) {
        return Some((format!("`{name}` in the URL"), "remove that option".to_owned()));
    }
    let has = |option: &str| url.query_pairs().any(|(name, _)| normalized(&name) == option);
    let is_overridden = |name: &str| {
        let option = normalized(&name["PG".len()..]);
        has(&option) || has("sslmode") && (option.contains("ssl") || option == "service")
    };
    let is_unmet =
        |name: &&str| variable(name).is_some_and(|it| asks(name, &it)) && !is_overridden(name);
    let name = VARIABLES.into_iter().filter(|_| dialect == Dialect::Postgres).find(is_unmet)?;
    let alternative = if name.contains("SSL") { ", or add sslmode=disable to the URL" } else { "" };
    Some((format!("the variable {name}"), format!("unset it{alternative}")))
}

fn normalized(name: &str) -> String {
    name.to_lowercase().replace(['-', '_'], "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_url_and_then_the_variables_of_libpq_decide() {
        for (options, variable, expected) in [
            ("", "=", None),
            ("sslmode=prefer&application_name=tls&useSSL=false", "=", None),
            ("sslmode=disable&sslmode=verify-full", "=", Some("sslmode")),
            ("ssl=true", "=", Some("ssl")),
            ("sslrootcert=ca.pem", "=", Some("sslrootcert")),
            ("channel_binding=require", "=", Some("channel_binding")),
            ("require_auth=none", "=", Some("require_auth")),
            ("gssencmode=require", "=", Some("gssencmode")),
            ("", "PGSSLMODE=prefer", None),
            ("", "PGSSLMODE=require", Some("PGSSLMODE")),
            ("", "PGREQUIRESSL=1", Some("PGREQUIRESSL")),
            ("sslmode=disable", "PGSSLMODE=require", None),
            ("sslmode=disable", "PGSSLROOTCERT=system", None),
            ("sslmode=disable", "PGREQUIREAUTH=scram-sha-256", Some("PGREQUIREAUTH")),
            ("channel_binding=disable", "PGCHANNELBINDING=require", None),
        ] {
            let url = Url::parse(&format!("postgres://user@127.0.0.1?{options}")).unwrap();
            let (name, value) = variable.split_once('=').unwrap();
            let found = unmet(&url, Dialect::Postgres, |it| (it == name).then(|| value.to_owned()));
            let found = found
                .as_ref()
                .map(|(text, _)| text.split(['`', ' ']).find(|it| Some(*it) == expected));
            assert_eq!(found, expected.map(Some), "{options} {variable}");
        }
    }
}
