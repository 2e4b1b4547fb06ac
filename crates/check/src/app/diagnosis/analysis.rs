//! Explains a finding from its steps. Without a cycle of dependencies, it only shows them.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::{
        anomalies::{self, Anomaly},
        difference_order,
        explanation::Explanation,
        failed_run::{self, FailedRun},
        other_order::{self, OtherOrder},
        ranking::{self, Cycle},
    },
    judge::{
        baseline::Baseline,
        comparison::record_diff::RecordDiff,
        graph::{Dependency, Graph},
        harm::Harm,
        outcome::Run,
        timeline::Timeline,
    },
    model::{
        ids::{Role, Slot},
        statement::sql_facts::Kind,
        step::StepIndex,
        verdict::Verdict,
    },
};

/// Without an anomaly, the most steps of each actor that are shown.
const SHOWN_MAX: usize = 3;

#[derive(Clone)]
pub(crate) struct Diagnosis {
    pub anomaly: Option<Anomaly>,
    pub explanation: Option<Explanation>,
    /// The steps whose source lines matter.
    pub culprits: Vec<StepIndex>,
    /// All steps of the conflict.
    pub steps: BTreeSet<StepIndex>,
    /// The cycle that the explanation describes, if it has one.
    pub cycle: Vec<Dependency>,
    /// The steps of each cycle that could explain the harm as well.
    pub other_cycles: Vec<[StepIndex; 4]>,
    /// The steps by which users have accepted the finding while it had no explanation.
    pub former_culprits: Vec<StepIndex>,
    /// The differences of the harm, the gravest first.
    pub differences: Vec<RecordDiff>,
    pub other_order: Option<OtherOrder>,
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
    let graph = Graph::new(&timeline, baseline);
    let conflicts = run.steps.iter().filter(|step| step.reply.conflict().is_some());
    let conflict_tables = &conflicts.filter_map(|step| step.statement.target.clone()).collect();
    let serial = Role::OPERATIONS.map(|first| baseline.starting_with(first));
    let failed = FailedRun { harm, timeline: &timeline, graph: &graph, serial, conflict_tables };
    // A deadlock is a cycle of waits, and not of reads and writes.
    let has_cycles = !run.plan.pauses.is_empty() && harm.verdict != Verdict::Deadlock;
    let cycles = if has_cycles { ranking::cycles(failed) } else { Vec::new() };
    let (anomaly, explanation) = anomalies::detect(failed, cycles.first().copied()).unzip();
    let cycle = cycles.first().filter(|_| !explanation.as_ref().is_some_and(|it| it.hides_cycle));
    let (culprits, mut steps) = match &explanation {
        Some(it) => (it.culprits.clone(), it.culprits.iter().chain(&it.context).copied().collect()),
        None => unexplained(failed, baseline),
    };
    let cycle = cycle.map_or_else(Vec::new, |cycle| vec![cycle.out, cycle.back]);
    steps.extend(cycle.iter().flat_map(|edge| [edge.from, edge.to]));

    // What follows an unchecked write is only one of its consequences.
    let causes = if anomaly == Some(Anomaly::UncheckedResult) { &culprits[..1] } else { &culprits };
    let differences = difference_order::gravest_first(failed, causes);
    let other_order = other_order::of(harm, run, differences.first(), baseline);
    let shown =
        differences.first().into_iter().chain(other_order.iter().flat_map(|it| &it.difference));
    steps.extend(shown.flat_map(|difference| failed_run::damaging_writes(&timeline, difference)));

    let is_notable = |step: &StepIndex| {
        timeline[*step].reply.conflict().is_some() || timeline[*step].tampering.is_some()
    };
    steps.extend(timeline.all().filter(is_notable).take(SHOWN_MAX));
    let ends: Vec<StepIndex> = steps.iter().filter_map(|step| timeline.end_of(*step)).collect();
    let triggers = ends.iter().filter_map(|end| timeline.before(*end).next_back());
    steps.extend(triggers.filter(|step| timeline[*step].statement.is_deferred_triggers()));
    steps.extend(ends);
    let is_fallback = explanation.as_ref().is_some_and(|it| it.is_fallback);
    let former_culprits = if is_fallback { unexplained(failed, baseline).0 } else { Vec::new() };
    let other_cycles =
        cycles.iter().filter(|_| !cycle.is_empty() || is_fallback).map(Cycle::steps).collect();

    Diagnosis {
        anomaly,
        explanation,
        culprits,
        steps,
        cycle,
        other_cycles,
        former_culprits,
        differences,
        other_order,
    }
}

/// The steps around the pause, and those that use the tables that differ.
fn unexplained(
    run @ FailedRun { timeline, .. }: FailedRun<'_>,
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
        let is_related = run.has_right_data()
            || statement.tables.iter().any(|table| run.harms_table(table))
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
