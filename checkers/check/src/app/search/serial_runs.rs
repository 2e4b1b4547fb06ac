//! Runs two operations one after the other, to learn their correct outcomes.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            gap::Gap,
            judgement::{self, Judgement},
            observation::Observer,
            outcome::{Outcome, Run},
            repeatability::{self, are_alike},
            suspects,
            tolerances::Reruns,
        },
        model::{
            ids::{Role, Slot},
            plan::{Experiment, Plan},
            step::Step,
        },
        project::operation_pair::OperationPair,
        run::{
            actors::{Conditions, Pace},
            runner::Runner,
        },
        search::runs,
        testbed::exit_code_probe,
    },
    engine::inconclusive::{Fallible, Inconclusive},
};

/// The serial runs, or the one in which an operation ended as it should not, with that operation.
type Repeated = Result<Vec<Run>, (Box<Run>, Role)>;

/// Measures operations that have not run yet, and calibrates the runner for them.
pub(super) async fn measure<'a>(
    runner: &mut Runner<'_>,
    operations: OperationPair<'a>,
) -> Fallible<Baseline<'a>> {
    let warm_up = warm_up(runner, &operations).await?;
    let must_succeed = runner.project().operations().len() == 1;
    if must_succeed && !warm_up.outcome.succeeded.contains(&Role::A) {
        let reason = "the command failed without concurrency. It must succeed on the seed data";
        return Err(runner.explain(reason, &warm_up, Role::A).await);
    }

    let first = first_sample(runner, &operations, &warm_up).await?;
    let mut serial = serial_runs(runner, &operations, first, &warm_up, must_succeed).await?;
    if let Err((run, _)) = &serial
        && restart_from_now(runner, &warm_up, run)
    {
        let first = runs::initial(runner, &operations, &warm_up.plan).await?;
        serial = serial_runs(runner, &operations, first, &warm_up, must_succeed).await?;
    }

    let serial = match serial {
        Ok(serial) => serial,
        Err((run, role)) => return Err(explain_unrepeatable(runner, &operations, &run, role).await),
    };
    if operations.has_one_operation()
        && !operations.is_retry
        && serial[0].outcome.succeeded.len() == 2
    {
        exit_code_probe::require_failure(&runner.testbed.commands, &operations.get(Role::A).action)
            .await?;
    }

    let order_varies =
        repeatability::order_varies(&serial.iter().chain([&warm_up]).collect::<Vec<_>>());
    baseline(runner, operations, serial, order_varies).await
}

/// Measures operations that the runner is calibrated for. `None` unless each ends as `succeeds`
/// says when it runs first. `b_first` is that order, if it has run already.
pub(super) async fn measure_known<'a>(
    runner: &mut Runner<'_>,
    operations: OperationPair<'a>,
    succeeds: [bool; 2],
    mut b_first: Option<Run>,
) -> Fallible<Option<Baseline<'a>>> {
    let mut serial = Vec::new();
    for (first, succeeds) in Role::OPERATIONS.into_iter().zip(succeeds) {
        let run = match b_first.take_if(|_| first == Role::B) {
            Some(run) => run,
            None => runs::initial(runner, &operations, &operations.starting_with(first)).await?,
        };
        if run.outcome.succeeded.contains(&first) != succeeds {
            return Ok(None);
        }
        serial.push(run);
    }
    let order_varies = repeatability::order_varies(&[&serial[0], &serial[1]]);
    baseline(runner, operations, serial, order_varies).await.map(Some)
}

/// Adds the runs of one operation that every judgement of this pair needs. Any other order runs
/// when a schedule calls for it.
pub(super) async fn baseline<'a>(
    runner: &mut Runner<'_>,
    operations: OperationPair<'a>,
    mut serial: Vec<Run>,
    order_varies: bool,
) -> Fallible<Baseline<'a>> {
    Box::pin(learn_generated(runner, &operations, &mut serial)).await?;
    serial.iter().for_each(|run| learn_timing(runner, run));
    let mut baseline = Baseline::new(operations, &runner.ignored, serial, order_varies);
    // Two operations may cancel each other out.
    let may_cancel =
        !baseline.has_effects() && baseline.serial[0].steps.iter().any(Step::has_effect);
    if may_cancel || baseline.operations.is_retry {
        let plan = baseline.operations.alone(Role::A);
        sample(runner, &mut baseline, &plan, Pace::Usual).await?;
    }
    Ok(baseline)
}

/// Repeats the orders that are needed to tell random words from constant ones.
async fn learn_generated(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    serial: &mut Vec<Run>,
) -> Fallible<()> {
    for plan in Observer::new(operations, &runner.ignored, serial).orders_to_repeat(serial) {
        serial.push(runs::initial(runner, operations, &plan).await?);
    }
    let forms = Observer::new(operations, &runner.ignored, serial).generated.key_forms(serial);
    runner.calibration.key_forms.extend(&forms);
    for run in serial {
        // A pause is planned by the label that a step has in these runs.
        if run.steps.iter().any(|step| step.statement.is_relabelled_by(&forms)) {
            *run = runs::initial(runner, operations, &run.plan).await?;
        }
    }
    Ok(())
}

/// Runs the serial orders that could explain a run, until one does: first those whose generated
/// values are unknown, and then those that have not run at all.
pub(super) async fn complete(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &mut Run,
) -> Fallible<()> {
    let mut tried = BTreeSet::new();
    let is_unusual = |judgement: Judgement| {
        !judgement.harms.is_empty() || judgement.gaps.contains_key(&Gap::UncomparedEffect)
    };
    let experiment = baseline.operations.experiment(run);
    while is_unusual(judgement::judge(run, experiment, baseline, Reruns::default())) {
        let unlearned = unlearned_orders(baseline, run);
        let is_unmatched =
            baseline.references.matching(&run.outcome).is_empty() && !run.plan.pauses.is_empty();
        let missing = if is_unmatched { missing_orders(baseline, run) } else { Vec::new() };
        let mut plans = unlearned
            .into_iter()
            .map(|plan| (plan, true))
            .chain(missing.into_iter().map(|plan| (plan, false)));
        let Some((plan, _)) = plans.find(|attempt| tried.insert(attempt.clone())) else { break };
        sample(runner, baseline, &plan, Pace::Usual).await?;
        if plan.swaps_workers {
            baseline.observer.update(run);
        }
    }
    Ok(())
}

/// The serial orders that could match a run if their generated values were known.
fn unlearned_orders(baseline: &Baseline<'_>, run: &Run) -> Vec<Plan> {
    let mut plans = baseline.references.unlearned(&run.outcome);
    // The operation that was paused mostly ends last.
    plans.sort_by_key(|plan| plan.order.first() == run.plan.order.first());
    // A retry is compared with one run, whichever of its two attempts succeed.
    if baseline.operations.experiment(run) != Experiment::Interleave {
        let compared = suspects::harms(baseline, run).into_iter().map(|harm| harm.nearest);
        plans.splice(..0, compared.filter(|plan| baseline.references.has_unrepeated_outcome(plan)));
    }
    plans
}

/// The serial orders that have not run yet, and that could end as this run did.
fn missing_orders(baseline: &Baseline<'_>, run: &Run) -> Vec<Plan> {
    let operations = &baseline.operations;
    let Outcome { succeeded, skipped, .. } = &run.outcome;
    let active = succeeded - skipped;
    let mut plans = Vec::new();
    if run.steps.iter().any(|step| step.slot == Slot::Worker2 && !step.is_poll && step.has_effect())
    {
        plans.push(Plan { swaps_workers: true, ..operations.starting_with(Role::A) });
    }

    if active.len() < 2 {
        let candidates =
            Role::OPERATIONS.into_iter().filter(|role| active.is_empty() || active.contains(role));
        plans.extend(candidates.map(|role| operations.alone(role)));
    }

    if operations.has_workers {
        plans.extend(Role::OPERATIONS.map(|first| operations.order(&[first, first.other()], 2)));
    }

    if active.is_empty() && operations.has_prepare() {
        plans.push(Plan::serial(&[]));
    }
    plans.retain(|plan| baseline.serial.iter().all(|run| run.plan != *plan));
    plans
}

/// Whether an operation that runs first still ends as it did. If not, the applications are restarted
/// from now on.
pub(super) async fn is_repeatable(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    role: Role,
) -> Fallible<bool> {
    let first = baseline.starting_with(role);
    let run = runs::run(runner, baseline, &first.plan).await?;
    if run.outcome.succeeded.contains(&role) == first.outcome.succeeded.contains(&role) {
        return Ok(true);
    }
    match restart_from_now(runner, first, &run) {
        true => Ok(false),
        false => Err(explain_unrepeatable(runner, &baseline.operations, &run, role).await),
    }
}

/// Runs a serial order once more.
pub(super) async fn sample(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    plan: &Plan,
    pace: Pace,
) -> Fallible<()> {
    let conditions = Conditions { pace, ..Conditions::default() };
    let run = runs::run_under(runner, baseline, plan, &conditions).await?;
    if run.is_complete() {
        learn_timing(runner, &run);
        baseline.add_reference(run);
    }
    Ok(())
}

/// Fills pools and caches, and learns what the user's processes do on their own.
async fn warm_up(runner: &mut Runner<'_>, operations: &OperationPair<'_>) -> Fallible<Run> {
    let plan = operations.starting_with(Role::A);
    // Only the relay passes the cookies of `prepare` on.
    runner.calibration.is_relayed = operations.has_prepare() && runner.project().serve.is_some();
    runner.testbed.gate().forget_idle_statements();
    let job_gap = runner.calibration.timing.job_gap;
    let conditions = Conditions { is_watched: true, is_warm_up: true, ..Conditions::default() };
    let history = runner.run_under(operations, &plan, &conditions).await?;
    let run = Observer::new(operations, &runner.ignored, &[]).observe(history);
    learn_timing(runner, &run);
    let calibration = &mut runner.calibration;
    let linger = calibration.background.learn(&runner.testbed, &runner.ignored, &run)?;
    // The operations of that run may have overlapped.
    let has_slowed = linger > calibration.timing.linger || calibration.timing.job_gap > job_gap;
    calibration.timing.linger = calibration.timing.linger.max(linger);
    if has_slowed { runs::initial(runner, operations, &plan).await } else { Ok(run) }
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
async fn first_sample(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    warm_up: &Run,
) -> Fallible<Run> {
    let plan = &warm_up.plan;
    let tries_relay = runner.project().serve.is_some() && !runner.calibration.is_relayed;
    runner.calibration.is_relayed |= tries_relay;
    let mut run = runs::initial(runner, operations, plan).await?;

    let is_newly_relayed = tries_relay && !run.exchanges.is_empty() && warm_up.exchanges.is_empty();
    if is_newly_relayed && !are_alike(warm_up, &run) {
        runner.calibration.is_relayed = false;
        let direct = runs::initial(runner, operations, plan).await?;
        // With the same statements, the difference is chance.
        let is_chance = direct.outcome.succeeded == run.outcome.succeeded
            && repeatability::skipped_steps(&direct, &run).next().is_none();
        if are_alike(warm_up, &direct) && !is_chance {
            return Ok(direct);
        }
        runner.calibration.is_relayed = true;
    }
    let has_other_steps = repeatability::skipped_steps(warm_up, &run).next().is_some();
    // A recorded request has run before, so a read that it skips now is that of a cache with a
    // lifetime, which came up for renewal. Only a different result then calls for restarts.
    let is_cold = runner.project().recording.is_none();
    let has_cached_read = is_cold && repeatability::cached_read(warm_up, &run).is_some();
    let takes_other_path = has_other_steps && !are_alike(warm_up, &run);
    let has_state =
        warm_up.outcome.succeeded != run.outcome.succeeded || takes_other_path || has_cached_read;
    if has_state && restart_from_now(runner, warm_up, &run) {
        run = runs::initial(runner, operations, plan).await?;
    }
    Ok(run)
}

/// Returns false if restarts cannot help.
fn restart_from_now(runner: &mut Runner<'_>, first: &Run, later: &Run) -> bool {
    let project = runner.project();
    let has_processes = project.serve.is_some() || project.worker.is_some();
    let can_help =
        has_processes && runner.testbed.has_undo_log && runner.calibration.restart_reason.is_none();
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

/// Runs the other order. The first one needs a repeat too, for which the warm-up mostly serves.
async fn serial_runs(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    first: Run,
    warm_up: &Run,
    must_succeed: bool,
) -> Fallible<Repeated> {
    let is_warm = are_alike(warm_up, &first)
        && repeatability::have_same_statements(warm_up, &first)
        && warm_up.exchanges.len() == first.exchanges.len();
    let mut runs =
        vec![first, runs::initial(runner, operations, &operations.starting_with(Role::B)).await?];
    if is_warm {
        runs.push(warm_up.clone());
    } else if !operations.get(Role::A).is_request()
        || runs[0].outcome.succeeded != warm_up.outcome.succeeded
    {
        runs.push(runs::initial(runner, operations, &warm_up.plan).await?);
    }

    let succeeds = |run: &Run| run.outcome.succeeded.contains(&run.plan.order[0]);
    let is_wrong = |run: &&Run| {
        let has_failed = must_succeed && !succeeds(run);
        let is_unrepeatable = run.plan == runs[0].plan && succeeds(run) != succeeds(&runs[0]);
        has_failed || is_unrepeatable
    };
    Ok(match runs.iter().find(is_wrong) {
        Some(run) => Err((Box::new(run.clone()), run.plan.order[0])),
        None => Ok(runs),
    })
}

async fn explain_unrepeatable(
    runner: &Runner<'_>,
    operations: &OperationPair<'_>,
    run: &Run,
    role: Role,
) -> Inconclusive {
    let buyer = operations.buyer(role);
    let reason = match runner.project().operations().len() {
        1 => format!(
            "the command failed with BUYER={buyer}, although it ran first on the restored seed data. \
             Check that the seed suits both buyers, and that the operation keeps no state in files \
             or other servers"
        ),
        _ => format!(
            "{} succeeds in one run on the restored seed data, and fails in another. Check that it \
             keeps no state in files or other servers",
            operations.title(role.slot())
        ),
    };
    runner.explain(&reason, run, role).await
}
