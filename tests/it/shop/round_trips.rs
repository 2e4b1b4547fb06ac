//! Round trips per uncontended purchase, counted by a proxy in front of each backend.

use std::{collections::BTreeMap, ops::RangeInclusive};

use locklab_shop::strategy::{StrategyId, server::Backend, table::STRATEGIES};
use strum::EnumCount;
use tokio::time::{self, Duration};

use crate::support::{backends::Backends, locklab_server::Server, proxy::Proxy};

/// The requests of one purchase to its lock service and its store, pings included. Under a lock, a
/// purchase first reads the product's generation, so that a reset can reject its write.
const ROUND_TRIPS: [(&str, usize); StrategyId::COUNT] = [
    // Generation, read, write.
    ("none", 3),
    ("mutex", 3),
    // Generation, SETNX, PEXPIRE, read, write, DEL.
    ("naive", 6),
    // Generation, lock, read, write, unlock.
    ("safe", 5),
    ("watchdog", 5),
    // Also registers its fencing token with the store.
    ("fenced", 6),
    // Like `safe`. Its nodes are asked in parallel, so one of them is counted.
    ("redlock", 5),
    // Generation, LeaseGrant, put, fencing token, read, write, delete, LeaseRevoke.
    ("etcd", 8),
    // Generation, create, getChildren, fencing token, read, write, delete.
    ("zookeeper", 7),
    // Generation, lock, read, check of the lock's session, write, unlock.
    ("postgres-advisory", 6),
    // Also COMMIT.
    ("mysql-lock", 7),
    // Generation, lock, those of `postgres-row`, unlock.
    ("layered", 6),
    // PING, WATCH and read, MULTI to EXEC.
    ("optimistic", 3),
    ("atomic", 1),
    // Those of the client and of the consumer, which is elected again for a solitary purchase.
    ("queue", 13),
    // BEGIN and SELECT … FOR UPDATE, write, COMMIT.
    ("postgres-row", 3),
    ("mysql-row", 3),
    // Read, BEGIN and write, COMMIT.
    ("postgres-optimistic", 3),
    ("mysql-optimistic", 3),
    ("postgres-atomic", 1),
    // BEGIN and write, COMMIT.
    ("mysql-atomic", 2),
];

/// How many purchases must have the expected count.
const AGREEING: usize = 5;
const PURCHASES_MAX: usize = 300;
/// A purchase is over when nothing has been sent for this long: some requests follow the response.
const QUIET: Duration = Duration::from_millis(15);

/// Samples purchases until an expected number of requests is the most frequent one. Health probes
/// and new connections add to some purchases, but by varying amounts.
async fn assert_mode(
    server: &Server,
    lock: &str,
    proxies: &[&Proxy],
    expected: RangeInclusive<usize>,
) {
    let requests = || proxies.iter().map(|proxy| proxy.requests()).sum::<usize>();
    let path = format!("/purchase?product={lock}&lock={lock}&delay=0&ttl=60s&wait=60s");
    let mut agreeing = 0;
    let mut others: BTreeMap<usize, usize> = BTreeMap::new();
    for _ in 0..PURCHASES_MAX {
        let before = requests();
        server.post(&path).await.assert_outcome("sold");
        let mut after = before;
        while after != requests() {
            after = requests();
            time::sleep(QUIET).await;
        }
        if expected.contains(&(after - before)) {
            agreeing += 1;
        } else {
            *others.entry(after - before).or_default() += 1;
        }
        if agreeing >= AGREEING && others.values().all(|frequency| *frequency < agreeing) {
            return;
        }
    }
    panic!(
        "`{lock}`: {agreeing} purchases took {expected:?} round trips, and the others {others:?}"
    );
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn every_strategy_takes_its_exact_number_of_round_trips() {
    let backends = Backends::start().await;
    let (server, proxies) = backends.server_behind_proxies(&["--history=0"]).await;
    for (row, (lock, expected)) in STRATEGIES.iter().zip(ROUND_TRIPS) {
        assert_eq!(row.name, lock);
        server.wait_until_available(lock).await;
        server.reset_for(lock, lock, PURCHASES_MAX as u64).await;
        let used = [row.backend, Backend::from(row.store)];
        let used = proxies.iter().filter(|(backend, _)| used.contains(backend));
        let used: Vec<&Proxy> = used.map(|(_, proxy)| proxy).collect();
        // The last requests of a queue's client and consumer race, and may share a pipeline.
        let tolerance = usize::from(row.id == StrategyId::Queue);
        assert_mode(&server, lock, &used, expected - tolerance..=expected + tolerance).await;
    }
}
