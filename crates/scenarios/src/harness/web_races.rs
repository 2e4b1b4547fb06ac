//! Runs the races that are started from the web UI. Each is a CLI scenario, and runs in the lab
//! that serves HTTP.

use std::sync::Arc;

use futures_util::future::LocalBoxFuture;
use tokio::time::{self, Duration};
use tokio_util::sync::CancellationToken;

use super::progress::ProgressHandle;
use crate::{RunContext, ScenarioError, crash, deadlock, oversell, pause, pitfalls};
use locklab_cli::{Config, Scenario};
use locklab_lab::Lab;
use locklab_lab_report::LabReport;

/// How long a race may take before it is stopped.
const RACE_TIMEOUT: Duration = Duration::from_secs(60);
/// How long a stopped race may take to write its report.
const REPORT_TIMEOUT: Duration = Duration::from_secs(2);

/// Runs a command line's scenario in an open lab. If it takes too long, or the user or a shutdown
/// cancels it, the report shows what was found until then.
///
/// # Errors
/// The command line is not valid, or the scenario could not run.
///
/// # Cancellation
/// Dropping the future ends the scenario, and its processes.
pub fn run_on_lab<'a>(
    lab: &'a Arc<Lab>,
    config: &'a Config,
    command: &'a [String],
    watched: &'a ProgressHandle,
    [shutdown, cancel]: [&'a CancellationToken; 2],
) -> LocalBoxFuture<'a, Result<LabReport, ScenarioError>> {
    Box::pin(async move {
        let scenario = Scenario::parse(&[command, &["--quiet".to_owned()]].concat())?;
        let reason = || match (shutdown.is_cancelled(), cancel.is_cancelled()) {
            (true, _) => "the server is shutting down".to_owned(),
            (_, true) => "it was cancelled".to_owned(),
            _ => format!("races are limited to {} s", RACE_TIMEOUT.as_secs()),
        };
        let mut config = config.clone();
        let stop = shutdown.child_token();
        config.stop = stop.clone();
        let context = RunContext { config, host: Some((Arc::clone(lab), watched.clone())) };
        let run = run_scenario(&context, &scenario);
        tokio::pin!(run);
        let timed_out = async {
            time::timeout(RACE_TIMEOUT, cancel.run_until_cancelled(stop.cancelled())).await.ok();
            stop.cancel();
            time::sleep(REPORT_TIMEOUT).await;
        };
        let mut results = tokio::select! {
            results = &mut run => results?,
            () = timed_out => {
                let reason = format!("the race was stopped because {}", reason());
                return Err(ScenarioError::NotMeasured(reason));
            }
        };
        if stop.is_cancelled() {
            results.is_partial = true;
            results.report.answer = Some(format!(
                "The race was stopped because {}. Only the runs that had finished have results.",
                reason()
            ));
        }
        Ok(results)
    })
}

async fn run_scenario(
    context: &RunContext,
    scenario: &Scenario,
) -> Result<LabReport, ScenarioError> {
    match scenario {
        Scenario::Pitfalls(args) => pitfalls::run(context, args).await,
        Scenario::Oversell(args) => oversell::run(context, args).await,
        Scenario::Crash(args) => crash::run(context, args).await,
        Scenario::Pause(args) => pause::run(context, args).await,
        Scenario::Deadlock(args) => deadlock::run(context, args).await,
        _ => Err(ScenarioError::Usage("this scenario runs only on the command line".to_owned())),
    }
}
