//! What the search has explored and found, and the verdict of each trial that follows from it.

use std::collections::{BTreeMap, BTreeSet};

use tokio::time::Duration;

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive},
    },
    lock::{
        advice,
        args::CheckArgs,
        deviations::{Action, Plan},
        evidence::Outcome,
        lock_profile::Profile,
        schedule_result::Run,
        trial::{Finding, Trial, Verdict},
    },
};
use locklab_report::counted;

/// A search in which more than one in so many schedules had no result is no pass.
const INCONCLUSIVE_DIVISOR: u64 = 4;

#[derive(Default)]
struct Coverage {
    ran: u64,
    /// Whether a schedule put the lock to this trial's test.
    is_tested: bool,
    /// The schedules that had no result, each with the reason.
    missed: Vec<(Plan, String)>,
}

#[derive(Default)]
pub(crate) struct SearchResults {
    coverage: BTreeMap<Trial, Coverage>,
    /// Runs with a violation that has not been replayed yet.
    pub unconfirmed_violations: BTreeMap<Trial, Vec<(Plan, Run)>>,
    /// The replay of each trial's simplest violation.
    pub findings: BTreeMap<Trial, Run>,
    /// The trials whose violations did not happen again.
    pub unreplayed: Vec<Trial>,
    /// The trials whose schedules fail without their faults too, each with the trial that says why.
    pub explained: BTreeMap<Trial, Trial>,
    /// The trials of the schedules beyond the budget, and whether each would have covered a new
    /// step.
    pub over_budget: Vec<(Trial, bool)>,
    /// Whether a prerequisite failed, so that nothing else was searched.
    pub is_cut_short: bool,
    pub timed_out_actions: BTreeSet<Action>,
    pub has_stuck_waiter: bool,
    /// A run in which a stale holder got the higher fencing token.
    pub reversed_tokens: Option<Run>,
    pub has_renewal: bool,
    /// The longest that a crash blocks others.
    blocks_for: Duration,
    /// How long after a crash all permits were taken again, under traffic.
    pub recovered_after: Option<Duration>,
}

impl SearchResults {
    pub(crate) fn add(&mut self, plan: Plan, run: Fallible<Run>) {
        let coverage = self.coverage.entry(plan.trial).or_default();
        let run = match run {
            Ok(run) => run,
            Err(Inconclusive { reason, .. }) => return coverage.missed.push((plan, reason)),
        };
        coverage.ran += 1;
        coverage.is_tested |= run.exercised_trial;
        self.has_renewal |= run.has_renewal;
        self.has_stuck_waiter |= run.has_stuck_waiter;
        self.timed_out_actions.extend(&run.timed_out_actions);
        self.blocks_for = self.blocks_for.max(run.blocks_for.unwrap_or_default());
        self.recovered_after = self.recovered_after.max(run.recovered_after);
        if let Some(trial) = run.trial() {
            let run = Run { workers: Vec::new(), ..run };
            self.unconfirmed_violations.entry(trial).or_default().push((plan, run));
        } else if run.reversed_tokens.is_some() {
            self.reversed_tokens.get_or_insert(run);
        }
    }

    /// The schedules without a result that nothing else makes up for: those in real time, and the
    /// first of each trial that needs no fault.
    pub(crate) fn essential_misses(&self) -> Vec<Plan> {
        let plans = self.coverage.values().flat_map(|coverage| {
            let plans = coverage.missed.iter().map(|(plan, _)| plan);
            let is_plain = |it: &&Plan| it.timing.is_none() && it.faults() == 0;
            plans.clone().filter(|it| it.timing.is_some()).chain(plans.clone().find(is_plain))
        });
        plans.cloned().collect()
    }

    /// Replaces the miss of a schedule with its result. Returns the reason for the miss.
    pub(crate) fn resolve(&mut self, plan: Plan, run: Run) -> Option<String> {
        let missed = &mut self.coverage.get_mut(&plan.trial)?.missed;
        let (_, reason) = missed.remove(missed.iter().position(|(it, _)| *it == plan)?);
        self.add(plan, Ok(run));
        Some(reason)
    }

    /// Makes a replayed run the finding of its trial, unless that has one with fewer faults.
    pub(crate) fn keep_if_simplest(&mut self, run: Run) {
        let Some(trial) = run.trial() else { return };
        if self
            .findings
            .get(&trial)
            .is_none_or(|kept| (run.faults, run.steps) < (kept.faults, kept.steps))
        {
            self.findings.insert(trial, run);
        }
    }

    pub(crate) fn has_violation(&self) -> bool {
        !self.unconfirmed_violations.is_empty() || !self.findings.is_empty()
    }

    /// How many schedules ran to a result.
    pub(crate) fn schedules(&self) -> u64 {
        self.coverage.values().map(|coverage| coverage.ran).sum()
    }

    /// How many had no result.
    pub(crate) fn missed(&self) -> u64 {
        self.coverage.values().map(|coverage| coverage.missed.len() as u64).sum()
    }

    pub(crate) fn missed_of(&self, trial: Trial) -> u64 {
        self.coverage.get(&trial).map_or(0, |coverage| coverage.missed.len() as u64)
    }

    pub(crate) fn schedules_of(&self, trial: Trial) -> u64 {
        self.coverage.get(&trial).map_or(0, |coverage| coverage.ran)
    }

    pub(crate) fn outcome(&self, trial: Trial, args: &CheckArgs, profile: &Profile) -> Outcome {
        if let Some(Run { violation: Some(violation), workers, .. }) = self.findings.get(&trial) {
            let finding = Finding {
                fix: Some(advice::fix(violation, profile, args.holders)),
                ..Verdict::Fail.with_detail(&violation.detail)
            };
            return Outcome { finding, workers: workers.clone(), ended: violation.at };
        }
        self.finding(trial, args, profile).into()
    }

    fn finding(&self, trial: Trial, args: &CheckArgs, profile: &Profile) -> Finding {
        let nothing = Coverage::default();
        let coverage = self.coverage.get(&trial).unwrap_or(&nothing);
        if let Some(cause) = self.explained.get(&trial) {
            return Verdict::NotMeasured.with_detail(format!(
                "its schedules fail without their faults too. Fix `{cause}` first"
            ));
        }
        if self.unreplayed.contains(&trial) || self.unconfirmed_violations.contains_key(&trial) {
            return Verdict::NotMeasured.with_detail(
                "one schedule showed a mistake, but its replays did not. The worker may depend on \
                 timing or on chance",
            );
        }
        // A step that depended on timing may not come again. The first line counts such schedules.
        let needs_own_schedule = trial != Trial::EarlyRelease;
        let is_unmeasured = needs_own_schedule && !coverage.is_tested
            || self.missed() * INCONCLUSIVE_DIVISOR > self.missed() + self.schedules();
        let missed = coverage.missed.first().map(|(_, reason)| {
            let all = counted(coverage.ran + self.missed_of(trial), "schedule", "schedules");
            format!("{} of {all} had no result: {reason}", coverage.missed.len())
        });
        if let Some(missed) = missed.as_ref().filter(|_| is_unmeasured) {
            return Verdict::NotMeasured.with_detail(missed);
        }
        let over_budget = self
            .over_budget
            .iter()
            .filter(|(it, is_new_step)| *it == trial && *is_new_step)
            .count();
        if over_budget > 0 && !coverage.is_tested {
            return Verdict::NotMeasured.with_detail("its schedules were left out. Raise --budget");
        }
        if let Some(reason) = self.inapplicable(trial, args, profile) {
            return Verdict::NotApplicable.with_detail(reason);
        }
        if needs_own_schedule && !coverage.is_tested {
            return Verdict::NotMeasured.with_detail(match trial {
                _ if coverage.ran == 0 => "the search did not get that far",
                Trial::Held => "no second worker tried the lock while the first held it",
                _ => {
                    "no worker acquired the lock after its lease had expired. If the \
                     expiry is in the key's value, pass --ttl"
                }
            });
        }
        let schedules = counted(coverage.ran, "schedule", "schedules");
        let is_left_out = self.over_budget.iter().any(|(it, _)| *it == trial);
        let detail = match trial {
            Trial::EarlyRelease if coverage.ran == 0 && missed.is_none() && !is_left_out => {
                "it sends no lock command between the read and the write".to_owned()
            }
            Trial::Crash => format!("{schedules}; {}", self.recovery()),
            _ => schedules,
        };
        let detail = missed.map_or(detail.clone(), |missed| format!("{detail}; {missed}"));
        Finding {
            blocks_for: (trial == Trial::Crash).then_some(self.blocks_for),
            ..Verdict::Pass.with_detail(detail)
        }
    }

    /// States a recovery time only if it was measured. A TTL is none, because traffic may renew it.
    fn recovery(&self) -> String {
        let ttl = seconds(self.blocks_for);
        let Some(measured) = self.recovered_after else {
            return format!("a crash leaves a TTL of up to {ttl}, and the recovery was not timed");
        };
        let recovery = format!("under traffic, it recovered {} after a crash", seconds(measured));
        match self.blocks_for > measured * 2 {
            true => format!("{recovery}, but a crash can leave a TTL of {ttl}"),
            false => recovery,
        }
    }

    fn inapplicable(&self, trial: Trial, args: &CheckArgs, profile: &Profile) -> Option<String> {
        let needs_expiry = matches!(
            trial,
            Trial::Crash | Trial::Handover | Trial::LateRelease | Trial::LateRenewal
        );
        let is_untested = self.coverage.get(&trial).is_some_and(|it| it.ran > 0 && !it.is_tested);
        match trial {
            _ if needs_expiry && args.once && (profile.ttl.is_none() || is_untested) => {
                Some("the guard admits no worker after an expiry".to_owned())
            }
            Trial::LateRelease if profile.release.is_empty() => {
                Some("it sends no command after the write".to_owned())
            }
            Trial::LateRenewal if !self.has_renewal && self.schedules_of(trial) > 0 => {
                Some(format!(
                    "it did not renew its lease in {} of work",
                    seconds(profile.work_time(args.patience))
                ))
            }
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lock::deviations::{Schedule, Timing};

    #[test]
    fn a_retry_replaces_the_miss_of_an_essential_schedule() {
        let schedule = Schedule { actors: 1, deviations: Vec::new() };
        let plan = |timing| Plan { schedule: schedule.clone(), trial: Trial::Crash, timing };
        let [plain, timed] = [None, Some(Timing::Traffic)].map(plan);
        let mut results = SearchResults::default();
        for plan in [&plain, &plain, &timed] {
            results.add(plan.clone(), Err(Inconclusive::new("too slow".to_owned())));
        }
        assert_eq!(results.essential_misses(), [timed.clone(), plain.clone()]);
        assert_eq!(results.resolve(timed, Run::default()).unwrap(), "too slow");
        assert_eq!((results.schedules(), results.missed()), (1, 2));
        assert_eq!(results.essential_misses(), [plain]);
    }
}
