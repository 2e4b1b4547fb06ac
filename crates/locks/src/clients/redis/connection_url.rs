//! Parses Redis connection URLs: standalone, Unix socket, Sentinel and Cluster.

use std::sync::Arc;

use parking_lot::Mutex;
use redis::{ConnectionAddr, IntoConnectionInfo, RedisConnectionInfo};
use tokio::time::Duration;
use tokio_rustls::rustls::pki_types::ServerName;
use url::Url;

use self::InvalidUrl::Malformed;
use super::{
    connector::{Connect, Host, Socket, Tcp, TlsContext},
    sentinel::Sentinels,
};
use crate::clients::{
    tls::{InvalidFiles, TlsFiles},
    url_params::{Security, UnsupportedProtection, retain_known_params},
};

const SENTINEL: &str = "redis+sentinel://";
const SENTINEL_PORT: u16 = 26_379;
/// The parameters that say who we are at the Sentinels.
const SENTINEL_USER: &str = "sentinel_username";
const SENTINEL_PASSWORD: &str = "sentinel_password";
const CLUSTER: &str = "redis+cluster://";
const PORT: u16 = 6_379;

/// What follows `#` in the URL of a server whose certificate is not to be checked.
const INSECURE: &str = "insecure";

const NOT_ENCRYPTED: &str = "TLS files are set (REDIS_TLS_CA, REDIS_TLS_CERT or REDIS_TLS_KEY), but this URL would \
    not encrypt the connection. Use rediss://, or ?tls for Sentinel and Cluster, or unset the files";

/// The URL cannot be used here.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum InvalidUrl {
    /// The text is not the URL of a Redis. The error never contains it, nor a part of it, because
    /// any part may hold a password.
    #[error(
        "not a Redis URL ({0}); expected redis://[user:password@]host[:port][/db], rediss:// for \
         TLS, unix:///path/to/socket[?db=…&user=…&pass=…], \
         redis+sentinel://[user:password@]host[:port],host[:port],…/service[/db][?tls], or \
         redis+cluster://[user:password@]host[:port],host[:port],…[/db][?tls]"
    )]
    Malformed(&'static str),
    /// The URL asks for TLS, but the files of TLS cannot be used.
    #[error("invalid TLS configuration: {0}")]
    Tls(#[from] InvalidFiles),
    /// A setting asks for encryption or authentication that the connection would not have.
    #[error(transparent)]
    Unsupported(#[from] UnsupportedProtection),
}

/// Whether a string is a Redis URL. Does not connect.
#[cfg(fuzzing)]
#[must_use]
pub fn is_url(text: &str) -> bool {
    Address::parse(text).is_ok()
}

pub(super) struct Address {
    url: Url,
    /// The Sentinels that know where the server is, and the name that they have for it.
    sentinels: Option<(Vec<Host>, String)>,
    /// The credentials for the Sentinels, if they differ from the server's.
    sentinel_auth: Option<RedisConnectionInfo>,
    /// The nodes that are named of a cluster. If there are none, the Redis is no cluster.
    pub(super) nodes: Vec<Host>,
    server: ConnectionAddr,
    /// The user, the password and the number of the database.
    pub(super) connection_info: RedisConnectionInfo,
}

impl Address {
    pub(super) fn parse(text: &str) -> Result<Self, InvalidUrl> {
        if let Some(rest) = text.strip_prefix(SENTINEL) {
            let (hosts, path, server) = Self::parse_multi_host(rest, SENTINEL_PORT)?;
            let (service, database) = path.split_once('/').unwrap_or((&path, ""));
            if service.is_empty() || service.contains('#') {
                return Err(Malformed(
                    "the URL needs exactly one service name after the Sentinel hosts",
                ));
            }
            let sentinels = Some((hosts, service.to_owned()));
            return Ok(Self { sentinels, ..server.with_database(database)? });
        }
        if let Some(rest) = text.strip_prefix(CLUSTER) {
            let (nodes, database, server) = Self::parse_multi_host(rest, PORT)?;
            return Ok(Self { nodes, ..server.with_database(&database)? });
        }
        Self::parse_single_host(text)
    }

    /// Adds the number of a database that follows several hosts, if there is one.
    fn with_database(mut self, number: &str) -> Result<Self, InvalidUrl> {
        if !number.is_empty() {
            let number = number.parse().map_err(|_| Malformed("the database is not a number"))?;
            self.connection_info = self.connection_info.set_db(number);
        }
        Ok(self)
    }

    /// Parses a multi-host URL without its scheme: returns the hosts, what follows them, and the
    /// rest. Standard URLs have one host, so the hosts are extracted first.
    fn parse_multi_host(text: &str, port: u16) -> Result<(Vec<Host>, String, Self), InvalidUrl> {
        let (text, insecure) = match text.strip_suffix("#insecure") {
            Some(text) => (text, "#insecure"),
            None => (text, ""),
        };
        let (location, query) = text.split_once('?').unwrap_or((text, ""));
        let (credentials, location) = location
            .rsplit_once('@')
            .map_or(("", location), |(credentials, location)| (credentials, location));
        let (hosts, path) = location.split_once('/').unwrap_or((location, ""));
        let host = |text: &str| {
            let url = Url::parse(&format!("redis://{text}")).ok()?;
            let is_host = url.path().is_empty() && url.username().is_empty();
            let host = url.host_str().filter(|_| is_host)?.trim_matches(['[', ']']).to_owned();
            Some((host, url.port().unwrap_or(port)))
        };
        let hosts: Option<Vec<_>> = hosts.split(',').map(host).collect();
        let hosts = hosts.ok_or(Malformed("invalid host"))?;
        let (tls, others): (Vec<&str>, Vec<&str>) = query
            .split('&')
            .filter(|parameter| !parameter.is_empty())
            .partition(|parameter| ["tls", "tls=true"].contains(parameter));
        let scheme = if tls.is_empty() { "redis" } else { "rediss" };
        let others = others.join("&");
        let credentials =
            if credentials.is_empty() { String::new() } else { format!("{credentials}@") };
        let server = Self::parse_single_host(&format!(
            "{scheme}://{credentials}several?{others}{insecure}"
        ))?;
        Ok((hosts, path.to_owned(), server))
    }

    fn parse_single_host(text: &str) -> Result<Self, InvalidUrl> {
        let url = Url::parse(text).map_err(|_| Malformed("invalid URL syntax"))?;
        let known: &[&str] = match url.scheme() {
            "redis" | "rediss" | "valkey" | "valkeys" => {
                &["db", "protocol", SENTINEL_USER, SENTINEL_PASSWORD]
            }
            "unix" | "redis+unix" | "valkey+unix" => &["db", "user", "pass", "protocol"],
            _ => return Err(Malformed("unsupported scheme")),
        };
        let security = match (is_secure(&url), url.fragment()) {
            (false, _) => Security::None,
            (true, Some(_)) => Security::Encrypted,
            (true, None) => Security::Verified,
        };
        let url = retain_known_params(url, known, security)?;
        let protocol = url.query_pairs().find(|(name, _)| name == "protocol");
        if protocol.is_some_and(|(_, it)| !["2", "resp2", "3", "resp3"].contains(&&*it)) {
            return Err(Malformed("the protocol must be resp2 or resp3"));
        }
        if !matches!((url.fragment(), is_secure(&url)), (None, _) | (Some(INSECURE), true)) {
            return Err(Malformed("the only valid fragment is #insecure, and it requires TLS"));
        }
        let mut plain = url.clone();
        if is_secure(&url) {
            // redis-rs is given an encrypted stream, and need not know of TLS.
            plain.set_scheme("redis").map_err(|()| Malformed("unsupported scheme"))?;
        }
        let info = plain
            .into_connection_info()
            .map_err(|_| Malformed("invalid host, user, password or database"))?;
        let server = info.addr().clone();
        let mut connection_info = info.redis_settings().clone();
        // Other clients take the database from this parameter as well, where redis-rs would use
        // database 0.
        if let Some((_, db)) = url.query_pairs().find(|(name, _)| name == "db") {
            connection_info =
                connection_info.set_db(db.parse().map_err(|_| Malformed("db is not a number"))?);
        }
        let sentinel_auth = url.query_pairs().find(|(name, _)| name == SENTINEL_PASSWORD);
        let sentinel_auth = sentinel_auth.map(|(_, password)| {
            let credentials = RedisConnectionInfo::default().set_password(&*password);
            match url.query_pairs().find(|(name, _)| name == SENTINEL_USER) {
                Some((_, user)) => credentials.set_username(&*user),
                None => credentials,
            }
        });
        Ok(Self { url, sentinels: None, sentinel_auth, nodes: Vec::new(), server, connection_info })
    }

    /// How to encrypt, if the URL asks for that. `timeout` is that of commands.
    pub(super) fn encryption(
        &self,
        files: &TlsFiles,
        timeout: Duration,
    ) -> Result<Option<Arc<TlsContext>>, InvalidUrl> {
        if !is_secure(&self.url) {
            // A Unix socket does not leave the machine.
            let is_local = matches!(self.server, ConnectionAddr::Unix(_));
            return match is_local || files.is_empty() {
                true => Ok(None),
                false => Err(UnsupportedProtection(NOT_ENCRYPTED).into()),
            };
        }
        let skip_verify = self.url.fragment() == Some(INSECURE);
        let hosts = self.sentinels.iter().flat_map(|(hosts, _)| hosts).chain(&self.nodes);
        let names = hosts.filter_map(|(host, _)| ServerName::try_from(host.clone()).ok());
        Ok(Some(Arc::new(TlsContext::new(files, names.collect(), skip_verify, timeout)?)))
    }

    pub(super) fn connector(
        &self,
        files: &TlsFiles,
        timeout: Duration,
    ) -> Result<Arc<dyn Connect>, InvalidUrl> {
        let tls = self.encryption(files, timeout)?;
        if let Some((hosts, service)) = &self.sentinels {
            return Ok(Arc::new(Sentinels {
                hosts: hosts.clone(),
                service: service.clone(),
                connection_info: self
                    .sentinel_auth
                    .as_ref()
                    .unwrap_or(&self.connection_info)
                    .clone()
                    .set_db(0),
                timeout,
                tls,
                named: Mutex::default(),
            }));
        }
        let host = match &self.server {
            ConnectionAddr::Tcp(host, port) => (host.clone(), *port),
            ConnectionAddr::Unix(path) => return Ok(Arc::new(Socket(path.clone()))),
            _ => return Err(Malformed("unsupported scheme")),
        };
        if tls.is_some() && ServerName::try_from(&*host.0).is_err() {
            return Err(Malformed("the host is not a valid TLS server name"));
        }
        Ok(Arc::new(Tcp { host, tls }))
    }
}

fn is_secure(url: &Url) -> bool {
    ["rediss", "valkeys"].contains(&url.scheme())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A URL's address, database, credentials, protocol, and whether it uses TLS.
    fn read(text: &str) -> Option<String> {
        let address = Address::parse(text).ok()?;
        let timeout = Duration::from_secs(1);
        assert!(address.connector(&TlsFiles::default(), timeout).is_ok(), "{text}");
        // With TLS, the file is read. Without, it must not be set.
        let nowhere = TlsFiles { cert: Some("/nowhere".into()), ..TlsFiles::default() };
        let read = address.encryption(&nowhere, timeout);
        assert_eq!(read.is_ok(), text.contains("unix:"), "{text}");
        let shown = |(host, port): &Host| format!("{host}:{port}");
        let join = |hosts: &[Host]| hosts.iter().map(shown).collect::<Vec<_>>().join(",");
        let location = match (&address.sentinels, &address.nodes[..]) {
            (Some((hosts, service)), _) => format!("{}/{service}", join(hosts)),
            (None, []) => address.server.to_string(),
            (None, nodes) => join(nodes),
        };
        let credentials = &address.connection_info;
        let [user, password] =
            [credentials.username(), credentials.password()].map(Option::unwrap_or_default);
        let tls = if is_secure(&address.url) { " TLS" } else { "" };
        Some(format!(
            "{location} {} {user}:{password} {:?}{tls}",
            credentials.db(),
            credentials.protocol()
        ))
    }

    #[test]
    fn urls_are_parsed() {
        for (url, expected) in [
            ("redis://h", "h:6379 0 : RESP2"),
            ("redis://u:p%40@h:1/2?protocol=resp3", "h:1 2 u:p@ RESP3"),
            ("redis://h?family=0&db=4", "h:6379 4 : RESP2"),
            ("rediss://:p@[::1]:1", "::1:1 0 :p RESP2 TLS"),
            ("valkeys://h/1#insecure", "h:6379 1 : RESP2 TLS"),
            ("unix:///a%20b/s", "/a b/s 0 : RESP2"),
            ("redis+unix:///s?db=3&user=u&pass=p%26&protocol=3", "/s 3 u:p& RESP3"),
            ("redis+sentinel://a/main", "a:26379/main 0 : RESP2"),
            (
                "redis+sentinel://u:p%40@a:1,[::1]:2,b/main?db=3&tls#insecure",
                "a:1,::1:2,b:26379/main 3 u:p@ RESP2 TLS",
            ),
            ("redis+sentinel://a/main/2?sentinel_password=s", "a:26379/main 2 : RESP2"),
            ("redis+cluster://a", "a:6379 0 : RESP2"),
            ("redis+cluster://a,b/1", "a:6379,b:6379 1 : RESP2"),
            ("redis+cluster://a?db=1", "a:6379 1 : RESP2"),
            ("redis+cluster://u:p%40@a:1,[::1]:2/0?tls", "a:1,::1:2 0 u:p@ RESP2 TLS"),
        ] {
            assert_eq!(read(url).as_deref(), Some(expected), "{url}");
        }
        for url in ["a", "a/", "/main", "a,,b/main", "a:x/main", "a/main/x", "a/main?tls=yes"] {
            assert_eq!(read(&format!("redis+sentinel://{url}")), None, "{url}");
        }
        for url in ["", "a,", "a:x", "a/main", "a?tls=yes"] {
            assert_eq!(read(&format!("redis+cluster://{url}")), None, "{url}");
        }
        assert_eq!(read("redis+sentinel://a/main#x"), None);
    }

    #[test]
    fn errors_do_not_leak_the_url() {
        for url in [
            "hunter2",
            "http://hunter2",
            "redis://",
            "redis://h:hunter2",
            "redis://h/hunter2",
            "redis://h?db=hunter2",
            "rediss://h?ssl_cert_reqs=hunter2",
            "redis://h?protocol=hunter2",
            "redis://h#insecure",
            "rediss://h#hunter2",
            "rediss://0.0.0.0",
            "unix://hunter2/s",
            "unix:///s?db=hunter2",
            "redis+cluster://h:hunter2",
            "redis+cluster://h/hunter2",
        ] {
            let error = Address::parse(url).map(|_| ()).unwrap_err().to_string();
            assert!(!error.contains("hunter2"), "{url}: {error}");
        }
    }
}
