//! The lab as a library: a server without a socket, and its housekeeping.

use std::sync::{Arc, LazyLock};

use axum::{
    body::{Body, to_bytes},
    extract::Request,
    http::StatusCode,
    response::Response,
};
use clap::Parser;
use futures_util::future::join;
use locklab_cli::Cli;
use locklab_lab::Lab;
use locklab_locks::{
    clients::metrics::{BackendKind, Op},
    lock::{Lock, none::NoLock},
};
use locklab_server::lab::HttpLab;
use locklab_shop::{
    backends::version::ServerVersion, metrics::exporter::Exporter, strategy::StrategyId,
};
use procfs::process::Process;
use serde_json::Value;
use sqlx::Executor;
use tokio::{
    process::Command,
    task::JoinHandle,
    time::{Duration, Instant, advance, sleep},
};
use tokio_util::sync::CancellationToken;

use crate::support::{
    cpu_budget::{Share, reserve},
    frozen_clock::FrozenClock,
    polling::until,
    redis_server::connect,
    sql_servers::{MySql, Postgres},
    timeouts::timeout_flags,
    zookeeper_server::ZooKeeper,
};

/// Tells a process of this very test that it runs no other one.
const ISOLATED: &str = "LOCKLAB_TEST_ALONE";

async fn open(flags: &[&str]) -> HttpLab {
    let arguments = ["locklab"].iter().chain(flags).map(|&word| word.to_owned());
    let config = Cli::parse_from(arguments.chain(timeout_flags())).config;
    HttpLab::open(&config, CancellationToken::new()).await.unwrap()
}

fn get(path: &str) -> Request {
    Request::get(path).header("host", "localhost").body(Body::empty()).unwrap()
}

async fn read(response: Response) -> Value {
    let body = to_bytes(response.into_body(), usize::MAX).await.unwrap();
    serde_json::from_slice(&body).unwrap()
}

#[tokio::test]
async fn a_purchase_without_a_socket() {
    let lab = open(&[]).await;
    let service = lab.service();
    let sold = service.clone().answer(get("/purchase?lock=safe")).await;
    assert_eq!(read(sold).await["outcome"], "sold");
    let stock = service.answer(get("/stock/default")).await;
    assert_eq!(read(stock).await["sold"], 1);
    assert!(lab.close(Instant::now() + Duration::from_secs(60)).await);
}

/// No purchase lasts beyond the deadline, and the lab says that one was broken off.
#[tokio::test]
async fn the_deadline_ends_a_purchase() {
    let lab = open(&[]).await;
    let purchase = tokio::spawn(lab.service().answer(get("/purchase?lock=none&delay=60s")));
    let has_started = async || lab.exporter().render().contains("locklab_requests_in_flight 1");
    until("it is in flight", has_started).await;
    assert!(!lab.close(Instant::now()).await);
    assert_eq!(purchase.await.unwrap().status(), StatusCode::SERVICE_UNAVAILABLE);
}

/// Resets that wait for a locked row, each for ten seconds and after the one before, do not keep a
/// lab open.
#[tokio::test]
async fn a_lab_does_not_wait_for_all_resets() {
    let postgres = Postgres::shared().await;
    // The lab waits for resets for twice the longest timeout.
    let timeouts = ["--command-timeout=2s", "--etcd-timeout=2s", "--sql-timeout=2s"];
    let arguments = [["locklab", "--postgres-url", &postgres.url].as_slice(), &timeouts].concat();
    let config = Cli::parse_from(arguments).config;
    let lab = HttpLab::open(&config, CancellationToken::new()).await.unwrap();
    let reset = || lab.service().answer(get("/reset?lock=postgres-row"));
    until("it can be reset", async || reset().await.status() == StatusCode::OK).await;
    let clock = FrozenClock::new();
    let mut other = postgres.connect().await;
    for sql in ["BEGIN", "SELECT stock FROM locklab_products FOR UPDATE"] {
        other.execute(sql).await.unwrap();
    }
    let resets: Vec<_> = (0..12).map(|_| tokio::spawn(reset())).collect();
    let waits = "SELECT count(*) FROM pg_locks WHERE NOT granted AND pid IN \
                 (SELECT pid FROM pg_stat_activity WHERE datname = current_database())";
    while postgres.fetch::<i64>(waits).await == 0 {
        assert!(!resets.iter().all(JoinHandle::is_finished), "no reset waits for the row");
    }
    let time_out = async {
        advance(Duration::from_secs(5)).await;
        drop(clock);
    };
    let close = lab.close(Instant::now() - Duration::from_secs(1));
    let (is_complete, ()) = join(close, time_out).await;
    assert!(!is_complete);
    assert!(resets.iter().any(|reset| !reset.is_finished()), "it has waited for all of them");
}

/// Servers say which versions they are; one that is away is unknown, and one that there is not is
/// not told.
#[tokio::test]
#[ignore = "slow"]
async fn server_versions_are_reported() {
    let _cpu = reserve(Share::Core).await;
    let zookeeper = ZooKeeper::shared();
    let postgres = Postgres::shared().await;
    let mysql = MySql::shared().await;
    let arguments = [
        ["--embed", "redlock,etcd"],
        ["--zookeeper-hosts", &zookeeper.hosts],
        ["--postgres-url", &postgres.url],
        ["--mysql-url", &mysql.url],
    ];
    let lab = open(&arguments.concat()).await;
    let mut versions = Vec::new();
    until("each of them has said it", async || {
        versions = lab.backends().versions().await;
        !versions.iter().any(|it| it.version.contains("unknown"))
    })
    .await;
    let reported: Vec<_> = versions.iter().map(|it| (it.backend, it.version.as_str())).collect();
    let expected = [
        ("redis", ""),
        ("redlock", "5 × "),
        ("etcd", "3 × etcd "),
        ("zookeeper", "ZooKeeper "),
        ("postgres", "PostgreSQL "),
        ("mysql", ""),
    ];
    assert_eq!(reported.len(), expected.len(), "{reported:?}");
    for ((backend, version), (expected, product)) in reported.iter().zip(expected) {
        assert_eq!(*backend, expected, "{reported:?}");
        assert!(version.starts_with(product), "{reported:?}");
        assert!(version.ends_with(|c: char| c.is_ascii_digit()), "{reported:?}");
    }
    lab.close(Instant::now() + Duration::from_secs(60)).await;
    let lab = open(&["--redis-url", "redis://127.0.0.1:1"]).await;
    let unknown = ServerVersion { backend: "redis", version: "unknown".to_owned() };
    assert_eq!(lab.backends().versions().await, [unknown]);
}

/// The resident memory of this process, in bytes.
fn resident() -> usize {
    let pages = Process::myself().and_then(|process| process.statm()).unwrap().resident;
    pages as usize * 4096
}

/// Samples are moved into their buckets by upkeep, even without a scrape. Samples that are not
/// moved take 16 bytes each. The memory is that of a process without other tests.
#[tokio::test]
#[ignore = "slow"]
async fn samples_do_not_pile_up() {
    const ROUNDS: usize = 40;
    const SAMPLES: usize = 100_000;
    if std::env::var_os(ISOLATED).is_none() {
        let _cpu = reserve(Share::Core).await;
        let mut isolated = Command::new(std::env::current_exe().unwrap());
        isolated
            .args(["--exact", "process::lab::samples_do_not_pile_up", "--ignored", "--nocapture"])
            .env(ISOLATED, "yes");
        let output = isolated.output().await.unwrap();
        let printed =
            String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
        return assert!(printed.contains("1 passed"), "{printed}");
    }
    let record = |metrics: &Exporter| {
        let redis = metrics.backend(BackendKind::Redis, "redis");
        for _ in 0..SAMPLES {
            redis.request(Op::Read, Duration::from_micros(70), true);
        }
    };
    let lab = open(&[]).await;
    let metrics = lab.exporter();
    let before = resident();
    for _ in 0..ROUNDS {
        record(metrics);
        sleep(Duration::from_millis(100)).await;
    }
    let growth = resident().saturating_sub(before);

    // The control: the same samples, and no upkeep.
    let unmaintained = Exporter::default();
    let before = resident();
    (0..ROUNDS).for_each(|_| record(&unmaintained));
    let piled_up = resident().saturating_sub(before);
    assert!(piled_up >= ROUNDS * SAMPLES * 16 / 2, "the control piles up {piled_up} bytes");
    assert!(growth * 2 < piled_up, "{growth} bytes with upkeep, {piled_up} without");
    assert!(lab.close(Instant::now() + Duration::from_secs(60)).await);
}

/// A lab that is dropped on an error path must not disturb later measurements.
#[tokio::test]
#[ignore = "slow"]
async fn dropped_lab_stops_its_tasks_and_embedded_servers() {
    let _cpu = reserve(Share::Core).await;
    let zookeeper = ZooKeeper::shared();
    let postgres = Postgres::shared().await;
    let mysql = MySql::shared().await;
    let arguments = [
        ["--embed", "redlock,etcd"],
        ["--zookeeper-hosts", &zookeeper.hosts],
        ["--postgres-url", &postgres.url],
        ["--mysql-url", &mysql.url],
    ];
    let runtime = tokio::runtime::Handle::current().metrics();
    let before = runtime.num_alive_tasks();
    let lab = open(&arguments.concat()).await;
    let sold = lab.service().answer(get("/purchase?lock=queue&wait=60s")).await;
    assert_eq!(read(sold).await["outcome"], "sold");
    let (_, redis) =
        lab.child_env.iter().find(|(name, _)| name.ends_with("REDIS_URL")).unwrap().clone();
    assert!(connect(&redis).await.is_ok());
    drop(lab);
    until("the embedded Redis has stopped", async || connect(&redis).await.is_err()).await;
    // Each embedded server has a task that waits for its process to exit.
    until("all tasks have ended", async || runtime.num_alive_tasks() <= before).await;
}

#[tokio::test]
async fn an_own_lock_replaces_only_that_of_its_strategy() {
    static OWN: LazyLock<Arc<dyn Lock>> = LazyLock::new(|| Arc::new(NoLock));
    let config = Cli::parse_from(["locklab".to_owned()].into_iter().chain(timeout_flags())).config;
    let lab = Lab::open_with_lock(&config, StrategyId::Safe, |_| Arc::clone(&OWN)).await.unwrap();
    let is_own = |id: StrategyId| Arc::ptr_eq(lab.shop().lock_manager_of(id).unwrap().lock(), &OWN);
    assert_eq!([StrategyId::Safe, StrategyId::Watchdog].map(is_own), [true, false]);
    lab.close().await;
}
