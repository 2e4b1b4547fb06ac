//! Begins the search of a pair, with as few serial runs as the pairs before it allow.

use std::{collections::BTreeSet, mem};

use futures_util::future::try_join_all;

use crate::{
    app::{
        judge::{baseline::Baseline, outcome::Run, success},
        model::{
            ids::Role,
            overlap,
            statement::{footprint::Footprint, parsed::Label},
            step::Step,
        },
        project::{
            ignored_data::Ignored, operation_pair::OperationPair, recorded_request::RecordedRequest,
        },
        results::pair_result::{PairResult, Skip},
        run::{actors::Conditions, calibration::Calibration, expiries::Expiry, runner::Runner},
        search::{expiry, runs, serial_runs},
    },
    engine::inconclusive::{Fallible, inconclusive},
};

/// Why a pair gets no further turn.
pub(super) enum End {
    Searched,
    /// Neither operation writes what the other one uses.
    Independent,
    /// B's request is refused in the state of A's.
    Invalid,
    /// A request no longer succeeds even in its own state.
    Expired(Expiry),
    Failed(String),
}

/// What the runs of an operation against itself have taught.
#[derive(Clone)]
pub(super) struct Profile {
    calibration: Calibration,
    footprint: Footprint,
    /// As A and as B, if it runs first.
    succeeds: [bool; 2],
    order_varies: bool,
    is_clock_free: bool,
}

impl Profile {
    pub(super) fn of(pair: &PairResult<'_>, calibration: &Calibration) -> Self {
        let baseline = &pair.baseline;
        Self {
            calibration: calibration.clone(),
            footprint: footprint(pair),
            succeeds: Role::OPERATIONS
                .map(|role| baseline.starting_with(role).outcome.succeeded.contains(&role)),
            order_varies: baseline.order_varies,
            is_clock_free: baseline.is_clock_free(),
        }
    }
}

/// `profiles` are those of two different operations. `learned` comes from a recording, or from
/// before the pair started over. The inner error is why the pair needs no search.
pub(super) async fn measure<'a>(
    runner: &mut Runner<'a>,
    operations: &OperationPair<'a>,
    profiles: &[Profile],
    learned: Option<Calibration>,
) -> Fallible<Result<PairResult<'a>, End>> {
    let context = runner.testbed.context;
    context.progress(format!("Running {} without concurrency", operations.name()));
    let mut known = None;
    if let Some(visitor) = operations.get(Role::B).recorded() {
        if let Some(expiry) = expiry::known(runner, operations) {
            return Ok(Err(End::Expired(expiry)));
        }
        runner.calibration = profiles
            .iter()
            .fold(learned.unwrap_or_default(), |known, own| known.merge(&own.calibration));
        if runner.cold_requests.remove(&operations.get(Role::A).name) {
            // A first request fills caches, and so has steps that no later one has.
            let warm_up = Conditions { is_warm_up: true, ..Conditions::default() };
            runner.run_under(operations, &operations.alone(Role::A), &warm_up).await?;
            runner.testbed.gate().forget_idle_statements();
        }
        let must_watch = mem::take(&mut runner.calibration.must_watch);
        if !operations.has_one_operation() {
            match measure_visit(runner, operations, visitor).await? {
                Ok(baseline) => known = baseline,
                Err(end) => return Ok(Err(end)),
            }
        } else if !must_watch {
            known = serial_runs::measure_known(runner, operations.clone(), [true; 2], None).await?;
        }
    } else if let [first, second] = profiles {
        if context.project.invariants.is_empty()
            && !overlap::conflict(&first.footprint, &second.footprint)
        {
            return Ok(Err(End::Independent));
        }
        let calibration = first.calibration.clone().merge(&second.calibration);
        runner.calibration = learned.clone().unwrap_or(calibration);
        runner.calibration.is_relayed |=
            operations.has_prepare() && context.project.serve.is_some();

        known = serial_runs::measure_known(
            runner,
            operations.clone(),
            [first.succeeds[0], second.succeeds[1]],
            None,
        )
        .await?;
        if let Some(baseline) = &mut known {
            baseline.order_varies |= first.order_varies || second.order_varies;
            baseline.sends_no_time = first.is_clock_free && second.is_clock_free;
        }
    } else {
        runner.calibration = learned.unwrap_or_else(|| runner.calibration.application_wide());
    }
    let baseline = match known {
        Some(baseline) => baseline,
        None => {
            let tables: Vec<_> =
                runner.testbed.stores.iter().flat_map(|store| store.tables.clone()).collect();
            let baseline = serial_runs::measure(runner, operations.clone()).await;
            // With a copy, the operation may create the table that is to be ignored.
            if context.copy_reason().is_none() && context.project.recording.is_none() {
                runner.ignored.check(&tables)?;
            }
            baseline?
        }
    };

    let (host, first) = (operations.get(Role::A), baseline.starting_with(Role::A));
    let state = host.recorded().map(|request| request.checkpoint);
    if let Some(expiry) = expiry::in_run(runner, host, first, Role::A, state).await? {
        return Ok(Err(End::Expired(expiry)));
    }

    Ok(Ok(PairResult::new(baseline)))
}

/// The serial runs of two recorded requests, if B's, the `visitor`, works in the state of A's.
async fn measure_visit<'a>(
    runner: &mut Runner<'a>,
    operations: &OperationPair<'a>,
    visitor: &RecordedRequest,
) -> Fallible<Result<Option<Baseline<'a>>, End>> {
    let b_first = runs::initial(runner, operations, &operations.starting_with(Role::B)).await?;
    let is_valid = works(visitor, &b_first, &runner.ignored);

    // Its refusal says nothing about this state if it is refused in its own too.
    let state = operations.get(Role::A).recorded().filter(|_| is_valid).map(|host| host.checkpoint);
    if let Some(expiry) =
        expiry::in_run(runner, operations.get(Role::B), &b_first, Role::B, state).await?
    {
        return Ok(Err(End::Expired(expiry)));
    }
    if !is_valid {
        return Ok(measure_job(runner, operations, visitor, b_first)
            .await?
            .map(Some)
            .ok_or(End::Invalid));
    }
    serial_runs::measure_known(runner, operations.clone(), [true; 2], Some(b_first)).await.map(Ok)
}

/// If B needs the row that A creates, the two cannot race, but A's job and B can.
async fn measure_job<'a>(
    runner: &mut Runner<'a>,
    operations: &OperationPair<'a>,
    visitor: &RecordedRequest,
    b_first: Run,
) -> Fallible<Option<Baseline<'a>>> {
    let has_earlier_job =
        |host: &RecordedRequest| host.new_ids.is_some() && host.checkpoint <= visitor.checkpoint;
    if !operations.get(Role::A).recorded().is_some_and(has_earlier_job) {
        return Ok(None);
    }

    let mut operations = operations.clone();
    operations.follows_job = true;
    let after_job = runs::initial(runner, &operations, &operations.starting_with(Role::A)).await?;
    if !works(visitor, &after_job, &runner.ignored) {
        // The job itself may be why it is refused.
        let before_job =
            runs::initial(runner, &operations, &operations.order(&Role::OPERATIONS, 2)).await?;
        if !works(visitor, &before_job, &runner.ignored) {
            return Ok(None);
        }
    }
    serial_runs::baseline(runner, operations, vec![after_job, b_first], false).await.map(Some)
}

/// Whether B's request has done work in this run, even if not the recorded one.
fn works(request: &RecordedRequest, run: &Run, ignored: &Ignored) -> bool {
    let is_replayed =
        !request.needs_earlier_state && success::is_replayed(request, run, Role::B, ignored);
    // A job in the run may be that of A.
    is_replayed && run.steps_of(Role::B).any(Step::has_effect)
        || success::does_other_work(request, run, Role::B, ignored)
}

/// What an operation and its jobs read and write when it runs against itself.
fn footprint(pair: &PairResult<'_>) -> Footprint {
    let mut footprint = Footprint::default();
    let steps = pair.baseline.serial.iter().flat_map(|run| run.performed());
    steps.for_each(|(traced, _)| footprint.extend(&traced.footprint));
    // An operation that was refused has not shown what it does.
    footprint.is_unknown |= pair.skip == Some(Skip::Refused);
    footprint
}

/// Gives each further testbed its first runs. Values that differ between testbeds, such as ports,
/// thereby count as generated.
pub(super) async fn warm_up_others(
    runners: &mut [Runner<'_>],
    baseline: &mut Baseline<'_>,
) -> Fallible<()> {
    let [first, others @ ..] = runners else { return Ok(()) };
    let background: BTreeSet<Label> = first.testbed.gate().borrow().background.clone();
    let operations = &baseline.operations;
    let runs = others.iter_mut().map(async |runner| {
        runner.calibration = first.calibration.clone();
        runner.testbed.gate().add_background(&background);
        let warm_up = Conditions { is_warm_up: true, ..Conditions::default() };
        runner.run_under(operations, &operations.starting_with(Role::A), &warm_up).await?;
        runner.testbed.gate().forget_idle_statements();
        Fallible::Ok([
            runs::run(runner, baseline, &operations.starting_with(Role::A)).await?,
            runs::run(runner, baseline, &operations.starting_with(Role::B)).await?,
        ])
    });
    for (role, run) in try_join_all(runs)
        .await?
        .into_iter()
        .flat_map(|runs| Role::OPERATIONS.into_iter().zip(runs))
    {
        if run.outcome.succeeded != baseline.starting_with(role).outcome.succeeded {
            return inconclusive(
                "an operation ends differently on a second testbed, probably because the two share files or \
                 another server. Omit --jobs",
            );
        }
        baseline.add_reference(run);
    }
    Ok(())
}
