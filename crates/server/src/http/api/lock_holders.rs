//! `/locks`: lists the current lock holders, and revokes leases.

use std::sync::Arc;

use axum::{
    body::{Body, Bytes},
    extract::State,
    http::{HeaderMap, Request, StatusCode, Uri, header},
    response::{IntoResponse, Redirect, Response},
};
use futures_util::{StreamExt, stream::FuturesUnordered};
use serde::Serialize;
use serde_json::Value;
use strum::{EnumString, IntoStaticStr, VariantArray};
use tokio::time::{self, Duration};
use utoipa::ToSchema;

use crate::http::{
    lock_listing::LocksReply,
    multi_process::{Member, ProcessState, forward::PROCESS_SCOPE},
    state::App,
    ui,
};
use locklab_api::{
    request::{
        client::wants_html,
        param_table::{BODY, HOLDER, PRODUCT, PRODUCT_FILTER, Parameter, parameters},
        param_types::{Input, NamedVariant, OrderId},
        params::{Fields, RawParams},
    },
    response::{json::Json, problem::Problem},
};
use locklab_lab::http_client;
use locklab_locks::lock::ReleaseOutcome;
use locklab_shop::product::Product;

/// How long a server may take to revoke a lease.
const REVOKE_TIMEOUT: Duration = Duration::from_secs(10);

/// What a request covers, if not all processes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
enum Scope {
    Process,
}

impl NamedVariant for Scope {}

static SCOPE: Parameter<Scope> = Parameter::new(
    "scope",
    None,
    "Covers only the process that receives the request. By default, a request covers all processes \
     of `--servers`.",
);

parameters!(LocksParameters: PRODUCT_FILTER, SCOPE);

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
    let locks = match fields.take(&SCOPE)? {
        None => LocksReply::of_fleet(&app.shop, &app.fleet, filter.as_ref()).await,
        Some(Scope::Process) => LocksReply::of_process(&app.shop, filter.as_ref()).await,
    };
    if !wants_html(&headers) {
        return Ok(Json(locks).into_response());
    }
    let page = match &filter {
        Some(product) => ui::lock_holders::one(product, &locks, app.admin_token.is_some(), None),
        None => ui::lock_holders::all(&locks, app.admin_token.is_some()),
    };
    Ok(page.into_response())
}

parameters!(EndParameters: PRODUCT, HOLDER, SCOPE);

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
            let locks = LocksReply::of_fleet(&app.shop, &app.fleet, Some(&product)).await;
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
    let scope = fields.take(&SCOPE)?;
    let is_revoked = app.shop.end_by_force(&product, &order_id).await?
        == Some(ReleaseOutcome::Released)
        || scope.is_none() && revoke_in_fleet(app, &product, &order_id).await?;
    if !is_revoked {
        let detail = format!(
            "order {order_id} holds no lease on product {product}. GET /locks lists the current \
             lock holders"
        );
        return Err(Problem::unknown_lease(detail));
    }
    Ok(EndReply { status: "ended", product_id: product.to_string(), order_id })
}

/// Asks every supervised server to revoke a lease. Returns whether one of them has.
///
/// # Errors
/// None has, and one did not respond or failed.
async fn revoke_in_fleet(app: &App, product: &Product, order_id: &str) -> Result<bool, Problem> {
    let path = &format!("/locks?{PROCESS_SCOPE}&product={product}&order_id={order_id}");
    let ask = |member: Member| async move {
        let address = http_client::connect_address(member.address);
        let mut request = Request::post(path).header(header::HOST, address.to_string());
        if let Some(token) = &app.admin_token {
            request = request.header(header::AUTHORIZATION, format!("Bearer {token}"));
        }
        let request = request.body(Bytes::new()).ok();
        let request = request.filter(|_| member.does() == ProcessState::Serves)?;
        time::timeout(REVOKE_TIMEOUT, http_client::send(address, request)).await.ok()?.ok()
    };
    let mut pending: FuturesUnordered<_> = app.fleet.members().into_iter().map(ask).collect();
    let silent = "a server process is not responding, and it may hold this lease. GET /servers \
                  shows the state of each process";
    let mut result = Ok(false);
    while let Some(reply) = pending.next().await {
        match reply {
            Some(reply) if reply.status().is_success() => return Ok(true),
            Some(reply) if reply.status() == StatusCode::NOT_FOUND => {}
            reply => {
                let problem = reply.and_then(|it| serde_json::from_slice::<Value>(it.body()).ok());
                let detail = problem.as_ref().and_then(|it| it["detail"].as_str());
                result = Err(Problem::silent(detail.unwrap_or(silent)));
            }
        }
    }
    result
}
