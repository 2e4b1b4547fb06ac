//! The command line of a run, for its report.

use std::ffi::{OsStr, OsString};

use clap::{Arg, ArgMatches, Command, parser::ValueSource};

use super::{unused_flags, workload::Workload};
use crate::{Config, Scenario};

/// Replaces the whole value of a secret, because a password can be in any part of an address.
const REDACTED: &str = "REDACTED";

/// The words of a command that repeats this run: the typed flags, the variables that it uses as
/// flags, and the seed.
pub fn invocation(
    config: &Config,
    scenario: &Scenario,
    command: &Command,
    matches: &ArgMatches,
) -> Vec<OsString> {
    let Some((name, matches)) = matches.subcommand() else { return Vec::new() };
    let command = command.find_subcommand(name).unwrap_or(command);
    let workload = Workload::new(name, command, config, Some(scenario), matches);
    let is_given = |flag: &&Arg| match matches.value_source(flag.get_id().as_str()) {
        Some(ValueSource::CommandLine) => true,
        Some(ValueSource::EnvVariable) => unused_flags::reason(flag, &workload).is_none(),
        _ => flag.get_id() == "seed",
    };
    let flags =
        command.get_arguments().filter(|it| matches.try_contains_id(it.get_id().as_str()).is_ok());
    let words = flags.filter(is_given).filter_map(|flag| word(flag, matches));
    ["locklab", name].map(OsString::from).into_iter().chain(words).collect()
}

/// `None` if the value is empty, which counts as missing.
fn word(flag: &Arg, matches: &ArgMatches) -> Option<OsString> {
    let mut word = OsString::from(format!("--{}", flag.get_long()?));
    if flag.get_action().takes_values() {
        let value = Vec::from_iter(matches.get_raw(flag.get_id().as_str())?).join(OsStr::new(","));
        let value = Some(value).filter(|it| !it.is_empty())?;
        word.push("=");
        word.push(if flag.is_hide_env_values_set() { REDACTED.into() } else { value });
    }
    Some(word)
}
