//! What an earlier version reported for the same run. Users have accepted and allowed findings
//! under those verdicts.

use crate::app::{
    judge::{
        baseline::Baseline,
        comparison::{
            record::{CALL_ORDER, Source},
            record_diff::{Cell, DiffKind},
        },
        harm::Harm,
        outcome::Run,
        references::Reference,
    },
    model::{exchange::Exchange, ids::Role, plan::Experiment, redis_key, verdict::Verdict},
};

pub(crate) fn of(harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> Vec<Harm> {
    let mut harms = without_refusals(run, baseline);
    harms.extend(with_keys_as_cache(harm, run));
    harms.extend(beside_other_orders(harm, run, baseline));
    harms.extend(as_call_order(harm.clone()));
    // A possible race was a race with the right data.
    let as_race = || Harm { verdict: Verdict::Race, differences: Vec::new(), ..harm.clone() };
    harms.extend((harm.verdict == Verdict::Reply && harm.ambiguity.is_some()).then(as_race));
    let has_draws = !run.outcome.random_members.is_empty();
    harms.extend(has_draws.then(|| with_members_in_names(harm.clone())));
    harms
}

/// Calls that have swapped their values arrived in the wrong order. Which of the two was reported
/// depended on the build. Case: `outside-overtaken_put`.
fn as_call_order(mut harm: Harm) -> Option<Harm> {
    let calls = harm.differences.iter_mut().filter(|it| it.source == Source::Call);
    let mut cells = Vec::from_iter(calls.flat_map(|call| match &mut call.kind {
        DiffKind::Changed { cells } => &mut cells[..],
        _ => &mut [],
    }));
    let is_swapped = |cell: &Cell| {
        cells.iter().any(|it| {
            (&it.column, &it.value, &it.serial_value)
                == (&cell.column, &cell.serial_value, &cell.value)
        })
    };
    if cells.is_empty() || !cells.iter().all(|cell| is_swapped(cell)) {
        return None;
    }
    cells.iter_mut().for_each(|cell| cell.column = CALL_ORDER.to_owned());
    Some(harm)
}

/// A random member was part of the name of its key. Case: `twin-redis-voucher`.
fn with_members_in_names(mut harm: Harm) -> Harm {
    for difference in &mut harm.differences {
        if let Some(key) = difference.redis_key() {
            difference.name = redis_key::pattern(key.as_bytes());
        }
    }
    harm
}

/// If no serial order has the successes of a race, the nearest one depends on how often each has
/// run. Case: `finding-one_cause`.
fn beside_other_orders(harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> Vec<Harm> {
    if harm.verdict != Verdict::Race || harm.serial_successes == run.outcome.succeeded {
        return Vec::new();
    }

    let keys = || harm.differences.iter().filter(|it| it.source == Source::Redis).cloned();
    let beside = |order: &Reference| {
        let rows = order.pattern.data_differences(run.outcome.sample());
        (!rows.is_empty()).then(|| Harm::new(Verdict::Race, keys().chain(rows).collect(), order))
    };
    let others =
        baseline.references.all.iter().filter(|it| it.is_complete() && it.plan != harm.nearest);
    others.filter_map(beside).collect()
}

/// Beside an SQL database, every Redis key counted as a cache, which wrong rows would hide.
fn with_keys_as_cache(harm: &Harm, run: &Run) -> Option<Harm> {
    let (keys, rows): (Vec<_>, Vec<_>) =
        harm.differences.iter().cloned().partition(|it| it.source == Source::Redis);
    if keys.is_empty() || run.state.key_changes.is_some() {
        return None;
    }
    let has_same_endings =
        harm.serial_successes == run.outcome.succeeded && run.outcome.errors.is_empty();
    Some(match rows.is_empty() && has_same_endings {
        true => Harm { verdict: Verdict::Cache, ..harm.clone() },
        false => Harm { differences: rows, ..harm.clone() },
    })
}

/// The harms that a run may have if a refusal inside a 200 counts as a success. Both operations
/// then succeed, so the run is compared with the orders that have both.
fn without_refusals(run: &Run, baseline: &Baseline<'_>) -> Vec<Harm> {
    let has_refusal_in_body =
        |run: &Run| run.outcome.refusals.keys().any(|role| is_refused_in_body(run, *role));
    let is_affected = baseline.serial.iter().chain([run]).any(has_refusal_in_body);
    let both_succeeded = run.outcome.refusals.keys().all(|role| is_refused_in_body(run, *role));
    let is_interleaving = baseline.operations.experiment(run) == Experiment::Interleave;
    if !(is_affected && both_succeeded && is_interleaving) {
        return Vec::new();
    }

    let sample = run.outcome.sample();
    let orders = || baseline.references.all.iter().filter(|order| order.is_complete());
    match orders().find(|order| order.pattern.matches_data(sample)) {
        // With the right data, it was only a warning, which must not cover a crash.
        Some(_) if !run.outcome.errors.is_empty() => Vec::new(),
        Some(order) => vec![Harm::new(Verdict::Reply, Vec::new(), order)],
        None => orders()
            .map(|order| Harm::new(Verdict::Race, order.pattern.data_differences(sample), order))
            .collect(),
    }
}

fn is_refused_in_body(run: &Run, role: Role) -> bool {
    run.exchanges_of(role).next_back().is_some_and(Exchange::is_ok)
}
