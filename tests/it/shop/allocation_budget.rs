//! The cost of a purchase: allocations, Redis commands, and the size of its future. These are
//! counted, because timing noise is larger than a typical regression.

use allocation_counter::measure;
use axum::{body::Body, extract::Request};
use clap::Parser;
use futures_util::future::join_all;
use locklab_cli::Cli;
use locklab_server::{http::Service, lab::HttpLab};
use locklab_shop::{order::Order, product::Product, strategy::server::Store};
use tokio::{
    runtime,
    time::{Duration, Instant},
};
use tokio_util::sync::CancellationToken;

use crate::support::{redis_monitor::Monitor, redis_server::Redis, timeouts::timeout_flags};

const PRODUCT: &str = "counted";
/// So many purchases are counted one by one. Their minimum leaves out background work, such as
/// asking Redis for its time. On a busy machine, most purchases overlap with some.
const PURCHASES: usize = 51;

/// The most that a purchase may take under a strategy, from its request to its record in the
/// history: allocations, and commands to Redis that name the product.
const BUDGETS: [(&str, u64, u64); 2] = [("safe", 92, 5), ("atomic", 63, 2)];
/// The most bytes that the future of a purchase may have. It is the same for all strategies.
const FUTURE_BYTES_MAX: u64 = 2_850;

/// What is wrong with a figure: it has grown, or its bound has more than a tenth of slack, in which
/// the next growth would not be seen.
fn check_budget(description: &str, actual: u64, budget: u64, cause: &str) -> Option<String> {
    if actual > budget {
        Some(format!(
            "{description}: {actual} now, more than {budget}. To find the change that did it: `git bisect run \
             cargo test --test it allocation_budget::`. {cause}"
        ))
    } else if actual < budget - budget / 10 {
        Some(format!(
            "{description}: {actual} now, far less than {budget}. Lower the bound in {}.",
            file!()
        ))
    } else {
        None
    }
}

/// A lab that sells in this process.
async fn open() -> (Redis, HttpLab) {
    let redis = Redis::start().await;
    let arguments = ["locklab".to_owned(), format!("--redis-url={}", redis.url())];
    let config = Cli::parse_from(arguments.into_iter().chain(timeout_flags())).config;
    let lab = HttpLab::open(&config, CancellationToken::new()).await.unwrap();
    (redis, lab)
}

/// Buys a unit, and waits until the record of that is in the history.
async fn buy(service: &Service, lab: &HttpLab, product: &Product, lock: &str) {
    let path = format!("/purchase?product={product}&lock={lock}&delay=0");
    let request = Request::post(path).header("host", "localhost").body(Body::empty()).unwrap();
    service.clone().answer(request).await;
    lab.shop().flush().await;
}

#[test]
fn purchase_stays_within_its_budget() {
    // Allocations are counted by thread, so everything is done in this one.
    let runtime = runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let _guard = runtime.enter();
    let product: Product = PRODUCT.parse().unwrap();
    let (redis, lab) = runtime.block_on(async {
        let (redis, lab) = open().await;
        lab.shop().reset(&product, 1_000_000, None).await.unwrap();
        (redis, lab)
    });
    let service = lab.service();
    let mut violations = Vec::new();

    for (lock, allocations_max, commands_max) in BUDGETS {
        let count =
            || measure(|| runtime.block_on(buy(&service, &lab, &product, lock))).count_total;
        let allocations = (0..PURCHASES).map(|_| count()).min().unwrap();
        let cause = "`allocation_counter::measure` says how many a part of the code makes.";
        let description = format!("allocations of a purchase under `{lock}`");
        violations.extend(check_budget(&description, allocations, allocations_max, cause));

        let commands = runtime.block_on(async {
            let mut monitor = Monitor::start(&redis).await;
            buy(&service, &lab, &product, lock).await;
            let mut monitored = monitor.commands(&redis).await;
            // What a script does is part of one command.
            let key = format!(":{PRODUCT}\"");
            monitored.retain(|line| line.contains(&key) && !line.contains(" lua] "));
            monitored
        });
        let description = format!("commands of a purchase under `{lock}`");
        let cause = format!("They are:\n  {}", commands.join("\n  "));
        violations.extend(check_budget(&description, commands.len() as u64, commands_max, &cause));
    }

    let order = Order::of(BUDGETS[0].0.parse().unwrap(), product.clone());
    let future = size_of_val(&*lab.shop().purchase(&order)) as u64;
    let cause = "It has room for what lives across an await, and for each future that is awaited \
                 without a Box: `cargo +nightly rustc --lib -- -Zprint-type-sizes` lists them.";
    violations.extend(check_budget(
        "bytes of the future of a purchase",
        future,
        FUTURE_BYTES_MAX,
        cause,
    ));

    // What was refused takes less than what was sold.
    let tally = runtime.block_on(lab.shop().tally(&product, Store::Redis)).unwrap().unwrap();
    assert_eq!(tally.sold as usize, BUDGETS.len() * (PURCHASES + 1), "every purchase sold a unit");
    assert!(runtime.block_on(lab.close(Instant::now() + Duration::from_secs(60))));
    assert!(violations.is_empty(), "{}", violations.join("\n"));
}

/// Purchases that are under way at the same time put their commands into common messages. Redis
/// reads one message for each command of a purchase that is alone: four and more.
#[tokio::test]
async fn concurrent_purchases_pipeline_their_commands() {
    const BUYERS: usize = 64;
    let (redis, lab) = open().await;
    let products: Vec<Product> =
        (0..BUYERS).map(|number| format!("{PRODUCT}{number}").parse().unwrap()).collect();
    for product in &products {
        lab.shop().reset(product, 1, None).await.unwrap();
    }
    let reads = async || {
        let info: String = redis.send(&["INFO", "stats"]).await;
        let reads = info.lines().find_map(|line| line.strip_prefix("total_reads_processed:"));
        reads.unwrap().trim().parse::<usize>().unwrap()
    };
    let service = lab.service();
    let before = reads().await;
    join_all(products.iter().map(|product| buy(&service, &lab, product, "safe"))).await;
    let reads = reads().await - before;
    for product in &products {
        let tally = lab.shop().tally(product, Store::Redis).await.unwrap().unwrap();
        assert_eq!(tally.sold, 1, "{product}");
    }
    assert!(reads <= BUYERS, "Redis read {reads} messages for {BUYERS} purchases");
    assert!(lab.close(Instant::now() + Duration::from_secs(60)).await);
}
