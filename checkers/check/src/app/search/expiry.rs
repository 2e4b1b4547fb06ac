//! Notices when a recorded request stops working, as it does once its session has expired. Its runs
//! would then test a login page.

use std::collections::BTreeSet;

use tokio::time::{Duration, Instant};

use crate::{
    app::{
        judge::{baseline::Baseline, outcome::Run, success},
        model::{history::History, ids::Role, statement::parsed::Label},
        project::{
            operation::Operation,
            operation_pair::OperationPair,
            recorded_request::{CheckpointId, RecordedRequest},
        },
        run::{
            expiries::{Expiry, RequestPath},
            runner::Runner,
        },
        search::replay_pass::{self, Mismatch},
    },
    engine::inconclusive::Fallible,
};
use locklab_report::counted;

/// For this long, a refusal that was no sign of expiry is not checked again.
const RECHECK_AFTER: Duration = Duration::from_secs(20);
const HINT: &str =
    "Lengthen the lifetime of sessions and tokens for the check, and turn rate limits off";

/// The first request of a pair that is known to have expired.
pub(super) fn known(runner: &Runner<'_>, operations: &OperationPair<'_>) -> Option<Expiry> {
    operations.iter().find_map(|(_, it)| runner.expiries.expired.get(it.name.as_ref()?).cloned())
}

/// Checks each request that has taken a path in this run that no serial run has.
pub(super) async fn in_schedule(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    run: &Run,
) -> Fallible<Option<Expiry>> {
    let state = baseline.operations.get(Role::A).recorded().map(|request| request.checkpoint);
    for (role, operation) in baseline.operations.iter() {
        let path = labels(run, role);
        let is_new = !path.is_empty() && baseline.serial.iter().all(|it| labels(it, role) != path);
        let is_explained =
            run.outcome.contended.contains(&role) || run.outcome.errors.contains_key(&role);
        if is_new
            && !is_explained
            && let Some(expiry) = in_run(runner, operation, run, role, state).await?
        {
            return Ok(Some(expiry));
        }
    }
    Ok(None)
}

/// If a request has not done in this run what it did in the recording, sends it in its own state.
/// With the `state` of the run, a recent check counts only if it was for the same one.
pub(super) async fn in_run(
    runner: &mut Runner<'_>,
    operation: &Operation,
    run: &History,
    role: Role,
    state: Option<CheckpointId>,
) -> Fallible<Option<Expiry>> {
    let deviates =
        |request: &RecordedRequest| !success::is_replayed(request, run, role, &runner.ignored);
    if !operation.recorded().is_some_and(deviates) {
        return Ok(None);
    }
    let status = run.exchanges_of(role).next_back().and_then(|response| response.status);
    let deviation =
        RequestPath { request: operation.name.clone(), state, status, labels: labels(run, role) };
    if runner.expiries.checked.get(&deviation).is_some_and(|at| at.elapsed() < RECHECK_AFTER) {
        return Ok(None);
    }
    runner.expiries.checked.insert(deviation, Instant::now());
    check(runner, operation).await
}

/// Sends a recorded request alone, in its own state.
pub(super) async fn check(
    runner: &mut Runner<'_>,
    operation: &Operation,
) -> Fallible<Option<Expiry>> {
    let recorded = operation.recorded().filter(|request| !request.needs_earlier_state);
    let Some((recorded, request)) = recorded.zip(operation.name.clone()) else {
        return Ok(None);
    };
    let own = OperationPair::new(runner.project(), [operation; 2]);
    let Err(Mismatch { difference, .. }) = replay_pass::replay(runner, &own, Role::B).await? else {
        return Ok(None);
    };

    if runner.expiries.expired.is_empty() {
        let minutes = recorded.recorded_at.map_or(0, |at| at.elapsed().as_secs()) / 60 + 1;
        let age = counted(minutes, "minute", "minutes");
        runner.testbed.context.notify(&format!(
            "{request} stopped working within {age} of its recording: {difference}. {HINT}."
        ));
    }
    let reason = format!("some of its pairs did not run, because {difference}. {HINT}");
    let expiry = Expiry { request: request.clone(), reason };
    runner.expiries.expired.insert(request, expiry.clone());
    Ok(Some(expiry))
}

fn labels(run: &History, role: Role) -> BTreeSet<Label> {
    run.steps_of(role).map(|step| step.statement.label()).collect()
}
