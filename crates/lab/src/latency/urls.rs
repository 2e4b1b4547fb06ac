//! Points the URLs of a backend at relays. An invalid URL stays invalid, for its client to reject.

use std::{
    io,
    net::{Ipv4Addr, SocketAddr},
};

use url::Url;

use locklab_locks::clients::sql::{self, Dialect, NoTcpUrl};
use locklab_shop::strategy::server::Backend;

pub(super) const REDIRECTS: &str =
    "Sentinel and Cluster send clients to other addresses, which would bypass the relay";
const HOST_CHECK: &str = "TLS checks the server's host name, and the relay has another one";
const SOCKET: &str = "the relay's TCP port would bypass the permissions of its Unix socket";
const REDIS_PORT: u16 = 6_379;

/// Why a backend cannot have a relay, and what to do.
pub(super) fn rejection(backend: Backend, reason: &str) -> String {
    let name = <&str>::from(backend);
    let other = if backend == Backend::Redis { "postgres" } else { "redis" };
    format!(
        "--latency (LOCKLAB_LATENCY) cannot delay {name}: {reason}. Use a plain TCP address, name \
         only other backends, as in --latency {other}=2ms, or delay the network with `tc netem`"
    )
}

pub(super) fn check(backend: Backend, urls: &str) -> Result<(), String> {
    let unused = |_: &str| Ok(SocketAddr::from((Ipv4Addr::LOCALHOST, 1)));
    redirect(backend, urls, unused).map(drop).map_err(|error| error.to_string())
}

/// Replaces each `host:port` with the address that `relay` returns for it.
pub(super) fn redirect(
    backend: Backend,
    urls: &str,
    relay: impl Fn(&str) -> io::Result<SocketAddr>,
) -> io::Result<String> {
    let reject = |reason| io::Error::other(rejection(backend, reason));
    if backend == Backend::ZooKeeper {
        return match urls.starts_with("tls://") {
            true => Err(reject(HOST_CHECK)),
            false => redirect_zookeeper(urls, relay),
        };
    }
    let is_list = matches!(backend, Backend::Redlock | Backend::Etcd);
    let mut servers = Vec::new();
    for text in urls.split(|letter| is_list && letter == ',') {
        let Some(url) = tcp_url(backend, text).map_err(reject)? else { return Ok(urls.to_owned()) };
        let port = url.port_or_known_default().unwrap_or(REDIS_PORT);
        let server = format!("{}:{port}", url.host_str().unwrap_or_default());
        // Two relays would hide from Redlock that a node is listed twice.
        if backend == Backend::Redlock && servers.iter().any(|(_, it)| *it == server) {
            return Ok(urls.to_owned());
        }
        servers.push((url, server));
    }
    let redirected = servers.into_iter().map(|(mut url, server)| {
        let address = relay(&server)?;
        let result =
            url.set_ip_host(address.ip()).and_then(|()| url.set_port(Some(address.port())));
        result.map(|()| url.into()).map_err(|()| io::Error::other("the URL has no host"))
    });
    Ok(redirected.collect::<io::Result<Vec<String>>>()?.join(","))
}

/// The URL with the server's address as its host and port. `None` if it is invalid.
fn tcp_url(backend: Backend, text: &str) -> Result<Option<Url>, &'static str> {
    if matches!(backend, Backend::Postgres | Backend::MySql) {
        let dialect = if backend == Backend::Postgres { Dialect::Postgres } else { Dialect::MySql };
        return match sql::tcp_url(dialect, text) {
            Ok(url) => Ok(Some(url)),
            Err(NoTcpUrl::Invalid) => Ok(None),
            Err(NoTcpUrl::UnixSocket) => Err(SOCKET),
            Err(NoTcpUrl::HostCheck) => Err(HOST_CHECK),
        };
    }
    if text.starts_with("redis+sentinel:") || text.starts_with("redis+cluster:") {
        return Err(REDIRECTS);
    }
    let Ok(url) = Url::parse(text) else { return Ok(None) };
    match url.scheme() {
        "https" | "rediss" | "valkeys" if url.fragment() != Some("insecure") => Err(HOST_CHECK),
        scheme if scheme.ends_with("unix") => Err(SOCKET),
        _ => Ok(url.has_host().then_some(url)),
    }
}

/// The format is `[user:password@]host:port,host:port[/root]`.
fn redirect_zookeeper(
    text: &str,
    relay: impl Fn(&str) -> io::Result<SocketAddr>,
) -> io::Result<String> {
    let (location, root) = text.split_at(text.find('/').unwrap_or(text.len()));
    let (login, servers) = location.split_at(location.find('@').map_or(0, |at| at + 1));
    let relays = servers.split(',').map(|server| Ok(relay(server)?.to_string()));
    Ok(format!("{login}{}{root}", relays.collect::<io::Result<Vec<_>>>()?.join(",")))
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use super::*;
    use Backend::{Etcd, MySql, Postgres, Redis, Redlock, ZooKeeper};

    #[test]
    fn only_addresses_change() {
        for (backend, urls, expected, servers) in [
            (Redis, "redis://u:a,b@cache/3", "redis://u:a,b@R/3", "cache:6379"),
            (Redis, "rediss://[::1]:7#insecure", "rediss://R#insecure", "[::1]:7"),
            (Redlock, "redis://a:1,redis://b", "redis://R,redis://R", "a:1 b:6379"),
            (Redlock, "redis://a,redis://a:6379", "redis://a,redis://a:6379", ""),
            (Etcd, "http://u:p@a,http://b:2", "http://u:p@R/,http://R/", "a:80 b:2"),
            (ZooKeeper, "u:p@a:1,b:2/a:1", "u:p@R,R/a:1", "a:1 b:2"),
            (Postgres, "postgres://u:p@a/d?port=7&host=b", "postgres://u:p@R/d", "b:7"),
            (Postgres, "postgres://u:p@a/d?hostaddr=::1", "postgres://u:p@R/d", "[::1]:5432"),
            (MySql, "mysql://a/d?ssl-mode=required", "mysql://R/d?ssl-mode=required", "a:3306"),
            (MySql, "postgres://a/d", "postgres://a/d", ""),
        ] {
            let relayed = RefCell::new(Vec::new());
            let relay = |server: &str| {
                relayed.borrow_mut().push(server.to_owned());
                Ok(SocketAddr::from((Ipv4Addr::LOCALHOST, 9)))
            };
            assert_eq!(
                redirect(backend, urls, relay).unwrap().replace("127.0.0.1:9", "R"),
                expected
            );
            assert_eq!(relayed.borrow().join(" "), servers);
        }
    }

    #[test]
    fn servers_that_would_bypass_or_break_a_relay_are_rejected() {
        for (backend, urls, reason) in [
            (Redis, "redis+sentinel://a:1,b:2/main", REDIRECTS),
            (Redlock, "redis://a,redis+sentinel://b/main", REDIRECTS),
            (Redis, "rediss://a", HOST_CHECK),
            (Redis, "unix:///run/redis.sock", SOCKET),
            (Etcd, "https://a:1", HOST_CHECK),
            (ZooKeeper, "tls://a:1", HOST_CHECK),
            (Postgres, "postgres://a/d?sslrootcert=system", HOST_CHECK),
            (Postgres, "postgres:///d?host=/run/postgresql", SOCKET),
            (MySql, "mysql://a/d?ssl-mode=VERIFY_IDENTITY", HOST_CHECK),
            (MySql, "mysql://a/d?socket=/run/mysqld.sock", SOCKET),
        ] {
            assert_eq!(check(backend, urls), Err(rejection(backend, reason)), "{urls}");
        }
    }
}
