//! Tracks the timeouts that a MySQL session has.

use tokio::time::Duration;

use super::session_settings::{autocommit_lock_wait, whole_seconds};

/// How long a holder may be silent. Postgres's keepalive settings allow the same time.
const WAIT_TIMEOUT_MIN: Duration = Duration::from_secs(20);
/// The largest `wait_timeout` that MySQL accepts on every system.
const SECONDS_MAX: u64 = 2_147_483;
/// The `wait_timeout` of a new connection.
const SECONDS_DEFAULT: u64 = 28_800;

/// The timeouts of a MySQL session in seconds, or `None` if unknown. They are sent only when they
/// change, because a SET costs the server nearly as much as a query.
#[derive(Clone, Copy)]
pub(super) struct Timeouts {
    wait_timeout: Option<u64>,
    lock_wait: Option<u128>,
}

impl Timeouts {
    pub(super) const UNKNOWN: Self = Self { wait_timeout: None, lock_wait: None };

    /// The timeouts of a new connection of a client with this `timeout`.
    pub(super) fn new(timeout: Duration) -> Self {
        let lock_wait = whole_seconds(autocommit_lock_wait(timeout));
        Self { wait_timeout: Some(SECONDS_DEFAULT), lock_wait: Some(lock_wait) }
    }

    /// Whether the server may close the connection soon unless it is used.
    pub(super) fn may_expire(self) -> bool {
        self.wait_timeout.is_none_or(|seconds| seconds < SECONDS_DEFAULT)
    }

    /// The statement, if one is needed, for a holder that relies on its session for `ttl` after
    /// each reply.
    pub(super) fn set_wait_timeout(&mut self, ttl: Duration) -> Option<String> {
        let seconds =
            ttl.as_secs().saturating_add(1).clamp(WAIT_TIMEOUT_MIN.as_secs(), SECONDS_MAX);
        let has_changed = self.wait_timeout.replace(seconds) != Some(seconds);
        has_changed.then(|| format!("SET SESSION wait_timeout = {seconds}"))
    }

    /// The statement, if one is needed, that limits the wait for each row lock.
    pub(super) fn set_lock_wait(&mut self, wait: Duration) -> Option<String> {
        let seconds = whole_seconds(wait);
        let has_changed = self.lock_wait.replace(seconds) != Some(seconds);
        has_changed.then(|| format!("SET SESSION innodb_lock_wait_timeout = {seconds}"))
    }

    /// The statement that restores the `wait_timeout` of a new connection.
    pub(super) fn restore(&mut self) -> String {
        self.wait_timeout = Some(SECONDS_DEFAULT);
        format!("SET SESSION wait_timeout = {SECONDS_DEFAULT}")
    }
}
