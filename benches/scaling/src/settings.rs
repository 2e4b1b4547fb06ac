//! Reads the benchmarks' settings from environment variables. An empty variable counts as unset.

use std::env;

use locklab_locks::error::Cause;
use locklab_shop::registry::Definition;

pub fn text(name: &str) -> Option<String> {
    env::var(name).ok().filter(|value| !value.is_empty())
}

/// A positive number.
pub fn number(name: &str, default: f64) -> Result<f64, Cause> {
    let Some(value) = text(name) else { return Ok(default) };
    let number = value.parse::<f64>().ok().filter(|number| number.is_finite() && *number > 0.0);
    number.ok_or_else(|| format!("{name} must be a positive number, not {value:?}").into())
}

/// The number of rounds, from ROUNDS.
pub fn rounds(default: u32) -> Result<u32, Cause> {
    Ok(number("ROUNDS", default.into())?.ceil() as u32)
}

/// The strategies that STRATEGIES names, or else those that `is_default` accepts.
pub fn strategies(is_default: fn(&Definition) -> bool) -> Result<Vec<&'static Definition>, Cause> {
    let names = text("STRATEGIES");
    let is_selected = |strategy: &&Definition| match &names {
        Some(names) => names.split_whitespace().any(|name| name == strategy.name),
        None => is_default(strategy),
    };
    let selected: Vec<&Definition> = Definition::all().filter(is_selected).collect();
    if selected.is_empty() { Err("STRATEGIES names no strategy".into()) } else { Ok(selected) }
}
