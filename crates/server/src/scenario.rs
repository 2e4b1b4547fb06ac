//! Runs the scenarios that are started as races from the web UI.

use std::{panic::AssertUnwindSafe, sync::Arc};

use futures_util::FutureExt;
use tokio_util::sync::CancellationToken;

use crate::{
    http::races::{Race, presets::BUYERS_MAX},
    lab::HttpLab,
};
use locklab_cli::Config;
use locklab_lab_report::LabReport;
use locklab_scenarios::ScenarioError;

/// Runs requested races one at a time, until `stop` is cancelled. Rejects all of them if the
/// history is too small to audit a race.
///
/// # Cancellation
/// Dropping the future ends the running race and its processes.
pub async fn host(lab: Arc<HttpLab>, config: &Config, stop: CancellationToken) {
    if u64::from(config.history) < BUYERS_MAX {
        let retained = config.history;
        let needed = BUYERS_MAX;
        lab.races().refuse(format!(
            "this server keeps only {retained} history records per product, which is too few to \
             audit a race. Restart Locklab with --history {needed} or more"
        ));
        return;
    }
    let mut receiver = lab.races().attend();
    let races = async {
        while let Some(Some(race)) = stop.run_until_cancelled(receiver.recv()).await {
            let race_run = run_race(&lab, config, &race, &stop);
            let report = AssertUnwindSafe(race_run).catch_unwind().await;
            let report = report.unwrap_or_else(|_| {
                Err(ScenarioError::NotMeasured(
                    "the race failed. See the server log for the cause".to_owned(),
                ))
            });
            race.end(report.map_err(|error| error.to_string())).await;
        }
    };
    tokio::join!(races, Box::pin(lab.races().example().run_on_demand(&stop)));
}

/// Runs the commands of a race in turn, and joins their reports.
async fn run_race(
    lab: &HttpLab,
    config: &Config,
    race: &Race,
    stop: &CancellationToken,
) -> Result<LabReport, ScenarioError> {
    let run_on_lab = |command| {
        locklab_scenarios::run_on_lab(
            &lab.inner,
            config,
            command,
            &race.watched,
            [stop, &race.cancel],
        )
    };
    let mut joined = run_on_lab(&race.commands[0]).await?;
    for command in &race.commands[1..] {
        if joined.is_partial {
            break;
        }
        match run_on_lab(command).await {
            Ok(later) => joined.append(later),
            // The earlier commands keep their results.
            Err(error) => {
                joined.is_partial = true;
                joined.report.answer = Some(format!("The results are partial: {error}."));
            }
        }
    }
    Ok(joined)
}
