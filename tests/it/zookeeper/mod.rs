//! The ZooKeeper lock and its client.

mod acl;
mod ensemble;
mod lock;
mod tls;
