//! Redis Sentinel: automatic and manual failover.

use std::collections::HashMap;

use locklab_locks::RetryPolicy;
use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use redis::{FromRedisValue, RedisResult};
use tempfile::TempDir;

use crate::support::{
    binary::{command_with_wrapper, output, text},
    cpu_budget::{Share, reserve},
    holder_set_contract::{LONG, Mode, Primitives, assert_blocks_and_wakes, release},
    locklab_server::Server,
    polling::until,
    port::Port,
    redis_cluster::single_node_cluster,
    redis_server::connect,
    standalone_redis::{StandaloneRedis, wait_until_unusable},
};

/// The embedded servers behind a `redis+sentinel://` URL.
struct SentinelGroup {
    /// The user and the password, which all of them share.
    login: String,
    sentinel: String,
}

/// Turns off the Sentinels' failure detection before they start.
const NO_DETECTION: &str = r#"case "$*" in
*--sentinel*) sed -i 's/\(down-after-milliseconds locklab\) .*/\1 600000/' "${1%/*}"/*.conf ;;
esac
exec redis-server "$@""#;

impl SentinelGroup {
    /// Starts a server whose Sentinels fail over only on command, never because of a stall.
    async fn start() -> (Server, Self, TempDir) {
        let (command, folder) =
            command_with_wrapper("redis-server", NO_DETECTION, &["--embed", "sentinel"]);
        let server = Server::run(command).discard_log();
        let group = Self::of(&server);
        // After a stall of two seconds, a Sentinel would suspend its work for thirty.
        group.send::<()>(&group.sentinel, &["SENTINEL", "DEBUG", "tilt-trigger", "600000"]).await;
        assert_eq!(group.primary_info().await["down-after-milliseconds"], "600000");
        group.set("failover-timeout", "600000").await;
        group.until_complete("2").await;
        (server, group, folder)
    }

    /// Changes a setting of the first Sentinel.
    async fn set(&self, setting: &str, value: &str) {
        let () = self.send(&self.sentinel, &["SENTINEL", "SET", "locklab", setting, value]).await;
    }

    fn of(server: &Server) -> Self {
        let (login, hosts) = server.redis.rsplit_once('@').unwrap();
        let login = login.strip_prefix("redis+sentinel://").unwrap().to_owned();
        let sentinel = hosts.split(',').next().unwrap().to_owned();
        Self { login, sentinel }
    }

    async fn try_send<T: FromRedisValue>(&self, address: &str, words: &[&str]) -> RedisResult<T> {
        let mut conn = connect(&format!("redis://{}@{address}", self.login)).await?;
        let mut command = redis::Cmd::new();
        command.arg(words).query_async(&mut conn).await
    }

    async fn send<T: FromRedisValue>(&self, address: &str, words: &[&str]) -> T {
        self.try_send(address, words).await.unwrap()
    }

    /// What the first Sentinel knows of the primary.
    async fn primary_info(&self) -> HashMap<String, String> {
        self.send(&self.sentinel, &["SENTINEL", "MASTER", "locklab"]).await
    }

    async fn primary(&self) -> String {
        let info = self.primary_info().await;
        format!("{}:{}", info["ip"], info["port"])
    }

    /// Waits until the Sentinels could replace the primary.
    async fn until_complete(&self, replicas: &str) {
        until("the Sentinels know each other and the replicas", async || {
            let state = self.primary_info().await;
            state["num-other-sentinels"] == "2" && state["num-slaves"] == replicas
        })
        .await;
        let primary = self.primary().await;
        until("the replicas have the data", async || {
            let info: String = self.send(&primary, &["INFO", "replication"]).await;
            info.matches("state=online").count().to_string() == replicas
        })
        .await;
    }
}

/// A client that buys finds the new primary, whether the old one has died or answers on.
#[tokio::test]
#[ignore = "slow"]
async fn new_primary_is_discovered() {
    let (server, group, _folder) = SentinelGroup::start().await;
    server.reset("p", 1_000).await;
    let sells = async || server.post("/purchase?product=p&lock=safe").await.outcome() == "sold";
    assert!(sells().await);
    let first = group.primary().await;
    let fail_over = ["SENTINEL", "FAILOVER", "locklab"];
    // It knows of the replicas before it has heard from them, and refuses until then.
    until("a Sentinel replaces the primary", async || {
        group.try_send::<()>(&group.sentinel, &fail_over).await.is_ok()
    })
    .await;
    until("another server is the primary", async || group.primary().await != first).await;
    let second = group.primary().await;
    until("the sales arrive there", async || {
        sells().await
            && group.send::<Option<i64>>(&second, &["HGET", "ledger:p", "sold"]).await > Some(1)
    })
    .await;
    let gaps = async || server.audit("p").await["gaps"].to_string();
    let is_reported = async || gaps().await.contains("restarted or replaced");
    until("it is said that sales may be missing", is_reported).await;
    // The Sentinels would take up to half a minute to demote the old primary.
    let (host, port) = second.split_once(':').unwrap();
    group.send::<()>(&first, &["REPLICAOF", host, port]).await;
    group.until_complete("2").await;
    let info: redis::InfoDict = group.send(&second, &["INFO", "server"]).await;
    signal::kill(Pid::from_raw(info.get("process_id").unwrap()), Signal::SIGKILL).unwrap();
    // Only one Sentinel detects the failure, so the election cannot end in a split vote.
    group.set("quorum", "1").await;
    group.set("failover-timeout", "10000").await;
    group.set("down-after-milliseconds", "5000").await;
    until("the next primary sells", async || sells().await).await;
    // Locklab asks all Sentinels, and this one may know it later.
    until("it is another one", async || group.primary().await != second).await;
}

/// Replicated leases still block others on the new primary, and can be released there.
#[tokio::test]
#[ignore = "slow"]
async fn semaphores_rw_locks_and_reentrant_locks_survive_a_failover() {
    let (server, group, _folder) = SentinelGroup::start().await;
    let ours = Primitives::connect(&server.redis).await;
    let theirs = Primitives::connect(&server.redis).await;
    let modes = [Mode::Permit, Mode::Read, Mode::Reentrant];
    let mut leases = Vec::new();
    for mode in modes {
        leases.extend(ours.block(mode, "held").await);
    }
    let first = group.primary().await;
    until("the replicas have the leases", async || {
        let info: String = group.send(&first, &["INFO", "replication"]).await;
        let written = info.lines().find_map(|it| it.strip_prefix("master_repl_offset:"));
        info.matches(&format!("state=online,offset={},", written.unwrap())).count() == 2
    })
    .await;
    until("a Sentinel replaces the primary", async || {
        let fail_over = ["SENTINEL", "FAILOVER", "locklab"];
        group.try_send::<()>(&group.sentinel, &fail_over).await.is_ok()
    })
    .await;
    until("another server is the primary", async || group.primary().await != first).await;
    let second = group.primary().await;
    let (host, port) = second.split_once(':').unwrap();
    group.send::<()>(&first, &["REPLICAOF", host, port]).await;
    for mode in modes {
        for client in [&ours, &theirs] {
            let attempt = async || client.acquire(mode, "probe", LONG, RetryPolicy::None).await;
            until("the client uses the new primary", async || attempt().await.is_ok()).await;
        }
        assert!(theirs.try_acquire(mode, "held").await.is_none(), "{mode:?}");
    }
    for lease in leases {
        release(lease).await;
    }
    let is_waiting = async |channel: &str| {
        let command = ["PUBSUB", "NUMSUB", &format!("{channel}:held")];
        group.send::<(String, u64)>(&second, &command).await.1 > 0
    };
    assert_blocks_and_wakes(&ours, &theirs, "held", is_waiting).await;
}

/// While a replica does not follow the new primary, the Sentinel that leads the failover goes on
/// showing the old one, which still takes writes. What is sold there would vanish.
#[tokio::test]
#[ignore = "slow"]
async fn lagging_replica_does_not_pin_the_old_primary() {
    let (server, group, _folder) = SentinelGroup::start().await;
    server.reset("p", 1_000).await;
    let first = group.primary().await;
    let replicas: Vec<HashMap<String, String>> =
        group.send(&group.sentinel, &["SENTINEL", "REPLICAS", "locklab"]).await;
    for replica in &replicas {
        let address = format!("{}:{}", replica["ip"], replica["port"]);
        // Whichever is promoted, the other one cannot follow it.
        group.send::<()>(&address, &["CONFIG", "SET", "masterauth", "wrong"]).await;
    }
    until("a Sentinel replaces the primary", async || {
        let fail_over = ["SENTINEL", "FAILOVER", "locklab"];
        group.try_send::<()>(&group.sentinel, &fail_over).await.is_ok()
    })
    .await;
    let mut second = first.clone();
    until("another server is the primary", async || {
        let query = ["SENTINEL", "GET-MASTER-ADDR-BY-NAME", "locklab"];
        let (host, port): (String, u16) = group.send(&group.sentinel, &query).await;
        second = format!("{host}:{port}");
        second != first
    })
    .await;
    until("the sales arrive there", async || {
        server.post("/purchase?product=p&lock=safe").await;
        group.send::<Option<i64>>(&second, &["HGET", "ledger:p", "sold"]).await > Some(0)
    })
    .await;
    assert_eq!(group.primary().await, first, "the failover is still not over");
}

/// Many Sentinels have no password, although their Redis has one.
#[tokio::test]
async fn subscribes_to_sentinels_with_or_without_a_password() {
    let server = Server::start(&["--embed", "sentinel"]);
    let group = SentinelGroup::of(&server);
    let listeners = async || {
        let clients: String = group.send(&group.sentinel, &["CLIENT", "LIST"]).await;
        clients.matches(" sub=1 ").count()
    };
    until("one listens with a password", async || listeners().await == 1).await;
    let open = ["ACL", "SETUSER", "default", "nopass"];
    group.send::<()>(&group.sentinel, &open).await;
    let _other = Server::start(&["--redis-url", &server.redis.replace("default:", ":")]);
    until("another one listens without", async || listeners().await == 2).await;
}

/// Sentinels and nodes in containers may name addresses that only they can reach. People are told
/// which one it is, and who has named it.
#[tokio::test]
async fn unreachable_announced_address_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    let closed_port = Port::take();
    let path = folder.path().to_str().unwrap();
    let port = closed_port.number().to_string();
    let settings = folder.path().join("sentinel.conf");
    std::fs::write(&settings, format!("sentinel monitor main 127.0.0.1 {port} 1\n")).unwrap();
    let sentinel =
        StandaloneRedis::start(&[settings.to_str().unwrap(), "--sentinel", "--dir", path]);
    let (node, _bus) =
        single_node_cluster(&["--dir", path, "--cluster-announce-port", &port]).await;
    let sentinels = sentinel.url.replace("redis://", "redis+sentinel://") + "/main";
    let nodes = node.url.replace("redis://", "redis+cluster://");
    for (url, subject) in [(sentinels, "the Sentinels announce"), (nodes, "the cluster announces")]
    {
        let server = Server::start(&["--redis-url", &url]);
        wait_until_unusable(&server, &format!("{subject} 127.0.0.1:{port}: ")).await;
    }
}

/// Another process may take a port after it was found free. Then others are tried.
#[tokio::test]
#[ignore = "slow"]
async fn port_conflict_is_retried() {
    let _cpu = reserve(Share::Core).await;
    let script = "[ \"$1\" != --version ] && mkdir \"$0.tried\" && \
                  echo 'bind: Address already in use' && exit 1; exec redis-server \"$@\"";
    let (command, _folder) = command_with_wrapper("redis-server", script, &["--embed", "sentinel"]);
    let server = Server::run(command).discard_log();
    until("a client buys", async || server.post("/purchase").await.outcome() == "sold").await;
    // Scenarios start such servers one by one.
    for (scenario, part) in [("failover", "--part=atomic"), ("partition", "--part=ghost")] {
        let arguments = [scenario, "--json", part];
        let (command, folder) = command_with_wrapper("redis-server", script, &arguments);
        let ended = output(command).await;
        assert!(folder.path().join("redis-server.tried").exists(), "its port was taken");
        let printed = text(&[ended.stdout, ended.stderr].concat());
        assert!(!printed.contains("already in use"), "{printed}");
    }
}

/// Refuses what Redis 6.0 does not know, which some distributions have.
const OLD_REDIS: &str = r#"case "$*" in
--version) echo 'Redis server v=6.0.16 sha=00000000:0'; exit ;;
*--sentinel*) ! grep sentinel-pass "${1%/*}"/*.conf || exit 1 ;;
*--cluster-port*) echo 'Bad directive or wrong number of arguments'; exit 1 ;;
esac
exec redis-server "$@""#;

/// It will do for Sentinels. Who wants a cluster is told what that needs.
#[tokio::test]
async fn old_redis_supports_sentinel_but_not_cluster() {
    let start = |embed| command_with_wrapper("redis-server", OLD_REDIS, &["--embed", embed]);
    let (command, _sentinels) = start("sentinel");
    let server = Server::run(command).discard_log();
    SentinelGroup::of(&server).until_complete("2").await;
    let (mut command, _cluster) = start("cluster");
    let output = command.env("LOCKLAB_LISTEN", "127.0.0.1:0").output().unwrap();
    let printed = text(&output.stderr);
    assert!(output.status.code() == Some(1) && printed.contains("needs Redis 7.0"), "{printed}");
}
