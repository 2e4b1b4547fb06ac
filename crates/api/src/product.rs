//! `/reset`, `/stock/{product}` and `/audit/{product}`: reset a product, read its stock, and audit
//! its sales.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::State,
    http::{Request, Uri},
};
use serde::Serialize;
use strum::VariantArray;
use utoipa::{IntoResponses, ToSchema, openapi};

use crate::{
    middleware::security::require_admin,
    product_lookup::{
        LookupParameters, ProductPath, ProductPathParam, QueryParameters, SINGLE_STORE_HINT,
        find_store, product_from_path, product_from_query, require_store, with_audit_input,
    },
    request::{
        param_table::{BODY, KEEP, PRODUCT, STOCK, STORE_STRATEGY, parameters},
        params::Fields,
    },
    response::{
        json::Json,
        problem::{Problem, Responses, describe_responses},
    },
    state::ApiState,
};
use locklab_shop::{
    audit::{Audit, AuditResult},
    product::Product,
    shop::reset::{RemainingHolder, ResetError},
    stock::{AuditInput, ledger::Tally, redis::ForeignKey},
    strategy::server::Store,
};

/// The product's state, for the error when its lock could not be released.
const LOCK_NOT_RELEASED_HINT: &str = "The product was reset anyway, and other strategies can sell it. However, \
                         this strategy's lock may stay held until it expires";

parameters!(ResetParameters: PRODUCT, STOCK, STORE_STRATEGY, KEEP);

/// Confirms that a product was reset.
#[derive(Debug, Serialize, ToSchema)]
pub struct ResetReply {
    /// Always `ok`.
    status: &'static str,
    /// The product.
    product_id: String,
    /// The new stock.
    stock: u64,
    /// The product's locks that another program or deployment holds. A reset leaves them alone, so
    /// purchases under those locks wait until they are released or expire.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    still_held: Vec<RemainingHolder>,
}

impl IntoResponses for ResetReply {
    fn responses() -> Responses {
        let statuses = [(200, "The product was reset")];
        let mut responses =
            describe_responses::<Self>(&statuses, &[400, 401, 408, 413, 415, 500, 503]);
        let foreign_key =
            "Redis has a key of this product that is not Locklab's. Nothing was changed";
        // `describe_problems` adds the body.
        responses.insert("409".to_owned(), openapi::Response::new(foreign_key).into());
        responses
    }
}

/// Resets a product. This sets its stock and deletes its sales, history and leases.
#[utoipa::path(
    post,
    path = "/reset",
    tag = "shop",
    params(ResetParameters),
    request_body(content = ResetParameters, description = BODY),
    responses(ResetReply),
    security((), ("admin" = []))
)]
pub async fn reset(
    State(app): State<Arc<ApiState>>,
    request: Request<Body>,
) -> Result<Json<ResetReply>, Problem> {
    require_admin(app.admin_token.as_deref(), request.headers())?;
    let (parts, body) = request.into_parts();
    let mut fields = Fields::read(&parts, body, ResetParameters::ALL).await?;
    let product = fields.take_or_default(&PRODUCT)?;
    let stock = fields.take_or_default(&STOCK)?.0;
    let strategy = fields.take(&STORE_STRATEGY)?;
    let keep = fields.take(&KEEP)?.map(|keep| keep.0);
    require_store(&app, strategy)?;
    // A client that disconnects while queued resets nothing, so abandoned resets cannot pile up.
    let permit = app.shop.reset_turn(&product).await;
    // Spawn the reset, so that a client disconnect cannot interrupt it and leave the product
    // closed.
    let shop = Arc::clone(&app.shop);
    let reset_product = product.clone();
    let reset =
        async move { shop.reset_product(strategy, &permit, &reset_product, stock, keep).await };
    let reset = app.purchases.spawn(reset).await;
    let reset = reset.map_err(|error| Problem::internal(format!("reset failed: {error}")))?;
    let still_held = reset.map_err(|error| match error {
        ResetError::Store(error) => {
            if let Some(key) = ForeignKey::of(&error) {
                let advice =
                    "Otherwise, use another product name, or restart Locklab with --redis-prefix";
                return Problem::foreign_key(key.to_string()).advise(advice).permanent();
            }
            let stores = Store::VARIANTS.iter().filter(|store| app.shop.stock(**store).is_ok());
            let is_single_store = strategy.is_some() || stores.count() == 1;
            let problem = Problem::from(error);
            if is_single_store { problem } else { problem.advise(SINGLE_STORE_HINT) }
        }
        ResetError::Lock(error) => Problem::from(error).advise(LOCK_NOT_RELEASED_HINT),
    })?;
    Ok(Json(ResetReply { status: "ok", product_id: product.to_string(), stock, still_held }))
}

/// Resets a product. This route accepts GET so that you can paste its URL into a browser.
#[utoipa::path(
    get,
    path = "/reset",
    tag = "shop",
    params(ResetParameters),
    responses(ResetReply),
    security((), ("admin" = []))
)]
pub async fn reset_by_url(
    state: State<Arc<ApiState>>,
    request: Request<Body>,
) -> Result<Json<ResetReply>, Problem> {
    reset(state, request).await
}

/// The stock and the sales of a product.
#[derive(Debug, Serialize, ToSchema)]
pub struct StockReply {
    /// The product.
    product_id: String,
    /// The data store that holds these counts.
    store: Store,
    #[serde(flatten)]
    tally: Tally,
    /// Units sold beyond the initial stock.
    oversold: i64,
    /// Units that were sold but are still in stock, because another write overwrote the decrement.
    lost_updates: i64,
}

impl IntoResponses for StockReply {
    fn responses() -> Responses {
        let statuses = [(200, "The stock and the sales of the product")];
        describe_responses::<Self>(&statuses, &[400, 404, 500, 503])
    }
}

/// Returns a product's remaining stock and units sold.
#[utoipa::path(
    get,
    path = "/stock/{product}",
    tag = "evidence",
    params(ProductPathParam, LookupParameters),
    responses(StockReply)
)]
pub async fn stock(
    State(app): State<Arc<ApiState>>,
    path: ProductPath,
    uri: Uri,
) -> Result<Json<StockReply>, Problem> {
    read_stock(&app, product_from_path(path, &uri, LookupParameters::ALL)?).await
}

/// Returns the stock and sales of the product given in the query string.
#[utoipa::path(
    get,
    path = "/stock",
    tag = "evidence",
    params(QueryParameters),
    responses(StockReply)
)]
pub async fn stock_by_query(
    State(app): State<Arc<ApiState>>,
    uri: Uri,
) -> Result<Json<StockReply>, Problem> {
    read_stock(&app, product_from_query(&uri, QueryParameters::ALL)?).await
}

async fn read_stock(
    app: &ApiState,
    (product, mut fields): (Product, Fields<'_>),
) -> Result<Json<StockReply>, Problem> {
    let store_strategy = fields.take(&STORE_STRATEGY)?;
    let store = find_store(app, &product, store_strategy).await?;
    let tally = app.shop.tally(&product, store).await?;
    let tally = tally.ok_or_else(|| Problem::absent(&product, store_strategy))?;
    let oversold = tally.oversold();
    let lost_updates = tally.lost_updates();
    let product_id = product.to_string();
    Ok(Json(StockReply { product_id, store, tally, oversold, lost_updates }))
}

/// The audit result for a product.
#[derive(Debug, Serialize, ToSchema)]
pub struct AuditReply {
    /// The product.
    product_id: String,
    /// The data store that holds the product's sales records and history.
    store: Store,
    #[serde(flatten)]
    audit: Audit,
}

impl IntoResponses for AuditReply {
    fn responses() -> Responses {
        let statuses = [(200, "The audit result")];
        describe_responses::<Self>(&statuses, &[400, 404, 500, 503])
    }
}

/// Checks a product's recorded sales and history for oversells and lock violations.
#[utoipa::path(
    get,
    path = "/audit/{product}",
    tag = "evidence",
    params(ProductPathParam, LookupParameters),
    responses(AuditReply)
)]
pub async fn audit(
    State(app): State<Arc<ApiState>>,
    path: ProductPath,
    uri: Uri,
) -> Result<Json<AuditReply>, Problem> {
    read_audit(&app, product_from_path(path, &uri, LookupParameters::ALL)?).await
}

/// Audits the sales of the product given in the query string.
#[utoipa::path(
    get,
    path = "/audit",
    tag = "evidence",
    params(QueryParameters),
    responses(AuditReply)
)]
pub async fn audit_by_query(
    State(app): State<Arc<ApiState>>,
    uri: Uri,
) -> Result<Json<AuditReply>, Problem> {
    read_audit(&app, product_from_query(&uri, QueryParameters::ALL)?).await
}

async fn read_audit(
    app: &ApiState,
    (product, mut fields): (Product, Fields<'_>),
) -> Result<Json<AuditReply>, Problem> {
    let run_audit = |store, evidence: AuditInput| {
        (store, Audit { tally: evidence.tally, verdict: AuditResult::over(&evidence) })
    };
    let result = with_audit_input(app, &product, fields.take(&STORE_STRATEGY)?, run_audit);
    let (store, audit) = result.await?;
    Ok(Json(AuditReply { product_id: product.to_string(), store, audit }))
}
