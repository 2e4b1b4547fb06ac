//! One flag name for one thing in every scenario. The other names keep working, but are hidden.

use clap::{Arg, ArgMatches, Command, parser::ValueSource};
use tokio::time::Duration;

use super::{
    compare::CompareArgs,
    parsers::{predecessor, work},
    race::{OversellArgs, RetryArgs},
    scenarios::Scenario,
};

/// Each name that the help shows, and its alias.
const ALIASES: [(&str, &str); 2] = [("concurrency", "buyers"), ("duration", "for")];

/// Adds the aliases to a subcommand's flags, and `--work` if it has `--delay`.
pub(super) fn augment(subcommand: Command) -> Command {
    let has = |long: &str| subcommand.get_arguments().any(|flag| flag.get_long() == Some(long));
    let aliases: Vec<_> = ALIASES.into_iter().filter(|(_, alias)| !has(alias)).collect();
    let delay = subcommand.get_arguments().find(|flag| flag.get_id() == "delay");
    let work = delay.map(|delay| work_flag(subcommand.get_name(), delay));
    let subcommand = subcommand.mut_args(|flag| {
        match aliases.iter().find(|(name, _)| flag.get_long() == Some(name)) {
            Some((_, alias)) => flag.alias(*alias),
            None if flag.get_id() == "delay" => flag.hide(true),
            None => flag,
        }
    });
    subcommand.args(work)
}

/// `--work` is no alias of `--delay`, because they read a number without a unit differently.
fn work_flag(command: &str, delay: &Arg) -> Arg {
    let help = "How long each purchase works between reading and writing the stock. This is \
        `delay` in the HTTP API";
    let parser = if predecessor::COMMANDS.contains(&command) { predecessor::work } else { work };
    let flag = delay.clone().id("work").long("work").value_name("WORK");
    flag.value_parser(parser).conflicts_with("delay").help(help)
}

/// Stores the value of `--work` in the field of `--delay`.
pub(super) fn apply(scenario: &mut Scenario, matches: &ArgMatches) {
    if let Scenario::Oversell(OversellArgs { delay, .. })
    | Scenario::Retry(RetryArgs { delay, .. })
    | Scenario::Compare(CompareArgs { delay, .. }) = scenario
        && let Some((_, own)) = matches.subcommand()
        && own.value_source("work") == Some(ValueSource::CommandLine)
        && let Some(work) = own.get_one::<Duration>("work")
    {
        *delay = *work;
    }
}
