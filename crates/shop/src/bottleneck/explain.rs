//! The evidence for each cause, and what helps. No advice recommends what a strategy already has.

use super::{
    cause::Cause,
    run::{Run, ratio},
    totals::Totals,
};
use crate::{
    reason::Reason,
    strategy::{
        Exclusion, Expected,
        server::{Backend, Store},
    },
    time::{Blocker, Part},
};

/// What helps if Locklab has more work than CPU.
pub const CPU_ADVICE: &str = "That delay is Locklab's, and not the lock's. Raise `--servers`, give \
    Locklab more CPU, or lower the load.";

/// Where the advice is followed, which decides how its options are spelled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Interface {
    /// Parameters of `/purchase`.
    Http,
    /// Variables of a k6 script.
    K6,
    /// Flags of `locklab compare`.
    Compare,
}

impl Interface {
    /// An option such as `base` or `retry=notify`, as code.
    fn option(self, option: &str) -> String {
        let (name, value) = option.split_at(option.find('=').unwrap_or(option.len()));
        match self {
            Self::Http => format!("`{option}`"),
            Self::K6 => format!("`{}{value}`", name.to_uppercase()),
            Self::Compare => format!("`--{option}`"),
        }
    }
}

fn millis(seconds: f64) -> String {
    let millis = seconds * 1e3;
    format!("{millis:.*} ms", usize::from(millis < 10.0))
}

fn percent(share: f64) -> String {
    format!("{:.0}%", share * 100.0)
}

impl Run<'_> {
    /// The measurements that show a cause, as sentences.
    pub(super) fn evidence(self, cause: Cause) -> String {
        let Totals { time, blocked, gave_up, holds, .. } = self.totals;
        let of_purchases = |count: f64| percent(ratio(count, self.totals.purchases));
        let share = |time: f64| percent(ratio(time, self.totals.duration()));
        let mean = |time: f64| millis(ratio(time, self.totals.purchases));
        let for_lock = time[Part::Lock] + time[Part::Retry];
        let has_given_up = self.obstacle().is_some();
        let contention = match self.totals.gave_up_on_lock() {
            count if has_given_up && count > 0.0 => {
                format!(
                    "{} of the purchases found the lock held, and gave up.",
                    of_purchases(count)
                )
            }
            _ => {
                let queued = for_lock.max(time[Part::Pool] + blocked[Blocker::Row]);
                format!("Waiting behind other purchases was {} of the latency.", share(queued))
            }
        };
        match cause {
            Cause::Lock if *holds == 0.0 => format!("{contention} No hold ended meanwhile."),
            Cause::Lock => format!(
                "{contention} A hold took {} on average, of which {} was work.",
                millis(self.service_time()),
                millis(self.service_work())
            ),
            Cause::RetryDelay => format!(
                "Purchases slept for {} of the latency, and {} of their retries found the lock free.",
                share(time[Part::Retry]),
                percent(self.idle_share())
            ),
            Cause::Conflicts => format!(
                "{} of the attempts ended in a conflict, and {} of the purchases gave up.",
                percent(ratio(self.totals.retries + gave_up[Reason::Conflict], self.attempts())),
                of_purchases(gave_up[Reason::Conflict])
            ),
            Cause::Pool if gave_up[Reason::Pool] > 0.0 && has_given_up => format!(
                "{} of the purchases got no connection, although few connections waited for a lock.",
                of_purchases(gave_up[Reason::Pool])
            ),
            Cause::Pool => format!(
                "Purchases queued {} on average for a connection, although few connections waited \
                 for a lock.",
                mean(time[Part::Pool] + time[Part::Lock])
            ),
            Cause::HotRow => format!(
                "Updates spent {} of their time in the database behind others of the same row. A \
                 larger pool would only add waiters.",
                percent(self.row_wait_share())
            ),
            Cause::Backend => {
                let backend = self.waits()[Part::Backend];
                format!(
                    "Purchases waited {} on average for replies, which was {} of the latency.",
                    mean(backend),
                    share(backend)
                )
            }
            Cause::BackendErrors => format!(
                "A backend failed {} of the purchases.",
                of_purchases(gave_up[Reason::BackendError])
            ),
            Cause::DeadHolder => {
                format!("A holder crashed, and left its lock behind. {contention}")
            }
            Cause::Cpu => self.cpu_evidence(),
            Cause::Generator => format!(
                "Even without any queueing, this rate needs {} clients at once, and the generator \
                 had {}. That says nothing about the lock.",
                self.clients_needed().unwrap_or_default(),
                self.load.clients_max.unwrap_or_default()
            ),
        }
    }

    fn cpu_evidence(self) -> String {
        let waited = self.waits()[Part::Locklab];
        let mut evidence = format!(
            "Purchases waited {} on average for Locklab's CPU.",
            millis(ratio(waited, self.totals.purchases))
        );
        if self.totals.holds > 0.0 {
            let lag_share = percent(ratio(self.service_lag(), self.service_time()));
            evidence += &format!(" Its event loop lag was about {lag_share} of each hold.");
        }
        if let Some(demand) = self.load.cpu_demand {
            evidence += &format!(" The rate needs {} of the cores.", percent(demand));
        } else if let Some(share) = self.load.cpu_share {
            evidence += &format!(" The cores were {} busy.", percent(share));
        }
        evidence
    }

    /// What helps against a cause, as sentences.
    pub(super) fn advice(self, cause: Cause, interface: Interface) -> String {
        let option = |option: &str| interface.option(option);
        let atomic = option(match self.strategy.store {
            Store::Redis => "lock=atomic",
            Store::Postgres => "lock=postgres-atomic",
            Store::MySql => "lock=mysql-atomic",
        });
        match cause {
            Cause::Lock => self.lock_advice(interface, &atomic),
            Cause::RetryDelay if self.totals.gave_up_on_lock() > 0.0 => format!(
                "Use {}, which wakes a waiter at each release. A shorter {} also needs more retries.",
                option("retry=notify"),
                option("base")
            ),
            Cause::RetryDelay => format!(
                "Use {}, which wakes a waiter at each release, or lower {} and {}.",
                option("retry=notify"),
                option("base"),
                option("cap")
            ),
            Cause::Conflicts => format!(
                "Use {atomic}, which never conflicts, or spread the load over more products."
            ),
            Cause::Pool => match self.pool_flag() {
                Some(flag) => format!("Raise `{flag}`."),
                None => format!("Lower the load, or use {atomic}, which shares one connection."),
            },
            Cause::HotRow => "Spread the load over more products, or make commits faster: each \
                              keeps the row locked."
                .to_owned(),
            Cause::Backend if self.strategy.exclusion == Exclusion::Atomic => {
                "Move the backend closer, or check its load.".to_owned()
            }
            Cause::Backend => format!(
                "Move the backend closer, check its load, or use {atomic}, which needs one round \
                 trip."
            ),
            Cause::BackendErrors => "Check the backend. Locklab's log has the errors.".to_owned(),
            Cause::DeadHolder if self.strategy.expected == Expected::OversellsOrSticks => format!(
                "The lock may have no TTL. Clear it on Locklab's page `/locks`, and use {}, which \
                 sets the lock and its TTL in one command.",
                option("lock=safe")
            ),
            Cause::DeadHolder if self.strategy.renews_leases || !self.strategy.has_redis_lock() => {
                format!("The lock stays until it expires. Lower {}.", option("ttl"))
            }
            Cause::DeadHolder => format!(
                "The lock stays until it expires. Lower {}, and renew the lease during long work, \
                 as `watchdog` does.",
                option("ttl")
            ),
            Cause::Cpu if interface == Interface::Compare => {
                "Lower the load, or use a machine with more idle cores.".to_owned()
            }
            Cause::Cpu => CPU_ADVICE.to_owned(),
            Cause::Generator => {
                // A margin for the queueing that the full rate will cause.
                let needed = self.clients_needed().unwrap_or_default();
                let clients = 2.0 * needed.max(self.load.clients_max.unwrap_or_default());
                match interface {
                    Interface::Http => format!("Use {clients} clients."),
                    Interface::K6 => format!("Rerun with `VUS={clients}`."),
                    Interface::Compare => format!("Rerun with `--max-in-flight={clients}`."),
                }
            }
        }
    }

    fn lock_advice(self, interface: Interface, atomic: &str) -> String {
        let Totals { time, holds, retries, .. } = self.totals;
        if *holds == 0.0 {
            return "Find the holder on Locklab's page `/locks`.".to_owned();
        }
        let shorten = match self.service_work() >= self.service_time() / 2.0 {
            true => "Shorten the critical section",
            false => "Move the backend closer",
        };
        let more_capacity = format!(
            "{shorten}, spread the load over more products, or use {atomic}, which holds no lock \
             during the work."
        );
        let gave_up_at_once =
            self.strategy.has_lock() && *retries == 0.0 && time[Part::Lock] == 0.0;
        // Waiting only lengthens the queue of a lock that cannot serve the rate.
        if gave_up_at_once && self.lock_demand().is_none_or(|demand| demand < 1.0) {
            let notify = interface.option("retry=notify");
            return format!("With {notify}, clients wait instead of giving up. {more_capacity}");
        }
        more_capacity
    }

    /// The flag of the pool that the strategy uses. Redis transactions have a pool without one.
    fn pool_flag(self) -> Option<&'static str> {
        match (self.strategy.backend, self.strategy.store) {
            (Backend::Postgres, _) | (_, Store::Postgres) => Some("--postgres-pool-size"),
            (Backend::MySql, _) | (_, Store::MySql) => Some("--mysql-pool-size"),
            _ => (!self.checks_versions()).then_some("--redis-pool-size"),
        }
    }
}
