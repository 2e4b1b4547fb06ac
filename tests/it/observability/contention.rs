//! Contention has one meaning, in the responses and in the metrics, however a purchase waits.

use futures_util::future::join_all;

use crate::support::{
    backends::Backends,
    locklab_server::{Reply, Server},
    metrics::{total, value},
};

const WAITERS: usize = 9;
/// Each way to wait, or not to wait.
const LOADS: [(&str, &str); 9] = [
    ("safe", "none"),
    ("safe", "jitter"),
    ("safe", "notify"),
    ("safe", "fifo"),
    ("etcd", "notify"),
    ("mysql-lock", "notify"),
    ("postgres-row", "none"),
    ("mysql-row", "none"),
    ("queue", "none"),
];

fn path(lock: &str, retry: &str, product: &str) -> String {
    let options = "ttl=60s&wait=60s&base=5ms&cap=50ms&max_retries=1000";
    format!("/purchase?lock={lock}&retry={retry}&product={product}&{options}")
}

/// The purchases that were not contended, and those that were.
async fn purchases(server: &Server, lock: &str) -> [usize; 2] {
    let metrics = server.get("/metrics").await.text;
    [false, true].map(|contended| {
        let labels = format!("lock=\"{lock}\",contended=\"{contended}\"");
        value(&metrics, &format!("locklab_lock_purchases_total{{{labels}}}")) as usize
    })
}

/// Asserts that exactly `contended` of these replies say so, and that the metric agrees.
async fn assert_contended(
    server: &Server,
    lock: &str,
    before: [usize; 2],
    replies: &[Reply],
    contended: usize,
) {
    let expected = [replies.len() - contended, contended];
    let count = |is: bool| replies.iter().filter(|reply| reply.json["contended"] == is).count();
    assert_eq!([false, true].map(count), expected, "{lock}: {replies:?}");
    let after = purchases(server, lock).await;
    assert_eq!([0, 1].map(|index| after[index] - before[index]), expected, "{lock}");
}

#[tokio::test]
async fn one_holder_and_nine_waiters_are_90_percent() {
    let backends = Backends::start().await;
    let server = backends.server(&[]);
    for (lock, retry) in LOADS {
        let product = format!("{lock}-{retry}");
        server.reset_for(lock, &product, 100).await;
        let path = path(lock, retry, &product);
        let before = purchases(&server, lock).await;
        let holder = server.hold(&path, "work").await;
        let mut replies = Vec::new();
        let mut waiters = Vec::new();
        for count in 1..=WAITERS {
            if (lock, retry) == ("safe", "none") {
                replies.push(server.post(&path).await.assert_outcome("busy"));
                continue;
            }
            waiters.push(server.begin(&path));
            // A purchase waits in `queue` until it has its result.
            server.wait_for_waiters(lock, count + usize::from(lock == "queue")).await;
        }
        // Its commands share a connection with the first attempts, so those are answered by then.
        server.get(&format!("/stock/{product}?lock={lock}")).await;
        replies.push(holder.resume().await.assert_outcome("sold"));
        replies.extend(join_all(waiters.into_iter().map(Reply::to)).await);
        assert_contended(&server, lock, before, &replies, WAITERS).await;
    }
}

#[tokio::test]
async fn separate_products_are_not_contended() {
    let backends = Backends::start().await;
    let server = backends.server(&[]);
    for (lock, retry) in LOADS {
        let products: Vec<_> = (0..4).map(|number| format!("{lock}-{retry}-{number}")).collect();
        let before = purchases(&server, lock).await;
        let client = async |product: &String| {
            server.reset_for(lock, product, 100).await;
            let path = path(lock, retry, product);
            [server.post(&path).await, server.post(&path).await]
        };
        let replies: Vec<_> =
            join_all(products.iter().map(client)).await.into_iter().flatten().collect();
        assert_contended(&server, lock, before, &replies, 0).await;
    }
    server.reset("p", 1).await;
    let reply = server.post("/purchase?lock=atomic&product=p").await;
    assert!(reply.json.get("contended").is_none(), "no purchase waits: {reply:?}");
}

#[tokio::test]
async fn row_lock_has_the_metrics_of_a_lock() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    for lock in ["safe-postgres", "postgres-row"] {
        server.reset_for(lock, "p", 100).await;
        let path = path(lock, "notify", "p");
        let holder = server.hold(&path, "work").await;
        let waiter = server.begin(&path);
        server.wait_for_waiters(lock, 1).await;
        assert_eq!(
            server.metric(&format!("locklab_critical_sections{{lock=\"{lock}\"}}")).await,
            1.0
        );
        holder.resume().await.assert_outcome("sold");
        Reply::to(waiter).await.assert_outcome("sold");
        let metrics = server.get("/metrics").await.text;
        for (name, expected) in [
            ("lock_acquisitions_total", 2.0),
            ("lock_acquisition_retries_count", 2.0),
            ("lock_wait_seconds_count", 2.0),
            ("lock_hold_seconds_count", 2.0),
            ("lock_hold_lag_seconds_count", 2.0),
            ("lock_handoff_seconds_count", 1.0),
            ("lock_waiters", 0.0),
            ("critical_section_overlaps_total", 0.0),
        ] {
            let series = format!("locklab_{name}{{lock=\"{lock}\"");
            assert!(metrics.contains(&series), "{series}");
            assert_eq!(total(&metrics, &series), expected, "{series}");
        }
    }
}

/// The only connection of the pool is in use, for another product.
#[tokio::test]
async fn full_pool_is_busy_but_not_contended() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&["--postgres-pool-size=1"]);
    for lock in ["postgres-row", "postgres-advisory"] {
        let [held, other] = ["held", "other"].map(|name| format!("{lock}-{name}"));
        server.reset_for(lock, &held, 1).await;
        server.reset_for(lock, &other, 1).await;
        let holder = server.hold(&path(lock, "notify", &held), "work").await;
        let path = format!("/purchase?lock={lock}&product={other}&retry=notify&wait=50ms");
        let reply = server.post(&path).await.assert_outcome("busy");
        assert_eq!(reply.json["contended"], false, "{reply:?}");
        let acquisitions = async |outcome| {
            let labels = format!("lock=\"{lock}\",outcome=\"{outcome}\"");
            server.metric(&format!("locklab_lock_acquisitions_total{{{labels}}}")).await
        };
        assert_eq!(
            [acquisitions("no_capacity").await, acquisitions("contended").await],
            [1.0, 0.0]
        );
        holder.resume().await.assert_outcome("sold");
    }
    assert_eq!(server.lock_total("postgres-advisory", "attempts", "contended").await, 0.0);
}
