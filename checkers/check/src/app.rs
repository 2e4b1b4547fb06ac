//! `locklab check-app`: finds races in an unchanged application.
//!
//! An *actor* runs one of the user's *operations*, or is a queue's *worker*. Actors reach a temporary
//! database, Redis and stub through proxies that hold each *step*, so the scheduler decides their
//! order. The *baseline* runs two operations one after the other. The *search* then pauses the actors
//! before up to two steps, and the *judge* reports a run whose *outcome* matches no serial run.
//!
//! # Invariants
//!
//! - A wait for a lock is read from the server. A timeout can reduce coverage, but never decides a
//!   verdict.
//! - Before a finding is reported, the serial runs are repeated, and the finding is replayed.
//! - A fix is called verified only after a search with it.
//! - Whatever a pass has not seen is a *gap*, which the report names.
//! - Only a row of `judge/tolerances.rs` forgives a difference. The report counts the schedules that
//!   needed an *excuse*, but not those with a difference that most correct programs have.
//! - The setup runs at most once, and no operation runs until it has used the test database.

mod diagnosis;
mod judge;
mod model;
mod project;
mod proxy;
mod recording;
#[cfg(test)]
mod reference;
mod report;
mod results;
mod run;
mod search;
mod stages;
mod testbed;
mod waits;

use clap::ValueEnum;
use futures_util::{TryFutureExt, future::LocalBoxFuture};
use serde::{Deserialize, Serialize, de::Error};
use strum::VariantArray;
use tokio_util::sync::CancellationToken;

use self::{
    diagnosis::anomalies::Anomaly,
    judge::{gap::Gap, tolerances::Excuse},
    model::verdict::Verdict,
    search::saved_runs::SavedCheck,
    stages::with_outside_servers,
};
pub use self::{
    project::{
        cli_flags::CheckAppArgs, example::write_example, init::write_project_file,
        settings::Project, unused_options::unused_option_notices,
    },
    proxy::fuzzing,
    report::document::AppReport,
    stages::Listener,
    testbed::environment::server_warning,
    waits::missed_limit,
};
use crate::engine::inconclusive::Inconclusive;

/// Checks a project, after [`Project::isolation`] has been entered. If `stop` is cancelled, the
/// report covers the schedules that were finished.
///
/// This is meant to be all that its process does: at the end, it kills every child process that
/// was started in the meantime.
///
/// # Errors
/// The application cannot be checked. The text says why, for the user.
pub fn check<'a>(
    project: &'a Project,
    stop: &'a CancellationToken,
    listener: &'a Listener<'a>,
) -> LocalBoxFuture<'a, Result<AppReport, String>> {
    let masked = |error: Inconclusive| project.secrets.mask_message(&error.message());
    Box::pin(with_outside_servers(project, stop, listener).map_err(masked))
}

/// The report on the runs that `--save-runs` has written, for Locklab's own tests.
///
/// # Errors
/// The runs are not in the present format, or `--accept` cannot write its file.
pub fn judge_saved_runs(
    project: &Project,
    runs: serde_json::Value,
) -> serde_json::Result<AppReport> {
    Ok(match serde_json::from_value(runs)? {
        SavedCheck::Unchecked(reason) => AppReport::unchecked(project, &reason),
        SavedCheck::Checked(result) => {
            let result = result.judge(project)?;
            stages::accept(&result).map_err(serde_json::Error::custom)?;
            AppReport::of(&result)
        }
    })
}

/// The names of the pairs that a saved recording leads to, in order, for Locklab's own tests.
///
/// # Errors
/// The runs are not in the present format.
pub fn plan_saved_recording(
    project: &Project,
    runs: &serde_json::Value,
) -> serde_json::Result<Vec<String>> {
    match SavedCheck::deserialize(runs)? {
        SavedCheck::Unchecked(_) => Ok(Vec::new()),
        SavedCheck::Checked(mut result) => result.plan(project),
    }
}

/// The kind and the id of every verdict, anomaly, gap and excuse, as the JSON has them.
#[must_use]
pub fn report_ids() -> Vec<(&'static str, String)> {
    fn ids(kind: &'static str, values: &[impl Serialize]) -> Vec<(&'static str, String)> {
        let id = |value| Some((kind, serde_json::to_value(value).ok()?.as_str()?.to_owned()));
        values.iter().filter_map(id).collect()
    }
    [
        ids("verdict", Verdict::value_variants()),
        ids("anomaly", Anomaly::VARIANTS),
        ids("gap", Gap::VARIANTS),
        ids("excuse", Excuse::VARIANTS),
    ]
    .concat()
}

/// Every kind of advice, for Locklab's own tests.
#[must_use]
pub fn advice_kinds() -> &'static [&'static str] {
    <diagnosis::explanation::Advice as strum::VariantNames>::VARIANTS
}
