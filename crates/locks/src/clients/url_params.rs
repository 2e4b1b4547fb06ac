//! Validates the query parameters of connection URLs. Values may be passwords, so they are never
//! shown.

use url::Url;

/// A setting asks for encryption or authentication that this client cannot give. To ignore it could
/// send a password in clear, or to an impostor.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct UnsupportedProtection(pub(super) &'static str);

/// What the rest of a URL guarantees of its connections.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Security {
    None,
    Encrypted,
    /// The server's certificate is checked, with its host name.
    Verified,
}

const ON: &[&str] = &["true", "yes", "on", "1", ""];
const ANY: &[&str] = &[];

/// Settings of other clients that need no support: their names, their values, and the security with
/// which a connection meets them.
const MET: [(&[&str], &[&str], Security); 7] = [
    (&["ssl", "tls", "usessl", "requiressl"], ON, Security::Encrypted),
    (
        &["sslcheckhostname", "sslverifycert", "sslverifyidentity", "verifyservercertificate"],
        ON,
        Security::Verified,
    ),
    (
        &["sslcertreqs"],
        &["required", "cert_required", "optional", "cert_optional"],
        Security::Verified,
    ),
    (&["sslcertreqs"], &["none", "cert_none"], Security::None),
    // rustls speaks nothing older than TLS 1.2.
    (&["sslminprotocolversion"], &["tlsv1", "tlsv1.1", "tlsv1.2"], Security::None),
    // A server that takes no writes is never used.
    (&["targetsessionattrs"], &["any", "read-write", "primary", "prefer-standby"], Security::None),
    // These ask for no protection.
    (
        &[
            "sslmaxprotocolversion",
            "sslnegotiation",
            "sslsni",
            "sslcompression",
            "krbsrvname",
            "gsslib",
        ],
        ANY,
        Security::None,
    ),
];

/// Parts of the names by which other clients ask for a protection or for another server, and the
/// error for each. The first match counts.
const PROTECTIONS: [(&[&str], &str); 14] = [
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
        "a connection service (service, PGSERVICE) is not supported. Remove it, and put the \
         service's settings in the URL",
    ),
    (
        &["targetsessionattrs"],
        "target_session_attrs (PGTARGETSESSIONATTRS) must allow a primary, because Locklab writes",
    ),
    (&["unixsocket", "socketpath"], "write unix_socket or socketPath as socket="),
    (
        &["sslcertreqs", "sslcheckhostname", "sslverify", "verifyservercertificate"],
        "ssl_cert_reqs, ssl_check_hostname and similar parameters need a URL that verifies the \
         server. Use rediss://, sslmode=verify-full or ssl-mode=VERIFY_IDENTITY",
    ),
    (
        &["sslcacerts", "sslcertfile", "sslkeyfile"],
        "ssl_ca_certs, ssl_certfile and ssl_keyfile are not supported. Set REDIS_TLS_CA, \
         REDIS_TLS_CERT and REDIS_TLS_KEY instead",
    ),
    (&["sslpassword"], "an encrypted key (sslpassword) is not supported. Decrypt the key"),
    (
        &["publickeypath", "publickeyfile"],
        "a file with the server's RSA key is not supported. Remove that parameter, and use \
         ssl-mode=VERIFY_IDENTITY",
    ),
    (&["channelbinding"], "write channel binding as channel_binding=require"),
    (
        &["ssl", "tls", "encrypt", "secure", "cert"],
        "the URL has an unknown TLS parameter, such as ssl, tls or useSSL. Use rediss://, sslmode or \
         ssl-mode, as docs/servers.md describes",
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

/// Case, `_` and `-` differ between clients.
fn normalized(name: &str) -> String {
    name.to_lowercase().replace(['_', '-'], "")
}

fn is_met(name: &str, value: &str, security: Security) -> bool {
    let name = normalized(name);
    let value = value.to_lowercase();
    MET.iter().any(|(names, values, needed)| {
        let is_value = *values == ANY || values.contains(&&*value);
        names.contains(&&*name) && is_value && security >= *needed
    })
}

/// The error for an unknown parameter, if it asks for a protection.
fn protection(name: &str, value: &str) -> Option<&'static str> {
    let name = normalized(name);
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
/// Such a parameter asks for another server, for authentication, or for more than `security`.
pub(super) fn retain_known_params(
    mut url: Url,
    known: &[&str],
    security: Security,
) -> Result<Url, UnsupportedProtection> {
    let all = url.query_pairs().into_owned();
    // A parameter with several values names one of them in brackets: `options[search_path]`.
    let bare = |name: &str| name.split('[').next().is_some_and(|name| known.contains(&name));
    let (kept, others): (Vec<_>, Vec<_>) = all.partition(|(name, _)| bare(name));
    let unmet = || others.iter().filter(|(name, value)| !is_met(name, value, security));
    if let Some(error) = unmet().find_map(|(name, value)| protection(name, value)) {
        return Err(UnsupportedProtection(error));
    }
    if let ignored @ 1.. = unmet().count() {
        tracing::warn!(scheme = url.scheme(), ignored, ?known, "ignoring unknown URL parameters");
    }
    if !others.is_empty() {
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
    fn a_parameter_is_accepted_from_the_security_that_meets_it() {
        for (query, least) in [
            ("ssl=true", Some(Security::Encrypted)),
            ("useSSL=TRUE", Some(Security::Encrypted)),
            ("ssl_cert_reqs=required", Some(Security::Verified)),
            ("ssl_cert_reqs=CERT_REQUIRED&ssl_check_hostname=True", Some(Security::Verified)),
            ("ssl_cert_reqs=none", Some(Security::None)),
            ("ssl_min_protocol_version=TLSv1.2", Some(Security::None)),
            ("ssl_min_protocol_version=TLSv1.3", None),
            ("ssl_ca_certs=ca.pem", None),
        ] {
            let url = Url::parse(&format!("x://h?{query}")).unwrap();
            let accepts = |it: &Security| retain_known_params(url.clone(), &[], *it).is_ok();
            let levels = [Security::None, Security::Encrypted, Security::Verified];
            assert_eq!(levels.into_iter().find(accepts), least, "{query}");
        }
    }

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
