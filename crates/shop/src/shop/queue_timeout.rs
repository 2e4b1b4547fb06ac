//! Decides what it means that a purchase timed out in one of Locklab's own queues: an outage, a
//! lack of capacity, or contention.
//!
//! The timeout itself does not tell. A stalled backend fills every queue in front of it, and so
//! does a full pool.

use futures_util::future::{join_all, try_join};

use crate::{
    backends::Backends,
    order::Order,
    strategy::{Expected, server::Backend},
};
use locklab_locks::{
    clients::{redlock::RedlockClient, sql::SqlClient},
    error::BackendError,
    lease::manager::LockManager,
    wait::stopwatch::Wait,
};

/// The cause of a timeout in a queue that has only purchases of one product.
#[derive(Debug, thiserror::Error)]
#[error("earlier purchases were still waiting for the row")]
struct ProductQueueTimeout;

/// The error of a wait behind other purchases of the same product. A queue that all products share
/// fails with [`BackendError::no_capacity`].
pub(crate) fn in_product_queue(backend: &'static str) -> BackendError {
    BackendError::Contended { backend, cause: Box::new(ProductQueueTimeout) }
}

/// Whether [`in_product_queue`] made this error.
pub(crate) fn is_in_product_queue(error: &BackendError) -> bool {
    matches!(error, BackendError::Contended { cause, .. } if cause.is::<ProductQueueTimeout>())
}

/// Replaces the error of a timeout by its cause. If it is still that of [`in_product_queue`], the
/// cause is contention. `has_reached_lock`: the purchase has seen that the lock was held, or a
/// purchase of its product has a connection to wait on.
pub(super) async fn diagnose(
    backends: &Backends,
    own_lock: Option<&LockManager>,
    order: &Order,
    has_reached_lock: bool,
    timeout: &mut BackendError,
) {
    // The first purchase in the queue waits for the lock only if it has a connection.
    if is_in_product_queue(timeout)
        && !has_reached_lock
        && let Some(pool) = pools(backends, order).find(|pool| pool.is_exhausted())
    {
        *timeout = pool.exhausted_error();
    }
    let strategy = order.strategy.definition();
    let lock_service = async {
        match own_lock {
            // `layered` sells without its lock service.
            _ if strategy.expected == Expected::ExactInLayers => Ok(()),
            // It has no health probe, and this is the only read that a lock offers.
            Some(manager) => match manager.lock().time_left(&order.items[0].product).await {
                Err(error) if error.is_outage() => Err(error),
                _ => Ok(()),
            },
            None => check_health(backends, strategy.backend, order).await,
        }
    };
    let checks = try_join(check_health(backends, order.store().into(), order), lock_service);
    let checks = Wait::Backend.label(checks);
    if let Some(Err(outage)) = order.patience.gone.run_until_cancelled(checks).await {
        *timeout = outage;
    }
}

/// The SQL connection pools that a purchase uses.
fn pools<'a>(backends: &'a Backends, order: &Order) -> impl Iterator<Item = &'a SqlClient> {
    let stock = backends.database(order.store().into()).map(|database| &*database.stock);
    stock.into_iter().chain(backends.sessions(order.strategy))
}

/// Fails unless the backend responds now.
async fn check_health(
    backends: &Backends,
    backend: Backend,
    order: &Order,
) -> Result<(), BackendError> {
    let Backends { redis, redlock, etcd, zookeeper, .. } = backends;
    let health = match backend {
        Backend::Redis => return redis.check_health(order.items[0].product.as_str()).await,
        Backend::Redlock => return check_majority(redlock.as_deref().ok()).await,
        Backend::Etcd => etcd.as_ref().ok().map(|etcd| etcd.health()),
        Backend::ZooKeeper => zookeeper.as_ref().ok().map(|zookeeper| zookeeper.health()),
        Backend::Postgres | Backend::MySql => {
            backends.database(backend).map(|database| database.stock.health())
        }
    };
    match health {
        Some(health) => health.check().await,
        None => Ok(()),
    }
}

async fn check_majority(nodes: Option<&RedlockClient>) -> Result<(), BackendError> {
    let Some(nodes) = nodes else { return Ok(()) };
    let checks = join_all(nodes.clients().iter().map(|node| node.health().check())).await;
    match checks.iter().flatten().count() >= nodes.quorum() {
        true => Ok(()),
        false => Err(nodes.no_quorum_error(checks)),
    }
}
