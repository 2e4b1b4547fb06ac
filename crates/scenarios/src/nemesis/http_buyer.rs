//! A black-box HTTP client of `locklab nemesis`. Half of its purchases have an idempotency key, and
//! are retried until their outcome is known.

use std::{collections::HashMap, net::SocketAddr, sync::Arc};

use hyper::{Method, Request, StatusCode, body::Bytes, header};
use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::IndexedRandom};
use serde::Deserialize;
use strum::VariantArray;
use tokio::time::{self, Duration, Instant, Interval};
use tokio_util::sync::CancellationToken;

use super::{
    faults::{COVERAGE_FAULTS, FaultEffect},
    workload::{Batch, StrategyProducts, Workload},
};
use crate::harness::http_order;
use locklab_cli::FaultName;
use locklab_lab::http_client::Connection;
use locklab_locks::{
    step::Step,
    token::OwnerToken,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_shop::{order::Order, outcome::Outcome};

pub const TTL: Duration = Duration::from_secs(1);
/// The work between reading and writing the stock.
const WORK: Duration = Duration::from_millis(1);
/// The work if a fault must hit purchases in flight.
pub const LONG_WORK: Duration = Duration::from_millis(400);
/// The initial and the maximum backoff for a lock that is held.
const BASE: Duration = Duration::from_millis(2);
const CAP: Duration = Duration::from_millis(50);
/// The response timeout. A paused server responds late.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(6);
/// How long a purchase with an idempotency key is retried.
const RETRY_TIMEOUT: Duration = Duration::from_secs(30);
/// The backoff after a failed request.
const RETRY_DELAY: Duration = Duration::from_millis(50);
/// The fraction of confirmed sales that are replayed to check idempotency.
const REPLAY_RATE: f64 = 0.1;
/// The problem types that a 503 response may have.
const TRANSIENT_PROBLEMS: [&str; 3] = ["unavailable", "overload", "draining"];

/// The outcome of a purchase, as the client sees it.
#[derive(Debug, PartialEq, Eq)]
pub enum PurchaseResult {
    /// The purchase is sold, under this order id.
    Sold { sale: String, repeated: bool },
    /// Nothing was sold, for certain.
    NotSold(Outcome),
    /// The product is not on sale.
    UnknownProduct,
    /// No server could be reached, so the purchase was not sent.
    NotSent,
    /// The outcome is unknown.
    Unknown,
}

/// The fields of a response that the client reads.
#[derive(Deserialize)]
struct Reply {
    outcome: Outcome,
    order_id: Option<String>,
    ttl_violated: Option<bool>,
}

/// The fields of an error that the client reads.
#[derive(Deserialize, Default)]
#[serde(default)]
struct Problem {
    r#type: String,
    detail: String,
}

/// A client, with its connections to the servers.
pub struct Buyer {
    pub workload: Arc<Workload>,
    /// The index of its strategy in the workload.
    pub strategy_index: usize,
    pub rng: SmallRng,
    connections: HashMap<SocketAddr, Connection>,
}

impl Buyer {
    pub fn new(workload: &Arc<Workload>, strategy_index: usize, seed: u64) -> Self {
        let workload = Arc::clone(workload);
        let rng = SmallRng::seed_from_u64(seed);
        Self { workload, strategy_index, rng, connections: HashMap::new() }
    }

    /// Buys in a loop until `stop` is cancelled.
    pub async fn buy(mut self, mut interval: Option<Interval>, stop: CancellationToken) {
        let workload = Arc::clone(&self.workload);
        let products = &workload.strategies[self.strategy_index];
        while !stop.is_cancelled() {
            if let Some(interval) = &mut interval {
                interval.tick().await;
            }
            let batch = products.batch();
            let result = self.purchase(products, &batch, Duration::from_secs(1)).await;
            match result {
                PurchaseResult::Sold { .. } => {}
                PurchaseResult::NotSold(Outcome::SoldOut) | PurchaseResult::UnknownProduct => {
                    let renewed = workload.renew(products, &batch, batch.fault);
                    // This fails only for an invalid product name, which the client can ignore.
                    stop.run_until_cancelled(renewed).await;
                }
                _ => time::sleep(RETRY_DELAY).await,
            }
        }
    }

    /// Makes one purchase, waiting at most `wait` for the lock, and returns its final outcome.
    pub async fn purchase(
        &mut self,
        products: &StrategyProducts,
        batch: &Batch,
        wait: Duration,
    ) -> PurchaseResult {
        let policy = RetryPolicy::VARIANTS.choose(&mut self.rng).copied().unwrap_or_default();
        let is_coverage_fault = batch.fault.is_some_and(|fault| COVERAGE_FAULTS.contains(&fault));
        let delay = if is_coverage_fault { LONG_WORK } else { WORK };
        let mut order = Order::of(products.lock, batch.product.clone());
        (order.delay, order.ttl) = (delay, TTL);
        order.patience = RetryOptions {
            policy,
            base: BASE,
            cap: CAP,
            wait,
            max_retries: 1_000,
            ..order.patience
        };
        self.workload.settings.note(0, &order);
        let mut path = http_order::path(products.lock, &order);
        let loses_replies = batch.fault == Some(FaultName::RedisReplies);
        if loses_replies && products.lock.definition().steps.contains(&Step::Take) {
            // An atomic update comes before the work, so it needs a delay of its own.
            path += &format!("&fault=pause:{}ms@{}", LONG_WORK.as_millis(), Step::Take.name());
        }
        // Only a client with a key can find out that a lost reply was that of a sale.
        let has_key = self.rng.random_bool(0.5) || loses_replies;
        let key = has_key.then(OwnerToken::random);
        let began = Instant::now();
        let mut result = self.send(batch, &path, key.as_ref()).await;
        let mut was_unknown = result == PurchaseResult::Unknown;
        while key.is_some()
            && matches!(result, PurchaseResult::Unknown | PurchaseResult::NotSent)
            && began.elapsed() < RETRY_TIMEOUT
        {
            time::sleep(RETRY_DELAY).await;
            result = match self.send(batch, &path, key.as_ref()).await {
                // An earlier attempt may still have sold it.
                PurchaseResult::NotSent if was_unknown => PurchaseResult::Unknown,
                result => result,
            };
            was_unknown |= result == PurchaseResult::Unknown;
        }
        if let PurchaseResult::Sold { sale, .. } = &result
            && key.is_some()
            && self.rng.random_bool(REPLAY_RATE)
        {
            let again = self.send(batch, &path, key.as_ref()).await;
            let effect = batch.fault.map(FaultEffect::of);
            let is_lost =
                effect.is_some_and(|effect| effect.loses_ledger(products.lock.definition()));
            let is_rewound =
                effect.is_some_and(|effect| effect.rewinds_ledger(products.lock.definition()));
            let is_same = match &again {
                _ if is_rewound => true,
                PurchaseResult::Sold { sale: again, repeated } => again == sale && *repeated,
                PurchaseResult::NotSold(_) => is_lost,
                _ => true,
            };
            if !is_same {
                let message = format!("the retry of a confirmed sale returned {}", again.name());
                batch.count.lock().record_invalid(message);
            }
        }
        let mut count = batch.count.lock();
        count.all += 1;
        match &result {
            PurchaseResult::Sold { sale, repeated } => {
                count.unheard += u64::from(was_unknown && *repeated);
                count.sell(sale.clone());
                drop(count);
                products.record_sale(began);
            }
            PurchaseResult::Unknown => count.unknown += 1,
            // An earlier attempt with an unknown outcome may have sold before the store lost the
            // product.
            PurchaseResult::UnknownProduct => count.unknown += u64::from(was_unknown),
            PurchaseResult::NotSold(outcome) => {
                count.fenced += u64::from(*outcome == Outcome::Fenced);
            }
            PurchaseResult::NotSent => {}
        }
        result
    }

    /// Sends a purchase to one of the servers. With a `key`, it may be sent several times.
    async fn send(
        &mut self,
        batch: &Batch,
        path: &str,
        key: Option<&OwnerToken>,
    ) -> PurchaseResult {
        let any = self.rng.random_range(0..60);
        let server = self.workload.server(self.workload.only_server.lock().unwrap_or(any));
        let mut request = Request::builder().method(Method::POST).uri(path);
        request = request.header(header::HOST, server.to_string());
        if let Some(key) = key {
            request = request.header("idempotency-key", key.as_str());
        }
        let Ok(request) = request.body(Bytes::new()) else { return PurchaseResult::NotSent };
        let mut connection = match self.connections.remove(&server) {
            Some(connection) => connection,
            None => match time::timeout(RESPONSE_TIMEOUT, Connection::open(server)).await {
                Ok(Ok(connection)) => connection,
                _ => return PurchaseResult::NotSent,
            },
        };
        let Ok(Ok(reply)) = time::timeout(RESPONSE_TIMEOUT, connection.send(request)).await else {
            return PurchaseResult::Unknown;
        };
        // Drops connections to servers that were killed: they come back at another address.
        self.connections.retain(|at, _| self.workload.servers.read().contains(at));
        self.connections.insert(server, connection);
        let (head, body) = reply.into_parts();
        let repeated = head.headers.contains_key("idempotency-replayed");
        let mut count = batch.count.lock();
        if head.status == StatusCode::OK {
            let Ok(reply) = serde_json::from_slice::<Reply>(&body) else {
                count.record_invalid("a 200 response with an invalid body".to_owned());
                return PurchaseResult::Unknown;
            };
            let is_late = reply.outcome == Outcome::Lost || reply.ttl_violated == Some(true);
            count.outlived += u64::from(is_late);
            return match (reply.outcome, reply.order_id) {
                (Outcome::Sold, Some(sale)) => PurchaseResult::Sold { sale, repeated },
                (Outcome::Sold, None) => {
                    count.record_invalid("a sale without an order ID".to_owned());
                    PurchaseResult::Unknown
                }
                (outcome, _) => PurchaseResult::NotSold(outcome),
            };
        }
        let problem: Problem = serde_json::from_slice(&body).unwrap_or_default();
        let kind = problem.r#type.rsplit(':').next().unwrap_or_default();
        match head.status {
            StatusCode::NOT_FOUND if kind == "unknown-product" => PurchaseResult::UnknownProduct,
            StatusCode::TOO_MANY_REQUESTS => PurchaseResult::NotSold(Outcome::Busy),
            StatusCode::CONFLICT if kind == "idempotency-key-in-use" => PurchaseResult::Unknown,
            StatusCode::SERVICE_UNAVAILABLE
                if TRANSIENT_PROBLEMS.contains(&kind)
                    && head.headers.contains_key(header::RETRY_AFTER) =>
            {
                PurchaseResult::Unknown
            }
            status => {
                count.record_invalid(format!("{status}: {}", problem.detail));
                PurchaseResult::Unknown
            }
        }
    }
}

impl PurchaseResult {
    fn name(&self) -> &'static str {
        match self {
            Self::Sold { repeated: true, .. } => "a different sale",
            Self::Sold { .. } => "a duplicate sale",
            Self::NotSold(outcome) => outcome.into(),
            Self::UnknownProduct => "unknown-product",
            Self::NotSent | Self::Unknown => "no result",
        }
    }
}
