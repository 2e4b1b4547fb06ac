//! The first lines of the report: the result, and why some oversells do not fail the run.

use std::collections::BTreeMap;

use super::checks::{Exclusion, Record};
use locklab_report::{CheckResult, Report, counted};

pub fn answer(report: &Report, records: &[Record], faults: usize) -> String {
    let result = report.result();
    let mut checks = report.parts.iter().flat_map(|part| &part.checks);
    let mut answer =
        match checks.find(|check| check.result == result && result != CheckResult::Passed) {
            Some(check) if result == CheckResult::Failed => {
                format!("FAIL: the check \"{}\" failed.", check.claim)
            }
            Some(check) => format!("Inconclusive: the check \"{}\" was not measured.", check.claim),
            None => format!(
                "Every strategy kept its guarantee through {}.",
                counted(faults as u64, "fault", "faults")
            ),
        };
    let mut excused: BTreeMap<Exclusion, Vec<String>> = BTreeMap::new();
    for record in records {
        for exclusion in &record.exclusions {
            excused.entry(*exclusion).or_default().push(format!("`{}`", record.lock.name()));
        }
    }
    for (exclusion, names) in excused {
        let whose = if names.len() == 1 { "its" } else { "their" };
        let uncovered = format!("a case that {whose} guarantee does not cover");
        let reason = match exclusion {
            Exclusion::LeaseExpired => format!("after a lease expired, {uncovered}"),
            Exclusion::Fault(fault) => format!("during the fault `{}`, {uncovered}", fault.name()),
            Exclusion::Control => "as expected without a distributed lock".to_owned(),
        };
        answer += &format!(" {} oversold {reason}.", names.join(", "));
    }
    answer
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_cli::FaultName;
    use locklab_report::{Claim, Part};
    use locklab_shop::strategy::StrategyId;

    fn report(is_met: Option<bool>) -> Report {
        let mut part = Part::new("test", "a run");
        part.check(Claim::new("test", "it recovers"), "it did", true);
        match is_met {
            Some(is_met) => part.check(Claim::new("test", "no lock is leaked"), "seen", is_met),
            None => part.unknown(Claim::new("test", "no lock is leaked"), "nothing was audited"),
        }
        Report { parts: vec![part], ..Report::new("nemesis") }
    }

    #[test]
    fn passing_run_explains_its_oversells() {
        let record = |lock, exclusions: &[Exclusion]| Record {
            lock,
            exclusions: exclusions.iter().copied().collect(),
            ..Record::default()
        };
        let records = [
            record(StrategyId::None, &[Exclusion::Control]),
            record(
                StrategyId::Safe,
                &[Exclusion::LeaseExpired, Exclusion::Fault(FaultName::RedisKill)],
            ),
            record(StrategyId::Redlock, &[Exclusion::LeaseExpired]),
            record(StrategyId::Atomic, &[]),
        ];
        assert_eq!(
            answer(&report(Some(true)), &records, 3),
            "Every strategy kept its guarantee through 3 faults. `safe`, `redlock` oversold after \
             a lease expired, a case that their guarantee does not cover. `safe` oversold during \
             the fault `redis-kill`, a case that its guarantee does not cover. `none` oversold as \
             expected without a distributed lock."
        );
    }

    #[test]
    fn unmet_check_comes_first() {
        let failed = answer(&report(Some(false)), &[], 3);
        assert_eq!(failed, "FAIL: the check \"no lock is leaked\" failed.");
        let unknown = answer(&report(None), &[], 3);
        assert_eq!(unknown, "Inconclusive: the check \"no lock is leaked\" was not measured.");
    }
}
