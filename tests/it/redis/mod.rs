//! Redis: standalone, Sentinel, Cluster and Redlock.

mod access_denied;
mod cluster;
mod cluster_resharding;
mod cluster_tls_and_users;
mod connection_pool;
mod managed_services;
mod outage;
mod prefix;
mod pubsub;
mod redlock;
mod redlock_extension;
mod redlock_restart;
mod replicas;
mod sentinel;
mod tls_and_users;
mod unhealthy;
