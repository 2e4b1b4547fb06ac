//! One flag name for one thing in every scenario. The other names keep working, but are hidden.

use clap::{Arg, ArgMatches, Command, parser::ValueSource};
use tokio::time::Duration;

use super::{
    compare::CompareArgs,
    parsers::work,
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
    let work = delay.map(work_flag);
    let subcommand = subcommand.mut_args(|flag| {
        match aliases.iter().find(|(name, _)| flag.get_long() == Some(name)) {
            Some((_, alias)) => flag.alias(*alias),
            None if flag.get_id() == "delay" => flag.hide(true),
            None => flag,
        }
    });
    subcommand.args(work)
}

/// `--work` is no alias of `--delay`, because a number without a unit means ms in every `--work`.
fn work_flag(delay: &Arg) -> Arg {
    let help = "How long each purchase works between reading and writing the stock (default unit: \
        ms). This is `delay` in the HTTP API, where the default unit is µs";
    let flag = delay.clone().id("work").long("work").value_name("WORK");
    flag.value_parser(work).conflicts_with("delay").help(help)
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
