//! Makes the runs that can clear a suspect schedule before it is reported: more serial runs, and
//! replays of the schedule.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter,
};

use tokio::time::{self, Duration};

use crate::{
    app::{
        diagnosis::{analysis, anomalies::Anomaly},
        judge::{
            baseline::Baseline,
            comparison::record_diff::{Cell, DiffKind, RecordDiff},
            evidence::ScheduleRuns,
            graph::Dependency,
            harm::Harm,
            outcome::Run,
            suspects::{self, Known},
        },
        model::{
            clock::{self, Clock},
            history::Event,
            ids::Role,
            plan::{Experiment, Pause, Plan},
            statement::{reply::Conflict, sql_facts::Kind},
            step::{Step, StepIndex},
            verdict::Verdict,
        },
        run::{
            actors::{Conditions, Pace},
            runner::Runner,
        },
        search::{
            runs,
            serial_runs::{self, sample},
        },
        waits,
        waits::{JobPace, Timing},
    },
    engine::inconclusive::{Fallible, inconclusive},
};

/// How often the serial orders are repeated if chance decides their outcomes.
const CHANCE_SAMPLES: usize = 24;
/// The same for a recording, whose many pairs share five minutes.
const RECORDED_CHANCE_SAMPLES: usize = 9;
/// The same if both operations drew one random member, which serial runs may do too, but rarely.
const DRAW_SAMPLES: usize = 120;
/// With more kinds of outcome for one order, the next kind proves nothing.
const OUTCOMES_MAX: usize = 8;
/// Without a clock, chance or a worker: how many runs a confirmation takes, and how many of them
/// are replays.
const DETERMINISTIC_RUNS: u32 = 3;
const DETERMINISTIC_REPLAYS: std::ops::RangeInclusive<u32> = 1..=2;
/// The most replays: usually, and if chance or the order of statements varies.
const REPLAYS_MAX: usize = 2;
const VARYING_REPLAYS_MAX: usize = 16;
const REQUEST_ORDERS_MAX: usize = 12;

pub(super) struct Suspect<'a> {
    pub harm: &'a Harm,
    /// Those of its run.
    pub conditions: &'a Conditions,
    /// How many serial runs have already failed to explain it.
    pub serial_runs: u32,
}

/// Gathers the evidence on those harms of a schedule that the `known` ones do not include.
pub(super) async fn investigate(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    schedule: &mut ScheduleRuns,
    Suspect { harm: suspect, conditions, serial_runs }: Suspect<'_>,
    known: &dyn Known,
) -> Fallible<()> {
    let ScheduleRuns { run, replays, controls, has_late_job, .. } = schedule;
    let earlier_runs = runner.runs - serial_runs;
    runner.testbed.context.progress("Confirming what was found");
    if suspect.verdict == Verdict::Leftover {
        add_request_orders(runner, baseline, run).await?;
    }
    let run = &*run;
    if suspect.verdict == Verdict::Error {
        *controls = control_runs(runner, baseline, run).await?;
    }
    let worst = |baseline: &Baseline<'_>| suspects::new_harm(baseline, run, controls, known);
    if worst(baseline).is_none() {
        return Ok(());
    }
    let conditions =
        Conditions { is_watched: baseline.operations.has_workers, ..conditions.clone() };
    if !matches!(suspect.verdict, Verdict::Deadlock | Verdict::InsertOrder | Verdict::Invariant)
        && !is_lost_insert(baseline, suspect, run)
    {
        let is_suspect = |baseline: &Baseline<'_>| worst(baseline).is_some();
        if let Some(harm) = worst(baseline).filter(|harm| is_plain_race(baseline, harm, run)) {
            let is_exact = |baseline: &Baseline<'_>, replay: &Run| {
                let is_same = |other: &Harm| {
                    other.verdict == harm.verdict && other.subjects() == harm.subjects()
                };
                replay.is_complete() && suspects::harms(baseline, replay).iter().any(is_same)
            };
            while replays.len() < REPLAYS_MAX
                && replays.iter().all(|replay| is_exact(baseline, replay))
            {
                replays.push(runs::run_under(runner, baseline, &run.plan, &conditions).await?);
            }
            sample_in_later_second(runner, baseline, run, &harm.nearest).await?;
            if !is_erratic(baseline) && replays.iter().all(|replay| is_exact(baseline, replay)) {
                return Ok(());
            }
            replays.clear();
        }
        let has_later_sample = !baseline.is_clock_free();
        if has_later_sample {
            sample_after_suspect(runner, baseline, run, &suspect.nearest, &is_suspect).await?;
        } else if !baseline.has_run_since(&suspect.nearest, run.outcome.clock.start) {
            // A time in the seed may have passed, such as the one at which a session is renewed.
            sample(runner, baseline, &suspect.nearest, Pace::Usual).await?;
        }
        if let Some(harm) = worst(baseline).filter(|_| is_deterministic(baseline)) {
            let left = DETERMINISTIC_RUNS.saturating_sub(runner.runs - earlier_runs);
            let count =
                left.clamp(*DETERMINISTIC_REPLAYS.start(), *DETERMINISTIC_REPLAYS.end()) as usize;
            while replays.iter().all(|replay| suspects::shows_again(baseline, &harm, replay)) {
                if replays.len() == count {
                    return Ok(());
                }
                replays.push(runs::run_under(runner, baseline, &run.plan, &conditions).await?);
            }
            replays.clear();
        }
        if !has_later_sample {
            sample_after_suspect(runner, baseline, run, &suspect.nearest, &is_suspect).await?;
        }
        repeat_serial_runs(runner, baseline, run, &suspect.nearest, &is_suspect).await?;
    }

    let Some(harm) = worst(baseline) else { return Ok(()) };
    let Timing { job_gap, job_pace, .. } = runner.calibration.timing;
    let varies = baseline.references.depends_on_chance() || baseline.order_varies;
    let replays_max = if varies { VARYING_REPLAYS_MAX } else { REPLAYS_MAX };
    while replays.len() < replays_max && !suspects::is_reproduced(baseline, &harm, replays) {
        replays.push(runs::run_under(runner, baseline, &run.plan, &conditions).await?);
    }
    let timing = &runner.calibration.timing;
    *has_late_job = timing.job_gap > job_gap + job_gap / 2
        || job_pace == JobPace::Prompt && timing.job_pace == JobPace::Late;
    Ok(())
}

/// Repeats serial orders while a clock or chance may explain a run.
pub(super) async fn rule_out_clock_and_chance(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &Run,
    nearest: &Plan,
    is_suspect: &dyn Fn(&Baseline<'_>) -> bool,
) -> Fallible<()> {
    sample_in_later_second(runner, baseline, run, nearest).await?;
    if baseline.references.depends_on_chance() {
        repeat_serial_runs(runner, baseline, run, nearest, is_suspect).await?;
    }
    Ok(())
}

/// Whether a stale read explains a harm of two requests that store times, and their pace cannot:
/// the pause was short, and more than a time differs. Exact replays then suffice to confirm it.
fn is_plain_race(baseline: &Baseline<'_>, harm: &Harm, run: &Run) -> bool {
    let is_time = |cell: &Cell| {
        cell.is_present_time || clock::offset(&cell.value, run.outcome.clock).is_some()
    };
    let has_only_times = |difference: &RecordDiff| matches!(&difference.kind, DiffKind::Changed { cells } if cells.iter().all(is_time));
    let delay = run.outcome.clock.length - baseline.serial[0].outcome.clock.length;
    let is_read = |edge: &Dependency| run.steps[edge.from].statement.kind == Kind::Read;

    let varies_only_by_time = !baseline.is_clock_free() && !is_erratic(baseline);
    let are_requests = baseline.operations.iter().all(|(_, operation)| operation.is_request());
    let differs_only_in_times =
        !harm.differences.is_empty() && harm.differences.iter().all(has_only_times);
    let may_be_pace = delay >= waits::NEXT_SECOND.as_secs_f64() || differs_only_in_times;
    varies_only_by_time
        && are_requests
        && !may_be_pace
        && analysis::diagnose(harm, run, baseline, None).cycle.iter().any(is_read)
}

/// Whether an error follows a violated constraint, although the operation had looked for the row
/// that the other one then wrote. Neither a clock nor chance explains that.
fn is_lost_insert(baseline: &Baseline<'_>, harm: &Harm, run: &Run) -> bool {
    matches!(harm.verdict, Verdict::Error | Verdict::Constraint)
        && run.conflicts().contains(&Conflict::Constraint)
        && analysis::diagnose(harm, run, baseline, None).anomaly == Some(Anomaly::MissingRow)
}

/// Runs each operation that failed alone, with the delays that the pauses have caused it.
async fn control_runs(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    run: &Run,
) -> Fallible<Vec<Run>> {
    let mut controls = Vec::new();
    for (&role, _) in
        run.outcome.errors.iter().filter(|(role, error)| !baseline.has_error(**role, error))
    {
        let delays = delays(run, role);
        // An error of the database has its cause on record.
        if !delays.is_empty() && run.steps_of(role).all(|step| step.reply.conflict().is_none()) {
            let conditions = Conditions { delays, ..Conditions::default() };
            controls.push(
                runs::run_under(runner, baseline, &baseline.operations.alone(role), &conditions)
                    .await?,
            );
        }
    }
    Ok(controls)
}

/// Repeats the orders that could match. With serial runs both before and after the suspect, a
/// clock that has moved on shows.
async fn sample_after_suspect(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &Run,
    nearest: &Plan,
    is_suspect: &dyn Fn(&Baseline<'_>) -> bool,
) -> Fallible<()> {
    let others =
        baseline.references.peer_plans(&run.outcome).into_iter().filter(|plan| plan != nearest);
    let was_clock_free = baseline.is_clock_free();
    for plan in iter::once(nearest.clone()).chain(others) {
        if is_suspect(baseline) && (was_clock_free || !is_deterministic(baseline)) {
            await_later_second(baseline, &plan).await;
            sample(runner, baseline, &plan, Pace::Usual).await?;
        }
    }
    Ok(())
}

/// Repeats an order, unless it has run since the suspect, and in a later second than at first.
async fn sample_in_later_second(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &Run,
    plan: &Plan,
) -> Fallible<()> {
    if baseline.has_run_since(plan, later_second(baseline, plan).max(run.outcome.clock.start)) {
        return Ok(());
    }
    await_later_second(baseline, plan).await;
    sample(runner, baseline, plan, Pace::Usual).await
}

/// The Unix time from which a repeat of an order reads another second at each of its steps. Until
/// then, a time in whole seconds may look like a constant.
fn later_second(baseline: &Baseline<'_>, plan: &Plan) -> f64 {
    let first = baseline.serial.iter().find(|first| first.plan == *plan && !baseline.sends_no_time);
    let clock = first.map(|first| first.outcome.clock);
    clock.map_or(0.0, |Clock { start, length }| {
        start + 2.0 * length + waits::NEXT_SECOND.as_secs_f64()
    })
}

async fn await_later_second(baseline: &Baseline<'_>, plan: &Plan) {
    let left = Duration::try_from_secs_f64(later_second(baseline, plan) - clock::unix_now());
    time::sleep(left.unwrap_or_default().min(waits::NEXT_SECOND)).await;
}

/// Whether neither a clock nor chance can explain a harm, so that no further serial run is needed.
fn is_deterministic(baseline: &Baseline<'_>) -> bool {
    baseline.is_clock_free() && !is_erratic(baseline)
}

/// Whether two runs of one schedule may end differently, even at the same time of day.
fn is_erratic(baseline: &Baseline<'_>) -> bool {
    baseline.references.depends_on_chance()
        || baseline.order_varies
        || baseline.operations.has_workers
}

/// Looks for a clock or a random choice that gives the same outcome without concurrency.
async fn repeat_serial_runs(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &Run,
    nearest: &Plan,
    is_suspect: &dyn Fn(&Baseline<'_>) -> bool,
) -> Fallible<()> {
    let mut repeats: Vec<(Plan, Pace)> = Vec::new();
    let first = nearest.order.first().copied().unwrap_or(Role::A);
    let [own, mirrored] = [first, first.other()].map(|it| baseline.operations.starting_with(it));
    let is_retry = baseline.operations.experiment(run) != Experiment::Interleave;
    if is_retry {
        repeats.push((nearest.clone(), Pace::Usual));
    } else if !baseline.varied.contains(&own) {
        let paces = [Pace::BackToBack, Pace::Spaced, Pace::BackToBack];
        repeats.extend(paces.map(|pace| (own.clone(), pace)));
        repeats.push((mirrored.clone(), Pace::BackToBack));
    }

    for (plan, pace) in repeats {
        if is_suspect(baseline) {
            sample(runner, baseline, &plan, pace).await?;
        }
    }

    baseline.varied.extend((!is_retry).then(|| own.clone()));
    let plans = if is_retry { vec![nearest] } else { vec![nearest, &own, &mirrored] };
    let members = |role| BTreeSet::from_iter(run.steps_of(role).flat_map(Step::random_members));
    let has_equal_draws = !members(Role::A).is_disjoint(&members(Role::B));
    let samples = if has_equal_draws {
        DRAW_SAMPLES
    } else if baseline.operations.project.recording.is_some() {
        RECORDED_CHANCE_SAMPLES
    } else {
        CHANCE_SAMPLES
    };
    for plan in plans.into_iter().cycle().take(samples) {
        if !baseline.references.depends_on_chance() || !is_suspect(baseline) {
            break;
        }
        sample(runner, baseline, plan, Pace::Usual).await?;
        if baseline.references.all.iter().filter(|it| it.plan == *plan).count() > OUTCOMES_MAX {
            let subjects = suspects::harms(baseline, run)
                .iter()
                .flat_map(Harm::subjects)
                .collect::<Vec<_>>()
                .join(",");
            return inconclusive(format!(
                "identical runs without concurrency keep changing different rows. If a random choice \
                 or a background job causes that, pass --ignore {subjects}, and test those rows with \
                 --invariant"
            ));
        }
    }
    Ok(())
}

/// An operation of several requests may be refused between two of them. What it then leaves, such
/// as a cart, is correct if whole requests in some order leave the same.
async fn add_request_orders(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &mut Run,
) -> Fallible<()> {
    if !std::mem::replace(&mut baseline.has_request_orders, true) {
        let mut plans = Vec::new();
        for first in Role::OPERATIONS {
            for pause in request_starts(baseline.starting_with(first), first) {
                let plan = baseline.operations.starting_with(first).with(pause);
                let seconds = request_starts(baseline.starting_with(first.other()), first.other());
                plans.extend(seconds.into_iter().map(|second| plan.with(second)));
                plans.push(plan);
            }
        }
        plans.sort_by_key(|plan| (plan.order != run.plan.order, plan.pauses.len()));
        for plan in plans.iter().take(REQUEST_ORDERS_MAX) {
            let whole = runs::run(runner, baseline, plan).await?;
            let outcome = &whole.outcome;
            if whole.is_complete() && outcome.succeeded.len() < 2 && outcome.errors.is_empty() {
                baseline.add_reference(whole);
            }
        }
    }
    serial_runs::complete(runner, baseline, run).await
}

/// The pauses before the first step of each of an operation's later requests.
fn request_starts(run: &Run, role: Role) -> Vec<Pause> {
    let steps: Vec<_> = run.performed().filter(|(it, _)| it.id.actor == role).collect();
    steps.windows(2).filter(|it| it[0].1.request != it[1].1.request).map(|it| it[1].0.id).collect()
}

/// The steps of an operation that a pause has delayed, each with how long it took.
fn delays(run: &Run, role: Role) -> BTreeMap<Pause, Duration> {
    let is_delayed = |index: StepIndex| {
        run.events.iter().any(|event| [Event::Paused(index), Event::Waited(index)].contains(event))
    };
    let own =
        run.trace.iter().filter(|(traced, index)| traced.id.actor == role && is_delayed(*index));
    own.map(|(traced, index)| (traced.id, run.steps[*index].latency)).collect()
}
