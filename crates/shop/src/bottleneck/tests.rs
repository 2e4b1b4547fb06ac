use strum::VariantArray;

use super::{Cause::*, *};
use crate::{
    reason::Reason,
    registry::Definition,
    time::{Blocker, Part},
};

/// A thousand purchases of a strategy, and their load.
struct Case(StrategyId, Totals, Load);

/// Purchases that each spend these milliseconds, and hold their lock for the work and 1 ms more.
fn case(lock: &str, parts: &[(Part, f64)]) -> Case {
    let strategy: StrategyId = lock.parse().unwrap();
    let mut totals = Totals { purchases: 1e3, ..Totals::default() };
    totals.time[Part::Backend] = 1.0;
    parts.iter().for_each(|(part, millis)| totals.time[*part] = *millis);
    if strategy.definition().has_waiters() {
        totals.holds = 1e3;
        totals.hold_time = totals.time[Part::Work] + totals.time[Part::Backend];
    }
    Case(strategy, totals, Load::default())
}

impl Case {
    fn with(mut self, change: impl FnOnce(&mut Totals, &mut Load)) -> Self {
        change(&mut self.1, &mut self.2);
        self
    }

    fn missed_target(self) -> Self {
        self.with(|_, load| load.met_target = Some(false))
    }

    fn at_rate(self, rate: f64) -> Self {
        self.missed_target().with(|_, load| (load.rate, load.products) = (Some(rate), Some(1.0)))
    }

    fn lag(self, millis: f64) -> Self {
        self.with(|totals, _| (totals.lag_samples, totals.lag_time) = (1e3, millis))
    }

    fn gave_up(self, obstacle: Reason, count: f64) -> Self {
        self.with(|totals, _| totals.gave_up[obstacle] = count)
    }

    fn blocked(self, blocker: Blocker, millis: f64) -> Self {
        self.with(|totals, _| totals.blocked[blocker] = millis)
    }

    fn retried(self, contended: f64, retries: f64) -> Self {
        self.with(|totals, _| (totals.contended, totals.retries) = (contended, retries))
    }

    fn find(&self, interface: Interface) -> Option<Bottleneck> {
        find(self.0, &self.1, &self.2, interface)
    }

    #[track_caller]
    fn is(self, expected: impl Into<Option<Cause>>) {
        assert_eq!(self.find(Interface::Http).map(|it| it.cause), expected.into());
    }
}

#[test]
fn a_healthy_run_has_no_cause() {
    Case(StrategyId::Safe, Totals::default(), Load::default()).missed_target().is(None);
    case("safe", &[(Part::Work, 1.0)]).lag(0.4).is(None);
    case("safe", &[(Part::Work, 20.0), (Part::Lock, 3.0)])
        .gave_up(Reason::LockBusy, 100.0)
        .is(None);
    case("safe", &[(Part::Lock, 90.0)]).with(|_, load| load.met_target = Some(true)).is(None);
    // Neither work nor a pause is a wait, even if it misses the target.
    case("safe", &[(Part::Work, 900.0), (Part::Fault, 900.0)]).missed_target().is(None);
}

#[test]
fn purchases_that_gave_up_name_their_obstacle() {
    let idle = |lock| case(lock, &[(Part::Work, 20.0)]);
    idle("safe").gave_up(Reason::LockBusy, 101.0).is(Lock);
    idle("safe").gave_up(Reason::LockBusy, 20.0).missed_target().is(Lock);
    idle("safe").gave_up(Reason::BackendError, 20.0).missed_target().is(BackendErrors);
    idle("safe").gave_up(Reason::DeadHolder, 900.0).is(DeadHolder);
    idle("safe").gave_up(Reason::BackendError, 500.0).is(BackendErrors);
    idle("optimistic").gave_up(Reason::Conflict, 200.0).is(Conflicts);
    idle("postgres-row").gave_up(Reason::Pool, 200.0).is(Pool);
}

#[test]
fn sleep_is_the_delay_only_if_the_lock_had_room() {
    let polls = |retries| {
        case("safe", &[(Part::Retry, retries / 10.0), (Part::Work, 10.0)]).retried(600.0, retries)
    };
    polls(1e3).is(RetryDelay);
    polls(1e3).with(|_, load| load.cpu_share = Some(0.9)).is(RetryDelay);
    polls(4e3).is(Lock);
    polls(4e3).at_rate(80.0).is(RetryDelay);
    polls(1e3).at_rate(100.0).is(Lock);
    polls(1e3).gave_up(Reason::LockBusy, 340.0).is(Lock);
    case("safe", &[(Part::Retry, 9.0), (Part::Work, 10.0)]).retried(600.0, 1e3).is(Lock);
}

#[test]
fn repeated_work_counts_for_the_conflicts() {
    case("postgres-optimistic", &[(Part::Work, 100.0)]).retried(0.0, 4e3).is(Conflicts);
    case("postgres-optimistic", &[(Part::Work, 100.0)]).retried(0.0, 10.0).is(None);
}

#[test]
fn a_full_pool_is_the_cause_only_if_its_connections_are_not_blocked() {
    for queue in [Part::Pool, Part::Lock] {
        let atomic = || case("postgres-atomic", &[(queue, 600.0), (Part::Backend, 200.0)]);
        atomic().blocked(Blocker::Row, 5.0).is(Pool);
        atomic().blocked(Blocker::Row, 180.0).is(HotRow);
    }
    case("mysql-atomic", &[(Part::Backend, 200.0)]).blocked(Blocker::Row, 180.0).is(HotRow);
    // Purchases that got no connection do not make the statements look short beside the lag.
    let starved = case("postgres-atomic", &[(Part::Lock, 2e3), (Part::Backend, 6.0)]);
    starved.gave_up(Reason::Pool, 750.0).lag(4.0).is(Pool);
    let rows =
        |lock| case("postgres-row", &[(Part::Pool, 600.0), (Part::Lock, lock), (Part::Work, 20.0)]);
    rows(180.0).blocked(Blocker::Row, 180.0).is(Lock);
    // Most purchases queue behind the first of their product, which has no connection.
    rows(3e3).is(Pool);
}

#[test]
fn lag_names_the_cpu_first_unless_no_cpu_would_help() {
    let queue =
        |work| case("safe", &[(Part::Lock, 300.0), (Part::Work, work), (Part::Backend, 3.0)]);
    queue(2.0).lag(0.1).is(Lock);
    queue(2.0).lag(1.0).is(Cpu);
    queue(50.0).lag(1.0).is(Lock);
    queue(2.0).lag(1.0).at_rate(2e3).is(Lock);
    queue(50.0).with(|_, load| load.cpu_share = Some(0.9)).is(Cpu);
    queue(2.0).at_rate(2e3).with(|_, load| load.cpu_demand = Some(0.5)).is(Lock);
    queue(2.0).at_rate(2e3).with(|_, load| load.cpu_demand = Some(0.9)).is(Cpu);
    case("atomic", &[(Part::Locklab, 30.0)]).is(Cpu);
    case("safe", &[(Part::Backend, 100.0)]).lag(0.2).is(Backend);
    case("safe", &[(Part::Backend, 100.0)]).lag(18.0).is(Cpu);
    case("etcd", &[(Part::Locklab, 300.0)]).blocked(Blocker::AttemptLimit, 299.0).is(Backend);
}

#[test]
fn a_dead_holder_must_explain_most_of_the_wait() {
    let queue = |dead| {
        case("safe", &[(Part::Lock, 300.0), (Part::Work, 20.0)]).blocked(Blocker::DeadHolder, dead)
    };
    queue(200.0).is(DeadHolder);
    queue(90.0).is(Lock);
    queue(90.0).with(|_, load| load.processes = Some(3.0)).is(DeadHolder);
}

#[test]
fn the_generator_is_the_cause_only_if_unqueued_purchases_keep_it_busy() {
    let run = |lock, parts: &[(Part, f64)]| {
        let limited = |_: &mut Totals, load: &mut Load| {
            (load.clients_max, load.dropped) = (Some(10.0), 50.0);
        };
        case(lock, parts).at_rate(100.0).with(limited)
    };
    run("atomic", &[(Part::Work, 200.0)]).is(Generator);
    run("safe", &[(Part::Work, 8.0), (Part::Lock, 200.0)]).is(Lock);
    run("safe", &[(Part::Work, 200.0), (Part::Lock, 1e3)]).is(Lock);
}

#[test]
fn advice_is_spelled_for_its_interface() {
    let case = case("safe", &[(Part::Work, 20.0)]).gave_up(Reason::LockBusy, 300.0);
    for (interface, option) in [
        (Interface::Http, "`retry=notify`"),
        (Interface::K6, "`RETRY=notify`"),
        (Interface::Compare, "`--retry=notify`"),
    ] {
        assert!(case.find(interface).unwrap().advice.starts_with(&format!("With {option},")));
    }
    let overloaded = case.at_rate(100.0).find(Interface::Http).unwrap();
    assert!(!overloaded.advice.contains("notify"), "{overloaded:?}");
}

#[test]
fn no_advice_recommends_the_strategy_itself() {
    let mut recommendations = 0;
    for strategy in Definition::all() {
        for part in Part::VARIANTS {
            let case = case(strategy.name, &[(*part, 500.0)]).retried(600.0, 1e3);
            let advice = case.find(Interface::Http).map(|it| it.advice).unwrap_or_default();
            assert!(!advice.contains(&format!("`lock={}`", strategy.name)), "{advice}");
            recommendations += usize::from(advice.contains("`lock="));
        }
    }
    assert!(recommendations > Definition::all().count());
}
