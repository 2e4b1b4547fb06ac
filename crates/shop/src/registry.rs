//! Adds strategies to the lab: your own, and those of Locklab that [`StrategyId`] cannot name.

mod bundled;
mod definition;

use std::{fmt, sync::OnceLock};

use self::bundled::BUNDLED;
pub(crate) use self::definition::Constructor;
pub use self::definition::Definition;
use crate::{
    strategy::StrategyId,
    strategy_key::{self, AddedStrategy, StrategyKey},
};

/// The maximum number of your own strategies. Each is a label value of many metrics.
const CUSTOM_MAX: usize = 16;

/// The colours of strategies that specify none.
const COLOURS: [&str; 4] = ["#b5651d", "#64748b", "#8f6bb3", "#5c8a72"];

static REGISTERED: OnceLock<Vec<Definition>> = OnceLock::new();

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

/// Adds up to 16 strategies of your own to this process, together with Locklab's added ones.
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
    let definitions = with_bundled(custom.into_iter().collect()).map_err(RegisterError)?;
    let added = definitions.iter().zip(COLOURS.iter().cycle()).map(|(definition, colour)| {
        let Definition { row, mut details, is_custom, has_own_layout, own_backend, .. } =
            *definition;
        if details.colour.is_empty() {
            details.colour = colour;
        }
        AddedStrategy {
            row,
            details,
            is_custom,
            has_own_layout,
            own_backend,
            lacks_holders: false.into(),
        }
    });
    if !strategy_key::set_added(added.collect()) {
        let reason = "the set of strategies is already in use. Call `register` only once, at the \
            start of `main`";
        return Err(RegisterError(reason.to_owned()));
    }
    REGISTERED.get_or_init(|| definitions);
    Ok(())
}

/// The bundled definitions and then the custom ones, if all are valid.
fn with_bundled(custom: Vec<Definition>) -> Result<Vec<Definition>, String> {
    if custom.len() > CUSTOM_MAX {
        return Err(format!(
            "cannot register {} strategies: the limit is {CUSTOM_MAX}",
            custom.len()
        ));
    }
    let mut all = Vec::from_iter(BUNDLED.iter().map(|it| Definition { is_custom: false, ..it() }));
    // Otherwise, each new bundled strategy would break the programs that already use its name.
    all.retain(|bundled| custom.iter().all(|it| it.row.name != bundled.row.name));
    all.extend(custom);
    for (index, definition) in all.iter().enumerate() {
        let name = definition.row.name;
        let checked = if StrategyId::names().contains(&name) {
            Err("a built-in strategy has that name. Choose another name")
        } else if all[..index].iter().any(|it| it.row.name == name) {
            Err("it is defined twice. Give each strategy its own name")
        } else {
            definition.validate()
        };
        checked.map_err(|reason| format!("cannot register the strategy {name:?}: {reason}"))?;
    }
    Ok(all)
}

/// How to build an added strategy. `None` for the others.
pub(crate) fn constructor(strategy: StrategyKey) -> Option<Constructor> {
    // If an added key exists, `register` has stored its definition, or is just about to.
    let definitions = strategy.is_added().then(|| REGISTERED.wait())?;
    definitions.iter().find(|it| it.row.name == strategy.row().name).map(|it| it.constructor)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::strategy::server::Store;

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
            let error = with_bundled(custom).err().expect(cause);
            assert!(error.contains(cause), "{error}");
        }
    }

    #[test]
    fn a_custom_strategy_replaces_the_bundled_one_of_its_name() {
        let all = with_bundled(vec![lock("safe-mysql", StrategyId::Safe)]).unwrap();
        let named = all.iter().filter(|it| it.row.name == "safe-mysql");
        assert_eq!(Vec::from_iter(named.map(|it| it.is_custom)), [true]);
    }

    #[test]
    fn registration_after_first_use_is_rejected() {
        assert_eq!(StrategyKey::all().count(), StrategyId::names().len());
        assert!(register([]).unwrap_err().to_string().contains("already in use"));
    }
}
