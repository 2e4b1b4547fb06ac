//! Measures the cause of a finding: moves its pause back until the harm disappears (Choi and Zeller,
//! "Isolating failure-inducing thread schedules", 2002). That takes about two more runs.
//!
//! ```text
//! A: SELECT list, (B runs), SELECT count,           INSERT    no harm
//! A: SELECT list,           SELECT count, (B runs), INSERT    harm, so the count opens the window
//! ```

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::{
        diagnosis::fingerprint,
        judge::{
            baseline::Baseline,
            comparison::record::Source,
            outcome::Run,
            timeline::Timeline,
            window::{Symptoms, Window},
        },
        model::{
            history::Event,
            ids::Role,
            overlap,
            plan::{Pause, Plan},
            statement::footprint::Footprint,
            verdict::Verdict,
        },
        results::{debug_log, finding::Finding, pair_result::PairResult},
        run::runner::Runner,
        search::{expiry, runs, serial_runs},
    },
    engine::inconclusive::Fallible,
};

/// `None` for a finding that no single pause explains.
pub(super) async fn measure<'a>(
    runner: &mut Runner<'a>,
    result: &mut PairResult<'a>,
    index: usize,
) -> Fallible<Option<Window>> {
    let PairResult { baseline, findings, symptoms, .. } = result;
    let finding @ Finding { run, harm, .. } = &findings[index];
    let has_window =
        !matches!(harm.verdict, Verdict::Deadlock | Verdict::InsertOrder | Verdict::LeaseExpired);
    // Otherwise, one harmless run proves nothing.
    let is_repeatable = !baseline.order_varies && !baseline.references.depends_on_chance();
    let [pause] = run.plan.pauses[..] else { return Ok(None) };
    if !has_window || !is_repeatable {
        return Ok(None);
    }

    runner.testbed.context.progress("Measuring the cause");
    let mut bisection = Bisection { runner, baseline, finding, symptoms };
    // A rival that has waited for the paused operation's lock went on last, and so is the victim.
    if let Some(wait) = rivals_wait(run, pause) {
        let order = bisection.baseline.operations.starting_with(wait.actor);
        if let Some(window) = bisection.run(&order, wait).await? {
            return Ok(Some(window));
        }
    }
    bisection.run(&run.plan.prefix(0), pause).await
}

fn rivals_wait(run: &Run, pause: Pause) -> Option<Pause> {
    let waits = run.trace.iter().filter(|(_, index)| run.events.contains(&Event::Waited(*index)));
    waits
        .map(|(traced, _)| traced.id)
        .find(|id| pause.actor != Role::Worker && id.actor == pause.actor.other())
}

/// The victim's steps up to the `last` one, grouped so that each group ends with one that may conflict
/// with a rival. All pauses of a group have the same effect.
fn pause_groups(run: &Run, last: Pause) -> Vec<Vec<Pause>> {
    // The two workers count their steps together, so the one that went on may have taken this id.
    let paused = Timeline::new(run).paused().filter(|_| last.actor == Role::Worker);
    let performed_as = paused.and_then(|step| run.id_of(step)).unwrap_or(last);
    let victim = run.step_at(performed_as).map(|step| step.slot);
    let (own, others): (Vec<_>, Vec<_>) =
        run.performed().partition(|(_, step)| Some(step.slot) == victim);
    let mut rivals = Footprint::default();
    others.iter().for_each(|(traced, _)| rivals.extend(&traced.footprint));

    let count =
        own.iter().position(|(traced, _)| traced.id == performed_as).map_or(0, |index| index + 1);
    let groups =
        own[..count].split_inclusive(|(traced, _)| overlap::conflict(&traced.footprint, &rivals));
    let pause = |id: Pause| if id == performed_as { last } else { id };
    groups.map(|group| group.iter().map(|(traced, _)| pause(traced.id)).collect()).collect()
}

#[derive(Debug)]
enum Probe {
    Harmful,
    /// With the subjects that differ all the same.
    Harmless(BTreeSet<String>),
    /// Another error ended the operation first.
    Unknown,
    /// The finding's run has a step that this one lacks, so their pauses may not correspond.
    Unreached,
}

struct Bisection<'b, 'a> {
    runner: &'b mut Runner<'a>,
    baseline: &'b mut Baseline<'a>,
    finding: &'b Finding,
    symptoms: &'b mut BTreeMap<Plan, Symptoms>,
}

impl Bisection<'_, '_> {
    /// Finds the last harmless pause before `last`, in this serial order.
    async fn run(&mut self, order: &Plan, last: Pause) -> Fallible<Option<Window>> {
        let mut groups = pause_groups(&self.finding.run, last);
        let Some(latest) = groups.pop().filter(|_| !groups.is_empty()) else { return Ok(None) };
        if !matches!(self.probe(order, &latest).await?, Probe::Harmful) {
            return Ok(None);
        }

        let mut window = None;
        // A pause before the first conflict gives the other serial order, unless a worker runs too.
        if !self.finding.run.has_job() {
            window =
                groups.remove(0).pop().map(|opener| Window { opener, unaffected: BTreeSet::new() });
        }
        while !groups.is_empty() {
            let index = self.next_probe(order, &groups, window.as_ref());
            match self.probe(order, &groups[index]).await? {
                Probe::Harmful => groups.truncate(index),
                Probe::Unreached => return Ok(None),
                Probe::Unknown => drop(groups.remove(index)),
                Probe::Harmless(unaffected) => {
                    window = groups
                        .drain(..=index)
                        .flatten()
                        .last()
                        .map(|opener| Window { opener, unaffected });
                }
            }
        }
        Ok(window)
    }

    /// The pauses around the likeliest read come first, because two runs then mostly suffice.
    fn next_probe(&self, order: &Plan, groups: &[Vec<Pause>], window: Option<&Window>) -> usize {
        let Finding { run, diagnosis, .. } = self.finding;
        let guess = diagnosis.likely_opener.and_then(|step| run.id_of(step));
        let before_guess = groups.iter().position(|group| group.last() == guess.as_ref());
        let after_guess = window.filter(|window| Some(window.opener) == guess).map(|_| 0);
        let known = || groups.iter().rposition(|group| self.known(order, group).is_some());
        before_guess.or(after_guess).or_else(known).unwrap_or(groups.len() / 2)
    }

    fn known(&self, order: &Plan, group: &[Pause]) -> Option<&Symptoms> {
        group.iter().rev().find_map(|pause| self.symptoms.get(&order.with(*pause)))
    }

    async fn probe(&mut self, order: &Plan, group: &[Pause]) -> Fallible<Probe> {
        if let (None, Some(pause)) = (self.known(order, group), group.last()) {
            let mut run = runs::run(self.runner, self.baseline, &order.with(*pause)).await?;
            let has_expired =
                expiry::in_schedule(self.runner, self.baseline, &run).await?.is_some();
            if run.is_complete() && !has_expired {
                serial_runs::complete(self.runner, self.baseline, &mut run).await?;
                self.symptoms.insert(run.plan.clone(), fingerprint::symptoms(&run, self.baseline));
            }
        }

        let probe = self
            .known(order, group)
            .map_or(Probe::Unreached, |symptoms| compare(self.finding, symptoms));
        if let Some(pause) = group.last().map(|it| debug_log::pause(&self.finding.run, *it)) {
            self.baseline.operations.log(format_args!("moved the pause to {pause}: {probe:?}"));
        }
        Ok(probe)
    }
}

/// A run has the harm of a finding if it has its gravest difference, or else its verdict and its error.
fn compare(Finding { harm, diagnosis, fingerprint, .. }: &Finding, symptoms: &Symptoms) -> Probe {
    let gravest = diagnosis
        .differences
        .iter()
        .find(|it| it.source != Source::Reply)
        .and_then(|it| it.subjects().into_iter().next());
    let subjects = symptoms.harms.get(&harm.verdict);
    let has_same_error = symptoms.error == fingerprint.error;
    let is_harmful = subjects
        .is_some_and(|subjects| gravest.map_or(has_same_error, |it| subjects.contains(&it)));
    let has_other_error = symptoms.harms.contains_key(&Verdict::Deadlock)
        || symptoms.error.is_some() && !has_same_error;
    match (is_harmful, has_other_error) {
        (true, _) => Probe::Harmful,
        (false, true) => Probe::Unknown,
        (false, false) => Probe::Harmless(subjects.cloned().unwrap_or_default()),
    }
}
