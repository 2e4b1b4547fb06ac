//! Validates the query parameters of connection URLs. Values may be passwords, so they are never
//! shown.

use url::Url;

/// Parameters of other clients that ask for a protection that this client lacks, and what is then
/// not checked. Case, `_` and `-` differ between clients, and are ignored in names.
const UNSUPPORTED_SECURITY_PARAMS: [(&str, &str); 5] = [
    ("require_auth", "the server may choose any authentication method. Use sslmode=verify-full"),
    ("gssencmode", "GSSAPI does not encrypt the connection. Use sslmode=verify-full"),
    (
        "requirepeer",
        "the owner of the Unix socket is not checked. Restrict access to the socket's directory",
    ),
    (
        "server-public-key-path",
        "any RSA key from the server is trusted. Use ssl-mode=VERIFY_IDENTITY",
    ),
    (
        "serverRSAPublicKeyFile",
        "any RSA key from the server is trusted. Use ssl-mode=VERIFY_IDENTITY",
    ),
];
/// Values with which such a parameter requires nothing.
const OPTIONAL: [&str; 4] = ["", "disable", "allow", "prefer"];

/// The entry of [`UNSUPPORTED_SECURITY_PARAMS`] that a parameter asks for.
fn protection(name: &str, value: &str) -> Option<(&'static str, &'static str)> {
    let plain = |name: &str| name.to_lowercase().replace(['_', '-'], "");
    let found =
        UNSUPPORTED_SECURITY_PARAMS.into_iter().find(|(known, _)| plain(known) == plain(name));
    found.filter(|_| !OPTIONAL.contains(&&*value.to_lowercase()))
}

/// Removes the parameters that are not known here: people use URLs that were made for other
/// clients.
///
/// # Errors
/// A parameter that is not known here is about TLS. To ignore it might leave out what it asks for.
pub(super) fn retain_known_params(mut url: Url, known: &[&str]) -> Result<Url, &'static str> {
    let all = url.query_pairs().into_owned();
    // A parameter with several values names one of them in brackets: `options[search_path]`.
    let bare = |name: &str| name.split('[').next().is_some_and(|name| known.contains(&name));
    let (kept, others): (Vec<_>, Vec<_>) = all.partition(|(name, _)| bare(name));
    let is_about_tls = |(name, _): &(String, String)| {
        let name = name.to_lowercase();
        name.contains("ssl") || name.contains("tls")
    };
    if others.iter().any(is_about_tls) {
        return Err("unknown TLS parameter");
    }
    for (name, effect) in others.iter().filter_map(|(name, value)| protection(name, value)) {
        tracing::warn!(
            target: "locklab::configuration",
            "the URL parameter {name} is not supported, so this protection is off. As a result, \
             {effect}"
        );
    }
    if !others.is_empty() {
        let scheme = url.scheme();
        let ignored = others.len();
        tracing::warn!(scheme, ignored, ?known, "ignoring unknown URL parameters");
        url.set_query(None);
        if !kept.is_empty() {
            url.query_pairs_mut().extend_pairs(kept);
        }
    }
    Ok(url)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_required_protection_is_reported() {
        for (name, value, reported) in [
            ("require_auth", "scram-sha-256", Some("require_auth")),
            ("requireAuth", "md5", Some("require_auth")),
            ("gssEncMode", "require", Some("gssencmode")),
            ("gssencmode", "disable", None),
            ("gssencmode", "prefer", None),
            ("requirepeer", "postgres", Some("requirepeer")),
            ("server_public_key_path", "/key.pem", Some("server-public-key-path")),
            ("schema", "shop", None),
        ] {
            assert_eq!(protection(name, value).map(|(name, _)| name), reported, "{name}={value}");
        }
    }
}
