//! Tests of the advice and the rulings, on typical cases and on every combination of flags.

use tokio::time::Duration;

use super::*;
use crate::advise::{case::WorkWhen, summary, workload::Workload};
use locklab_cli::Failover;

fn case(change: Change, double_sale: DoubleSale) -> Case {
    let work = Duration::from_millis(5);
    let worst = Duration::from_secs(1);
    Case { work, worst, buyers: 8, double_sale, change, ..Case::default() }
}

fn decide(case: &Case) -> Decision {
    let Case { work, worst, buyers, holders, .. } = *case;
    let workload = Workload { work: Some(work), worst: Some(worst), buyers: Some(buyers), holders };
    Decision::from_case(case.clone(), &workload)
}

/// The names of the strategies that fit, in order: those without a lock service, and the locks.
fn fitting(case: &Case) -> (Vec<&'static str>, Vec<&'static str>) {
    let fits =
        assessments(&decide(case)).into_iter().filter(|(_, it)| it.is_ok()).map(|(id, _)| id);
    let (locks, others): (Vec<_>, Vec<_>) = fits.partition(|id| is_lock(*id));
    let names = |ids: Vec<StrategyId>| ids.into_iter().map(|id| id.name()).collect();
    (names(others), names(locks))
}

fn ruling_on(case: &Case, name: &str) -> Fit {
    assessments(&decide(case)).into_iter().find(|(id, _)| id.name() == name).unwrap().1
}

#[track_caller]
fn rejection(case: &Case, name: &str) -> String {
    ruling_on(case, name).expect_err(name)
}

/// Every combination of the flags that select advice, with a light and a heavy workload.
fn all_cases() -> Vec<Case> {
    fn vary<T: Copy>(cases: &[Case], values: &[T], set: impl Fn(&mut Case, T)) -> Vec<Case> {
        let pairs = cases.iter().flat_map(|case| values.iter().map(move |it| (case.clone(), *it)));
        let set = |(mut case, value): (Case, T)| {
            set(&mut case, value);
            case
        };
        pairs.map(set).collect()
    }
    use Backend::*;
    use DoubleSale::*;
    use WorkWhen::*;
    let kinds = [Change::Counter, Change::Row].map(|change| {
        [(AfterSale, false), (BeforeSale, false), (BeforeSale, true), (Once, false)].map(
            |(work_when, local_work)| Case { work_when, local_work, ..case(change, Forbidden) },
        )
    });
    let jobs = [Target::Api, Target::Database, Target::Storage]
        .map(|target| Case { target, ..case(Change::Outside, Forbidden) });
    let cases = [kinds.as_flattened(), &jobs].concat();
    let cases = vary(&cases, &[Annoying, Forbidden], |case, it| case.double_sale = it);
    let cases =
        vary(&cases, &[ProcessCount::One, ProcessCount::Many], |case, it| case.processes = it);
    let cases = vary(&cases, &[Failover::No, Failover::Yes], |case, it| case.failover = it);
    let cases = vary(&cases, &[(5, 8), (123_456, 1_000_000)], |case, (millis, buyers)| {
        let work = Duration::from_millis(millis);
        (case.work, case.worst, case.buyers) = (work, 10 * work, buyers);
    });
    let servers: [&[Backend]; 8] =
        [&[], &[Redis], &[Redlock], &[Etcd], &[ZooKeeper], &[Postgres], &[MySql], &[Redis, MySql]];
    vary(&cases, &servers, |case, it| case.servers = it.to_vec())
}

#[test]
fn rulings_agree_with_the_advice() {
    for case in all_cases() {
        let decision = decide(&case);
        let Some(strategy) = decision.advice.strategy else {
            assert!(case.is_job() && case.is_duplicate_harmful(), "{case:?}");
            continue;
        };
        let definition = strategy.definition();
        assert!(!case.calls_service() || is_atomic(definition), "a lock during a call: {case:?}");
        let is_trivial = case.processes == ProcessCount::One && !case.is_duplicate_harmful();
        assert!(strategy != StrategyId::Mutex || is_trivial, "{case:?}");
        // Advice to move the stock, or to add a backend, is about another case.
        let is_moved = !case.is_job() && definition.store != case.store();
        if !is_moved && case.has(definition.backend) {
            let (first, assessment) = assessments(&decision).remove(0);
            assert!(first == strategy && assessment.is_ok(), "{}: {case:?}", definition.name);
        }
    }
}

#[test]
fn every_summary_fits_one_screen() {
    for case in all_cases() {
        let decision = decide(&case);
        let text = summary::render(&decision, decision.advice.measured_as.map(|_| "a line"), 80);
        let text = dialoguer::console::strip_ansi_codes(&text);
        assert!(text.lines().count() <= 25, "{text}");
        assert!(text.lines().all(|line| line.chars().count() <= 80), "{text}");
    }
}

#[test]
fn local_work_needs_a_read_before_the_write() {
    let after = case(Change::Counter, DoubleSale::Forbidden);
    assert_eq!(fitting(&after).0[..2], ["atomic", "postgres-atomic"]);
    let local = Case { work_when: WorkWhen::BeforeSale, local_work: true, ..after };
    assert!(fitting(&local).0.iter().all(|name| !name.ends_with("atomic")));
    assert_eq!(fitting(&local).0[0], "optimistic");
}

#[test]
fn a_hot_row_is_pointed_to_skip_locked() {
    let row = case(Change::Row, DoubleSale::Forbidden);
    let quiet = Case { work_when: WorkWhen::BeforeSale, local_work: true, ..row };
    assert_eq!(decide(&quiet).advice.note, None);
    let hot = Case { buyers: 5_000, ..quiet };
    assert!(decide(&hot).advice.note.unwrap().contains("SKIP LOCKED"));
    assert!(ruling_on(&hot, "postgres-skip-locked").unwrap().contains("in parallel"));
}

#[test]
fn no_lock_fits_a_payment() {
    let case = Case { work_when: WorkWhen::BeforeSale, ..case(Change::Row, DoubleSale::Forbidden) };
    assert_eq!(fitting(&case), (vec!["postgres-atomic", "mysql-atomic"], vec![]));
}

#[test]
fn a_row_is_protected_in_its_database() {
    let case = case(Change::Row, DoubleSale::Forbidden);
    let (others, locks) = fitting(&case);
    for name in others {
        let definition = name.parse::<StrategyId>().unwrap().definition();
        assert!(
            definition.family() == Family::LockFree && definition.store != Store::Redis,
            "{name}"
        );
    }
    assert_eq!(locks, ["layered", "fenced", "etcd", "zookeeper"]);
    assert!(rejection(&case, "atomic").contains("your row is in a database"));
    for lock in ["safe", "watchdog", "redlock", "postgres-advisory", "mysql-lock"] {
        assert!(rejection(&case, lock).contains("needs fencing tokens"), "{lock}");
    }
}

#[test]
fn no_lock_protects_an_external_api() {
    let case = case(Change::Outside, DoubleSale::Forbidden);
    assert_eq!(fitting(&case), (vec![], vec![]));
    assert!(rejection(&case, "etcd").contains("nothing rejects the stale write"));
    assert_eq!(fitting(&Case { processes: ProcessCount::One, ..case.clone() }), (vec![], vec![]));
    assert!(decide(&case).advice.headline.contains("outbox"));
}

#[test]
fn a_redis_that_fails_over_is_no_guarantee() {
    let case = Case { failover: Failover::Yes, ..case(Change::Counter, DoubleSale::Forbidden) };
    let (others, locks) = fitting(&case);
    assert!(others.iter().all(|name| !["atomic", "optimistic", "queue"].contains(name)));
    assert_eq!((others[0], locks), ("postgres-atomic", vec!["etcd", "zookeeper", "layered"]));
    let only_redis = Case { servers: vec![Backend::Redis], ..case };
    assert_eq!(fitting(&only_redis), (vec![], vec![]));
    let annoying = Case { double_sale: DoubleSale::Annoying, ..only_redis };
    assert_eq!(decide(&annoying).advice.strategy, Some(StrategyId::Atomic));
}

#[test]
fn a_fixed_ttl_must_outlast_the_work() {
    let short = case(Change::Outside, DoubleSale::Annoying);
    assert_eq!(fitting(&short).1[0], "safe");
    let long = Case { worst: short.ttl, ..short };
    for lock in ["safe", "redlock", "fenced"] {
        assert!(rejection(&long, lock).contains("can take 5s"), "{lock}");
    }
    assert_eq!(fitting(&long).1[0], "watchdog");
    let longer = Case { worst: 20 * long.ttl, ..long.clone() };
    assert!(!ruling_on(&long, "watchdog").unwrap().contains("cancels"));
    assert!(ruling_on(&longer, "watchdog").unwrap().contains("at most 20 TTLs (100s)"));
    let counter = Case { change: Change::Counter, ..long };
    assert!(fitting(&counter).1.contains(&"fenced"), "the store rejects a stale write");
}

#[test]
fn only_available_backends_fit() {
    let case =
        Case { servers: vec![Backend::Postgres], ..case(Change::Row, DoubleSale::Forbidden) };
    let postgres = vec![
        "postgres-atomic",
        "postgres-row",
        "postgres-optimistic",
        "postgres-skip-locked",
        "postgres-serializable",
    ];
    assert_eq!(fitting(&case), (postgres, vec![]));
    assert_eq!(
        rejection(&case, "layered"),
        "It needs redis. If you run that too, add it with --backend."
    );
    let unlisted = Case { servers: vec![Backend::Redis], ..case };
    assert_eq!(fitting(&unlisted).0[0], "postgres-atomic", "a row implies a database");
    let etcd = Case {
        servers: vec![Backend::Etcd],
        change: Change::Outside,
        double_sale: DoubleSale::Annoying,
        ..case
    };
    assert_eq!(fitting(&etcd).1, ["etcd"]);
}

#[test]
fn unsafe_strategies_never_fit() {
    for case in all_cases().iter().step_by(8) {
        assert!(["none", "naive"].iter().all(|name| rejection(case, name).contains("oversell")));
    }
}
