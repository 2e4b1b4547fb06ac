//! Rejects a command line that parses, but would not do what it seems to say. Environment variables
//! are exempt, since they may be set for other commands.

mod invocation;
mod suspect_values;
mod unused_flags;
mod workload;

use clap::{Arg, ArgMatches, Command, error::ErrorKind, parser::ValueSource};

pub(super) use self::invocation::invocation;
pub use self::unused_flags::LabFlag;
use self::workload::Workload;
use super::{Config, Scenario};

/// Checks the typed flags. Returns those that configure a lab, for a command that learns only later
/// which backends it needs.
pub(super) fn check(
    config: &Config,
    scenario: Option<&Scenario>,
    command: &Command,
    matches: &ArgMatches,
) -> Result<Vec<LabFlag>, clap::Error> {
    // Its parent has checked them.
    if config.is_child() {
        return Ok(Vec::new());
    }
    let (name, matches) = matches.subcommand().unwrap_or(("serve", matches));
    let command = command.find_subcommand(name).unwrap_or(command);
    let workload = Workload::new(name, command, config, scenario, matches);
    let typed = || command.get_arguments().filter(|it| is_typed(matches, it.get_id().as_str()));
    let problem = |flag: &Arg| {
        let long = flag.get_long()?;
        let unused = unused_flags::reason(flag, &workload).map(|it| format!("has no effect{it}"));
        let problem = unused.or_else(|| suspect_values::problem(flag, &workload))?;
        Some(format!("--{long} {problem}\n"))
    };
    let problems = Vec::from_iter(typed().filter_map(problem));
    if !problems.is_empty() {
        return Err(clap::Error::raw(ErrorKind::ArgumentConflict, problems.join("error: ")));
    }
    Ok(typed().filter_map(LabFlag::of).collect())
}

/// Whether the command line has this flag. An empty value counts as missing, because deployments
/// pass unset variables as empty flags.
pub(super) fn is_typed(matches: &ArgMatches, id: &str) -> bool {
    let mut values = matches.try_get_raw(id).into_iter().flatten().flatten();
    values.any(|text| !text.is_empty())
        && matches.value_source(id) == Some(ValueSource::CommandLine)
}
