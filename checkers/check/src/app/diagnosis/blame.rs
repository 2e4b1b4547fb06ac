//! Chooses the cycle of dependencies that explains a harm. A run has many cycles, and the choice
//! decides the anomaly's name, the source lines and the advice.
//!
//! ```text
//! victim: SELECT stock (out.from),                                  UPDATE stock (back.to)
//! rival:                           UPDATE stock (out.to, back.from)
//! ```
//!
//! The best evidence is the *opener*, the step that opens the race window. The search measures it
//! by moving the pause back until the harm disappears.

use std::{cmp::Reverse, collections::BTreeSet};

use crate::app::{
    diagnosis::failed_run::FailedRun,
    judge::{
        graph::{
            Dependency,
            DependencyKind::{ReadWrite, WriteRead, WriteWrite},
        },
        timeline::{Time, Timeline},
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

/// How a cycle returns to its victim, from the weakest explanation to the strongest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum BackEdge {
    Other,
    /// The rival has missed a write of the victim too.
    ///
    /// ```text
    /// victim: SELECT count,                            UPDATE row 1
    /// rival:                SELECT count, UPDATE row 2
    /// ```
    MissedWrite,
    /// A later write of the victim collides with one of the rival, and does harm or is rejected.
    ///
    /// ```text
    /// victim: SELECT lines,                            UPDATE total
    /// rival:                INSERT lines, UPDATE total
    /// ```
    Collision,
    /// The victim's write collides with the very write that its read has missed.
    SameRow,
}

/// How well a cycle explains the harm. Fields are compared from top to bottom, and the greatest
/// rank wins: what other runs have shown, then the form of the cycle, then its position.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    contains_opener: bool,
    /// The race has changed what an actor saw, so the dependency is more than a shared table.
    has_evidence: bool,
    /// Most detectors, and their fixes, start from a stale read.
    starts_with_stale_read: bool,
    back_edge: BackEdge,
    ends_in_harmful_write: bool,
    out_overlap: Overlap,
    back_overlap: Overlap,
    starts_at_opener: bool,
    /// The last read and the first writes give the narrowest race window.
    start: Time,
    end: Reverse<Time>,
    rival_step: Reverse<Time>,
}

impl Rank {
    fn of(run: FailedRun<'_>, cycle: Cycle, harmful: &BTreeSet<StepIndex>) -> Self {
        let FailedRun { timeline, graph, opener, .. } = run;
        let Cycle { out, back } = cycle;
        Self {
            contains_opener: opener.is_some_and(|step| cycle.steps().contains(&step)),
            has_evidence: graph.has_evidence(if out.kind == ReadWrite { &out } else { &back })
                || cycle.is_through_queue(timeline),
            starts_with_stale_read: out.kind == ReadWrite,
            back_edge: back_edge(timeline, cycle, harmful),
            ends_in_harmful_write: harmful.contains(&back.to),
            out_overlap: out.overlap,
            back_overlap: back.overlap,
            starts_at_opener: opener == Some(out.from),
            start: timeline.time(out.from),
            end: Reverse(timeline.time(back.to)),
            rival_step: Reverse(timeline.time(out.to)),
        }
    }
}

/// The cycle of two edges with the greatest [`Rank`].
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
    // Both actors write a lock's key, which looks like an overwritten cache entry. A key that does
    // not differ explains no wrong row or call. If only replies or keys differ, it stays a
    // candidate.
    let is_through_lock = |cycle: &Cycle| {
        cycle.is_through_cache(timeline)
            && !harmful.contains(&cycle.back.to)
            && !run.has_right_data()
    };
    cycles
        .filter(|cycle| is_closed(timeline, *cycle) && !is_through_lock(cycle))
        .max_by_key(|&cycle| Rank::of(run, cycle, &harmful))
}

/// The edges at which a cycle may start, if the opener is this read.
fn missed_by(FailedRun { timeline, graph, .. }: FailedRun<'_>, read: StepIndex) -> Vec<Dependency> {
    // The opener may only have taken the snapshot from which a later read gets an old value.
    //   victim: BEGIN, SELECT users (opener),                      SELECT stock -> old
    //   rival:                                UPDATE stock, COMMIT
    // Or the opener took a lock, and the rival's same statement missed a commit while it waited.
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
    // Prefer writes to the tables of the read. That a write to another table reaches it, through a
    // trigger or a cascade, is only a guess.
    let tables = &timeline[read].statement.tables;
    let is_direct =
        |edge: &Dependency| timeline[edge.to].statement.target.iter().any(|it| tables.contains(it));
    if own.iter().any(is_direct) {
        own.retain(is_direct);
    }

    // If the opener itself has missed nothing, another read of its transaction may have.
    if own.is_empty() {
        misses.filter(|edge| timeline.share_transaction(read, edge.from)).collect()
    } else {
        own
    }
}

/// Closes the cycle of a victim that failed on a constraint. If the constraint is checked at the
/// commit, no step has seen the rival's write, so the graph has no edge. This one is only inferred,
/// and `Unlikely` ranks it below an otherwise equal edge of the graph.
///
/// ```text
/// victim: SELECT -> no row,                INSERT, COMMIT -> duplicate key
/// rival:                    INSERT, COMMIT
/// ```
fn failure_edge(run: FailedRun<'_>, out: Dependency) -> Option<Dependency> {
    let to = run.failed_write(run.opener.filter(|step| *step == out.from)?)?;
    Some(Dependency { kind: WriteRead, from: out.to, to, overlap: Overlap::Unlikely })
}

/// Whether `back` returns from the rival to the victim, and `out` is the right edge to start with.
fn is_closed(timeline: &Timeline<'_>, cycle @ Cycle { out, back }: Cycle) -> bool {
    let [victim, rival, from, to] = cycle.steps().map(|step| timeline.actor(step));
    let is_in_order = timeline.time(out.from) < timeline.time(back.to);
    (from, to) == (rival, victim)
        && match out.kind {
            // A worker's read that precedes the first statement of a job is no part of that job.
            ReadWrite => !(is_in_order && cycle.is_through_queue(timeline)),
            // A cycle can start at either edge. Start at a stale read if there is one, and
            // otherwise at the victim's earlier step.
            _ => is_in_order && back.kind != ReadWrite,
        }
}

fn back_edge(
    timeline: &Timeline<'_>,
    Cycle { out, back }: Cycle,
    harmful: &BTreeSet<StepIndex>,
) -> BackEdge {
    let has_failed = timeline[back.to].is_turned_down() || timeline.has_failed(back.to);
    let is_rejected = back.kind == WriteRead && !timeline[back.to].is_read() && has_failed;
    let collides = timeline.time(out.from) < timeline.time(back.to)
        && (back.kind == WriteWrite || is_rejected);
    match back.kind {
        _ if collides && out.to == back.from => BackEdge::SameRow,
        _ if collides && (is_rejected || harmful.contains(&back.to)) => BackEdge::Collision,
        ReadWrite => BackEdge::MissedWrite,
        _ => BackEdge::Other,
    }
}
