//! The application state that all handlers share.

use std::sync::Arc;

use tokio::sync::Semaphore;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use crate::http::{
    limits::{client_quota::ClientQuota, in_flight::InFlightLimiter, single_flight::SingleFlight},
    middleware::{metrics::HttpMetrics, security::Guard},
    multi_process::Fleet,
    races::Races,
    ui::live_data::Live,
};
use locklab_locks::fault::FaultMetrics;
use locklab_shop::{
    backends::Backends, measure::exporter::Exporter, order::log::PurchaseLog, shop::Shop,
};

pub struct App {
    pub shop: Arc<Shop>,
    /// The servers that the shop uses: stores and lock services.
    pub backends: Arc<Backends>,
    pub exporter: Arc<Exporter>,
    /// The text of `/metrics`.
    pub scrapes: SingleFlight,
    /// The last five minutes of metrics, and the live-updating pages.
    pub live: Live,
    /// The server processes that this process supervises, if any.
    pub fleet: Arc<Fleet>,
    pub races: Races,
    pub http: HttpMetrics,
    pub faults: Arc<FaultMetrics>,
    /// Admission control for purchases in flight.
    pub limiter: Arc<InFlightLimiter>,
    /// Limits how many requests read histories at once. The others wait.
    pub readers: Arc<Semaphore>,
    /// Limits the memory of history responses that clients have not read yet.
    pub unsent_chunks: Arc<ClientQuota>,
    /// Logs purchases that fail or take long.
    pub log: PurchaseLog,
    /// The purchases in flight, including those whose client has disconnected.
    pub purchases: TaskTracker,
    /// Cancelled on the shutdown signal. `/readyz` then fails, so that load balancers react before
    /// purchases are rejected.
    pub shutting_down: CancellationToken,
    /// Cancelled when the server takes no more purchases.
    pub draining: CancellationToken,
    pub guard: Guard,
    /// The bearer token for `/reset` and other admin actions. `None`: no authentication.
    pub admin_token: Option<String>,
}
