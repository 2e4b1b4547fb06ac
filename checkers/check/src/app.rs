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
//! - No operation runs until the setup has used the test database.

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
use locklab_report::Report;
use serde::{Deserialize, Serialize, de::Error};
use strum::VariantArray;
use tokio_util::sync::CancellationToken;

use self::{
    diagnosis::anomalies::Anomaly,
    judge::{gap::Gap, tolerances::Excuse},
    model::verdict::Verdict,
    project::settings::Isolation,
    search::saved_runs::SavedCheck,
    stages::with_outside_servers,
    testbed::isolation::{self, failure::Failure},
};
#[doc(hidden)]
pub use self::{
    project::unused_options::unused_option_notices,
    proxy::fuzzing,
    testbed::environment::{is_ci, server_warning},
    waits::missed_limit,
};
pub use self::{
    project::{
        cli_flags::CheckAppArgs, example::write_example, init::write_project_file,
        settings::Project,
    },
    report::document::AppReport,
    stages::Listener,
    testbed::environment::dotenv_warning,
};
use crate::engine::inconclusive::Inconclusive;

/// Isolates this process if the project asks for that. It must be called before [`check`], while
/// the process has only one thread. Returns a warning if the check goes on without isolation.
///
/// # Errors
/// Isolation is required, but unavailable. The text says why, for the user.
pub fn isolate(project: &Project) -> Result<Option<String>, String> {
    if project.isolation == Isolation::Off {
        return Ok(None);
    }
    match isolation::enter() {
        Ok(()) => Ok(None),
        Err(Failure::Unavailable(cause)) if project.isolation == Isolation::Preferred => {
            Ok(Some(format!("Your commands are not isolated, and can reach any server: {cause}.")))
        }
        Err(Failure::Unavailable(cause)) if project.redis_port.is_some() => Err(format!(
            "cannot isolate your commands, which --redis-port needs: {cause}. Otherwise, make them \
             use REDIS_URL, remove that option, and {}",
            isolation::OPT_OUT
        )),
        Err(Failure::Unavailable(cause) | Failure::Incomplete(cause)) => Err(format!(
            "cannot isolate your commands: {cause}. To run them without isolation, {}",
            isolation::OPT_OUT
        )),
    }
}

/// Checks a project. If `stop` is cancelled, the report covers the schedules that were finished.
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

/// Like [`check`], from the flags to a plain report.
///
/// # Errors
/// The application cannot be checked. The text says why, for the user.
pub fn run<'a>(
    args: &'a CheckAppArgs,
    stop: &'a CancellationToken,
    progress: &'a dyn Fn(String),
) -> LocalBoxFuture<'a, Result<Report, String>> {
    Box::pin(async move {
        let listener = Listener { progress, notice: &|_| {}, preview: &|_| {} };
        let project = Project::load(args)?;
        if project.isolation == Isolation::Required && !isolation::is_active() {
            return Err("isolation is required: call `isolate` first".to_owned());
        }
        check(&project, stop, &listener).await.map(Report::from)
    })
}

/// The plain report on an application that cannot be checked.
#[must_use]
pub fn unchecked_report(args: &CheckAppArgs, reason: &str) -> Report {
    report::document::unchecked(Project::load(args).ok().as_ref(), reason).into()
}

/// The report on the runs that `--save-runs` has written, for Locklab's own tests.
///
/// # Errors
/// The runs are not in the present format, or `--accept` cannot write its file.
#[doc(hidden)]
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
#[doc(hidden)]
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
#[doc(hidden)]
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
#[doc(hidden)]
#[must_use]
pub fn advice_kinds() -> &'static [&'static str] {
    <diagnosis::explanation::Advice as strum::VariantNames>::VARIANTS
}

/// The id of every verdict and of every anomaly, as the JSON has them.
#[doc(hidden)]
#[must_use]
pub fn verdicts_and_anomalies() -> serde_json::Value {
    serde_json::json!([Verdict::value_variants(), Anomaly::VARIANTS])
}
