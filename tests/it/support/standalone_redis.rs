//! A Redis server that a test configures and restarts.

use std::process::Stdio;

use reqwest::StatusCode;
use serde_json::Value;
use tokio::process::{Child, Command};

use crate::support::{
    locklab_server::{Server, until},
    proxy::Port,
};

pub const UP: &str = "locklab_backend_up{backend=\"redis\"}";

/// Waits until the server reports its Redis as unusable with this message, on every endpoint.
pub async fn is_unfit(server: &Server, words: &str) {
    let says_so = |text: &Value| text.as_str().is_some_and(|text| text.contains(words));
    until(&format!("it is said everywhere: {words}"), async || {
        let reply = server.get("/readyz").await;
        if reply.status != StatusCode::SERVICE_UNAVAILABLE || !says_so(&reply.json["detail"]) {
            return false;
        }
        assert_eq!(server.metric(UP).await, 0.0, "{words}");
        let strategies = server.get("/strategies").await.json;
        let rows = strategies["strategies"].as_array().unwrap().iter();
        let mut at_redis = rows.filter(|row| row["store"] == "redis");
        at_redis.all(|row| row["available"] == false && says_so(&row["reason"]))
    })
    .await;
}

pub async fn is_sold(server: &Server, lock: &str) {
    server.sells(&format!("/purchase?product=p&lock={lock}")).await;
}

/// A Redis with custom settings, on a free port.
pub struct Own {
    pub url: String,
    _child: Child,
    _port: Port,
}

impl Own {
    pub fn start(settings: &[&str]) -> Self {
        let kept = Port::take();
        let port = kept.number().to_string();
        let child = Command::new("redis-server")
            .args(settings)
            .args(["--port", &port, "--bind", "127.0.0.1", "--save", ""])
            .stdout(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .unwrap();
        Self { url: format!("redis://127.0.0.1:{port}"), _child: child, _port: kept }
    }
}
