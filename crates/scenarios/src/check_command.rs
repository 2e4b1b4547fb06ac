//! What the subcommands `check` and `check-app` share: their output flags, and how they report.

use std::io::{self, Write};

use clap::{ArgMatches, Args, Command, FromArgMatches};

use crate::ci_output;
use locklab_cli::OutputArgs;
use locklab_experiments::{ScenarioError, output::Progress};

/// A subcommand with the flags of `A`, and the output flags.
pub fn command<A: Args>(name: &'static str, quiet_help: &'static str) -> Command {
    let output = OutputArgs::augment_args(Command::new(name));
    A::augment_args(Command::new(name))
        .args(output.get_arguments().cloned())
        .arg(ci_output::flag())
        .mut_arg("quiet", |flag| flag.help(quiet_help))
        .display_order(1)
}

pub fn parse<A: FromArgMatches>(matches: &ArgMatches) -> Result<(A, OutputArgs), ScenarioError> {
    let usage = |error: clap::Error| ScenarioError::Usage(error.to_string());
    let args = A::from_arg_matches(matches).map_err(usage)?;
    Ok((args, OutputArgs::from_arg_matches(matches).map_err(usage)?))
}

/// Prints what `--example` produced, and returns the exit code.
pub fn print_example(text: Result<impl AsRef<str>, String>) -> Result<u8, ScenarioError> {
    io::stdout().write_all(text.map_err(ScenarioError::Usage)?.as_ref().as_bytes())?;
    Ok(0)
}

/// Runs a check behind a spinner that begins with `first_step`. If `subject`, such as "the lock",
/// cannot be checked, a script that asked for `--json` or `--html` still gets the `unchecked` report.
pub async fn run<R>(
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
