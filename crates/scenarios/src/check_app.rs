//! `locklab check-app`: connects [`locklab_check::app`] to the command line and its reports.
//!
//! It is not a variant of `Scenario`, because that public enum is exhaustive.

use std::io::{self, Write};

use clap::{ArgMatches, Args, Command, FromArgMatches};
use futures_util::future::LocalBoxFuture;

use crate::{Progress, ScenarioError, print_report};
use locklab_check::app::{self, CheckAppArgs};
use locklab_cli::{Config, OutputArgs};

/// The name of the subcommand.
pub const NAME: &str = "check-app";

/// The definition of the subcommand.
#[must_use]
pub fn command() -> Command {
    let output = OutputArgs::augment_args(Command::new(NAME));
    CheckAppArgs::augment_args(Command::new(NAME))
        .args(output.get_arguments().cloned())
        .mut_arg("quiet", |flag| flag.help("Print only the verdict"))
        .display_order(1)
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
        let usage = |error: clap::Error| ScenarioError::Usage(error.to_string());
        let args = CheckAppArgs::from_arg_matches(matches).map_err(usage)?;
        let output = OutputArgs::from_arg_matches(matches).map_err(usage)?;
        if let Some(instructions) = app::write_example(&args) {
            io::stdout().write_all(instructions.map_err(ScenarioError::Usage)?.as_bytes())?;
            return Ok(0);
        }
        if let Some(warning) = app::dotenv_warning() {
            writeln!(io::stderr(), "locklab: warning: {warning}").ok();
        }
        let report = async {
            let progress = Progress::spinner("Starting the database and Redis");
            let report = app::run(&args, &config.stop, &|it| progress.set_message(it)).await;
            report.or_else(|reason| {
                let message = format!("cannot check the application: {reason}");
                if !output.json && output.html.is_none() {
                    return Err(ScenarioError::NotMeasured(message));
                }
                drop(progress);
                writeln!(io::stderr(), "locklab: {message}").ok();
                Ok(app::unchecked_report(&args, &reason))
            })
        };
        print_report(config, &output, report).await
    })
}
