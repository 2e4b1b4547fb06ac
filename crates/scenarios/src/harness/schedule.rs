//! Decides whether an unmet check has failed, or is inconclusive because of a measured stall.

use tokio::time::Duration;

use super::AGAIN;
use locklab_report::{Claim, Part};
use locklab_shop::outcome::Outcome;

/// Ordinary latency can use up a margin this short, without any stall.
const MARGIN_MIN: Duration = Duration::from_millis(50);

/// The timing of an experiment whose result depends on real durations.
#[derive(Debug, Clone, Copy)]
pub struct Schedule {
    /// The delay that the experiment tolerates, such as the part of a TTL that the work leaves.
    pub margin: Duration,
    /// The stall that was measured during the experiment.
    pub stall: Duration,
}

impl Schedule {
    /// Why an unmet check is inconclusive, if it is. Half the margin suffices, because the
    /// experiment's other processes are likely to have stalled too.
    pub fn excuse(self) -> Option<String> {
        let margin_ms = self.margin.as_millis();
        if self.margin <= MARGIN_MIN {
            Some(format!("The flags leave a margin of only {margin_ms} ms for delays"))
        } else if self.stall >= self.margin / 2 {
            let stall_ms = self.stall.as_millis();
            Some(format!(
                "Locklab stalled for {stall_ms} ms, with a margin of {margin_ms} ms; {AGAIN}"
            ))
        } else {
            None
        }
    }

    /// Adds a check that a delay can leave unmet. Never use it for a safety property.
    pub fn check(self, part: &mut Part, claim: Claim, observed: String, is_met: bool) {
        match self.excuse() {
            Some(excuse) if !is_met => part.unknown(claim, format!("{observed}. {excuse}")),
            _ => part.check(claim, observed, is_met),
        }
    }
}

/// The result of an experiment that schedules two purchases around a fault.
#[derive(Debug, Clone, Copy)]
pub struct Purchases {
    /// The outcomes of the buyer that started first, and of the other one.
    pub outcomes: [Outcome; 2],
    pub audit_passed: bool,
    pub schedule: Schedule,
}

impl Purchases {
    /// Adds a check. No stall excuses a failed audit or a double sale.
    pub fn check(self, part: &mut Part, claim: Claim, observed: String, is_met: bool) {
        // After a failover, the audit can pass although both buyers were sold the unit.
        if self.audit_passed && self.outcomes != [Outcome::Sold; 2] {
            self.schedule.check(part, claim, observed, is_met);
        } else {
            part.check(claim, observed, is_met);
        }
    }
}

#[cfg(test)]
mod tests {
    use locklab_report::CheckResult::{self, Failed, Inconclusive, Passed};
    use locklab_shop::outcome::Outcome::{Busy, Lost, Sold, SoldOut, Unavailable};

    use super::*;

    fn schedule(margin_ms: u64, stall_ms: u64) -> Schedule {
        Schedule {
            margin: Duration::from_millis(margin_ms),
            stall: Duration::from_millis(stall_ms),
        }
    }

    fn result(purchases: Purchases, is_met: bool) -> CheckResult {
        let mut part = Part::new("test", "an experiment");
        purchases.check(&mut part, Claim::new("test", "a claim"), String::new(), is_met);
        part.checks[0].result
    }

    #[test]
    fn unmet_check_is_inconclusive_only_after_a_stall_or_without_a_margin() {
        for outcomes in [[Sold, SoldOut], [Lost, Busy], [Sold, Lost], [Unavailable, Sold]] {
            for (schedule, expected) in [
                (schedule(1_000, 0), Failed),
                (schedule(1_000, 499), Failed),
                (schedule(1_000, 500), Inconclusive),
                (schedule(51, 0), Failed),
                (schedule(50, 0), Inconclusive),
            ] {
                let purchases = Purchases { outcomes, audit_passed: true, schedule };
                assert_eq!(result(purchases, false), expected, "{purchases:?}");
                assert_eq!(result(purchases, true), Passed, "{purchases:?}");
            }
        }
    }

    #[test]
    fn failed_audit_and_double_sale_are_never_excused() {
        for schedule in [schedule(1_000, 5_000), schedule(0, 0)] {
            for (outcomes, audit_passed) in [([Sold, Lost], false), ([Sold, Sold], true)] {
                let purchases = Purchases { outcomes, audit_passed, schedule };
                assert_eq!(result(purchases, false), Failed, "{purchases:?}");
            }
        }
    }

    #[test]
    fn excuse_states_the_measured_stall() {
        let excuse = "Locklab stalled for 620 ms, with a margin of 750 ms; run it again";
        assert_eq!(schedule(750, 620).excuse().unwrap(), excuse);
    }
}
