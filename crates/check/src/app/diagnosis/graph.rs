//! The dependencies between the steps of different actors, and the cycle among them that explains
//! a harm.
//!
//! A run is equivalent to a serial one unless each of two actors depends on the other (Adya, "Weak
//! Consistency", 1999). So the shortest cycle has two edges, one in each direction.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use serde::Serialize;

use crate::app::{
    diagnosis::{
        harmed::Harmed,
        overlap::{self, Overlap},
        timeline::{Time, Timeline},
    },
    judge::{baseline::Baseline, gravity},
    model::{
        ids::Role,
        statement::{parsed::Statement, reply::Reply, sql_facts::Kind},
        step::{Step, StepIndex},
    },
};

/// The most steps that are connected, and the most edges that are combined into cycles.
const STEPS_MAX: usize = 1_500;
const EDGES_MAX: usize = 1_500;
/// The rank of a cycle that needs no serial run as evidence.
const SHAPE_MAX: u8 = 8;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum DependencyKind {
    /// The first step did not see what the second one wrote.
    ReadWrite,
    /// The second step saw what the first one wrote.
    WriteRead,
    /// The second step replaced what the first one wrote.
    WriteWrite,
}

/// In an equivalent serial order, the actor of `from` would come before the actor of `to`.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Dependency {
    pub kind: DependencyKind,
    pub from: StepIndex,
    pub to: StepIndex,
    pub(super) overlap: Overlap,
}

/// `out` leads from the victim to its rival, and `back` returns to the victim.
#[derive(Debug, Clone, Copy)]
pub(super) struct Cycle {
    pub out: Dependency,
    pub back: Dependency,
}

/// What the serial runs and the harm say about a step.
#[derive(Clone, Copy, Default)]
struct Node {
    /// Whether its reply differs from the one that its operation gets when it runs second, and
    /// when it runs first. `None` if that is unknown.
    is_stale: Option<bool>,
    is_changed: Option<bool>,
    /// When its write became visible, if it lasts.
    visible_at: Option<Time>,
    is_harmful: bool,
    /// Whether it is in a log or a session table, while the harm is elsewhere.
    is_bookkeeping: bool,
}

pub(super) struct Graph<'a> {
    timeline: &'a Timeline<'a>,
    nodes: BTreeMap<StepIndex, Node>,
    edges: Vec<Dependency>,
}

impl<'a> Graph<'a> {
    pub(super) fn new(
        timeline: &'a Timeline<'a>,
        harmed: &Harmed,
        baseline: &Baseline<'_>,
    ) -> Self {
        let is_compared = |step: &Step| {
            let Statement { kind, tables, .. } = &step.statement;
            // A queue's library keeps its books in Redis, in an order that decides nothing.
            let is_library = *kind == Kind::Redis
                && (step.is_poll
                    || step.slot.is_worker()
                        && step.statement.commands.len() > 1
                        && !harmed.is_written_by(step));
            *kind >= Kind::Read
                && !is_library
                && (tables.is_empty()
                    || !tables.iter().all(|table| baseline.observer.ignored.has_word(table)))
        };
        let node = |index: StepIndex| {
            let step = &timeline[index];
            // Deleting a key that is missing still invalidates it.
            let writes =
                step.has_effect() || step.statement.may_delete_key() && !step.statement.is_script();
            let node = Node {
                is_stale: differs(timeline, index, baseline, step.role().other()),
                is_changed: differs(timeline, index, baseline, step.role()),
                visible_at: writes.then(|| timeline.visible_at(index)).flatten(),
                is_harmful: harmed.is_written_by(step),
                is_bookkeeping: !harmed.is_bookkeeping()
                    && step.statement.target.as_deref().is_some_and(gravity::is_log),
            };
            (index, node)
        };
        let steps = timeline.all().filter(|index| is_compared(&timeline[*index]));
        let mut graph =
            Self { timeline, nodes: steps.take(STEPS_MAX).map(node).collect(), edges: Vec::new() };
        let mut edges = Vec::new();
        for (&write, _) in graph.nodes.iter().filter(|(_, node)| node.visible_at.is_some()) {
            let others =
                graph.nodes.keys().filter(|other| timeline[**other].slot != timeline[write].slot);
            edges.extend(
                others
                    .flat_map(|&other| {
                        [graph.read_edge(other, write), graph.write_edge(write, other)]
                    })
                    .flatten(),
            );
        }
        edges.extend(graph.nodes.keys().filter_map(|&step| graph.job_edge(step)));
        edges.sort_by_key(|edge| {
            Reverse((graph.evidence(edge), graph.touches_harm(edge), edge.overlap))
        });
        edges.truncate(EDGES_MAX);
        graph.edges = edges;
        graph
    }

    /// The dependency between a step that reads or checks, and another actor's write.
    fn read_edge(&self, read: StepIndex, write: StepIndex) -> Option<Dependency> {
        let timeline = self.timeline;
        let [reader, writer] = [read, write].map(|index| &timeline[index]);
        let is_hidden = overlap::has_hidden_check(reader);
        let checks = overlap::is_read(reader) || overlap::is_turned_down(reader) || is_hidden;
        // A write with a `WHERE` misses a row that appears later.
        let selects = reader.statement.kind == Kind::Write
            && !reader.statement.is_insert()
            && !reader.statement.tables.is_empty()
            && writer.statement.is_insert();
        let overlap =
            if checks || selects { overlap::of_read(reader, writer) } else { Overlap::None };
        if overlap == Overlap::None {
            return None;
        }
        let node = self.nodes[&read];
        let is_missed = self.nodes[&write].visible_at? > timeline.time(read)
            || self.is_snapshot_read(read, write, overlap);
        if !is_missed {
            return checks.then_some(Dependency {
                kind: DependencyKind::WriteRead,
                from: write,
                to: read,
                overlap,
            });
        }
        let is_irrelevant = node.is_stale == Some(false) && writer.slot.is_operation();
        let is_guess = overlap == Overlap::Possible && node.is_stale != Some(true) && !checks;
        (!is_irrelevant && !is_guess && !reader.reply.is_error()).then_some(Dependency {
            kind: DependencyKind::ReadWrite,
            from: read,
            to: write,
            overlap,
        })
    }

    /// Whether a read has missed a committed write, because its transaction or its wait for a lock
    /// began before that commit.
    fn is_snapshot_read(&self, read: StepIndex, write: StepIndex, overlap: Overlap) -> bool {
        let timeline = self.timeline;
        let Node { is_stale, is_changed, .. } = self.nodes[&read];
        let reader = &timeline[read];
        let is_insert = timeline[write].statement.is_insert();
        let lacks_row = is_insert
            && overlap == Overlap::Certain
            && !reader.statement.clauses.has_other_filter
            && (matches!(reader.reply, Reply::Rows { count: 0, .. })
                || reader.is_void_write() && !reader.statement.is_insert());
        let has_old_reply = is_stale == Some(true) && is_changed == Some(false);
        let began_earlier = || {
            let is_early = |earlier: StepIndex| {
                timeline.share_transaction(earlier, read)
                    && (timeline.has_waited(earlier)
                        || Some(timeline.time(earlier)) < self.nodes[&write].visible_at)
            };
            timeline.has_waited(read) && is_insert
                || !reader.statement.is_locking() && timeline.before(read).any(is_early)
        };
        let has_checked_before_wait = overlap::has_hidden_check(reader)
            && timeline.has_waited(read)
            && is_stale == Some(true);
        has_checked_before_wait
            || (lacks_row
                || has_old_reply
                    && overlap::is_read(reader)
                    && (overlap == Overlap::Certain || reader.statement.clauses.has_other_filter))
                && began_earlier()
    }

    fn write_edge(&self, earlier: StepIndex, later: StepIndex) -> Option<Dependency> {
        let timeline = self.timeline;
        self.nodes[&later].visible_at.filter(|_| timeline.time(earlier) < timeline.time(later))?;
        let overlap = overlap::of_writes(&timeline[earlier], &timeline[later]);
        (overlap != Overlap::None).then_some(Dependency {
            kind: DependencyKind::WriteWrite,
            from: earlier,
            to: later,
            overlap,
        })
    }

    /// The first statement of a job depends on the Redis command that enqueued it. Queues move a
    /// job between keys, so only the order of the steps connects the two.
    fn job_edge(&self, first: StepIndex) -> Option<Dependency> {
        let timeline = self.timeline;
        let is_work = |step: &Step| {
            step.slot.is_worker() && !step.is_poll && step.statement.kind < Kind::Redis
        };
        let is_enqueue = |step: &Step| {
            step.slot.is_operation() && step.statement.kind == Kind::Redis && step.has_effect()
        };
        let earlier = self
            .nodes
            .range(..first)
            .rev()
            .map(|(index, _)| *index)
            .filter(|_| is_work(&timeline[first]));
        let since_last_job = earlier.take_while(|index| {
            !is_work(&timeline[*index]) || timeline[*index].slot != timeline[first].slot
        });
        let enqueue = since_last_job
            .filter(|index| timeline.time(*index) < timeline.time(first))
            .find(|index| is_enqueue(&timeline[*index]))?;
        Some(Dependency {
            kind: DependencyKind::WriteRead,
            from: enqueue,
            to: first,
            overlap: Overlap::Possible,
        })
    }

    /// Whether the serial runs show that the dependency has changed what an operation saw.
    fn evidence(&self, edge: &Dependency) -> bool {
        match edge.kind {
            DependencyKind::ReadWrite => {
                self.nodes[&edge.from].is_stale == Some(true) || self.is_after_commit(edge)
            }
            DependencyKind::WriteRead => self.nodes[&edge.to].is_changed == Some(true),
            DependencyKind::WriteWrite => false,
        }
    }

    /// Whether a read has missed a write that was committed before the read returned.
    pub(super) fn is_after_commit(&self, edge: &Dependency) -> bool {
        edge.kind == DependencyKind::ReadWrite
            && self.nodes[&edge.to].visible_at < Some(self.timeline.time(edge.from))
    }

    fn touches_harm(&self, edge: &Dependency) -> bool {
        self.nodes[&edge.from].is_harmful || self.nodes[&edge.to].is_harmful
    }

    /// Whether a step found its row gone or changed, and its transaction then did harm.
    fn precedes_harm(&self, step: StepIndex) -> bool {
        let timeline = self.timeline;
        let does_harm = |later: StepIndex| {
            timeline.share_transaction(step, later)
                && self.nodes.get(&later).is_some_and(|it| it.is_harmful && it.visible_at.is_some())
        };
        timeline[step].is_void_write() && timeline.after(step).any(does_harm)
    }

    /// Whether a reader had replaced the value itself before the write that it missed.
    fn is_superseded(&self, edge: &Dependency) -> bool {
        let timeline = self.timeline;
        let replaces = |own: StepIndex| {
            timeline.is_lasting(own)
                && timeline.visible_at(own) < Some(timeline.time(edge.to))
                && overlap::of_writes(&timeline[own], &timeline[edge.to]) == Overlap::Certain
        };
        edge.kind == DependencyKind::ReadWrite && timeline.after(edge.from).any(replaces)
    }

    /// The cycle that explains the harm best.
    pub(super) fn cycle(&self) -> Option<Cycle> {
        let timeline = self.timeline;
        let slots = |edge: &Dependency| [timeline[edge.from].slot, timeline[edge.to].slot];
        let cycles = self.edges.iter().flat_map(|out| {
            let [victim, rival] = slots(out);
            self.edges
                .iter()
                .filter(move |back| slots(back) == [rival, victim])
                .map(|back| Cycle { out: *out, back: *back })
        });
        let paused = timeline.paused().map(|step| timeline[step].slot);
        let superseded = self.edges.iter().filter(|edge| self.is_superseded(edge));
        let superseded: BTreeSet<_> = superseded.map(|edge| (edge.from, edge.to)).collect();
        let scored = cycles.filter_map(|cycle| {
            let Cycle { out, back } = cycle;
            let shape = self.shape(cycle)?;
            let is_unchecked = self.precedes_harm(back.to);
            let is_harmful = self.touches_harm(&out) || self.touches_harm(&back) || is_unchecked;
            let last = self.nodes[&back.to];
            // An operation that runs second does not send this write, so a stale read decided it.
            let is_decided = last.is_harmful && last.is_stale.is_none();
            let is_certain = out.overlap.min(back.overlap) == Overlap::Certain;
            let has_evidence = match out.kind {
                // No serial run says what a worker should have read.
                DependencyKind::ReadWrite => {
                    self.evidence(&out)
                        || shape == SHAPE_MAX
                        || timeline[out.from].slot.is_worker()
                            && (out.overlap == Overlap::Certain
                                || timeline[out.from].reply.is_empty())
                }
                _ => self.evidence(&back) || is_certain && self.nodes[&back.to].is_harmful,
            };
            let is_supported = has_evidence || is_harmful || is_certain;
            let harm = (self.nodes[&back.to].is_harmful, is_harmful);
            let certainty = (self.evidence(&back), out.overlap, back.overlap);
            let is_mirrored =
                timeline[out.to].statement.label() == timeline[back.to].statement.label();
            let order = (
                Some(timeline[out.from].slot) == paused,
                timeline.time(out.from),
                timeline.time(back.to),
                Reverse(timeline.time(out.to)),
            );
            is_supported.then_some((
                (
                    has_evidence,
                    !self.nodes[&out.to].is_bookkeeping
                        && !superseded.contains(&(out.from, out.to)),
                    is_harmful
                        && (is_certain
                            || self.evidence(&out) && back.kind != DependencyKind::WriteWrite),
                    (is_unchecked, is_decided),
                    shape,
                    harm,
                    certainty,
                    is_mirrored,
                    order,
                ),
                cycle,
            ))
        });
        let (_, Cycle { out, back }) = scored.max_by_key(|(score, _)| *score)?;
        // If the missed write also turned a later write of the victim down, that is the shorter story.
        let is_turned_down = |edge: &&Dependency| {
            edge.from == out.to
                && timeline[edge.to].slot == timeline[out.from].slot
                && edge.overlap == Overlap::Certain
                && overlap::is_turned_down(&timeline[edge.to])
        };
        let is_longer = out.kind == DependencyKind::ReadWrite && back.from != out.to;
        Some(Cycle {
            out,
            back: self
                .edges
                .iter()
                .filter(|_| is_longer)
                .find(is_turned_down)
                .copied()
                .unwrap_or(back),
        })
    }

    /// Ranks the form of a cycle by how directly it shows a mistake. `None` for a cycle that is
    /// better read from its other edge.
    fn shape(&self, Cycle { out, back }: Cycle) -> Option<u8> {
        let timeline = self.timeline;
        let is_in_order = timeline.time(out.from) < timeline.time(back.to);
        let is_turned_down = overlap::is_turned_down(&timeline[back.to]);
        let is_one_write = out.to == back.from;
        let is_key = |step: StepIndex| timeline[step].statement.kind == Kind::Redis;
        let is_job = is_key(back.from) && !is_key(back.to);
        match (out.kind, back.kind) {
            (DependencyKind::ReadWrite, _) if self.is_after_commit(&out) => {
                Some(if timeline[out.from].reply.is_empty() { SHAPE_MAX } else { 6 })
            }
            (DependencyKind::ReadWrite, DependencyKind::WriteWrite) if is_in_order => {
                Some(match (is_one_write, self.nodes[&back.to].is_harmful) {
                    (false, true) if is_key(back.to) && !is_key(out.from) => SHAPE_MAX,
                    (true, _) => 7,
                    (false, true) => 5,
                    (false, false) => 3,
                })
            }
            (DependencyKind::ReadWrite, DependencyKind::WriteRead)
                if is_in_order && is_turned_down =>
            {
                Some(if is_one_write { 7 } else { 5 })
            }
            (DependencyKind::ReadWrite, DependencyKind::WriteRead) if is_job => {
                (!is_in_order).then_some(5)
            }
            (DependencyKind::ReadWrite, DependencyKind::ReadWrite) => Some(4),
            (DependencyKind::ReadWrite, _) => Some(2),
            (_, DependencyKind::ReadWrite) => None,
            (DependencyKind::WriteWrite, _) if is_in_order => {
                Some(if is_one_write { 2 } else { 1 })
            }
            _ => is_in_order.then_some(0),
        }
    }

    /// If the statements do not say which row a read has missed, the other writes to that table
    /// that it may have missed instead.
    pub(super) fn alternative_writes(&self, out: Dependency) -> impl Iterator<Item = StepIndex> {
        let writer = &self.timeline[out.to];
        let is_alternative = move |edge: &&Dependency| {
            let other = &self.timeline[edge.to];
            out.overlap == Overlap::Possible
                && edge.kind == DependencyKind::ReadWrite
                && edge.from == out.from
                && other.slot == writer.slot
                && other.statement.target == writer.statement.target
                && other.statement.label() != writer.statement.label()
        };
        self.edges.iter().filter(is_alternative).map(|edge| edge.to)
    }

    /// The victim's other reads, before `until`, that have missed the same write. Any of them may
    /// have supplied the value that it used.
    pub(super) fn stale_reads(&self, out: Dependency, until: StepIndex) -> Vec<StepIndex> {
        let timeline = self.timeline;
        let is_alike = |edge: &&Dependency| {
            edge.kind == DependencyKind::ReadWrite
                && edge.to == out.to
                && timeline[edge.from].slot == timeline[out.from].slot
                && timeline.time(edge.from) < timeline.time(until)
                && overlap::is_read(&timeline[edge.from])
                && (edge.overlap == Overlap::Certain || self.evidence(edge))
        };
        let mut reads: Vec<StepIndex> =
            self.edges.iter().filter(is_alike).map(|edge| edge.from).collect();
        reads.sort();
        reads
    }
}

/// Whether a step's reply differs from the one in the serial run that starts with `first`.
fn differs(
    timeline: &Timeline<'_>,
    index: StepIndex,
    baseline: &Baseline<'_>,
    first: Role,
) -> Option<bool> {
    let step = &timeline[index];
    let label = step.statement.label();
    let serial = step.slot.is_operation().then(|| baseline.starting_with(first))?;
    let same = serial
        .steps_of(step.role())
        .filter(|other| other.statement.label() == label)
        .nth(timeline.occurrence(index))?;
    if same.reply != step.reply {
        return Some(true);
    }
    // The rest of a long value, or of many rows, may differ unseen.
    let is_whole = match &step.reply {
        Reply::Rows { first, count, .. } => {
            *count <= 1 && !first.iter().any(|value| value.contains('…'))
        }
        _ => step.statement.kind == Kind::Redis,
    };
    (is_whole || first == step.role()).then_some(false)
}
