//! Tries to clear a run before it is accused: by more serial runs, and by replaying it.

use crate::{
    app::{
        judge::{rules::Harm, verdict::Verdict},
        run::{
            actors::{Conditions, Pace},
            history::Run,
            ids::Role,
            plan::{Pause, Plan},
            runner::Runner,
        },
        search::serial_runs::Baseline,
    },
    engine::inconclusive::{Measured, inconclusive},
};

/// How often the serial orders are repeated if chance decides their outcomes.
const CHANCE_SAMPLES: usize = 24;
/// With more kinds of outcome for one order, the next kind proves nothing.
const OUTCOMES_MAX: usize = 8;
/// How many replays in a row must show a harm, in place of the serial runs at other paces.
const DETERMINISTIC_REPLAYS: usize = 2;
const REQUEST_ORDERS_MAX: usize = 12;

pub(crate) enum Confirmation {
    Cleared,
    Confirmed(Vec<Harm>),
    /// The replays did not show this harm again.
    Unrepeated(Harm),
}

/// Examines the harms of a run that the `known` ones do not include.
pub(crate) async fn confirm(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &Run,
    conditions: &Conditions,
    known: &[&Harm],
) -> Measured<Confirmation> {
    let usual = Conditions::default();
    for plan in baseline.judge.unlearned(&run.outcome) {
        if !baseline.harms(run).is_empty() {
            baseline.sample(runner, &plan, &usual).await?;
        }
    }
    let news = |baseline: &Baseline<'_>| {
        let mut harms = baseline.harms(run);
        harms.retain(|it| !it.is_covered_by(known.iter().copied()));
        harms
    };
    let Some(suspect) = news(baseline).into_iter().next() else { return Ok(Confirmation::Cleared) };
    runner.testbed.context.progress("Confirming what was found");
    if !matches!(suspect.verdict, Verdict::Deadlock | Verdict::Invariant) {
        let is_suspect = |baseline: &Baseline<'_>| !news(baseline).is_empty();
        enclose(runner, baseline, run, &suspect.nearest, &is_suspect).await?;
        let harms = news(baseline);
        if let Some(worst) = harms.first()
            && is_deterministic(runner, baseline, run, conditions, worst).await?
        {
            return Ok(Confirmation::Confirmed(harms));
        }
        repeat_serial_runs(runner, baseline, run, &suspect.nearest, &is_suspect).await?;
    }
    if news(baseline).first().is_some_and(|it| it.verdict == Verdict::Leftover) {
        add_request_orders(runner, baseline, run).await?;
    }
    let harms = news(baseline);
    let Some(worst) = harms.first() else { return Ok(Confirmation::Cleared) };
    let job_gap = runner.calibration.timing.job_gap;
    if replay(runner, baseline, run, conditions, worst).await? {
        return Ok(Confirmation::Confirmed(harms));
    }
    // The first run had ended before its last job, which the replays waited for.
    let was_pending = runner.calibration.timing.job_gap > job_gap + job_gap / 2;
    let is_cleared = was_pending || baseline.judge.is_in_uncompared_cells(worst);
    Ok(if is_cleared { Confirmation::Cleared } else { Confirmation::Unrepeated(worst.clone()) })
}

/// Repeats the orders that could match, so that the serial runs enclose the suspect in time, and a
/// clock that has moved on shows.
async fn enclose(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &Run,
    nearest: &Plan,
    is_suspect: &dyn Fn(&Baseline<'_>) -> bool,
) -> Measured<()> {
    let others = baseline.judge.peer_plans(&run.outcome).into_iter().filter(|it| it != nearest);
    for plan in [nearest.clone()].into_iter().chain(others) {
        if is_suspect(baseline) {
            baseline.sample(runner, &plan, &Conditions::default()).await?;
        }
    }
    Ok(())
}

/// Whether neither a clock nor chance can explain a race, so that no further serial run is needed.
async fn is_deterministic(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    run: &Run,
    conditions: &Conditions,
    harm: &Harm,
) -> Measured<bool> {
    let is_steady = baseline.is_clock_free
        && !baseline.judge.depends_on_chance()
        && !baseline.order_varies
        && !baseline.cast.has_workers;
    if !is_steady || !matches!(harm.verdict, Verdict::Race | Verdict::Error) {
        return Ok(false);
    }
    for _ in 0..DETERMINISTIC_REPLAYS {
        if !shows_again(runner, baseline, run, conditions, harm).await? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Looks for a clock or a random choice that gives the same outcome without concurrency.
async fn repeat_serial_runs(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &Run,
    nearest: &Plan,
    is_suspect: &dyn Fn(&Baseline<'_>) -> bool,
) -> Measured<()> {
    let mut repeats: Vec<(Plan, Pace)> = Vec::new();
    let first = nearest.order.first().copied().unwrap_or(Role::A);
    let [own, mirrored] = [first, first.other()].map(|it| baseline.cast.starting_with(it));
    let is_retry = baseline.cast.is_retry && run.plan.pauses.is_empty();
    if is_retry {
        repeats.push((nearest.clone(), Pace::Usual));
    } else if baseline.varied.insert(own.clone()) {
        let paces = [Pace::BackToBack, Pace::Spaced, Pace::BackToBack];
        repeats.extend(paces.map(|pace| (own.clone(), pace)));
        repeats.push((mirrored.clone(), Pace::BackToBack));
    }
    for (plan, pace) in repeats {
        if is_suspect(baseline) {
            baseline.sample(runner, &plan, &Conditions { pace, ..Conditions::default() }).await?;
        }
    }
    let plans = if is_retry { vec![nearest] } else { vec![nearest, &own, &mirrored] };
    for plan in plans.into_iter().cycle().take(CHANCE_SAMPLES) {
        if !baseline.judge.depends_on_chance() || !is_suspect(baseline) {
            break;
        }
        baseline.sample(runner, plan, &Conditions::default()).await?;
        if baseline.judge.references.iter().filter(|it| it.plan == *plan).count() > OUTCOMES_MAX {
            let subjects =
                baseline.harms(run).iter().flat_map(Harm::subjects).collect::<Vec<_>>().join(",");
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
    run: &Run,
) -> Measured<()> {
    if !std::mem::replace(&mut baseline.has_request_orders, true) {
        let mut plans = Vec::new();
        for first in Role::OPERATIONS {
            for pause in request_starts(baseline.starting_with(first), first) {
                let plan = baseline.cast.starting_with(first).with(pause);
                let seconds = request_starts(baseline.starting_with(first.other()), first.other());
                plans.extend(seconds.into_iter().map(|second| plan.with(second)));
                plans.push(plan);
            }
        }
        plans.sort_by_key(|plan| (plan.order != run.plan.order, plan.pauses.len()));
        for plan in plans.iter().take(REQUEST_ORDERS_MAX) {
            let whole = runner.run(&baseline.cast, plan).await?;
            let outcome = &whole.outcome;
            if whole.is_complete() && outcome.succeeded.len() < 2 && outcome.errors.is_empty() {
                baseline.judge.add(plan, outcome);
            }
        }
    }
    for plan in baseline.judge.unlearned(&run.outcome) {
        if !baseline.harms(run).is_empty() {
            baseline.sample(runner, &plan, &Conditions::default()).await?;
        }
    }
    Ok(())
}

/// The pauses before the first step of each of an operation's later requests.
fn request_starts(run: &Run, role: Role) -> Vec<Pause> {
    let steps: Vec<_> = run.performed().filter(|(it, _)| it.id.actor == role).collect();
    steps.windows(2).filter(|it| it[0].1.request != it[1].1.request).map(|it| it[1].0.id).collect()
}

/// Whether the schedule shows the harm again, in a few attempts.
async fn replay(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    run: &Run,
    conditions: &Conditions,
    harm: &Harm,
) -> Measured<bool> {
    // An outcome that chance gives rarely may be missing from the serial runs, so once is too few.
    let (attempts, mut needed) = match (baseline.judge.depends_on_chance(), baseline.order_varies) {
        (true, _) => (16, 2),
        (false, true) => (16, 1),
        (false, false) => (2, 1),
    };
    for _ in 0..attempts {
        needed -= usize::from(shows_again(runner, baseline, run, conditions, harm).await?);
        if needed == 0 {
            return Ok(true);
        }
    }
    Ok(false)
}

async fn shows_again(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    run: &Run,
    conditions: &Conditions,
    harm: &Harm,
) -> Measured<bool> {
    let conditions = Conditions { is_watched: baseline.cast.has_workers, ..conditions.clone() };
    let replay = runner.run_under(&baseline.cast, &run.plan, &conditions).await?;
    Ok(replay.is_complete() && baseline.harms(&replay).iter().any(|it| harm.recurs_in(it)))
}
