//! Tells a failed check from a run that a slow machine threw off its schedule.

use super::AGAIN;
use locklab_report::Part;
use locklab_shop::outcome::Outcome;

/// The result of an experiment that schedules two purchases around a fault.
#[derive(Debug, Clone, Copy)]
pub struct Purchases {
    /// The outcomes of the buyer that started first, and of the other one.
    pub outcomes: [Outcome; 2],
    pub audit_passed: bool,
}

impl Purchases {
    /// Adds a check. An unmet claim is inconclusive if a delay explains it, but never if the audit
    /// failed.
    pub fn check(self, part: &mut Part, claim: impl Into<String>, seen: String, is_met: bool) {
        match self.delay() {
            Some(delay) if !is_met => part.unknown(claim, format!("{seen}. {delay}; {AGAIN}")),
            _ => part.check(claim, seen, is_met),
        }
    }

    /// The sign of a delay in the outcomes, if there is one.
    fn delay(self) -> Option<&'static str> {
        if !self.audit_passed {
            None
        } else if self.outcomes == [Outcome::Sold, Outcome::SoldOut] {
            Some("The first buyer finished before the second one read the stock")
        } else if self.outcomes.contains(&Outcome::Lost) {
            Some("A lease may have expired too early")
        } else if self.outcomes.contains(&Outcome::Unavailable) {
            Some("A backend may have been too slow")
        } else {
            None
        }
    }
}

#[cfg(test)]
mod tests {
    use locklab_report::CheckResult;
    use locklab_shop::outcome::Outcome::{Busy, Fenced, Lost, Sold, SoldOut, Unavailable};

    use super::*;

    fn result(outcomes: [Outcome; 2], audit_passed: bool, is_met: bool) -> CheckResult {
        let mut part = Part::new("an experiment");
        Purchases { outcomes, audit_passed }.check(&mut part, "a claim", String::new(), is_met);
        part.checks[0].met
    }

    #[test]
    fn a_delay_is_inconclusive_unless_the_audit_failed() {
        for outcomes in [[Sold, SoldOut], [Lost, Busy], [Sold, Lost], [Unavailable, Sold]] {
            assert_eq!(result(outcomes, true, false), CheckResult::Unknown, "{outcomes:?}");
            assert_eq!(result(outcomes, false, false), CheckResult::No, "{outcomes:?}");
            assert_eq!(result(outcomes, true, true), CheckResult::Yes, "{outcomes:?}");
        }
    }

    #[test]
    fn other_unmet_claims_fail() {
        // After a failover, the audit can pass although both buyers were sold the unit.
        for outcomes in [[Sold, Sold], [Sold, Busy], [Fenced, Sold], [Busy, Busy]] {
            assert_eq!(result(outcomes, true, false), CheckResult::No, "{outcomes:?}");
        }
    }
}
