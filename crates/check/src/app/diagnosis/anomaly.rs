//! Explains a finding from its steps. Without a cycle of dependencies, it only shows them.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::{
        conflicting::Conflicting,
        cycle, deadlock,
        explanation::{Anomaly, Explanation},
        graph::{Dependency, Graph},
        harmed::{self, Harmed},
        timeline::Timeline,
    },
    judge::{
        baseline::Baseline,
        comparison::{
            record::Source,
            record_diff::{DiffKind, RecordDiff},
        },
        gravity::Gravity,
        harm::Harm,
        outcome::Run,
    },
    model::{
        ids::{Role, Slot},
        statement::sql_facts::{Kind, Verb},
        step::{StepIndex, Tampering},
        table,
        verdict::Verdict,
    },
};

/// Without an anomaly, the most steps of each actor that are shown.
const SHOWN_MAX: usize = 3;

#[derive(Clone)]
pub(crate) struct Diagnosis {
    pub explanation: Option<Explanation>,
    /// The steps whose source lines matter.
    pub culprits: Vec<StepIndex>,
    /// All steps of the conflict.
    pub steps: BTreeSet<StepIndex>,
    /// The cycle that the explanation describes, if it has one.
    pub cycle: Vec<Dependency>,
    /// The differences of the harm, the gravest first.
    pub differences: Vec<RecordDiff>,
}

impl Diagnosis {
    /// The steps that conflict. Findings with the same statements here have one cause.
    pub(crate) fn conflicting_steps(&self) -> Vec<StepIndex> {
        match self.cycle[..] {
            [] => self.culprits.clone(),
            _ => self.cycle.iter().flat_map(|edge| [edge.from, edge.to]).collect(),
        }
    }
}

pub(crate) fn diagnose(harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> Diagnosis {
    let timeline = Timeline::new(run);
    let harmed = Harmed::new(harm, &timeline);
    let graph = Graph::new(&timeline, &harmed, baseline);
    // A deadlock is a cycle of waits, and an aborted transaction has no lasting write.
    let aborted = match harm.verdict {
        Verdict::Deadlock => deadlock::explain(&timeline),
        Verdict::Error => {
            deadlock::missing_retry(&timeline).or_else(|| duplicate_object(&timeline))
        }
        _ => None,
    };
    let cycle =
        (!run.plan.pauses.is_empty() && aborted.is_none() && harm.verdict != Verdict::Deadlock)
            .then(|| graph.cycle())
            .flatten();
    let conflicting = cycle.map(|cycle| Conflicting {
        timeline: &timeline,
        graph: &graph,
        harmed: &harmed,
        baseline,
        cycle,
    });
    let explanation = match harm.verdict {
        Verdict::Retry | Verdict::Repeat => retry(&timeline, harm),
        Verdict::LostEvent | Verdict::PartialLoss => swallowed_error(&timeline),
        _ if run.plan.pauses.is_empty() => None,
        Verdict::LeaseExpired => expired_lock(&timeline, conflicting.and_then(cycle::explain)),
        Verdict::Leftover => partial_commit(&timeline, &harmed)
            .or_else(|| conflicting.and_then(cycle::noticed_conflict))
            .or_else(|| conflicting.and_then(cycle::explain)),
        _ => aborted.or_else(|| conflicting.and_then(cycle::explain)),
    };
    let (culprits, mut steps) = match &explanation {
        Some(it) => (it.culprits.clone(), it.culprits.iter().chain(&it.context).copied().collect()),
        None => unexplained(&timeline, &harmed, baseline),
    };
    let cycle = cycle.map_or_else(Vec::new, |cycle| vec![cycle.out, cycle.back]);
    steps.extend(cycle.iter().flat_map(|edge| [edge.from, edge.to]));

    let tables: BTreeSet<&String> =
        culprits.iter().flat_map(|step| &timeline[*step].statement.tables).collect();
    let mut differences = harm.differences.clone();
    differences.sort_by_key(|difference| {
        (
            Gravity::of(difference),
            difference.source == Source::Table,
            // Several rows too many are more than the trace of one step.
            !matches!(difference.kind, DiffKind::Extra { count, serial_count } if count > serial_count + 1),
            !tables.contains(&table::word(&difference.name)),
        )
    });
    steps.extend(
        differences.first().into_iter().flat_map(|first| harmed::damaging_writes(&timeline, first)),
    );

    let is_notable = |step: &StepIndex| {
        timeline[*step].reply.conflict().is_some() || timeline[*step].tampering.is_some()
    };
    steps.extend(timeline.all().filter(is_notable).take(SHOWN_MAX));
    let ends: Vec<StepIndex> = steps.iter().filter_map(|step| timeline.end_of(*step)).collect();
    let triggers = ends.iter().filter_map(|end| timeline.before(*end).next_back());
    steps.extend(triggers.filter(|step| timeline[*step].statement.is_deferred_triggers()));
    steps.extend(ends);
    Diagnosis { explanation, culprits, steps, cycle, differences }
}

/// The steps around the pause, and those that use the tables that differ.
fn unexplained(
    timeline: &Timeline<'_>,
    harmed: &Harmed,
    baseline: &Baseline<'_>,
) -> (Vec<StepIndex>, BTreeSet<StepIndex>) {
    let is_ignored = |step: StepIndex| {
        let tables = &timeline[step].statement.tables;
        !tables.is_empty() && tables.iter().all(|table| baseline.observer.ignored.has_word(table))
    };
    let paused = timeline.paused();
    let opener = paused.and_then(|paused| timeline.before(paused).rfind(|step| !is_ignored(*step)));
    let mut steps: BTreeSet<StepIndex> = opener.into_iter().chain(paused).collect();
    let is_harmed = |step: &StepIndex| {
        let statement = &timeline[*step].statement;
        let is_related = harmed.is_empty()
            || statement.tables.iter().any(|table| harmed.has_table(table))
            || statement.kind == Kind::Call;
        timeline.has_waited(*step) || statement.may_change() && is_related && !is_ignored(*step)
    };
    let slots: BTreeSet<Slot> = timeline.all().map(|step| timeline[step].slot).collect();
    steps.extend(
        slots.into_iter().flat_map(|slot| timeline.of(slot).filter(is_harmed).take(SHOWN_MAX)),
    );
    let failed = timeline.all().find(|step| timeline[*step].reply.conflict().is_some());
    let culprits = opener
        .into_iter()
        .chain(failed.or(paused))
        .filter(|step| timeline[*step].statement.kind != Kind::End);
    (culprits.collect(), steps)
}

/// Both actors create one object of the schema, which has no rows that a dependency could be about.
fn duplicate_object(timeline: &Timeline<'_>) -> Option<Explanation> {
    let failed = timeline.all().find(|step| {
        timeline[*step].statement.facts.verb == Verb::Create && timeline[*step].reply.is_error()
    })?;
    let first = timeline.twin(failed).filter(|twin| !timeline[*twin].reply.is_error())?;
    let cause = format!(
        "Both tried to create the same object, and {} came second.",
        timeline.actor(failed)
    );
    let advice = "Take an advisory lock before you check whether it exists, and hold it until the change is committed. `IF NOT EXISTS` alone does not prevent this.";
    Some(Explanation::new(Anomaly::CheckThenAct, cause, advice).at(&[failed]).beside([first]))
}

fn expired_lock(timeline: &Timeline<'_>, race: Option<Explanation>) -> Option<Explanation> {
    let mut grants = timeline
        .all()
        .filter(|it| timeline[*it].statement.is_redis_claim() && timeline[*it].has_effect());
    let first = grants.next()?;
    let race = race.map(|it| [it.culprits, it.context].concat()).unwrap_or_default();
    Some(
        Explanation::new(
            Anomaly::ExpiredLock,
            format!("{}'s lock expired while it was paused, and the other one acquired it.", timeline.actor(first)),
            "A longer TTL only makes this rarer. Let the database decide: lock the row with `FOR UPDATE`, in one transaction with the write.",
        )
        .at(&[first])
        .beside(grants.next())
        .beside(race),
    )
}

/// An operation commits a write, and is refused by a later statement.
fn partial_commit(timeline: &Timeline<'_>, harmed: &Harmed) -> Option<Explanation> {
    let slot = Role::OPERATIONS
        .into_iter()
        .find(|it| !timeline.run.outcome.succeeded.contains(it))?
        .slot();
    let is_harmful = |step: &StepIndex| {
        timeline.is_lasting_work(*step) && harmed.is_written_by(&timeline[*step])
    };
    let write = timeline.of(slot).find(is_harmful)?;
    let committed = timeline.visible_at(write)?;
    let is_refusal =
        |it: &StepIndex| timeline[*it].is_void_write() || timeline[*it].reply.is_error();
    let refusal =
        timeline.after(write).find(|it| timeline.time(*it) > committed && is_refusal(it))?;
    let is_unseen_request =
        timeline.run.exchanges.is_empty() && timeline[write].session != timeline[refusal].session;
    let advice = if timeline[write].statement.kind == Kind::Call {
        "Make the call only after the write that can be refused, or undo it when that fails."
    } else if is_unseen_request {
        "If these are two requests, and the first may stay as a cart does, move it to --prepare. Otherwise, do both writes in one transaction."
    } else if timeline[write].request != timeline[refusal].request {
        return None;
    } else {
        "Do both writes in one transaction, and roll it back when the operation fails. Accept the finding only if the first write may stay."
    };
    let cause = format!(
        "{} failed after an earlier step of it had already taken effect.",
        timeline.actor(write)
    );
    Some(
        Explanation::new(Anomaly::PartialCommit, cause, advice)
            .at(&[write, refusal])
            .beside(timeline.twin(refusal)),
    )
}

fn swallowed_error(timeline: &Timeline<'_>) -> Option<Explanation> {
    let write = timeline.all().find(|it| timeline[*it].tampering == Some(Tampering::Reject))?;
    let explanation = Explanation::new(
        Anomaly::SwallowedError,
        "The write failed, but the operation reported success, so its sender will not retry.",
        "If this write matters, report a failure after any database error except the duplicate key of an event that was already handled.",
    );
    Some(explanation.at(&[write]))
}

fn retry(timeline: &Timeline<'_>, harm: &Harm) -> Option<Explanation> {
    let first = harm.differences.first()?;
    let is_call = matches!(first.source, Source::Call | Source::Email);
    let is_harmed = |it: &StepIndex| {
        let statement = &timeline[*it].statement;
        let is_target = statement.target.as_deref() == Some(&table::word(&first.name));
        timeline.is_lasting(*it) && if is_call { statement.kind == Kind::Call } else { is_target }
    };
    let [own, repeated] = Slot::OPERATIONS.map(|slot| timeline.of(slot).find(is_harmed));
    let is_extra = matches!(first.kind, DiffKind::Extra { .. });
    let (anomaly, cause, advice) = match (timeline.run.fault, is_call) {
        (_, true) if is_extra && first.source == Source::Call => (
            Anomaly::UnrecognizedRepeat,
            "The retry made the call again, and the service could not tell that it was a repeat.",
            "Send an idempotency key that is the same in every attempt, such as the id of the order.",
        ),
        (_, true) => return None,
        (None, false) => (
            Anomaly::UnrecognizedRepeat,
            "The second run did the work again.",
            "Insert the id of the request or event under a unique constraint, in one transaction with the work, and stop if it exists.",
        ),
        (Some(_), false) => (
            Anomaly::PartialCommit,
            match own.and(repeated) {
                Some(_) => {
                    "The first run committed its work, but not the record of it, so the retry did it again."
                }
                None => {
                    "The first run committed only a part of its writes, and the retry did not complete them."
                }
            },
            "Commit the work and the record of it in one database transaction.",
        ),
    };
    let committed = timeline.of(Slot::A).filter(|it| timeline.is_lasting(*it));
    let culprits: Vec<StepIndex> = own.or(committed.clone().next_back()).into_iter().collect();
    let retried =
        timeline.of(Slot::B).filter(|it| timeline[*it].statement.kind != Kind::End).take(SHOWN_MAX);
    let has_workers = timeline.all().any(|it| timeline[it].slot.is_worker());
    (!has_workers).then(|| {
        Explanation::new(anomaly, cause, advice)
            .at(&culprits)
            .beside(committed.take(SHOWN_MAX))
            .beside(retried)
            .beside(repeated)
    })
}
