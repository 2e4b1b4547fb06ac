//! Connects the checkers to the command line and to the output of reports. This file has what
//! `check` and `check-app` share.

pub mod check;
pub mod check_app;
mod ci_output;
mod isolation;

use std::{
    io::{self, Write},
    path::PathBuf,
};

use clap::{Args, ValueHint};

use locklab_cli::OutputArgs;
use locklab_scenarios::{ScenarioError, output::Progress};

// No doc comment, because clap would show it instead of that of `A`, which describes the command.
#[derive(Args)]
pub struct CheckerCommand<A: Args> {
    // First, because `check-app` asks which flags were given, and clap removes those it has read.
    #[command(flatten)]
    args: A,

    /// Also write the results to this file, as JUnit XML
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    junit: Option<PathBuf>,

    #[command(flatten)]
    output: OutputArgs,
}

/// Prints what `--example` produced, and returns the exit code.
fn print_example(text: Result<impl AsRef<str>, String>) -> Result<u8, ScenarioError> {
    io::stdout().write_all(text.map_err(ScenarioError::Usage)?.as_ref().as_bytes())?;
    Ok(0)
}

/// Runs a check behind a spinner that begins with `first_step`. If `subject`, such as "the lock",
/// cannot be checked, a script that asked for `--json` or `--html` still gets the `unchecked` report.
async fn run_with_spinner<R>(
    output: &OutputArgs,
    subject: &str,
    first_step: &str,
    check: impl AsyncFnOnce(&Progress) -> Result<R, String>,
    unchecked: impl FnOnce(&str) -> R,
) -> Result<R, ScenarioError> {
    let progress = Progress::spinner(first_step);
    let report = check(&progress).await;
    drop(progress);
    report.or_else(|reason| {
        let message = format!("cannot check {subject}: {reason}");
        if !output.json && output.html.is_none() {
            return Err(ScenarioError::NotMeasured(message));
        }
        writeln!(io::stderr(), "locklab: {message}").ok();
        Ok(unchecked(&reason))
    })
}
