//! The backends of all strategies, as one fixture.

use futures_util::future::{join, join_all, join3};
use locklab_shop::strategy::server::Backend;

use crate::support::{
    etcd_server::Etcd,
    locklab_server::Server,
    proxy::Proxy,
    redis_server::{Redis, pooled_voters, voters},
    sql_servers::{MySql, Postgres},
    zookeeper_server::ZooKeeper,
};

/// Every server that any strategy needs, for several locklabs to share.
pub struct Backends {
    pub redis: Redis,
    /// The nodes of Redlock.
    pub nodes: Vec<Redis>,
    pub etcd: Etcd,
    pub zookeeper: ZooKeeper,
    pub postgres: Postgres,
    pub mysql: MySql,
}

impl Backends {
    /// Starts all backends. Only the Redis may be broken or reconfigured.
    pub async fn start() -> Self {
        let servers = join3(Redis::start(), pooled_voters(), Etcd::pooled());
        let databases = join(Postgres::shared(), MySql::shared());
        let ((redis, nodes, etcd), (postgres, mysql)) = join(servers, databases).await;
        Self { redis, nodes, etcd, zookeeper: ZooKeeper::shared(), postgres, mysql }
    }

    /// A Redis, and the nodes of Redlock, which are not to be broken.
    pub async fn with_redlock() -> Self {
        let (redis, nodes) = join(Redis::start(), pooled_voters()).await;
        Self { nodes, ..Self::redis_only(redis) }
    }

    /// A Redis, and dedicated Redlock nodes for fault injection.
    pub async fn with_dedicated_redlock() -> Self {
        let (redis, nodes) = join(Redis::start(), voters()).await;
        Self { nodes, ..Self::redis_only(redis) }
    }

    /// A Redis, and an etcd that is not to be broken.
    pub async fn with_etcd() -> Self {
        let (redis, etcd) = join(Redis::start(), Etcd::pooled()).await;
        Self { etcd, ..Self::redis_only(redis) }
    }

    /// A Redis, and a root of the ZooKeeper that tests share.
    pub async fn with_zookeeper() -> Self {
        Self { zookeeper: ZooKeeper::shared(), ..Self::redis_only(Redis::start().await) }
    }

    /// A Redis, and a new database.
    pub async fn with_postgres() -> Self {
        let (redis, postgres) = join(Redis::start(), Postgres::shared()).await;
        Self { postgres, ..Self::redis_only(redis) }
    }

    pub async fn with_mysql() -> Self {
        let (redis, mysql) = join(Redis::start(), MySql::shared()).await;
        Self { mysql, ..Self::redis_only(redis) }
    }

    /// A Redis, and a new database of each kind.
    pub async fn with_databases() -> Self {
        let (backends, mysql) = join(Self::with_postgres(), MySql::shared()).await;
        Self { mysql, ..backends }
    }

    /// Only a Redis.
    pub fn redis_only(redis: Redis) -> Self {
        let etcd = Etcd::absent();
        let zookeeper = ZooKeeper::absent();
        let postgres = Postgres::absent();
        let mysql = MySql::absent();
        Self { redis, nodes: Vec::new(), etcd, zookeeper, postgres, mysql }
    }

    /// Whether the product's lock exists, at any of them.
    pub async fn is_locked(&self, product: &str) -> bool {
        let servers = self.nodes.iter().chain([&self.redis]);
        let in_redis = join_all(servers.map(|redis| redis.is_locked(product))).await;
        in_redis.contains(&true)
            || !self.etcd.keys(product).await.is_empty()
            || !self.zookeeper.nodes(product).await.is_empty()
            || self.postgres.is_locked(product).await
            || self.mysql.is_locked(product).await
    }

    /// The nodes' URLs, as a flag value.
    pub fn redlock_urls(&self) -> String {
        self.nodes.iter().map(Redis::url).collect::<Vec<_>>().join(",")
    }

    /// A locklab that uses all of it.
    pub fn server(&self, arguments: &[&str]) -> Server {
        self.server_at(&self.redis.url(), arguments)
    }

    /// The flags of all backends, with each server's address replaced by what `route` returns.
    pub async fn flags_through(
        &self,
        mut route: impl AsyncFnMut(Backend, &str) -> String,
    ) -> Vec<String> {
        let mysql = format!("{}?ssl-mode=DISABLED", self.mysql.url);
        let mut flags = Vec::new();
        for (backend, flag, urls) in [
            (Backend::Redis, "redis-url", self.redis.url()),
            (Backend::Redlock, "redlock-urls", self.redlock_urls()),
            (Backend::Etcd, "etcd-endpoints", self.etcd.endpoints()),
            (Backend::ZooKeeper, "zookeeper-hosts", self.zookeeper.hosts.clone()),
            (Backend::Postgres, "postgres-url", self.postgres.url.clone()),
            (Backend::MySql, "mysql-url", mysql),
        ] {
            let mut routed = format!("--{flag}=");
            for part in urls.split_inclusive(['@', '/', ',']) {
                let address = part.trim_end_matches(['/', ',']);
                routed += &match address.starts_with("127.0.0.1:") {
                    true => part.replace(address, &route(backend, address).await),
                    false => part.to_owned(),
                };
            }
            flags.push(routed);
        }
        flags
    }

    /// A Locklab that reaches every backend through a proxy; of Redlock, only the first node.
    pub async fn server_behind_proxies(
        &self,
        arguments: &[&str],
    ) -> (Server, Vec<(Backend, Proxy)>) {
        let mut proxies: Vec<(Backend, Proxy)> = Vec::new();
        let route = async |backend, address: &str| {
            if proxies.iter().any(|(known, _)| *known == backend) {
                return address.to_owned();
            }
            let proxy = Proxy::start(address).await;
            let address = proxy.address.clone();
            proxies.push((backend, proxy));
            address
        };
        let flags = self.flags_through(route).await;
        let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
        (Server::start(&[&flags, arguments].concat()), proxies)
    }

    /// A Locklab that reaches its Redis through `redis_url`.
    pub fn server_at(&self, redis_url: &str, arguments: &[&str]) -> Server {
        let nodes = self.redlock_urls();
        let members = self.etcd.endpoints();
        let mut all = vec!["--redis-url", redis_url, "--etcd-endpoints", &members];
        all.extend(["--zookeeper-hosts", &self.zookeeper.hosts]);
        all.extend(["--postgres-url", &self.postgres.url, "--mysql-url", &self.mysql.url]);
        if !arguments.contains(&"--redlock-urls") {
            all.extend(["--redlock-urls", &nodes]);
        }
        Server::start(&[&all, arguments].concat())
    }
}
