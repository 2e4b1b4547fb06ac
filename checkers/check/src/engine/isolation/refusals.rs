//! Watches the packets of the namespace for connections that were refused.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs, io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket},
    thread,
};

use parking_lot::Mutex;
use socket2::{Domain, Protocol, SockFilter, Socket, Type};

const ADDRESSES_MAX: usize = 100_000;
const SYN: u8 = 0x02;
const RST: u8 = 0x04;
const ACK: u8 = 0x10;
/// Sets X to the length of the IP header, which a raw socket of IPv6 does not get.
const SKIP_IPV4_HEADER: SockFilter = SockFilter::new(0xb1, 0, 0, 0);
const SKIP_NOTHING: SockFilter = SockFilter::new(0x01, 0, 0, 0);
/// Passes the start of each TCP packet that has SYN or RST. Its TCP header begins at X.
const FILTER: [SockFilter; 4] = [
    SockFilter::new(0x50, 0, 0, 13),
    SockFilter::new(0x45, 0, 1, (SYN | RST) as u32),
    SockFilter::new(0x06, 0, 0, 128),
    SockFilter::new(0x06, 0, 0, 0),
];

/// Whether each address has ever accepted a connection. One that has was merely still starting.
static HAS_ACCEPTED: Mutex<BTreeMap<SocketAddr, bool>> = Mutex::new(BTreeMap::new());

pub(super) fn watch() -> io::Result<()> {
    watch_domain(Domain::IPV4, SKIP_IPV4_HEADER)?;
    watch_domain(Domain::IPV6, SKIP_NOTHING)
}

fn watch_domain(domain: Domain, skip: SockFilter) -> io::Result<()> {
    let socket = Socket::new(domain, Type::RAW, Some(Protocol::TCP))?;
    socket.attach_filter(&Vec::from_iter([skip].into_iter().chain(FILTER)))?;
    // This type tells the sender of a packet.
    let socket = UdpSocket::from(socket);
    let read = move || {
        let mut packet = [0; 128];
        while let Ok((length, sender)) = socket.recv_from(&mut packet) {
            let mut known = HAS_ACCEPTED.lock();
            if let Some((address, is_accepted)) = answer(sender.ip(), &packet[..length])
                && known.len() < ADDRESSES_MAX
            {
                *known.entry(address).or_default() |= is_accepted;
            }
        }
    };
    thread::Builder::new().spawn(read).map(drop)
}

/// The sender of a packet that answers a SYN, and whether it accepts.
fn answer(ip: IpAddr, packet: &[u8]) -> Option<(SocketAddr, bool)> {
    let start = if ip.is_ipv4() { usize::from(packet.first()? & 0x0f) * 4 } else { 0 };
    let tcp: &[u8; 14] = packet.get(start..)?.first_chunk()?;
    let address = SocketAddr::from((ip, u16::from_be_bytes([tcp[0], tcp[1]])));
    match tcp[13] & (SYN | RST | ACK) {
        flags if flags == SYN | ACK => Some((address, true)),
        // A reset of an open connection has a sequence number.
        flags if flags == RST | ACK && tcp[4..8] == [0; 4] => Some((address, false)),
        _ => None,
    }
}

/// A client of `localhost` tries both of its addresses, and needs only one of them to accept.
pub(super) fn addresses() -> BTreeSet<SocketAddr> {
    let known = HAS_ACCEPTED.lock();
    let localhost: [IpAddr; 2] = [Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into()];
    let accepts = |ip: &IpAddr, port| known.get(&SocketAddr::new(*ip, port)) == Some(&true);
    let is_refused = |address: &&SocketAddr| match localhost.contains(&address.ip()) {
        true => !localhost.iter().any(|ip| accepts(ip, address.port())),
        false => !accepts(&address.ip(), address.port()),
    };
    known.keys().filter(is_refused).copied().collect()
}

/// Reads the counter `NoPorts` of UDP. `procfs` rejects this file on a kernel without UDP-Lite.
pub(super) fn has_datagram() -> bool {
    let counters = fs::read_to_string("/proc/net/snmp").unwrap_or_default();
    let values = counters.lines().rfind(|it| it.starts_with("Udp: "));
    values.and_then(|it| it.split(' ').nth(2)).is_some_and(|it| it != "0")
}
