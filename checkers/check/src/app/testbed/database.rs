//! Locklab's own connection to the test database: what a run has changed, how to undo that,
//! and which sessions wait for a lock.

pub(crate) mod backup;
mod connection;
mod driver;
pub(crate) mod external;
mod mysql;
mod mysql_dump;
mod pg_dump;
mod postgres;
pub(crate) mod schema;
pub(crate) mod seed_rows;
mod sequences;
pub(crate) mod server;
pub(crate) mod store;
pub(crate) mod templates;
pub(crate) mod undo_rows;
pub(crate) mod views;
