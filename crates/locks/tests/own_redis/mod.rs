//! Test fixture: a dedicated Redis server for one test.

use std::process::Stdio;

use redis::{AsyncConnectionConfig, aio::MultiplexedConnection};
use tempfile::TempDir;
use tokio::{
    net::TcpSocket,
    process::{Child, Command},
    time::{self, Duration},
};

/// How long to wait for what must happen before the test fails, on a machine however slow.
pub const TEST_TIMEOUT: Duration = Duration::from_secs(120);
/// The polling interval.
pub const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A Redis that ends with the test.
pub struct Redis {
    pub url: String,
    connection: MultiplexedConnection,
    _server: Child,
    _folder: TempDir,
    /// Reserves the port for as long as this is kept.
    _port: TcpSocket,
}

impl Redis {
    /// Starts it, and waits until it answers.
    pub async fn start() -> Self {
        let folder = TempDir::new().unwrap();
        let port = TcpSocket::new_v4().unwrap();
        // So the server can listen there nevertheless.
        port.set_reuseaddr(true).unwrap();
        port.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let number = port.local_addr().unwrap().port().to_string();
        let mut server = Command::new("redis-server")
            .args(["--port", &number, "--bind", "127.0.0.1"])
            .args(["--save", "", "--appendonly", "no"])
            .current_dir(folder.path())
            .stdout(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .expect("these tests need redis-server: install the package redis-server");
        let url = format!("redis://127.0.0.1:{number}");
        let client = redis::Client::open(url.as_str()).unwrap();
        // The library would wait for half a second for a reply, and no longer.
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(Some(TEST_TIMEOUT))
            .set_response_timeout(Some(TEST_TIMEOUT));
        loop {
            let connected = client.get_multiplexed_async_connection_with_config(&config).await;
            if let Ok(connection) = connected {
                return Self { url, connection, _server: server, _folder: folder, _port: port };
            }
            assert!(server.try_wait().unwrap().is_none(), "redis-server has ended");
            time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Sends a command, and waits for its reply.
    pub async fn send<T: redis::FromRedisValue>(&self, command: &[&str]) -> T {
        let mut cmd = redis::cmd(command[0]);
        cmd.arg(&command[1..]);
        cmd.query_async(&mut self.connection.clone()).await.unwrap()
    }
}
