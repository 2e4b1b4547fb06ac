//! Shared servers for commands that would otherwise start embedded ones, which takes seconds for a
//! database or a ZooKeeper ensemble. `environment.rs`, `anomaly.rs` and others test the embedded
//! servers.

use std::process::Command;

use locklab_shop::strategy::{Strategy, server::Backend, table::STRATEGIES};

use crate::support::{
    backends::Farm,
    etcd_server::Etcd,
    redis_server::{Redis, lent_voters},
    sql_servers::{MySql, Postgres},
    zookeeper_server::ZooKeeper,
};

/// The backends for the strategies in a command line. `None` if they need only Redis, which starts
/// quickly.
pub async fn servers(words: &[&str]) -> Option<Farm> {
    let is_named = |row: &&Strategy| {
        words.iter().any(|word| word.split(['=', ',']).any(|name| name == row.name))
    };
    let mut rows: Vec<&Strategy> = STRATEGIES.iter().filter(is_named).collect();
    if rows.is_empty() && words.contains(&"--all") {
        rows.extend(STRATEGIES);
    }
    let needs = |backend: Backend| {
        rows.iter().any(|row| row.backend == backend || Backend::from(row.store) == backend)
    };
    let others =
        [Backend::Redlock, Backend::Etcd, Backend::ZooKeeper, Backend::Postgres, Backend::MySql];
    if !others.into_iter().any(needs) {
        return None;
    }
    let mut farm = Farm::bare(Redis::start().await);
    if needs(Backend::Redlock) {
        farm.nodes = lent_voters().await;
    }
    if needs(Backend::Etcd) {
        farm.etcd = Etcd::lent().await;
    }
    if needs(Backend::ZooKeeper) {
        farm.zookeeper = ZooKeeper::shared();
    }
    if needs(Backend::Postgres) {
        farm.postgres = Postgres::shared().await;
    }
    if needs(Backend::MySql) {
        farm.mysql = MySql::shared().await;
    }
    Some(farm)
}

/// Points a command at these backends.
pub fn tell(command: &mut Command, farm: &Farm) {
    command.envs([
        ("REDIS_URL", farm.redis.url()),
        ("REDLOCK_URLS", farm.redlock_urls()),
        ("ETCD_ENDPOINTS", farm.etcd.endpoints()),
        ("ZOOKEEPER_HOSTS", farm.zookeeper.hosts.clone()),
        ("POSTGRES_URL", farm.postgres.url.clone()),
        ("MYSQL_URL", farm.mysql.url.clone()),
    ]);
}
