//! Validates the query parameters of connection URLs. Values may be passwords, so they are never
//! shown.

use url::Url;

/// A setting asks for encryption or authentication that this client cannot give. To ignore it could
/// send a password in clear, or to an impostor.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct UnsupportedProtection(pub(super) &'static str);

/// Parts of the names by which other clients ask for a protection, and the error for each. The
/// first match counts. Case, `_` and `-` differ between clients, and are ignored in names.
const PROTECTIONS: [(&[&str], &str); 9] = [
    (
        &["requireauth"],
        "require_auth (PGREQUIREAUTH) is not supported. Remove it, and use sslmode=verify-full to \
         verify the server",
    ),
    (
        &["gssencmode"],
        "GSSAPI encryption (gssencmode, PGGSSENCMODE) is not supported. Set gssencmode=disable, and \
         use sslmode=verify-full",
    ),
    (
        &["requirepeer"],
        "requirepeer (PGREQUIREPEER) is not supported. Remove it, and restrict access to the \
         socket's directory",
    ),
    (
        &["sslcrl", "sslminprotocol", "sslcertmode"],
        "sslcrl, sslcrldir, sslcertmode and ssl_min_protocol_version (PGSSLCRL, PGSSLCRLDIR, \
         PGSSLCERTMODE, PGSSLMINPROTOCOLVERSION) are not supported. Remove them, or connect through \
         a local TLS proxy",
    ),
    (
        &["service"],
        "a connection service (service, PGSERVICE) is not supported, and may require TLS. Remove \
         it, or put the service's sslmode in the URL",
    ),
    (
        &["publickeypath", "publickeyfile"],
        "a file with the server's RSA key is not supported. Remove that parameter, and use \
         ssl-mode=VERIFY_IDENTITY",
    ),
    (&["channelbinding"], "write channel binding as channel_binding=require"),
    (
        &["ssl", "tls", "encrypt", "secure", "cert"],
        "the URL has an unknown TLS parameter. Replace it with one that docs/servers.md lists",
    ),
    (
        &["auth", "pass", "pwd", "username", "krb", "gss"],
        "the URL has an unknown authentication parameter. Remove it, and put user:password@ before \
         the host",
    ),
];
/// Values with which such a parameter requires nothing.
const OPTIONAL: [&str; 9] =
    ["disable", "disabled", "allow", "prefer", "preferred", "false", "no", "off", "0"];

/// The error for an unknown parameter, if it asks for a protection.
fn protection(name: &str, value: &str) -> Option<&'static str> {
    let name = name.to_lowercase().replace(['_', '-'], "");
    // Not a part of a name, because of `tcp_user_timeout`.
    let name = if name == "user" { "username" } else { &name };
    let is_optional = match value {
        // Without a value, these two are switches.
        "" => !["ssl", "tls"].contains(&name),
        value => OPTIONAL.contains(&&*value.to_lowercase()),
    };
    let found = PROTECTIONS.iter().find(|(parts, _)| parts.iter().any(|it| name.contains(it)));
    found.filter(|_| !is_optional).map(|(_, error)| *error)
}

/// Removes the parameters that are not known here: people use URLs that were made for other
/// clients.
///
/// # Errors
/// Such a parameter asks for encryption or authentication.
pub(super) fn retain_known_params(
    mut url: Url,
    known: &[&str],
) -> Result<Url, UnsupportedProtection> {
    let all = url.query_pairs().into_owned();
    // A parameter with several values names one of them in brackets: `options[search_path]`.
    let bare = |name: &str| name.split('[').next().is_some_and(|name| known.contains(&name));
    let (kept, others): (Vec<_>, Vec<_>) = all.partition(|(name, _)| bare(name));
    if let Some(error) = others.iter().find_map(|(name, value)| protection(name, value)) {
        return Err(UnsupportedProtection(error));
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
    fn only_a_required_protection_is_an_error() {
        for (name, value, error) in [
            ("require_auth", "scram-sha-256", Some("require_auth")),
            ("requireAuth", "md5", Some("require_auth")),
            ("require_auth", "", None),
            ("gssEncMode", "require", Some("gssencmode")),
            ("gssencmode", "disable", None),
            ("gssencmode", "prefer", None),
            ("requirepeer", "postgres", Some("requirepeer")),
            ("server_public_key_path", "/key.pem", Some("RSA key")),
            ("serverRSAPublicKeyFile", "/key.pem", Some("RSA key")),
            ("channelBinding", "require", Some("channel_binding")),
            ("tls", "", Some("TLS")),
            ("useSSL", "true", Some("TLS")),
            ("useSSL", "false", None),
            ("encrypt", "true", Some("TLS")),
            ("require_secure_transport", "ON", Some("TLS")),
            ("user", "shop", Some("authentication")),
            ("password", "hunter2", Some("authentication")),
            ("schema", "shop", None),
            ("tcp_user_timeout", "5", None),
            ("allowPublicKeyRetrieval", "true", None),
        ] {
            match (protection(name, value), error) {
                (Some(found), Some(error)) => assert!(found.contains(error), "{name}: {found}"),
                (found, error) => assert_eq!(found, error, "{name}={value}"),
            }
        }
    }
}
