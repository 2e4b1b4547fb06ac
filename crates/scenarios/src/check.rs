//! `locklab check`: connects [`locklab_check`] to the command line and its reports.
//!
//! It is not a variant of `Scenario`, because that public enum is exhaustive.

use clap::{ArgMatches, Command};
use futures_util::{TryFutureExt, future::LocalBoxFuture};

use crate::{check_command, ci_output::CiOutput, isolation};
use locklab_check::CheckArgs;
pub use locklab_check::{EXAMPLES, SEMAPHORE_EXAMPLES};
use locklab_cli::Config;
use locklab_experiments::{ScenarioError, output::print_report};
use locklab_report::ci::Case;

/// The name of the subcommand.
pub const NAME: &str = "check";

/// The definition of the subcommand.
#[must_use]
pub fn command() -> Command {
    check_command::command::<CheckArgs>(NAME, "Print only the results that affect the exit code")
}

/// Isolates this process for a check. It must have only one thread.
///
/// # Errors
/// The exit code, if the worker may not run. The cause has then been reported, also to CI.
pub fn isolate(matches: &ArgMatches) -> Result<(), u8> {
    match check_command::parse::<CheckArgs>(matches) {
        Ok((args, _)) if !matches.contains_id("example") => {
            isolation::enter(NAME, matches, args.isolation())
        }
        _ => Ok(()),
    }
}

/// Runs the subcommand, shows its report, and returns the exit code.
///
/// # Errors
/// The worker cannot be checked, or the report cannot be written.
pub fn run<'a>(
    config: &'a Config,
    matches: &'a ArgMatches,
) -> LocalBoxFuture<'a, Result<u8, ScenarioError>> {
    Box::pin(async move {
        let (args, output) = check_command::parse::<CheckArgs>(matches)?;
        if let Some(text) = args.example_source() {
            return check_command::print_example(text);
        }
        let ci = CiOutput::start(NAME, matches)?;
        let report = check_command::run(
            &output,
            "the lock",
            "Starting Redis",
            async |progress| {
                locklab_check::run(&args, &config.stop, &|it| progress.set_message(it)).await
            },
            |reason| locklab_check::unchecked_report(&args, reason),
        );
        let report = report.inspect_ok(|it| ci.record(Case::all_of(it)));
        ci.finish(print_report(config, &output, report).await)
    })
}
