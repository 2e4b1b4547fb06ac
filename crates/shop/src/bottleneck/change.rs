//! The parameters of `/purchase` that remove a cause.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use super::{
    cause::Cause,
    run::{BACKOFF_ATTEMPTS, Run},
};
use crate::strategy::server::Store;
use locklab_locks::wait::{RetryOptions, RetryPolicy};

/// The largest `max_retries`, with which only `wait` ends a wait.
const RETRIES_MAX: u32 = 1_000;
/// A new TTL is this many times the mean hold, from the default TTL up to the longest, in seconds.
const TTL_MARGIN: f64 = 4.0;
const TTLS: [f64; 2] = [5.0, 60.0];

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
    pub(super) fn option(self, option: &str) -> String {
        let (name, value) = option.split_at(option.find('=').unwrap_or(option.len()));
        match self {
            Self::Http => format!("`{option}`"),
            Self::K6 => format!("`{}{value}`", name.to_uppercase()),
            Self::Compare => format!("`--{}{value}`", name.replace('_', "-")),
        }
    }
}

/// Parameters of `/purchase`, which replace those of the run.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Change(BTreeMap<&'static str, Value>);

impl Change {
    fn with(mut self, name: &'static str, value: impl Into<Value>) -> Self {
        self.0.insert(name, value.into());
        self
    }

    fn and(mut self, other: Self) -> Self {
        self.0.extend(other.0);
        self
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn keeps_strategy(&self) -> bool {
        !self.0.contains_key("lock")
    }

    /// Its options as code, such as "`retry=notify` and `wait=10s`".
    pub(super) fn spelled(&self, interface: Interface) -> String {
        let option = |(name, value): (&&str, &Value)| {
            let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            interface.option(&format!("{name}={value}"))
        };
        match &Vec::from_iter(self.0.iter().map(option))[..] {
            [rest @ .., last] if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
            options => options.concat(),
        }
    }
}

/// A duration in whole milliseconds, rounded up.
fn duration(seconds: f64) -> String {
    match (seconds * 1e3).ceil() {
        millis if millis % 1e3 == 0.0 => format!("{}s", millis / 1e3),
        millis => format!("{millis}ms"),
    }
}

impl Run<'_> {
    /// `None` if no parameter removes the cause.
    pub(super) fn change(self, cause: Cause) -> Option<Change> {
        let own = match cause {
            Cause::ExpiredLeases => self.longer_ttl(),
            Cause::Deadlocks => self.sorted(),
            Cause::ShortWait => self.patience(),
            Cause::RetryDelay | Cause::WastedAttempts => self.notified(),
            Cause::Conflicts if self.is_retrying_enough() => self.quick_retries(),
            Cause::Lock | Cause::Conflicts => return self.atomic(),
            Cause::Pool
            | Cause::HotRow
            | Cause::Backend
            | Cause::BackendErrors
            | Cause::DeadHolder
            | Cause::Rejections
            | Cause::Failures
            | Cause::Cpu
            | Cause::Generator => return None,
        };
        (!own.is_empty()).then(|| own.and(self.companions()))
    }

    /// What a change needs beside it, or it would only trade one failure for another: purchases
    /// that wait can deadlock, and can take over a lease that has expired.
    fn companions(self) -> Change {
        let mut change = self.sorted();
        if self.gives_up() {
            change = change.and(self.patience());
        }
        if self.totals.is_common(self.totals.expired) {
            change = change.and(self.longer_ttl());
        }
        change
    }

    fn sorted(self) -> Change {
        match self.has_unsorted_carts() && self.strategy.has_waiters() {
            true => Change::default().with("order", "sorted"),
            false => Change::default(),
        }
    }

    fn longer_ttl(self) -> Change {
        let totals = self.totals;
        let before = totals.mean(totals.ttl);
        let ttl = (TTL_MARGIN * self.full_hold().max(before)).ceil().clamp(TTLS[0], TTLS[1]);
        if ttl > before { Change::default().with("ttl", duration(ttl)) } else { Change::default() }
    }

    /// A wake-up that another purchase wins costs a retry. So a low limit on retries, which long
    /// sleeps never reached, would end the wait.
    fn notified(self) -> Change {
        let change = Change::default().with("retry", "notify");
        let max_retries = self.totals.mean(self.totals.max_retries).round();
        match max_retries < f64::from(RetryOptions::default().max_retries) {
            true => change.with("max_retries", RETRIES_MAX),
            false => change,
        }
    }

    /// What lets purchases wait for as long as the defaults do. Empty if they already may.
    pub(super) fn patience(self) -> Change {
        let totals = self.totals;
        let defaults = RetryOptions::default();
        let mut change = Change::default();
        if totals.mean(totals.wait).ceil() < defaults.wait.as_secs_f64() {
            change = change.with("wait", duration(defaults.wait.as_secs_f64()));
        }
        if !self.strategy.uses_retry_policy() {
            return change;
        }
        let is_notified = matches!(self.policy(), RetryPolicy::Notify | RetryPolicy::Fifo);
        let starts_notify = self.strategy.has_lock() && !is_notified;
        if starts_notify {
            change = change.with("retry", "notify");
        }
        let retries_min = if starts_notify { defaults.max_retries } else { RETRIES_MAX };
        if totals.mean(totals.max_retries).round() < f64::from(retries_min) {
            change = change.with("max_retries", RETRIES_MAX);
        }
        change
    }

    /// An optimistic purchase has no release to wait for. Its rival is done after one attempt.
    fn quick_retries(self) -> Change {
        let attempt = self.service_time();
        let change = self.patience().with("retry", "jitter");
        change.with("base", duration(attempt)).with("cap", duration(BACKOFF_ATTEMPTS * attempt))
    }

    pub(super) fn atomic_strategy(self) -> &'static str {
        match self.strategy.store {
            Store::Redis => "atomic",
            Store::Postgres => "postgres-atomic",
            Store::MySql => "mysql-atomic",
        }
    }

    /// An atomic update would reject the parameters that only a lock has. And a lock that no
    /// purchase has held belongs to someone else.
    fn atomic(self) -> Option<Change> {
        let totals = self.totals;
        let is_possible = !totals.is_common(totals.lock_specific)
            && (totals.holds > 0.0 || self.checks_versions());
        is_possible.then(|| Change::default().with("lock", self.atomic_strategy()))
    }
}
