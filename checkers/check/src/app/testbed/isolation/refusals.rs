//! Watches the packets of the namespace for connections that were refused.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    io::{self, Read},
    net::SocketAddr,
    thread,
};

use parking_lot::Mutex;
use socket2::{Domain, Protocol, SockFilter, Socket, Type};

const ADDRESSES_MAX: usize = 100_000;
const SYN: u8 = 0x02;
const RST: u8 = 0x04;
const ACK: u8 = 0x10;
/// Passes the start of each TCP packet that has SYN or RST.
const FILTER: [SockFilter; 5] = [
    // X = the length of the IP header, and A = the TCP flags after it.
    SockFilter::new(0xb1, 0, 0, 0),
    SockFilter::new(0x50, 0, 0, 13),
    SockFilter::new(0x45, 0, 1, (SYN | RST) as u32),
    SockFilter::new(0x06, 0, 0, 128),
    SockFilter::new(0x06, 0, 0, 0),
];

/// Whether each address has ever accepted a connection. One that has was merely still starting.
static HAS_ACCEPTED: Mutex<BTreeMap<SocketAddr, bool>> = Mutex::new(BTreeMap::new());

pub(super) fn watch() -> io::Result<()> {
    let mut socket = Socket::new(Domain::IPV4, Type::RAW, Some(Protocol::TCP))?;
    socket.attach_filter(&FILTER)?;
    let read = move || {
        let mut packet = [0; 128];
        while let Ok(length) = socket.read(&mut packet) {
            let mut known = HAS_ACCEPTED.lock();
            if let Some((address, is_accepted)) = answer(&packet[..length])
                && known.len() < ADDRESSES_MAX
            {
                *known.entry(address).or_default() |= is_accepted;
            }
        }
    };
    thread::Builder::new().spawn(read).map(drop)
}

/// The sender of a packet that answers a SYN, and whether it accepts.
fn answer(packet: &[u8]) -> Option<(SocketAddr, bool)> {
    let ip: [u8; 4] = *packet.get(12..)?.first_chunk()?;
    let tcp: &[u8; 14] = packet.get(usize::from(packet[0] & 0x0f) * 4..)?.first_chunk()?;
    let address = SocketAddr::from((ip, u16::from_be_bytes([tcp[0], tcp[1]])));
    match tcp[13] & (SYN | RST | ACK) {
        flags if flags == SYN | ACK => Some((address, true)),
        // A reset of an open connection has a sequence number.
        flags if flags == RST | ACK && tcp[4..8] == [0; 4] => Some((address, false)),
        _ => None,
    }
}

pub(super) fn addresses() -> BTreeSet<SocketAddr> {
    HAS_ACCEPTED.lock().iter().filter(|(_, it)| !**it).map(|(address, _)| *address).collect()
}

/// Reads the counter `NoPorts` of UDP.
pub(super) fn has_datagram() -> bool {
    let counters = fs::read_to_string("/proc/net/snmp").unwrap_or_default();
    let values = counters.lines().rfind(|it| it.starts_with("Udp: "));
    values.and_then(|it| it.split(' ').nth(2)).is_some_and(|it| it != "0")
}
