//! How long it takes to acquire a free lock at one Redis and to release it: by hand, with
//! `locklab-locks`, and with another library. `benches/purchases` starts it.
//!
//! Each of them has one connection, and one lock after the other. They take turns, and each is
//! compared with the one by hand in the same round, so that a machine that is busy for a while does
//! not favour one.
//!
//! Usage: peers REDIS_URL. Prints a table in Markdown.

use std::{error::Error, sync::Arc};

use locklab_locks::{
    clients::{
        metrics::{BackendKind, BackendMetrics},
        redis::{RedisClient, RedisOptions},
    },
    lease::{
        Acquired,
        manager::{LeaseOptions, LockManager},
        release,
    },
    lock::{ReleaseOutcome, safe::SafeLock},
    name::Name,
    wait::RetryOptions,
};
use redis::Script;
use tokio::time::{Duration, Instant};
use tokio_util::sync::CancellationToken;

type Failure = Box<dyn Error + Send + Sync>;

/// How often each of them is measured, and for how long each time.
const ROUNDS: usize = 9;
const ROUND_DURATION: Duration = Duration::from_millis(400);
/// How long a lock lasts if no client releases it.
const TTL: Duration = Duration::from_secs(10);

/// Which versions this program was built with.
const VERSIONS: &str = include_str!("../Cargo.lock");

/// Deletes the lock if it is still ours.
const RELEASE: &str = r"
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
return redis.call('DEL', KEYS[1])
";

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Failure> {
    let url = std::env::args().nth(1).ok_or("usage: peers REDIS_URL")?;

    let connection = redis::Client::open(&*url)?.get_multiplexed_async_connection().await?;
    let script = Script::new(RELEASE);
    let by_hand = async || -> Result<(), Failure> {
        let mut redis = connection.clone();
        let token = format!("{:032x}", rand::random::<u128>());
        let mut set = redis::cmd("SET");
        set.arg("peers:hand").arg(&token).arg("NX").arg("PX").arg(TTL.as_millis() as u64);
        let granted: Option<String> = set.query_async(&mut redis).await?;
        let freed: i64 = script.key("peers:hand").arg(&token).invoke_async(&mut redis).await?;
        if granted.is_some() && freed == 1 { Ok(()) } else { Err("another client has it".into()) }
    };

    let metrics = BackendMetrics::noop(BackendKind::Redis, "redis");
    let client = RedisClient::connect(&RedisOptions::new(url.clone()), metrics).await?;
    let (releases, task) = release::channel();
    let closing = CancellationToken::new();
    let releasing = tokio::spawn(task.run(closing.clone()));
    let manager = LockManager::without_metrics(SafeLock::new(Arc::new(client)), releases);
    let name: Name = "peers".parse()?;
    let options = LeaseOptions::with_ttl(TTL);
    let patience = RetryOptions::default();
    let ours = async || -> Result<(), Failure> {
        let acquired = manager.acquire(&name, &options, &patience).await?;
        let Acquired::Lease(lease) = acquired else { return Err("another client has it".into()) };
        match lease.release().await {
            ReleaseOutcome::Released => Ok(()),
            ended => Err(format!("the lease was {ended:?}").into()),
        }
    };

    let rslock = rslock::LockManager::new(vec![url.clone()]);
    let other = async || -> Result<(), Failure> {
        rslock.acquire("peers:rslock", TTL).await?.release().await;
        Ok(())
    };

    let mut took: [Vec<f64>; 3] = Default::default();
    for _ in 0..ROUNDS {
        took[0].push(measure(&by_hand).await?);
        took[1].push(measure(&ours).await?);
        took[2].push(measure(&other).await?);
    }
    println!("| | p50, µs | times as long as by hand |\n|---|---|---|");
    let names = ["by hand".to_owned(), name_with_version("locklab-locks"), name_with_version("rslock")];
    let by_hand = took[0].clone();
    for (name, took) in names.into_iter().zip(took) {
        let ratios: Vec<f64> = took.iter().zip(&by_hand).map(|(it, hand)| it / hand).collect();
        println!("| {name} | {} | {} |", cell(took, 0), cell(ratios, 2));
    }
    closing.cancel();
    releasing.await?;
    Ok(())
}

/// A package with its version.
fn name_with_version(package: &str) -> String {
    let entry = format!("name = \"{package}\"\nversion = \"");
    let version = VERSIONS.split_once(&entry).and_then(|(_, rest)| rest.split('"').next());
    format!("`{package}` {}", version.unwrap_or_default())
}

/// The median of all rounds, with the least and the most.
fn cell(mut rounds: Vec<f64>, digits: usize) -> String {
    rounds.sort_by(f64::total_cmp);
    let least = rounds[0];
    let median = rounds[ROUNDS / 2];
    let most = rounds[ROUNDS - 1];
    format!("{median:.digits$} ({least:.digits$} to {most:.digits$})")
}

/// How many microseconds it takes to acquire and release: the median over a while. An average would
/// also count the few times at which the machine did something else.
async fn measure(pair: &impl AsyncFn() -> Result<(), Failure>) -> Result<f64, Failure> {
    let began = Instant::now();
    let mut took = Vec::new();
    while took.is_empty() || began.elapsed() < ROUND_DURATION {
        let started = Instant::now();
        pair().await?;
        took.push(started.elapsed());
    }
    took.sort_unstable();
    Ok(took[took.len() / 2].as_secs_f64() * 1e6)
}
