//! One run of a schedule or a limit trial: an embedded Redis, and the workers that compete for the
//! lock in it.

use std::{cell::RefCell, collections::BTreeSet, fmt::Display, rc::Rc, sync::Arc};

use nix::sys::signal::Signal;
use tokio::{
    sync::{Mutex, Semaphore, SemaphorePermit},
    time::{self, Duration, Instant},
};

use crate::{
    engine::inconclusive::{Fallible, Inconclusive, inconclusive},
    lock::{
        args::CheckArgs,
        keyspace_observer::{Key, Keyspace},
        lock_profile::Profile,
        parallelism,
        worker::Worker,
        worker_history::{Fault, History, Step},
    },
};
use locklab_embedded::{
    Embedded,
    redis::{RedisSpec, ask, start_beside},
    sentinel,
};

/// How often a case without a result is run.
const TRIES: usize = 3;
/// How often a run in real time may use each name of a worker.
const NAME_ROUNDS: usize = 4;
const SYNC_TIMEOUT: Duration = Duration::from_secs(30);
/// The longest that a booting worker keeps other cases from starting.
const BOOT_MAX: Duration = Duration::from_secs(2);

/// A primary, with a replica if the worker needs one for `WAIT`.
pub(crate) struct Deployment {
    pub primary: Embedded,
    replica: Option<Embedded>,
}

impl Deployment {
    async fn start(place: &RedisSpec, needs_replica: bool) -> Fallible<Self> {
        let (primary, _) = start_beside(place).await?;
        let mut replica = None;
        if needs_replica {
            replica = Some(replicate(&primary, place).await?);
        }
        Ok(Self { primary, replica })
    }
}

/// Starts a replica, and waits for its initial sync.
async fn replicate(primary: &Embedded, place: &RedisSpec) -> Fallible<Embedded> {
    let (replica, _) = start_beside(place).await?;
    sentinel::follow(&replica, primary.address()).await?;
    let deadline = Instant::now() + SYNC_TIMEOUT;
    loop {
        let info: String = ask(primary, &["INFO", "replication"]).await?;
        if info.contains("state=online") && sentinel::has_data(&replica).await {
            return Ok(replica);
        }
        if Instant::now() > deadline {
            return inconclusive("the embedded Redis replica did not sync with its primary");
        }
        time::sleep(Duration::from_millis(50)).await;
    }
}

/// What the cases of one check share.
pub(crate) struct Context<'a> {
    pub args: &'a CheckArgs,
    pub profile: &'a Profile,
    pub progress: &'a dyn Fn(String),
    /// The trial of each case that was run again, with the reason.
    pub retries: RefCell<Vec<(String, String)>>,
    /// What the check did not see, or forgave. Each completes "No mistakes, but …".
    pub gaps: RefCell<BTreeSet<String>>,
    jobs: Semaphore,
    /// One permit per core. Starting all interpreters at once would starve the workers that
    /// already hold a lease.
    cores: Semaphore,
    /// One permit per core too, for a worker that starts up. The cases that have yielded their
    /// cores would otherwise all start workers at once when their waits end.
    boots: Arc<Semaphore>,
    /// Empty servers, which start slower than a schedule runs.
    idle_servers: RefCell<Vec<(RedisSpec, Deployment)>>,
}

impl<'a> Context<'a> {
    pub(crate) fn new(
        args: &'a CheckArgs,
        profile: &'a Profile,
        progress: &'a dyn Fn(String),
    ) -> Self {
        Self {
            args,
            profile,
            progress,
            retries: RefCell::default(),
            gaps: RefCell::new(profile.gaps.iter().map(|it| (*it).to_owned()).collect()),
            jobs: Semaphore::new(args.jobs.for_cost(profile.cost).into()),
            cores: Semaphore::new(parallelism::cores()),
            boots: Arc::new(Semaphore::new(parallelism::cores())),
            idle_servers: RefCell::default(),
        }
    }

    pub(crate) fn note_gap(&self, gap: impl Into<String>) {
        self.gaps.borrow_mut().insert(gap.into());
    }

    /// Runs a case as one of the `--jobs`, and again if it has no result. The report lists each
    /// retry that led to one.
    pub(crate) async fn retry_if_inconclusive<T>(
        &self,
        trial: impl Display,
        case: impl AsyncFn() -> Fallible<T>,
    ) -> Fallible<T> {
        let _job = self.jobs.acquire().await?;
        let mut reasons = Vec::new();
        loop {
            match case().await {
                Err(Inconclusive { reason, .. }) if reasons.len() + 1 < TRIES => {
                    tracing::debug!(%trial, "repeating a case without a result");
                    reasons.push((trial.to_string(), reason));
                }
                Ok(result) => {
                    self.retries.borrow_mut().extend(reasons);
                    return Ok(result);
                }
                Err(reason) => return Err(reason),
            }
        }
    }
}

/// Dropping a case kills its workers and servers.
pub(crate) struct Case<'a> {
    pub args: &'a CheckArgs,
    pub profile: &'a Profile,
    pub workers: Vec<Rc<Worker>>,
    pub keyspace: Arc<Mutex<Keyspace>>,
    pub redis: Deployment,
    /// When all leases were ended.
    pub expiries: Vec<Instant>,
    /// How long the keys of a crashed worker would have blocked others.
    pub blocks_for: Option<Duration>,
    /// Whether it keeps its core until it waits, and not only until its first worker has started.
    pub keeps_cpu: bool,
    /// Whether a worker waits for a free core to start up.
    pub staggers_boots: bool,
    /// The workers that hold all but one of a semaphore's permits.
    permit_holders: Vec<Rc<Worker>>,
    pub context: &'a Context<'a>,
    is_pinned: bool,
    place: RedisSpec,
    core: Option<SemaphorePermit<'a>>,
}

impl<'a> Case<'a> {
    pub(crate) async fn start(context: &'a Context<'a>, is_pinned: bool) -> Fallible<Self> {
        let core = Some(context.cores.acquire().await?);
        let idle = context.idle_servers.borrow_mut().pop();
        let (place, redis) = match idle {
            Some(idle) => idle,
            None => {
                let place = RedisSpec::free()?;
                let redis = Deployment::start(&place, context.profile.needs_replica).await?;
                (place, redis)
            }
        };
        let lease = context.profile.shortest_lease();
        let keyspace = Keyspace::connect(&redis.primary, lease, is_pinned).await?;
        Ok(Self {
            args: context.args,
            profile: context.profile,
            workers: Vec::new(),
            keyspace: Arc::new(Mutex::new(keyspace)),
            redis,
            expiries: Vec::new(),
            blocks_for: None,
            keeps_cpu: false,
            staggers_boots: true,
            permit_holders: Vec::new(),
            context,
            is_pinned,
            place,
            core,
        })
    }

    /// Kills the workers, and keeps the server for another case.
    pub(crate) async fn recycle(mut self) {
        self.workers.iter().for_each(|worker| worker.disconnect());
        self.workers.clear();
        self.permit_holders.clear();
        let mut keyspace = self.keyspace.lock().await;
        keyspace.gaps.iter().for_each(|gap| self.context.note_gap(*gap));
        if keyspace.reset().await.is_ok() {
            self.context.idle_servers.borrow_mut().push((self.place, self.redis));
        }
    }

    /// Lets another case use the CPU while this one waits.
    pub(crate) fn yield_cpu(&mut self) {
        self.core = None;
    }

    pub(crate) async fn sleep_until(&mut self, until: Instant) -> Fallible<()> {
        if until > Instant::now() {
            self.yield_cpu();
            time::sleep_until(until).await;
            self.core = Some(self.context.cores.acquire().await?);
        }
        Ok(())
    }

    /// Starts the next worker, which runs freely.
    pub(crate) async fn worker(&mut self, fault: Fault) -> Fallible<Rc<Worker>> {
        let worker = self.spawn(fault, false).await?;
        if !self.keeps_cpu && self.core.is_some() {
            worker.within(BOOT_MAX, History::has_booted).await?;
            self.yield_cpu();
        }
        Ok(worker)
    }

    /// Starts the next worker, whose steps wait for the scheduler.
    pub(crate) async fn scheduled_worker(&mut self, fault: Fault) -> Fallible<Rc<Worker>> {
        self.spawn(fault, true).await
    }

    /// Workers are named A, B, C and so on.
    async fn spawn(&mut self, fault: Fault, is_scheduled: bool) -> Fallible<Rc<Worker>> {
        // The judgement of a pinned run tells workers apart by their names.
        let rounds = if self.is_pinned { 1 } else { NAME_ROUNDS };
        let mut names = (0..rounds).flat_map(|_| ('A'..='Z').chain('a'..='z'));
        let name = names.nth(self.workers.len());
        let name =
            name.ok_or_else(|| Inconclusive::new("a schedule needed too many workers".to_owned()))?;
        let boots = Arc::clone(&self.context.boots);
        let core = match self.staggers_boots {
            true => Some(boots.acquire_owned().await?),
            false => boots.try_acquire_owned().ok(),
        };
        let history =
            History { is_scheduled, ..History::new(name, fault, self.profile.named_keys.clone()) };
        let worker = Rc::new(Worker::start(self.args, &self.place, &self.keyspace, history).await?);
        if let Some(core) = core {
            // Its attempts to connect to a closed port are invisible.
            worker.boot_on(core, if fault == Fault::Down { self.profile.cost } else { BOOT_MAX });
        }
        self.workers.push(Rc::clone(&worker));
        Ok(worker)
    }

    /// Takes all but one of a semaphore's permits, so that the last one can be tested as a lock.
    pub(crate) async fn fill_permits(&mut self) -> Fallible<()> {
        while self.permit_holders.len() + 1 < self.args.holders.into() {
            let filler = self.holder(Fault::None).await?;
            self.permit_holders.push(filler);
        }
        Ok(())
    }

    /// Starts workers until one is refused, and returns how many entered. `None` if `max` did.
    pub(crate) async fn count_permits(&mut self, max: u8) -> Fallible<Option<u8>> {
        for holders in 0..max {
            if !self.worker(Fault::None).await?.try_enter(self.profile).await? {
                return Ok(Some(holders));
            }
        }
        Ok(None)
    }

    /// Ends every lease, and waits for that if only the clock can.
    pub(crate) async fn expire(&mut self) -> Fallible<()> {
        for filler in std::mem::take(&mut self.permit_holders) {
            filler.kill().await?;
        }
        self.expiries.push(Instant::now());
        self.keyspace.lock().await.expire().await?;
        let has_keys = !self.keyspace.lock().await.keys.is_empty();
        let last_change =
            |it: &History| it.steps.iter().rfind(|step| step.mutates()).map(Step::finished);
        let last_change = self.workers.iter().filter_map(|worker| worker.get(last_change)).max();
        let is_needed = self.profile.expires_by_wall_clock
            && (has_keys || self.workers.iter().any(|it| it.get(|it| it.exited.is_none())));
        if let Some((changed, ttl)) = last_change.zip(self.profile.ttl).filter(|_| is_needed) {
            self.sleep_until(changed + ttl.mul_f64(1.1) + self.profile.clock_error()).await?;
        }
        Ok(())
    }

    /// Records for how long the keys that exist now would block others.
    pub(crate) async fn record_blocking_time(&mut self) -> Fallible<()> {
        let keys = self.lock_keys().await?;
        let key_ttl = keys
            .iter()
            .filter_map(|key| key.ttl)
            .max()
            .filter(|_| !self.profile.expires_by_wall_clock);
        // Without a TTL, a contender sets one, or waits for a timestamp.
        let time = key_ttl.or(self.profile.ttl).filter(|_| !keys.is_empty());
        self.blocks_for = self.blocks_for.max(time);
        Ok(())
    }

    /// Starts a worker, and waits until it is in its critical section.
    pub(crate) async fn holder(&mut self, fault: Fault) -> Fallible<Rc<Worker>> {
        let holder = self.worker(fault).await?;
        holder.await_entry().await?;
        Ok(holder)
    }

    /// The lock's keys that exist now.
    pub(crate) async fn lock_keys(&self) -> Fallible<Vec<Key>> {
        let mut keyspace = self.keyspace.lock().await;
        keyspace.observe(Instant::now()).await?;
        Ok(self.profile.keys.iter().filter_map(|id| keyspace.keys.get(id).cloned()).collect())
    }

    /// The TTL that was set on the lock's keys, if any.
    pub(crate) async fn lock_ttl(&self) -> Fallible<Option<Duration>> {
        Ok(self.lock_keys().await?.iter().filter_map(|key| key.ttl).max())
    }

    /// An empty Redis, as after a restart.
    pub(crate) async fn empty_standby(&self) -> Fallible<Deployment> {
        Deployment::start(&self.place, self.profile.needs_replica).await
    }

    /// A replica that has everything written so far, and receives nothing more. From now on, no
    /// replica acknowledges `WAIT`.
    pub(crate) async fn lagging_standby(&self) -> Fallible<Deployment> {
        let standby = replicate(&self.redis.primary, &self.place).await?;
        ask::<()>(&standby, &["REPLICAOF", "NO", "ONE"]).await?;
        if let Some(replica) = &self.redis.replica {
            replica.signal(Signal::SIGSTOP)?;
        }
        Ok(Deployment { primary: standby, replica: None })
    }

    /// Kills Redis, and routes new connections to `standby`.
    pub(crate) async fn switch_to(&mut self, standby: Deployment) -> Fallible<()> {
        let keyspace =
            Keyspace::connect(&standby.primary, self.profile.shortest_lease(), false).await?;
        *self.keyspace.lock().await = keyspace;
        self.redis = standby;
        self.lock_keys().await.map(drop)
    }

    pub(crate) fn histories(&self) -> Vec<History> {
        self.workers.iter().map(|worker| worker.get(History::clone)).collect()
    }
}
