//! The embedded servers that `--embed` can start.

use clap::ValueEnum;

use locklab_shop::strategy::server::Backend;

/// A kind of embedded server, or all of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Embed {
    /// No server: Docker Compose passes variables that nobody has set as empty ones.
    #[value(name = "", hide = true)]
    Nothing,
    /// One Redis for the stock; started by default if there is no --redis-url.
    Redis,
    /// Redis for the stock, with two replicas and three Sentinels for failover.
    Sentinel,
    /// A Redis Cluster for the stock, with three primaries and three replicas.
    Cluster,
    /// Five Redis servers as Redlock nodes.
    Redlock,
    /// An etcd cluster of three members.
    Etcd,
    /// A ZooKeeper ensemble of three servers.
    Zookeeper,
    /// A PostgreSQL server.
    Postgres,
    /// A MySQL or MariaDB server.
    Mysql,
    /// All of the above, except sentinel and cluster.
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
