//! The strategies that sold correctly only because their scenario tests something else than
//! mutual exclusion.

use std::{cell::RefCell, collections::BTreeSet};

use locklab_report::{CheckResult, Report};
use locklab_shop::{audit::Tested, strategy::StrategyId};

/// Tracks by name which strategies a scenario has put to the test.
#[derive(Default)]
pub struct TestedLocks(RefCell<BTreeSet<&'static str>>);

impl TestedLocks {
    /// Notes what the audit says of a run. One that tested the lock is enough.
    pub fn note(&self, lock: StrategyId, tested: Tested) {
        self.0.borrow_mut().extend((tested == Tested::Yes).then_some(lock.name()));
    }

    /// Adds to the verdict which strategies passed without a test. A check that is not met says so
    /// itself.
    pub fn disclose(self, report: &mut Report, reason: &str) {
        let mut exempt: BTreeSet<&str> = self.0.into_inner();
        for part in &report.parts {
            let is_met = part.checks.iter().all(|it| it.result == CheckResult::Passed);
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
    use locklab_report::{LockOutcome, Part};

    use super::*;

    #[test]
    fn only_an_untested_pass_is_disclosed() {
        for (audited, outcome, is_disclosed) in [
            (Tested::Yes, LockOutcome::NoOversell, false),
            (Tested::NoOverlap, LockOutcome::NoOversell, true),
            (Tested::NoOverlap, LockOutcome::Oversold, false),
        ] {
            let mut part = Part::new("test", "safe");
            part.record_outcome("safe", Some(outcome));
            let mut report = Report { parts: vec![part], ..Report::new("crash") };
            let tested = TestedLocks::default();
            tested.note("safe".parse().unwrap(), audited);
            tested.disclose(&mut report, "its holder was killed");
            assert_eq!(report.answer.is_some(), is_disclosed, "{audited:?} {outcome:?}");
        }
    }
}
