//! One run of one trial: a private Redis, and the workers that compete for the lock in it.

use std::{rc::Rc, sync::Arc};

use nix::sys::signal::Signal;
use tokio::{
    sync::{Mutex, Semaphore, SemaphorePermit},
    time::{self, Duration, Instant},
};

use crate::{
    args::CheckArgs,
    keyspace_observer::{Key, Keyspace},
    lock_profile::Profile,
    trial::{Measured, inconclusive},
    worker::Worker,
    worker_history::{Fault, History},
};
use locklab_embedded::{
    Embedded,
    redis::{RedisSpec, ask, start_beside},
    sentinel,
};

const SYNC_TIMEOUT: Duration = Duration::from_secs(30);
/// The longest that a booting worker keeps other cases from starting.
const BOOT_MAX: Duration = Duration::from_secs(2);

/// A primary, with a replica if the worker needs one for `WAIT`.
pub(crate) struct Deployment {
    pub primary: Embedded,
    replica: Option<Embedded>,
}

impl Deployment {
    async fn start(place: &RedisSpec, needs_replica: bool) -> Measured<Self> {
        let (primary, _) = start_beside(place).await?;
        let mut replica = None;
        if needs_replica {
            replica = Some(replicate(&primary, place).await?);
        }
        Ok(Self { primary, replica })
    }
}

/// Starts a replica, and waits for its initial sync.
async fn replicate(primary: &Embedded, place: &RedisSpec) -> Measured<Embedded> {
    let (replica, _) = start_beside(place).await?;
    sentinel::follow(&replica, primary.address()).await?;
    let deadline = Instant::now() + SYNC_TIMEOUT;
    loop {
        let info: String = ask(primary, &["INFO", "replication"]).await?;
        if info.contains("state=online") && sentinel::has_data(&replica).await {
            return Ok(replica);
        }
        if Instant::now() > deadline {
            return inconclusive("the temporary Redis replica did not sync with its primary");
        }
        time::sleep(Duration::from_millis(50)).await;
    }
}

/// Dropping a case kills its workers and servers.
pub(crate) struct Case<'a> {
    pub args: &'a CheckArgs,
    pub profile: &'a Profile,
    pub workers: Vec<Rc<Worker>>,
    pub keyspace: Arc<Mutex<Keyspace>>,
    pub redis: Deployment,
    place: RedisSpec,
    boot: Option<SemaphorePermit<'a>>,
}

impl<'a> Case<'a> {
    /// `boots` staggers the cases: starting all interpreters at once would starve the workers that
    /// already hold a lease.
    pub(crate) async fn start(
        args: &'a CheckArgs,
        profile: &'a Profile,
        boots: &'a Semaphore,
        is_pinned: bool,
    ) -> Measured<Self> {
        let boot = Some(boots.acquire().await?);
        let place = RedisSpec::free()?;
        let redis = Deployment::start(&place, profile.needs_replica).await?;
        let keyspace = Arc::new(Mutex::new(Keyspace::connect(&redis.primary, is_pinned).await?));
        Ok(Self { args, profile, workers: Vec::new(), keyspace, redis, place, boot })
    }

    /// Starts the next worker: A, B, C and so on.
    pub(crate) async fn worker(&mut self, fault: Fault) -> Measured<Rc<Worker>> {
        let name = ('A'..='Z').nth(self.workers.len()).unwrap_or('Z');
        let history = History::new(name, fault, self.profile.named_keys.clone());
        let worker = Rc::new(Worker::start(self.args, &self.place, &self.keyspace, history).await?);
        self.workers.push(Rc::clone(&worker));
        if let Some(_permit) = self.boot.take() {
            worker.within(BOOT_MAX, |it| it.connects > 0 || it.exited.is_some()).await?;
        }
        Ok(worker)
    }

    /// Starts a worker, and waits until it is in its critical section.
    pub(crate) async fn holder(&mut self, fault: Fault) -> Measured<Rc<Worker>> {
        let holder = self.worker(fault).await?;
        holder.enters().await?;
        Ok(holder)
    }

    /// The lock's keys that exist now.
    pub(crate) async fn lock_keys(&self) -> Measured<Vec<Key>> {
        let mut keyspace = self.keyspace.lock().await;
        keyspace.observe(Instant::now()).await?;
        Ok(self.profile.keys.iter().filter_map(|id| keyspace.keys.get(id).cloned()).collect())
    }

    /// The TTL that was set on the lock's keys, if any.
    pub(crate) async fn lock_ttl(&self) -> Measured<Option<Duration>> {
        Ok(self.lock_keys().await?.iter().filter_map(|key| key.ttl).max())
    }

    /// An empty Redis, as after a restart.
    pub(crate) async fn empty_standby(&self) -> Measured<Deployment> {
        Deployment::start(&self.place, self.profile.needs_replica).await
    }

    /// A replica that has everything written so far, and receives nothing more. From now on, no
    /// replica acknowledges `WAIT`.
    pub(crate) async fn lagging_standby(&self) -> Measured<Deployment> {
        let standby = replicate(&self.redis.primary, &self.place).await?;
        ask::<()>(&standby, &["REPLICAOF", "NO", "ONE"]).await?;
        if let Some(replica) = &self.redis.replica {
            replica.signal(Signal::SIGSTOP)?;
        }
        Ok(Deployment { primary: standby, replica: None })
    }

    /// Kills Redis, and routes new connections to `standby`.
    pub(crate) async fn switch_to(&mut self, standby: Deployment) -> Measured<()> {
        let keyspace = Keyspace::connect(&standby.primary, false).await?;
        *self.keyspace.lock().await = keyspace;
        self.redis = standby;
        self.lock_keys().await.map(drop)
    }

    pub(crate) fn histories(&self) -> Vec<History> {
        self.workers.iter().map(|worker| worker.get(History::clone)).collect()
    }
}
