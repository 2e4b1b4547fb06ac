//! What a lock does without contention or faults. The search compares other runs with this.

use tokio::time::Duration;

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, inconclusive},
        redis_command::KeyId,
    },
    lock::{
        keyspace_observer::{Effect, Entry},
        worker_history::{History, Phase, Step},
    },
};

/// A shorter lease may expire before a contender has even started.
pub(crate) const TTL_MIN: Duration = Duration::from_millis(500);
/// The longest lease whose expiry is awaited in real time.
pub(crate) const TTL_MAX: Duration = Duration::from_secs(60);
/// A longer TTL is probably a number of milliseconds that was passed as seconds.
pub(crate) const TTL_PLAUSIBLE: Duration = Duration::from_secs(999);
/// The share of a lease after which a client may renew it. Most do at a third or a half.
const RENEWAL_MIN: f64 = 0.2;

#[derive(Debug, Default)]
pub(crate) struct Profile {
    pub acquire: Vec<Step>,
    pub release: Vec<Step>,
    /// The keys that represent the lock, without counters and other helpers.
    pub keys: Vec<KeyId>,
    /// The same keys if the acquire passes them as arguments, and none if a script hides them.
    pub named_keys: Vec<KeyId>,
    /// Every key that holders were seen to have. Empty if the lock's differ from run to run.
    pub stable_keys: Vec<KeyId>,
    /// Whether `keys` have a TTL.
    pub expires: bool,
    /// The lease duration: their TTL, or `--ttl`.
    pub ttl: Option<Duration>,
    /// The lease duration, unless `ttl` may be only that of a key that is kept for longer.
    pub lease: Option<Duration>,
    /// Whether the worker sends `WAIT`, and so needs a replica.
    pub needs_replica: bool,
    /// How many of its commands only set up a connection.
    pub setup_commands: usize,
    /// The type of each of `keys`, such as `string`.
    pub kinds: Vec<String>,
    /// Whether the lock stores a clock reading.
    pub has_timestamps: bool,
    /// Whether that counts whole seconds, so that a lease may be a second shorter or longer.
    pub has_second_resolution: bool,
    /// Whether only real time ends a lease, and not the deletion of the keys that have a TTL.
    pub expires_by_wall_clock: bool,
    /// Whether the TTL of `keys` is the lease, and not a longer time for cleaning up.
    pub is_ttl_the_lease: bool,
    /// Whether the worker passes a fencing token.
    pub has_token: bool,
    /// The CPU time of one run of the worker.
    pub cost: Duration,
    /// What is suspicious, but no provable mistake.
    pub warnings: Vec<String>,
    /// What this profile may lack.
    pub gaps: Vec<&'static str>,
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
        steps.into_iter().filter(|step| step.was_executed() && self.is_lock_command(step)).collect()
    }

    /// The names of the lock's commands in a phase, such as `GET, DEL`.
    pub(crate) fn commands(&self, phase: Phase) -> String {
        let names: Vec<_> = self.executed(self.steps(phase)).iter().map(|it| &*it.name).collect();
        if names.is_empty() { "no command".to_owned() } else { names.join(", ") }
    }

    /// How often an uncontended acquire sends the command with this label.
    pub(crate) fn times_sent(&self, label: &str) -> usize {
        self.acquire.iter().filter(|step| step.was_executed() && step.label == label).count()
    }

    /// Whether a worker's acquire has so far gone as it does without contention.
    pub(crate) fn matches_uncontended_acquire(&self, steps: &[Step]) -> bool {
        let is_counted = |step: &&Step| {
            step.phase == Phase::Acquire
                && step.delivery.is_some()
                && !step.got_noscript()
                && self.is_lock_command(step)
        };
        let mut expected = self.acquire.iter().filter(is_counted);
        let mut is_expected = |step: &Step| {
            expected
                .next()
                .is_some_and(|it| it.label == step.label && it.reply_kind() == step.reply_kind())
        };
        let is_blocked = steps.last().is_some_and(|step| step.is_blocking && !step.is_settled);
        !is_blocked && steps.iter().filter(is_counted).all(&mut is_expected)
    }

    /// The step by which a worker created the lock's key, if it exited without entering or cleaning
    /// up.
    pub(crate) fn abandoned_grant<'a>(&self, worker: &'a History) -> Option<&'a Step> {
        let last_change = worker.steps.iter().rfind(|step| step.effect(&self.keys).is_some())?;
        let has_given_up = worker.entered.is_none() && worker.exited.is_some();
        (has_given_up && last_change.effect(&self.keys) == Some(Effect::Created))
            .then_some(last_change)
    }

    /// Whether a step in the critical section kept the lock, and changed it.
    pub(crate) fn is_renewal(&self, step: &Step) -> bool {
        let change = step.effects().iter().find(|(key, _)| self.may_be_lock_key(key));
        change.is_some_and(|(_, effect)| *effect != Effect::Deleted)
    }

    /// If each holder has a key of its own, `keys` has only that of the profiling run.
    fn may_be_lock_key(&self, key: &KeyId) -> bool {
        self.stable_keys.is_empty() || self.keys.contains(key)
    }

    /// The entries that a step added to the lock.
    fn added(&self, step: &Step) -> Vec<Entry> {
        let added = step.reply.iter().flat_map(|reply| &reply.changes.added);
        let added = added.filter(|(key, _)| self.may_be_lock_key(key));
        added.flat_map(|(_, entries)| entries).copied().collect()
    }

    /// The entries that a worker added to the lock to acquire it.
    pub(crate) fn lease_entries(&self, worker: &History) -> Vec<Entry> {
        worker.steps_in(Phase::Acquire).flat_map(|step| self.added(step)).collect()
    }

    /// Those that were gone, and that a step in the critical section added again.
    pub(crate) fn restored_entries(&self, worker: &History, step: &Step) -> Vec<Entry> {
        let lease = self.lease_entries(worker);
        let mut added = self.added(step);
        added.retain(|entry| step.phase == Phase::Work && lease.contains(entry));
        added
    }

    /// Whether a timer probably sent the step at `index`. A renewal timer can also fire after the
    /// work, if the worker has been kept waiting for a good part of its lease.
    pub(crate) fn is_sent_by_timer(&self, worker: &History, index: usize) -> bool {
        let step = &worker.steps[index];
        let granted = worker.steps[..index].iter().rfind(|it| it.effect(&self.keys).is_some());
        let is_due = granted.zip(self.ttl).is_some_and(|(granted, ttl)| {
            step.arrived.saturating_duration_since(granted.prepared) >= ttl.mul_f64(RENEWAL_MIN)
        });
        match step.phase {
            Phase::Acquire => false,
            Phase::Work => is_due || !worker.is_work_done,
            Phase::Release => is_due && self.release.iter().all(|it| it.label != step.label),
        }
    }

    /// Whether the TTL of this key is the lease. That of a queue is only for cleaning up.
    pub(crate) fn is_lease_key(&self, key: &KeyId) -> bool {
        let kind =
            self.keys.iter().position(|it| it == key).and_then(|index| self.kinds.get(index));
        let is_queue = kind.is_none_or(|kind| ["list", "stream", "zset"].contains(&kind.as_str()));
        !is_queue && self.is_ttl_the_lease
    }

    /// Whether the lock is one string, so that any change of it concerns its holder.
    pub(crate) fn is_plain_key(&self) -> bool {
        self.kinds == ["string"]
    }

    /// How long a worker must work to renew its lease, if it ever does.
    pub(crate) fn work_time(&self, timeout: Duration) -> Duration {
        self.shortest_lease().min(timeout)
    }

    /// The lease duration or, while that is unknown, the least that is supported.
    pub(crate) fn shortest_lease(&self) -> Duration {
        self.ttl.unwrap_or(TTL_MIN)
    }

    /// The error of the lock's clock readings.
    pub(crate) fn clock_error(&self) -> Duration {
        Duration::from_secs(self.has_second_resolution.into())
    }

    /// The lease duration, for a case that has to wait for it.
    pub(crate) fn awaitable_ttl(&self) -> Fallible<Duration> {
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
        age + self.clock_error() < self.shortest_lease().mul_f64(0.9)
    }

    /// Whether a worker exited before its own clock could tell it that its lease was over. If not,
    /// it may have skipped its release for that reason.
    pub(crate) fn released_in_time(&self, worker: &History) -> bool {
        let mut steps = worker.steps.iter().filter(|step| step.phase != Phase::Release);
        let renewed = steps.rfind(|step| step.effect(&self.keys).is_some());
        let lease = renewed.zip(worker.exited).filter(|_| self.ttl.is_some());
        lease.is_none_or(|(step, exited)| self.is_valid_at(exited - step.prepared))
    }
}
