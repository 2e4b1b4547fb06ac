//! `locklab check-app`: connects [`locklab_check::app`] to the command line and its reports.

use std::{
    cell::RefCell,
    io::{self, Write},
    time::Duration,
};

use futures_util::TryFutureExt;
use serde::Serialize;

use super::{CheckerCommand, ci_output::CiOutput, isolation, print_example, run_with_spinner};
use locklab_check::app::{self, AppReport, CheckAppArgs, Listener, Project};
use locklab_cli::{Config, OutputArgs};
use locklab_report::Report;
use locklab_scenarios::{
    ScenarioError,
    output::{Document, Progress, print_report_with, print_text},
};

/// The name of the subcommand.
pub const NAME: &str = "check-app";

pub type CheckAppCommand = CheckerCommand<CheckAppArgs>;

/// Isolates this process for a check. It must have only one thread.
///
/// # Errors
/// The exit code, if no command may run. The cause has then been reported, also to CI.
pub fn isolate(CheckerCommand { args, junit, .. }: &CheckAppCommand) -> Result<(), u8> {
    if !args.runs_commands() {
        return Ok(());
    }
    // `run` reports what is wrong with the project.
    let Ok(project) = Project::load(args) else { return Ok(()) };
    isolation::enter(NAME, junit.as_deref(), Ok(project.isolation))
}

/// Runs the subcommand, shows its report, and returns the exit code.
///
/// # Errors
/// The application cannot be checked, or the report cannot be written.
pub async fn run(config: &Config, command: &CheckAppCommand) -> Result<u8, ScenarioError> {
    let CheckerCommand { args, junit, output } = command;
    if let Some(text) = app::write_example(args).or_else(|| app::write_project_file(args)) {
        print_unused_options(args, None);
        return print_example(text);
    }
    let ci = CiOutput::start(NAME, junit.as_deref())?;
    let project = match Project::load(args) {
        Ok(project) => project,
        Err(error) => return ci.finish(Err(ScenarioError::Usage(error))),
    };
    print_unused_options(args, Some(&project));
    if let Some(warning) = app::server_warning(&project) {
        writeln!(io::stderr(), "locklab: warning: {warning}").ok();
    }
    let shows_notices = !output.quiet || project.is_recorded_by_hand();
    let printer = Printer { output, shows_notices, printed: RefCell::default() };
    let check = async |progress: &Progress| {
        let listener = Listener {
            progress: &|step| progress.set_message(step),
            notice: &|text| progress.suspend(|| printer.notice(text)),
            preview: &|report| progress.suspend(|| printer.preview(report)),
        };
        app::check(&project, &config.stop, &listener).await
    };
    let unchecked = |reason: &str| AppReport::unchecked(&project, reason);
    let report =
        run_with_spinner(output, "the application", "Starting the database", check, unchecked);
    let render = |AppDocument(report), width| printer.unprinted(&report, width);
    let report = report.inspect_ok(|it| ci.record(it.cases())).map_ok(AppDocument);
    ci.finish(print_report_with(config, output, report, render).await)
}

/// Also with `--quiet`, because a pass may cover less than the user has asked for.
fn print_unused_options(args: &CheckAppArgs, project: Option<&Project>) {
    for notice in app::unused_option_notices(args, project) {
        writeln!(io::stderr(), "locklab: {notice}").ok();
    }
}

/// Prints a finding as soon as it is known, and the rest of the report after it.
struct Printer<'a> {
    output: &'a OutputArgs,
    shows_notices: bool,
    printed: RefCell<String>,
}

impl Printer<'_> {
    fn notice(&self, text: &str) {
        if self.shows_notices {
            writeln!(io::stderr(), "locklab: {text}").ok();
        }
    }

    fn preview(&self, report: &AppReport) {
        if !self.output.json {
            print_text(|width| self.unprinted(report, width)).ok();
        }
    }

    fn unprinted(&self, report: &AppReport, width: usize) -> String {
        let text = report.text(width, self.output.quiet);
        let printed = self.printed.replace(text.clone());
        text.strip_prefix(&printed).map_or_else(|| format!("\n{text}"), str::to_owned)
    }
}

#[derive(Serialize)]
#[serde(transparent)]
struct AppDocument(AppReport);

impl Document for AppDocument {
    fn report(&self) -> &Report {
        self.0.as_ref()
    }

    fn page(&self) -> String {
        self.0.html()
    }

    /// The report already says so.
    fn mark_stopped(&mut self) {}

    fn stall_margin() -> Option<Duration> {
        app::missed_limit()
    }
}
