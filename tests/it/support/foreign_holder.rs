//! Lock holders that are not Locklab.

use std::process::Stdio;

use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt, BufReader},
    process::{Child, Command},
};

use crate::support::{
    backends::Backends, locklab_server::Server, polling::until, repository::ROOT,
};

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

/// Runs a `clear_command` of `/locks`, with the address of each backend added.
pub async fn run_clear_command(backends: &Backends, command: &str) {
    let mut script = match command.split(' ').next().unwrap() {
        "redis-cli" => {
            let nodes = command.contains("Redlock").then_some(&backends.nodes[..]);
            let nodes = nodes.unwrap_or(std::slice::from_ref(&backends.redis));
            let calls =
                nodes.iter().map(|it| format!("command redis-cli -u '{}' \"$@\";", it.url()));
            format!("redis-cli() {{ {} }}", calls.collect::<String>())
        }
        "zkCli.sh" => format!(
            "zkCli.sh() {{ /usr/share/zookeeper/bin/zkCli.sh -server '{}' \"$@\" || true; }}",
            backends.zookeeper.hosts
        ),
        "psql" => format!("psql() {{ command psql '{}' \"$@\"; }}", backends.postgres.url),
        "mysql" => {
            let url = reqwest::Url::parse(&backends.mysql.url).unwrap();
            format!(
                "mysql() {{ command mysql -h 127.0.0.1 -P {} -u '{}' --password='{}' \"$@\"; }}",
                url.port().unwrap(),
                url.username(),
                url.password().unwrap_or_default(),
            )
        }
        _ => format!(
            "etcdctl() {{ command etcdctl --endpoints '{}' \"$@\"; }}",
            backends.etcd.endpoints()
        ),
    };
    script += &format!("\n{command}");
    let output = Command::new("bash").arg("-c").arg(script).output().await.unwrap();
    assert!(output.status.success(), "{command}: {output:?}");
}
