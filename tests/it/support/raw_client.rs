//! An HTTP client on a raw socket, which can disconnect at any moment.

use nix::sys::resource::{Resource, getrlimit, setrlimit};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

use crate::support::locklab_server::Server;

/// Lets this process open thousands of connections.
pub fn raise_file_limit() {
    let (soft, hard) = getrlimit(Resource::RLIMIT_NOFILE).unwrap();
    setrlimit(Resource::RLIMIT_NOFILE, soft.max(hard.min(10_000)), hard).unwrap();
}

/// A purchase over a connection of its own.
pub struct Client(TcpStream);

impl Client {
    pub async fn send(server: &Server, path: &str) -> Self {
        let address = server.url.trim_start_matches("http://");
        let mut socket = TcpStream::connect(address).await.unwrap();
        let request =
            format!("POST {path} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n");
        socket.write_all(request.as_bytes()).await.unwrap();
        Self(socket)
    }

    /// Waits for the end of the reply.
    pub async fn assert_ok(&mut self) {
        let mut reply = String::new();
        self.0.read_to_string(&mut reply).await.unwrap();
        assert!(reply.starts_with("HTTP/1.1 200"), "{reply}");
    }

    /// Hangs up, and returns once the server has noticed: it has closed its side without a reply.
    pub async fn disconnect(self) {
        assert_eq!(self.half_close().await, "", "it was answered before it hung up");
    }

    /// The same, and gives the reply if there was one before that.
    pub async fn half_close(mut self) -> String {
        self.0.shutdown().await.unwrap();
        let mut reply = String::new();
        self.0.read_to_string(&mut reply).await.unwrap();
        reply
    }
}
