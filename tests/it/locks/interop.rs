//! Third-party lock clients and Locklab exclude each other on the same product, because each lock
//! uses the conventional layout of its backend.

use std::collections::HashMap;

use futures_util::future::join;
use locklab_locks::lease::suspension::Suspension;
use serde_json::Value;
use tokio::process::Command;

use crate::support::{backends::Farm, binary::text, locklab_server::Server, redis_server::Redis};

/// How often the foreign client holds the lock.
const HOLDS: usize = 40;

/// From when to when somebody held the lock, in nanoseconds of the machine's clock.
type Hold = (u64, u64);

/// Lets a foreign client hold the lock of `p`, by the name that it has there, and returns when it
/// did.
async fn foreign(client: &str, servers: &str, name: &str) -> Vec<Hold> {
    let root = env!("CARGO_MANIFEST_DIR");
    let output = Command::new(format!("{root}/.venv/bin/python"))
        .arg(format!("{root}/tests/foreign/{client}.py"))
        .args([servers, name, &HOLDS.to_string()])
        .kill_on_drop(true)
        .output()
        .await
        .expect("the tests need foreign clients; `make test` installs them");
    assert!(output.status.success(), "{}", text(&output.stderr));
    // Their clocks stand still while the machine is suspended, and ours does not.
    let time = |text: &str| text.parse::<u64>().unwrap() + Suspension::default().total_ns();
    let times = |line: &str| {
        let (began, ended) = line.split_once(' ').unwrap();
        (time(began), time(ended))
    };
    String::from_utf8(output.stdout).unwrap().lines().map(times).collect()
}

/// When our buyers held it, by the history: from the grant to the sending of the release.
async fn ours(server: &Server) -> Vec<Hold> {
    let history = server.get("/history/p").await.text;
    let (mut granted, mut holds) = (HashMap::new(), Vec::new());
    for line in history.lines() {
        let event: Value = serde_json::from_str(line).unwrap();
        let order = event["order_id"].as_str().unwrap().to_owned();
        match event["type"].as_str().unwrap() {
            "granted" => drop(granted.insert(order, event["at_ns"].as_u64().unwrap())),
            "released" => {
                let released = event["since_ns"].as_u64().unwrap();
                // The oldest records may be gone.
                holds.extend(granted.remove(&order).map(|granted| (granted, released)));
            }
            _ => {}
        }
    }
    holds
}

/// Buys with two buyers at a time, one that asks again and again and one that waits in whatever way
/// the lock has, until the foreign client is done. How often both held the lock at
/// once.
async fn overlaps(farm: &Farm, lock: &str, client: &str, servers: &str) -> usize {
    let name = match client {
        "etcdctl" => "locklab/p",
        "kazoo_lock" | "curator" => "/locklab/p",
        _ => "lock:p",
    };
    overlaps_at(&farm.server(&[]), lock, client, servers, name).await
}

/// The same, where the foreign client knows the lock of `p` by another name.
async fn overlaps_at(
    server: &Server,
    lock: &str,
    client: &str,
    servers: &str,
    name: &str,
) -> usize {
    server.reset("p", 1_000_000).await;
    let buy =
        format!("/purchase?product=p&lock={lock}&delay=5ms&ttl=60s&base=3ms&max_retries=1000");
    let buy = format!("{buy}&wait=60s");
    let buyer = async |retry: &str| loop {
        let reply = server.post(&format!("{buy}&retry={retry}")).await;
        assert!(["sold", "busy"].contains(&reply.outcome()), "{}", reply.text);
    };
    let foreign = tokio::select! {
        holds = foreign(client, servers, name) => holds,
        _ = join(buyer("fixed"), buyer("notify")) => unreachable!("buyers go on for ever"),
    };
    let ours = ours(server).await;
    assert!(
        foreign.len() == HOLDS && ours.len() > 2,
        "{} theirs, {} ours",
        foreign.len(),
        ours.len()
    );
    let pairs = foreign.iter().flat_map(|theirs| ours.iter().map(move |our| (theirs, our)));
    pairs.filter(|(theirs, our)| theirs.0 < our.1 && our.0 < theirs.1).count()
}

#[tokio::test]
#[ignore = "slow"]
async fn redis_py_and_locklab_exclude_each_other() {
    let farm = Farm::bare(Redis::start().await);
    let url = farm.redis.url();
    for lock in ["safe", "watchdog", "fenced"] {
        assert_eq!(overlaps(&farm, lock, "redis_lock", &url).await, 0, "{lock}");
    }
    // The control: whoever does not ask for the lock is seen to overlap.
    assert!(overlaps(&farm, "none", "redis_lock", &url).await > 0);
}

/// Under a prefix, the lock is the key of that name after the prefix.
#[tokio::test]
#[ignore = "slow"]
async fn redis_py_finds_the_lock_behind_the_prefix() {
    let (redis, server) = Redis::with_server(&["--redis-prefix", "shop:"]).await;
    let url = redis.url();
    assert_eq!(overlaps_at(&server, "safe", "redis_lock", &url, "shop:lock:p").await, 0);
    assert!(overlaps_at(&server, "safe", "redis_lock", &url, "lock:p").await > 0);
}

/// A foreign client and our buyers do not hold this lock at once. The control: another lock is
/// another lock.
async fn exclude_each_other(farm: &Farm, lock: &str, client: &str, servers: &str) {
    assert_eq!(overlaps(farm, lock, client, servers).await, 0, "{client}");
    assert!(overlaps(farm, "safe", client, servers).await > 0, "{client}");
}

#[tokio::test]
#[ignore = "slow"]
async fn redlock_py_and_locklab_exclude_each_other() {
    let farm = Farm::voting().await;
    exclude_each_other(&farm, "redlock", "redlock_py", &farm.redlock_urls()).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn etcdctl_and_locklab_exclude_each_other() {
    let farm = Farm::with_etcd().await;
    exclude_each_other(&farm, "etcd", "etcdctl", &farm.etcd.endpoints()).await;
}

/// Kazoo names its nodes otherwise than Curator and we do.
#[tokio::test]
#[ignore = "slow"]
async fn kazoo_and_locklab_exclude_each_other() {
    let farm = Farm::with_zookeeper().await;
    exclude_each_other(&farm, "zookeeper", "kazoo_lock", &farm.zookeeper.hosts).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn curator_and_locklab_exclude_each_other() {
    let farm = Farm::with_zookeeper().await;
    exclude_each_other(&farm, "zookeeper", "curator", &farm.zookeeper.hosts).await;
}
