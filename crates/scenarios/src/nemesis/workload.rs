//! The shared state of the clients: the current product of each strategy, and the responses for it.
//! A product that is sold out, or that the store has lost, is replaced by a new one.

use std::{
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

use hyper::{Method, StatusCode};
use parking_lot::{Mutex, RwLock};
use tokio::{
    sync::Semaphore,
    time::{self, Duration, Instant},
};

use super::{
    ledger_rows::LedgerRows,
    reconcile::{AuditReply, Count},
};
use crate::{
    ScenarioError,
    harness::{product, settings::Settings},
};
use locklab_cli::FaultName;
use locklab_lab::http_client::ask;
use locklab_report::timeline::{Shade, Span};
use locklab_shop::{measure::clock, product::Product, strategy::StrategyId};

/// The stock of a product. It is small, so that clients often race for the last units.
const UNITS: u64 = 50;
/// The maximum multiple of that stock. Each product that awaits its audit adds one, so that there
/// are fewer ledgers to read when audits fall behind.
const STOCK_MULTIPLIER_MAX: usize = 8;
/// The timeout of a request that is not a purchase.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
/// The audit concurrency. Each of the two instances reads one history at a time, so further
/// requests would time out in its queue.
const CONCURRENT_AUDITS: usize = 2;
/// Sales that are at most this far apart are drawn as one span, in nanoseconds.
const SPAN_GAP_MAX_NS: u64 = 250_000_000;

/// The state that all clients share.
pub struct Workload {
    /// The addresses of the Locklab servers. One that was killed comes back at another address.
    pub servers: RwLock<Vec<SocketAddr>>,
    /// Selects the server that gets all purchases, while it is set.
    pub only_server: Mutex<Option<usize>>,
    pub strategies: Vec<StrategyProducts>,
    pub settings: Settings,
    pub ledger_rows: LedgerRows,
    ledgers: Semaphore,
    /// The number of audit requests, for round-robin over the instances.
    next_server: AtomicUsize,
}

/// The products of one strategy, one after the other.
pub struct StrategyProducts {
    pub lock: StrategyId,
    batch: RwLock<Arc<Batch>>,
    /// Earlier products that await their audit.
    pub past: Mutex<Vec<Arc<Batch>>>,
    /// Held while the next product is put on sale, so that only one client does that.
    renewal_lock: tokio::sync::Mutex<()>,
    /// The times during which something was sold.
    pub sales: Mutex<Vec<Span>>,
    /// When the last fault ended, and the time until the first sale that began after it.
    pub healed: Mutex<Option<(Instant, Option<Duration>)>>,
}

/// A product and its client-side totals.
pub struct Batch {
    pub product: Product,
    /// The fault during which it is on sale, if there is one.
    pub fault: Option<FaultName>,
    pub count: Mutex<Count>,
}

impl Batch {
    fn new(
        lock: StrategyId,
        fault: Option<FaultName>,
        units: u64,
    ) -> Result<Arc<Self>, ScenarioError> {
        let product = product("nemesis", lock)?;
        let count = Mutex::new(Count { units, ..Count::default() });
        Ok(Arc::new(Self { product, fault, count }))
    }
}

impl StrategyProducts {
    fn new(lock: StrategyId) -> Result<Self, ScenarioError> {
        Ok(Self {
            lock,
            batch: RwLock::new(Batch::new(lock, None, UNITS)?),
            past: Mutex::default(),
            renewal_lock: tokio::sync::Mutex::default(),
            sales: Mutex::default(),
            healed: Mutex::default(),
        })
    }

    pub fn batch(&self) -> Arc<Batch> {
        Arc::clone(&self.batch.read())
    }

    /// Notes a sale to a purchase that began at this time.
    pub fn record_sale(&self, began: Instant) {
        if let Some((healed, recovery @ None)) = &mut *self.healed.lock()
            && began >= *healed
        {
            *recovery = Some(healed.elapsed());
        }
        let mut sales = self.sales.lock();
        let now = clock::now_ns();
        match sales.last_mut() {
            Some(last) if now < last.until_ns + SPAN_GAP_MAX_NS => last.until_ns = now,
            _ => sales.push(Span { from_ns: now, until_ns: now, shade: Shade::Granted }),
        }
    }
}

impl Workload {
    /// A workload without servers, whose products are not on sale yet.
    pub fn new(locks: &[StrategyId]) -> Result<Self, ScenarioError> {
        let strategies =
            locks.iter().map(|&lock| StrategyProducts::new(lock)).collect::<Result<_, _>>()?;
        let ledgers = Semaphore::new(CONCURRENT_AUDITS);
        let next_server = AtomicUsize::new(0);
        let settings = Settings::default();
        Ok(Self {
            servers: RwLock::default(),
            only_server: Mutex::default(),
            strategies,
            settings,
            ledger_rows: LedgerRows::default(),
            ledgers,
            next_server,
        })
    }

    pub fn server(&self, number: usize) -> SocketAddr {
        let servers = self.servers.read();
        servers[number % servers.len()]
    }

    /// Puts the next product of a strategy on sale. False if another task already has.
    pub async fn renew(
        &self,
        products: &StrategyProducts,
        old: &Arc<Batch>,
        fault: Option<FaultName>,
    ) -> Result<bool, ScenarioError> {
        let _guard = products.renewal_lock.lock().await;
        if !Arc::ptr_eq(old, &products.batch.read()) {
            return Ok(false);
        }
        let lock = products.lock.name();
        let mut number = 0;
        let units = UNITS * (products.past.lock().len() + 1).min(STOCK_MULTIPLIER_MAX) as u64;
        // A reset whose reply was lost may still run after purchases have begun, so each attempt
        // uses a new product.
        let next = loop {
            let next = Batch::new(products.lock, fault, units)?;
            let path = format!("/reset?product={}&stock={units}&lock={lock}", next.product);
            let reset = ask(self.server(number), Method::POST, &path);
            if let Ok(Ok((StatusCode::OK, _))) = time::timeout(REQUEST_TIMEOUT, reset).await {
                break next;
            }
            number += 1;
            time::sleep(Duration::from_millis(20)).await;
        };
        *products.batch.write() = next;
        products.past.lock().push(Arc::clone(old));
        Ok(true)
    }

    /// Fetches `/audit` for a product. `None` if the store has lost it.
    pub async fn audit(
        &self,
        lock: StrategyId,
        product: &str,
    ) -> Result<Option<AuditReply>, ScenarioError> {
        let path = format!("/audit/{product}?lock={}", lock.name());
        let _guard = self.ledgers.acquire().await;
        let first = self.next_server.fetch_add(1, Ordering::Relaxed);
        let mut last = String::new();
        for number in 0..20 {
            let request = ask(self.server(first.wrapping_add(number)), Method::GET, &path);
            match time::timeout(REQUEST_TIMEOUT, request).await {
                Ok(Ok((StatusCode::OK, body))) => {
                    let audited = serde_json::from_slice(&body).map_err(std::io::Error::other)?;
                    return Ok(Some(audited));
                }
                Ok(Ok((StatusCode::NOT_FOUND, _))) => return Ok(None),
                Ok(Ok((status, body))) => {
                    last = format!("{status}: {}", String::from_utf8_lossy(&body));
                }
                Ok(Err(error)) => last = error.to_string(),
                Err(_) => last = "request timed out".to_owned(),
            }
            time::sleep(Duration::from_millis(100)).await;
        }
        Err(ScenarioError::NotMeasured(format!("GET {path} failed: {last}")))
    }
}
