//! Parses ZooKeeper connection strings, in the format of ZooKeeper's own clients.

use std::{fmt, str::FromStr};

use percent_encoding::percent_decode_str;
use url::Url;

/// What stands before servers that speak TLS.
const TLS: &str = "tls://";

/// The text does not say where an ensemble is. The error does not repeat it, because it may hold a
/// password.
#[derive(Debug, thiserror::Error)]
#[error("expected comma-separated servers: [tls://][user:password@]host:port,host:port[/root]")]
pub struct InvalidHosts;

/// The servers of an ensemble, with the credentials and the chroot path.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Hosts {
    /// Whether the servers speak TLS at these ports.
    pub is_tls: bool,
    /// The user as user:password, in the form that the scheme `digest` takes.
    pub user: Option<String>,
    /// host:port of each server, separated by commas.
    pub servers: String,
    /// The node below which all of our nodes are. `None` if that is the root.
    pub root: Option<String>,
}

/// Shows neither the user nor the password.
impl fmt::Display for Hosts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scheme = if self.is_tls { TLS } else { "" };
        write!(f, "{scheme}{}{}", self.servers, self.root.as_deref().unwrap_or_default())
    }
}

impl fmt::Debug for Hosts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Hosts({self})")
    }
}

impl FromStr for Hosts {
    type Err = InvalidHosts;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (is_tls, text) = match text.strip_prefix(TLS) {
            Some(rest) => (true, rest),
            None => (false, text),
        };
        let (hosts, root) = match text.find('/') {
            Some(at) => (&text[..at], Some(text[at..].to_owned())),
            None => (text, None),
        };
        let (user, servers) = match hosts.split_once('@') {
            Some((user, servers)) => (Some(decoded(user).ok_or(InvalidHosts)?), servers),
            None => (None, hosts),
        };
        let is_node = |name: &str| !matches!(name, "" | "." | "..") && !name.contains(',');
        let is_path = |path: &String| path[1..].split('/').all(is_node);
        if servers.split(',').all(is_server) && root.iter().all(is_path) {
            Ok(Self { is_tls, user, servers: servers.to_owned(), root })
        } else {
            Err(InvalidHosts)
        }
    }
}

/// Decodes a user and a password, in which special characters are written as in a URL.
fn decoded(login: &str) -> Option<String> {
    // Commas separate servers, and the user is named once, before the first server.
    let is_one = |(user, _): &(&str, &str)| !user.is_empty() && !login.contains(',');
    let (user, password) = login.split_once(':').filter(is_one)?;
    let decode = |text| percent_decode_str(text).decode_utf8().ok();
    Some(format!("{}:{}", decode(user)?, decode(password)?))
}

fn is_server(text: &str) -> bool {
    // The parser of URLs would ignore spaces around the text.
    if text.contains(char::is_whitespace) {
        return false;
    }
    Url::parse(&format!("zookeeper://{text}")).is_ok_and(|url| {
        let is_plain = url.username().is_empty() && url.password().is_none();
        let has_no_more =
            url.path().is_empty() && url.query().is_none() && url.fragment().is_none();
        is_plain && has_no_more && url.has_host() && url.port().is_some_and(|port| port > 0)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn connection_strings_are_parsed() {
        for (text, is_tls, user, servers, root) in [
            ("a:2181", false, None, "a:2181", None),
            ("a:1,10.0.0.1:1,[::1]:65535", false, None, "a:1,10.0.0.1:1,[::1]:65535", None),
            ("a:1/lab/two", false, None, "a:1", Some("/lab/two")),
            ("shop:p%40ss%2Fw@a:1,b:2/lab", false, Some("shop:p@ss/w"), "a:1,b:2", Some("/lab")),
            ("tls://shop:p@a:1,b:2/lab", true, Some("shop:p"), "a:1,b:2", Some("/lab")),
        ] {
            let hosts: Hosts = text.parse().unwrap();
            let found = (hosts.is_tls, hosts.user.as_deref());
            assert_eq!(found, (is_tls, user), "{text}");
            let found = (hosts.servers.as_str(), hosts.root.as_deref());
            assert_eq!(found, (servers, root), "{text}");
        }
        for bad in [
            "",
            "tls://",
            "a:1,tls://b:1",
            "a",
            "a:",
            ":2181",
            "a:0",
            "a:65536",
            "a:b",
            "a:1,",
            ",a:1",
            "a:1 ,b:1",
            "a:1,b:2/",
            "a:1/lab,b:1",
            "a:1/x//y",
            "a:1/..",
            "zk://a:1",
            "user@a:1",
            ":p@a:1",
            "a:1,u:p@b:1",
            "a:1?x",
            "a:1#x",
        ] {
            assert!(bad.parse::<Hosts>().is_err(), "{bad:?}");
        }
    }

    #[test]
    fn credentials_are_not_displayed() {
        for (text, shown) in [
            ("shop:p%40ss%2Fw@a:1,b:2/lab", "a:1,b:2/lab"),
            ("tls://shop:p@a:1,b:2/lab", "tls://a:1,b:2/lab"),
        ] {
            let hosts: Hosts = text.parse().unwrap();
            assert_eq!(format!("{hosts} {hosts:?}"), format!("{shown} Hosts({shown})"));
        }
    }
}
