//! `locklab check-app`: connects [`locklab_check::app`] to the command line and its reports.
//!
//! It is not a variant of `Scenario`, because that public enum is exhaustive.

use std::io::{self, Write};

use clap::{ArgMatches, Command};
use futures_util::future::LocalBoxFuture;

use crate::{ScenarioError, check_command, print_report};
use locklab_check::app::{self, CheckAppArgs};
use locklab_cli::Config;

/// The name of the subcommand.
pub const NAME: &str = "check-app";

/// The definition of the subcommand.
#[must_use]
pub fn command() -> Command {
    check_command::command::<CheckAppArgs>(NAME, "Print only the verdict")
}

/// Runs the subcommand, shows its report, and returns the exit code.
///
/// # Errors
/// The application cannot be checked, or the report cannot be written.
pub fn run<'a>(
    config: &'a Config,
    matches: &'a ArgMatches,
) -> LocalBoxFuture<'a, Result<u8, ScenarioError>> {
    Box::pin(async move {
        let (args, output) = check_command::parse::<CheckAppArgs>(matches)?;
        if let Some(text) = app::write_example(&args) {
            return check_command::print_example(text);
        }
        if let Some(warning) = app::dotenv_warning() {
            writeln!(io::stderr(), "locklab: warning: {warning}").ok();
        }
        let report = check_command::run(
            &output,
            "the application",
            "Starting the database and Redis",
            async |progress| app::run(&args, &config.stop, progress).await,
            |reason| app::unchecked_report(&args, reason),
        );
        print_report(config, &output, report).await
    })
}
