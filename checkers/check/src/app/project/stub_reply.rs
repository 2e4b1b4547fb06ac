//! A value of `--stub-reply`.

use std::str::FromStr;

use hyper::{Method, Uri};
use percent_encoding::percent_decode_str;
use serde_json::Value;

/// What the stub answers to the requests that match.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StubReply {
    method: Method,
    /// A segment `*` matches any.
    path: String,
    /// The parameters that a request must have, among any others. A value `*` matches any.
    pub query: Vec<(String, String)>,
    pub status: u16,
    pub body: Value,
}

impl FromStr for StubReply {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let invalid = |cause: &str| {
            format!(
                r#"{cause}. Expected METHOD PATH [STATUS] JSON, such as 'GET /rates {{"eur": 1.1}}'"#
            )
        };
        let (method, rest) = text.trim().split_once(' ').ok_or_else(|| invalid("no path"))?;
        let (path, rest) = rest.trim().split_once(' ').ok_or_else(|| invalid("no reply"))?;
        let status = rest.trim().split_once(' ').and_then(|(status, body)| {
            Some((status.parse().ok().filter(|it| (200..600).contains(it))?, body))
        });
        let (status, body) = status.unwrap_or((200, rest));
        if !path.starts_with('/') {
            return Err(invalid("the path does not start with a slash"));
        }
        if path.contains('#') {
            return Err(invalid("a client never sends what follows a #"));
        }
        if has_partial_wildcard(path) {
            return Err(invalid("a * stands for a whole segment or value"));
        }
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        Ok(Self {
            method: method.to_uppercase().parse().map_err(|_| invalid("invalid method"))?,
            path: path.to_owned(),
            query: form_urlencoded::parse(query.as_bytes()).into_owned().collect(),
            status,
            body: serde_json::from_str(body)
                .map_err(|it| invalid(&format!("invalid JSON: {it}")))?,
        })
    }
}

/// Whether a pattern has a `*` beside other text, where it would match only itself.
pub(crate) fn has_partial_wildcard(pattern: &str) -> bool {
    pattern.split(['/', '?', '&', '=']).any(|part| part.contains('*') && part != "*")
}

impl StubReply {
    pub(crate) fn matches(&self, method: &Method, uri: &Uri) -> bool {
        let [own, other] = [&self.path, uri.path()].map(|it| it.split('/'));
        let is_like = |(own, other): (&str, &str)| {
            own == "*" || percent_decode_str(own).eq(percent_decode_str(other))
        };
        let has_parameter = |(name, value): &(String, String)| {
            let mut parameters = form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes());
            parameters.any(|(key, other)| key == *name && (value == "*" || other == *value))
        };
        self.method == method
            && own.clone().count() == other.clone().count()
            && own.zip(other).all(is_like)
            && self.query.iter().all(has_parameter)
    }
}
