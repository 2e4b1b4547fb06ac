//! `locklab check`: connects [`locklab_check`] to the command line and its reports.

use futures_util::TryFutureExt;

use super::{CheckerCommand, ci_output::CiOutput, isolation, print_example, run_with_spinner};
use locklab_check::CheckArgs;
use locklab_cli::Config;
use locklab_report::{ci::Case, text::CheckText};
use locklab_scenarios::{ScenarioError, output::print_report_with};

/// The name of the subcommand.
pub const NAME: &str = "check";

pub type CheckCommand = CheckerCommand<CheckArgs>;

/// Isolates this process for a check. It must have only one thread.
///
/// # Errors
/// The exit code, if the worker may not run. The cause has then been reported, also to CI.
pub fn isolate(CheckerCommand { args, junit, .. }: &CheckCommand) -> Result<(), u8> {
    if args.example().is_some() {
        return Ok(());
    }
    isolation::enter(NAME, junit.as_deref(), args.isolation())
}

/// Runs the subcommand, shows its report, and returns the exit code.
///
/// # Errors
/// The worker cannot be checked, or the report cannot be written.
pub async fn run(config: &Config, command: &CheckCommand) -> Result<u8, ScenarioError> {
    let CheckerCommand { args, junit, output } = command;
    if let Some(text) = args.example_source() {
        return print_example(text);
    }
    let ci = CiOutput::start(NAME, junit.as_deref())?;
    let report = run_with_spinner(
        output,
        "the lock",
        "Starting Redis",
        async |progress| {
            locklab_check::run(args, &config.stop, &|it| progress.set_message(it)).await
        },
        |reason| locklab_check::unchecked_report(args, reason),
    );
    let report = report.inspect_ok(|it| ci.record(Case::all_of(it)));
    let render = |report, width: usize| {
        format!("{:width$}", CheckText { report: &report, quiet: output.quiet })
    };
    ci.finish(print_report_with(config, output, report, render).await)
}
