//! Shared servers for commands that would otherwise start embedded ones, which takes seconds for a
//! database or a ZooKeeper ensemble. `environment.rs`, `anomaly.rs` and others test the embedded
//! servers.

use std::process::Command;

use locklab_shop::{registry::Definition, strategy::server::Backend};

use crate::support::{
    backends::Backends,
    etcd_server::Etcd,
    redis_server::{Redis, pooled_voters},
    sql_servers::{MySql, Postgres},
    zookeeper_server::ZooKeeper,
};

/// The backends for the strategies in a command line. `None` if they need only Redis, which starts
/// quickly.
pub async fn servers(words: &[&str]) -> Option<Backends> {
    let is_named = |strategy: &&Definition| {
        words.iter().any(|word| word.split(['=', ',']).any(|name| name == strategy.name))
    };
    let mut strategies: Vec<&Definition> = Definition::all().filter(is_named).collect();
    if strategies.is_empty() && words.contains(&"--all") {
        strategies.extend(Definition::built_in());
    }
    let needs = |backend: Backend| {
        strategies
            .iter()
            .any(|strategy| strategy.backend == backend || Backend::from(strategy.store) == backend)
    };
    let others =
        [Backend::Redlock, Backend::Etcd, Backend::ZooKeeper, Backend::Postgres, Backend::MySql];
    if !others.into_iter().any(needs) {
        return None;
    }
    let mut backends = Backends::redis_only(Redis::start().await);
    if needs(Backend::Redlock) {
        backends.nodes = pooled_voters().await;
    }
    if needs(Backend::Etcd) {
        backends.etcd = Etcd::pooled().await;
    }
    if needs(Backend::ZooKeeper) {
        backends.zookeeper = ZooKeeper::shared();
    }
    if needs(Backend::Postgres) {
        backends.postgres = Postgres::shared().await;
    }
    if needs(Backend::MySql) {
        backends.mysql = MySql::shared().await;
    }
    Some(backends)
}

/// Points a command at these backends.
pub fn set_backend_urls(command: &mut Command, backends: &Backends) {
    command.envs([
        ("REDIS_URL", backends.redis.url()),
        ("REDLOCK_URLS", backends.redlock_urls()),
        ("ETCD_ENDPOINTS", backends.etcd.endpoints()),
        ("ZOOKEEPER_HOSTS", backends.zookeeper.hosts.clone()),
        ("POSTGRES_URL", backends.postgres.url.clone()),
        ("MYSQL_URL", backends.mysql.url.clone()),
    ]);
}
