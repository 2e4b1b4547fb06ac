//! The ids and names of the strategies.

#![expect(missing_docs, reason = "their rows in the table say what they are")]

use enum_map::Enum;
use serde::{Deserialize, Serialize};
use strum::{EnumCount, EnumString, IntoStaticStr, VariantArray, VariantNames};

/// The id of a strategy.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    Hash,
    Default,
    Enum,
    EnumCount,
    EnumString,
    IntoStaticStr,
    VariantArray,
    VariantNames,
    Serialize,
    Deserialize,
)]
#[strum(serialize_all = "kebab-case", const_into_str)]
#[strum(parse_err_ty = UnknownStrategy, parse_err_fn = unknown)]
#[serde(rename_all = "kebab-case")]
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
}

impl StrategyId {
    /// The strategies that have an id, in display order. Added strategies, such as `safe-postgres`,
    /// have none.
    pub fn all() -> impl Iterator<Item = Self> {
        <Self as VariantArray>::VARIANTS.iter().copied()
    }

    /// The names of the strategies in [`Self::all`].
    #[must_use]
    pub fn names() -> &'static [&'static str] {
        <Self as VariantNames>::VARIANTS
    }
}

/// No strategy has this name. The message lists [`StrategyId::names`].
#[derive(Debug, thiserror::Error)]
#[error("expected one of {}", StrategyId::names().join(", "))]
pub struct UnknownStrategy;

fn unknown(_: &str) -> UnknownStrategy {
    UnknownStrategy
}
