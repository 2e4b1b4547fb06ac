//! etcd connection options: endpoints, credentials, TLS and the request timeout.

use std::{fs, path::PathBuf};

use percent_encoding::percent_decode_str;
use tokio::time::Duration;
use url::Url;

use self::InvalidEndpoint::Malformed;
use crate::clients::tls::{InvalidFiles, TlsFiles};

/// Endpoints, credentials and request timeout of an etcd cluster.
#[derive(Clone)]
pub struct EtcdOptions {
    /// A URL for each member, and at least one. One of them may name the user, who is the same for
    /// all members.
    pub endpoints: Vec<String>,
    /// A file that holds user:password, which replaces a user in the URLs. The file is read at each
    /// login, so that the password may change.
    pub user_file: Option<PathBuf>,
    /// The files of TLS, for members with `https://`.
    pub tls: TlsFiles,
    /// The longest wait for an answer. This includes the time in which members elect another
    /// leader.
    pub timeout: Duration,
}

/// The members cannot be reached in the way that the options ask for.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum InvalidEndpoint {
    /// The text is not an endpoint. The error does not repeat it, because it may hold a password.
    #[error(
        "expected http://host:port or http://user:password@host:port for each member (https:// for \
         TLS)"
    )]
    Malformed,
    /// An endpoint asks for TLS, but the files of TLS cannot be used.
    #[error("invalid TLS configuration: {0}")]
    Tls(#[from] InvalidFiles),
    /// TLS files or another endpoint ask for TLS, but this endpoint would get the login in clear.
    #[error(
        "a member has an http:// URL, although another member or a TLS file (ETCD_TLS_CA, \
         ETCD_TLS_CERT or ETCD_TLS_KEY) asks for TLS. Use https:// for every member, or for none \
         and unset the files"
    )]
    NotEncrypted,
}

/// The source of the credentials.
pub(super) enum Login {
    Anonymous,
    /// The user and the password, from a URL.
    Inline(String, String),
    /// A file that holds the user and the password.
    File(PathBuf),
}

impl Login {
    /// The user and the password, if there are any.
    ///
    /// # Errors
    /// The file cannot be read, or does not hold user:password. The error says what to do.
    pub(super) fn read(&self) -> Result<Option<(String, String)>, String> {
        match self {
            Self::Anonymous => Ok(None),
            Self::Inline(user, password) => Ok(Some((user.clone(), password.clone()))),
            Self::File(path) => {
                let shown = path.display();
                let text = fs::read_to_string(path).map_err(|error| {
                    format!("cannot read the credentials file {shown}: {error}")
                })?;
                let credentials =
                    text.trim_end().split_once(':').filter(|(user, _)| !user.is_empty());
                let (user, password) = credentials
                    .ok_or_else(|| format!("expected user:password in the file {shown}"))?;
                Ok(Some((user.to_owned(), password.to_owned())))
            }
        }
    }
}

impl EtcdOptions {
    /// Creates options for these endpoints, with a request timeout of 5 s, which allows for a
    /// leader election.
    #[must_use]
    pub fn new(endpoints: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self {
            endpoints: endpoints.into_iter().map(Into::into).collect(),
            user_file: None,
            tls: TlsFiles::default(),
            timeout: Duration::from_secs(5),
        }
    }

    /// Whether the endpoints are valid. Opens no connection.
    #[cfg(fuzzing)]
    #[must_use]
    pub fn are_valid(&self) -> bool {
        self.split().is_ok()
    }

    /// The URLs without the user, and the user.
    pub(super) fn split(&self) -> Result<(Vec<Url>, Login), InvalidEndpoint> {
        if self.endpoints.is_empty() {
            return Err(Malformed);
        }
        let mut endpoints = Vec::new();
        let mut login = Login::Anonymous;
        for endpoint in &self.endpoints {
            let mut url = Url::parse(endpoint).map_err(|_| Malformed)?;
            let is_plain = url.query().is_none() && url.fragment().is_none();
            let is_known = ["http", "https"].contains(&url.scheme());
            if !is_known || url.path() != "/" || !url.has_host() || !is_plain {
                return Err(Malformed);
            }
            let decoded =
                |text| percent_decode_str(text).decode_utf8().map(|text| text.into_owned());
            let user = decoded(url.username()).map_err(|_| Malformed)?;
            let password = decoded(url.password().unwrap_or_default()).map_err(|_| Malformed)?;
            match login {
                _ if user.is_empty() && password.is_empty() => {}
                _ if user.is_empty() => return Err(Malformed),
                Login::Anonymous => login = Login::Inline(user, password),
                _ => {}
            }
            let is_bare = url.set_username("").and_then(|()| url.set_password(None));
            is_bare.map_err(|()| Malformed)?;
            endpoints.push(url);
        }
        let has_scheme = |scheme| endpoints.iter().any(|it| it.scheme() == scheme);
        if has_scheme("http") && (has_scheme("https") || !self.tls.is_empty()) {
            return Err(InvalidEndpoint::NotEncrypted);
        }
        Ok((endpoints, self.user_file.clone().map_or(login, Login::File)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A user and the password.
    type User = (String, String);

    fn split(endpoints: &[&str]) -> Option<(Vec<String>, Option<User>)> {
        let endpoints = endpoints.iter().map(|&endpoint| endpoint.to_owned()).collect();
        let tls = TlsFiles::default();
        let options = EtcdOptions { endpoints, user_file: None, tls, timeout: Duration::ZERO };
        let (endpoints, login) = options.split().ok()?;
        Some((endpoints.iter().map(Url::to_string).collect(), login.read().unwrap()))
    }

    #[test]
    fn endpoints_are_parsed() {
        let user = |user: &str, password: &str| Some((user.to_owned(), password.to_owned()));
        for (endpoint, expected) in [
            ("http://a:2379", None),
            ("http://shop:s3cret@a:2379/", user("shop", "s3cret")),
            ("http://shop:p%40ss%3Aw%2Frd@a:2379", user("shop", "p@ss:w/rd")),
            ("http://shop@a:2379", user("shop", "")),
        ] {
            let bare = vec!["http://a:2379/".to_owned()];
            assert_eq!(split(&[endpoint]), Some((bare, expected)), "{endpoint}");
        }
        let one = split(&["http://a:1", "http://shop:x@b:1", "http://c:1"]).unwrap();
        assert_eq!(one.1, user("shop", "x"), "all members know who one URL names");
        for bad in ["a:2379", "http://", "http://a/x", "http://a?x", "http://:x@a:1", "redis://a:1"]
        {
            assert_eq!(split(&[bad]), None, "{bad}");
        }
        assert_eq!(split(&["https://shop:x@a:1", "http://b:1"]), None, "b would get x in clear");
        assert_eq!(split(&[]), None, "no server would ever answer");
    }
}
