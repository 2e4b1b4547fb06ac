//! Free ports.

use tokio::net::TcpSocket;

/// Reserves a free port while it lives. A server that is given the number can still listen on it;
/// until then, connections are refused.
pub struct Port(TcpSocket);

impl Port {
    pub fn take() -> Self {
        let socket = TcpSocket::new_v4().unwrap();
        socket.set_reuseaddr(true).unwrap();
        socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        Self(socket)
    }

    pub fn number(&self) -> u16 {
        self.0.local_addr().unwrap().port()
    }
}
