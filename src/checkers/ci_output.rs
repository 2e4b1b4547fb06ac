//! Writes a checker's results for a CI system: `--junit`, and what GitHub Actions displays.

use std::{
    cell::RefCell,
    fs::OpenOptions,
    io::{self, Write},
    path::{Path, PathBuf},
};

use tokio::time::Instant;

use locklab_cli::GithubActions;
use locklab_report::ci::{self, Case, Status};
use locklab_scenarios::{
    ScenarioError,
    output::{EXIT_NOT_MEASURED, check_writable, write_file},
};

pub struct CiOutput {
    suite: String,
    junit: Option<PathBuf>,
    github: Option<GithubActions>,
    /// Until it is printed, GitHub obeys no command in the log, which has the user's text.
    token: String,
    started: Instant,
    cases: RefCell<Vec<Case>>,
}

impl CiOutput {
    pub fn start(command: &str, junit: Option<&Path>) -> Result<Self, ScenarioError> {
        let junit = junit.map(Path::to_owned);
        junit.iter().try_for_each(|path| check_writable("--junit", path))?;
        let github = GithubActions::detect();
        let token = format!("locklab-{:x}", rand::random::<u128>());
        if github.is_some() {
            writeln!(io::stderr(), "::stop-commands::{token}").ok();
        }
        let suite = format!("locklab {command}");
        Ok(Self { suite, junit, github, token, started: Instant::now(), cases: RefCell::default() })
    }

    pub fn record(&self, cases: Vec<Case>) {
        self.cases.replace(cases);
    }

    /// Writes what was recorded. A pass whose file cannot be written becomes inconclusive.
    pub fn finish(&self, result: Result<u8, ScenarioError>) -> Result<u8, ScenarioError> {
        let mut cases = self.cases.take();
        if let Err(error) = &result {
            cases.push(Case::new("it can be checked", Status::Inconclusive, error.to_string()));
        }
        let mut failure = None;
        if let Some(path) = &self.junit {
            let xml = ci::junit(&self.suite, self.started.elapsed().as_secs_f64(), &cases);
            failure =
                write_file(&xml, path).err().map(|it| format!("--junit {}: {it}", path.display()));
        }
        failure.iter().for_each(|it| drop(writeln!(io::stderr(), "locklab: {it}")));
        let mut result = result
            .map(|code| if code == 0 && failure.is_some() { EXIT_NOT_MEASURED } else { code });
        if let Some(github) = &self.github {
            // The error is printed here, because it would otherwise come after the token.
            result = result.or_else(|error| {
                writeln!(io::stderr(), "locklab: {error}").ok();
                Ok(error.exit())
            });
            let annotations = ci::annotations(&github.folder, &cases);
            write!(io::stderr(), "::{}::\n{annotations}", self.token).ok();
            let open = |path| OpenOptions::new().append(true).create(true).open(path).ok();
            if let Some(mut file) = github.step_summary.as_ref().and_then(open) {
                file.write_all(ci::step_summary(&self.suite, &cases).as_bytes()).ok();
            }
        }
        result
    }
}
