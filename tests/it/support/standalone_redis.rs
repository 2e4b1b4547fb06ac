//! A Redis server that a test configures and restarts.

use std::{fs, thread};

use reqwest::StatusCode;
use serde_json::Value;
use tempfile::NamedTempFile;
use tokio::process::{Child, Command};

use crate::support::{locklab_server::Server, polling::until, port::Port};

pub const UP: &str = "locklab_backend_up{backend=\"redis\"}";

/// Waits until the server reports its Redis as unusable with this message, on every endpoint.
pub async fn wait_until_unusable(server: &Server, message: &str) {
    let has_message = |text: &Value| text.as_str().is_some_and(|text| text.contains(message));
    until(&format!("it is said everywhere: {message}"), async || {
        let reply = server.get("/readyz").await;
        if reply.status != StatusCode::SERVICE_UNAVAILABLE || !has_message(&reply.json["detail"]) {
            return false;
        }
        assert_eq!(server.metric(UP).await, 0.0, "{message}");
        let strategies = server.get("/strategies").await.json;
        let rows = strategies["strategies"].as_array().unwrap().iter();
        let mut redis_rows = rows.filter(|row| row["store"] == "redis");
        redis_rows.all(|row| row["available"] == false && has_message(&row["reason"]))
    })
    .await;
}

pub async fn is_sold(server: &Server, lock: &str) {
    server.wait_for_sale(&format!("/purchase?product=p&lock={lock}")).await;
}

/// A Redis with custom settings, on a free port.
pub struct StandaloneRedis {
    pub url: String,
    child: Child,
    log: NamedTempFile,
    _port: Port,
}

impl StandaloneRedis {
    pub fn start(settings: &[&str]) -> Self {
        let reserved = Port::take();
        let port = reserved.number().to_string();
        let log = NamedTempFile::new().unwrap();
        let child = Command::new("redis-server")
            .args(settings)
            .args(["--port", &port, "--bind", "127.0.0.1", "--save", ""])
            .stdout(log.reopen().unwrap())
            .kill_on_drop(true)
            .spawn()
            .unwrap();
        Self { url: format!("redis://127.0.0.1:{port}"), child, log, _port: reserved }
    }
}

impl Drop for StandaloneRedis {
    fn drop(&mut self) {
        if thread::panicking() {
            let log = fs::read_to_string(&self.log).unwrap_or_default();
            eprintln!(
                "Redis at {} (exit status: {:?}) logged:\n{log}",
                self.url,
                self.child.try_wait()
            );
        }
    }
}
