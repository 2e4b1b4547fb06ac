//! Writes the report of `locklab nemesis`.

use std::{collections::BTreeMap, fmt::Display, iter};

use serde_json::json;
use tokio::time::Duration;

use super::{
    Phase,
    checks::Record,
    faults::{COVERAGE_FAULTS, FaultEffect, is_control, may_stick},
    reconcile::{Count, Violation},
    workload::Workload,
};
use locklab_cli::FaultName;
use locklab_lab_report::strategy_names;
use locklab_report::{
    Claim, LockOutcome, Part, Picture, Table, Timeline, counted,
    timeline::{Lane, Meaning, Shade, Span},
};
use locklab_shop::{registry::Definition, strategy::server::Store};

/// The reason given if the run ended before any product was audited.
const NOT_AUDITED: &str = "no product was audited";
/// The hint for what a run lacks, if it used all of its time.
const RUN_LONGER: &str = ". Increase --duration";

/// Adds all results to a part. `faults` are those that could have been injected.
/// `is_complete`: neither an error nor a signal ended the run.
pub fn write_report(
    part: &mut Part,
    workload: &Workload,
    records: &[Record],
    phases: &[Phase],
    faults: &[FaultName],
    is_complete: bool,
) {
    // A run without faults ends at once, whatever its duration.
    let hint = if is_complete && !faults.is_empty() { RUN_LONGER } else { "" };
    let mut all = Count::default();
    records.iter().for_each(|record| all.add(&record.count));
    check_all(part, records, &all, hint);
    check_recoveries(part, records, phases, hint);
    records.iter().for_each(|record| check_guarantee(part, record));
    check_coverage(part, records, phases, faults, &all, hint);
    part.measure("purchases", "purchases", "total", vec![all.all as f64]);
    let columns = [
        ("strategy", "strategy"),
        ("purchases", "purchases"),
        ("confirmed", "confirmed"),
        ("unknown", "unknown"),
        ("expired", "expired"),
        ("fenced", "fenced"),
        ("ledgers", "ledgers"),
        ("ledgers-lost", "lost"),
    ];
    let title = "Purchases by strategy. Each product has a ledger of its sales. The last two \
        columns count the ledgers that were audited and the ledgers that were lost";
    part.table("purchases", title, &columns, records.iter().map(row).collect());
    part.tables.extend(recoveries(records, phases));
    part.pictures.extend(timeline(workload, phases).map(Picture::Timeline));
    part.evidence.extend(phases.iter().map(|phase| {
        let recovery = |(record, it): (&Record, &Option<Duration>)| {
            (record.lock.name(), it.map(|it| it.as_secs_f64() * 1e3))
        };
        json!({
            "fault": phase.scheduled.name.name(),
            "victim": phase.scheduled.victim,
            "length_ms": phase.scheduled.length.as_millis(),
            "from_ns": phase.span.from_ns,
            "until_ns": phase.span.until_ns,
            "recovery_ms":
                records.iter().zip(&phase.recoveries).map(recovery).collect::<BTreeMap<_, _>>(),
        })
    }));
    part.evidence.extend(records.iter().map(|record| {
        json!({
            "lock": record.lock.name(),
            "told": record.count,
            "breaches": record.violations.iter().map(|(_, observed)| observed).collect::<Vec<_>>(),
            "sold_twice_where_not_promised": record.excused,
        })
    }));
}

/// Checks what must hold for every strategy, even for unsafe ones.
fn check_all(part: &mut Part, records: &[Record], all: &Count, hint: &str) {
    let has_failed_audits = records.iter().any(|record| !record.unaudited.is_empty());
    let hint = if has_failed_audits { "" } else { hint };
    let ledgers: u64 = records.iter().map(|record| record.ledgers.0).sum();
    let Count { all: purchases, sold, unknown, .. } = all;
    let mut check = |violation, claim: Claim, success: String, checked: u64| {
        let violations_of = violations_of(records, &violation);
        match (&violations_of[..], checked) {
            ([], 0) => part.unknown(claim, format!("{NOT_AUDITED}{hint}")),
            ([], _) => part.check(claim, success, true),
            _ => part.check(claim, first(&violations_of), false),
        }
    };
    let claim = Claim::new(
        "sales-recorded",
        "the data store recorded every confirmed sale. Any other recorded sale belongs to a \
         request with an unknown outcome",
    );
    let products = counted(ledgers, "product", "products");
    let sales = counted(*sold, "sale", "sales");
    let unsure = counted(*unknown, "purchase", "purchases");
    let observed = format!(
        "responses confirmed {sales}, and {unsure} had an unknown outcome. Locklab audited \
         {products}"
    );
    check(Violation::Ledger, claim, observed, ledgers);
    if records.iter().any(|record| record.lock.definition().store != Store::Redis) {
        let claim = Claim::new("sales-atomic", "every SQL sale is all or nothing");
        let compared = records.iter().map(|record| record.compared).sum();
        let products = counted(compared, "product", "products");
        let observed = format!("the units sold equal the sum of the orders, for {products}");
        check(Violation::PartialSale, claim, observed, compared);
    }
    let claim = Claim::new("audit-correct", "/audit passes only if the sales and the stock add up");
    check(
        Violation::Audit,
        claim,
        format!("the test checked the audit result of {products}"),
        ledgers,
    );
    let claim =
        Claim::new("responses-valid", "every response is valid, and the only server error is 503");
    let observed =
        format!("the clients attempted {}", counted(*purchases, "purchase", "purchases"));
    check(Violation::InvalidResponse, claim, observed, *purchases);
    let unaudited: Vec<&String> = records.iter().flat_map(|record| &record.unaudited).collect();
    if !unaudited.is_empty() {
        part.unknown(Claim::new("products-audited", "every product is audited"), first(&unaudited));
    }
    let stuck: Vec<&String> = records.iter().flat_map(|record| &record.stuck).collect();
    let claim = Claim::new("no-leaked-lock", "no lock is leaked");
    match (&stuck[..], *purchases) {
        ([], 0) => part.unknown(claim, format!("{NOT_AUDITED}{hint}")),
        ([], _) => {
            let observed = "the test found no lock that stayed held after its purchases ended";
            part.check(claim, with_exemptions(observed, records), true);
        }
        _ => part.check(claim, first(&stuck), false),
    }
}

/// Appends the strategies that the leak and recovery checks skip, so that a pass does not vouch
/// for them.
fn with_exemptions(observed: &str, records: &[Record]) -> String {
    let exempt = records
        .iter()
        .map(|record| record.lock.definition())
        .filter(|strategy| may_stick(strategy));
    let notes = exempt.map(|strategy| {
        format!(". `{}` was not checked, because it is known to leak its lock", strategy.name)
    });
    iter::once(observed.to_owned()).chain(notes).collect()
}

/// The evidence for each violation of this kind.
fn violations_of<'a>(records: &'a [Record], violation: &Violation) -> Vec<&'a String> {
    let all = records.iter().flat_map(|record| &record.violations);
    all.filter(|(it, _)| it == violation).map(|(_, observed)| observed).collect()
}

/// The number of findings, and the first of them. There is at least one.
fn first(violations_of: &[impl Display]) -> String {
    match violations_of.len() {
        1 => violations_of[0].to_string(),
        all => format!("{}. This is the first of {all} findings", violations_of[0]),
    }
}

fn check_recoveries(part: &mut Part, records: &[Record], phases: &[Phase], hint: &str) {
    let mut unrecovered = Vec::new();
    for phase in phases {
        let name = phase.scheduled.name.name();
        for (record, recovery) in records.iter().zip(&phase.recoveries) {
            let definition = record.lock.definition();
            if recovery.is_none() && !may_stick(definition) {
                unrecovered
                    .push(format!("`{}` did not recover from the fault `{name}`", definition.name));
            }
        }
        if !phase.is_healthy {
            unrecovered
                .push(format!("a Locklab instance did not become ready after the fault `{name}`"));
        }
    }
    let claim = Claim::new("recovery", "every strategy recovers after every fault");
    match (phases, &unrecovered[..]) {
        ([], _) => part.unknown(claim, format!("no fault was injected{hint}")),
        (_, []) => {
            let faults = counted(phases.len() as u64, "fault", "faults");
            let observed = format!("the test injected {faults}");
            part.check(claim, with_exemptions(&observed, records), true);
        }
        _ => part.check(claim, first(&unrecovered), false),
    }
}

fn check_guarantee(part: &mut Part, record: &Record) {
    let Record { lock, excused, ledgers: (ledgers, _), count, .. } = record;
    let name = lock.name();
    let sold = count.sold;
    let excused = *excused;
    let oversells = violations_of(std::slice::from_ref(record), &Violation::Oversell);
    let is_wrong = excused > 0 || !oversells.is_empty();
    part.record_outcome(
        name,
        match sold {
            _ if is_wrong => Some(LockOutcome::Inconsistent),
            0 => None,
            _ if count.fenced > 0 => Some(LockOutcome::StaleWriteRejected),
            _ => Some(LockOutcome::NoOversell),
        },
    );
    if is_control(lock.definition()) {
        let oversold = counted(excused, "product was", "products were");
        let audited = counted(*ledgers, "product", "products");
        let observed = format!("{oversold} oversold. Locklab audited {audited}");
        let claim = Claim::control(
            format!("control-oversell.{name}"),
            format!("`{name}` oversells, and the audit detects it"),
        );
        // An oversell that the audit misses fails the check of `/audit`.
        return match (excused, ledgers) {
            (0, 0) => part.unknown(claim, "no product was audited"),
            (0, _) => part.unknown(claim, format!("{observed}. Increase --duration or --rate")),
            _ => part.check(claim, observed, true),
        };
    }
    let claim = Claim::new(
        format!("no-oversell.{name}"),
        format!("`{name}` does not oversell while its guarantee applies"),
    );
    let beyond = match excused {
        0 => String::new(),
        products => {
            let products = counted(products, "product was", "products were");
            format!(". {products} oversold while the guarantee did not apply")
        }
    };
    let units = counted(sold, "unit was", "units were");
    match (&oversells[..], sold) {
        ([], 0) => part.unknown(claim, "nothing was sold"),
        ([], _) => part.check(claim, format!("{units} sold{beyond}"), true),
        _ => part.check(claim, first(&oversells), false),
    }
}

/// Coverage checks: unless these events occurred, the run proves nothing about them. Skips those
/// that the selected faults and strategies cannot cause.
fn check_coverage(
    part: &mut Part,
    records: &[Record],
    phases: &[Phase],
    faults: &[FaultName],
    all: &Count,
    hint: &str,
) {
    let mut check =
        |fault: FaultName, concerns: fn(&Definition) -> bool, claim: Claim, count: u64| {
            if !faults.contains(&fault) || !records.iter().any(|it| concerns(it.lock.definition()))
            {
                return;
            }
            let was_injected = phases.iter().any(|phase| phase.scheduled.name == fault);
            match count {
                0 if was_injected => {
                    part.unknown(claim, format!("this did not happen during the run{hint}"));
                }
                0 => {
                    let name = fault.name();
                    let reason = format!("the fault `{name}` was never injected{hint}");
                    part.unknown(claim, reason);
                }
                _ => {
                    let times = counted(count, "time", "times");
                    part.check(claim, format!("this happened {times}"), true);
                }
            }
        };
    let [stop, replies] = COVERAGE_FAULTS;
    let claim = Claim::new("expiry-covered", "at least one lock expired mid-work");
    check(stop, |strategy| strategy.has_lock() && !is_control(strategy), claim, all.outlived);
    let claim = Claim::new(
        "lost-response-covered",
        "at least one client lost the response to a sale, and confirmed the sale by retrying",
    );
    check(replies, |strategy| strategy.store == Store::Redis, claim, all.unheard);
}

fn row(record: &Record) -> Vec<String> {
    let Record { lock, count, ledgers: (compared, lost), .. } = record;
    let Count { all, sold, unknown, outlived, fenced, .. } = count;
    let numbers = [all, sold, unknown, outlived, fenced, compared, lost].map(u64::to_string);
    iter::once(lock.name().to_owned()).chain(numbers).collect()
}

/// A table of each strategy's recovery time per fault. A repeated fault shows its maximum.
fn recoveries(records: &[Record], phases: &[Phase]) -> Option<Table> {
    let locks: Vec<&Definition> = records.iter().map(|record| record.lock.definition()).collect();
    let mut names: Vec<FaultName> = phases.iter().map(|phase| phase.scheduled.name).collect();
    names.sort();
    names.dedup();
    let rows = names.iter().map(|&name| {
        let cells = locks.iter().enumerate().map(|(number, lock)| {
            if !FaultEffect::of(name).hits(lock) {
                return String::new();
            }
            let of_name = phases.iter().filter(|phase| phase.scheduled.name == name);
            let longest = of_name.map(|phase| phase.recoveries[number].unwrap_or(Duration::MAX));
            match longest.max() {
                // The test does not wait for such a strategy.
                None | Some(Duration::MAX) if may_stick(lock) => "unknown".to_owned(),
                None | Some(Duration::MAX) => "never".to_owned(),
                Some(longest) => format!("{:.1}", longest.as_secs_f64()),
            }
        });
        iter::once(name.name()).chain(cells).collect()
    });
    let heads = iter::once("fault").chain(locks.iter().map(|lock| lock.name));
    let columns = Vec::from_iter(heads.map(|name| (name, name)));
    let title = "Recovery time in seconds. It is the time from the end of a fault until the \
        affected strategy makes its next sale";
    // A fault may hit none of the selected strategies.
    let rows: Vec<_> =
        rows.filter(|row: &Vec<String>| row[1..].iter().any(|it| !it.is_empty())).collect();
    (!rows.is_empty()).then(|| Table::new("recovery-time", title, &columns, rows))
}

/// A timeline of the faults, and of the sales of each strategy.
fn timeline(workload: &Workload, phases: &[Phase]) -> Option<Timeline> {
    let from_ns = phases.first()?.span.from_ns;
    let until_ns = phases.last()?.span.until_ns;
    let lane = |name: &str, spans| Lane::new(name, spans, Vec::new());
    let faults = lane("faults", phases.iter().map(|phase| phase.span).collect());
    let strategies = workload.strategies.iter().map(|products| {
        let sales = products.sales.lock().clone();
        let spans = sales.into_iter().filter(|span| span.until_ns >= from_ns);
        let spans = spans.map(|span| Span { from_ns: span.from_ns.max(from_ns), ..span });
        lane(products.lock.name(), spans.collect())
    });
    Some(Timeline {
        title: "Sales during faults".to_owned(),
        from_ns,
        until_ns,
        origin_ns: None,
        legend: vec![
            (Shade::Overlap, Meaning::event("fault active", "a fault is injected")),
            (Shade::Granted, Meaning::event("selling", "{who} is selling")),
        ],
        letters: Vec::new(),
        lanes: iter::once(faults).chain(strategies).collect(),
        identifiers: strategy_names(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::nemesis::faults::ScheduledFault;
    use locklab_report::CheckResult;
    use locklab_shop::strategy::StrategyId;

    #[test]
    fn a_longer_run_is_advised_only_if_it_can_help() {
        let is_advised = |record: Record, faults: &[FaultName], is_complete| {
            let mut part = Part::new("test", "a run");
            let workload = Workload::new(&[]).unwrap();
            write_report(&mut part, &workload, &[record], &[], faults, is_complete);
            part.checks[0].seen.ends_with(RUN_LONGER)
        };
        let faults = [FaultName::RedisKill];
        assert!(is_advised(Record::default(), &faults, true));
        assert!(!is_advised(Record::default(), &faults, false));
        assert!(!is_advised(Record::default(), &[], true));
        let failed = Record { unaudited: vec!["timed out".to_owned()], ..Record::default() };
        assert!(!is_advised(failed, &faults, true));
    }

    #[test]
    fn unchecked_claims_are_unknown() {
        let mut part = Part::new("test", "a run that was stopped at once");
        check_all(&mut part, &[Record::default()], &Count::default(), "");
        assert!(
            part.checks.iter().all(|check| check.result == CheckResult::Inconclusive),
            "{:?}",
            part.checks
        );
    }

    #[test]
    fn a_pass_names_the_strategies_that_it_skipped() {
        let report = |lock, recovery| {
            let records = [Record { lock, ..Record::default() }];
            let name = FaultName::RedisKill;
            let phases = [Phase {
                scheduled: ScheduledFault { name, victim: 0, length: Duration::ZERO },
                span: Span { from_ns: 0, until_ns: 0, shade: Shade::Overlap },
                recoveries: vec![recovery],
                is_healthy: true,
            }];
            let mut part = Part::new("test", "a run");
            check_all(&mut part, &records, &Count { all: 1, ..Count::default() }, "");
            check_recoveries(&mut part, &records, &phases, "");
            let passes = part.checks.iter().filter(|check| check.result == CheckResult::Passed);
            let exemptions = passes.filter(|check| check.seen.contains("was not checked")).count();
            (exemptions, recoveries(&records, &phases).unwrap().rows[0][1].clone())
        };
        assert_eq!(report(StrategyId::Naive, None), (2, "unknown".to_owned()));
        assert_eq!(report(StrategyId::Safe, None), (0, "never".to_owned()));
        assert_eq!(report(StrategyId::Safe, Some(Duration::from_secs(1))), (0, "1.0".to_owned()));
    }

    #[test]
    fn control_without_an_oversell_is_unknown() {
        let result = |ledgers, excused| {
            let mut part = Part::new("test", "a run");
            let lock = StrategyId::None;
            let ledgers = (ledgers, 0);
            check_guarantee(&mut part, &Record { lock, ledgers, excused, ..Record::default() });
            part.checks[0].result
        };
        assert_eq!(
            result(0, 0),
            CheckResult::Inconclusive,
            "it was stopped before anything was judged"
        );
        assert_eq!(result(3, 0), CheckResult::Inconclusive, "the race never happened");
        assert_eq!(result(3, 1), CheckResult::Passed);
    }

    #[test]
    fn missing_coverage_is_inconclusive() {
        let result = |lock, faults: &[FaultName], injected: &[FaultName], unheard| {
            let phase = |&name: &FaultName| Phase {
                scheduled: ScheduledFault { name, victim: 0, length: Duration::ZERO },
                span: Span { from_ns: 0, until_ns: 0, shade: Shade::Overlap },
                recoveries: Vec::new(),
                is_healthy: true,
            };
            let phases: Vec<Phase> = injected.iter().map(phase).collect();
            let mut part = Part::new("test", "a run");
            let all = Count { unheard, ..Count::default() };
            let records = [Record { lock, ..Record::default() }];
            check_coverage(&mut part, &records, &phases, faults, &all, "");
            part.checks.pop().map(|check| (check.result, check.seen.contains("never injected")))
        };
        let atomic = StrategyId::Atomic;
        let replies = [FaultName::RedisReplies];
        assert_eq!(result(atomic, &replies, &[], 0), Some((CheckResult::Inconclusive, true)));
        assert_eq!(result(atomic, &replies, &replies, 0), Some((CheckResult::Inconclusive, false)));
        assert_eq!(result(atomic, &replies, &replies, 2), Some((CheckResult::Passed, false)));
        assert_eq!(result(atomic, &[FaultName::RedisKill], &[], 0), None, "it was not selected");
        assert_eq!(result(StrategyId::PostgresAtomic, &replies, &replies, 0), None, "it cannot");
    }
}
