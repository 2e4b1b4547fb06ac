//! The ports at which the user's applications listen.

use std::{
    collections::BTreeSet,
    net::{Ipv4Addr, SocketAddr, TcpListener},
    ops::Range,
};

use parking_lot::Mutex;

use crate::engine::inconclusive::{Fallible, inconclusive};

/// Below the ephemeral ports, which any connection may take while the application starts.
const APP_PORTS: Range<u16> = 12_000..30_000;

static GIVEN: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());

/// A free port that no other process of this check has been given.
pub(super) fn reserve_port() -> Fallible<SocketAddr> {
    for _ in 0..1_000 {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, rand::random_range(APP_PORTS)));
        if TcpListener::bind(address).is_ok() && GIVEN.lock().insert(address.port()) {
            return Ok(address);
        }
    }
    inconclusive("there is no free port for the application")
}

pub(super) fn is_reserved(port: u16) -> bool {
    GIVEN.lock().contains(&port)
}
