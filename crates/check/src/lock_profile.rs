//! What a lock does without contention or faults. The trials are derived from this.

use tokio::time::Duration;

use crate::{
    keyspace_observer::KeyId,
    trial::{Measured, inconclusive, seconds},
    worker_history::{History, Phase, Step},
};

/// A shorter lease may expire before a contender has even started.
pub(crate) const TTL_MIN: Duration = Duration::from_millis(500);
/// The longest lease whose expiry is awaited in real time.
pub(crate) const TTL_MAX: Duration = Duration::from_secs(60);

#[derive(Debug, Default)]
pub(crate) struct Profile {
    pub acquire: Vec<Step>,
    pub release: Vec<Step>,
    /// The keys that represent the lock, without counters and other helpers.
    pub keys: Vec<KeyId>,
    /// The same keys if the acquire passes them as arguments, and none if a script hides them.
    pub named_keys: Vec<KeyId>,
    /// Whether these keys have a TTL.
    pub expires: bool,
    /// The lease duration: their TTL, or `--ttl`.
    pub ttl: Option<Duration>,
    /// Whether the worker sends `WAIT`, and so needs a replica.
    pub needs_replica: bool,
}

impl Profile {
    pub(crate) fn steps(&self, phase: Phase) -> &[Step] {
        if phase == Phase::Acquire { &self.acquire } else { &self.release }
    }

    /// Whether a step is the lock's, and not a health check or a cache lookup.
    pub(crate) fn is_lock_command(&self, step: &Step) -> bool {
        step.mentions(&self.named_keys) || step.name == "EXEC" || step.effect(&self.keys).is_some()
    }

    /// The lock's commands that Redis executed.
    pub(crate) fn executed<'a>(&self, steps: impl IntoIterator<Item = &'a Step>) -> Vec<&'a Step> {
        steps.into_iter().filter(|step| step.succeeded() && self.is_lock_command(step)).collect()
    }

    /// The names of the lock's commands in a phase, such as `GET, DEL`.
    pub(crate) fn commands(&self, phase: Phase) -> String {
        let names: Vec<_> = self.executed(self.steps(phase)).iter().map(|it| &*it.name).collect();
        if names.is_empty() { "no command".to_owned() } else { names.join(", ") }
    }

    /// How many commands an uncontended acquire takes.
    pub(crate) fn acquire_length(&self) -> usize {
        self.executed(&self.acquire).len()
    }

    /// The lease duration, for a case that has to wait for it.
    pub(crate) fn awaitable_ttl(&self) -> Measured<Duration> {
        match self.ttl {
            Some(ttl) if ttl <= TTL_MAX => Ok(ttl),
            Some(ttl) => inconclusive(format!(
                "a TTL of {} is too long to wait for. Set the worker's TTL to at most {}",
                seconds(ttl),
                seconds(TTL_MAX)
            )),
            None => inconclusive(
                "the key has no TTL. If your lock stores its expiry time in the key's value, \
                 pass --ttl",
            ),
        }
    }

    /// Whether a lease is certainly still valid at this age. The margin is for clock drift
    /// allowances, which clients subtract.
    pub(crate) fn is_valid_at(&self, age: Duration) -> bool {
        age < self.ttl.unwrap_or(TTL_MIN).mul_f64(0.9)
    }

    /// Whether a worker exited before its own clock could tell it that its lease was over. If not,
    /// it may have skipped its release for that reason.
    pub(crate) fn exited_in_time(&self, worker: &History) -> bool {
        let acquired = worker.steps.iter().find(|step| step.stores(&self.keys));
        let lease = acquired.zip(worker.exited).filter(|_| self.ttl.is_some());
        lease.is_none_or(|(step, exited)| self.is_valid_at(exited - step.prepared))
    }
}
