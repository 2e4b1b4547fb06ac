//! Every command of the program. The public [`Command`] is frozen, and lacks the newer ones.

use clap::ArgMatches;

use locklab_cli::{Command, CompletionsArgs, ManArgs, MemberArgs, PitfallsArgs, Scenario};
use locklab_scenarios::{check, check_app};

pub(super) enum Invocation<'a> {
    Serve,
    /// One of the processes of `--servers`.
    Member(&'a MemberArgs),
    Check(&'a ArgMatches),
    CheckApp(&'a ArgMatches),
    Anomaly(&'a ArgMatches),
    Pitfalls(&'a ArgMatches),
    Scenario(&'a Scenario),
    Completions(&'a CompletionsArgs),
    Man(&'a ManArgs),
    Healthcheck,
}

impl<'a> Invocation<'a> {
    pub(super) fn new(command: Option<&'a Command>, matches: &'a ArgMatches) -> Self {
        match (matches.subcommand(), command) {
            (Some((check::NAME, args)), _) => Self::Check(args),
            (Some((check_app::NAME, args)), _) => Self::CheckApp(args),
            (Some(("anomaly", args)), _) => Self::Anomaly(args),
            (Some((PitfallsArgs::NAME, args)), _) => Self::Pitfalls(args),
            (_, None | Some(Command::Serve)) => Self::Serve,
            (_, Some(Command::Member(args))) => Self::Member(args),
            (_, Some(Command::Scenario(scenario))) => Self::Scenario(scenario),
            (_, Some(Command::Completions(args))) => Self::Completions(args),
            (_, Some(Command::Man(args))) => Self::Man(args),
            (_, Some(Command::Healthcheck)) => Self::Healthcheck,
        }
    }
}
