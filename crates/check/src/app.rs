//! `locklab check-app`: finds races in an unchanged application.
//!
//! Two *buyers* run the user's operation. They reach a private database and a private Redis through
//! proxies that hold each statement, so the scheduler decides their order. The *baseline* runs them
//! one after the other. The *search* then pauses them at up to two statements, and reports a run
//! whose successes and rows match no serial run.
//!
//! # Invariants
//!
//! - A wait for a lock is read from the server. A timeout can reduce coverage, but never decides a
//!   verdict.
//! - A finding is replayed before it is reported.
//! - The operation runs only after the setup has used the private database.

mod args;
mod baseline;
mod buyers;
mod commands;
mod comparison;
mod database;
mod environment;
mod example;
mod failure_probe;
mod gate;
mod likely_fix;
mod plan;
mod proxy;
mod redis_seed;
mod report;
mod run;
mod search;
mod sql_text;
mod statement;
mod testbed;
mod transcript;

use futures_util::{TryFutureExt, future::LocalBoxFuture};
use tokio_util::sync::CancellationToken;

#[doc(hidden)]
pub use self::proxy::fuzzing;
pub use self::{
    args::CheckAppArgs, environment::dotenv_warning, example::write_example,
    report::unchecked_report,
};
use self::{baseline::Baseline, run::Runner, search::Search, testbed::Testbed};
use crate::engine::{
    inconclusive::{Inconclusive, Measured, unless_stopped},
    process_group::reap_after,
};
use locklab_report::Report;

/// Checks the application that `args` names, and reports each step of the way to `progress`. If
/// `stop` is cancelled, the report covers the schedules that were finished.
///
/// This is meant to be all that its process does: at the end, it kills every child process that
/// was started in the meantime.
///
/// # Errors
/// The application cannot be checked. The text says why, for the user.
pub fn run<'a>(
    args: &'a CheckAppArgs,
    stop: &'a CancellationToken,
    progress: &'a dyn Fn(String),
) -> LocalBoxFuture<'a, Result<Report, String>> {
    Box::pin(reap_after(check(args, stop, progress)).map_err(|Inconclusive(reason)| reason))
}

async fn check(
    args: &CheckAppArgs,
    stop: &CancellationToken,
    progress: &dyn Fn(String),
) -> Measured<Report> {
    let mut report = Report::new(report::NAME);
    let prepared = Box::pin(async {
        let mut runner = Runner::new(Testbed::start(args, progress).await?)?;
        let baseline = Baseline::measure(&mut runner, progress).await?;
        Ok((runner, baseline))
    });
    let (runner, baseline) = unless_stopped(stop, prepared).await?;
    let mut search = Search::new(runner, baseline, progress);
    search.results.aborted = unless_stopped(stop, Box::pin(search.run())).await.err();
    report::fill(&mut report, &search);
    Ok(report)
}
