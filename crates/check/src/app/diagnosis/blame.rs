//! Chooses the cycle of dependencies that explains a harm. It starts at the measured step. Without a
//! measurement, it is the plainest one.

use std::{cmp::Reverse, collections::BTreeSet};

use crate::app::{
    diagnosis::failed_run::FailedRun,
    judge::{
        graph::{
            Dependency,
            DependencyKind::{ReadWrite, WriteRead, WriteWrite},
        },
        timeline::Timeline,
    },
    model::{overlap::Overlap, statement::sql_facts::Kind, step::StepIndex},
};

/// The most edges that are combined into cycles.
const EDGES_MAX: usize = 1_500;

/// `out` leads from the victim to its rival, and `back` returns to the victim.
#[derive(Debug, Clone, Copy)]
pub(super) struct Cycle {
    pub out: Dependency,
    pub back: Dependency,
}

impl Cycle {
    pub(super) fn steps(&self) -> [StepIndex; 4] {
        [self.out.from, self.out.to, self.back.from, self.back.to]
    }

    /// Whether a job in Redis has missed a write of the operation that enqueued it.
    pub(super) fn is_through_queue(&self, timeline: &Timeline<'_>) -> bool {
        (self.out.kind, self.back.kind) == (ReadWrite, WriteRead)
            && timeline[self.back.from].statement.kind == Kind::Redis
            && timeline[self.back.to].statement.kind != Kind::Redis
    }

    /// Whether the victim used a row, and later overwrote a Redis key.
    pub(super) fn is_through_cache(&self, timeline: &Timeline<'_>) -> bool {
        self.back.kind == WriteWrite
            && timeline[self.back.to].statement.kind == Kind::Redis
            && timeline[self.out.from].statement.kind != Kind::Redis
    }
}

/// How a cycle comes back to its victim, the plainest last.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Closure {
    Other,
    /// The rival has missed a write of the victim too.
    MissedWrite,
    /// A later write of the victim meets one of the rival, and does harm or is turned down.
    Collision,
    /// It meets the very write that the victim has missed.
    SameRow,
}

pub(super) fn cycle(run: FailedRun<'_>) -> Option<Cycle> {
    let FailedRun { timeline, graph, opener, .. } = run;
    let edges = || {
        graph
            .edges
            .iter()
            .rev()
            .copied()
            .filter(|edge| edge.overlap >= Overlap::Possible)
            .take(EDGES_MAX)
    };
    let outs = match opener.filter(|step| timeline[*step].is_read()) {
        Some(read) => missed_by(run, read),
        None => edges().filter(|edge| !graph.is_superseded(edge)).collect(),
    };
    let harmful = BTreeSet::from_iter(timeline.all().filter(|step| run.is_harmful(*step)));
    let backs = Vec::from_iter(edges().filter(|edge| !run.is_routine_refusal(edge.to)));

    let cycles = outs.iter().flat_map(|&out| {
        backs.iter().copied().chain(failure_edge(run, out)).map(move |back| Cycle { out, back })
    });
    // Both actors also write the key of a lock, which does no harm.
    let is_through_lock = |cycle: &Cycle| {
        cycle.is_through_cache(timeline)
            && !harmful.contains(&cycle.back.to)
            && !run.has_right_data()
    };
    cycles.filter(|cycle| is_closed(timeline, *cycle) && !is_through_lock(cycle)).max_by_key(
        |&cycle| {
            let Cycle { out, back } = cycle;
            let is_measured = opener.is_some_and(|step| cycle.steps().contains(&step));
            let has_evidence = graph.has_evidence(if out.kind == ReadWrite { &out } else { &back })
                || cycle.is_through_queue(timeline);
            let is_harmful = harmful.contains(&back.to);
            // Among equals: the measured step or else the last read, and the first writes.
            let position = (
                opener == Some(out.from),
                timeline.time(out.from),
                Reverse([back.to, out.to].map(|it| timeline.time(it))),
            );
            (
                is_measured,
                has_evidence,
                out.kind == ReadWrite,
                closure(timeline, cycle, is_harmful),
                is_harmful,
                out.overlap,
                back.overlap,
                position,
            )
        },
    )
}

/// The writes that a measured read has missed. If it has taken the snapshot of its transaction, a later
/// read may have missed even a committed one. So may the rival's, if that has waited for its lock.
fn missed_by(FailedRun { timeline, graph, .. }: FailedRun<'_>, read: StepIndex) -> Vec<Dependency> {
    let is_from_snapshot = |edge: &Dependency| {
        let has_waited_for_it =
            timeline.twin(read) == Some(edge.from) && timeline.has_waited(edge.from);
        graph.is_after_commit(edge)
            && (timeline.share_transaction(read, edge.from) || has_waited_for_it)
    };
    let edges = Vec::from_iter(graph.edges.iter().copied().filter(is_from_snapshot));
    if !edges.is_empty() {
        return edges;
    }
    let misses = graph.edges.iter().copied().filter(|edge| edge.kind == ReadWrite);
    let mut own = Vec::from_iter(misses.clone().filter(|edge| edge.from == read));
    // A write to another table only may reach the read, through a trigger or a cascade.
    let tables = &timeline[read].statement.tables;
    let is_direct =
        |edge: &Dependency| timeline[edge.to].statement.target.iter().any(|it| tables.contains(it));
    if own.iter().any(is_direct) {
        own.retain(is_direct);
    }

    if own.is_empty() {
        misses.filter(|edge| timeline.share_transaction(read, edge.from)).collect()
    } else {
        own
    }
}

/// A constraint that is checked at the commit has seen the missed write, although no step has.
fn failure_edge(run: FailedRun<'_>, out: Dependency) -> Option<Dependency> {
    let to = run.failed_write(run.opener.filter(|step| *step == out.from)?)?;
    Some(Dependency { kind: WriteRead, from: out.to, to, overlap: Overlap::Unlikely })
}

/// Whether the second edge leads back to the victim, and the cycle is best read from its first.
fn is_closed(timeline: &Timeline<'_>, cycle @ Cycle { out, back }: Cycle) -> bool {
    let [victim, rival, from, to] = cycle.steps().map(|step| timeline.actor(step));
    let is_in_order = timeline.time(out.from) < timeline.time(back.to);
    (from, to) == (rival, victim)
        && match out.kind {
            ReadWrite => !(is_in_order && cycle.is_through_queue(timeline)),
            _ => is_in_order && back.kind != ReadWrite,
        }
}

fn closure(timeline: &Timeline<'_>, Cycle { out, back }: Cycle, is_harmful: bool) -> Closure {
    let has_failed = timeline[back.to].is_turned_down() || timeline.has_failed(back.to);
    let is_rejected = back.kind == WriteRead && !timeline[back.to].is_read() && has_failed;
    let collides = timeline.time(out.from) < timeline.time(back.to)
        && (back.kind == WriteWrite || is_rejected);
    match back.kind {
        _ if collides && out.to == back.from => Closure::SameRow,
        _ if collides && (is_rejected || is_harmful) => Closure::Collision,
        ReadWrite => Closure::MissedWrite,
        _ => Closure::Other,
    }
}
