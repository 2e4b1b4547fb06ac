//! A distributed cron job that runs once per tick, on one of several servers.
//!
//! `cargo run -p locklab-locks --example cron [redis-url] [milliseconds between ticks]`
//!
//! Start it several times. At each tick, all servers contend for the lock, and the winner runs the
//! job. The others wait until the tick is over: if the holder crashes, its lease expires, and
//! another server runs the job.
//!
//! The lock avoids duplicate work; the store guarantees that the job takes effect only once. It
//! keeps the last completed tick and the highest fencing token seen. It rejects a completed tick,
//! and a lower token, which comes from a server that paused past its lease. The store is the same
//! Redis here, but can be anything with an atomic compare-and-set.

#![expect(clippy::print_stdout, reason = "it tells what it does")]

use std::{env, error::Error, sync::LazyLock, time::UNIX_EPOCH};

use locklab_locks::{Locks, lease::Lease};
use redis::{Client, Script};
use tokio::{
    signal,
    time::{self, Duration, Instant},
};

/// The name that is locked.
const JOB: &str = "nightly-report";
/// The key under which the store keeps what it knows of the job.
const RECORD: &str = "locklab:cron:record";
/// The effect of the job: a list of ticks, each with the token under which it was done.
const RUNS: &str = "locklab:cron:runs";

/// Begins a tick, and fences off earlier holders. KEYS: record. ARGV: fencing token. Returns the
/// last completed tick, or -1 if the token is stale.
static BEGIN: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local bar = tonumber(redis.call('HGET', KEYS[1], 'bar') or '0')
        if tonumber(ARGV[1]) < bar then return -1 end
        redis.call('HSET', KEYS[1], 'bar', ARGV[1])
        return tonumber(redis.call('HGET', KEYS[1], 'tick') or '0')
        ",
    )
});

/// Marks a tick as done. KEYS: record, runs. ARGV: fencing token, tick. Returns 1, or 0 if the tick
/// was done before or a newer holder was here.
static FINISH: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local bar = tonumber(redis.call('HGET', KEYS[1], 'bar') or '0')
        local last = tonumber(redis.call('HGET', KEYS[1], 'tick') or '0')
        if tonumber(ARGV[1]) < bar or tonumber(ARGV[2]) <= last then return 0 end
        redis.call('HSET', KEYS[1], 'tick', ARGV[2])
        redis.call('RPUSH', KEYS[2], ARGV[2] .. ' ' .. ARGV[1])
        return 1
        ",
    )
});

type Failure = Box<dyn Error + Send + Sync>;

#[tokio::main]
async fn main() -> Result<(), Failure> {
    let mut args = env::args().skip(1);
    let url = args.next().unwrap_or_else(|| "redis://127.0.0.1:6379".to_owned());
    let interval = args.next().map_or(Ok(5_000), |text| text.parse::<u64>())?;

    let locks = Locks::fenced(&url).await?;
    let server =
        Server { locks, store: Client::open(url)?, interval: Duration::from_millis(interval) };
    tokio::select! {
        result = server.run() => result?,
        interrupted = signal::ctrl_c() => interrupted?,
    }
    // Releases a lease that was dropped just now, before the process ends.
    server.locks.close().await;
    Ok(())
}

/// One of the servers.
struct Server {
    locks: Locks,
    store: Client,
    interval: Duration,
}

impl Server {
    /// Takes part in every tick, beginning with the next.
    async fn run(&self) -> Result<(), Failure> {
        let interval = self.interval.as_millis();
        let mut last = UNIX_EPOCH.elapsed()?.as_millis() / interval;
        loop {
            let now = UNIX_EPOCH.elapsed()?.as_millis();
            let tick = (last + 1).max(now / interval);
            let until = |at: u128| Duration::from_millis(at.saturating_sub(now) as u64);
            let starts_in = until(tick * interval);
            let ends_at = until((tick + 1) * interval);
            let ends_at = Instant::now() + ends_at;
            time::sleep(starts_in).await;
            let message = self.run_tick(tick as u64, ends_at).await;
            println!("tick {tick}: {}", message.unwrap_or_else(|error| format!("failed: {error}")));
            last = tick;
        }
    }

    /// Waits for the lock until the tick is over. The winner holds it until then.
    async fn run_tick(&self, tick: u64, ends_at: Instant) -> Result<String, Failure> {
        // The lease is renewed while its holder lives. If the holder dies at once, the next one has
        // half a tick.
        let ttl = self.interval / 2;
        let wait = ends_at.saturating_duration_since(Instant::now());
        let Some(lease) = self.locks.acquire_within(JOB, ttl, wait).await? else {
            return Ok("another server has it".to_owned());
        };
        let message = self.run_job(tick, &lease).await;
        // If the lock were released sooner, a server whose clock is behind could get it for the
        // same tick.
        tokio::select! {
            () = time::sleep_until(ends_at) => {}
            () = lease.ended() => {}
        }
        let release = lease.release().await;
        Ok(format!("{}; the lease was {release:?}", message?))
    }

    /// Does the job, unless it was done in this tick.
    async fn run_job(&self, tick: u64, lease: &Lease) -> Result<String, Failure> {
        let token = lease.fencing_token().ok_or("this lock has no fencing tokens")?;
        let mut store = self.store.get_multiplexed_async_connection().await?;
        let last: i64 = BEGIN.key(RECORD).arg(token).invoke_async(&mut store).await?;
        if last < 0 {
            return Ok(format!("token {token} came too late"));
        }
        if last as u64 >= tick {
            return Ok("it was done already".to_owned());
        }
        tokio::select! {
            () = work() => {}
            () = lease.ended() => return Ok("stopped, for the lease was lost".to_owned()),
        }
        let mut finish = FINISH.key(RECORD);
        finish.key(RUNS).arg(token).arg(tick);
        let is_done: bool = finish.invoke_async(&mut store).await?;
        Ok(if is_done {
            format!("done under token {token}")
        } else {
            format!("token {token} was refused")
        })
    }
}

/// The work of the job, which has no effect yet. The effect is the record in the store.
async fn work() {
    time::sleep(Duration::from_millis(20)).await;
}
