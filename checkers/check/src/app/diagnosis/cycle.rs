//! Detects the anomalies that show in the kinds of a cycle's two edges.

use crate::app::{
    diagnosis::{
        blame::Cycle,
        difference_order,
        explanation::{Advice, Explanation},
        failed_run::{self, FailedRun},
    },
    judge::graph::DependencyKind,
    model::{
        overlap::{Access, Overlap, overlap},
        statement::{
            reply::{Conflict, Reply},
            sql_facts::{Aggregate, Kind},
        },
        step::{Step, StepIndex},
        verdict::Verdict,
    },
};

/// If the victim's later step has shown it the conflict: what happened, and how to react to that.
fn noticed_conflict(run: FailedRun<'_>, Cycle { out, back }: Cycle) -> Option<(String, Advice)> {
    let step = &run.timeline[back.to];
    let follows_stale_read =
        out.kind == DependencyKind::ReadWrite && !run.graph.is_after_commit(&out);
    let has_seen_rival = back.kind == DependencyKind::WriteRead && !run.is_routine_refusal(back.to);
    let is_relevant = follows_stale_read || run.harm.verdict == Verdict::Leftover;
    if !has_seen_rival || !is_relevant {
        return None;
    }

    let rivals_table = run.timeline[back.from].statement.target.as_ref();
    let uses_rivals_table = rivals_table.is_none_or(|it| step.statement.tables.contains(it));
    let (event, advice) = match &step.reply {
        Reply::Rows { count: 0, .. } if step.statement.is_locking() => {
            ("locking read found no row", Advice::ReadUnderLock)
        }
        _ if step.is_void_write() && uses_rivals_table => {
            ("write changed no row", Advice::CheckRowCount)
        }
        reply if reply.conflict() == Some(Conflict::Constraint) => {
            ("write violated a constraint", Advice::StopAfterViolation)
        }
        _ => return None,
    };
    let advice = if run.is_needed_insert(back.to) { Advice::RetryFromRead } else { advice };

    let [victim, rival] = [back.to, back.from].map(|step| run.timeline.actor(step));
    let table = step.statement.target.as_ref().or(step.statement.main_table.as_ref());
    let place = table.map(|table| format!(" in {table}")).unwrap_or_default();
    Some((format!("{victim}'s {event}{place}, because {rival} came first"), advice))
}

/// ```text
/// A: SELECT version,                UPDATE … WHERE version -> 0 rows, INSERT log
/// B:                 UPDATE version
/// ```
pub(super) fn handled_conflict(run: FailedRun<'_>, cycle: Cycle) -> Option<Explanation> {
    let timeline = run.timeline;
    let (event, _) = noticed_conflict(run, cycle)?;
    let refused = cycle.back.to;
    let Step { slot: victim, statement, reply, .. } = &timeline[refused];
    let mut later = timeline.after(refused).filter(|later| timeline.is_lasting_work(*later));
    let is_repeat = |later: &StepIndex| {
        let again = &timeline[*later].statement;
        let is_same_row =
            statement.clauses.filter_values.first() == again.clauses.filter_values.first();
        statement.label() == again.label()
            && if statement.is_insert() { reply.is_error() } else { is_same_row }
    };

    let harmful = later.clone().find(|later| run.is_harmful(*later));
    if let Some(repeat) = later.find(is_repeat) {
        // The retry has then bypassed a check, and handled nothing.
        if run.is_skipped_serially(repeat) {
            return None;
        }
        let cause = format!("{event}, and {victim} sent it again.");
        let culprits = [refused, harmful.unwrap_or(repeat)];
        return Some(Explanation::new(cause, None).at(&culprits).beside([repeat]));
    }

    let cause = format!("{event}. {victim} then made another write, and failed.");
    let write = harmful.filter(|_| timeline.has_failed(refused))?;
    Some(Explanation::new(cause, None).at(&[refused, write]))
}

/// ```text
/// A: SELECT stock,                  UPDATE … WHERE stock > 0 -> 0 rows, INSERT orders
/// B:               UPDATE stock = 0
/// ```
pub(super) fn unchecked_write(run: FailedRun<'_>, cycle: Cycle) -> Option<Explanation> {
    let timeline = run.timeline;
    let (event, advice) = noticed_conflict(run, cycle)?;
    let refused = cycle.back.to;
    let Step { slot: victim, statement, reply, .. } = &timeline[refused];
    let mut later = timeline.after(refused).filter(|later| timeline.is_lasting_work(*later));
    // An insert after an update that found nothing, or the reverse, is how code falls back.
    let falls_back = !statement.is_locking()
        && later.clone().any(|later| timeline[later].statement.target == statement.target);

    let leaves =
        |difference| later.clone().find(|later| failed_run::writes(&timeline[*later], &difference));
    let gravest = difference_order::gravest_first(run, &[]).into_iter().find_map(leaves);
    let next = gravest.or_else(|| later.next());
    let has_stopped = next.is_none() && (victim.is_worker() || reply.is_error());
    // Stopping there would not undo a harm that was already done.
    let is_done = |write: StepIndex| {
        timeline.is_lasting(write)
            && run.is_harmful(write)
            && timeline.visible_at(write) < Some(timeline.time(refused))
    };
    let is_too_late =
        timeline.before(refused).any(is_done) && !next.is_some_and(|next| run.is_harmful(next));
    if falls_back || has_stopped || is_too_late || timeline.has_failed(refused) {
        return None;
    }

    let ending = if victim.is_worker() { "went on" } else { "went on and succeeded" };
    let explanation = Explanation::new(format!("{event}, but {victim} {ending}."), advice);
    Some(explanation.at(&[refused, next.unwrap_or(refused)]).beside([cycle.out.from]))
}

/// ```text
/// A: BEGIN, INSERT orders, LPUSH jobs,                                    COMMIT
/// B:                                   (a worker) SELECT orders -> no row
/// ```
pub(super) fn job_before_commit(run: FailedRun<'_>, cycle: Cycle) -> Option<Explanation> {
    let Cycle { out, back } = cycle;
    let timeline = run.timeline;
    let cause = format!(
        "{} enqueued the job before its write was committed, so the worker could not see that write.",
        timeline.actor(back.from)
    );
    (cycle.is_through_queue(timeline) && timeline.visible_at(out.to)? > timeline.time(back.from))
        .then(|| Explanation::new(cause, Advice::EnqueueAfterCommit).at(&[back.from, out.from]))
}

/// ```text
/// A: UPDATE n = n + 1,                                 SELECT n -> 2
/// B:                   UPDATE n = n + 1, SELECT n -> 2
/// ```
pub(super) fn read_back(run: FailedRun<'_>, Cycle { out, back }: Cycle) -> Option<Explanation> {
    let timeline = run.timeline;
    let [victim, rival] = [back.to, back.from].map(|step| timeline.actor(step));
    let read = &timeline[back.to];
    let is_total = |it: &Aggregate| matches!(it, Aggregate::Count | Aggregate::Sum);
    let reads_own_write = out.kind != DependencyKind::ReadWrite
        && read.is_read()
        && overlap(Access::Read(read), Access::Write(&timeline[out.from])) >= Overlap::Possible
        && !read.statement.facts.aggregates.iter().any(is_total);
    if !reads_own_write || timeline.time(back.from) < timeline.time(out.from) {
        return None;
    }
    let cause = format!(
        "{victim} used a second statement to read back its write, and {rival} wrote in between."
    );
    let advice =
        if read.statement.kind == Kind::Redis { Advice::RedisScript } else { Advice::UseReturning };
    Some(Explanation::new(cause, advice).at(&[out.from, back.to]).beside(timeline.twin(back.to)))
}

/// ```text
/// A: SELECT price -> 5,                             SET cache 5
/// B:                    UPDATE price = 6, DEL cache
/// ```
pub(super) fn stale_cache(run: FailedRun<'_>, cycle: Cycle) -> Option<Explanation> {
    let keys = &run.timeline[cycle.back.to].statement.keys;
    row_and_key(run, cycle).filter(|_| keys.iter().any(|key| run.is_cache(key)))
}

/// The same for any key.
pub(super) fn row_and_key(run: FailedRun<'_>, cycle: Cycle) -> Option<Explanation> {
    let Cycle { out, back } = cycle;
    let timeline = run.timeline;
    let [victim, rival] = [back.to, back.from].map(|step| timeline.actor(step));
    let cause = if timeline.visible_at(out.to) > Some(timeline.time(back.from)) {
        format!(
            "{rival} changed the key before its write was committed, and {victim} then set the key again."
        )
    } else {
        format!("{victim} wrote the key after {rival} had changed both the row and the key.")
    };
    let explanation = Explanation::new(cause, Advice::LockAcross { step: "write to Redis" });
    (cycle.is_through_cache(timeline) && timeline[out.from].statement.kind != Kind::Call)
        .then(|| explanation.at(&[out.from, back.to]))
}

/// ```text
/// A: UPDATE name,                          UPDATE slug
/// B:              UPDATE name, UPDATE slug
/// ```
pub(super) fn interleaved_writes(run: FailedRun<'_>, cycle: Cycle) -> Option<Explanation> {
    let Cycle { out, back } = cycle;
    let timeline = run.timeline;
    let has_two_writes = out.kind != DependencyKind::ReadWrite && !timeline[back.to].is_read();
    let has_seen_both =
        timeline[out.to].is_read() && timeline.time(out.to) > timeline.time(back.to);
    if !has_two_writes || has_seen_both {
        return None;
    }
    let [victim, rival] = [back.to, back.from].map(|step| timeline.actor(step));
    let advice = match [out.from, back.to].map(|step| timeline[step].statement.kind) {
        // A transaction helps if its first write makes the rival wait, which a new row does not.
        [Kind::Write, Kind::Write] if timeline[out.from].statement.is_insert() => {
            Some(Advice::LockCommonRow)
        }
        [Kind::Write, Kind::Write] => Some(Advice::OneTransaction),
        [Kind::Redis, Kind::Redis] => Some(Advice::RedisScript),
        [Kind::Write, Kind::Call] => Some(Advice::LockAcross { step: "call" }),
        [Kind::Write, _] | [_, Kind::Write] => Some(Advice::LockAcross { step: "second write" }),
        _ => None,
    };
    let cause = if timeline[out.to].is_read() {
        format!("{rival} ran between two writes of {victim}, and saw only the first.")
    } else {
        format!("{victim} came first at one write, and {rival} at another.")
    };
    Some(Explanation::new(cause, advice).at(&[out.from, back.to]))
}
