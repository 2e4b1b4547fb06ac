//! Explains a finding from its steps. Without a cycle of dependencies, it only shows them.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::{
        anomalies::{self, Anomaly},
        blame, difference_order,
        explanation::{Advice, Explanation},
        failed_run::{self, FailedRun},
        other_order::{self, OtherOrder},
    },
    judge::{
        baseline::Baseline,
        comparison::record_diff::RecordDiff,
        graph::{Dependency, DependencyKind, Graph},
        harm::Harm,
        outcome::Run,
        timeline::Timeline,
        window::Window,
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

#[derive(Clone, Default)]
pub(crate) struct Diagnosis {
    pub anomaly: Option<Anomaly>,
    pub explanation: Option<Explanation>,
    /// The steps whose source lines matter.
    pub culprits: Vec<StepIndex>,
    /// All steps of the conflict.
    pub steps: BTreeSet<StepIndex>,
    /// The steps that identify it in `locklab-accepted.toml`.
    pub conflicting_steps: Vec<StepIndex>,
    /// The cycle that the explanation describes, if it has one.
    pub cycle: Vec<Dependency>,
    /// The step that opens the race window, if that was measured.
    pub opener: Option<StepIndex>,
    /// The first guess for `opener`, which the search tests by moving the pause.
    pub likely_opener: Option<StepIndex>,
    /// Every read that has missed a write.
    pub stale_reads: Vec<StepIndex>,
    /// The differences of the harm, the gravest first.
    pub differences: Vec<RecordDiff>,
    pub other_order: Option<OtherOrder>,
    /// Whether only Redis keys differ, and the runs show each of them to be a cache.
    pub is_in_cache: bool,
}

impl Diagnosis {
    pub(crate) fn advice(&self) -> Option<&Advice> {
        self.explanation.as_ref()?.advice.as_ref()
    }
}

/// A cycle, and what the detectors make of the run. An anomaly always has an explanation.
struct Detection {
    cycle: Option<blame::Cycle>,
    anomaly: Option<Anomaly>,
    explanation: Option<Explanation>,
}

impl Detection {
    fn new(run: FailedRun<'_>, cycle: Option<blame::Cycle>) -> Self {
        let (anomaly, explanation) = anomalies::detect(run, cycle).unzip();
        Self { cycle, anomaly, explanation }
    }

    /// Drops the cycle if the cause is an abort or a wait, which the cycle does not show.
    fn without_unrelated_cycle(mut self) -> Self {
        if self.explanation.as_ref().is_some_and(|it| it.hides_cycle) {
            self.cycle = None;
        }
        self
    }

    /// The detection that the report shows. Both refinements start from the original anomaly, and
    /// the explanation of [`anomalies::refine`] wins if both apply.
    fn refined(self, run: FailedRun<'_>) -> Self {
        let original = self.anomaly;
        let mut refined = detect_again_after_release(run, original).unwrap_or(self);
        if let Some((anomaly, explanation)) = anomalies::refine(run, original) {
            refined.anomaly = Some(anomaly);
            refined.explanation = Some(explanation);
        }
        refined.without_unrelated_cycle()
    }
}

/// The steps that a report shows.
struct ShownSteps {
    /// The steps that are blamed, and get source lines.
    culprits: Vec<StepIndex>,
    context: BTreeSet<StepIndex>,
}

pub(crate) fn diagnose(
    harm: &Harm,
    run: &Run,
    baseline: &Baseline<'_>,
    window: Option<&Window>,
) -> Diagnosis {
    let timeline = Timeline::new(run);
    let graph = Graph::new(&timeline, baseline);
    let conflicts = run.steps.iter().filter(|step| step.reply.conflict().is_some());
    let conflict_tables = &conflicts.filter_map(|step| step.statement.target.clone()).collect();
    let serial = Role::OPERATIONS.map(|first| baseline.starting_with(first));
    let opener =
        window.and_then(|window| Some(run.trace.iter().find(|(it, _)| it.id == window.opener)?.1));
    let failed =
        FailedRun { harm, timeline: &timeline, graph: &graph, opener, serial, conflict_tables };

    // A deadlock is a cycle of waits, and not of reads and writes.
    let may_have_cycle = !run.plan.pauses.is_empty() && harm.verdict != Verdict::Deadlock;
    let blamed_cycle = may_have_cycle.then(|| blame::cycle(failed)).flatten();
    let original = Detection::new(failed, blamed_cycle).without_unrelated_cycle();
    let likely_opener = original.cycle.map(|cycle| cycle.out.from);
    // Users store these statements in `locklab-accepted.toml`. They are taken before the
    // refinement, so that a better explanation does not invalidate an entry.
    let conflicting_steps = match (original.cycle, &original.explanation) {
        (Some(cycle), _) => cycle.steps().to_vec(),
        (_, Some(explanation)) => [opener.as_slice(), &explanation.culprits].concat(),
        (None, None) => [opener.as_slice(), &unexplained(failed, baseline).culprits].concat(),
    };

    let Detection { cycle, anomaly, mut explanation } = original.refined(failed);
    // The code may be correct, so the report gives the fix as part of its question to the user.
    if let Some(explanation) = explanation.as_mut().filter(|_| harm.ambiguity.is_some()) {
        explanation.advice = None;
        explanation.candidates.clear();
    }
    let cycle = cycle.map_or_else(Vec::new, |cycle| vec![cycle.out, cycle.back]);
    let ShownSteps { mut culprits, context: mut steps } = match &explanation {
        Some(it) => ShownSteps {
            culprits: it.culprits.clone(),
            context: it.context.iter().copied().collect(),
        },
        None => unexplained(failed, baseline),
    };

    // What follows an unchecked write is only one of its consequences.
    let causes = if anomaly == Some(Anomaly::UncheckedResult) { &culprits[..1] } else { &culprits };
    let mut differences = difference_order::gravest_first(failed, causes);
    // Differences that also occur outside the race window have another cause, so they go last.
    if let Some(Window { unaffected, .. }) = window {
        differences
            .sort_by_key(|it| it.subjects().iter().all(|subject| unaffected.contains(subject)));
    }
    let other_order = other_order::of(harm, run, differences.first(), baseline);

    if let Some(opener) = opener.filter(|step| !culprits.contains(step)) {
        culprits.insert(0, opener);
    }
    let shown =
        differences.first().into_iter().chain(other_order.iter().flat_map(|it| &it.difference));
    steps.extend(shown.flat_map(|difference| failed_run::damaging_writes(&timeline, difference)));
    steps.extend(cycle.iter().flat_map(|edge| [edge.from, edge.to]).chain(culprits.clone()));
    let effects = run.outcome.side_effects.iter();
    let repeats = effects.filter(|effect| differences.iter().any(|it| it.name == effect.name));
    steps.extend(repeats.map(|effect| effect.step).take(2 * SHOWN_MAX));
    add_errors_and_commits(&mut steps, &timeline);

    let misses = graph
        .edges
        .iter()
        .filter(|edge| edge.kind == DependencyKind::ReadWrite && !graph.is_superseded(edge));
    let stale_reads =
        misses.map(|edge| edge.from).filter(|step| timeline[*step].is_read()).collect();
    let is_in_cache = harm.verdict == Verdict::Cache
        && differences.iter().all(|it| failed.is_cache(it.name.as_bytes()));
    Diagnosis {
        anomaly,
        explanation,
        culprits,
        steps,
        conflicting_steps,
        cycle,
        opener,
        likely_opener,
        stale_reads,
        differences,
        other_order,
        is_in_cache,
    }
}

/// Detects again without the opener, if that is the release of a Redis lock. A cycle through the
/// lock's key shows only that the operations took turns. Case: `lock-two_sections`.
///
/// ```text
/// A: lock, read, unlock (opener),                 lock, write, unlock
/// B:                              whole operation
/// ```
fn detect_again_after_release(run: FailedRun<'_>, anomaly: Option<Anomaly>) -> Option<Detection> {
    let opener = run.opener.filter(|_| anomaly == Some(Anomaly::InterleavedWrites))?;
    let is_release = run.timeline[opener].statement.may_delete_key() && !run.is_harmful(opener);
    let unmeasured = is_release.then_some(FailedRun { opener: None, ..run })?;
    let cycle = blame::cycle(unmeasured)?;
    let detection = Detection::new(unmeasured, Some(cycle));
    detection.anomaly.is_some().then_some(detection)
}

/// Adds conflicts and injected faults, and the end of each shown transaction: a reader needs it to
/// tell when a write became visible.
fn add_errors_and_commits(steps: &mut BTreeSet<StepIndex>, timeline: &Timeline<'_>) {
    let is_notable = |step: &StepIndex| {
        timeline[*step].reply.conflict().is_some() || timeline[*step].tampering.is_some()
    };
    steps.extend(timeline.all().filter(is_notable).take(SHOWN_MAX));
    let ends: Vec<StepIndex> = steps.iter().filter_map(|step| timeline.end_of(*step)).collect();
    let triggers = ends.iter().filter_map(|end| timeline.before(*end).next_back());
    steps.extend(triggers.filter(|step| timeline[*step].statement.is_deferred_triggers()));
    steps.extend(ends);
}

/// The fallback if no detector applies: the steps around the pause, those that waited, and the
/// writes that may have done the harm.
fn unexplained(
    run @ FailedRun { timeline, .. }: FailedRun<'_>,
    baseline: &Baseline<'_>,
) -> ShownSteps {
    let is_ignored = |step: StepIndex| {
        let tables = &timeline[step].statement.tables;
        !tables.is_empty() && tables.iter().all(|table| baseline.observer.ignored.has_word(table))
    };
    let paused = timeline.paused();
    let opener = run.opener.or_else(|| timeline.before(paused?).rfind(|step| !is_ignored(*step)));
    let mut steps: BTreeSet<StepIndex> = opener.into_iter().chain(paused).collect();
    let is_harmed = |step: &StepIndex| {
        let statement = &timeline[*step].statement;
        // If the rows and calls are right, no table narrows the choice, so any write may matter.
        let is_related = run.has_right_data()
            || statement.tables.iter().any(|table| run.harms_table(table))
            || statement.kind == Kind::Call;
        let may_do_harm = statement.may_change() && is_related && !is_ignored(*step);
        timeline.has_waited(*step) || may_do_harm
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
    ShownSteps { culprits: culprits.collect(), context: steps }
}
