//! Names the anomaly of a cycle of dependencies, from the kinds of its two edges.

use crate::app::{
    diagnosis::{
        conflicting::Conflicting,
        explanation::{Anomaly, Explanation},
        graph::{Cycle, DependencyKind},
        locks,
        overlap::{self, Overlap},
        stale_read,
        timeline::Timeline,
    },
    model::{
        statement::{
            reply::{Conflict, Reply},
            sql_facts::{Aggregate, Kind},
        },
        step::StepIndex,
    },
};

pub(super) fn explain(conflicting: Conflicting<'_>) -> Option<Explanation> {
    let Conflicting { timeline, cycle, .. } = conflicting;
    let Cycle { out, back } = cycle;
    let is_key = |step: StepIndex| timeline[step].statement.kind == Kind::Redis;
    if back.kind == DependencyKind::WriteWrite && is_key(back.to) && !is_key(out.from) {
        return Some(stale_cache(timeline, cycle));
    }
    if let Some(explanation) = locks::ignored_refusal(timeline) {
        return Some(explanation);
    }
    match (out.kind, back.kind) {
        (DependencyKind::ReadWrite, DependencyKind::WriteRead)
            if is_key(back.from) && !is_key(back.to) =>
        {
            job_before_commit(timeline, cycle)
        }
        (DependencyKind::ReadWrite, DependencyKind::WriteRead)
            if !conflicting.graph.is_after_commit(&out) =>
        {
            noticed_conflict(conflicting).or_else(|| stale_read::explain(conflicting))
        }
        (DependencyKind::ReadWrite, _) => stale_read::explain(conflicting),
        _ if overlap::is_read(&timeline[back.to]) => read_back(timeline, cycle),
        _ if overlap::is_read(&timeline[out.to]) => None,
        _ => Some(interleaved_writes(timeline, cycle)),
    }
}

/// The victim's later step has shown it the conflict: a write was turned down, or a locking read
/// found nothing.
pub(super) fn noticed_conflict(
    Conflicting { timeline, harmed, cycle, .. }: Conflicting<'_>,
) -> Option<Explanation> {
    let Cycle { out, back } = cycle;
    let step = &timeline[back.to];
    let [victim, rival] = [back.to, back.from].map(|step| timeline.actor(step));
    let has_lost_row =
        step.statement.is_locking() && matches!(step.reply, Reply::Rows { count: 0, .. });
    let (event, advice) = match &step.reply {
        _ if back.kind != DependencyKind::WriteRead => return None,
        _ if has_lost_row => (
            "locking read found no row",
            "Repeat the check after you lock the row: stop if the locking read returns nothing.",
        ),
        _ if step.is_void_write() => (
            "write changed no row",
            "Check the number of rows that the write changed, and stop or retry if it is 0.",
        ),
        reply if reply.conflict() == Some(Conflict::Constraint) => (
            "write violated a constraint",
            "After that error, skip the work that belongs to the write.",
        ),
        _ => return None,
    };
    let event = format!("{victim}'s {event}, because {rival} came first");
    let mut later = timeline.after(back.to).filter(|later| timeline.is_lasting_work(*later));
    let is_repeat = |later: &StepIndex| {
        let [own, again] = [back.to, *later].map(|step| &timeline[step].statement);
        own.label() == again.label()
            && (own.is_insert() && step.reply.is_error()
                || own.clauses.filter_values.first() == again.clauses.filter_values.first()
                    && !own.is_insert())
    };
    let harmful = later.clone().find(|later| harmed.is_written_by(&timeline[*later]));
    if let Some(repeat) = later.clone().find(is_repeat) {
        let advice = "The retry handles the conflict, so no lock is needed. If the first attempt may leave this trace, accept the finding. Otherwise, run each attempt in a transaction of its own, and roll it back on a conflict.";
        return Some(
            Explanation::new(
                Anomaly::HandledConflict,
                format!("{event}, and {victim} sent it again."),
                advice,
            )
            .at(&[back.to, harmful.unwrap_or(repeat)])
            .beside([repeat]),
        );
    }
    if timeline.has_failed(back.to) {
        let advice = "If that write only records the refusal, accept the finding. Otherwise, it must not change what the other operation has done: guard it with a condition in its `WHERE`.";
        return Some(
            Explanation::new(
                Anomaly::HandledConflict,
                format!("{event}. {victim} then made another write, and failed."),
                advice,
            )
            .at(&[back.to, harmful?]),
        );
    }
    // An insert after an update that found nothing, or the reverse, is how code falls back.
    if later.clone().any(|later| timeline[later].statement.target == step.statement.target)
        && !has_lost_row
    {
        return None;
    }
    let next = harmful.or_else(|| later.next());
    let ending =
        if step.slot.is_worker() { next.map(|_| "went on")? } else { "went on and succeeded" };
    let explanation = Explanation::new(
        Anomaly::UncheckedResult,
        format!("{event}, but {victim} {ending}."),
        advice,
    );
    (next.is_some() || !step.reply.is_error())
        .then(|| explanation.at(&[back.to, next.unwrap_or(back.to)]).beside([out.from]))
}

fn job_before_commit(timeline: &Timeline<'_>, Cycle { out, back }: Cycle) -> Option<Explanation> {
    let cause = format!(
        "{} enqueued the job before its write was committed, so the worker could not see that write.",
        timeline.actor(back.from)
    );
    let advice = "Enqueue the job after the commit, as with Django's `on_commit`, Rails' `after_commit` or Laravel's `afterCommit`.";
    (timeline.visible_at(out.to)? > timeline.time(back.from)).then(|| {
        Explanation::new(Anomaly::JobBeforeCommit, cause, advice).at(&[back.from, out.from])
    })
}

fn read_back(timeline: &Timeline<'_>, Cycle { out, back }: Cycle) -> Option<Explanation> {
    let [victim, rival] = [back.to, back.from].map(|step| timeline.actor(step));
    let is_total = timeline[back.to]
        .statement
        .facts
        .aggregates
        .iter()
        .any(|it| matches!(it, Aggregate::Count | Aggregate::Sum));
    let is_own = overlap::of_read(&timeline[back.to], &timeline[out.from]) != Overlap::None;
    if is_total || !is_own || timeline.time(back.from) < timeline.time(out.from) {
        return None;
    }
    let explanation = Explanation::new(
        Anomaly::ReadBack,
        format!(
            "{victim} used a second statement to read back its write, and {rival} wrote in between."
        ),
        match timeline[back.to].statement.kind {
            Kind::Redis => "Take the value from the reply of the write itself.",
            _ => {
                "Take the value from the write itself: with `RETURNING`, or in MySQL with `LAST_INSERT_ID()`."
            }
        },
    );
    Some(explanation.at(&[out.from, back.to]).beside(timeline.twin(back.to)))
}

fn stale_cache(timeline: &Timeline<'_>, Cycle { out, back }: Cycle) -> Explanation {
    let [victim, rival] = [back.to, back.from].map(|step| timeline.actor(step));
    let (cause, advice) = if timeline.visible_at(out.to) > Some(timeline.time(back.from)) {
        (
            format!(
                "{rival} changed the key before its write was committed, and {victim} then set the key again."
            ),
            "Put the row's version into the key. Invalidating after the commit only narrows the window, because a slow reader can still cache the old value.",
        )
    } else {
        (
            format!("{victim} wrote the key after {rival} had changed both the row and the key."),
            "Hold the row's lock from the SQL statement until the key is set, or put the row's version into the key. Otherwise, only the TTL bounds how long it is stale.",
        )
    };
    Explanation::new(Anomaly::StaleCache, cause, advice).at(&[out.from, back.to])
}

fn interleaved_writes(timeline: &Timeline<'_>, Cycle { out, back }: Cycle) -> Explanation {
    let [victim, rival] = [back.to, back.from].map(|step| timeline.actor(step));
    let kinds = [out.from, back.to].map(|step| timeline[step].statement.kind);
    let advice = match kinds {
        [Kind::Write, Kind::Write] => {
            "Make both writes in one transaction, so that the first one locks the other operation out until the commit."
        }
        [Kind::Redis, Kind::Redis] => "Make both writes in one `MULTI` or Lua script.",
        _ => "Hold one lock across both writes, for example the row's lock in an open transaction.",
    };
    Explanation::new(
        Anomaly::InterleavedWrites,
        format!("{victim} came first at one write, and {rival} at another."),
        advice,
    )
    .at(&[out.from, back.to])
}
