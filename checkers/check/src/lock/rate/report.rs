//! The report on a rate limiter.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;
use tokio::time::{Duration, Instant};

use super::schedules::{Mistake, Observation, PAUSES_MAX, RateTrial, Schedule};
use crate::{
    engine::{flags::seconds, inconclusive::Fallible},
    lock::{
        evidence,
        quota::Rate,
        report_card,
        trial::{Finding, Verdict},
        trial_run::Context,
    },
};
use locklab_report::{Claim, Part, counted};

const TRIALS: [(RateTrial, &str); 6] = [
    (RateTrial::Burst, "a burst stops at the limit"),
    (RateTrial::Window, "steady traffic stays within the rate"),
    (RateTrial::Recovery, "a used-up limit admits calls again"),
    (RateTrial::Expiry, "a call in the last millisecond of a key counts in one window"),
    (RateTrial::Race, "checking and counting a call is atomic"),
    (RateTrial::Crash, "calls are admitted again after a crash"),
];
/// How many events of a failing schedule are listed: half from its start, half from its end.
const EVENTS_MAX: usize = 30;

const NOT_CHECKED: &str = "calls that share a process, several keys or costs per call, clocks that \
    differ between hosts, the last millisecond of a window that a stored time ends, the rate while \
    a call pauses for a window, loss of data in Redis, Cluster, your production settings";

#[derive(Default)]
pub(super) struct Results {
    pub runs: Vec<(Schedule, Fallible<Observation>)>,
    /// The replay of each trial's first mistake.
    pub findings: BTreeMap<RateTrial, Mistake>,
    /// The trials whose mistakes were replayed, with or without success.
    pub replayed: BTreeSet<RateTrial>,
    /// How many schedules at the later commands of a call did not run.
    pub left_out: usize,
}

impl Results {
    fn observed(&self) -> impl Iterator<Item = (Schedule, &Observation)> {
        self.runs.iter().filter_map(|(schedule, run)| Some((*schedule, run.as_ref().ok()?)))
    }

    /// The schedules with a mistake of their own, which has not been replayed.
    pub fn suspects(&self) -> Vec<Schedule> {
        let failed = self.observed().filter(|(_, run)| run.mistake.is_some());
        failed
            .map(|(it, _)| it)
            .filter(|it| !self.replayed.contains(&it.trial()) && self.simpler_cause(*it).is_none())
            .collect()
    }

    fn mistake_of(&self, schedule: Schedule) -> Option<&Mistake> {
        self.observed().find(|(it, _)| *it == schedule)?.1.mistake.as_ref()
    }

    /// The trial of a simpler schedule that goes wrong in the same way.
    fn simpler_cause(&self, schedule: Schedule) -> Option<RateTrial> {
        let is_blocked = self.mistake_of(schedule)?.is_blocked;
        let causes = match schedule {
            _ if is_blocked => &[Schedule::Trickle][..],
            _ if schedule.trial() == RateTrial::Race => &[],
            _ => &[Schedule::Idle, Schedule::Overload, Schedule::Edge],
        };
        let is_refuted =
            |trial| self.replayed.contains(&trial) && !self.findings.contains_key(&trial);
        let simpler = causes.iter().take_while(|cause| **cause != schedule);
        let mut simpler = simpler.filter(|cause| !is_refuted(cause.trial()));
        let cause =
            simpler.find(|it| self.mistake_of(**it).is_some_and(|it| it.is_blocked == is_blocked));
        cause.map(|it| it.trial())
    }

    fn is_cut_short(&self) -> bool {
        self.runs.len() == 1
    }

    fn missed(&self, select: impl Fn(Schedule) -> bool) -> Vec<&str> {
        let runs = self.runs.iter().filter(|(schedule, _)| select(*schedule));
        runs.filter_map(|(_, run)| run.as_ref().err())
            .map(|reason| reason.reason.as_str())
            .collect()
    }

    fn runs_of(&self, trial: RateTrial) -> Vec<(Schedule, &Observation)> {
        self.observed().filter(|(schedule, _)| schedule.trial() == trial).collect()
    }

    fn recovered_after(&self, trial: RateTrial) -> Option<Duration> {
        self.runs_of(trial).iter().filter_map(|(_, run)| run.recovered_after).max()
    }

    fn finding(&self, trial: RateTrial) -> Finding {
        if let Some(Mistake { detail, fix, .. }) = self.findings.get(&trial) {
            return Finding { fix: Some(fix.clone()), ..Verdict::Fail.with_detail(detail) };
        }
        let runs = self.runs_of(trial);
        if let Some((schedule, _)) = runs.iter().find(|(_, run)| run.mistake.is_some()) {
            return Verdict::NotMeasured.with_detail(match self.simpler_cause(*schedule) {
                Some(cause) if cause != trial => {
                    format!("a simpler schedule fails in the same way. Fix `{cause}` first")
                }
                _ => "one schedule showed a mistake, but its replays did not".to_owned(),
            });
        }
        if let missed @ [reason, ..] = &self.missed(|it| it.trial() == trial)[..] {
            let all = counted((runs.len() + missed.len()) as u64, "schedule", "schedules");
            return Verdict::NotMeasured
                .with_detail(format!("{} of {all} had no result: {reason}", missed.len()));
        }
        if trial == RateTrial::Expiry && runs.is_empty() {
            return Verdict::NotApplicable.with_detail("its first call leaves no key with a TTL");
        }
        let schedules = counted(runs.len() as u64, "schedule", "schedules");
        Verdict::Pass.with_detail(
            match self.recovered_after(trial).filter(|_| trial != RateTrial::Race) {
                Some(time) => {
                    format!("{schedules}; a call was admitted again after {}", seconds(time))
                }
                None => schedules,
            },
        )
    }

    fn trials(&self) -> Vec<(RateTrial, &'static str, Finding)> {
        let trials = TRIALS.into_iter().take(if self.is_cut_short() { 1 } else { TRIALS.len() });
        trials.map(|(trial, claim)| (trial, claim, self.finding(trial))).collect()
    }

    /// How many calls it admitted at once, and the most within the length of one window.
    fn bursts(&self) -> Option<(usize, usize)> {
        let (_, burst) = self.observed().find(|(it, _)| *it == Schedule::Burst)?;
        Some((burst.admitted, self.observed().map(|(_, run)| run.peak).max()?.max(burst.admitted)))
    }

    fn warnings(&self, rate: Rate) -> Vec<String> {
        // Under overload, a limiter that never recovers looks like one that counts rejected calls.
        let is_blocked = self.findings.contains_key(&RateTrial::Recovery);
        let runs = self.observed().filter(|(it, _)| !is_blocked || *it != Schedule::Overload);
        let warnings = runs.filter_map(|(_, run)| run.warning);
        let mut warnings = Vec::from_iter(warnings.map(str::to_owned).collect::<BTreeSet<_>>());
        warnings.retain(|it| self.findings.values().all(|mistake| mistake.fix != *it));
        if let Some((_, peak)) = self.bursts().filter(|(_, peak)| *peak < rate.calls.into()) {
            warnings.push(format!(
                "It never admitted more than {peak} within a window, which is less than --rate \
                 allows. Check the comparison with the limit."
            ));
        }
        warnings
    }

    /// What the schedules did not see, or forgave.
    fn gaps(&self, context: &Context<'_>) -> Vec<String> {
        let left_out = (self.left_out > 0)
            .then(|| format!("a call was interrupted only after its first {PAUSES_MAX} commands"));
        left_out.into_iter().chain(context.gaps.borrow().iter().cloned()).collect()
    }

    pub fn answer(&self, context: &Context<'_>, rate: Rate) -> String {
        let gaps = report_card::but(&self.gaps(context));
        let list = |verdict| {
            let trials = self.trials().into_iter().filter(|(.., got)| got.verdict == verdict);
            trials.map(|(trial, ..)| format!("`{trial}`")).collect::<Vec<_>>()
        };
        let mistakes = list(Verdict::Fail);
        let unknown = list(Verdict::NotMeasured);
        let schedules = counted(self.observed().count() as u64, "schedule", "schedules");
        let mut answer = match (self.findings.values().next(), self.bursts()) {
            (Some(first), _) => format!(
                "{} Found {} in {schedules}: {}.",
                match first.is_blocked {
                    true => "The limiter can stop admitting calls.".to_owned(),
                    false => format!("The limiter admits more than {rate}."),
                },
                counted(mistakes.len() as u64, "mistake", "mistakes"),
                mistakes.join(", ")
            ),
            (None, Some((burst, peak))) if unknown.is_empty() => format!(
                "No mistakes in {schedules}{gaps}. With a limit of {rate}, it admitted a burst of \
                 {burst} at once, and up to {peak} within {}.",
                seconds(rate.window)
            ),
            (None, _) => format!("Inconclusive. No mistakes in {schedules}{gaps}."),
        };
        if self.is_cut_short() {
            answer += " The other trials were skipped, because they depend on this.";
        }
        if let warnings @ 1.. = self.warnings(rate).len() as u64 {
            answer += &format!(" See {} below.", counted(warnings, "warning", "warnings"));
        }
        if !unknown.is_empty() {
            answer += &format!(" Not measured: {}.", unknown.join(", "));
        }
        answer
    }

    pub fn parts(&self, context: &Context<'_>, rate: Rate) -> Vec<Part> {
        let mut parts = vec![self.checks()];
        for (trial, mistake) in &self.findings {
            parts.push(report_card::failure_part(trial, events(mistake)));
        }
        parts.extend(report_card::warnings_part(self.warnings(rate)));
        parts.push(self.scope(context, rate));
        parts
    }

    fn checks(&self) -> Part {
        let mut part = Part::new("mistakes", "Mistakes");
        for (trial, claim, Finding { verdict, detail, fix, .. }) in self.trials() {
            part.evidence.push(json!({
                "trial": trial.to_string(),
                "kind": "mistake",
                "verdict": verdict,
                "detail": detail,
                "schedules": self.runs_of(trial).len(),
                "schedules_without_result": self.missed(|it| it.trial() == trial).len(),
                "recovered_after_ms": self.recovered_after(trial).map(|it| it.as_millis() as u64),
            }));
            let claim = Claim::named(trial, claim);
            match fix {
                Some(fix) => part.fail(claim, format!("{detail}."), fix),
                None if verdict == Verdict::NotMeasured => part.unknown(claim, detail),
                None => part.check(claim, detail, true),
            }
        }
        part
    }

    fn scope(&self, context: &Context<'_>, rate: Rate) -> Part {
        let profile = context.profile;
        let commands = profile.acquire.iter().chain(&profile.release).map(|step| &*step.name);
        let rows = [
            ("Command", context.args.command_line()),
            ("Key", report_card::key_names(&profile.keys)),
            ("Limit", rate.to_string()),
            ("First call", commands.collect::<Vec<_>>().join(", ")),
            ("Gaps", self.gaps(context).join("; ")),
            ("Not checked", NOT_CHECKED.to_owned()),
        ];
        let mut part = report_card::scope_part("The rate limiter under test", rows);
        let (burst, peak) = self.bursts().unzip();
        part.evidence.push(json!({
            "command": context.args.command_line(),
            "schedules": self.observed().count(),
            "schedules_left_out": self.left_out,
            "gaps": self.gaps(context),
            "schedules_without_result": self.missed(|_| true).len(),
            "burst": burst,
            "most_per_window": peak,
            "jobs": context.args.jobs.for_cost(profile.cost),
            "worker_cpu_ms": profile.cost.as_millis() as u64,
            "retries": report_card::retries(&context.retries.borrow()),
        }));
        part
    }
}

/// Time, worker and event. The middle of a long schedule is left out.
fn events(mistake: &Mistake) -> Vec<Vec<String>> {
    let mut workers = mistake.workers.clone();
    for worker in &mut workers {
        worker.notes.extend(worker.called_read.map(|at| (at, 'A', "admitted")));
        worker.entered = None;
        worker.wrote = None;
    }
    let mut rows = evidence::log(&workers, Instant::now());
    if rows.len() > EVENTS_MAX + 1 {
        let omitted = EVENTS_MAX / 2..rows.len() - EVENTS_MAX / 2;
        let note = vec![String::new(), String::new(), format!("({} more)", omitted.len())];
        rows.splice(omitted, [note]);
    }
    rows
}
