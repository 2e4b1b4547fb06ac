//! Detects the anomalies that begin with a stale read of a Redis key.

use crate::app::{
    diagnosis::{
        critical_section,
        explanation::{Advice, Explanation},
        failed_run::FailedRun,
        stale_read::StaleRead,
    },
    judge::{cache_fill, data_keys, graph::DependencyKind, timeline::Timeline},
    model::{
        ids::Role,
        statement::{parsed::PLAIN_SETS, reply::Reply, sql_facts::Kind},
        step::StepIndex,
        verdict::Verdict,
    },
};

/// A script needs to know its keys, and a later write to make.
fn script(timeline: &Timeline<'_>, read: StepIndex) -> Option<Advice> {
    let mut later = timeline.after(read).map(|step| &timeline[step].statement);
    let writes_key = later.any(|it| it.kind == Kind::Redis && it.may_change());
    let has_other_work = timeline.after(read).any(|step| timeline.is_lasting_work(step));
    let advice = if has_other_work { Advice::ScriptBeforeWork } else { Advice::ScriptForCheck };
    (writes_key && !timeline[read].statement.lists_keys()).then_some(advice)
}

fn explain(run: FailedRun<'_>, steps: [StepIndex; 3], ending: &str) -> Explanation {
    let timeline = run.timeline;
    let [read, missed, write] = steps;
    let [victim, rival] = [read, missed].map(|step| timeline.actor(step));
    let cause = format!("{victim} had read the key before {rival} changed it, and {ending}.");
    // A counter that starts with a miss is written by the second operation too.
    let is_guard = timeline.after(read).any(|step| {
        critical_section::sets_after_miss(&timeline[read], &timeline[step])
            && run.is_skipped_serially(step)
    });
    let advice = if is_guard { Some(Advice::SetIfAbsent) } else { script(timeline, read) };
    Explanation::new(cause, advice).at(&[read, write])
}

/// Only a reply tells of it, so there is nothing to fix.
///
/// ```text
/// A: GET price -> nil,                                 SELECT, SET price, {"cached": false}
/// B:                   GET price -> nil, …, SET price
/// ```
pub(super) fn double_miss(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { run, timeline, read, write, victim, rival, .. } = stale;
    let is_filled_twice = |key: &Vec<u8>| {
        [victim, rival].iter().all(|slot| data_keys::fills(timeline.run, slot.role(), key))
            && run.is_cache(key)
    };
    let is_sliding = |key: &Vec<u8>| {
        timeline[read].reply.is_empty()
            && cache_fill::has_sliding_expiry(run.serial[0], Role::A, key)
    };
    let cause = "Both missed the cache and filled it, which is harmless if the replies only differ in reporting a hit.";
    (run.harm.verdict == Verdict::Reply
        && run.harm.ambiguity.is_none()
        && timeline[read].statement.keys.iter().any(|key| is_filled_twice(key) || is_sliding(key)))
    .then(|| Explanation::new(cause, None).at(&[read, write]))
}

/// ```text
/// A: GET stock -> 1,                             SET stock 0
/// B:                 GET stock -> 1, SET stock 0
/// ```
pub(super) fn lost_update(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { run, timeline, read, missed, write, back, rival, .. } = stale;
    let [reader, writer] = [read, back.to].map(|step| &timeline[step]);
    let returns_value = |name: &str| name.contains("GET") || name.ends_with("SCORE");
    let mut writes =
        writer.statement.commands.iter().filter(|it| reader.statement.keys.contains(&it.1));
    // `HSET` and `ZADD` return the number of new members, which replace nothing.
    let adds_member =
        matches!(&writer.reply, Reply::Value(it) if matches!(it.parse(), Ok(1_u64..)));
    let overwrites = back.kind == DependencyKind::WriteWrite
        && reader.statement.commands.iter().any(|(name, _)| returns_value(name))
        && !writes.clone().any(|(name, _)| name.contains("INCR"))
        && writes.any(|(name, _)| PLAIN_SETS.contains(&name.as_str()))
        && !adds_member;
    // If both set a flag that was missing, the harm is in what they do besides.
    let is_miss = matches!(&reader.reply, Reply::Value(it) if it.is_empty() || it == "nil");
    let ending = format!("then overwrote {rival}'s write");
    (overwrites && (!is_miss || run.is_harmful(back.to)))
        .then(|| explain(run, [read, missed, write], &ending))
}

/// ```text
/// A: GET stock -> 1,                            DECR stock
/// B:                 GET stock -> 1, DECR stock
/// ```
pub(super) fn check_then_act(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { run, timeline, read, missed, write, .. } = stale;
    (timeline[read].statement.kind == Kind::Redis)
        .then(|| explain(run, [read, missed, write], "acted on the old value"))
}

/// The later write changes nothing, so it closes no cycle.
///
/// ```text
/// A: SISMEMBER -> 0,                            SADD -> 0
/// B:                 SISMEMBER -> 0, SADD -> 1
/// ```
pub(super) fn repeated_write(run: FailedRun<'_>) -> Option<Explanation> {
    let timeline = run.timeline;
    let read = run.opener.filter(|step| timeline[*step].statement.kind == Kind::Redis)?;
    let edges = run.graph.edges.iter();
    let mut misses = edges.filter(|it| (it.kind, it.from) == (DependencyKind::ReadWrite, read));
    misses.find_map(|edge| {
        let label = timeline[edge.to].statement.label();
        let write = timeline.after(read).find(|step| timeline[*step].statement.label() == label)?;
        let explanation = explain(run, [read, edge.to, write], "then sent the same write");
        Some(Explanation { hides_cycle: true, ..explanation.beside([edge.to]) })
    })
}

/// ```text
/// A: WATCH stock, GET stock,            EXEC -> nil, HTTP 500
/// B:                         SET stock
/// ```
pub(super) fn missing_retry(FailedRun { timeline, .. }: FailedRun<'_>) -> Option<Explanation> {
    let abort = timeline.all().find(|&step| {
        let keys = &timeline[step].statement.keys;
        timeline[step].is_aborted_transaction()
            && timeline.run.outcome.errors.contains_key(&timeline[step].role())
            && timeline.after(step).all(|it| timeline[it].statement.keys.is_disjoint(keys))
    })?;
    let cause = format!(
        "Redis aborted {}'s transaction because a watched key had changed, and the code did not run it again.",
        timeline.actor(abort)
    );
    let explanation =
        Explanation::new(cause, Advice::RetryWatch).at(&[abort]).beside(timeline.twin(abort));
    Some(Explanation { hides_cycle: true, ..explanation })
}
