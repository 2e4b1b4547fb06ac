//! Report output: text or JSON on standard output, an HTML page, and a JSON file for each run.

use std::{
    fmt::Display,
    fs::{self, Permissions},
    io::{self, BufWriter, ErrorKind, Write},
    os::unix::fs::PermissionsExt,
    path::{Path, PathBuf},
    time::Duration,
};

use dialoguer::console::Term;
use serde::Serialize;
use tempfile::NamedTempFile;

use super::{progress, teardown};
use crate::{
    ScenarioError, StallMonitor,
    error::{EXIT_NOT_AS_EXPECTED, EXIT_NOT_MEASURED},
};
use locklab_cli::{Config, OutputArgs, wants_ascii};
use locklab_lab_report::{LabReport, Run};
use locklab_report::{CheckResult, Claim, Part, Report, html};

/// The margin of a run as a whole: about the shortest of the leases and timeouts in its setup.
const SETUP_MARGIN: Duration = Duration::from_secs(1);

/// A report, perhaps with more content of its own. It serializes to what `--json` prints.
pub trait Document: Serialize {
    fn report(&self) -> &Report;

    /// The result that determines the exit code.
    fn result(&self) -> CheckResult {
        self.report().result()
    }

    fn page(&self) -> String;

    /// The user has interrupted the scenario.
    fn mark_stopped(&mut self);

    /// The time limit that a stall may have used up, once the scenario has ended without a result.
    /// `None` if no stall can explain that.
    fn stall_margin() -> Option<Duration> {
        Some(SETUP_MARGIN)
    }
}

impl Document for Report {
    fn report(&self) -> &Report {
        self
    }

    fn page(&self) -> String {
        html::page(self)
    }

    fn mark_stopped(&mut self) {
        self.answer = Some(stopped_early(self.answer.as_deref().unwrap_or_default()));
    }
}

impl Document for LabReport {
    fn report(&self) -> &Report {
        &self.report
    }

    fn page(&self) -> String {
        locklab_lab_report::html::page(self)
    }

    fn mark_stopped(&mut self) {
        self.is_partial = true;
        self.report.mark_stopped();
    }
}

/// The answer of a scenario that the user has interrupted.
pub fn stopped_early(answer: &str) -> String {
    format!("Stopped early, so the results are partial. {answer}").trim_end().to_owned()
}

/// Runs a scenario, shows its report, and returns the exit code.
pub async fn print_report(
    config: &Config,
    output: &OutputArgs,
    scenario: impl Future<Output = Result<LabReport, ScenarioError>>,
) -> Result<u8, ScenarioError> {
    let render = |report: LabReport, width| report.text(output.quiet, width);
    print_report_with(config, output, scenario, render).await
}

/// Like [`print_report`], with the text that `render` returns for a terminal width.
pub async fn print_report_with<D: Document>(
    config: &Config,
    output: &OutputArgs,
    scenario: impl Future<Output = Result<D, ScenarioError>>,
    render: impl FnOnce(D, usize) -> String,
) -> Result<u8, ScenarioError> {
    teardown::scope(&config.stop, run_and_print(config, output, scenario, render)).await
}

async fn run_and_print<D: Document>(
    config: &Config,
    output: &OutputArgs,
    scenario: impl Future<Output = Result<D, ScenarioError>>,
    render: impl FnOnce(D, usize) -> String,
) -> Result<u8, ScenarioError> {
    output.html.iter().try_for_each(|path| check_writable("--html", path))?;
    if output.quiet {
        progress::silence();
    }
    let monitor = StallMonitor::start();
    let report = scenario.await;
    let is_unmeasured = match &report {
        Ok(report) => report.result() == CheckResult::Inconclusive,
        Err(error) => error.exit() == EXIT_NOT_MEASURED,
    };
    // A stall can also end an experiment before its checks, with a timeout or an expired lease.
    if is_unmeasured
        && !config.stop.is_cancelled()
        && let Some(margin) = D::stall_margin()
        && let Some(stall) = monitor.schedule(margin).excuse()
    {
        writeln!(io::stderr(), "locklab: {stall}").ok();
    }
    let mut report = report?;
    if config.stop.is_cancelled() {
        report.mark_stopped();
    }
    let mut heading = String::new();
    if !config.latency.is_empty() && !report.report().servers.is_empty() {
        heading = format!("Added latency per round trip: {}\n\n", config.latency.describe());
    }
    Ok(emit(report.result(), report, output, |report, width| heading + &render(report, width)))
}

/// Checks that a file can be written, before the scenario runs. Creates a missing folder.
pub fn check_writable(flag: &str, path: &Path) -> Result<(), ScenarioError> {
    if fs::metadata(path).is_ok_and(|it| !it.is_file()) {
        return Err(invalid_path(flag, path, &"not a regular file"));
    }
    let written = fs::create_dir_all(parent_dir(path)).and_then(|()| temp_file_beside(path));
    written.map(drop).map_err(|error| invalid_path(flag, path, &error))
}

fn invalid_path(flag: &str, path: &Path, reason: &dyn Display) -> ScenarioError {
    let path = path.display();
    let valid = "expected a file in a writable directory";
    ScenarioError::Usage(format!("{flag} {path}: {reason}; {valid}"))
}

fn parent_dir(path: &Path) -> &Path {
    path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Prints a report, writes its page, and returns the exit code.
fn emit<D: Document>(
    result: CheckResult,
    report: D,
    output: &OutputArgs,
    render: impl FnOnce(D, usize) -> String,
) -> u8 {
    let html_result = output.html.as_ref().map_or(Ok(()), |path| {
        write_file(&report.page(), path)
            .map_err(|error| format!("--html {}: {error}", path.display()))
    });
    let mut code = match result {
        CheckResult::Passed => 0,
        CheckResult::Failed => EXIT_NOT_AS_EXPECTED,
        CheckResult::Inconclusive => EXIT_NOT_MEASURED,
    };
    let printed = match print(report, output, render) {
        // The reader has stopped early, as `head` does.
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        printed => printed.map_err(|error| format!("cannot write the report: {error}")),
    };
    for failure in [printed, html_result].into_iter().filter_map(Result::err) {
        writeln!(io::stderr(), "locklab: {failure}").ok();
        if code == 0 {
            code = EXIT_NOT_MEASURED;
        }
    }
    code
}

fn print<D: Document>(
    report: D,
    output: &OutputArgs,
    render: impl FnOnce(D, usize) -> String,
) -> io::Result<()> {
    if output.json {
        let mut out = BufWriter::new(io::stdout().lock());
        serde_json::to_writer_pretty(&mut out, &report)?;
        writeln!(out)?;
        out.flush()
    } else {
        print_text(|width| render(report, width))
    }
}

/// Prints the text that `render` returns for the terminal's width.
pub fn print_text(render: impl FnOnce(usize) -> String) -> io::Result<()> {
    let mut out = anstream::stdout();
    let (_, columns) = Term::stdout().size();
    let text = render(usize::from(columns));
    if wants_ascii() {
        write!(out, "{}", in_ascii(&text))?;
    } else {
        write!(out, "{text}")?;
    }
    out.flush()
}

/// Replaces each non-ASCII character with its closest ASCII equivalent.
fn in_ascii(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            _ if character.is_ascii() => plain.push(character),
            '█' | '▓' => plain.push('#'),
            '░' | '·' => plain.push('.'),
            '─' | '–' | '−' => plain.push('-'),
            '═' => plain.push('='),
            '×' => plain.push('x'),
            'µ' => plain.push('u'),
            '…' => plain.push_str("..."),
            '≥' => plain.push_str(">="),
            _ => plain.push('?'),
        }
    }
    plain
}

/// Writes a file atomically, through a temporary file and a rename.
pub fn write_file(text: &str, path: &Path) -> io::Result<()> {
    let mut file = temp_file_beside(path)?;
    file.write_all(text.as_bytes())?;
    file.persist(path)?;
    Ok(())
}

fn temp_file_beside(path: &Path) -> io::Result<NamedTempFile> {
    // Temporary files are private by default, but a page should be as readable as other files.
    let permissions = Permissions::from_mode(0o666);
    tempfile::Builder::new()
        .prefix(".locklab-")
        .permissions(permissions)
        .tempfile_in(parent_dir(path))
}

/// Checks that files can be written to the folder of `path`, before the scenario runs. Makes the
/// folder if it is missing.
pub fn check_output(path: &Path) -> Result<(), ScenarioError> {
    if path.is_dir() || path.file_name().is_none() {
        return Err(invalid_path("--output", path, &"not a file path"));
    }
    let folder = parent_dir(path);
    let written = fs::create_dir_all(folder).and_then(|()| tempfile::tempfile_in(folder));
    written.map(drop).map_err(|error| invalid_path("--output", path, &error))
}

/// Writes each run to a file. `path` maps a run and a prefix to its file; the
/// prefix is empty if each strategy has one run. A write error is only noted in the report, so that
/// the report is not lost too.
pub fn write_runs(results: &mut LabReport, path: impl Fn(&Run, String) -> PathBuf) {
    let are_several = results.runs.iter().any(|run| run.run > 1);
    let write = |run: &Run| {
        let run_prefix = if are_several { format!("run{}_", run.run) } else { String::new() };
        let path = path(run, run_prefix);
        let json = serde_json::to_vec_pretty(&results.export(run)).map_err(io::Error::from);
        let written = json.and_then(|json| fs::write(&path, json));
        written.map_err(|error| format!("{}: {error}", path.display()))
    };
    let failure: Vec<String> = results.runs.iter().filter_map(|run| write(run).err()).collect();
    if let Some(first) = failure.first() {
        let mut part = Part::new("output", "Output files (--output)");
        let reason = format!(
            "{} of the files could not be written. The first error was: {first}",
            failure.len()
        );
        part.unknown(Claim::new("files-written", "every run is written to its file"), reason);
        results.report.parts.push(part);
    }
}
