//! The report card: mistakes with their evidence, limits, and what was not checked.

use std::collections::BTreeMap;

use clap::ValueEnum;
use serde_json::json;
use tokio::time::Instant;

use crate::{
    args::CheckArgs,
    evidence,
    lock_profile::Profile,
    resp::shorten,
    trial::{Finding, Trial, Verdict, seconds},
    worker_history::{History, Phase},
};
use locklab_report::{Part, Picture, counted};

const NOT_CHECKED: &str = "threads or requests that share a process, a second acquire in one \
     process, clock jumps, Cluster, Sentinel, multi-node Redlock, your database and its \
     transactions, your production settings";

/// A finding, and the histories of the case that it comes from.
pub(crate) struct Outcome {
    pub finding: Finding,
    pub workers: Vec<History>,
    pub ended: Instant,
}

impl From<Finding> for Outcome {
    fn from(finding: Finding) -> Self {
        Self { finding, workers: Vec::new(), ended: Instant::now() }
    }
}

pub(crate) struct Card<'a> {
    pub args: &'a CheckArgs,
    pub profile: &'a Profile,
    pub outcomes: BTreeMap<Trial, Outcome>,
}

impl Card<'_> {
    fn trials(&self, select: impl Fn(Trial, Verdict) -> bool) -> Vec<Trial> {
        let selected = self.outcomes.iter().filter(|(it, got)| select(**it, got.finding.verdict));
        selected.map(|(trial, _)| *trial).collect()
    }

    /// Whether a result counts toward the exit code.
    fn is_binding(&self, trial: Trial, verdict: Verdict) -> bool {
        !trial.is_limit() || verdict == Verdict::Fail || self.args.require.contains(&trial)
    }

    fn is_failure(&self, trial: Trial, verdict: Verdict) -> bool {
        self.is_binding(trial, verdict) && !verdict.withstands() && verdict != Verdict::NotMeasured
    }

    /// The result in a few sentences.
    pub(crate) fn answer(&self) -> String {
        let list = |trials: &[Trial]| {
            trials.iter().map(|trial| format!("`{trial}`")).collect::<Vec<_>>().join(", ")
        };
        let mistakes = self.trials(|_, verdict| verdict == Verdict::Fail);
        let unmet = self.trials(|it, got| got != Verdict::Fail && self.is_failure(it, got));
        let unknown =
            self.trials(|it, got| got == Verdict::NotMeasured && self.is_binding(it, got));
        let passed = self.trials(|_, verdict| verdict == Verdict::Pass).len() as u64;
        let mut answer = match mistakes.len() as u64 {
            0 if unknown.is_empty() => {
                format!("No mistakes found in {}.", counted(passed, "trial", "trials"))
            }
            0 => "Inconclusive.".to_owned(),
            n => format!("Found {}: {}.", counted(n, "mistake", "mistakes"), list(&mistakes)),
        };
        if mistakes.iter().any(|trial| trial.is_prerequisite()) {
            answer += " The other trials were skipped, because they depend on this.";
        }
        for (label, trials) in [("Required, but not withstood", unmet), ("Not measured", unknown)] {
            if !trials.is_empty() {
                answer += &format!(" {label}: {}.", list(&trials));
            }
        }
        answer
    }

    pub(crate) fn parts(&self) -> Vec<Part> {
        let failures = self.trials(|trial, verdict| self.is_failure(trial, verdict));
        let mut parts = vec![self.checks()];
        parts.extend(failures.into_iter().map(|trial| self.failure(trial)));
        parts.extend(self.limits());
        parts.push(self.scope());
        parts
    }

    /// Everything that sets the exit code. Its evidence has the verdicts of all trials.
    fn checks(&self) -> Part {
        let is_strict = !self.args.require.is_empty();
        let mut part = Part::new(if is_strict { "Mistakes and requirements" } else { "Mistakes" });
        for (&trial, Outcome { finding, .. }) in &self.outcomes {
            let Finding { verdict, detail, blocks_for } = finding;
            let blocks_for = blocks_for.filter(|_| trial == Trial::Crash);
            part.evidence.push(json!({
                "trial": trial.to_string(),
                "kind": if trial.is_limit() { "limit" } else { "mistake" },
                "verdict": verdict,
                "detail": detail,
                "blocks_for_ms": blocks_for.map(|time| time.as_millis() as u64),
            }));
            if !self.is_binding(trial, *verdict) {
                continue;
            }
            let (claim, seen) = match trial.is_limit() {
                true => (format!("holds when {}", trial.summary()), format!("{verdict}: {detail}")),
                false => (trial.summary().to_owned(), detail.clone()),
            };
            let claim = format!("{trial}: {claim}");
            match verdict {
                Verdict::NotMeasured => part.unknown(claim, detail),
                _ if verdict.withstands() => part.check(claim, seen, true),
                _ => part.check(claim, format!("{seen}. Fix: {}", trial.fix()), false),
            }
        }
        part
    }

    fn failure(&self, trial: Trial) -> Part {
        let Outcome { workers, ended, .. } = &self.outcomes[&trial];
        let mut part = Part::new(format!("How {trial} failed"));
        part.table("Commands and events", &["ms", "worker", "event"], evidence::log(workers));
        let timeline = evidence::timeline(workers, &self.profile.keys, *ended);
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
        let mut part = Part::new("Limits");
        part.table(note, &["trial", "result", "fault"], rows);
        Some(part)
    }

    fn scope(&self) -> Part {
        let Profile { keys, ttl, .. } = self.profile;
        let [acquire, release] =
            [Phase::Acquire, Phase::Release].map(|it| self.profile.commands(it));
        let keys = keys.iter().take(4).map(|(_, name)| shorten(&String::from_utf8_lossy(name), 40));
        let ttl = ttl.map_or("none".to_owned(), seconds);
        let skipped = Trial::value_variants().iter().filter(|it| !self.outcomes.contains_key(it));
        let skipped: String = skipped.map(|trial| format!("`{trial}`, ")).collect();
        let rows = [
            ("Key", keys.collect::<Vec<_>>().join(", ")),
            ("TTL", ttl),
            ("Acquire", acquire),
            ("Release", release),
            ("Not checked", skipped + NOT_CHECKED),
        ];
        let rows = rows.map(|(name, value)| vec![name.to_owned(), value]).to_vec();
        let mut part = Part::new("Scope");
        part.table("The lock under test", &["property", "value"], rows);
        part
    }
}
