//! Begins the search of a pair, with as few serial runs as the pairs before it allow.

use std::{collections::BTreeSet, mem, ptr};

use futures_util::future::try_join_all;

use crate::{
    app::{
        judge::{baseline::Baseline, success},
        model::{
            ids::Role,
            overlap,
            statement::{footprint::Footprint, parsed::Label},
        },
        project::{operation::Operation, operation_pair::OperationPair},
        results::{
            check_result::CheckResult,
            pair_result::{PairResult, Skip},
            recording_summary::RecordingSummary,
        },
        run::{actors::Conditions, calibration::Calibration, runner::Runner},
        search::{replay_pass, runs, serial_runs},
    },
    engine::inconclusive::{Fallible, inconclusive},
};

/// `learned` is the calibration of a pair that starts over. `None` if the pair needs no run.
pub(super) async fn measure<'a>(
    runners: &mut [Runner<'a>],
    result: &mut CheckResult<'a>,
    calibrations: &[Calibration],
    operations: &OperationPair<'a>,
    learned: Option<Calibration>,
) -> Fallible<Option<PairResult<'a>>> {
    let runner = &mut runners[0];
    let context = runner.testbed.context;
    context.progress(format!("Running {} without concurrency", operations.name()));
    let own = Role::OPERATIONS.map(|role| {
        let is_own = |(pair, _): &(&PairResult<'_>, _)| {
            pair.baseline
                .operations
                .iter()
                .all(|(_, operation)| ptr::eq(operation, operations.get(role)))
        };
        result
            .pairs
            .iter()
            .zip(calibrations)
            .find(is_own)
            .filter(|_| !operations.has_one_operation())
    });
    let mut known = None;
    if let Some(visitor) = operations.get(Role::B).recorded() {
        runner.calibration = own
            .into_iter()
            .flatten()
            .fold(learned.unwrap_or_default(), |known, (_, calibration)| known.with(calibration));
        if !operations.has_one_operation()
            && !success::is_replayed(
                visitor,
                &runner.run(operations, &operations.alone(Role::B)).await?,
                Role::B,
                &runner.ignored,
            )
        {
            if let Some(recording) = &mut result.recording {
                note_refusal(runner, operations.get(Role::B), recording).await?;
            }
            return Ok(None);
        }
        if !mem::take(&mut runner.calibration.must_watch) || !operations.has_one_operation() {
            known = serial_runs::measure_known(runner, operations.clone(), [true; 2]).await?;
        }
    } else if let [Some((first, first_calibration)), Some((second, second_calibration))] = own {
        if context.project.invariants.is_empty()
            && !overlap::conflict(&footprint(first), &footprint(second))
        {
            result.independent.push(operations.clone());
            return Ok(None);
        }
        let calibration = first_calibration.clone().with(second_calibration);
        runner.calibration = learned.clone().unwrap_or(calibration);
        runner.calibration.is_relayed |=
            operations.has_prepare() && context.project.serve.is_some();
        let succeeds = |pair: &PairResult<'_>, role| {
            pair.baseline.starting_with(role).outcome.succeeded.contains(&role)
        };
        known = serial_runs::measure_known(
            runner,
            operations.clone(),
            [succeeds(first, Role::A), succeeds(second, Role::B)],
        )
        .await?;
        if let Some(baseline) = &mut known {
            baseline.order_varies |= first.baseline.order_varies || second.baseline.order_varies;
            baseline.sends_no_time =
                first.baseline.is_clock_free() && second.baseline.is_clock_free();
        }
    } else {
        runner.calibration = learned.unwrap_or_else(|| runner.calibration.general());
    }
    let baseline = match known {
        Some(baseline) => baseline,
        None => {
            let tables: Vec<_> =
                runner.testbed.stores.iter().flat_map(|store| store.tables.clone()).collect();
            let baseline = serial_runs::measure(runner, operations.clone()).await;
            // With a copy, the operation may create the table that is to be ignored.
            if context.copy_reason().is_none() {
                runner.ignored.check(&tables)?;
            }
            baseline?
        }
    };
    Ok(Some(PairResult::new(baseline)))
}

/// A request that is refused in another one's state makes their pair invalid, but only if it still
/// succeeds in its own.
async fn note_refusal(
    runner: &mut Runner<'_>,
    operation: &Operation,
    recording: &mut RecordingSummary,
) -> Fallible<()> {
    let name = operation.name.as_deref().unwrap_or_default();
    let own = OperationPair::new(runner.project(), [operation; 2]);
    match replay_pass::replay(runner, &own, Role::B).await? {
        Ok(_) => recording.invalid_pairs += 1,
        Err(_) if recording.left_out.iter().any(|left_out| left_out.request == name) => {}
        Err((_, difference)) => {
            let reason = format!(
                "some of its pairs did not run, because {difference}. Turn rate limits off for the check, and lengthen the lifetime of tokens"
            );
            recording.leave_out(name, &reason);
        }
    }
    Ok(())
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
