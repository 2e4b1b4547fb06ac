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
    faults::{FaultEffect, WANTED},
    workload::{Batch, StrategyProducts, Workload},
};
use locklab_lab::http_client::Connection;
use locklab_locks::{token::OwnerToken, wait::RetryPolicy};
use locklab_shop::outcome::Outcome;

pub const TTL: Duration = Duration::from_secs(1);
/// The work between reading and writing the stock.
const WORK: Duration = Duration::from_millis(1);
/// The work if a fault must hit purchases in flight.
const LONG_WORK: Duration = Duration::from_millis(400);
/// The response timeout. A paused server responds late.
const ANSWER: Duration = Duration::from_secs(6);
/// How long a purchase with an idempotency key is retried.
const PERSISTENCE: Duration = Duration::from_secs(30);
/// The backoff after a failed request.
const REST: Duration = Duration::from_millis(50);
/// The fraction of confirmed sales that are replayed to check idempotency.
const DOUBTED: f64 = 0.1;
/// The problem types that a 503 response may have.
const HONEST: [&str; 3] = ["unavailable", "overload", "draining"];

/// The outcome of a purchase, as the client sees it.
#[derive(Debug, PartialEq, Eq)]
pub enum PurchaseResult {
    /// The purchase is sold, under this order id.
    Sold { sale: String, repeated: bool },
    /// Nothing was sold, for certain.
    Not(Outcome),
    /// The product is not on sale.
    Absent,
    /// No server could be reached, so the purchase was not sent.
    Nobody,
    /// The outcome is unknown.
    Unsure,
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
        let (workload, rng) = (Arc::clone(workload), SmallRng::seed_from_u64(seed));
        Self { workload, strategy_index, rng, connections: HashMap::new() }
    }

    /// Buys in a loop until `enough` is cancelled.
    pub async fn buy(mut self, mut pace: Option<Interval>, enough: CancellationToken) {
        let workload = Arc::clone(&self.workload);
        let products = &workload.strategies[self.strategy_index];
        while !enough.is_cancelled() {
            if let Some(pace) = &mut pace {
                pace.tick().await;
            }
            let batch = products.batch();
            let told = self.purchase(products, &batch, Duration::from_secs(1)).await;
            match told {
                PurchaseResult::Sold { .. } => {}
                PurchaseResult::Not(Outcome::SoldOut) | PurchaseResult::Absent => {
                    let renewed = workload.renew(products, &batch, batch.fault);
                    // This fails only for an invalid product name, which the client can ignore.
                    enough.run_until_cancelled(renewed).await;
                }
                _ => time::sleep(REST).await,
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
        let retry = RetryPolicy::VARIANTS.choose(&mut self.rng).copied().unwrap_or_default().name();
        let is_wanted = batch.fault.is_some_and(|fault| WANTED.contains(&fault));
        let work = if is_wanted { LONG_WORK } else { WORK };
        let path = format!(
            "/purchase?product={}&lock={}&ttl={}ms&retry={retry}&base=2ms&cap=50ms&wait={}ms\
             &max_retries=1000&delay={}ms",
            batch.product,
            products.lock.row().name,
            TTL.as_millis(),
            wait.as_millis(),
            work.as_millis()
        );
        let (key, began) = (self.rng.random_bool(0.5).then(OwnerToken::random), Instant::now());
        let mut told = self.ask(batch, &path, key.as_ref()).await;
        let mut was_unsure = told == PurchaseResult::Unsure;
        while key.is_some()
            && matches!(told, PurchaseResult::Unsure | PurchaseResult::Nobody)
            && began.elapsed() < PERSISTENCE
        {
            time::sleep(REST).await;
            told = match self.ask(batch, &path, key.as_ref()).await {
                // An earlier attempt may still have sold it.
                PurchaseResult::Nobody if was_unsure => PurchaseResult::Unsure,
                told => told,
            };
            was_unsure |= told == PurchaseResult::Unsure;
        }
        if let PurchaseResult::Sold { sale, .. } = &told
            && key.is_some()
            && self.rng.random_bool(DOUBTED)
        {
            let again = self.ask(batch, &path, key.as_ref()).await;
            let effect = batch.fault.map(FaultEffect::of);
            let is_forgotten =
                effect.is_some_and(|effect| effect.loses_ledger(products.lock.row()));
            let is_rewound =
                effect.is_some_and(|effect| effect.rewinds_ledger(products.lock.row()));
            let is_same = match &again {
                _ if is_rewound => true,
                PurchaseResult::Sold { sale: again, repeated } => again == sale && *repeated,
                PurchaseResult::Not(_) => is_forgotten,
                _ => true,
            };
            if !is_same {
                let wrong = format!("the retry of a confirmed sale returned {}", again.name());
                batch.count.lock().wrong(wrong);
            }
        }
        let mut count = batch.count.lock();
        count.all += 1;
        match &told {
            PurchaseResult::Sold { sale, repeated } => {
                count.unheard += u64::from(was_unsure && *repeated);
                count.sell(sale.clone());
                drop(count);
                products.note_sale(began);
            }
            PurchaseResult::Unsure => count.unknown += 1,
            // An earlier attempt with an unknown outcome may have sold before the store lost the
            // product.
            PurchaseResult::Absent => count.unknown += u64::from(was_unsure),
            PurchaseResult::Not(outcome) => count.fenced += u64::from(*outcome == Outcome::Fenced),
            PurchaseResult::Nobody => {}
        }
        told
    }

    /// Sends a purchase to one of the servers. With a `key`, it may be sent several times.
    async fn ask(&mut self, batch: &Batch, path: &str, key: Option<&OwnerToken>) -> PurchaseResult {
        let server = self.workload.server(self.rng.random_range(0..60));
        let mut request = Request::builder().method(Method::POST).uri(path);
        request = request.header(header::HOST, server.to_string());
        if let Some(key) = key {
            request = request.header("idempotency-key", key.as_str());
        }
        let Ok(request) = request.body(Bytes::new()) else { return PurchaseResult::Nobody };
        let mut connection = match self.connections.remove(&server) {
            Some(connection) => connection,
            None => match time::timeout(ANSWER, Connection::open(server)).await {
                Ok(Ok(connection)) => connection,
                _ => return PurchaseResult::Nobody,
            },
        };
        let Ok(Ok(reply)) = time::timeout(ANSWER, connection.send(request)).await else {
            return PurchaseResult::Unsure;
        };
        // Drops connections to servers that were killed: they come back at another address.
        self.connections.retain(|at, _| self.workload.servers.read().contains(at));
        self.connections.insert(server, connection);
        let (head, body) = reply.into_parts();
        let repeated = head.headers.contains_key("idempotency-replayed");
        let mut count = batch.count.lock();
        if head.status == StatusCode::OK {
            let Ok(reply) = serde_json::from_slice::<Reply>(&body) else {
                count.wrong("a 200 response with an invalid body".to_owned());
                return PurchaseResult::Unsure;
            };
            let is_late = reply.outcome == Outcome::Lost || reply.ttl_violated == Some(true);
            count.outlived += u64::from(is_late);
            return match (reply.outcome, reply.order_id) {
                (Outcome::Sold, Some(sale)) => PurchaseResult::Sold { sale, repeated },
                (Outcome::Sold, None) => {
                    count.wrong("a sale without an order ID".to_owned());
                    PurchaseResult::Unsure
                }
                (outcome, _) => PurchaseResult::Not(outcome),
            };
        }
        let problem: Problem = serde_json::from_slice(&body).unwrap_or_default();
        let kind = problem.r#type.rsplit(':').next().unwrap_or_default();
        match head.status {
            StatusCode::NOT_FOUND if kind == "unknown-product" => PurchaseResult::Absent,
            StatusCode::TOO_MANY_REQUESTS => PurchaseResult::Not(Outcome::Busy),
            StatusCode::CONFLICT if kind == "idempotency-key-in-use" => PurchaseResult::Unsure,
            StatusCode::SERVICE_UNAVAILABLE
                if HONEST.contains(&kind) && head.headers.contains_key(header::RETRY_AFTER) =>
            {
                PurchaseResult::Unsure
            }
            status => {
                count.wrong(format!("{status}: {}", problem.detail));
                PurchaseResult::Unsure
            }
        }
    }
}

impl PurchaseResult {
    fn name(&self) -> &'static str {
        match self {
            Self::Sold { repeated: true, .. } => "a different sale",
            Self::Sold { .. } => "a duplicate sale",
            Self::Not(outcome) => outcome.into(),
            Self::Absent => "unknown-product",
            Self::Nobody | Self::Unsure => "no result",
        }
    }
}
