//! `/locks`: lists the current lock holders, and revokes leases.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::State,
    http::{HeaderMap, Request, Uri},
    response::{IntoResponse, Redirect, Response},
};
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::{multi_process::forward, state::App, ui};
use locklab_api::{
    request::{
        client::wants_html,
        param_table::{BODY, HOLDER, PRODUCT, PRODUCT_FILTER, parameters},
        param_types::{Input, OrderId},
        params::{Fields, RawParams},
    },
    response::{json::Json, problem::Problem},
};
use locklab_locks::lock::{ReleaseOutcome, holders::Expiry};
use locklab_shop::{
    shop::lock_holders::{HeldLock, HolderKind, LockListing, LookupFailure},
    strategy::StrategyId,
};

/// The locks that are currently held.
#[derive(Debug, Serialize, ToSchema)]
pub struct LocksReply {
    /// The held locks, sorted by product.
    locks: Vec<LockReply>,
    /// The number of products checked. Without the `product` parameter, the server checks up to 100
    /// products that were recently requested or reset on this instance.
    products: usize,
    /// The locks whose state could not be determined.
    unseen: Vec<LookupFailure>,
}

/// A held lock.
#[derive(Debug, Serialize, ToSchema)]
pub struct LockReply {
    /// The product that the lock protects. With `mistake=wrong-key`, the lock is a buyer's, and
    /// this is the product that is being bought.
    product_id: String,
    /// The lock's name in its backend.
    name: String,
    /// The strategies that use this same lock. Their purchases exclude each other. An added
    /// strategy is listed only while it holds the lock on this instance, or if no other uses it.
    #[schema(value_type = Vec<String>)]
    strategies: Vec<StrategyId>,
    /// The kind of holder.
    holder: HolderKind,
    /// The strategy that acquired the lock; null if unknown to this instance.
    lock: Option<&'static str>,
    /// The order that holds or abandoned the lock; null if unknown to this instance.
    order_id: Option<String>,
    /// The first characters of the lock holder's token, or the holder's database session ID.
    token: String,
    /// How long the lock has been held, in milliseconds; null if unknown.
    held_ms: Option<u64>,
    /// What frees the lock if the holder does not release it.
    ends: EndsKind,
    /// The remaining TTL, in milliseconds; null if the lock has no TTL.
    left_ms: Option<u64>,
    /// The number of requests on this instance that are waiting for the lock.
    waiting: u32,
    /// The number of waiters in the backend's queue, across all instances; null if unknown.
    queue: Option<u64>,
}

/// What frees a lock that is not released.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum EndsKind {
    /// The lock expires after its TTL.
    Ttl,
    /// The lock is freed when the holder's connection, session or process ends.
    Connection,
    /// The lock has no TTL, and never expires.
    Never,
}

impl From<&HeldLock> for LockReply {
    fn from(held: &HeldLock) -> Self {
        let HeldLock { product, name, holder, kind, holding, waiting, strategy, strategies } = held;
        let (ends, left_ms) = match holder.ends {
            Expiry::After(remaining) => (EndsKind::Ttl, Some(remaining.as_millis() as u64)),
            Expiry::WithHolder => (EndsKind::Connection, None),
            Expiry::Never => (EndsKind::Never, None),
        };
        let holding = holding.as_ref();
        let order_id = holding.and_then(|it| it.order_id.as_ref());
        Self {
            product_id: product.to_string(),
            name: name.clone(),
            strategies: strategies.clone(),
            holder: *kind,
            lock: strategy.map(|it| it.name()),
            order_id: order_id.map(|id| id.as_str().to_owned()),
            token: holder.owner.to_string(),
            held_ms: holding.map(|it| it.since.elapsed().as_millis() as u64),
            ends,
            left_ms,
            waiting: *waiting,
            queue: holder.queue,
        }
    }
}

impl From<&LockListing> for LocksReply {
    fn from(LockListing { products, held, unseen, .. }: &LockListing) -> Self {
        Self {
            locks: held.iter().map(LockReply::from).collect(),
            products: *products,
            unseen: unseen.clone(),
        }
    }
}

parameters!(LocksParameters: PRODUCT_FILTER);

/// Lists the current lock holders, as reported by the backends.
#[utoipa::path(
    get,
    path = "/locks",
    tag = "evidence",
    params(LocksParameters),
    responses((
        status = 200,
        description = "The held locks; clients that accept HTML get a page",
        content((LocksReply = "application/json"), (String = "text/html")),
    ))
)]
pub async fn locks(
    State(app): State<Arc<App>>,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let mut fields = Fields::query(uri.query(), LocksParameters::ALL)?;
    let filter = fields.take(&PRODUCT_FILTER)?;
    let locks = match &filter {
        Some(product) => Arc::new(app.shop.list_locks_of(product).await),
        None => app.shop.list_locks().await,
    };
    if !wants_html(&headers) {
        return Ok(Json(LocksReply::from(&*locks)).into_response());
    }
    let page = match &filter {
        Some(product) => ui::lock_holders::one(product, &locks, app.admin_token.is_some(), None),
        None => ui::lock_holders::all(&locks, app.admin_token.is_some()),
    };
    Ok(page.into_response())
}

parameters!(EndParameters: PRODUCT, HOLDER);

/// Confirms that a lease was revoked.
#[derive(Debug, Serialize, ToSchema)]
pub struct EndReply {
    /// Always `ended`.
    status: &'static str,
    /// The product.
    product_id: String,
    /// The order that held the lease.
    order_id: String,
}

/// Revokes the lease that an order holds or has abandoned.
///
/// The lock holder is not notified and may keep working, just as when a TTL expires. The history
/// records the revocation.
#[utoipa::path(
    post,
    path = "/locks",
    tag = "shop",
    params(EndParameters),
    request_body(
        description = BODY,
        content(
            (EndParameters = "application/json"),
            (EndParameters = "application/x-www-form-urlencoded"),
        ),
    ),
    responses(
        (status = 200, description = "The lease was revoked; its holder was not notified",
         body = EndReply),
        (status = 303, description = "The lease was revoked. The response redirects to the locks \
                                      page"),
        (status = 400, description = "Invalid parameter; nothing was changed"),
        (status = 404, description = "The order holds no lease on this product"),
        (status = 415, description = "The body is neither JSON nor a form"),
        (status = 500, description = "The backend rejected the command, or an internal error \
                                      occurred"),
        (status = 503, description = "The backend is not responding"),
    ),
    security((), ("admin" = []))
)]
pub async fn end_lease(State(app): State<Arc<App>>, request: Request<Body>) -> Response {
    if app.fleet.supervisor().is_some() {
        return forward::broadcast(&app.fleet, request).await;
    }
    let wants_html = wants_html(request.headers());
    let mut given = RawParams::new();
    let result = end_by_force(&app, request, &mut given).await;
    if !wants_html {
        return result.map(Json).into_response();
    }
    match result {
        Ok(EndReply { product_id, .. }) => {
            Redirect::to(&format!("locks?product={product_id}")).into_response()
        }
        Err(problem) => {
            let param = given.iter().find(|(name, _)| name == PRODUCT.name);
            let product = param.and_then(|(_, name)| name.parse().ok()).unwrap_or_default();
            let locks = app.shop.list_locks_of(&product).await;
            let message = problem.rejection_message();
            let page =
                ui::lock_holders::one(&product, &locks, app.admin_token.is_some(), Some(&message));
            ui::replace_body(problem.into_response(), page)
        }
    }
}

async fn end_by_force(
    app: &App,
    request: Request<Body>,
    given: &mut RawParams,
) -> Result<EndReply, Problem> {
    let (parts, body) = request.into_parts();
    let token = app.admin_token.as_deref();
    let mut fields = Fields::read_as_admin(token, &parts, body, EndParameters::ALL, given).await?;
    let product = fields.take_or_default(&PRODUCT)?;
    let Some(OrderId(order_id)) = fields.take(&HOLDER)? else {
        let detail = "parameter \"order_id\" is missing. Send the ID of the order that holds the \
                      lock, as listed by GET /locks";
        return Err(Problem::invalid(HOLDER.name, detail, OrderId::valid()));
    };
    if app.shop.end_by_force(&product, &order_id).await? != Some(ReleaseOutcome::Released) {
        let detail = format!(
            "order {order_id} holds no lease on product {product}. GET /locks lists the current \
             lock holders"
        );
        return Err(Problem::unknown_lease(detail));
    }
    Ok(EndReply { status: "ended", product_id: product.to_string(), order_id })
}
