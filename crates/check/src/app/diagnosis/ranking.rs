//! Chooses the cycle of dependencies that explains a harm. The shortest cycle has two edges.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use crate::app::{
    diagnosis::{
        difference_order,
        failed_run::{self, FailedRun},
    },
    judge::{
        comparison::record_diff::DiffKind,
        graph::{
            Dependency,
            DependencyKind::{ReadWrite, WriteRead, WriteWrite},
        },
        impact::Impact,
        timeline::{Time, Timeline},
    },
    model::{
        ids::{Role, Slot},
        overlap::{Access, Overlap, overlap},
        statement::{reply::Reply, sql_facts::Kind},
        step::{Step, StepIndex},
        word_lists,
    },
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

/// The fields count in this order. Users have accepted findings by the greatest cycle, so a new
/// criterion belongs in [`Preference`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// A cause comes before its effect.
    precedes_harm: bool,
    relevance: Relevance,
    /// Whether the victim would have done no harm if it had run second, or checked its write.
    is_decisive: bool,
    form: Form,
    certainty: usize,
    /// Among equals: the paused actor, its latest steps, and the first write that it has missed.
    position: (bool, [Time; 2], Reverse<Time>),
}

/// The cycle with the greatest one explains the harm. It refines [`Rank`], and its fields count in
/// this order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Preference {
    precedes_harm: bool,
    /// False if the victim acts alike without concurrency.
    has_consequence: bool,
    has_evidence: bool,
    is_direct: bool,
    avoids_bookkeeping: bool,
    touches_harm: bool,
    stays_in_table: bool,
    /// A write that changed no row has told the victim of the conflict, and it did harm after that.
    is_unchecked: bool,
    /// The victim has stored the very value that it had read.
    stores_read: bool,
    /// A total that is computed again replaces the equal value of the row.
    stores_total: bool,
    /// False if the victim had already departed from its serial run.
    precedes_departure: bool,
    is_decisive: bool,
    form: Form,
    /// The read is of the table in which the victim first departs from its serial run. Its further
    /// writes only follow from that.
    decides_first_write: bool,
    /// A read after the write that the rival has missed did not lead to it.
    reads_first: bool,
    /// Both make the same check and the same write.
    is_symmetric: bool,
    is_damaging: bool,
    certainty: usize,
    /// A read of the row itself shows more than a total, and can be locked.
    reads_row: bool,
    /// The writes after the first one often only log it.
    position: (bool, Time, Reverse<Time>, Reverse<Time>),
}

/// The cycles with the greatest one are those *through the harm*. Users have accepted findings by
/// the statements of any of them, so a change here must not shrink that set.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Relevance {
    /// Whether the dependency has changed what an actor saw or left.
    has_evidence: bool,
    is_direct: bool,
    touches_harm: bool,
}

/// How plainly a cycle shows a mistake.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Form {
    /// No read is stale.
    Writes,
    StaleRead,
    /// Each has missed a write of the other.
    WriteSkew,
    /// A stale read leads to a harmful write, a rejected one, or a job.
    StaleDecision,
    /// The victim runs into the very write that it has missed.
    SameWrite,
    /// It needs no serial run as evidence: a committed row is missing, or a cached value is old.
    SelfEvident,
}

/// The cycle that explains the harm, and then the others through the harm.
pub(super) fn cycles(run: FailedRun<'_>) -> Vec<Cycle> {
    let FailedRun { timeline, graph, .. } = run;
    let harmful: BTreeSet<StepIndex> =
        timeline.all().filter(|step| run.is_harmful(*step)).collect();
    let mut edges = graph.edges.clone();
    edges.retain(|edge| edge.overlap >= Overlap::Possible);
    edges.sort_by_key(|edge| {
        let is_harmful = harmful.contains(&edge.from) || harmful.contains(&edge.to);
        Reverse((graph.has_evidence(edge), is_harmful, edge.overlap))
    });
    edges.truncate(EDGES_MAX);

    let ranker = Ranker::new(run, harmful, &edges);
    let mut ranked = Vec::new();
    let mut preferred = None;
    for &out in &edges {
        let actors = [out.to, out.from].map(|step| timeline.actor(step));
        let backs = edges
            .iter()
            .filter(|back| [back.from, back.to].map(|step| timeline.actor(step)) == actors);
        // If the missed write also turned a later write of the victim down, that is the shorter story.
        let rejection = backs.clone().find(|back| {
            (out.kind, back.from, back.overlap) == (ReadWrite, out.to, Overlap::Certain)
                && timeline[back.to].is_turned_down()
        });
        let is_direct = ranker.is_direct(out);
        for &back in backs {
            let shown =
                Cycle { out, back: *rejection.filter(|_| back.from != out.to).unwrap_or(&back) };
            let Some(rank) = ranker.rank(Cycle { out, back }, is_direct) else { continue };
            ranked.push((rank, shown));
            let preference = ranker.preference(rank, Cycle { out, back });
            if preferred.as_ref().is_none_or(|(best, _)| preference >= *best) {
                let is_routine = ranker.routine.contains(&shown.back.to);
                preferred =
                    Some((preference, if is_routine { Cycle { out, back } } else { shown }));
            }
        }
    }
    let greatest = ranked.iter().max_by_key(|(rank, _)| rank).map(|(_, cycle)| *cycle);
    let best = preferred
        .map(|(_, cycle)| through_overwrite(cycle, &edges, timeline))
        .into_iter()
        .chain(greatest)
        .map(|Cycle { out, back }| {
            // Of two stale reads, the one that a write follows shows the mistake.
            let is_acted_on = |read| timeline.after(read).any(|later| timeline[later].has_effect());
            let is_reversed = back.kind == ReadWrite
                && timeline[out.from].is_read()
                && !is_acted_on(out.from)
                && is_acted_on(back.from);
            if is_reversed { Cycle { out: back, back: out } } else { Cycle { out, back } }
        });
    best.chain(through_harm(ranked)).collect()
}

/// If the victim goes on to write the very row that it has missed, a fix belongs at that write.
fn through_overwrite(cycle: Cycle, edges: &[Dependency], timeline: &Timeline<'_>) -> Cycle {
    let Cycle { out, back } = cycle;
    let key = &timeline[out.to].statement.clauses.equal_values;
    let upserts_row = |write: StepIndex| {
        let statement = &timeline[write].statement;
        statement.is_insert()
            && !key.is_empty()
            && key.iter().all(|value| statement.clauses.values.contains(value))
    };
    let overwrite = edges.iter().find(|edge| {
        (edge.kind, edge.from) == (WriteWrite, out.to)
            && (edge.overlap == Overlap::Certain || upserts_row(edge.to))
            && timeline.after(out.from).any(|later| later == edge.to)
    });
    let is_detour = out.kind == ReadWrite
        && back.kind != WriteRead
        && back.from != out.to
        && timeline[back.to].statement.kind != Kind::Redis
        && !inserts_sought_row(&timeline[out.to], &timeline[out.from]);
    Cycle { out, back: *overwrite.filter(|_| is_detour).unwrap_or(&back) }
}

/// Of the stale reads before one write, only the last counts. An accepted entry for an earlier one
/// must not hide it.
fn through_harm(mut ranked: Vec<(Rank, Cycle)>) -> Vec<Cycle> {
    let relevance = ranked.iter().map(|(rank, _)| rank.relevance).max();
    ranked.retain(|(rank, _)| Some(rank.relevance) == relevance);
    ranked.sort_by_key(|(rank, cycle)| (rank.form, cycle.out.overlap, rank.position));
    let stale = ranked.iter().filter(|(rank, _)| rank.form > Form::Writes);
    let decided: BTreeSet<StepIndex> = stale.map(|(_, cycle)| cycle.back.to).collect();
    let mut last = BTreeMap::new();
    for (rank, cycle) in ranked {
        if rank.form > Form::Writes || !decided.contains(&cycle.back.to) {
            let [_, rest @ ..] = cycle.steps();
            last.insert(rest, cycle);
        }
    }
    last.into_values().collect()
}

/// Whether a read found nothing, and `write` inserts into its main table, and not into a joined one.
fn inserts_sought_row(write: &Step, read: &Step) -> bool {
    matches!(read.reply, Reply::Rows { count: 0, .. })
        && write.statement.is_insert()
        && write.statement.target == read.statement.main_table
}

struct Ranker<'a> {
    run: FailedRun<'a>,
    harmful: BTreeSet<StepIndex>,
    /// Of each operation, the first write that it does not make when it comes second.
    departures: Vec<StepIndex>,
    /// The reads that have supplied a wrong value.
    sources: BTreeSet<StepIndex>,
    /// The operations whose writes do not depend on what they have missed.
    blind: BTreeSet<Role>,
    /// The writes that are turned down without concurrency too.
    routine: BTreeSet<StepIndex>,
    /// The write that left the gravest wrong row, unless that is one too many.
    damaging: Vec<StepIndex>,
    /// The reads that have missed the insert of the row that they looked for.
    lacking_row: BTreeSet<StepIndex>,
    /// When there was a row or a call too many.
    harmed_at: Time,
}

impl<'a> Ranker<'a> {
    fn new(run: FailedRun<'a>, harmful: BTreeSet<StepIndex>, edges: &[Dependency]) -> Self {
        let timeline = run.timeline;
        let gravest = run.harm.differences.iter().min_by_key(|diff| Impact::of(diff));
        let extra = gravest.filter(|diff| matches!(diff.kind, DiffKind::Extra { .. }));
        let damage = extra.into_iter().flat_map(|diff| failed_run::damaging_writes(timeline, diff));
        let harmed_at =
            damage.filter_map(|write| timeline.visible_at(write)).max().unwrap_or(Time::MAX);
        let routine = timeline.all().filter(|step| run.is_routine_refusal(*step)).collect();
        let misses = edges.iter().filter(|edge| {
            edge.kind == ReadWrite && inserts_sought_row(&timeline[edge.to], &timeline[edge.from])
        });
        let lacking_row = misses.map(|edge| edge.from).collect();
        let wrong_row = difference_order::gravest_first(run, &[])
            .into_iter()
            .next()
            .filter(|diff| !matches!(diff.kind, DiffKind::Extra { .. }));
        let damaging =
            wrong_row.map(|diff| failed_run::damaging_writes(timeline, &diff)).unwrap_or_default();
        let is_blind = |role: &Role| !run.has_right_data() && run.writes_blindly(*role);
        let blind = Role::OPERATIONS.into_iter().filter(is_blind).collect();
        let sources = timeline.all().filter(|read| run.cell_from(*read).is_some()).collect();
        let departs =
            |write: &StepIndex| timeline.is_lasting_work(*write) && run.is_skipped_serially(*write);
        let departures = Slot::OPERATIONS
            .into_iter()
            .filter_map(|slot| timeline.of(slot).find(departs))
            .collect();
        Self { run, harmful, departures, sources, blind, routine, damaging, lacking_row, harmed_at }
    }

    fn preference(&self, rank: Rank, Cycle { out, back }: Cycle) -> Preference {
        let timeline = self.run.timeline;
        let [read, missed, earlier, last] = Cycle { out, back }.steps().map(|step| &timeline[step]);
        let is_routine =
            self.routine.contains(&back.to) || self.is_bookkeeping(read) && read.is_turned_down();
        // Without `FROM`, the name of a table is only an alias.
        let is_alias = !read.statement.tables.is_empty() && !read.statement.facts.mentions("from");
        let is_unused = read.is_read() && (is_alias || self.blind.contains(&read.role()));
        // A violated unique key is explained by a write to its own table, and explains no earlier harm.
        let is_detour = self.lacking_row.contains(&out.from) && !inserts_sought_row(missed, read)
            || last.reply.is_error()
                && (last.statement.target != earlier.statement.target
                    || timeline.time(back.to) > self.harmed_at);
        let is_unchecked = last.is_void_write()
            && timeline.after(back.to).any(|later| self.harmful.contains(&later));
        let stores_read = back.kind == WriteWrite
            && self.sources.contains(&out.from)
            && self.damaging.contains(&back.to)
            && timeline.time(out.from) < timeline.time(back.to);
        let departure =
            self.departures.iter().copied().find(|write| timeline.actor(*write) == read.slot);
        let precedes_departure =
            departure.is_none_or(|write| timeline.time(out.from) <= timeline.time(write));
        let decides_first_write = departure
            .is_some_and(|write| timeline[write].statement.target == missed.statement.target);
        // It needs no serial twin as evidence: the second operation may find the row in another way.
        let is_duplicate =
            precedes_departure && decides_first_write && inserts_sought_row(missed, read);
        let reads_row = read.statement.facts.aggregates.is_empty();
        let (is_paused, [read_at, written_at], missed_at) = rank.position;
        Preference {
            precedes_harm: rank.precedes_harm,
            has_consequence: !is_routine && !is_unused,
            has_evidence: rank.relevance.has_evidence || is_duplicate,
            is_direct: rank.relevance.is_direct,
            avoids_bookkeeping: !self.is_bookkeeping(missed) && !self.is_bookkeeping(last),
            touches_harm: rank.relevance.touches_harm
                || is_unchecked
                || stores_read
                || is_duplicate,
            stays_in_table: !is_detour,
            is_unchecked,
            stores_read,
            stores_total: stores_read && !reads_row,
            precedes_departure,
            is_decisive: rank.is_decisive,
            form: rank.form,
            decides_first_write,
            reads_first: timeline.time(out.from) < timeline.time(back.to),
            is_symmetric: rank.form == Form::WriteSkew
                && missed.statement.label() == last.statement.label()
                && read.statement.label() == earlier.statement.label()
                && timeline.twin(out.from) == Some(back.from),
            is_damaging: self.damaging.contains(&back.to) || last.is_turned_down(),
            certainty: rank.certainty,
            reads_row,
            position: (is_paused, read_at, Reverse(written_at), missed_at),
        }
    }

    /// Whether a step writes a log entry, or inserts a row that is often there already.
    fn is_bookkeeping(&self, step: &Step) -> bool {
        let mut routine = self.routine.iter().map(|other| &self.run.timeline[*other].statement);
        failed_run::writes_log_entry(step)
            || step.statement.is_insert()
                && routine.any(|other| other.is_insert() && other.target == step.statement.target)
    }

    /// `None` if nothing supports the cycle.
    fn rank(&self, cycle: Cycle, is_direct: bool) -> Option<Rank> {
        let Cycle { out, back } = cycle;
        let FailedRun { timeline, graph, .. } = self.run;
        let form = self.form(cycle)?;
        let ends_in_harm = self.harmful.contains(&back.to);
        let is_unchecked = timeline[back.to].is_void_write() && self.commits_harm_after(back.to);
        let is_harmful =
            is_unchecked || cycle.steps().iter().any(|step| self.harmful.contains(step));
        let [is_out_certain, is_back_certain] =
            [out, back].map(|edge| edge.overlap == Overlap::Certain);
        let is_certain = is_out_certain && is_back_certain;
        let first = &timeline[out.from];
        let has_evidence = match out.kind {
            // No serial run says what a worker should have read.
            ReadWrite if first.slot.is_worker() && (is_out_certain || first.reply.is_empty()) => {
                true
            }
            ReadWrite => graph.has_evidence(&out) || form == Form::SelfEvident,
            _ => graph.has_evidence(&back) || is_certain && ends_in_harm,
        };
        let is_supported = is_certain || graph.has_evidence(&out) && back.kind != WriteWrite;
        let is_mirrored = timeline[out.to].statement.label() == timeline[back.to].statement.label();
        let signs =
            [ends_in_harm, graph.has_evidence(&back), is_out_certain, is_back_certain, is_mirrored];
        let is_paused = timeline.paused().is_some_and(|step| timeline.actor(step) == first.slot);
        (has_evidence || is_harmful || is_certain).then(|| Rank {
            precedes_harm: timeline.time(out.from) <= self.harmed_at,
            relevance: Relevance {
                has_evidence,
                is_direct,
                touches_harm: is_harmful && is_supported,
            },
            is_decisive: is_unchecked || ends_in_harm && graph.lacks_serial_twin(back.to),
            form,
            certainty: signs.into_iter().filter(|sign| *sign).count(),
            position: (
                is_paused,
                [out.from, back.to].map(|step| timeline.time(step)),
                Reverse(timeline.time(out.to)),
            ),
        })
    }

    /// `None` for a cycle that is better read from its other edge.
    fn form(&self, cycle: Cycle) -> Option<Form> {
        let Cycle { out, back } = cycle;
        let FailedRun { timeline, graph, .. } = self.run;
        let is_in_order = timeline.time(out.from) < timeline.time(back.to);
        let is_rejected = back.kind == WriteRead && timeline[back.to].is_turned_down();
        let collides = is_in_order && (back.kind == WriteWrite || is_rejected);
        if out.kind != ReadWrite {
            return (is_in_order && back.kind != ReadWrite).then_some(Form::Writes);
        }
        Some(if graph.is_after_commit(&out) {
            if timeline[out.from].reply.is_empty() { Form::SelfEvident } else { Form::SameWrite }
        } else if collides && out.to == back.from {
            Form::SameWrite
        } else if collides && (is_rejected || self.harmful.contains(&back.to)) {
            if cycle.is_through_cache(timeline) { Form::SelfEvident } else { Form::StaleDecision }
        } else if cycle.is_through_queue(timeline) {
            (!is_in_order).then_some(Form::StaleDecision)?
        } else if back.kind == ReadWrite {
            Form::WriteSkew
        } else {
            Form::StaleRead
        })
    }

    /// False if the missed write is in a log while the harm is elsewhere, or if the reader had
    /// replaced the value itself before that write.
    fn is_direct(&self, out: Dependency) -> bool {
        let FailedRun { timeline, harm, conflict_tables, .. } = self.run;
        let missed = &timeline[out.to];
        let looks_like_log = |name: &String| word_lists::LOGS.has_word_of(name);
        let mut harmed = harm.differences.iter().map(|diff| &diff.name).chain(conflict_tables);
        let is_aside =
            missed.statement.target.iter().any(looks_like_log) && !harmed.all(looks_like_log);
        let replaces = |own: StepIndex| {
            overlap(Access::Write(&timeline[own]), Access::Write(missed)) == Overlap::Certain
                && timeline.is_lasting(own)
                && timeline.visible_at(own) < Some(timeline.time(out.to))
        };
        !(is_aside || out.kind == ReadWrite && timeline.after(out.from).any(replaces))
    }

    fn commits_harm_after(&self, step: StepIndex) -> bool {
        let timeline = self.run.timeline;
        let mut later = timeline.after(step).filter(|later| self.harmful.contains(later));
        later.any(|write| timeline.share_transaction(step, write) && timeline.is_lasting(write))
    }
}
