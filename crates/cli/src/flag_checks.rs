//! Warnings about a valid command line that does not do what it seems to say. They are no errors,
//! because scripts may pass such flags. Environment variables get none, since they may be set for
//! other commands.

mod suspect_values;
mod unused_flags;
mod workload;

use clap::{ArgMatches, Command, parser::ValueSource};

use self::workload::Workload;
use super::Cli;

/// The warnings for a parsed command line.
pub(super) fn all(cli: &Cli, command: &Command, matches: &ArgMatches) -> Vec<String> {
    // Its parent has warned already.
    if cli.config.is_child {
        return Vec::new();
    }
    let (name, matches) = matches.subcommand().unwrap_or(("serve", matches));
    let command = command.find_subcommand(name).unwrap_or(command);
    let workload = Workload::new(name, cli, matches);
    let typed = command.get_arguments().filter(|flag| is_typed(matches, flag.get_id().as_str()));
    let warning = |flag: &clap::Arg| {
        let long = flag.get_long()?;
        let unused = unused_flags::reason(flag, &workload).map(|it| format!("has no effect{it}"));
        let problem = unused.or_else(|| suspect_values::problem(flag, &workload))?;
        Some(format!("--{long} {problem}"))
    };
    typed.filter_map(warning).collect()
}

/// Whether the command line has this flag. An empty value counts as missing, because deployments
/// pass unset variables as empty flags.
fn is_typed(matches: &ArgMatches, id: &str) -> bool {
    let mut values = matches.try_get_raw(id).into_iter().flatten().flatten();
    values.any(|text| !text.is_empty())
        && matches.value_source(id) == Some(ValueSource::CommandLine)
}
