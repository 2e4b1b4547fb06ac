//! Backend clients for Redis, etcd, ZooKeeper and SQL databases: connection management, health
//! probes and error classification.

#[cfg(any(feature = "etcd", feature = "redis", feature = "sql", feature = "zookeeper"))]
mod backend_timeout;
#[doc(hidden)]
pub mod circuit;
#[cfg(any(feature = "etcd", feature = "redis", feature = "sql", feature = "zookeeper"))]
mod client_state;
#[cfg(feature = "etcd")]
pub mod etcd;
#[cfg(not(all(feature = "etcd", feature = "zookeeper")))]
mod feature_disabled;
#[cfg(any(feature = "redis", feature = "sql"))]
#[doc(hidden)]
pub mod file_limit;
#[cfg(any(feature = "etcd", feature = "redis", feature = "sql", feature = "zookeeper"))]
pub mod health;
#[cfg(any(feature = "redis", feature = "sql"))]
mod idle_check;
pub mod metrics;
#[cfg(feature = "redis")]
mod ordered_watch;
#[cfg(feature = "redis")]
pub mod redis;
#[cfg(feature = "redis")]
pub mod redlock;
#[cfg(feature = "sql")]
pub mod sql;
pub mod status;
#[doc(hidden)]
pub mod subscription;
#[cfg(feature = "tls")]
pub mod tls;
#[cfg(any(feature = "redis", feature = "sql"))]
mod url_params;
#[cfg(feature = "zookeeper")]
pub mod zookeeper;

#[cfg(any(feature = "redis", feature = "sql"))]
pub use self::url_params::UnsupportedProtection;

/// Placeholders for a build without the `etcd` feature.
#[cfg(not(feature = "etcd"))]
#[doc(hidden)]
pub mod etcd {
    pub use std::convert::Infallible as InvalidEndpoint;

    pub use super::feature_disabled::Absent as EtcdClient;
}

/// Placeholders for a build without the `zookeeper` feature.
#[cfg(not(feature = "zookeeper"))]
#[doc(hidden)]
pub mod zookeeper {
    pub use std::convert::Infallible as InvalidHosts;

    pub use super::feature_disabled::Absent as ZooKeeperClient;
}
