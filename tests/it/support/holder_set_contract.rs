//! What the semaphore, the read-write lock and the reentrant lock do on any Redis deployment.

use locklab_locks::{
    AcquireError, Lease, OwnerToken, RedisOptions, ReentrantLock, ReleaseOutcome, RetryOptions,
    RetryPolicy, RwLock, Semaphore,
};
use tokio::time::{self, Duration};

use crate::support::{polling::until, timeouts::BACKEND_TIMEOUT};

/// The TTL of a lease that outlasts the test.
pub const LONG: Duration = Duration::from_secs(3_600);

/// What a client asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// One of two permits.
    Permit,
    Read,
    Write,
    Reentrant,
}

/// The three primitives of one process, which is one owner.
pub struct Primitives {
    pub semaphore: Semaphore,
    pub rw_lock: RwLock,
    pub reentrant: ReentrantLock,
    owner: OwnerToken,
}

impl Primitives {
    pub async fn connect(url: &str) -> Self {
        let options = || RedisOptions { timeout: BACKEND_TIMEOUT, ..RedisOptions::new(url) };
        let primitives = Self {
            semaphore: Semaphore::connect(options()).await.unwrap(),
            rw_lock: RwLock::connect(options()).await.unwrap(),
            reentrant: ReentrantLock::connect(options()).await.unwrap(),
            owner: OwnerToken::random(),
        };
        // This also loads the scripts.
        let name = OwnerToken::random();
        for mode in [Mode::Permit, Mode::Read, Mode::Reentrant] {
            until("the client is connected", async || {
                let lease = primitives.acquire(mode, name.as_str(), LONG, RetryPolicy::None).await;
                let Ok(Some(lease)) = lease else { return false };
                lease.release().await == ReleaseOutcome::Released
            })
            .await;
        }
        primitives
    }

    /// With `Notify`, only a notification or an expiry ends the wait.
    pub async fn acquire(
        &self,
        mode: Mode,
        name: &str,
        ttl: Duration,
        policy: RetryPolicy,
    ) -> Result<Option<Lease>, AcquireError> {
        let max_retries = u32::MAX;
        let retry =
            &RetryOptions { policy, cap: LONG, wait: LONG, max_retries, ..Default::default() };
        let acquired = async {
            match mode {
                Mode::Permit => self.semaphore.acquire_with(name, 2, ttl, retry).await,
                Mode::Read => self.rw_lock.read_with(name, ttl, retry).await,
                Mode::Write => self.rw_lock.write_with(name, ttl, retry).await,
                Mode::Reentrant => self.reentrant.acquire_with(name, &self.owner, ttl, retry).await,
            }
        };
        time::timeout(Duration::from_secs(120), acquired).await.expect("the waiter is woken")
    }

    pub async fn try_acquire(&self, mode: Mode, name: &str) -> Option<Lease> {
        self.acquire(mode, name, LONG, RetryPolicy::None).await.unwrap()
    }

    pub async fn wait_for(&self, mode: Mode, name: &str) -> Lease {
        self.acquire(mode, name, LONG, RetryPolicy::Notify).await.unwrap().unwrap()
    }

    /// Takes leases that leave no room for another process in this mode.
    pub async fn block(&self, mode: Mode, name: &str) -> Vec<Lease> {
        let modes: &[Mode] = match mode {
            Mode::Permit => &[Mode::Permit; 2],
            Mode::Read => &[Mode::Write],
            Mode::Write => &[Mode::Read; 2],
            Mode::Reentrant => &[Mode::Reentrant; 2],
        };
        let mut leases = Vec::new();
        for &mode in modes {
            leases.push(self.try_acquire(mode, name).await.expect("there is room"));
        }
        leases
    }
}

pub const MODES: [Mode; 4] = [Mode::Permit, Mode::Read, Mode::Write, Mode::Reentrant];

pub async fn release(lease: Lease) {
    assert_eq!(lease.release().await, ReleaseOutcome::Released);
}

/// In each mode, `theirs` is blocked by the leases of `ours`, and is woken by their release.
/// `is_waiting` reports whether a channel has a subscriber.
pub async fn assert_blocks_and_wakes(
    ours: &Primitives,
    theirs: &Primitives,
    name: &str,
    is_waiting: impl AsyncFn(&str) -> bool,
) {
    let channels =
        ["semaphore-released", "rwlock-readable", "rwlock-writable", "reentrant-released"];
    for (mode, channel) in MODES.into_iter().zip(channels) {
        let leases = ours.block(mode, name).await;
        assert!(theirs.try_acquire(mode, name).await.is_none(), "{mode:?}");
        let releases = async {
            until("the waiter has subscribed", async || is_waiting(channel).await).await;
            for lease in leases {
                release(lease).await;
            }
        };
        let (lease, ()) = tokio::join!(theirs.wait_for(mode, name), releases);
        assert_eq!(lease.fencing_token().is_some(), mode == Mode::Write);
        release(lease).await;
    }
}
