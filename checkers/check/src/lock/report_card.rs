//! The report card: mistakes with their evidence, limits, and what was not checked.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Display,
};

use clap::ValueEnum;
use serde_json::{Value, json};

use crate::{
    engine::{flags::seconds, redis_command::KeyId, secrets::Secrets, text::shorten},
    lock::{
        args::CheckArgs,
        deviations::{self, Action},
        evidence::{self, Outcome},
        lock_profile::Profile,
        properties::Harm,
        search_results::SearchResults,
        trial::{Finding, Trial, Verdict},
        worker_history::Phase,
    },
};
use locklab_report::{Claim, Part, Picture, Report, counted};

/// How many keys are named.
const KEYS_MAX: usize = 4;
const NOT_CHECKED: &str = "threads or requests that share a process, a second acquire in one \
     process, clock jumps, Cluster, Sentinel, multi-node Redlock, your database and its \
     transactions, your production settings";

/// The report on a worker that cannot be checked, for `--json` and `--html`.
#[must_use]
pub fn unchecked_report(args: &CheckArgs, reason: &str) -> Report {
    let mut part = Part::new("mistakes", "Mistakes");
    part.unknown(checkable(), reason);
    let answer = Some("Inconclusive. The worker cannot be checked.".to_owned());
    let mut scope = scope_part("The lock under test", [("Command", args.command_line())]);
    scope.evidence.push(json!({ "command": args.command_line() }));
    let report = Report { answer, parts: vec![part, scope], ..Report::new("check") };
    Secrets::of_environment().mask_report(report)
}

pub(crate) fn checkable() -> Claim {
    Claim::new("checkable", "the worker can be checked")
}

pub(crate) struct ReportCard<'a> {
    pub args: &'a CheckArgs,
    pub profile: &'a Profile,
    pub search: &'a SearchResults,
    pub outcomes: BTreeMap<Trial, Outcome>,
    /// What the runs did not see, or forgave.
    pub gaps: BTreeSet<String>,
    /// Each case that was run again, with the reason.
    pub retries: Vec<(String, String)>,
}

impl ReportCard<'_> {
    fn trials(&self, select: impl Fn(Trial, Verdict) -> bool) -> Vec<Trial> {
        let selected = self.outcomes.iter().filter(|(it, got)| select(**it, got.finding.verdict));
        selected.map(|(trial, _)| *trial).collect()
    }

    /// The trials that fail the check. A mistake that needs no fault comes first.
    fn failures(&self) -> Vec<Trial> {
        let mut failures = self.trials(|trial, verdict| self.is_failure(trial, verdict));
        failures
            .sort_by_key(|it| self.search.findings.get(it).map_or(usize::MAX, |run| run.faults));
        failures
    }

    /// Whether a result counts toward the exit code.
    fn affects_exit_code(&self, trial: Trial, verdict: Verdict) -> bool {
        !trial.is_limit() || verdict == Verdict::Fail || self.args.require.contains(&trial)
    }

    fn is_failure(&self, trial: Trial, verdict: Verdict) -> bool {
        self.affects_exit_code(trial, verdict)
            && !is_met(trial, verdict)
            && verdict != Verdict::NotMeasured
    }

    /// The result in a few sentences.
    pub(crate) fn answer(&self) -> String {
        let list = |trials: &[Trial]| {
            trials.iter().map(|trial| format!("`{trial}`")).collect::<Vec<_>>().join(", ")
        };
        let mut mistakes = self.failures();
        mistakes.retain(|trial| !trial.is_limit());
        let unmet = self.trials(|it, got| got != Verdict::Fail && self.is_failure(it, got));
        let unknown =
            self.trials(|it, got| got == Verdict::NotMeasured && self.affects_exit_code(it, got));
        let schedules = counted(self.search.schedules(), "schedule", "schedules");
        let found = self.search.findings.keys().filter(|trial| !self.outcomes.contains_key(trial));
        let unselected: Vec<Trial> = found.copied().collect();
        let selection = if unselected.is_empty() { "" } else { "the selected trials, in " };
        let no_mistakes =
            format!("No mistakes in {selection}{schedules}{}.", but(&self.all_gaps()));
        let required = format!("The lock does not meet --require for {}.", list(&unmet));
        // The first sentence must agree with the exit code.
        let mut answer = match mistakes.len() as u64 {
            0 if !unmet.is_empty() => format!("{required} {no_mistakes}{}", self.weaknesses()),
            0 if !unknown.is_empty() => format!("Inconclusive. {no_mistakes}{}", self.weaknesses()),
            0 => format!("{no_mistakes}{}", self.weaknesses()),
            n => format!(
                "{} Found {} in {schedules}: {}.{}",
                self.harm(mistakes[0]),
                counted(n, "mistake", "mistakes"),
                list(&mistakes),
                match self.search.missed() {
                    0 => String::new(),
                    count => format!(" {count} more had no result."),
                }
            ),
        };
        if !unselected.is_empty() {
            answer += &format!(" Outside --only, it has a mistake: {}.", list(&unselected));
        }
        if self.search.is_cut_short {
            answer += " The other trials were skipped, because they depend on this.";
        }
        if let warnings @ 1.. = self.warnings().len() as u64 {
            answer += &format!(" See {} below.", counted(warnings, "warning", "warnings"));
        }
        if !mistakes.is_empty() && !unmet.is_empty() {
            answer += &format!(" {required}");
        }
        if !unknown.is_empty() {
            answer += &format!(" Not measured: {}.", list(&unknown));
        }
        answer
    }

    /// What a trial's mistake does to the user's system, in a sentence.
    fn harm(&self, trial: Trial) -> String {
        let violation = self.search.findings.get(&trial).and_then(|run| run.violation.as_ref());
        let holders = self.args.holders;
        let lease = if holders == 1 { "the lock" } else { "a permit" };
        match violation.map_or(Harm::Overlap, |it| it.harm) {
            Harm::Overlap if self.args.once => "The job can run twice.".to_owned(),
            Harm::Overlap if holders == 1 => "Two workers can hold the lock at once.".to_owned(),
            Harm::Overlap => format!("More than {holders} workers can hold a permit at once."),
            Harm::Unlocked => format!("A worker can do its work without {lease}."),
            Harm::Interference => "A worker can remove or change another worker's lock.".to_owned(),
            Harm::Blocked => format!("After its holder has exited, {lease} stays taken."),
            Harm::Stranded => {
                format!("After a crash, {lease} stays taken for longer than its TTL.")
            }
        }
    }

    /// The schedules that are missing from the count, and then the other gaps.
    fn all_gaps(&self) -> Vec<String> {
        let mut gaps = Vec::new();
        if let count @ 1.. = self.search.over_budget.len() {
            gaps.push(format!("{count} more were left out (raise --budget)"));
        }
        if let count @ 1.. = self.search.missed() {
            gaps.push(format!("{count} more had no result"));
        }
        gaps.extend(self.gaps());
        gaps
    }

    /// What the search did not see, or forgave.
    fn gaps(&self) -> Vec<String> {
        let mut gaps = Vec::new();
        if self.search.timed_out_actions.contains(&Action::AwaitAcquireResult) {
            gaps.push(format!(
                "a waiter was still waiting after {}, so what it does when it gives up was not \
                 seen (raise --patience)",
                seconds(self.args.patience)
            ));
        }
        let work_time = self.profile.work_time(self.args.patience);
        let is_work_short = self.profile.ttl.is_some_and(|ttl| work_time < ttl);
        if is_work_short
            && !self.search.has_renewal
            && self.search.schedules_of(Trial::LateRenewal) > 0
        {
            gaps.push(format!(
                "a renewal after more than {} would not be seen (lower the TTL)",
                seconds(work_time)
            ));
        }
        let unconfirmed = self.search.unreplayed.iter().chain(self.search.explained.keys());
        for trial in unconfirmed.filter(|trial| !self.outcomes.contains_key(trial)) {
            gaps.push(format!("a `{trial}` mistake outside --only did not replay"));
        }
        gaps.extend(self.gaps.iter().cloned());
        gaps
    }

    /// The faults under which the lock lets too many workers write, and those without a result.
    fn weaknesses(&self) -> String {
        let fails = |trials: &[Trial]| {
            let verdicts = trials.iter().filter_map(|trial| self.outcomes.get(trial));
            verdicts.map(|it| it.finding.verdict).any(|it| it > Verdict::NotMeasured)
        };
        let ttl = self.profile.ttl.map_or("the TTL".to_owned(), seconds);
        let slow = format!("work that outlasts {ttl}");
        let faults = [
            (&[Trial::Slow][..], slow.as_str()),
            (&[Trial::Blip], "a failed renewal"),
            (&[Trial::Cut], "a partition"),
            (&[Trial::Pause, Trial::LateWrite], "a pause"),
            (&[Trial::Restart], "a Redis restart"),
            (&[Trial::Failover], "a failover"),
        ];
        let faults: Vec<&str> =
            faults.iter().filter(|(trials, _)| fails(trials)).map(|(_, it)| *it).collect();
        let unknown =
            self.trials(|trial, verdict| trial.is_limit() && verdict == Verdict::NotMeasured);
        let mut text = match &faults[..] {
            [] => String::new(),
            [only] => format!(" It does not withstand {only}."),
            [others @ .., last] => {
                format!(" It does not withstand {} or {last}.", others.join(", "))
            }
        };
        if self.search.timed_out_actions.iter().any(|action| action.is_redis_fault()) {
            let patience = seconds(self.args.patience);
            text += &format!(
                " Its client waits for Redis longer than {patience}, so its timeout was not \
                 tested (--patience)."
            );
        }
        if !unknown.is_empty() {
            text += &format!(
                " {} not measured.",
                counted(unknown.len() as u64, "optional fault was", "optional faults were")
            );
        }
        text
    }

    fn warnings(&self) -> Vec<String> {
        let mut warnings = self.profile.warnings.clone();
        if self.search.has_stuck_waiter {
            warnings.push(format!(
                "A waiter still waited {} after the lock was released. It may have missed the \
                 notification. Subscribe before you try again, and wait with a timeout.",
                seconds(self.args.patience)
            ));
        }
        warnings
    }

    pub(crate) fn parts(&self) -> Vec<Part> {
        let mut parts = vec![self.checks()];
        parts.extend(self.failures().into_iter().map(|trial| self.failure(trial)));
        parts.extend(warnings_part(self.warnings()));
        parts.extend(self.limits());
        parts.push(self.scope());
        parts
    }

    /// Everything that sets the exit code. Its evidence has the verdicts of all trials.
    fn checks(&self) -> Part {
        let is_strict = !self.args.require.is_empty();
        let mut part =
            Part::new("mistakes", if is_strict { "Mistakes and requirements" } else { "Mistakes" });
        for (&trial, Outcome { finding, .. }) in &self.outcomes {
            let Finding { verdict, detail, blocks_for, fix } = finding;
            let blocks_for = blocks_for.filter(|_| trial == Trial::Crash);
            let recovered_after = self.search.recovered_after.filter(|_| trial == Trial::Crash);
            part.evidence.push(json!({
                "trial": trial.to_string(),
                "kind": if trial.is_limit() { "limit" } else { "mistake" },
                "verdict": verdict,
                "detail": detail,
                "schedules": (!trial.is_limit()).then(|| self.search.schedules_of(trial)),
                "schedules_without_result":
                    (!trial.is_limit()).then(|| self.search.missed_of(trial)),
                "recovered_after_ms": recovered_after.map(|time| time.as_millis() as u64),
                "blocks_for_ms": blocks_for.map(|time| time.as_millis() as u64),
            }));
            if !self.affects_exit_code(trial, *verdict) {
                continue;
            }
            let (claim, observed) = match trial.is_limit() {
                true => {
                    (format!("it holds when {}", trial.summary()), format!("{verdict}: {detail}"))
                }
                false => (self.summary(trial).to_owned(), detail.clone()),
            };
            let claim = Claim::named(trial, claim);
            match verdict {
                Verdict::NotMeasured => part.unknown(claim, detail),
                _ if is_met(trial, *verdict) => part.check(claim, observed, true),
                _ => {
                    part.fail(claim, format!("{observed}."), fix.as_deref().unwrap_or(trial.fix()));
                }
            }
        }
        if !self
            .trials(|it, got| got == Verdict::NotMeasured && self.affects_exit_code(it, got))
            .is_empty()
        {
            let steps = self
                .profile
                .acquire
                .iter()
                .chain(&self.profile.release)
                .filter(|it| it.was_executed());
            let rows = steps.map(|step| {
                vec![step.text.clone(), step.reply.iter().map(|it| it.text.clone()).collect()]
            });
            part.table(
                "commands",
                "What the worker sent when it ran alone",
                &[("command", "command"), ("reply", "reply")],
                rows.collect(),
            );
        }
        part
    }

    fn summary(&self, trial: Trial) -> &'static str {
        match trial {
            Trial::Release if self.args.once => "a finished job does not run again",
            Trial::Held if self.args.holders > 1 => "a full semaphore excludes other workers",
            _ => trial.summary(),
        }
    }

    fn failure(&self, trial: Trial) -> Part {
        let Outcome { workers, ended, .. } = &self.outcomes[&trial];
        let mut part = failure_part(trial, evidence::log(workers, *ended));
        let timeline = evidence::timeline(workers, &self.profile.keys, self.args.holders, *ended);
        part.pictures.push(Picture::Timeline(timeline));
        part
    }

    fn limits(&self) -> Option<Part> {
        let row = |trial: Trial| {
            let Finding { verdict, detail, .. } = &self.outcomes[&trial].finding;
            let fault = match verdict {
                Verdict::LostUpdate => trial.summary().to_owned(),
                _ => format!("{}; {detail}", trial.summary()),
            };
            vec![trial.to_string(), verdict.to_string(), fault]
        };
        let rows: Vec<_> = self.trials(|trial, _| trial.is_limit()).into_iter().map(row).collect();
        if rows.is_empty() {
            return None;
        }
        let has = |verdict| !self.trials(|_, got| got == verdict).is_empty();
        let mut note = "These fail only with --require. No lease stops a delayed write without \
                        fencing tokens (docs/fencing.md)."
            .to_owned();
        if has(Verdict::LostUpdate) {
            note += " \"lost update\": a stale holder overwrote the next holder's write.";
        }
        if has(Verdict::Detected) {
            note += " \"detected\" is no guarantee: the lease can expire after the check.";
        }
        if has(Verdict::Fenced) {
            note += " \"fenced\" assumes that your data store records the token on reads as well \
                as writes, and rejects lower tokens.";
        }
        let mut part = Part::new("limits", "Optional faults");
        part.table(
            "limits",
            note,
            &[("trial", "trial"), ("result", "result"), ("fault", "fault")],
            rows,
        );
        Some(part)
    }

    fn scope(&self) -> Part {
        let Profile { keys, ttl, .. } = self.profile;
        let [acquire, release] =
            [Phase::Acquire, Phase::Release].map(|it| self.profile.commands(it));
        let ttl = ttl.map_or("none".to_owned(), seconds);
        let skipped = Trial::value_variants().iter().filter(|it| !self.outcomes.contains_key(it));
        let skipped: String = skipped.map(|trial| format!("`{trial}`, ")).collect();
        let rows = [
            ("Command", self.args.command_line()),
            ("Key", key_names(keys)),
            ("TTL", ttl),
            ("Acquire", acquire),
            ("Release", release),
            ("Schedules", self.coverage()),
            ("Bounds", deviations::bounds()),
            ("Gaps", self.gaps().join("; ")),
            ("Not checked", skipped + NOT_CHECKED),
        ];
        let mut part = scope_part("The lock under test", rows);
        part.evidence.push(json!({
            "command": self.args.command_line(),
            "schedules": self.search.schedules(),
            "schedules_left_out": self.search.over_budget.len(),
            "schedules_without_result": self.search.missed(),
            "gaps": self.gaps(),
            "jobs": self.args.jobs.for_cost(self.profile.cost),
            "worker_cpu_ms": self.profile.cost.as_millis() as u64,
            "retries": retries(&self.retries),
        }));
        part
    }

    fn coverage(&self) -> String {
        let over_budget = &self.search.over_budget;
        let new_steps = over_budget.iter().filter(|(_, is_new_step)| *is_new_step).count();
        let counts = [
            (self.search.missed() as usize, "had no result"),
            (new_steps, "at untested steps were left out"),
            (over_budget.len() - new_steps, "on longer paths to tested steps were left out"),
            (self.retries.len(), "inconclusive runs were repeated"),
        ];
        let counts = counts
            .iter()
            .filter(|(count, _)| *count > 0)
            .map(|(count, description)| format!("; {count} {description}"));
        format!("{} ran{}", self.search.schedules(), counts.collect::<String>())
    }
}

/// Completes "No mistakes in 80 schedules".
pub(crate) fn but(gaps: &[String]) -> String {
    if gaps.is_empty() { String::new() } else { format!(", but {}", gaps.join(", and ")) }
}

/// The part with the properties that have a value. The first one must be the command.
pub(crate) fn scope_part<const N: usize>(title: &str, rows: [(&str, String); N]) -> Part {
    let rows = rows.into_iter().filter(|(_, value)| !value.is_empty());
    let rows = rows.map(|(name, value)| vec![name.to_owned(), value]).collect();
    let mut part = Part::new("scope", "Scope");
    part.table("scope", title, &[("property", "property"), ("value", "value")], rows);
    part
}

/// The part with the rows of [`evidence::log`] for a failed trial.
pub(crate) fn failure_part(trial: impl Display, events: Vec<Vec<String>>) -> Part {
    let mut part = Part::new(format!("failure.{trial}"), format!("Failing schedule: {trial}"));
    part.table(
        "events",
        "Commands and events",
        &[("time-ms", "ms"), ("worker", "worker"), ("event", "event")],
        events,
    );
    part
}

pub(crate) fn warnings_part(warnings: Vec<String>) -> Option<Part> {
    if warnings.is_empty() {
        return None;
    }
    let mut part = Part::new("warnings", "Warnings");
    part.evidence.extend(warnings.iter().map(|warning| json!({ "warning": warning })));
    let rows =
        warnings.into_iter().enumerate().map(|(index, it)| vec![(index + 1).to_string(), it]);
    part.table(
        "warnings",
        "These do not fail the check.",
        &[("number", "#"), ("warning", "warning")],
        rows.collect(),
    );
    Some(part)
}

pub(crate) fn key_names(keys: &[KeyId]) -> String {
    let names = keys.iter().map(|(_, name)| shorten(&String::from_utf8_lossy(name), 40));
    let more = (keys.len() > KEYS_MAX).then(|| format!("and {} more", keys.len() - KEYS_MAX));
    names.take(KEYS_MAX).chain(more).collect::<Vec<_>>().join(", ")
}

pub(crate) fn retries(retries: &[(String, String)]) -> Value {
    retries.iter().map(|(trial, reason)| json!({ "trial": trial, "reason": reason })).collect()
}

/// A mistake that the lock cannot make counts as passed. A required limit must be shown.
fn is_met(trial: Trial, verdict: Verdict) -> bool {
    verdict.satisfies_require() || verdict == Verdict::NotApplicable && !trial.is_limit()
}
