//! Secrets, such as passwords, which are redacted when printed.

use std::{fmt, str::FromStr};

use url::Url;

/// The schemes of multi-host URLs: Sentinel and Redis Cluster.
pub(super) const MULTI_HOST_SCHEMES: [&str; 2] = ["redis+sentinel://", "redis+cluster://"];

/// A text that may hold a password. It is never printed, not even in an error.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(pub(super) String);

impl Secret {
    /// The text itself, which must not be printed.
    #[must_use]
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// Removes the quotes around a URL. Programs that read variables from a file may leave them.
    pub(super) fn unquote(&mut self) {
        for quote in ['"', '\''] {
            let inner = self.0.strip_circumfix(quote, quote);
            if let Some(inner) = inner {
                self.0 = inner.to_owned();
            }
        }
    }

    /// The text of a secret, or an empty text if there is none.
    pub(super) fn text(secret: Option<&Self>) -> String {
        secret.map(|it| it.0.clone()).unwrap_or_default()
    }

    /// The text as a URL that may be printed: without its password, its query and its fragment.
    #[must_use]
    pub fn redacted_url(&self) -> String {
        let several = MULTI_HOST_SCHEMES.iter().find_map(|it| Some((it, self.0.strip_prefix(it)?)));
        if let Some((scheme, rest)) = several {
            // A multi-host address is not a standard URL.
            let rest = rest.split(['?', '#']).next().unwrap_or_default();
            let hosts = rest.rsplit_once('@').map_or(rest, |(_, hosts)| hosts);
            return format!("{scheme}{hosts}");
        }
        let Ok(mut url) = Url::parse(&self.0) else {
            return "(not a URL)".to_owned();
        };
        url.set_query(None);
        url.set_fragment(None);
        let hidden = url.password().is_none() || url.set_password(Some("***")).is_ok();
        if hidden { url.to_string() } else { "(hidden)".to_owned() }
    }
}

impl FromStr for Secret {
    // Every text is accepted here, because clap prints values that it rejects. The code that uses
    // the text checks it.
    type Err = std::convert::Infallible;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        // A secret that was read from a file often ends with that file's last line break.
        Ok(Self(text.trim().to_owned()))
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(…)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn passwords_are_not_printed() {
        let secret: Secret = "redis://user:hunter2@host:6379/1".parse().unwrap();
        assert_eq!(secret.redacted_url(), "redis://user:***@host:6379/1");
        let in_query: Secret = "redis://host/?pass=hunter2#hunter2".parse().unwrap();
        assert_eq!(in_query.redacted_url(), "redis://host/");
        let service: Secret = "redis+sentinel://u:hunter2@a:1,b:2/main?db=1".parse().unwrap();
        assert_eq!(service.redacted_url(), "redis+sentinel://a:1,b:2/main");
        let cluster: Secret = "redis+cluster://u:hunter2@a:1,b:2?tls".parse().unwrap();
        assert_eq!(cluster.redacted_url(), "redis+cluster://a:1,b:2");
        assert!(!format!("{secret:?}").contains("hunter2"));
    }

    #[test]
    fn secrets_are_read_as_files_have_them() {
        let token: Secret = "s3cret\r\n".parse().unwrap();
        assert_eq!(token.expose(), "s3cret");
        for text in ["\"redis://h\"", "'redis://h'", "redis://h\n"] {
            let mut url: Secret = text.parse().unwrap();
            url.unquote();
            assert_eq!(url.expose(), "redis://h");
        }
    }
}
