//! A lab in the test's process, whose purchases can be paused and resumed.

use std::sync::Arc;

use clap::Parser;
use locklab_cli::Cli;
use locklab_locks::{fault::Faults, token::OwnerToken, wait::RetryOptions};
use locklab_server::lab::HttpLab;
use locklab_shop::{
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::Product,
    registry::Definition,
    strategy::{StrategyId, server::Store},
};
use tokio::{task::JoinHandle, time::Duration};
use tokio_util::sync::CancellationToken;

use crate::support::{backends::Backends, polling::until, timeouts::timeout_flags};

/// Pauses a purchase after its last check of the lease.
pub const PAUSE: &str = "pause:60s@write";

/// A lab in this process, with every strategy available.
pub async fn open(backends: &Backends) -> HttpLab {
    let mut arguments = vec![
        "locklab".to_owned(),
        format!("--redis-url={}", backends.redis.url()),
        format!("--redlock-urls={}", backends.redlock_urls()),
        format!("--etcd-endpoints={}", backends.etcd.endpoints()),
        format!("--zookeeper-hosts={}", backends.zookeeper.hosts),
        format!("--postgres-url={}", backends.postgres.url),
        format!("--mysql-url={}", backends.mysql.url),
    ];
    arguments.extend(timeout_flags());
    let config = Cli::parse_from(arguments).config;
    let lab = HttpLab::open(&config, CancellationToken::new()).await.unwrap();
    let is_ready =
        async || Definition::all().all(|row| lab.backends().unavailable_reason(row.id).is_none());
    until("every strategy is available", is_ready).await;
    lab
}

pub fn strategies_for_store(store: Store) -> impl Iterator<Item = &'static Definition> {
    Definition::all().filter(move |strategy| strategy.store == store)
}

/// A new product in the store of `strategy`. MySQL's locks are global, so its name is unique.
pub async fn product(lab: &HttpLab, strategy: StrategyId, stock: u64) -> Product {
    let product: Product = OwnerToken::random().as_str().parse().unwrap();
    let store = lab.shop().stock(strategy.definition().store).unwrap();
    store.reset(&product, stock).await.unwrap();
    product
}

/// An order with the default retry policy, and a TTL and a wait that outlast the test.
pub fn order(strategy: StrategyId, product: &Product) -> Order {
    let order = Order::of(strategy, product.clone());
    let long = Duration::from_secs(50);
    let retry = RetryOptions { wait: long, ..order.patience.clone() };
    Order { ttl: long, delay: Duration::ZERO, patience: retry, ..order }
}

pub async fn sell(lab: &HttpLab, strategy: StrategyId, product: &Product, context: &str) {
    let receipt = lab.shop().purchase(&order(strategy, product)).await;
    assert_eq!(receipt.outcome, Outcome::Sold, "{strategy:?} {context}: {receipt:?}");
}

/// A purchase that is paused by one of its faults, until `end_pauses`.
pub async fn paused(
    lab: &HttpLab,
    strategy: StrategyId,
    product: &Product,
    faults: &[&str],
) -> JoinHandle<Receipt> {
    let shop = Arc::clone(lab.shop());
    let pauses = lab.faults().pauses();
    let faults = faults.iter().map(|fault| fault.parse().unwrap()).collect();
    let faults = Faults::new(faults, Arc::clone(lab.faults()));
    let order = Order { faults, ..order(strategy, product) };
    let purchase = tokio::spawn(async move { shop.purchase(&order).await });
    until("the purchase is paused", async || pauses.has_changed().unwrap()).await;
    purchase
}

pub async fn resume(lab: &HttpLab, purchase: JoinHandle<Receipt>) -> Receipt {
    lab.faults().end_pauses();
    purchase.await.unwrap()
}
