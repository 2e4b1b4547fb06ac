//! The embedded servers that `--embed` can start.

use clap::ValueEnum;

use locklab_shop::strategy::server::Backend;

/// A kind of embedded server, or all of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Embed {
    /// No server: Docker Compose passes variables that are not set as empty ones.
    #[value(name = "", hide = true)]
    Nothing,
    /// One Redis server that stores the stock. Locklab starts this server by default, unless you
    /// set a Redis URL.
    Redis,
    /// A Redis primary with two replicas and three Sentinels. The primary stores the stock.
    Sentinel,
    /// A Redis Cluster with three primaries and three replicas. The cluster stores the stock.
    Cluster,
    /// Five Redis servers that act as Redlock nodes.
    Redlock,
    /// An etcd cluster of three members.
    Etcd,
    /// A ZooKeeper ensemble of three servers.
    Zookeeper,
    /// A PostgreSQL server.
    Postgres,
    /// A MySQL or MariaDB server.
    Mysql,
    /// Every backend except Redis Sentinel and Redis Cluster.
    All,
}

impl Embed {
    /// The value that starts the servers of a backend.
    #[must_use]
    pub fn of(backend: Backend) -> Self {
        match backend {
            Backend::Redis => Self::Redis,
            Backend::Redlock => Self::Redlock,
            Backend::Etcd => Self::Etcd,
            Backend::ZooKeeper => Self::Zookeeper,
            Backend::Postgres => Self::Postgres,
            Backend::MySql => Self::Mysql,
        }
    }
}
