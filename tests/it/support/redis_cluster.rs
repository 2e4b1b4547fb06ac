//! A Redis Cluster, and direct access to its nodes.

use locklab_shop::{registry::Definition, strategy::Expected};
use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use redis::{FromRedisValue, RedisResult};
use serde_json::Value;

use crate::support::{
    locklab_server::Server,
    polling::until,
    port::Port,
    redis_server::{connect, redis_strategies},
    standalone_redis::StandaloneRedis,
};

pub const EMBED: [&str; 2] = ["--embed", "cluster"];

/// The key of a product's lock.
pub fn lock(product: &str) -> String {
    format!("lock:{{{product}}}")
}

/// The nodes behind a `redis+cluster://` URL.
pub struct Nodes {
    /// The password, which all of them share.
    pub password: String,
    pub hosts: Vec<String>,
}

impl Nodes {
    pub fn of(server: &Server) -> Self {
        let (login, hosts) = server.redis.rsplit_once('@').unwrap();
        let password = login.strip_prefix("redis+cluster://default:").unwrap().to_owned();
        Self { password, hosts: hosts.split(',').map(str::to_owned).collect() }
    }

    /// Like [`Self::of`], and turns failure detection off, so that a stall causes no failover.
    pub async fn without_failover(server: &Server) -> Self {
        let nodes = Self::of(server);
        for host in &nodes.hosts {
            let () = nodes.send(host, &["CONFIG", "SET", "cluster-node-timeout", "600000"]).await;
        }
        nodes
    }

    /// How many connections are subscribed to a channel, on all nodes.
    pub async fn subscriber_count(&self, channel: &str) -> u64 {
        let mut total = 0;
        for host in &self.hosts {
            let (_, count): (String, u64) = self.send(host, &["PUBSUB", "NUMSUB", channel]).await;
            total += count;
        }
        total
    }

    pub async fn try_send<T: FromRedisValue>(&self, host: &str, words: &[&str]) -> RedisResult<T> {
        let mut conn = connect(&format!("redis://:{}@{host}", self.password)).await?;
        redis::Cmd::new().arg(words).query_async(&mut conn).await
    }

    pub async fn send<T: FromRedisValue>(&self, host: &str, words: &[&str]) -> T {
        self.try_send(host, words).await.unwrap()
    }

    /// The id and host of each primary, according to a live node.
    pub async fn primaries(&self) -> Vec<(String, String)> {
        for host in &self.hosts {
            let Ok(nodes) = self.try_send::<String>(host, &["CLUSTER", "NODES"]).await else {
                continue;
            };
            let lines = nodes.lines().map(|line| line.split(' ').collect::<Vec<_>>());
            let primaries = lines.filter(|line| line[2].ends_with("master"));
            let id_and_host = |line: Vec<&str>| {
                (line[0].to_owned(), line[1].split('@').next().unwrap().to_owned())
            };
            return primaries.map(id_and_host).collect();
        }
        panic!("no node answers");
    }

    /// The slot of a product, and the host of its primary.
    pub async fn locate(&self, product: &str) -> (String, String) {
        let key = lock(product);
        for (_, host) in self.primaries().await {
            let slot: u16 = self.send(&host, &["CLUSTER", "KEYSLOT", &key]).await;
            // The slot's owner answers, and other nodes redirect.
            if self.try_send::<Option<String>>(&host, &["GET", &key]).await.is_ok() {
                return (slot.to_string(), host);
            }
        }
        panic!("no node has {key}");
    }

    /// The host of a primary's replica.
    pub async fn replica(&self, primary: &str) -> String {
        let primaries = self.primaries().await;
        let (id, _) = primaries.iter().find(|(_, host)| host == primary).unwrap();
        let replicas: Vec<String> = self.send(primary, &["CLUSTER", "REPLICAS", id]).await;
        let address = replicas[0].split(' ').nth(1).unwrap();
        address.split('@').next().unwrap().to_owned()
    }

    /// The process of a node.
    pub async fn process(&self, host: &str) -> Pid {
        let info: redis::InfoDict = self.send(host, &["INFO", "server"]).await;
        Pid::from_raw(info.get("process_id").unwrap())
    }

    /// Kills a node once its replica has caught up.
    pub async fn kill(&self, host: &str) {
        until("its replica has everything", async || {
            let info: String = self.send(host, &["INFO", "replication"]).await;
            let written = info.lines().find_map(|it| it.strip_prefix("master_repl_offset:"));
            info.contains(&format!("state=online,offset={},", written.unwrap()))
        })
        .await;
        signal::kill(self.process(host).await, Signal::SIGKILL).unwrap();
    }
}

/// The strategies that need nothing but Redis, and never oversell on one server.
pub fn correct_redis_strategies() -> impl Iterator<Item = &'static Definition> {
    redis_strategies().filter(|it| it.expected != Expected::Oversells)
}

/// How many units the ledger says were sold, and whether every sale was right.
pub async fn sold(server: &Server, product: &str) -> (usize, bool) {
    let mut audit = Value::Null;
    until("it is audited", async || {
        audit = server.audit(product).await;
        audit["sold"].is_u64()
    })
    .await;
    (audit["sold"].as_u64().unwrap().try_into().unwrap(), audit["ok"].as_bool().unwrap())
}

/// A single node that owns all slots. Its cluster bus port is reserved too, because another test
/// may be using the default.
pub async fn single_node_cluster(settings: &[&str]) -> (StandaloneRedis, Port) {
    let bus = Port::take();
    let cluster = ["--cluster-enabled", "yes", "--cluster-port", &bus.number().to_string()];
    let node = StandaloneRedis::start(&[settings, &cluster].concat());
    until("the node has all slots", async || {
        let Ok(mut conn) = connect(&node.url).await else { return false };
        let mut take = redis::cmd("CLUSTER");
        take.arg("ADDSLOTSRANGE").arg(0).arg(16_383);
        take.exec_async(&mut conn).await.is_ok()
    })
    .await;
    (node, bus)
}
