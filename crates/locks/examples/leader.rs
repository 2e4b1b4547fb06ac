//! Leader election among several processes.
//!
//! `cargo run -p locklab-locks --example leader [redis-url] [ttl in milliseconds]`
//!
//! Start it several times. One process leads until its lease is lost, the store rejects it, its
//! term is over, or it is interrupted. When a leader resigns, another process is notified and takes
//! over immediately. When a leader crashes, another takes over after the TTL.
//!
//! A paused leader does not notice that its lease has expired, and may write afterwards. So the
//! store rejects a fencing token lower than one it has seen. The store is the same Redis here, but
//! can be anything with an atomic compare-and-set.

#![expect(clippy::print_stdout, reason = "it tells what it does")]

use std::{env, error::Error, sync::LazyLock};

use locklab_locks::{
    Locks,
    clients::redis::RedisOptions,
    lease::{Lease, renewal::HOLD_TTLS_MAX},
};
use redis::{AsyncConnectionConfig, Client, RedisError, Script};
use tokio::{
    signal,
    time::{self, Duration},
};
use tokio_util::sync::CancellationToken;

/// The name that is locked.
const LOCK_NAME: &str = "leader";
/// The key of the highest fencing token that the store has seen.
const FENCE_KEY: &str = "locklab:leader:fence";
/// The key of what leaders have done: a list of the tokens under which they did it.
const WRITES_KEY: &str = "locklab:leader:writes";
/// Pause between two pieces of work, after a failure, and after a term.
const INTERVAL: Duration = Duration::from_millis(50);

/// Does a leader's work. KEYS: bar, acts. ARGV: fencing token. Returns 1, or 0 if there is a newer
/// leader.
static FENCED_WRITE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        if tonumber(ARGV[1]) < tonumber(redis.call('GET', KEYS[1]) or '0') then return 0 end
        redis.call('SET', KEYS[1], ARGV[1])
        redis.call('RPUSH', KEYS[2], ARGV[1])
        return 1
        ",
    )
});

type Failure = Box<dyn Error + Send + Sync>;

#[tokio::main]
async fn main() -> Result<(), Failure> {
    let mut args = env::args().skip(1);
    let url = args.next().unwrap_or_else(|| "redis://127.0.0.1:6379".to_owned());
    let ttl = Duration::from_millis(args.next().map_or(Ok(5_000), |text| text.parse())?);
    // A reply is useful for as long as the lease lasts.
    let options = RedisOptions { timeout: ttl, ..RedisOptions::new(&url) };

    let candidate = Candidate {
        locks: Locks::fenced(options).await?,
        store: Client::open(url)?,
        ttl,
        shutdown: CancellationToken::new(),
    };
    let interrupt = async {
        let interrupted = signal::ctrl_c().await;
        candidate.shutdown.cancel();
        interrupted
    };
    let (interrupted, ()) = tokio::join!(interrupt, candidate.run());
    // Releases a lease that was granted just now, before the process ends.
    candidate.locks.close().await;
    interrupted?;
    Ok(())
}

/// A process that wants to lead.
struct Candidate {
    locks: Locks,
    store: Client,
    ttl: Duration,
    /// Cancelled when this process does not want to lead any more.
    shutdown: CancellationToken,
}

impl Candidate {
    /// Runs for election in a loop.
    async fn run(&self) {
        println!("stands for election");
        loop {
            let elected = self.locks.acquire(LOCK_NAME, self.ttl);
            match self.shutdown.run_until_cancelled(elected).await {
                Some(Ok(Some(lease))) => {
                    self.lead(lease).await;
                    // A store that rejects one leader may reject all of them.
                    time::sleep(INTERVAL).await;
                }
                // Another process leads.
                Some(Ok(None)) => {}
                Some(Err(error)) => {
                    println!("cannot stand: {error}");
                    time::sleep(INTERVAL).await;
                }
                None => return,
            }
        }
    }

    /// Leads for one term, which ends well before the longest time for which a lease can be
    /// renewed.
    async fn lead(&self, lease: Lease) {
        let Some(token) = lease.fencing_token() else { return };
        println!("leads under token {token}");
        let term = self.ttl * (HOLD_TTLS_MAX / 2);
        let reason = tokio::select! {
            result = self.work(token) => match result {
                Ok(()) => "the store has seen a newer leader".to_owned(),
                Err(error) => format!("the store failed: {error}"),
            },
            () = lease.ended() => "the lease is lost".to_owned(),
            () = time::sleep(term) => "its term is over".to_owned(),
            () = self.shutdown.cancelled() => "it was interrupted".to_owned(),
        };
        // If the lease was still valid, this notifies the next leader.
        let release = lease.release().await;
        println!("leads no more, for {reason}; the lease was {release:?}");
    }

    /// Works until the store rejects a write. After cancellation, the last write may still land,
    /// but not after the next leader's first write.
    async fn work(&self, token: u64) -> Result<(), RedisError> {
        // By default, a store that is silent for half a second would make the leader resign.
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(Some(self.ttl))
            .set_response_timeout(Some(self.ttl));
        let mut store = self.store.get_multiplexed_async_connection_with_config(&config).await?;
        let mut write = FENCED_WRITE.key(FENCE_KEY);
        write.key(WRITES_KEY).arg(token);
        while write.invoke_async(&mut store).await? {
            time::sleep(INTERVAL).await;
        }
        Ok(())
    }
}
