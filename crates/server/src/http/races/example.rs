//! The example race of the first page. It runs once, when the page is first requested, in a lab of
//! its own with an embedded Redis: the user's backends, products and metrics are not touched.

use std::sync::Arc;

use clap::{Args, Command, FromArgMatches};
use tokio::{
    sync::watch,
    time::{self, Duration},
};
use tokio_util::sync::CancellationToken;

use super::presets::{Lesson, flag};
use locklab_cli::Config;
use locklab_lab::Lab;
use locklab_lab_report::{LabReport, html};
use locklab_scenarios::{ProgressHandle, run_on_lab};

/// How long a request for the first page waits for the race. It usually takes a tenth of that.
const READY_TIMEOUT: Duration = Duration::from_secs(2);

/// The result of the example race.
pub struct ExampleResult {
    /// The verdicts and timelines, as HTML.
    pub cards: String,
    /// The name and version of the Redis that it ran on.
    pub redis: Option<String>,
}

/// `None` until the race has ended. An error says why it has no result.
pub type State = Option<Arc<Result<ExampleResult, String>>>;

#[derive(Default)]
pub struct Example {
    /// Cancelled by the first request.
    requested: CancellationToken,
    state: watch::Sender<State>,
}

impl Example {
    /// Starts the race unless it has started, and waits briefly for its result.
    pub async fn get(&self) -> State {
        self.requested.cancel();
        time::timeout(READY_TIMEOUT, self.state.subscribe().wait_for(Option::is_some)).await.ok();
        self.state.borrow().clone()
    }

    /// Runs the race when it is first requested. Returns when it has ended, or `stop` is cancelled.
    pub async fn run_on_demand(&self, stop: &CancellationToken) {
        if stop.run_until_cancelled(self.requested.cancelled()).await.is_none() {
            return;
        }
        let recorded = race(stop).await.map(|results| ExampleResult {
            cards: html::race_preview(&results).into_string(),
            redis: results.report.servers.first().map(|server| server.version.clone()),
        });
        self.state.send_replace(Some(Arc::new(recorded)));
    }
}

/// Runs the first lesson with its defaults.
async fn race(stop: &CancellationToken) -> Result<LabReport, String> {
    let config = config()?;
    let about = Lesson::NoLock.about();
    let mut command: Vec<String> = about.command.iter().map(|arg| (*arg).to_owned()).collect();
    command.push(format!("--lock={}", about.locks.join(",")));
    let flags = about.usual.iter().map(|(name, value)| format!("--{}={value}", flag(name)));
    command.extend(flags);

    let lab = Lab::open(&config).await.map_err(|error| {
        format!("It needs an embedded Redis of its own. {error}. Then restart Locklab.")
    })?;
    let lab = Arc::new(lab);
    let report = run_on_lab(&lab, &config, &command, &ProgressHandle::default(), [stop; 2]).await;
    if let Some(lab) = Arc::into_inner(lab) {
        lab.close().await;
    }
    report.map_err(|error| error.to_string())
}

/// The default configuration, without the environment variables that name the user's backends.
fn config() -> Result<Config, String> {
    let command = Config::augment_args(Command::new("locklab").no_binary_name(true));
    let command = command.mut_args(|flag| flag.env(None::<&str>));
    // The result is cached, so a busy machine must not cause a timeout.
    let matches = command.try_get_matches_from(["--command-timeout=10s"]);
    matches.and_then(|it| Config::from_arg_matches(&it)).map_err(|error| error.to_string())
}
