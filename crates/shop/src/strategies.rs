//! The built-in strategies: one file each, and their list. CONTRIBUTING.md explains how to add one.

mod atomic;
mod common;
mod etcd;
mod fenced;
mod layered;
mod mutex;
mod mysql_atomic;
mod mysql_lock;
mod mysql_optimistic;
mod mysql_row;
mod naive;
mod none;
mod optimistic;
mod postgres_advisory;
mod postgres_atomic;
mod postgres_optimistic;
mod postgres_row;
mod queue;
mod redlock;
mod safe;
mod safe_mysql;
mod safe_postgres;
mod watchdog;
mod zookeeper;

use crate::registry::definition::Definition;

/// In display order. The standard strategies come first, in the order of `StrategyId`'s variants.
/// Append a new strategy: it needs no variant.
pub(crate) const BUILT_IN: &[fn() -> Definition] = &[
    none::definition,
    mutex::definition,
    naive::definition,
    safe::definition,
    watchdog::definition,
    fenced::definition,
    redlock::definition,
    etcd::definition,
    zookeeper::definition,
    postgres_advisory::definition,
    mysql_lock::definition,
    layered::definition,
    optimistic::definition,
    atomic::definition,
    queue::definition,
    postgres_row::definition,
    mysql_row::definition,
    postgres_optimistic::definition,
    mysql_optimistic::definition,
    postgres_atomic::definition,
    mysql_atomic::definition,
    safe_postgres::definition,
    safe_mysql::definition,
];
