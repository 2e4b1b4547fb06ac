//! The application state that all handlers share.

use std::sync::Arc;

use tokio::sync::Semaphore;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use crate::{
    limits::{
        client_quota::ClientQuota, in_flight::InFlightLimiter, rejection_delay::RejectionDelay,
    },
    middleware::{metrics::HttpMetrics, security::Guard},
};
use locklab_locks::{fault::FaultMetrics, wait::pacing::Pacer};
use locklab_shop::{backends::Backends, order::log::PurchaseLog, shop::Shop};

pub struct ApiState {
    pub shop: Arc<Shop>,
    /// The servers that the shop uses: stores and lock services.
    pub backends: Arc<Backends>,
    pub http: HttpMetrics,
    pub faults: Arc<FaultMetrics>,
    /// Holds back new purchases and retries while the process is overloaded.
    pub pacer: Arc<Pacer>,
    /// Admission control for purchases in flight.
    pub limiter: Arc<InFlightLimiter>,
    pub rejection_delay: RejectionDelay,
    /// Limits how many requests read histories at once. The others wait.
    pub readers: Arc<Semaphore>,
    /// Limits the memory of history responses that clients have not read yet.
    pub unsent_chunks: Arc<ClientQuota>,
    /// Logs purchases that fail or take long.
    pub log: PurchaseLog,
    /// The purchases in flight, including those whose client has disconnected.
    pub purchases: TaskTracker,
    /// Cancelled when the server takes no more purchases.
    pub draining: CancellationToken,
    pub guard: Guard,
    /// The bearer token for `/reset` and other admin actions. `None`: no authentication.
    pub admin_token: Option<String>,
}
