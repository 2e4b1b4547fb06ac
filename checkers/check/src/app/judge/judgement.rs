//! The only place that passes or fails a run.
//!
//! [`judge`] lists the differences between a run and a serial order. A row of [`TOLERANCES`] may
//! admit a difference. Every other one has a verdict or is a gap, as [`consequence`] says.

#[cfg(test)]
mod tests;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use crate::{
    app::{
        judge::{
            ambiguity,
            baseline::Baseline,
            comparison::{
                record,
                record_diff::{MISSING, RecordDiff},
            },
            credibility, data_keys,
            differences::{self, Difference},
            gap::{self, Gap, Gaps},
            harm::Harm,
            outcome::{Outcome, Run, UnhandledError},
            references::{Reference, References},
            repeated_effects,
            tolerances::{Comparison, Excuse, Reruns, TOLERANCES},
            writes,
        },
        model::{
            exchange::Exchange, ids::Role, plan::Experiment, statement::sql_facts::Verb,
            step::Step, verdict::Verdict,
        },
    },
    engine::redis_command::KeyId,
};

/// A run passes if it has no harm.
#[derive(Default)]
pub(crate) struct Judgement {
    /// The worst comes first.
    pub harms: Vec<Harm>,
    /// In the order of [`TOLERANCES`].
    pub excuses: Vec<Excuse>,
    pub gaps: Gaps,
}

/// Judges a run by the serial order that it comes closest to.
pub(crate) fn judge(
    run: &Run,
    experiment: Experiment,
    baseline: &Baseline<'_>,
    reruns: Reruns<'_>,
) -> Judgement {
    let empty = Reference::empty();
    let compare = |reference| {
        let differences = differences::list(run, reference, baseline);
        classify(&Comparison { run, experiment, baseline, reruns, reference, differences })
    };
    let candidates = candidates(&run.outcome, experiment, &baseline.references, &empty);
    let closest = candidates.into_iter().map(compare).min_by_key(distance);
    let mut judgement = closest.unwrap_or_else(|| {
        // Some differences in keys and tokens are tolerated, so an order that does not match may pass it.
        let may_pass = run.state.key_changes.is_some() || run.outcome.has_expired_lease;
        let peers = baseline.references.peers(&run.outcome).filter(|_| may_pass);
        let passing = peers.map(compare).find(|judgement| judgement.harms.is_empty());
        passing.unwrap_or_else(|| compare(baseline.references.nearest(&run.outcome)))
    });
    add_ambiguity(&mut judgement, run, baseline);
    let is_race = experiment == Experiment::Interleave && !run.plan.pauses.is_empty();
    if is_race && !judgement.harms.iter().any(|harm| harm.verdict.subsumes(Verdict::Duplicate)) {
        judgement.harms.extend(repeated_effects::find(run, baseline));
        judgement.harms.sort_by_key(|harm| harm.verdict);
    }
    judgement
}

/// This follows the choice of the serial order, so that a warning cannot lead to a failure.
fn add_ambiguity(
    Judgement { harms, excuses, .. }: &mut Judgement,
    run: &Run,
    baseline: &Baseline<'_>,
) {
    if let Some(harm) = harms.iter_mut().find(|harm| harm.verdict == Verdict::Reply) {
        harm.ambiguity = ambiguity::guard_or_cache(run, baseline);
    } else if excuses.contains(&Excuse::SharedWork)
        && !harms.iter().any(|harm| harm.verdict.subsumes(Verdict::Reply))
        && let Some(ambiguity) = ambiguity::split_work(baseline)
    {
        let nearest = baseline.references.nearest(&run.outcome);
        let replies =
            differences::list(run, nearest, baseline).into_iter().filter_map(|it| match it {
                Difference::Reply(diff) => Some(diff),
                _ => None,
            });
        let harm = Harm::new(Verdict::Reply, replies.collect(), nearest);
        harms.push(Harm { ambiguity: Some(ambiguity), ..harm });
        harms.sort_by_key(|harm| harm.verdict);
    }
}

/// The serial orders that a run may be equivalent to.
fn candidates<'a>(
    outcome: &'a Outcome,
    experiment: Experiment,
    references: &'a References,
    empty: &'a Reference,
) -> Vec<&'a Reference> {
    if experiment != Experiment::Interleave {
        let is_one_attempt =
            |it: &&Reference| it.plan.order.contains(&Role::A) && !it.is_complete();
        return references.all.iter().filter(is_one_attempt).collect();
    }
    let mut matching = references.matching(outcome);
    let did_nothing =
        outcome.succeeded.is_subset(&outcome.skipped) && outcome.effects().next().is_none();
    matching.extend((matching.is_empty() && did_nothing).then_some(empty));
    matching
}

/// Data counts before replies, and those before keys: the keys must be those of the order that the
/// replies tell of.
fn distance(Judgement { harms, excuses, gaps }: &Judgement) -> impl Ord + use<> {
    let worst = harms.first().map(|harm| Reverse(harm.verdict));
    let diffs: usize = harms.iter().map(|harm| harm.differences.len()).sum();
    let lacks_operation = excuses.contains(&Excuse::Abort);
    (
        worst,
        diffs,
        excuses.contains(&Excuse::WholeRequests),
        lacks_operation,
        excuses.len(),
        gaps.len(),
    )
}

fn classify(comparison: &Comparison<'_>) -> Judgement {
    let mut judgement = Judgement::default();
    let mut remaining = comparison.differences.clone();
    for tolerance in TOLERANCES {
        let admitted: Vec<_> =
            remaining.extract_if(.., |it| (tolerance.admits)(comparison, it)).collect();
        judgement.excuses.extend(tolerance.excuse.filter(|_| !admitted.is_empty()));
        // Only its name says that a table holds sessions, and a name alone passes nothing.
        for difference in admitted.iter().filter(|_| tolerance.excuse == Some(Excuse::SessionWrite))
        {
            let Difference::Data(RecordDiff { name, .. }) = difference else { continue };
            let subject = format!("{name}, which a failed operation saved");
            gap::add(&mut judgement.gaps, Gap::UncomparedValue, [subject]);
        }
    }
    let mut verdicts: BTreeMap<Verdict, Vec<RecordDiff>> = BTreeMap::new();
    for difference in remaining {
        match consequence(comparison, difference) {
            Consequence::Harm(verdict, diff) => verdicts.entry(verdict).or_default().extend(diff),
            Consequence::Gap(gap, subject) => gap::add(&mut judgement.gaps, gap, [subject]),
        }
    }
    judgement.harms = harms(comparison, verdicts);
    judgement
}

enum Consequence {
    Harm(Verdict, Option<RecordDiff>),
    /// Correct code may have this difference too.
    Gap(Gap, String),
}

/// What a difference means if no tolerance admits it.
fn consequence(comparison: &Comparison<'_>, difference: Difference) -> Consequence {
    let key_gap = |key: &KeyId, remark: &str| {
        Consequence::Gap(Gap::UncomparedValue, format!("{}, {remark}", gap::key_name(key)))
    };
    match difference {
        Difference::Data(diff) => match data_keys::doubt(
            comparison.run,
            comparison.experiment,
            comparison.baseline,
            &diff,
        ) {
            Some(remark) => key_gap(&(0, diff.name.into_bytes()), remark),
            None => Consequence::Harm(data_verdict(comparison), Some(diff)),
        },
        Difference::KeyValue(key, diff)
            if data_keys::is_data(comparison.baseline, comparison.run, &key, &diff) =>
        {
            Consequence::Harm(data_verdict(comparison), Some(diff))
        }
        Difference::Renaming
        | Difference::Success(_)
        | Difference::Failure(_)
        | Difference::Refusal
        | Difference::RpcError
        | Difference::RequestOrder => Consequence::Harm(data_verdict(comparison), None),
        Difference::Invariant => Consequence::Harm(Verdict::Invariant, None),
        Difference::Deadlock => Consequence::Harm(Verdict::Deadlock, None),
        Difference::Error(role) if may_report_conflict(comparison, role) => Consequence::Gap(
            Gap::UnexplainedRefusal,
            credibility::response(comparison.baseline, comparison.run, role),
        ),
        Difference::Error(_) => Consequence::Harm(Verdict::Error, None),
        Difference::Constraint(_) => Consequence::Harm(Verdict::Constraint, None),
        Difference::InsertOrder => Consequence::Harm(Verdict::InsertOrder, None),
        Difference::Reply(diff) => Consequence::Harm(Verdict::Reply, Some(diff)),
        Difference::KeyValue(_, diff) => Consequence::Harm(Verdict::Cache, Some(diff)),
        Difference::ReplyRenaming => {
            Consequence::Gap(Gap::UncomparedValue, "the ids in a reply".to_owned())
        }
        Difference::ExtraKey(key) if is_orphan(comparison, &key) => {
            let value = record::text(&comparison.run.outcome.keys[&key]);
            let diff = RecordDiff::of_key(&key.1, value, MISSING.to_owned());
            Consequence::Harm(Verdict::Cache, Some(diff))
        }
        Difference::ExtraKey(key) => key_gap(&key, "which no serial run with these rows leaves"),
        Difference::MissingKey(key) => key_gap(&key, "which is gone with what was added to it"),
        Difference::Message(name) => Consequence::Gap(Gap::UncomparedEffect, name),
        Difference::StackTrace(process) => Consequence::Gap(Gap::LoggedError, process.to_owned()),
    }
}

/// Whether a key that the serial order lacks is no cache, and has no other difference.
/// Case: `redis-orphan_key`.
fn is_orphan(Comparison { run, differences, .. }: &Comparison<'_>, key: &KeyId) -> bool {
    let is_compared = |it: &Difference| matches!(it, Difference::KeyValue(own, _) if own == key);
    !data_keys::is_cache(&[run], &key.1) && !differences.iter().any(is_compared)
}

/// Whether an error without a class may be how optimistic locking reports its conflict. It is not if
/// the serial runs show another way to refuse.
fn may_report_conflict(Comparison { run, baseline, .. }: &Comparison<'_>, role: Role) -> bool {
    let is_ambiguous = matches!(run.outcome.errors.get(&role), Some(UnhandledError::Internal(error)) if error.may_be_deliberate);
    let is_never_refused =
        baseline.serial.iter().all(|it| !it.outcome.refusals.contains_key(&role));
    is_ambiguous && is_never_refused && run.outcome.contended.contains(&role)
}

/// The verdict on a run whose rows, calls or successes are not those of the serial order.
fn data_verdict(comparison: &Comparison<'_>) -> Verdict {
    let outcome = &comparison.run.outcome;
    match comparison.experiment {
        Experiment::Interleave if outcome.has_expired_lease => Verdict::LeaseExpired,
        Experiment::Interleave if is_double_delete(comparison) => Verdict::DoubleDelete,
        Experiment::Interleave if outcome.succeeded.len() == 2 => Verdict::Race,
        Experiment::Interleave => Verdict::Leftover,
        Experiment::Retry(Some(_)) if only_unkeyed_calls_differ(comparison) => Verdict::Repeat,
        Experiment::Retry(_) => Verdict::Retry,
        Experiment::FailedWrite if has_done_some_work(comparison) => Verdict::PartialLoss,
        Experiment::FailedWrite => Verdict::LostEvent,
    }
}

/// Both only delete the same rows, and the second success grants nothing that its response shows.
fn is_double_delete(Comparison { run, reference, .. }: &Comparison<'_>) -> bool {
    let grants_nothing = |role: Role| {
        let is_empty =
            |it: &Exchange| it.is_ok() && it.body.trim_ascii().is_empty() && !it.sets_cookie;
        run.exchanges_of(role).next().is_some() && run.exchanges_of(role).all(is_empty)
    };
    let mut writes = run.steps.iter().filter(|step| !step.is_poll && step.has_effect());
    let finds_row_gone =
        |step: &Step| step.statement.facts.verb == Verb::Delete && step.is_void_write();
    run.outcome.succeeded.len() == 2
        && Role::OPERATIONS.into_iter().all(grants_nothing)
        && run.steps.iter().any(finds_row_gone)
        && writes.all(|step| step.statement.facts.verb == Verb::Delete)
        && reference.pattern.matches_data(run.outcome.sample())
}

/// After a fault, no code can prevent both the loss and the repetition of such a call.
fn only_unkeyed_calls_differ(comparison: &Comparison<'_>) -> bool {
    comparison.differences.iter().all(|difference| match difference {
        Difference::Data(diff) => diff.is_unkeyed_call,
        Difference::KeyValue(key, diff) => {
            !data_keys::is_data(comparison.baseline, comparison.run, key, diff)
        }
        other => !matches!(other, Difference::Renaming),
    })
}

/// Whether a run has written a table, or made a call, that an undisturbed one does.
fn has_done_some_work(Comparison { run, baseline, .. }: &Comparison<'_>) -> bool {
    let [own, undisturbed] = [run, baseline.alone(Role::A)].map(|run| {
        let is_work = |step: &&Step| {
            !step.is_poll && writes::is_lasting_work(run, step, &baseline.observer.ignored)
        };
        let statements = run.steps.iter().filter(is_work).map(|step| &step.statement);
        BTreeSet::from_iter(statements.map(|it| it.target.as_deref().or(it.call_name())))
    });
    !own.is_disjoint(&undisturbed)
}

/// One harm for each verdict, without those that only follow from a worse one in the same run.
fn harms(
    comparison: &Comparison<'_>,
    mut verdicts: BTreeMap<Verdict, Vec<RecordDiff>>,
) -> Vec<Harm> {
    let Comparison { baseline, reference, .. } = comparison;
    if let Some(rows) = verdicts.get(&Verdict::Leftover).cloned() {
        verdicts.entry(Verdict::Invariant).and_modify(|diffs| *diffs = rows);
    }
    let mut causes: Vec<Verdict> = verdicts.keys().copied().collect();
    // An invariant that is allowed must not hide a verdict that is not.
    causes.retain(|it| {
        *it != Verdict::Invariant || !baseline.operations.project.allowed.contains(it)
    });
    verdicts.retain(|verdict, _| !causes.iter().any(|cause| cause.subsumes(*verdict)));
    let harm = |(verdict, diffs): (Verdict, Vec<RecordDiff>)| {
        // An error is a difference from every order, so it is shown beside the first.
        let is_general = diffs.is_empty() && verdict != data_verdict(comparison);
        Harm::new(verdict, diffs, if is_general { &baseline.references.all[0] } else { reference })
    };
    verdicts.into_iter().map(harm).collect()
}
