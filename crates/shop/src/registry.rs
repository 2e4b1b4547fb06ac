//! The strategies of this process: the built-in ones, and those that [`register`] adds.

pub(crate) mod definition;

use std::{
    fmt,
    sync::{LazyLock, OnceLock},
};

use enum_map::Enum;

pub use self::definition::Definition;
use crate::{strategies::BUILT_IN, strategy::StrategyId};

/// The maximum number of your own strategies. Each is a label value of many metrics.
const CUSTOM_MAX: usize = 16;

/// The colours of strategies that specify none.
const COLOURS: [&str; 4] = ["#b5651d", "#64748b", "#8f6bb3", "#5c8a72"];

/// Apart from [`ADDED`], because a definition reads its base before [`register`] runs.
static STANDARD: LazyLock<Vec<Definition>> = LazyLock::new(|| {
    let definitions = StrategyId::standard().zip(BUILT_IN);
    definitions.map(|(id, define)| Definition { id, ..define() }).collect()
});

/// Fixed at first use, so that every `StrategyMap` has a value for every strategy.
static ADDED: OnceLock<Vec<Definition>> = OnceLock::new();

fn added() -> &'static [Definition] {
    ADDED.get_or_init(|| with_built_in(Vec::new()))
}

impl StrategyId {
    /// All strategies, in display order.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        (0..Self::STANDARD + added().len()).map(Self::from_usize)
    }

    /// # Panics
    /// No strategy has the number in [`Self::Added`].
    #[inline]
    pub fn definition(self) -> &'static Definition {
        match self {
            Self::Added(index) => &added()[usize::from(index)],
            standard => &STANDARD[standard.index()],
        }
    }

    /// The value of `lock=`.
    #[inline]
    #[must_use]
    pub fn name(self) -> &'static str {
        self.definition().name
    }
}

impl Definition {
    /// The definitions of [`StrategyId::all`].
    pub fn all() -> impl Iterator<Item = &'static Self> + Clone {
        STANDARD.iter().chain(added())
    }

    /// The definitions of [`StrategyId::standard`].
    pub fn standard() -> impl Iterator<Item = &'static Self> + Clone {
        STANDARD.iter()
    }
}

/// Why [`register`] failed, and how to fix it.
#[derive(thiserror::Error)]
#[error("{0}")]
#[non_exhaustive]
pub struct RegisterError(String);

/// The same as `Display`, because that is what a `main` that returns this error prints.
impl fmt::Debug for RegisterError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Adds up to 16 strategies of your own to this process.
///
/// Call it once, at the start of `main`. Locklab starts the same executable for `--servers` and for
/// scenarios, so register the same strategies whatever the arguments and the environment are.
///
/// If Locklab adds a strategy with one of your names, yours replaces it.
///
/// # Errors
/// A definition is invalid, a name is taken, there are too many, or the lab is already in use.
/// Nothing is registered then.
pub fn register(custom: impl IntoIterator<Item = Definition>) -> Result<(), RegisterError> {
    let custom = Vec::from_iter(custom);
    validate(&custom).map_err(RegisterError)?;
    ADDED.set(with_built_in(custom)).map_err(|_| {
        let reason = "the set of strategies is already in use. Call `register` only once, at the \
            start of `main`";
        RegisterError(reason.to_owned())
    })
}

fn validate(custom: &[Definition]) -> Result<(), String> {
    if custom.len() > CUSTOM_MAX {
        return Err(format!(
            "cannot register {} strategies: the limit is {CUSTOM_MAX}",
            custom.len()
        ));
    }
    for (index, definition) in custom.iter().enumerate() {
        let name = definition.name;
        let checked = if Definition::standard().any(|it| it.name == name) {
            Err("a built-in strategy has that name. Choose another name")
        } else if custom[..index].iter().any(|it| it.name == name) {
            Err("it is defined twice. Give each strategy its own name")
        } else {
            definition.validate()
        };
        checked.map_err(|reason| format!("cannot register the strategy {name:?}: {reason}"))?;
    }
    Ok(())
}

/// The added strategies: the built-in ones, and then the custom ones, each with its id and colour.
fn with_built_in(custom: Vec<Definition>) -> Vec<Definition> {
    let built_in = BUILT_IN[StrategyId::STANDARD..].iter();
    let mut all = Vec::from_iter(built_in.map(|it| Definition { is_custom: false, ..it() }));
    // Otherwise, each new built-in strategy would break the programs that already use its name.
    all.retain(|built_in| custom.iter().all(|it| it.name != built_in.name));
    all.extend(custom);
    for ((definition, index), colour) in all.iter_mut().zip(0..).zip(COLOURS.iter().cycle()) {
        definition.id = StrategyId::Added(index);
        if definition.colour.is_empty() {
            definition.colour = colour;
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::strategy::{Expected, server::Store};

    fn lock(name: &'static str, base: StrategyId) -> Definition {
        Definition::lock(name, base, |_| Err(String::new()))
    }

    #[test]
    fn invalid_definitions_are_rejected_with_their_cause() {
        let named = |name| lock(name, StrategyId::Safe);
        let names = ["", "Mine", "my lock", "1st", "a,b", "a\"", "é", "a-name-with-25-characters"];
        let bad_names = names.map(|name| (vec![named(name)], "1 to 24 lowercase letters"));
        for (custom, cause) in bad_names.into_iter().chain([
            (vec![named("safe")], "\"safe\": a built-in strategy"),
            (vec![named("a"), named("b"), named("a")], "\"a\": it is defined twice"),
            (vec![named("a"); CUSTOM_MAX + 1], "the limit is 16"),
            (vec![named("a").backend("redis")], "unlike Locklab's own backends"),
            (vec![lock("a", StrategyId::Etcd).backend("consul")], "a backend of its own needs"),
            (vec![lock("a", StrategyId::Atomic)], "needs a base that is a lock"),
            (vec![lock("a", StrategyId::Etcd).store(Store::MySql)], "only a lock in one Redis"),
            (vec![lock("a", StrategyId::Layered).store(Store::Redis)], "needs an SQL store"),
        ]) {
            let error = validate(&custom).expect_err(cause);
            assert!(error.contains(cause), "{error}");
        }
    }

    #[test]
    fn a_custom_strategy_replaces_the_built_in_one_of_its_name() {
        let all = with_built_in(vec![lock("safe-mysql", StrategyId::Safe)]);
        let named = all.iter().filter(|it| it.name == "safe-mysql");
        assert_eq!(Vec::from_iter(named.map(|it| it.is_custom)), [true]);
    }

    #[test]
    fn built_in_definitions_are_valid_and_distinct() {
        let added = Vec::from_iter(BUILT_IN[StrategyId::STANDARD..].iter().map(|it| it()));
        assert_eq!(validate(&added), Ok(()));
    }

    #[test]
    fn standard_definitions_are_in_the_order_of_their_variants() {
        use StrategyId::*;
        let variants = [
            (None, "none"),
            (Mutex, "mutex"),
            (Naive, "naive"),
            (Safe, "safe"),
            (Watchdog, "watchdog"),
            (Fenced, "fenced"),
            (Redlock, "redlock"),
            (Etcd, "etcd"),
            (Zookeeper, "zookeeper"),
            (PostgresAdvisory, "postgres-advisory"),
            (MysqlLock, "mysql-lock"),
            (Layered, "layered"),
            (Optimistic, "optimistic"),
            (Atomic, "atomic"),
            (Queue, "queue"),
            (PostgresRow, "postgres-row"),
            (MysqlRow, "mysql-row"),
            (PostgresOptimistic, "postgres-optimistic"),
            (MysqlOptimistic, "mysql-optimistic"),
            (PostgresAtomic, "postgres-atomic"),
            (MysqlAtomic, "mysql-atomic"),
        ];
        assert_eq!(Vec::from_iter(Definition::standard().map(|it| (it.id, it.name))), variants);
    }

    #[test]
    fn strategies_without_retries_ignore_the_retry_policy() {
        let never = Definition::standard().filter(|it| !it.uses_retry_policy()).map(|it| it.name);
        let listed =
            "none atomic queue postgres-row mysql-row postgres-atomic mysql-atomic".split(' ');
        assert!(never.eq(listed));
    }

    #[test]
    fn a_lock_that_is_expected_to_oversell_is_still_a_lock() {
        assert!(lock("a", StrategyId::Safe).expected(Expected::Oversells).has_lock());
        assert!(!StrategyId::None.definition().has_lock());
    }

    #[test]
    fn registration_after_first_use_is_rejected() {
        assert_eq!(StrategyId::all().count(), BUILT_IN.len());
        assert!(register([]).unwrap_err().to_string().contains("already in use"));
    }
}
