//! A real Redis with fault injection.

use std::{net::SocketAddr, sync::Arc};

use futures_util::future::join_all;
use locklab_embedded::{Embedded, EmbeddedError, fake_clock::Clock, redis::RedisSpec};
use locklab_locks::clients::redlock::VOTER_KEY;
use locklab_shop::{
    registry::Definition,
    strategy::server::{Backend, Store},
};
use nix::sys::signal::Signal;
use redis::{AsyncConnectionConfig, RedisResult, aio::MultiplexedConnection};

use crate::support::{
    locklab_server::Server,
    polling::until,
    port::Port,
    proxy::Proxy,
    server_pool::{PooledServer, ServerPool},
    timeouts::BACKEND_TIMEOUT,
};

type Nodes = Vec<Arc<Embedded>>;

/// Idle sets of five Redlock nodes.
static POOL: ServerPool<Nodes> = ServerPool::new();

/// A direct connection.
pub async fn connect(url: &str) -> RedisResult<MultiplexedConnection> {
    let config = AsyncConnectionConfig::new()
        .set_connection_timeout(Some(BACKEND_TIMEOUT))
        .set_response_timeout(Some(BACKEND_TIMEOUT));
    let client = redis::Client::open(url)?;
    client.get_multiplexed_async_connection_with_config(&config).await
}

/// An embedded Redis that several servers can share.
#[derive(Clone)]
pub struct Redis {
    server: Arc<Embedded>,
    /// The pooled set of nodes that it belongs to, if any.
    pooled: Option<Arc<PooledServer<Nodes>>>,
}

impl Redis {
    /// Sets the marker that a Redlock node needs in order to vote: its run id.
    pub async fn mark_as_voter(&self, key: &str) {
        let info: String = self.send(&["INFO", "server"]).await;
        let process = info.lines().find_map(|line| line.strip_prefix("run_id:")).unwrap();
        self.send::<()>(&["SET", key, process.trim()]).await;
    }

    pub async fn start() -> Self {
        Self::open(locklab_embedded::redis::start().await).await
    }

    /// Starts a Redis with a fake wall clock, which can be stepped.
    pub async fn with_clock(clock: &Clock) -> Self {
        // Reserve the port until Redis listens on it.
        let port = Port::take();
        let address = SocketAddr::from(([127, 0, 0, 1], port.number()));
        let spec = RedisSpec::at(address, clock.through());
        Self::open(locklab_embedded::redis::start_at(&spec).await).await
    }

    /// Disables authentication on a started Redis.
    async fn open(redis: Result<Embedded, EmbeddedError>) -> Self {
        let redis =
            redis.expect("the tests need a real redis-server; `make install-test` installs it");
        until("it lets everybody in", async || {
            let Ok(mut conn) = connect(&redis.url()).await else { return false };
            let mut open = redis::cmd("CONFIG");
            open.arg(&["SET", "requirepass", "", "masterauth", ""])
                .query_async::<()>(&mut conn)
                .await
                .is_ok()
        })
        .await;
        Self { server: Arc::new(redis), pooled: None }
    }

    /// A Redis, and a Locklab that uses it.
    pub async fn with_server(arguments: &[&str]) -> (Self, Server) {
        let redis = Self::start().await;
        let server = redis.server(arguments);
        (redis, server)
    }

    /// A Redis, and two Locklabs that use it.
    pub async fn with_two_servers() -> (Self, [Server; 2]) {
        let redis = Self::start().await;
        let servers = [redis.server(&[]), redis.server(&[])];
        (redis, servers)
    }

    /// A Redis, and a Locklab that reaches it through a proxy.
    pub async fn behind_proxy(arguments: &[&str]) -> (Self, Proxy, Server) {
        let redis = Self::start().await;
        let proxy = Proxy::start(&redis.url()).await;
        let server = Server::start(&[&["--redis-url", &proxy.url()], arguments].concat());
        (redis, proxy, server)
    }

    /// A locklab that sells from it.
    pub fn server(&self, arguments: &[&str]) -> Server {
        Server::start(&[&["--redis-url", &self.url()], arguments].concat())
    }

    /// Its URL, which needs no password.
    pub fn url(&self) -> String {
        format!("redis://{}", self.server.address())
    }

    /// Its Unix socket.
    pub fn socket(&self) -> String {
        locklab_embedded::redis::socket(&self.server).split('?').next().unwrap().to_owned()
    }

    /// Makes it hang: it keeps its connections and answers nothing.
    pub fn hang(&self) {
        assert!(self.pooled.is_none(), "a pooled server must not be broken");
        self.server.signal(Signal::SIGSTOP).expect("redis runs");
    }

    /// Ends a hang.
    pub fn wake(&self) {
        self.server.signal(Signal::SIGCONT).expect("redis runs");
    }

    pub async fn connect(&self) -> MultiplexedConnection {
        connect(&self.url()).await.unwrap()
    }

    /// Sends one command and returns its reply.
    pub async fn send<T: redis::FromRedisValue>(&self, command: &[&str]) -> T {
        let mut cmd = redis::cmd(command[0]);
        cmd.arg(&command[1..]);
        cmd.query_async(&mut self.connect().await).await.unwrap()
    }

    /// Its host and its port.
    pub fn address(&self) -> (String, String) {
        let url = self.url();
        let (host, port) = url.trim_start_matches("redis://").split_once(':').unwrap();
        (host.to_owned(), port.to_owned())
    }

    /// Makes it a replica of `primary`, and waits until it has caught up.
    pub async fn replicate_from(&self, primary: &Self) {
        let (host, port) = primary.address();
        let () = self.send(&["REPLICAOF", &host, &port]).await;
        until("it has everything", async || {
            let command = &["INFO", "replication"];
            let info: redis::InfoDict = self.send(command).await;
            let has_data = info.get::<String>("master_link_status").as_deref() == Some("up");
            // The primary reports it online a little later.
            has_data && primary.send::<String>(command).await.contains("state=online")
        })
        .await;
    }

    /// Deletes the product's lock, and notifies the waiters.
    pub async fn release(&self, product: &str) {
        self.send::<()>(&["DEL", &format!("lock:{product}")]).await;
        self.send::<()>(&["PUBLISH", &format!("released:{product}"), ""]).await;
    }

    /// How many connections are subscribed to a channel.
    pub async fn subscriber_count(&self, channel: &str) -> u64 {
        let (_, count): (String, u64) = self.send(&["PUBSUB", "NUMSUB", channel]).await;
        count
    }

    /// Whether the product's lock exists.
    pub async fn is_locked(&self, product: &str) -> bool {
        let keys = [format!("lock:{product}"), format!("lock:postgres/{product}")];
        self.send::<i64>(&["EXISTS", &keys[0], &keys[1]]).await > 0
    }
}

/// The denials in `ACL LOG`, without the library's own `CLIENT SETINFO` (Redis 7.2 and later).
pub fn acl_denials(log: Vec<redis::Value>) -> Vec<redis::Value> {
    log.into_iter().filter(|it| !format!("{it:?}").contains("client|setinfo")).collect()
}

/// The strategies that need nothing but Redis.
pub fn redis_strategies() -> impl Iterator<Item = &'static Definition> {
    Definition::all().filter(|it| (it.store, it.backend) == (Store::Redis, Backend::Redis))
}

/// The nodes of Redlock, all of which vote.
pub async fn voters() -> Vec<Redis> {
    let nodes = join_all((0..5).map(|_| Redis::start())).await;
    // The nodes are new, so they need no restart delay.
    join_all(nodes.iter().map(|node| node.mark_as_voter(VOTER_KEY))).await;
    nodes
}

/// Pooled voting nodes, for tests that do not break or reconfigure them.
pub async fn pooled_voters() -> Vec<Redis> {
    let start = async || {
        let nodes = join_all((0..5).map(|_| Redis::start())).await;
        nodes.into_iter().map(|node| node.server).collect::<Nodes>()
    };
    let pooled = Arc::new(POOL.checkout(start).await);
    let node = |server: &Arc<Embedded>| {
        let server = Arc::clone(server);
        let pooled = Some(Arc::clone(&pooled));
        Redis { server, pooled }
    };
    let nodes: Vec<Redis> = pooled.server.iter().map(node).collect();
    let empty = nodes.iter().map(async |node| {
        // Any data is left over from finished tests.
        node.send::<()>(&["FLUSHALL"]).await;
        node.mark_as_voter(VOTER_KEY).await;
    });
    join_all(empty).await;
    nodes
}
