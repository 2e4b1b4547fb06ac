//! The evidence for each cause, and what helps. No advice recommends what a strategy already has.

use super::{
    cause::Cause,
    change::{Change, Interface},
    run::{Run, ratio},
    totals::Totals,
};
use crate::{
    reason::{Failures, Reason},
    strategy::{
        Exclusion, Expected,
        server::{Backend, Store},
    },
    time::{Blocker, Part},
};

/// What helps if Locklab has more work than CPU.
pub const CPU_ADVICE: &str = "That delay is Locklab's, and not the lock's. Raise `--servers`, give \
    Locklab more CPU, or lower the load.";

fn millis(seconds: f64) -> String {
    let millis = seconds * 1e3;
    format!("{millis:.*} ms", usize::from(millis < 10.0))
}

fn percent(share: f64) -> String {
    format!("{:.*}%", usize::from(share > 0.0 && share < 0.02), share * 100.0)
}

impl Run<'_> {
    /// The measurements that show a cause, as sentences. The failures come first.
    pub(super) fn evidence(self, cause: Cause) -> String {
        let sentences = [self.failure_evidence(cause), self.time_evidence(cause)];
        Vec::from_iter(sentences.into_iter().flatten()).join(" ")
    }

    fn failure_evidence(self, cause: Cause) -> Option<String> {
        let is_own = |of: Cause| match cause {
            Cause::ShortWait | Cause::RetryDelay | Cause::WastedAttempts => of == Cause::Lock,
            Cause::Deadlocks => matches!(of, Cause::Deadlocks | Cause::Lock),
            _ => of == cause,
        };
        let mut own = Failures::default();
        for (reason, count) in self.totals.failures.ranked() {
            own[reason] = if is_own(self.cause_of_failure(reason)) { count } else { 0.0 };
        }
        let share = percent(self.totals.mean(own.total()));
        (own.total() > 0.0).then(|| format!("{share} of the requests failed ({own})."))
    }

    fn time_evidence(self, cause: Cause) -> Option<String> {
        let totals = self.totals;
        let Totals { time, blocked, holds, retries, .. } = totals;
        let of_requests = |count: f64| percent(totals.mean(count));
        let share = |time: f64| percent(ratio(time, totals.duration()));
        let mean = |time: f64| millis(ratio(time, totals.purchases));
        let for_lock = time[Part::Lock] + time[Part::Retry];
        let hold = millis(self.service_time());
        Some(match cause {
            Cause::ExpiredLeases => format!(
                "The TTL was {}, and the work took {}.",
                millis(totals.mean(totals.ttl)),
                millis(totals.mean(totals.delay))
            ),
            Cause::Deadlocks if totals.deadlocked == 0.0 => format!(
                "{} of the requests locked their products out of order, and kept one lock while they \
                 waited for the next.",
                of_requests(totals.unsorted_carts)
            ),
            Cause::Deadlocks => format!(
                "{} of the requests locked their products out of order, and {} lost their locks while \
                 they waited for the next.",
                of_requests(totals.unsorted_carts),
                of_requests(totals.deadlocked)
            ),
            Cause::ShortWait | Cause::Lock if *holds == 0.0 => {
                "No hold ended meanwhile.".to_owned()
            }
            Cause::ShortWait => format!(
                "A purchase that found the lock held waited {} on average, and a hold took {hold}.",
                millis(ratio(for_lock, totals.contended))
            ),
            Cause::RetryDelay => format!(
                "Purchases slept for {} of the latency, and {} of their retries found the lock free.",
                share(time[Part::Retry]),
                percent(self.idle_share())
            ),
            Cause::WastedAttempts => format!(
                "Purchases made {:.1} attempts each, and {} of their retries found the lock free.",
                ratio(self.attempts(), totals.purchases),
                percent(self.idle_share())
            ),
            Cause::Conflicts => format!(
                "{} of the attempts ended in a conflict, and retries took {} of the latency.",
                percent(ratio(retries + totals.failures[Reason::Conflict], self.attempts())),
                share(self.waits()[Part::Retry])
            ),
            Cause::Lock => format!(
                "{} of the purchases found the lock held, and waiting was {} of the latency. A hold \
                 took {hold} on average, of which {} was work.",
                percent(ratio(totals.contended, totals.purchases)),
                share(for_lock.max(time[Part::Pool] + blocked[Blocker::Row])),
                millis(self.service_work())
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
            Cause::DeadHolder => format!(
                "A holder crashed, and left its lock behind. Waiting for it was {} of the latency.",
                share(blocked[Blocker::DeadHolder])
            ),
            Cause::Cpu => self.cpu_evidence(),
            Cause::Generator => format!(
                "Even without any queueing, this rate needs {} clients at once, and the generator \
                 had {}. That says nothing about the lock.",
                self.clients_needed().unwrap_or_default(),
                self.generator.clients_max.unwrap_or_default()
            ),
            Cause::BackendErrors | Cause::Rejections | Cause::Failures => return None,
        })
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
        if let Some(demand) = self.generator.cpu_demand {
            evidence += &format!(" The rate needs {} of the cores.", percent(demand));
        }
        evidence
    }

    /// What helps against a cause, as sentences. They begin with its change, if it has one.
    pub(super) fn advice(
        self,
        cause: Cause,
        change: Option<&Change>,
        interface: Interface,
    ) -> String {
        let explanation = self.explanation(cause, change, interface);
        match change {
            Some(change) => format!("Use {}. {explanation}", change.spelled(interface)),
            None => explanation,
        }
    }

    fn explanation(self, cause: Cause, change: Option<&Change>, interface: Interface) -> String {
        let option = |option: &str| interface.option(option);
        let atomic = option(&format!("lock={}", self.atomic_strategy()));
        match cause {
            Cause::ExpiredLeases => {
                "A lease must outlast the work, its round trips and any pause.".to_owned()
            }
            Cause::Deadlocks => {
                "Clients that all take their locks in the same order cannot deadlock.".to_owned()
            }
            Cause::ShortWait => {
                "Purchases then wait for their turn instead of giving up.".to_owned()
            }
            Cause::RetryDelay | Cause::WastedAttempts => {
                "Each release then wakes one waiter, so that none has to poll.".to_owned()
            }
            Cause::Conflicts if change.is_some_and(Change::keeps_strategy) => format!(
                "A retry then follows soon after its rival's write. {atomic} never conflicts."
            ),
            Cause::Conflicts => "An atomic update never conflicts, but does its work after the \
                                 sale. Otherwise, spread the load over more products."
                .to_owned(),
            Cause::Lock => self.lock_advice(interface),
            Cause::Rejections => {
                "Use fewer clients, or raise the limit that the error names, such \
                                  as `--max-in-flight`."
                    .to_owned()
            }
            Cause::Failures => "Read the error in the failed responses.".to_owned(),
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
                let clients = 2.0 * needed.max(self.generator.clients_max.unwrap_or_default());
                match interface {
                    Interface::Http => format!("Use {clients} clients."),
                    Interface::K6 => format!("Rerun with `VUS={clients}`."),
                    Interface::Compare => format!("Rerun with `--max-in-flight={clients}`."),
                }
            }
        }
    }

    fn lock_advice(self, interface: Interface) -> String {
        let Totals { time, holds, hold_time, .. } = self.totals;
        if *holds == 0.0 {
            return "Find the holder on Locklab's page `/locks`.".to_owned();
        }
        let shorten = if time[Part::Fault] >= hold_time / 2.0 {
            "remove the injected pause, which is most of each hold"
        } else if self.service_work() >= self.service_time() / 2.0 {
            "shorten the critical section"
        } else {
            "move the backend closer"
        };
        let skip_locked = match self.strategy.exclusion {
            Exclusion::Row => {
                let lock = format!("lock={}-skip-locked", self.strategy.store.name());
                format!(
                    " {} locks a row per unit, and works before the sale.",
                    interface.option(&lock)
                )
            }
            _ => String::new(),
        };
        format!(
            "An atomic update holds no lock, but does its work after the sale.{skip_locked} To keep \
             the lock, {shorten}, or spread the load over more products."
        )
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
