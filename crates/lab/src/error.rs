//! Startup errors of a lab.

use locklab_embedded::EmbeddedError;
use locklab_locks::clients::{
    etcd::InvalidEndpoint, redis::InvalidUrl, redlock::InvalidNodes, sql, tls::InvalidFiles,
    zookeeper::InvalidHosts,
};
use locklab_shop::stock::redis::ForeignKey;

const REDIS: &str = "redis://host:6379. For TLS, Sentinel, Cluster and Unix sockets, see \
                     docs/servers.md";
const REDLOCK: &str = "redis://host:6379 for each node";
const POSTGRES: &str =
    "postgres://user:password@host:5432/database. For a mysql:// URL, use --mysql-url";
const MYSQL: &str =
    "mysql://user:password@host:3306/database. For a postgres:// URL, use --postgres-url";

/// Replaces the URL grammar in a client's error with one example. Other errors stay as they are.
fn with_example(error: &impl ToString, example: &str) -> String {
    let text = error.to_string();
    match text.split_once("); expected ") {
        Some((cause, grammar)) if grammar.contains("://[user") => {
            format!("{cause}). Use a URL such as {example}")
        }
        _ => text,
    }
}

/// Why a lab could not be opened.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "the messages say what they are about")]
pub enum LabError {
    #[error("--redis-url (REDIS_URL): {}", with_example(.0, REDIS))]
    RedisUrl(#[from] InvalidUrl),
    #[error("--redlock-urls (REDLOCK_URLS): {}", with_example(.0, REDLOCK))]
    RedlockUrls(InvalidNodes),
    #[error("--etcd-endpoints (ETCD_ENDPOINTS): {0}")]
    EtcdEndpoints(InvalidEndpoint),
    #[error("--zookeeper-hosts (ZOOKEEPER_HOSTS): {0}")]
    ZooKeeperHosts(#[from] InvalidHosts),
    #[error(
        "invalid ZooKeeper TLS settings: {0}. Check --zookeeper-tls-ca, --zookeeper-tls-cert \
         and --zookeeper-tls-key, or the ZOOKEEPER_TLS_* environment variables"
    )]
    ZooKeeperTls(#[from] InvalidFiles),
    #[error("--postgres-url (POSTGRES_URL): {}", with_example(.0, POSTGRES))]
    PostgresUrl(sql::InvalidUrl),
    #[error("--mysql-url (MYSQL_URL): {}", with_example(.0, MYSQL))]
    MySqlUrl(sql::InvalidUrl),
    #[error(
        "--embed (LOCKLAB_EMBED) lists more than one Redis deployment for the stock. Choose only \
         one of redis, sentinel and cluster"
    )]
    Embed,
    #[error(
        "cannot put the product \"default\" on sale: {0}. To share this Redis, set --redis-prefix \
         (LOCKLAB_REDIS_PREFIX), as in --redis-prefix locklab:"
    )]
    ForeignKey(ForeignKey),
    #[error(transparent)]
    Embedded(#[from] EmbeddedError),
}

impl LabError {
    /// Whether the user has to change the configuration.
    #[must_use]
    pub fn is_usage(&self) -> bool {
        !matches!(self, Self::Embedded(_))
    }
}
