//! The definition of an added strategy: its name, its guarantee, and how to build it.

use std::sync::Arc;

use strum::VariantArray;

use crate::{
    backends::Backends,
    lock_free::LockFreeStrategy,
    strategy::{
        Expected, Family, Strategy, StrategyId,
        details::{Command, Details},
        server::{Backend, Store},
    },
};
use locklab_locks::lock::{
    Lock,
    safe::{KeyLock, KeyLockVariant},
};

const NAME_MAX: usize = 24;

/// Builds a strategy, or returns why it is unavailable.
type Build<T> = fn(&Backends) -> Result<Arc<T>, String>;

#[derive(Clone, Copy)]
pub(crate) enum Constructor {
    Lock(Build<dyn Lock>),
    LockFree(Build<dyn LockFreeStrategy>),
}

/// A strategy for [`register`](super::register).
///
/// It takes its backend, its store, its steps and its guarantee from its *base*, the built-in
/// strategy that is most like it. Scenarios and alerts hold it to that guarantee.
#[derive(Clone)]
#[must_use = "pass it to `register`"]
#[non_exhaustive]
pub struct Definition {
    pub(super) row: Strategy,
    pub(super) details: Details,
    pub(super) constructor: Constructor,
    pub(super) is_custom: bool,
    pub(super) has_own_layout: bool,
    pub(super) own_backend: Option<&'static str>,
    pub(super) base: StrategyId,
}

impl Definition {
    /// A lock that is one key in Redis.
    pub fn redis_lock<V: KeyLockVariant>(name: &'static str, base: StrategyId) -> Self {
        let mut definition = Self::lock(name, base, |backends| {
            Ok(Arc::new(KeyLock::<V>::new(Arc::clone(&backends.redis))))
        });
        definition.row.backend = Backend::Redis;
        definition.row.renews_leases = V::IS_RENEWED;
        definition.has_own_layout = false;
        definition
    }

    /// Any lock. `build` is called once for each lab that has the base's backends. If it fails, the
    /// strategy is unavailable for that reason.
    pub fn lock(name: &'static str, base: StrategyId, build: Build<dyn Lock>) -> Self {
        Self::new(name, base, Constructor::Lock(build))
    }

    /// A strategy that runs the whole purchase itself. For `build`, see [`Self::lock`].
    pub fn lock_free(
        name: &'static str,
        base: StrategyId,
        build: Build<dyn LockFreeStrategy>,
    ) -> Self {
        Self::new(name, base, Constructor::LockFree(build))
    }

    fn new(name: &'static str, base: StrategyId, constructor: Constructor) -> Self {
        // The base's descriptions may be false for this strategy.
        let unknown = "Not described.";
        let row = Strategy { name, summary: unknown, fails: unknown, code: "", ..*base.row() };
        let title = "Custom strategy";
        let details = Details {
            title,
            mechanism: title,
            colour: "",
            commands: &[],
            round_trips: 0,
            round_trips_needed: 0,
        };
        Self {
            row,
            details,
            constructor,
            is_custom: true,
            has_own_layout: true,
            own_backend: None,
            base,
        }
    }

    /// Sets its caption on pages and in reports, such as "Redis lock with UNLINK".
    pub fn title(mut self, title: &'static str) -> Self {
        self.details.title = title;
        self.details.mechanism = title;
        self
    }

    /// Describes its protocol in a sentence or two, for `/strategies`.
    pub fn summary(mut self, summary: &'static str) -> Self {
        self.row.summary = summary;
        self
    }

    /// Describes how it can fail, for `/strategies`.
    pub fn fails(mut self, fails: &'static str) -> Self {
        self.row.fails = fails;
        self
    }

    /// Replaces the guarantee of its base.
    pub fn expected(mut self, expected: Expected) -> Self {
        self.row.expected = expected;
        self
    }

    /// Keeps the stock of a Redis lock in another store. Products of the same name in two stores
    /// are unrelated, so [`KeyLockVariant::called`] must return `postgres/{name}` or
    /// `mysql/{name}`.
    pub fn store(mut self, store: Store) -> Self {
        // Released types find the store through the id.
        let stand_in = match store {
            _ if store == self.base.row().store => self.base,
            Store::Redis => StrategyId::Safe,
            Store::Postgres => StrategyId::PostgresAdvisory,
            Store::MySql => StrategyId::MysqlLock,
        };
        self.row = Strategy { id: stand_in, store, ..self.row };
        self
    }

    /// Names the server that keeps its locks, such as `memcached`, if Locklab has no client for it.
    /// Pages and errors then use this name. The lock brings its own client, and its base must be a
    /// lock in one Redis, such as `StrategyId::Safe`.
    pub fn backend(mut self, name: &'static str) -> Self {
        self.own_backend = Some(name);
        self
    }

    /// Sets its colour on pages, such as `#00a0b0`.
    pub(super) fn colour(mut self, colour: &'static str) -> Self {
        self.details.colour = colour;
        self
    }

    /// Lists what one uncontended purchase of the product `item` sends, for the page of a race.
    pub(super) fn commands(mut self, commands: &'static [Command]) -> Self {
        self.details.commands = commands;
        self
    }

    /// Sets the round trips of that purchase: `sent` includes Locklab's bookkeeping, such as the
    /// read of the product's generation, and `needed` does not.
    pub(super) fn round_trips(mut self, sent: u32, needed: u32) -> Self {
        self.details.round_trips = sent;
        self.details.round_trips_needed = needed;
        self
    }

    pub(super) fn validate(&self) -> Result<(), &'static str> {
        let Self { row, constructor, base, .. } = self;
        // The name becomes part of URLs, metric labels, CSS selectors, product names and file
        // names.
        let is_valid = |name: &str| {
            name.len() <= NAME_MAX
                && name.starts_with(|it: char| it.is_ascii_lowercase())
                && name.chars().all(|it| matches!(it, 'a'..='z' | '0'..='9' | '-'))
        };
        if !is_valid(row.name) {
            return Err("use 1 to 24 lowercase letters, digits or dashes, and start with a letter");
        }
        let is_built_in = |name| Backend::VARIANTS.iter().any(|it| <&str>::from(*it) == name);
        if self.own_backend.is_some_and(|name| !is_valid(name) || is_built_in(name)) {
            return Err("name its backend with 1 to 24 lowercase letters, digits or dashes, and \
                unlike Locklab's own backends");
        }
        let is_redis_lock = row.family == Family::Lock && row.backend == Backend::Redis;
        match (constructor, row.family) {
            (Constructor::Lock(_), Family::LockFree) => {
                Err("a lock needs a base that is a lock, such as StrategyId::Safe")
            }
            (Constructor::LockFree(_), Family::Lock) => {
                Err("a lock-free strategy needs a lock-free base, such as StrategyId::Atomic")
            }
            _ if self.own_backend.is_some() && !(is_redis_lock && self.has_own_layout) => {
                Err("a backend of its own needs `Definition::lock`, and a base such as \
                    StrategyId::Safe")
            }
            _ if row.store != base.row().store && !is_redis_lock => {
                Err("only a lock in one Redis can change its store. Choose a base with that store")
            }
            _ if row.store == Store::Redis && row.locks_rows() => {
                Err("its base locks rows, so it needs an SQL store")
            }
            _ => Ok(()),
        }
    }
}
