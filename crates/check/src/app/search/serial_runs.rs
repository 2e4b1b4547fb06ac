//! Runs two operations one after the other, to learn their correct outcomes.

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            repeatability::{self, are_alike},
        },
        run::{
            actors::{Conditions, Pace},
            cast::Cast,
            history::Run,
            ids::Role,
            plan::Plan,
            runner::Runner,
        },
        testbed::exit_code_probe,
    },
    engine::inconclusive::{Inconclusive, Measured},
};

/// The serial runs, or the one in which an operation ended as it should not, with that operation.
type Repeated = Result<Vec<Run>, (Box<Run>, Role)>;

pub(super) async fn measure<'a>(runner: &mut Runner<'_>, cast: Cast<'a>) -> Measured<Baseline<'a>> {
    let warm_up = warm_up(runner, &cast).await?;
    let must_succeed = runner.project().operations.len() == 1;
    if must_succeed && !warm_up.outcome.succeeded.contains(&Role::A) {
        let reason = "the command failed without concurrency. It must succeed on the seed data";
        return Err(runner.explain(reason, &warm_up, Role::A).await);
    }
    let first = first_sample(runner, &cast, &warm_up).await?;
    let mut serial = serial_runs(runner, &cast, first, must_succeed).await?;
    if let Err((run, _)) = &serial
        && restart_from_now(runner, &warm_up, run)
    {
        let first = runner.run(&cast, &warm_up.plan).await?;
        serial = serial_runs(runner, &cast, first, must_succeed).await?;
    }
    let serial = match serial {
        Ok(serial) => serial,
        Err((run, role)) => return Err(explain_unrepeatable(runner, &cast, &run, role).await),
    };
    serial.iter().for_each(|run| learn_timing(runner, run));
    let order_varies =
        repeatability::order_varies(&serial.iter().chain([&warm_up]).collect::<Vec<_>>());

    if cast.has_one_operation() && !cast.is_retry && serial[0].outcome.succeeded.len() == 2 {
        exit_code_probe::require_failure(&runner.testbed.commands, &cast.operation(Role::A).action)
            .await?;
    }
    Ok(Baseline::new(cast, runner.ignored.clone(), serial, order_varies))
}

/// Runs a serial order once more.
pub(super) async fn sample(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    plan: &Plan,
    pace: Pace,
) -> Measured<()> {
    let conditions = Conditions { pace, ..Conditions::default() };
    let run = runner.run_under(&baseline.cast, plan, &conditions).await?;
    if run.is_complete() {
        baseline.add_reference(run);
    }
    Ok(())
}

/// Fills pools and caches, and learns what the user's processes do on their own.
async fn warm_up(runner: &mut Runner<'_>, cast: &Cast<'_>) -> Measured<Run> {
    let plan = cast.starting_with(Role::A);
    // Only the relay passes the cookies of `prepare` on.
    let has_prepare = cast.operations().any(|(_, it)| it.prepare.is_some());
    runner.calibration.is_relayed = has_prepare && runner.project().serve.is_some();
    runner.testbed.gate().forget_idle_statements();
    let job_gap = runner.calibration.timing.job_gap;
    let conditions = Conditions { is_watched: true, is_warm_up: true, ..Conditions::default() };
    let run = runner.run_under(cast, &plan, &conditions).await?;
    learn_timing(runner, &run);
    let calibration = &mut runner.calibration;
    let linger = calibration.background.learn(&runner.testbed, &runner.ignored, &run)?;
    // The operations of that run may have overlapped.
    let has_slowed = linger > calibration.timing.linger || calibration.timing.job_gap > job_gap;
    calibration.timing.linger = calibration.timing.linger.max(linger);
    if has_slowed { runner.run(cast, &plan).await } else { Ok(run) }
}

fn learn_timing(runner: &mut Runner<'_>, run: &Run) {
    let timing = &mut runner.calibration.timing;
    timing.longest_sleep = timing.longest_sleep.max(run.longest_sleep);
    for (step, _) in run.performed() {
        let count = timing.occurrences.entry(step.id.label).or_default();
        *count = (step.id.occurrence + 1).max(*count);
    }
}

/// Repeats the warm-up through the relay. If it differs, finds out whether the relay or a cache in
/// the application is the cause.
async fn first_sample(runner: &mut Runner<'_>, cast: &Cast<'_>, warm_up: &Run) -> Measured<Run> {
    let plan = &warm_up.plan;
    let tries_relay = runner.project().serve.is_some() && !runner.calibration.is_relayed;
    runner.calibration.is_relayed |= tries_relay;
    let mut run = runner.run(cast, plan).await?;
    if tries_relay
        && !are_alike(warm_up, &run)
        && !run.exchanges.is_empty()
        && warm_up.exchanges.is_empty()
    {
        runner.calibration.is_relayed = false;
        let direct = runner.run(cast, plan).await?;
        // With the same statements, the difference is chance.
        let is_chance = direct.outcome.succeeded == run.outcome.succeeded
            && repeatability::skipped_steps(&direct, &run).next().is_none();
        if are_alike(warm_up, &direct) && !is_chance {
            return Ok(direct);
        }
        runner.calibration.is_relayed = true;
    }
    let has_other_steps = repeatability::skipped_steps(warm_up, &run).next().is_some();
    let has_state = warm_up.outcome.succeeded != run.outcome.succeeded
        || has_other_steps && !are_alike(warm_up, &run)
        || repeatability::cached_read(warm_up, &run).is_some();
    if has_state && restart_from_now(runner, warm_up, &run) {
        run = runner.run(cast, plan).await?;
    }
    Ok(run)
}

/// Returns false if restarts cannot help.
fn restart_from_now(runner: &mut Runner<'_>, first: &Run, later: &Run) -> bool {
    let project = runner.project();
    let can_help = (project.serve.is_some() || project.worker.is_some())
        && runner.testbed.has_undo_log
        && runner.calibration.restart_reason.is_none();
    if can_help {
        let reason = repeatability::restart_reason(first, later);
        runner
            .testbed
            .context
            .notify(&format!("The application is restarted for each run: {reason}."));
        runner.calibration.restart_reason = Some(reason);
    }
    can_help
}

/// Runs each other order, and then the first one again.
async fn serial_runs(
    runner: &mut Runner<'_>,
    cast: &Cast<'_>,
    first: Run,
    must_succeed: bool,
) -> Measured<Repeated> {
    let mut plans =
        vec![cast.starting_with(Role::B), cast.order(&[Role::A], 1), cast.order(&[Role::B], 1)];
    if cast.has_workers {
        plans.extend([cast.order(&[Role::A, Role::B], 2), cast.order(&[Role::B, Role::A], 2)]);
    }
    if cast.operations().any(|(_, it)| it.prepare.is_some()) {
        plans.push(Plan::serial(&[]));
    }
    plans.push(first.plan.clone());
    let mut plans = plans.into_iter();
    let mut runs: Vec<Run> = Vec::new();
    let mut run = first;
    loop {
        if let Some(&role) = run.plan.order.first() {
            let succeeds = |run: &Run| run.outcome.succeeded.contains(&role);
            let mut earlier = runs.iter().filter(|it| it.plan.order.first() == Some(&role));
            if must_succeed && !succeeds(&run) || earlier.any(|it| succeeds(it) != succeeds(&run)) {
                return Ok(Err((Box::new(run), role)));
            }
        }
        runs.push(run);
        let Some(plan) = plans.next() else { return Ok(Ok(runs)) };
        run = runner.run(cast, &plan).await?;
    }
}

async fn explain_unrepeatable(
    runner: &Runner<'_>,
    cast: &Cast<'_>,
    run: &Run,
    role: Role,
) -> Inconclusive {
    let buyer = cast.buyer(role);
    let reason = match runner.project().operations.len() {
        1 => format!(
            "the command failed with BUYER={buyer}, although it ran first on the restored seed data. \
             Check that the seed suits both buyers, and that the operation keeps no state in files \
             or other servers"
        ),
        _ => format!(
            "{} succeeds in one run on the restored seed data, and fails in another. Check that it \
             keeps no state in files or other servers",
            cast.title(role.slot())
        ),
    };
    runner.explain(&reason, run, role).await
}
