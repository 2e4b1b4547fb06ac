//! Finds the services that listen outside the isolation, without connecting to them.

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::{BufRead, BufReader},
    net::{IpAddr, SocketAddr},
    path::{Path, PathBuf},
    sync::OnceLock,
};

const THIS_THREAD: &str = "/proc/thread-self";
const LISTEN: &str = "0A";

/// The folder in `/proc` of a thread that has stayed in the machine's network.
static OUTSIDE_THREAD: OnceLock<PathBuf> = OnceLock::new();

pub(super) fn mark_outside_thread() {
    OUTSIDE_THREAD.get_or_init(|| fs::canonicalize(THIS_THREAD).unwrap_or_default());
}

pub(super) fn ports_of_this_thread() -> BTreeSet<u16> {
    read(Path::new(THIS_THREAD)).iter().map(SocketAddr::port).collect()
}

/// The loopback addresses at which a connection from outside would have been accepted.
pub(super) fn among(mut addresses: BTreeSet<SocketAddr>) -> BTreeSet<SocketAddr> {
    addresses.retain(|address| address.ip().is_loopback());
    if addresses.is_empty() {
        return addresses;
    }
    let listeners = read(OUTSIDE_THREAD.wait());
    addresses.retain(|address| listeners.iter().any(|listener| accepts(*listener, *address)));
    addresses
}

/// A listener at `::` also takes IPv4.
fn accepts(listener: SocketAddr, address: SocketAddr) -> bool {
    let is_wildcard = listener.ip().is_unspecified() && (listener.is_ipv6() || address.is_ipv4());
    listener.port() == address.port() && (is_wildcard || listener.ip() == address.ip())
}

/// The kernel lists the listeners first, so the connections after them are not read.
fn read(thread: &Path) -> Vec<SocketAddr> {
    let tables = ["net/tcp", "net/tcp6"].into_iter().flat_map(|name| File::open(thread.join(name)));
    let rows = |table| BufReader::new(table).lines().skip(1).map_while(|row| parse(&row.ok()?));
    tables.flat_map(rows).collect()
}

/// `None` unless the row is that of a listener. Its address is in words of the machine's byte order.
fn parse(row: &str) -> Option<SocketAddr> {
    let [_, local, _, LISTEN, ..] = Vec::from_iter(row.split_whitespace())[..] else { return None };
    let (ip, port) = local.split_once(':')?;
    let words = hex::decode(ip).ok()?;
    let words = words.as_chunks().0.iter().map(|word| u32::from_be_bytes(*word));
    let bytes = Vec::from_iter(words.flat_map(u32::to_ne_bytes));
    let ip = match <[u8; 4]>::try_from(bytes) {
        Ok(v4) => IpAddr::from(v4),
        Err(bytes) => IpAddr::from(<[u8; 16]>::try_from(bytes).ok()?).to_canonical(),
    };
    Some(SocketAddr::new(ip, u16::from_str_radix(port, 16).ok()?))
}
