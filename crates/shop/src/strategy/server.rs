//! The backend kinds that strategies use, and the stores that can hold the stock.

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use utoipa::ToSchema;

/// A backend type.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, Hash, IntoStaticStr, VariantArray, Serialize, ToSchema,
)]
#[strum(serialize_all = "lowercase")]
#[serde(rename_all = "lowercase")]
pub enum Backend {
    /// The Redis that holds the stock and the single-node locks.
    Redis,
    /// The independent Redis nodes of Redlock.
    Redlock,
    /// An etcd cluster.
    Etcd,
    /// A ZooKeeper ensemble.
    ZooKeeper,
    /// A PostgreSQL database.
    Postgres,
    /// A MySQL or MariaDB database.
    MySql,
}

/// A backend type that can hold the stock.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    IntoStaticStr,
    VariantArray,
    Serialize,
    Deserialize,
    ToSchema,
)]
#[strum(serialize_all = "lowercase")]
#[serde(rename_all = "lowercase")]
pub enum Store {
    /// The Redis that is configured for the stock.
    Redis,
    /// A PostgreSQL database.
    Postgres,
    /// A MySQL or MariaDB database.
    MySql,
}

impl Store {
    /// The name of the store in the API and in metrics.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }
}

impl From<Store> for Backend {
    fn from(store: Store) -> Self {
        match store {
            Store::Redis => Self::Redis,
            Store::Postgres => Self::Postgres,
            Store::MySql => Self::MySql,
        }
    }
}
