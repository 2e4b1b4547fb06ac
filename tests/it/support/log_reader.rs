//! Reads the log of a running server.

use std::io;

use crate::support::locklab_server::Server;

/// Stops the server and returns what it has logged.
pub async fn log(mut server: Server) -> String {
    let log = server.log.take().unwrap();
    server.terminate().await;
    io::read_to_string(log).unwrap()
}
