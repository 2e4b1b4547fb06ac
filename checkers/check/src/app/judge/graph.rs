//! The dependencies between the steps of different actors. A run whose graph has no cycle is
//! equivalent to a serial one (Adya, "Weak Consistency", 1999).
//!
//! A cycle fails no run. It explains a harm, or shows that a wrong value could have gone unnoticed.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::app::{
    judge::{
        baseline::Baseline,
        outcome::Run,
        timeline::{Time, Timeline},
    },
    model::{
        ids::{Role, Slot},
        overlap::{Access, Overlap, overlap},
        statement::{parsed::Statement, reply::Reply, sql_facts::Kind},
        step::{Step, StepIndex},
    },
};

/// The most steps that are connected.
const STEPS_MAX: usize = 1_500;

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
    pub overlap: Overlap,
}

/// How the reply to a step compares with the reply to the same step in a serial run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SerialReply {
    Same,
    Different,
    /// The step is a worker's, the serial run lacks it, or too little of the reply was recorded.
    Unknown,
}

/// What the serial runs say about a step.
#[derive(Clone, Copy)]
struct Node {
    /// Compared with its operation running second. A difference suggests a missed write.
    as_second: SerialReply,
    /// Compared with its operation running first. A difference suggests that it saw a write.
    as_first: SerialReply,
    /// Whether its whole reply is that of its operation running first, and not second.
    has_old_reply: bool,
    /// When its write became visible, if it lasts.
    visible_at: Option<Time>,
}

impl Node {
    fn new(timeline: &Timeline<'_>, index: StepIndex, baseline: &Baseline<'_>) -> Self {
        let step = &timeline[index];
        // Deleting a key that is missing still invalidates it.
        let invalidates = step.statement.may_delete_key() && !step.statement.is_script();
        let writes = step.has_effect() || invalidates;
        let [first, second] = [step.role(), step.role().other()]
            .map(|role| serial_reply(timeline, index, baseline, role));
        let as_second = compare_reply(step, second, false);
        let as_first = compare_reply(step, first, true);
        let has_old_start = as_second == SerialReply::Different && as_first == SerialReply::Same;
        let has_old_rows = first == Some(&step.reply) && second.is_some() && second != first;
        Self {
            as_second,
            as_first,
            has_old_reply: has_old_start || has_old_rows,
            visible_at: writes.then(|| timeline.visible_at(index)).flatten(),
        }
    }
}

pub(crate) struct Graph<'a> {
    timeline: &'a Timeline<'a>,
    nodes: BTreeMap<StepIndex, Node>,
    pub edges: Vec<Dependency>,
}

impl<'a> Graph<'a> {
    pub(crate) fn new(timeline: &'a Timeline<'a>, baseline: &Baseline<'_>) -> Self {
        let steps = timeline
            .all()
            .filter(|index| uses_compared_data(&timeline[*index], timeline.run, baseline));
        let nodes =
            steps.take(STEPS_MAX).map(|index| (index, Node::new(timeline, index, baseline)));
        let mut graph = Self { timeline, nodes: nodes.collect(), edges: Vec::new() };

        let mut edges = Vec::new();
        for (&write, _) in graph.nodes.iter().filter(|(_, node)| node.visible_at.is_some()) {
            let is_rivals = |other: &&StepIndex| timeline[**other].slot != timeline[write].slot;
            for &other in graph.nodes.keys().filter(is_rivals) {
                edges.extend(graph.read_edge(other, write));
                edges.extend(graph.write_edge(write, other));
            }
        }
        edges.extend(graph.nodes.keys().filter_map(|&step| graph.job_edge(step)));

        graph.edges = edges;
        graph
    }

    /// The dependency between a step that reads or checks, and another actor's write.
    ///
    /// ```text
    /// A: SELECT stock -> 1 (read-write),                  SELECT stock -> 0 (write-read)
    /// B:                                 UPDATE stock = 0
    /// ```
    fn read_edge(&self, read: StepIndex, write: StepIndex) -> Option<Dependency> {
        let timeline = self.timeline;
        let [reader, writer] = [read, write].map(|index| &timeline[index]);
        let checks = reader.is_read() || reader.is_turned_down() || reader.has_hidden_check();
        let is_filtered_write = reader.statement.kind == Kind::Write
            && !reader.statement.is_insert()
            && !reader.statement.tables.is_empty();
        // An `UPDATE` or a `DELETE` misses a row that appears later.
        let may_miss_row = is_filtered_write && writer.statement.is_insert();
        let overlap = if checks || may_miss_row {
            overlap(Access::Read(reader), Access::Write(writer))
        } else {
            Overlap::None
        };
        if overlap == Overlap::None {
            return None;
        }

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

        let node = self.nodes[&read];
        // If the read gets the same reply after the whole other operation, the missed write does
        // not matter. That says nothing about a worker's write, which may come later.
        let is_irrelevant = node.as_second == SerialReply::Same && writer.slot.is_operation();
        // Neither the text of the two writes nor a reply shows that they share a row.
        let is_guess =
            overlap < Overlap::Certain && node.as_second != SerialReply::Different && !checks;
        (!is_irrelevant && !is_guess && !reader.reply.is_error()).then_some(Dependency {
            kind: DependencyKind::ReadWrite,
            from: read,
            to: write,
            overlap,
        })
    }

    /// Whether a read has missed a committed write, because its transaction or its wait for a lock
    /// began before that commit.
    ///
    /// ```text
    /// A: BEGIN, SELECT users,                          SELECT stock -> 1
    /// B:                      UPDATE stock = 0, COMMIT
    /// ```
    fn is_snapshot_read(&self, read: StepIndex, write: StepIndex, overlap: Overlap) -> bool {
        let timeline = self.timeline;
        let Node { as_second, has_old_reply, .. } = self.nodes[&read];
        let reader = &timeline[read];
        let is_insert = timeline[write].statement.is_insert();

        // One kind of evidence: the read finds nothing, although the new row meets its conditions.
        // With a further filter, such as a range, the row may rightly be absent.
        //   A: BEGIN, SELECT …,                     SELECT users WHERE name = 'ann' -> no row
        //   B:                  INSERT ann, COMMIT
        let has_other_filter = reader.statement.clauses.has_other_filter;
        let seeks_new_row = is_insert && overlap == Overlap::Certain && !has_other_filter;
        let has_updated_nothing = reader.is_void_write() && !reader.statement.is_insert();
        let has_found_nothing =
            matches!(reader.reply, Reply::Rows { count: 0, .. }) || has_updated_nothing;
        let lacks_row = seeks_new_row && has_found_nothing;
        // The other kind: the read gets the reply that it gets when it runs first. The replies are
        // the evidence here, so a filter that Locklab cannot evaluate is assumed to cover the row.
        let may_cover_row = overlap >= Overlap::Possible || has_other_filter;
        let has_old_value = reader.is_read() && has_old_reply && may_cover_row;

        // Either kind also needs a cause: a wait, or an older snapshot. A locking read sees the
        // latest version of a row, but not a row that was inserted while it waited.
        let began_earlier = || {
            let is_early = |earlier: StepIndex| {
                timeline.share_transaction(earlier, read)
                    && (timeline.has_waited(earlier)
                        || Some(timeline.time(earlier)) < self.nodes[&write].visible_at)
            };
            let has_waited_for_insert = timeline.has_waited(read) && is_insert;
            let has_older_snapshot =
                !reader.statement.is_locking() && timeline.before(read).any(is_early);
            has_waited_for_insert || has_older_snapshot
        };

        // `INSERT … WHERE NOT EXISTS` checks before it waits for a lock.
        let has_checked_before_wait = reader.has_hidden_check()
            && timeline.has_waited(read)
            && as_second == SerialReply::Different;
        has_checked_before_wait || (lacks_row || has_old_value) && began_earlier()
    }

    /// The dependency between two lasting writes of one row or key.
    fn write_edge(&self, earlier: StepIndex, later: StepIndex) -> Option<Dependency> {
        let timeline = self.timeline;
        let is_lasting = self.nodes[&later].visible_at.is_some();
        if !is_lasting || timeline.time(earlier) >= timeline.time(later) {
            return None;
        }
        let overlap = overlap(Access::Write(&timeline[earlier]), Access::Write(&timeline[later]));
        (overlap != Overlap::None).then_some(Dependency {
            kind: DependencyKind::WriteWrite,
            from: earlier,
            to: later,
            overlap,
        })
    }

    /// The first SQL statement of a job depends on the Redis command that enqueued it. Queues move
    /// a job between keys, so only the order of the steps connects the two.
    ///
    /// ```text
    /// A:      LPUSH jobs (from)
    /// worker:                   BRPOP jobs, SELECT orders (to)
    /// ```
    fn job_edge(&self, first: StepIndex) -> Option<Dependency> {
        let timeline = self.timeline;
        let is_work = |step: &Step| {
            let is_sql = matches!(step.statement.kind, Kind::Read | Kind::Write);
            step.slot.is_worker() && !step.is_poll && is_sql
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
    pub(crate) fn has_evidence(&self, edge: &Dependency) -> bool {
        match edge.kind {
            DependencyKind::ReadWrite => {
                self.nodes[&edge.from].as_second == SerialReply::Different
                    || self.is_after_commit(edge)
            }
            DependencyKind::WriteRead => self.nodes[&edge.to].as_first == SerialReply::Different,
            DependencyKind::WriteWrite => false,
        }
    }

    /// Whether the run has more steps than were connected, so that any step may be part of a cycle.
    pub(super) fn is_partial(&self) -> bool {
        self.nodes.len() == STEPS_MAX
    }

    /// Of the edges that can pass a value on, those from which a path leads back to their first actor.
    pub(super) fn cyclic_edges(&self) -> impl Iterator<Item = &Dependency> {
        // A lock or a guarded write that is turned down returns no value, and neither does a
        // missing row. An insert that writes nothing still counts: the rival's values stay in place
        // of its own.
        let edges = self.edges.iter().filter(|edge| {
            let [from, to] = [edge.from, edge.to].map(|step| &self.timeline[step]);
            match edge.kind {
                DependencyKind::ReadWrite => !from.is_turned_down(),
                DependencyKind::WriteRead => to.statement.is_insert() || !to.reply.is_empty(),
                DependencyKind::WriteWrite => true,
            }
        });

        // Which actor reaches which (Warshall's algorithm).
        let slots =
            |edge: &Dependency| (self.timeline[edge.from].slot, self.timeline[edge.to].slot);
        let mut paths: BTreeSet<(Slot, Slot)> = edges.clone().map(slots).collect();
        for via in Slot::ALL {
            let targets = || paths.iter().filter(|(from, _)| *from == via);
            let sources = paths.iter().filter(|(_, to)| *to == via);
            let longer: Vec<_> =
                sources.flat_map(|(from, _)| targets().map(|(_, to)| (*from, *to))).collect();
            paths.extend(longer);
        }

        edges.filter(move |edge| {
            let (from, to) = slots(edge);
            paths.contains(&(to, from))
        })
    }

    /// Whether a reader had replaced the value itself before the write that it has missed. Its read
    /// was then not stale.
    ///
    /// ```text
    /// A: SELECT stock, UPDATE stock, COMMIT
    /// B:                                    UPDATE stock
    /// ```
    pub(crate) fn is_superseded(&self, edge: &Dependency) -> bool {
        let timeline = self.timeline;
        let replaces = |own: StepIndex| {
            let is_earlier = self
                .nodes
                .get(&own)
                .and_then(|node| node.visible_at)
                .is_some_and(|at| at < timeline.time(edge.to));
            is_earlier
                && overlap(Access::Write(&timeline[own]), Access::Write(&timeline[edge.to]))
                    == Overlap::Certain
        };
        edge.kind == DependencyKind::ReadWrite && timeline.after(edge.from).any(replaces)
    }

    /// Whether a read has missed a write that was committed before the read returned.
    pub(crate) fn is_after_commit(&self, edge: &Dependency) -> bool {
        edge.kind == DependencyKind::ReadWrite
            && self.nodes[&edge.to].visible_at < Some(self.timeline.time(edge.from))
    }
}

/// Whether a step reads or writes what the judge compares.
fn uses_compared_data(step: &Step, run: &Run, baseline: &Baseline<'_>) -> bool {
    let Statement { kind, tables, .. } = &step.statement;
    let is_ignored =
        !tables.is_empty() && tables.iter().all(|table| baseline.observer.ignored.has_word(table));
    let uses_data = matches!(kind, Kind::Read | Kind::Write | Kind::Redis | Kind::Call);
    uses_data && !is_ignored && !is_queue_bookkeeping(step, run, baseline)
}

/// A queue's library polls, and moves jobs between its keys in pipelines. The order of those steps
/// decides nothing, unless they also write a key that is compared. Case: `bullmq-fixed`.
fn is_queue_bookkeeping(step: &Step, run: &Run, baseline: &Baseline<'_>) -> bool {
    let is_compared = |key| run.outcome.keys.contains_key(&key) && baseline.has_fixed_name(&key);
    let is_worker_pipeline = step.slot.is_worker() && step.statement.commands.len() > 1;
    let moves_job = is_worker_pipeline && !step.written_keys().any(is_compared);
    step.statement.kind == Kind::Redis && (step.is_poll || moves_job)
}

/// The reply to a step in the serial run that starts with `first`.
fn serial_reply<'a>(
    timeline: &Timeline<'_>,
    index: StepIndex,
    baseline: &'a Baseline<'_>,
    first: Role,
) -> Option<&'a Reply> {
    let step = &timeline[index];
    let label = step.statement.label();
    if !step.slot.is_operation() {
        return None;
    }
    let same = baseline
        .starting_with(first)
        .steps_of(step.role())
        .filter(|other| other.statement.label() == label)
        .nth(timeline.occurrence(index));
    same.map(|it| &it.reply)
}

/// Compares a step's reply with the one in a serial run. `is_first`: its operation starts that run.
fn compare_reply(step: &Step, serial: Option<&Reply>, is_first: bool) -> SerialReply {
    let Some(serial) = serial else { return SerialReply::Unknown };
    if !serial.begins_like(&step.reply) {
        return SerialReply::Different;
    }
    // The rest of a long value, or of many rows, may differ unseen.
    let is_whole = match &step.reply {
        Reply::Rows { first, count, .. } => {
            *count <= 1 && !first.iter().any(|value| value.contains('…'))
        }
        _ => step.statement.kind == Kind::Redis,
    };
    // `Same` in `Node::as_second` removes an edge, so it needs the whole reply. In
    // `Node::as_first`, it only supports other evidence, so the recorded part is enough.
    if is_whole || is_first { SerialReply::Same } else { SerialReply::Unknown }
}
