//! Identifies a strategy inside the program. Unlike [`StrategyId`], the set of keys can grow.
//!
//! Released types, such as `Order`, can hold only an id. For an added strategy, they hold its
//! *stand-in*, so the shop passes an `ExtendedOrder`, which has the key. `clippy.toml` rejects a read of those ids,
//! which would report the stand-in in place of the strategy.
//!
//! Internal to Locklab: any version may change or remove these items, and the functions that take
//! or return them.

use std::{
    fmt,
    ops::{Index, IndexMut},
    str::FromStr,
    sync::{
        OnceLock,
        atomic::{AtomicBool, Ordering},
    },
};

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error};
use strum::VariantArray;

use crate::strategy::{
    Strategy, StrategyId,
    details::{self, Details},
    id::UnknownStrategy,
    server::Backend,
    table::STRATEGIES,
};
use locklab_locks::mistake::Mistake;

/// A strategy that [`StrategyId`] has no variant for.
pub(crate) struct AddedStrategy {
    pub row: Strategy,
    pub details: Details,
    pub is_custom: bool,
    pub has_own_layout: bool,
    pub own_backend: Option<&'static str>,
    /// Known only once its lock has been built.
    pub lacks_holders: AtomicBool,
}

/// Fixed at first use, so that every map has a value for every key.
static ADDED: OnceLock<Vec<AddedStrategy>> = OnceLock::new();

/// Gives each of these strategies a key. Returns false if the set of keys is already fixed.
pub(crate) fn set_added(strategies: Vec<AddedStrategy>) -> bool {
    ADDED.set(strategies).is_ok()
}

fn added() -> &'static [AddedStrategy] {
    ADDED.get_or_init(Vec::new)
}

/// A strategy of this process. It is serialized as its name.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct StrategyKey(u8);

impl StrategyKey {
    /// All strategies, in display order.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        (0..STRATEGIES.len() + added().len()).map(|index| Self(index as u8))
    }

    /// The rows of all strategies, in display order.
    pub fn rows() -> impl Iterator<Item = &'static Strategy> + Clone {
        Self::all().map(Self::row)
    }

    #[inline]
    #[must_use]
    pub fn row(self) -> &'static Strategy {
        self.added().map_or_else(|| &STRATEGIES[self.index()], |it| &it.row)
    }

    #[must_use]
    pub fn details(self) -> Details {
        self.added().map_or_else(|| details::of(self.stand_in()), |it| it.details)
    }

    /// Whether it has no id of its own. Such a strategy is never part of a default selection.
    #[must_use]
    pub fn is_added(self) -> bool {
        self.added().is_some()
    }

    /// Whether the user has defined it, so that Locklab has neither tested nor benchmarked it.
    #[must_use]
    pub fn is_custom(self) -> bool {
        self.added().is_some_and(|it| it.is_custom)
    }

    /// Whether a purchase may have to wait for another: for a lock, for a row or in a queue.
    #[must_use]
    pub fn has_waiters(self) -> bool {
        let row = self.row();
        row.has_lock() || self == StrategyId::Queue || row.locks_rows() && !self.is_custom()
    }

    /// Whether its lock may be stored in any way, and so need not be the one that its base takes.
    pub(crate) fn has_own_layout(self) -> bool {
        self.added().is_some_and(|it| it.has_own_layout)
    }

    /// The server that keeps its locks, if that is none of Locklab's backends. The row then has
    /// Redis as its backend, which selects behaviour, and must not be shown.
    #[must_use]
    pub fn own_backend(self) -> Option<&'static str> {
        self.added()?.own_backend
    }

    /// The name of its backend on pages and in errors.
    #[must_use]
    pub fn backend_name(self) -> &'static str {
        self.own_backend().unwrap_or_else(|| self.row().backend.into())
    }

    /// Like [`Strategy::lock_place`], without its search for the key.
    pub(crate) fn lock_place(self) -> &'static str {
        self.own_backend().unwrap_or_else(|| self.row().built_in_lock_place())
    }

    /// The name of the server that grants its leases. `None` if no server does.
    #[must_use]
    pub fn lock_service(self) -> Option<&'static str> {
        let name = self.backend_name();
        (self.row().has_lock() && self.lock_place() == name).then_some(name)
    }

    /// Records that its lock does not implement `Lock::holders`.
    pub(crate) fn set_lacks_holders(self) {
        if let Some(added) = self.added() {
            added.lacks_holders.store(true, Ordering::Relaxed);
        }
    }

    fn lacks_holders(self) -> bool {
        self.added().is_some_and(|it| it.lacks_holders.load(Ordering::Relaxed))
    }

    #[inline]
    fn added(self) -> Option<&'static AddedStrategy> {
        self.index().checked_sub(STRATEGIES.len()).map(|index| &added()[index])
    }

    /// The id that stands for this strategy in released types. It has the same store and family.
    ///
    /// For an added strategy, this is the base of its definition, unless it changes the store:
    /// `safe-postgres` has the base `safe`, and the stand-in `postgres-advisory`.
    #[must_use]
    #[expect(clippy::disallowed_fields, reason = "the caller asks for the stand-in")]
    pub fn stand_in(self) -> StrategyId {
        self.row().id
    }

    /// The position in [`Self::all`].
    #[inline]
    #[must_use]
    pub fn index(self) -> usize {
        self.0.into()
    }
}

impl Default for StrategyKey {
    fn default() -> Self {
        StrategyId::default().into()
    }
}

impl From<StrategyId> for StrategyKey {
    fn from(id: StrategyId) -> Self {
        Self(id as u8)
    }
}

/// An added strategy equals no id, not even its stand-in.
impl PartialEq<StrategyId> for StrategyKey {
    fn eq(&self, id: &StrategyId) -> bool {
        *self == Self::from(*id)
    }
}

impl Strategy {
    /// The key of this row, or of its stand-in if the row is not registered.
    #[doc(hidden)]
    #[must_use]
    #[expect(clippy::disallowed_fields, reason = "only for a row that has no key")]
    pub fn key(&self) -> StrategyKey {
        self.name.parse().unwrap_or_else(|_| self.id.into())
    }

    /// Where its locks are kept. Strategies that sell from the same store exclude each other only
    /// if their locks are in the same place.
    #[must_use]
    pub fn lock_place(&self) -> &'static str {
        self.key().own_backend().unwrap_or_else(|| self.built_in_lock_place())
    }

    /// Whether its lock is a key in one Redis, or in several.
    #[doc(hidden)]
    #[must_use]
    pub fn has_redis_lock(&self) -> bool {
        let places = [Backend::Redis, Backend::Redlock].map(<&str>::from);
        self.has_lock() && places.contains(&self.lock_place())
    }

    /// The mistakes that a purchase can make with this strategy's lock.
    #[doc(hidden)]
    pub fn mistakes(&self) -> impl Iterator<Item = Mistake> {
        let is_redis_key =
            self.lock_place() == <&str>::from(Backend::Redis) && !self.key().lacks_holders();
        let mistakes = if self.has_lock() { Mistake::VARIANTS } else { &[] };
        mistakes.iter().copied().filter(move |it| is_redis_key || *it != Mistake::GetThenSet)
    }
}

impl FromStr for StrategyKey {
    type Err = UnknownStrategy;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        Self::all().find(|key| key.row().name == name).ok_or(UnknownStrategy)
    }
}

impl fmt::Debug for StrategyKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.row().name)
    }
}

impl Serialize for StrategyKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.row().name)
    }
}

impl<'de> Deserialize<'de> for StrategyKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        name.parse().map_err(|_| D::Error::custom(format!("no strategy is named {name:?}")))
    }
}

/// A value for each strategy.
#[derive(Debug, Clone)]
pub struct StrategyMap<T>(Vec<T>);

impl<T> StrategyMap<T> {
    pub fn from_fn(value: impl FnMut(StrategyKey) -> T) -> Self {
        Self(StrategyKey::all().map(value).collect())
    }

    pub fn entries(&self) -> impl Iterator<Item = (StrategyKey, &T)> {
        StrategyKey::all().zip(&self.0)
    }

    pub fn into_entries(self) -> impl Iterator<Item = (StrategyKey, T)> {
        StrategyKey::all().zip(self.0)
    }

    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.0.iter()
    }
}

impl<T: Default> Default for StrategyMap<T> {
    fn default() -> Self {
        Self::from_fn(|_| T::default())
    }
}

impl<T, K: Into<StrategyKey>> Index<K> for StrategyMap<T> {
    type Output = T;

    fn index(&self, key: K) -> &T {
        &self.0[key.into().index()]
    }
}

impl<T, K: Into<StrategyKey>> IndexMut<K> for StrategyMap<T> {
    fn index_mut(&mut self, key: K) -> &mut T {
        &mut self.0[key.into().index()]
    }
}
