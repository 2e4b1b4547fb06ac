//! Reads server versions with the `srvr` command, unless a server disables it. The client protocol
//! does not report them.

use std::io;

use futures_util::future::join_all;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpStream, ToSocketAddrs},
    time::{self, Duration},
};

use super::ZooKeeperClient;

/// The most that is read of an answer, in bytes: more than any server sends.
const ANSWER_MAX: u64 = 4_096;
/// The reply's prefix; a comma ends the version.
const PREFIX: &str = "Zookeeper version: ";

impl ZooKeeperClient {
    /// The version of each server; `None` for one that does not report it within the timeout
    /// `max_wait`.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub async fn versions(&self, max_wait: Duration) -> Vec<Option<String>> {
        let servers = self.connector.servers().await.unwrap_or_default();
        let query = servers.split(',').map(|server| async move {
            let response = time::timeout(max_wait, srvr(server)).await.ok()?.ok()?;
            version(&response)
        });
        join_all(query).await
    }
}

/// The server's reply to `srvr`.
pub(super) async fn srvr(server: impl ToSocketAddrs) -> io::Result<String> {
    let mut stream = TcpStream::connect(server).await?;
    stream.write_all(b"srvr").await?;
    let mut response = String::new();
    stream.take(ANSWER_MAX).read_to_string(&mut response).await?;
    Ok(response)
}

/// The version without the commit that it was built from.
fn version(response: &str) -> Option<String> {
    let line = response.lines().find_map(|line| line.strip_prefix(PREFIX))?;
    let version = line.split([',', '-', ' ']).next().filter(|version| !version.is_empty())?;
    Some(format!("ZooKeeper {version}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_name_their_version() {
        let response = "Zookeeper version: 3.8.0-5a02a05eddb59aee6ac762f7ea82e92a68eb9c0f, built on \
                      2022-02-25 08:49 UTC\nLatency min/avg/max: 0/0.0/0\n";
        assert_eq!(version(response).as_deref(), Some("ZooKeeper 3.8.0"));
        let forbidden = "srvr is not executed because it is not in the whitelist.\n";
        assert_eq!(version(forbidden), None);
    }
}
