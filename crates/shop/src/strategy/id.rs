//! The id of a strategy. `registry.rs` looks up its definition.

use std::{fmt, str::FromStr};

use enum_map::{Array, Enum};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error};

/// A strategy of this process. It is serialized as its name.
///
/// The built-in strategies have a variant each, in display order. Each can be the base of your own.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Enum)]
pub enum StrategyId {
    None,
    Mutex,
    Naive,
    /// The default: a Redis lock with a TTL and an owner's token.
    #[default]
    Safe,
    Watchdog,
    Fenced,
    Redlock,
    Etcd,
    Zookeeper,
    PostgresAdvisory,
    MysqlLock,
    Layered,
    Optimistic,
    Atomic,
    Queue,
    PostgresRow,
    MysqlRow,
    PostgresOptimistic,
    MysqlOptimistic,
    PostgresAtomic,
    MysqlAtomic,
    SafePostgres,
    SafeMysql,
    PostgresSkipLocked,
    MysqlSkipLocked,
    PostgresSerializable,
    /// A strategy of your own. The number may differ in another program, so get such an id by
    /// parsing its name.
    Added(u8),
}

impl StrategyId {
    /// The number of built-in strategies.
    pub(crate) const BUILT_IN: usize =
        <Self as Enum>::Array::<()>::LENGTH - <u8 as Enum>::Array::<()>::LENGTH;

    /// The built-in strategies, in display order.
    pub fn built_in() -> impl Iterator<Item = Self> + Clone {
        (0..Self::BUILT_IN).map(Self::from_usize)
    }

    /// The position in [`Self::all`].
    #[inline]
    #[must_use]
    pub fn index(self) -> usize {
        self.into_usize()
    }

    /// Whether it is one of the user's own strategies.
    #[must_use]
    pub fn is_added(self) -> bool {
        matches!(self, Self::Added(_))
    }
}

/// No strategy has this name.
#[derive(Debug, thiserror::Error)]
#[error("expected one of {}", Vec::from_iter(StrategyId::all().map(StrategyId::name)).join(", "))]
pub struct UnknownStrategy;

impl FromStr for StrategyId {
    type Err = UnknownStrategy;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        Self::all().find(|strategy| strategy.name() == name).ok_or(UnknownStrategy)
    }
}

impl fmt::Debug for StrategyId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Serialize for StrategyId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

impl<'de> Deserialize<'de> for StrategyId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        name.parse().map_err(|_| D::Error::custom(format!("no strategy is named {name:?}")))
    }
}
