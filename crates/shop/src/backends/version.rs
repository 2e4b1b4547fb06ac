//! Queries the configured backends for their product names and versions.

use std::{collections::BTreeMap, sync::Arc};

use futures_util::future::join_all;
use serde::Serialize;
use tokio::time::{self, Duration};

use super::{Backends, Database};
use crate::strategy::server::Backend;
use locklab_locks::clients::{
    metrics::Op,
    redis::RedisClient,
    sql::{Dialect, SqlClient},
};

/// How long a server may take to answer: nothing important depends on it.
const QUERY_TIMEOUT: Duration = Duration::from_secs(2);
/// The version of a server that did not answer.
const UNKNOWN: &str = "unknown";
/// The fields by which servers with the protocol of Redis name themselves. Valkey and Dragonfly
/// also have `redis_version`, for the Redis that they are compatible with, so it comes last.
const REDIS_NAMES: [(&str, &str); 3] =
    [("valkey_version", "Valkey"), ("dragonfly_version", "Dragonfly"), ("redis_version", "Redis")];

/// The product and version of a server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ServerVersion {
    /// The kind of server.
    pub backend: &'static str,
    /// The product and its version; with several servers, of each.
    pub version: String,
}

impl Backends {
    /// The version of every configured server. A server that does not answer in time is "unknown".
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub async fn versions(&self) -> Vec<ServerVersion> {
        let redis = async { vec![of_redis(&self.redis).await] };
        let redlock = async {
            let Ok(nodes) = &self.redlock else { return Vec::new() };
            join_all(nodes.clients().iter().map(|node| of_redis(node))).await
        };
        let etcd = async {
            let Ok(client) = &self.etcd else { return Vec::new() };
            client.versions(QUERY_TIMEOUT).await
        };
        let zookeeper = async {
            let Ok(client) = &self.zookeeper else { return Vec::new() };
            client.versions(QUERY_TIMEOUT).await
        };
        let (redis, redlock, etcd, zookeeper, postgres, mysql) = tokio::join!(
            redis,
            redlock,
            etcd,
            zookeeper,
            of_database(&self.postgres),
            of_database(&self.mysql)
        );
        let all = [
            (Backend::Redis, redis),
            (Backend::Redlock, redlock),
            (Backend::Etcd, etcd),
            (Backend::ZooKeeper, zookeeper),
            (Backend::Postgres, postgres),
            (Backend::MySql, mysql),
        ];
        let known = all.into_iter().filter(|(_, versions)| !versions.is_empty());
        known.map(|(backend, versions)| summarize(backend.into(), versions)).collect()
    }
}

async fn of_redis(client: &RedisClient) -> Option<String> {
    let mut query = redis::cmd("INFO");
    query.arg("server");
    // Boxed, because callers are deeply nested and would hit the compiler's recursion limit.
    let info = Box::pin(client.command::<redis::InfoDict>(Op::Info, &query));
    let info = time::timeout(QUERY_TIMEOUT, info).await;
    let info = info.ok()?.ok()?;
    REDIS_NAMES
        .iter()
        .find_map(|(field, product)| Some(format!("{product} {}", info.get::<String>(field)?)))
}

async fn of_database(database: &Result<Database, String>) -> Vec<Option<String>> {
    match database {
        Ok(database) => vec![of_sql(&database.stock).await],
        Err(_) => Vec::new(),
    }
}

/// The version of a database, if it answers.
async fn of_sql(client: &Arc<SqlClient>) -> Option<String> {
    let query = async {
        let mut session = client.session_soon().await?;
        session.rows::<(String,)>(Op::Read, "SELECT version()", &[]).await
    };
    let rows = time::timeout(QUERY_TIMEOUT, query).await.ok()?.ok()?;
    let (text,) = rows.into_iter().next()?;
    parse_version(client.dialect(), &text)
}

/// The product and its version, from the result of `SELECT version()`.
fn parse_version(dialect: Dialect, text: &str) -> Option<String> {
    let mut words = text.split_whitespace();
    match dialect {
        // The text continues with the platform and the compiler.
        Dialect::Postgres => Some(format!("{} {}", words.next()?, words.next()?)),
        Dialect::MySql => {
            let version = words.next()?;
            let maria = version.split_once("-MariaDB").map(|(version, _)| version);
            Some(maria.map_or_else(|| format!("MySQL {version}"), |it| format!("MariaDB {it}")))
        }
    }
}

/// The versions of all servers of one kind, with the number of servers that have each.
fn summarize(backend: &'static str, versions: Vec<Option<String>>) -> ServerVersion {
    let mut counts = BTreeMap::<String, usize>::new();
    for version in versions {
        *counts.entry(version.unwrap_or_else(|| UNKNOWN.to_owned())).or_default() += 1;
    }
    let labels = counts.into_iter().map(|(version, count)| match count {
        1 => version,
        many => format!("{many} × {version}"),
    });
    ServerVersion { backend, version: labels.collect::<Vec<_>>().join(", ") }
}

/// The version of one database, for callers without [`Backends`].
pub async fn of_client(client: &Arc<SqlClient>) -> ServerVersion {
    summarize(client.dialect().into(), vec![of_sql(client).await])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn database_version_strings_are_parsed() {
        let postgres =
            "PostgreSQL 15.13 (Debian 15.13-0+deb12u1) on x86_64-pc-linux-gnu, compiled by";
        assert_eq!(parse_version(Dialect::Postgres, postgres).as_deref(), Some("PostgreSQL 15.13"));
        let mysql = |text| parse_version(Dialect::MySql, text).unwrap_or_default();
        assert_eq!(mysql("10.11.11-MariaDB-0+deb12u1"), "MariaDB 10.11.11");
        assert_eq!(mysql("8.0.36"), "MySQL 8.0.36");
        assert_eq!(parse_version(Dialect::MySql, ""), None);
    }

    #[test]
    fn identical_versions_are_grouped() {
        let of = |versions: &[Option<&str>]| {
            summarize("etcd", versions.iter().map(|it| it.map(str::to_owned)).collect()).version
        };
        assert_eq!(of(&[Some("etcd 3.4")]), "etcd 3.4");
        assert_eq!(of(&[None, Some("etcd 3.4"), Some("etcd 3.4")]), "2 × etcd 3.4, unknown");
    }
}
