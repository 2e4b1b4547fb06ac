//! The strategies that sold correctly only because nothing put their lock to the test.

use std::{cell::RefCell, collections::BTreeSet};

use super::{expected_result::Guarantee, race::Race};
use locklab_report::{CheckResult, Report, RunEntry};
use locklab_shop::{outcome::Outcome, strategy_key::StrategyKey};

/// Why a race has not tested a lock.
pub const NO_OVERLAP: &str = "the records show no overlap that a broken lock would fail. Raise \
    --work or --concurrency";

/// Tracks by name which strategies a scenario has put to the test.
#[derive(Default)]
pub struct Tested(RefCell<BTreeSet<&'static str>>);

impl Tested {
    /// Notes a run. One that tested the lock is enough.
    pub fn note(&self, lock: StrategyKey, is_tested: bool) {
        self.0.borrow_mut().extend(is_tested.then_some(lock.row().name));
    }

    /// Notes a race, of whose purchases `contended` found the lock held.
    pub fn note_race(&self, race: &Race, entries: &[RunEntry], contended: usize) {
        // An atomic write has no lock to test.
        let is_atomic = !race.lock.has_waiters() && !race.lock.row().heeds_retry();
        let is_rejected = |it: &RunEntry| it.retries > 0 || it.outcome == Outcome::Conflict;
        let has_collided = contended > 0 || entries.iter().any(is_rejected);
        let must_oversell = Guarantee::listed(race) == Guarantee::Oversell;
        let is_in_turns = race.no_contention_reason().is_some();
        self.note(race.lock, !must_oversell && !is_in_turns && (has_collided || is_atomic));
    }

    /// Adds to the verdict which strategies passed without a test. A check that is not met says so
    /// itself.
    pub fn disclose(self, report: &mut Report, reason: &str) {
        let mut exempt: BTreeSet<&str> = self.0.into_inner();
        for part in &report.parts {
            let is_met = part.checks.iter().all(|it| it.met == CheckResult::Yes);
            let failed = part.locks.iter().filter(|(_, it)| !it.is_right() || !is_met);
            exempt.extend(failed.map(|(name, _)| name.as_str()));
        }
        let names = report.parts.iter().flat_map(|part| part.locks.keys());
        let names = names.filter(|name| !exempt.contains(name.as_str()));
        let names = Vec::from_iter(BTreeSet::from_iter(names.map(|name| format!("`{name}`"))));
        if !names.is_empty() {
            let verb = if names.len() == 1 { "was" } else { "were" };
            let answer = report.answer.take().map(|it| it + " ").unwrap_or_default();
            report.answer = Some(format!(
                "{answer}{} {verb} not tested for mutual exclusion, because {reason}.",
                names.join(", ")
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use locklab_locks::wait::RetryOptions;
    use locklab_report::{LockOutcome, Part};
    use tokio::time::Duration;

    use super::*;

    #[test]
    fn a_race_tests_a_lock_only_if_a_broken_one_would_fail() {
        for (name, processes, contended, outcome, is_disclosed) in [
            ("safe", 1, 1, LockOutcome::SoldExactly, false),
            ("safe", 1, 0, LockOutcome::SoldExactly, true),
            ("safe", 1, 0, LockOutcome::SoldTwice, false),
            ("mutex", 1, 1, LockOutcome::SoldExactly, false),
            ("mutex", 2, 1, LockOutcome::SoldExactly, true),
            ("none", 1, 0, LockOutcome::SoldExactly, true),
            ("optimistic", 1, 0, LockOutcome::SoldExactly, true),
            ("atomic", 1, 0, LockOutcome::SoldExactly, false),
        ] {
            let race = Race {
                scenario: "oversell",
                lock: name.parse().unwrap(),
                units: 1,
                buyers: 4,
                processes,
                work: Duration::ZERO,
                ttl: Duration::from_secs(5),
                patience: RetryOptions::default(),
                mistake: None,
            };
            let mut part = Part::new(name);
            part.did(name, Some(outcome));
            let mut report = Report { parts: vec![part], ..Report::new("oversell") };
            let tested = Tested::default();
            tested.note_race(&race, &[], contended);
            tested.disclose(&mut report, NO_OVERLAP);
            assert_eq!(report.answer.is_some(), is_disclosed, "{name} {processes} {contended}");
        }
    }
}
