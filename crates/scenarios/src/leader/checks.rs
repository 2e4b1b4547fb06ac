//! Checks a leader election against its ledger and history: overlapping leaders, epoch order and
//! duplicate work.

use std::collections::{BTreeMap, BTreeSet};

use super::candidate_processes::{ElectionLog, Handover, LeaderFault, StaleWrite};
use crate::{FinalState, harness::schedule::Schedule};
use locklab_report::{
    Claim, Part, Picture, counted,
    timeline::{Lane, Meaning, Shade, Span, Timeline},
};
use locklab_shop::{
    history::trace::{Trace, Traces},
    strategy::StrategyId,
};

/// Adds a check based on the history. If records were `dropped`, it is inconclusive unless the
/// result is `certain` without them.
fn check(
    part: &mut Part,
    claim: Claim,
    observed: String,
    (is_met, certain): (bool, bool),
    dropped: u64,
) {
    if certain || dropped == 0 {
        part.check(claim, observed, is_met);
    } else {
        let reason = format!("The history dropped {dropped} of its records");
        part.unknown(claim, format!("{observed}. {reason}. Increase --work"));
    }
}

pub fn judge(
    part: &mut Part,
    strategy: StrategyId,
    handovers: &[Handover],
    log: &ElectionLog,
    final_state: &FinalState,
    schedule: Schedule,
) {
    let FinalState { tally, history, verdict, dropped, .. } = final_state;
    let traces = Traces::new(history);
    part.record_outcome(strategy.name(), final_state.outcome());
    let stops: Vec<StaleWrite> = handovers.iter().filter_map(|it| it.late).collect();
    let count = |late| stops.iter().filter(|it| **it == late).count();
    let grants = verdict.overlaps.grants;
    let stale_holders = verdict.overlaps.beliefs;
    let claim =
        Claim::new("one-leader", "the backend never grants leadership to two processes at once");
    let periods = counted(grants, "period", "periods");
    let observed = format!("the audit found {periods} in which two leaders had a valid lease");
    check(part, claim, observed, (grants == 0, grants > 0), *dropped);
    let all = stops.len();
    let missed = count(StaleWrite::Missed);
    let claim = Claim::new(
        "stale-leader",
        "a paused leader still acts as the leader after a new leader is elected",
    );
    let pauses = counted(all as u64, "time", "times");
    let periods = counted(stale_holders, "period", "periods");
    let observed = format!(
        "a leader was paused {pauses}. The audit found {periods} in which two processes acted as \
         the leader"
    );
    let were_stale = stale_holders >= all as u64;
    if missed > 0 {
        schedule.check(part, claim, observed, were_stale);
    } else {
        check(part, claim, observed, (were_stale, were_stale), *dropped);
    }
    if missed > 0 {
        let reason = format!(
            "after {missed} of {all} pauses, no stale write was reported as accepted or fenced"
        );
        schedule.check(
            part,
            Claim::new("paused-mid-task", "each leader is paused in the middle of a task"),
            reason,
            false,
        );
    } else if strategy.definition().has_fencing_token() {
        let fenced = count(StaleWrite::Fenced);
        let observed = format!(
            "the data store rejected {fenced} of {all} stale writes, with the outcome `fenced`"
        );
        let claim = Claim::new("stale-write-rejected", "a stale leader's write is rejected");
        if verdict.ok {
            // A late signal may pause the leader after its write, which was then not stale.
            schedule.check(part, claim, observed, fenced == all);
        } else {
            part.check(claim, observed, fenced == all);
        }
        let (epochs, are_in_order) = epochs(&traces);
        let claim = Claim::new(
            "tokens-increase",
            "each new leader gets its own fencing token, which is higher than all earlier tokens",
        );
        let observed = format!(
            "the leaders used {}",
            counted(epochs as u64, "fencing token", "fencing tokens")
        );
        check(part, claim, observed, (are_in_order, !are_in_order), *dropped);
        let duplicate_count = verdict.overlaps.effects;
        let late = verdict.fencing.unwrap_or_default();
        let tasks = counted(tally.sold.max(0) as u64, "task", "tasks");
        let duplicate_count = counted(duplicate_count, "duplicate", "duplicates");
        let late = counted(late, "write", "writes");
        let observed = format!(
            "the leaders committed {tasks}, with {duplicate_count}. The data store accepted {late} with a \
             stale fencing token"
        );
        let claim = Claim::new("no-duplicates", "no task is committed twice");
        check(part, claim, observed, (verdict.ok, !verdict.ok), *dropped);
    } else {
        let accepted = count(StaleWrite::Accepted);
        let observed = format!("the data store accepted {accepted} of {all} stale writes");
        schedule.check(
            part,
            Claim::new("stale-write-accepted", "a stale leader's write is accepted"),
            observed,
            accepted == all,
        );
        let duplicate_count = verdict.overlaps.effects;
        let tasks = counted(tally.sold.max(0) as u64, "task", "tasks");
        let duplicates = counted(duplicate_count, "duplicate", "duplicates");
        let observed = format!("the leaders committed {tasks}, with {duplicates}");
        let claim =
            Claim::new("duplicates", "without fencing tokens, some tasks are committed twice");
        if *dropped == 0 {
            schedule.check(part, claim, observed, duplicate_count > 0);
        } else {
            check(part, claim, observed, (duplicate_count > 0, duplicate_count > 0), *dropped);
        }
    }
    for (fault, id, name) in [
        (LeaderFault::Kill, "leaderless-time.crash", "time without a leader after a crash"),
        (LeaderFault::Stop, "leaderless-time.pause", "time without a leader after a pause"),
        (
            LeaderFault::Resign,
            "leaderless-time.resignation",
            "time without a leader after a resignation",
        ),
    ] {
        let gaps = handovers.iter().filter(|it| it.fault == fault);
        part.measure(id, name, "ms", gaps.map(|it| it.gap.as_secs_f64() * 1e3).collect());
    }
    part.pictures.push(Picture::Timeline(timeline(log, &traces)));
    for line in verdict.evidence.iter().chain(&verdict.gaps) {
        part.evidence.push(serde_json::json!(line));
    }
    part.evidence.extend(history.iter().filter_map(|record| serde_json::to_value(record).ok()));
}

/// The number of fencing tokens, and whether each had one owner and they increased with each
/// leader.
fn epochs(traces: &Traces<'_>) -> (usize, bool) {
    let mut epochs: BTreeMap<u64, (u64, BTreeSet<&str>)> = BTreeMap::new();
    for lease in traces.iter().flat_map(Trace::leases) {
        let Some(token) = lease.fencing_token else { continue };
        let (first_ns, servers) = epochs.entry(token).or_insert((lease.at_ns, BTreeSet::new()));
        *first_ns = lease.at_ns.min(*first_ns);
        servers.insert(lease.origin.server);
    }
    let one_each = epochs.values().all(|(_, servers)| servers.len() == 1);
    let in_order = epochs.values().map(|(first_ns, _)| first_ns).is_sorted();
    (epochs.len(), one_each && in_order && !epochs.is_empty())
}

/// A timeline with a lane for each process: when it was the leader, and when a stale one.
fn timeline(log: &ElectionLog, traces: &Traces<'_>) -> Timeline {
    let leases: Vec<_> = traces.iter().flat_map(Trace::leases).collect();
    let lanes = log.lanes.iter().map(|(pid, marks)| {
        let prefix = format!("{pid}-");
        let own = leases.iter().filter(|lease| lease.origin.server.starts_with(&prefix));
        // A leader that is killed cannot record its last job.
        let killed = marks.iter().find(|mark| mark.letter == 'K').map(|mark| mark.at_ns);
        let last = own.clone().max_by_key(|lease| lease.at_ns).zip(killed);
        let last = last.into_iter().map(|(lease, killed_ns)| Span {
            from_ns: lease.at_ns,
            until_ns: killed_ns.max(lease.at_ns),
            shade: Shade::Granted,
        });
        let spans = own.flat_map(|lease| {
            let span = |until_ns, shade| Span { from_ns: lease.at_ns, until_ns, shade };
            let believed = span(lease.believed_until(), Shade::Believed);
            let granted = span(lease.stood_until().min(believed.until_ns), Shade::Granted);
            [granted, believed]
        });
        Lane::new(format!("pid {pid}"), spans.chain(last).collect(), marks.clone())
    });
    Timeline {
        title: "Leadership timeline".to_owned(),
        from_ns: log.from_ns,
        until_ns: log.until_ns,
        legend: vec![
            (Shade::Granted, Meaning::label("leader")),
            (Shade::Believed, Meaning::label("stale leader")),
        ],
        letters: vec![
            ('K', Meaning::KILLED),
            ('S', Meaning::PAUSED),
            ('C', Meaning::event("resumed", "{who} resumes")),
            ('R', Meaning::event("resigned", "{who} resigns")),
        ],
        lanes: lanes.collect(),
        ..Timeline::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_report::CheckResult;

    #[test]
    fn dropped_records_make_checks_inconclusive() {
        let result = |is_met, certain, dropped| {
            let mut part = Part::new("test", "an election");
            check(
                &mut part,
                Claim::new("test", "a claim"),
                "so".to_owned(),
                (is_met, certain),
                dropped,
            );
            part.checks[0].result
        };
        assert_eq!(
            [result(true, false, 0), result(false, false, 0)],
            [CheckResult::Passed, CheckResult::Failed]
        );
        assert_eq!(
            [result(true, false, 9), result(false, false, 9)],
            [CheckResult::Inconclusive; 2]
        );
        assert_eq!(
            [result(true, true, 9), result(false, true, 9)],
            [CheckResult::Passed, CheckResult::Failed]
        );
    }
}
