//! Port reservation and sharing with `SO_REUSEPORT`. Linux balances new connections across the
//! listening processes.

use std::{
    io,
    net::{SocketAddr, TcpListener as Alone},
};

use tokio::net::{TcpListener, TcpSocket};

use super::error::ServerError;
use locklab_api::listener::BACKLOG;

/// An address reserved for child processes. An exclusive bind fails, even while no child runs.
pub(super) struct Port {
    pub(super) address: SocketAddr,
    _socket: TcpSocket,
}

impl Port {
    /// Reserves an address; port 0 picks a free one.
    ///
    /// # Errors
    /// The address is in use, or does not belong to this machine.
    pub(super) fn take(address: SocketAddr) -> Result<Self, ServerError> {
        let take = || {
            if address.port() > 0 {
                // Check that the port is free, so that it is not shared with an unrelated process.
                Alone::bind(address)?;
            }
            // With `SO_REUSEADDR`, another process could bind the port until a child listens. It is
            // only needed if an earlier process has left connections behind.
            let socket = bind(address, false).or_else(|_| bind(address, true))?;
            Ok(Self { address: socket.local_addr()?, _socket: socket })
        };
        take().map_err(|source| ServerError::Listen { address, source })
    }

    /// Reserves the port `number` above this one, or a free one if that is in use.
    ///
    /// # Errors
    /// There is no free port.
    pub(super) fn reserve_offset(
        &self,
        base: SocketAddr,
        number: u16,
    ) -> Result<Self, ServerError> {
        let at = |port| SocketAddr::new(self.address.ip(), port);
        let next = base.port().checked_add(number).filter(|_| base.port() > 0);
        let next = next.and_then(|port| Self::take(at(port)).ok());
        next.map_or_else(|| Self::take(at(0)), Ok)
    }
}

fn bind(address: SocketAddr, reuse_address: bool) -> io::Result<TcpSocket> {
    let socket = socket(address, reuse_address)?;
    socket.set_reuseport(true)?;
    socket.bind(address)?;
    Ok(socket)
}

fn socket(address: SocketAddr, reuse_address: bool) -> io::Result<TcpSocket> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4()? } else { TcpSocket::new_v6()? };
    socket.set_reuseaddr(reuse_address)?;
    Ok(socket)
}

/// Listens on an address that no other process may share. [`TcpListener::bind`] would have a backlog
/// of only 128.
///
/// # Errors
/// The address is in use, or does not belong to this machine.
pub(super) fn listen_exclusively(address: SocketAddr) -> Result<TcpListener, ServerError> {
    let listener = socket(address, true).and_then(|socket| {
        socket.bind(address)?;
        socket.listen(BACKLOG)
    });
    listener.map_err(|source| ServerError::Listen { address, source })
}

/// Listens on an address that another process has reserved as a [`Port`].
///
/// # Errors
/// The address is in use.
pub(super) fn listen(address: SocketAddr) -> Result<TcpListener, ServerError> {
    let listener = bind(address, true).and_then(|socket| socket.listen(BACKLOG));
    listener.map_err(|source| ServerError::Listen { address, source })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The reservation must also hold before any child listens.
    #[tokio::test]
    async fn reserved_port_rejects_other_binds() {
        let port = Port::take(([127, 0, 0, 1], 0).into()).unwrap();
        assert!(Alone::bind(port.address).is_err());
        let both = (listen(port.address).unwrap(), listen(port.address).unwrap());
        assert!(Alone::bind(port.address).is_err());
        drop(both);
        assert!(Port::take(port.address).is_err());
    }
}
