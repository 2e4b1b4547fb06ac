//! Lock holders that are not Locklab.

use std::process::Stdio;

use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt, BufReader},
    process::{Child, Command},
};

use crate::support::{locklab_server::Server, polling::until, repository::ROOT};

/// The listed locks, once the listing is complete. It omits a lock service that takes over a
/// second.
pub async fn list_locks(server: &Server, path: &str) -> Value {
    let mut listing = Value::Null;
    until("every lock service answers", async || {
        listing = server.get(path).await.json;
        listing["unseen"] == json!([])
    })
    .await;
    listing
}

/// The listed lock of a product; null if it is free.
pub async fn held(server: &Server, product: &str) -> Value {
    let listing = list_locks(server, &format!("/locks?product={product}")).await;
    let locks = listing["locks"].as_array().unwrap();
    assert!(locks.len() <= 1, "{listing}");
    locks.first().cloned().unwrap_or_default()
}

/// A program that holds the lock of this name with redis-py, for as long as it is kept.
pub async fn redis_py(url: &str, lock: &str) -> Child {
    let mut client = Command::new(format!("{ROOT}/.venv/bin/python"))
        .args([&format!("{ROOT}/tests/foreign/redis_held.py"), url, lock])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .expect("the tests need foreign clients; `make install-test` installs them");
    let mut stdout = BufReader::new(client.stdout.take().unwrap()).lines();
    assert_eq!(stdout.next_line().await.unwrap().as_deref(), Some("held"));
    client
}
