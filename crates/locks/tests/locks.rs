//! Tests of the high-level `Locks` API, as an application uses it.
#![cfg(feature = "redis")]
#![allow(clippy::expect_used, clippy::unwrap_used, reason = "these are tests")]

mod own_redis;

use std::sync::Arc;

use locklab_locks::{
    AcquireError, Locks,
    clients::{
        metrics::{BackendKind, BackendMetrics},
        redis::{RedisClient, RedisOptions},
        redlock::RedlockOptions,
    },
    lease::metrics::LeaseMetrics,
    lock::{ReleaseOutcome, fenced::RenewedLock, mutex::ProcessMutex},
};
use tokio::{
    runtime::Handle,
    time::{self, Duration},
};

use self::own_redis::{Redis, TEST_TIMEOUT};

/// The TTL of a lease that outlasts the test.
const LONG: Duration = Duration::from_secs(3_600);
/// The TTL of a lease that is renewed during the test.
const SHORT: Duration = Duration::from_secs(6);
/// What is locked, and the key of that lock.
const NAME: &str = "report-7";
const KEY: &str = "lock:report-7";

/// Like [`Locks::fenced`], with the timeout of these tests.
async fn locks(redis: &Redis) -> Locks {
    let options = RedisOptions { timeout: TEST_TIMEOUT, ..RedisOptions::new(&redis.url) };
    let metrics = BackendMetrics::noop(BackendKind::Redis, "redis");
    let client = RedisClient::connect(&options, metrics).await.unwrap();
    // The first health check may have timed out; more follow.
    client.health().until(true).await;
    Locks::new(RenewedLock::new(Arc::new(client)), LeaseMetrics::noop())
}

#[tokio::test]
async fn a_lease_is_held_released_dropped_and_lost() {
    let redis = Redis::start().await;
    let ours = locks(&redis).await;
    let theirs = locks(&redis).await;

    let held = ours.acquire(NAME, LONG).await.unwrap().unwrap();
    let token = held.fencing_token();
    assert!(theirs.try_acquire(NAME, LONG).await.unwrap().is_none(), "another client has it");
    let waiting = theirs.acquire_within(NAME, LONG, TEST_TIMEOUT);
    let (next, release) = tokio::join!(waiting, held.release());
    assert_eq!(release, ReleaseOutcome::Released);
    let next = next.unwrap().unwrap();
    assert!(next.fencing_token() > token, "{:?} follows {token:?}", next.fencing_token());

    drop(next);
    theirs.close().await;
    assert_eq!(redis.send::<i64>(&["EXISTS", KEY]).await, 0, "it was released before the end");

    let lost = ours.acquire_within(NAME, SHORT, TEST_TIMEOUT).await.unwrap().unwrap();
    let _: String = redis.send(&["SET", KEY, "somebody"]).await;
    lost.ended().await;
    assert_eq!(lost.release().await, ReleaseOutcome::Stolen);
}

/// A server may let each program use only the keys that begin with its prefix.
#[tokio::test]
async fn all_keys_use_the_configured_prefix() {
    let nodes = [Redis::start().await, Redis::start().await, Redis::start().await];
    let is_locked = async |node: &Redis| node.send::<bool>(&["EXISTS", "shop:lock:report-7"]).await;

    let prefix = "shop:".parse().unwrap();
    let timeout = TEST_TIMEOUT;
    let options = RedisOptions { prefix, timeout, ..RedisOptions::new(&nodes[0].url) };
    let locks = Locks::watchdog(options).await.unwrap();
    let lease = locks.acquire(NAME, LONG).await.unwrap().unwrap();
    assert!(is_locked(&nodes[0]).await);
    assert_eq!(lease.release().await, ReleaseOutcome::Released);

    let prefix = "shop:".parse().unwrap();
    let urls = nodes.iter().map(|node| &node.url);
    // Nodes that are not new would not vote for a minute.
    let options = RedlockOptions { prefix, timeout, are_new: true, ..RedlockOptions::new(urls) };
    let locks = Locks::redlock(options).await.unwrap();
    let lease = locks.acquire(NAME, LONG).await.unwrap().unwrap();
    for node in &nodes {
        assert!(is_locked(node).await);
    }
    assert_eq!(lease.release().await, ReleaseOutcome::Released);
}

/// Each part of a service has a clone, and the service closes one of them when it ends.
#[tokio::test(start_paused = true)]
async fn close_applies_to_all_clones() {
    let locks = Locks::new(ProcessMutex::default(), LeaseMetrics::noop());
    let clone = locks.clone();
    drop(locks.try_acquire(NAME, LONG).await.unwrap().unwrap());
    clone.close().await;
    assert!(locks.try_acquire(NAME, LONG).await.unwrap().is_some(), "the lease was released");
    locks.close().await;
}

/// `Duration::MAX` means no timeout, as it does for a wait. These addresses are closed ports.
#[cfg(all(feature = "etcd", feature = "postgres", feature = "zookeeper"))]
#[tokio::test]
async fn extreme_options_do_not_panic() {
    use locklab_locks::{
        clients::{
            etcd::{EtcdClient, EtcdOptions},
            redis::RedisMode,
            sql::{Dialect, Requirements, SqlClient, SqlOptions},
            tls::TlsFiles,
            zookeeper::{ZooKeeperClient, ZooKeeperOptions},
        },
        lock::{
            etcd::EtcdLock, postgres_advisory::Advisory, sql_session::SessionLock,
            zookeeper::ZooKeeperLock,
        },
    };

    for timeout in [Duration::ZERO, Duration::MAX] {
        let url = "redis+cluster://127.0.0.1:1";
        let mode = RedisMode::Pooled;
        let redis = RedisOptions { timeout, mode, pool_size: 0, ..RedisOptions::new(url) };
        let endpoints = vec!["http://127.0.0.1:1".to_owned()];
        let tls = TlsFiles::default();
        let etcd = EtcdOptions { endpoints, user_file: None, tls, timeout };
        let metrics = BackendMetrics::noop(BackendKind::Etcd, "etcd");
        let etcd = Arc::new(EtcdClient::connect(&etcd, metrics).await.unwrap());
        let zookeeper = ZooKeeperOptions {
            hosts: "127.0.0.1:1".parse().unwrap(),
            tls: TlsFiles::default(),
            timeout: Duration::ZERO,
            session_timeout: timeout,
        };
        let metrics = BackendMetrics::noop(BackendKind::ZooKeeper, "zookeeper");
        let zookeeper = Arc::new(ZooKeeperClient::connect(zookeeper, metrics).await);
        let url = "postgres://127.0.0.1:1/shop".to_owned();
        let needs = Requirements::Locks;
        let postgres = SqlOptions { url, pool_size: 0, timeout, needs };
        let metrics = BackendMetrics::noop(BackendKind::SqlLocks, "postgres");
        let postgres = SqlClient::connect(Dialect::Postgres, &postgres, metrics).await.unwrap();
        let postgres = SessionLock::<Advisory>::new(Arc::new(postgres));
        for locks in [
            Locks::watchdog(redis).await.unwrap(),
            Locks::new(EtcdLock::new(&etcd), LeaseMetrics::noop()),
            Locks::new(ZooKeeperLock::new(&zookeeper), LeaseMetrics::noop()),
            Locks::new(postgres, LeaseMetrics::noop()),
        ] {
            // With `Duration::MAX`, etcd is waited for.
            let tried = time::timeout(Duration::ZERO, locks.try_acquire(NAME, LONG)).await;
            assert!(!matches!(tried, Ok(Ok(_))), "{tried:?}");
        }
    }
}

/// A lease that is dropped after its [`Locks`] must still be released.
#[tokio::test(start_paused = true)]
async fn the_release_task_ends_with_the_last_lease() {
    let locks = Locks::new(ProcessMutex::default(), LeaseMetrics::noop());
    let refused = locks.try_acquire("two words", LONG).await;
    assert!(matches!(refused, Err(AcquireError::Name(_))));
    let lease = locks.try_acquire(NAME, LONG).await.unwrap().unwrap();
    let tasks = || Handle::current().metrics().num_alive_tasks();

    drop(locks);
    time::sleep(LONG).await;
    assert_eq!(tasks(), 1);
    drop(lease);
    time::sleep(LONG).await;
    assert_eq!(tasks(), 0);
}
