//! Observes that a server has begun to drain.

use tokio::{io::AsyncReadExt, net::TcpStream, time};

use crate::support::timeouts::DEADLINE;

/// An idle connection, which a server closes once it drains.
pub struct DrainProbe(TcpStream);

impl DrainProbe {
    /// Connects to a server by its URL or its address.
    pub async fn open(server: &str) -> Self {
        Self(TcpStream::connect(server.trim_start_matches("http://")).await.unwrap())
    }

    /// Waits until the server drains.
    pub async fn closed(mut self) {
        let mut rest = Vec::new();
        time::timeout(DEADLINE, self.0.read_to_end(&mut rest)).await.expect("it drains").ok();
    }
}
