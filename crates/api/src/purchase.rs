//! `/purchase`: parses a request into an order, runs it in its own task, and builds the response
//! from the receipt.

mod cart_items;
mod lock_params;
pub mod response;

use std::{collections::BTreeMap, str::FromStr, sync::Arc};

use axum::{
    body::Body,
    extract::State,
    http::{HeaderMap, HeaderName, HeaderValue, Request},
    response::{IntoResponse, Response},
};
use opentelemetry_http::HeaderExtractor;
use tokio::{task::JoinHandle, time::Instant};
use tokio_util::sync::DropGuard;
use tracing::Instrument;
use utoipa::{
    IntoParams,
    openapi::{
        ObjectBuilder, Required,
        path::{self, ParameterBuilder, ParameterIn},
        schema::Type,
    },
};

use self::{
    cart_items::{check_cart, take_items},
    lock_params::{extensions, mistake, retry_options, ttl},
    response::{PurchaseReply, server_timing, status},
};
use crate::{
    limits::in_flight::{ClientGuard, InFlightPermit},
    middleware::{metrics::Shed, security::require_admin},
    request::{
        client::Client,
        param_table::{
            BASE, BODY, CAP, DELAY, EXTENSIONS, FAULT, ITEMS, LOCK, MAX_RETRIES, MISTAKE, ORDER,
            PRODUCT, QUANTITY, RETRY, STRICT, TTL, WAIT, parameters,
        },
        param_types::{Input, LockOrder, Quantity},
        params::Fields,
    },
    response::{json::Json, problem::Problem},
    state::ApiState,
};
use locklab_locks::{
    fault::{Fault, Faults},
    metrics::GaugeGuard,
    token::OwnerToken,
};
use locklab_shop::{
    mistake::Mistake,
    order::{
        Order,
        receipt::{Failure, Receipt},
        span,
    },
    outcome::Outcome,
    product::Product,
    reason::Reason,
    run_id::{RUN_ID_PATTERN, RUN_ID_VALID},
    stock::idempotency::{IdempotencyKey, KEY_MAX, KEY_VALID},
    strategy::StrategyId,
};

/// The header that makes a purchase safe to retry.
const IDEMPOTENCY_KEY: &str = "Idempotency-Key";
const RUN_ID: &str = "X-Run-Id";
/// The `Server-Timing` header. A static `HeaderName` avoids an allocation per response.
const SERVER_TIMING: HeaderName = HeaderName::from_static("server-timing");

parameters! {
    PurchaseParameters:
        PRODUCT, QUANTITY, ITEMS, ORDER, LOCK, DELAY, TTL, EXTENSIONS, RETRY, MAX_RETRIES, WAIT,
        BASE, CAP, FAULT, MISTAKE, STRICT
}

pub struct PurchaseHeaders;

impl IntoParams for PurchaseHeaders {
    fn into_params(_: impl Fn() -> Option<ParameterIn>) -> Vec<path::Parameter> {
        let header = |name: &str, description: String, schema: ObjectBuilder| {
            ParameterBuilder::new()
                .name(name)
                .parameter_in(ParameterIn::Header)
                .required(Required::False)
                .description(Some(description))
                .schema(Some(schema.schema_type(Type::String)))
                .build()
        };
        let key = header(
            IDEMPOTENCY_KEY,
            format!(
                "Makes retries safe. A later request with the same key returns the original result \
                 and sells nothing. A result is kept for up to an hour, or until the product is \
                 reset. Responses with status 429 or 5xx are not kept. A key applies to one \
                 product in one data store, so retry with the same `lock` value. For a cart, the \
                 key applies to the product whose name sorts first. A key consists of {KEY_VALID}."
            ),
            ObjectBuilder::new().max_length(Some(KEY_MAX + 2)),
        );
        let run_id = header(
            RUN_ID,
            format!(
                "An ID that identifies your load test in logs, traces and the history. It consists \
                 of {RUN_ID_VALID}."
            ),
            ObjectBuilder::new().pattern(Some(RUN_ID_PATTERN)),
        );
        vec![key, run_id]
    }
}

/// Buys units of a product.
///
/// A completed purchase attempt returns 200, even if nothing was sold. With `strict=true`, the
/// status depends on the outcome.
#[utoipa::path(
    post,
    path = "/purchase",
    tag = "shop",
    params(PurchaseParameters, PurchaseHeaders),
    request_body(content = PurchaseParameters, description = BODY),
    responses(PurchaseReply),
    security((), ("admin" = []))
)]
pub async fn purchase(
    State(app): State<Arc<ApiState>>,
    request: Request<Body>,
) -> Result<Response, Problem> {
    respond(&app, request).await
}

pub(crate) async fn respond(
    app: &Arc<ApiState>,
    request: Request<Body>,
) -> Result<Response, Problem> {
    let in_flight = spawn_purchase(app, request).await?;
    in_flight.purchase.await.map_err(|error| {
        if error.is_cancelled() {
            return Problem::draining("the server shut down during the purchase")
                .because(Reason::Rejected);
        }
        let lock = in_flight.strategy.name();
        tracing::error!(%error, lock, product = %in_flight.product, "purchase task panicked");
        let metrics = app.shop.metrics().of(in_flight.strategy);
        metrics.purchases[Outcome::Error].increment(1);
        metrics.failures[Reason::Internal].increment(1);
        Problem::internal("the purchase failed; see the server log").because(Reason::Internal)
    })
}

/// Buys units of a product. This route accepts GET so that you can paste its URL into a browser.
#[utoipa::path(
    get,
    path = "/purchase",
    tag = "shop",
    params(PurchaseParameters, PurchaseHeaders),
    responses(PurchaseReply),
    security((), ("admin" = []))
)]
pub async fn purchase_by_url(
    state: State<Arc<ApiState>>,
    request: Request<Body>,
) -> Result<Response, Problem> {
    purchase(state, request).await
}

/// The handler's view of a purchase in flight.
///
/// If the client disconnects, hyper drops the handler and this with it. The purchase runs in its
/// own task, so that this cannot interrupt a critical section. The guards tell it of the
/// disconnect.
struct InFlightPurchase {
    strategy: StrategyId,
    product: Product,
    purchase: JoinHandle<Response>,
    /// Ends the purchase's wait for a lock.
    _cancel_guard: DropGuard,
    /// Lets the limiter abort the purchase if a connected client needs its permit.
    _client_guard: ClientGuard,
}

/// Parses a request, and spawns its purchase unless the server sheds it. The request is not
/// retained, because thousands of purchases may wait for a lock.
async fn spawn_purchase(
    app: &Arc<ApiState>,
    request: Request<Body>,
) -> Result<InFlightPurchase, Problem> {
    let arrived = Instant::now();
    // Before any other work, so that a flood of invalid requests is paced too.
    let ticket = app.pacer.admit().await;
    let (parts, body) = request.into_parts();
    let mut fields = Fields::read(&parts, body, PurchaseParameters::ALL).await?;
    let mut request = PurchaseRequest::read(app, &parts.headers, &mut fields)?;
    request.order.arrived = Some(arrived);
    let permit = admit(app, parts.extensions.get()).map_err(|problem| {
        app.shop.note_rejection(&request.order);
        problem.because(Reason::Rejected)
    })?;

    let order = &request.order;
    let strategy = order.strategy;
    let parent = span::parent(&HeaderExtractor(&parts.headers));
    let span = span::request(order, parts.method.as_str(), parent);
    let product = order.items[0].product.clone();
    let cancel_guard = order.patience.gone.clone().drop_guard();
    let client_guard = permit.awaited();
    let task = request.execute(Arc::clone(app), permit).instrument(span);
    let purchase = app.purchases.spawn(ticket.scope(task));
    client_guard.set_abort_handle(purchase.abort_handle());
    Ok(InFlightPurchase {
        strategy,
        product,
        purchase,
        _cancel_guard: cancel_guard,
        _client_guard: client_guard,
    })
}

/// Takes a permit for one more purchase, unless the server is shutting down or at its limit.
fn admit(app: &ApiState, client: Option<&Client>) -> Result<InFlightPermit, Problem> {
    if app.draining.is_cancelled() {
        app.http.shed[Shed::Draining].increment(1);
        return Err(Problem::draining("the server is shutting down; try another instance"));
    }
    let permit = app.limiter.take(client.map(|client| client.address));
    permit.ok_or_else(|| {
        let limits = app.limiter.describe();
        Problem::overload(format!(
            "too many purchases in flight ({limits}). Retry later, or raise --max-in-flight"
        ))
    })
}

/// A parsed purchase request.
struct PurchaseRequest {
    order: Order,
    idempotency_key: Option<IdempotencyKey>,
    is_cart: bool,
    strict: bool,
    /// The durations that were given without a unit, each with the unit that was assumed.
    assumed_units: Option<BTreeMap<&'static str, String>>,
}

impl PurchaseRequest {
    fn read(app: &ApiState, headers: &HeaderMap, fields: &mut Fields) -> Result<Self, Problem> {
        let assumed_units = assumed_units(fields);
        let strategy = fields.take_or_default(&LOCK)?;
        // The only null that is not absent: `JSON.stringify` turns NaN into null, and a failed
        // calculation must not buy one unit.
        if fields.is_null(&QUANTITY) && !fields.has(&ITEMS) {
            let detail = "parameter \"quantity\" is null; send a number, or leave it out";
            return Err(Problem::invalid(QUANTITY.name, detail, Quantity::valid()));
        }
        let (items, lock_order) = take_items(fields, strategy)?;
        let is_cart = lock_order.is_some();
        check_cart(&items, strategy, &app.backends)?;
        let mut order = Order {
            id: OwnerToken::random(),
            items,
            is_order_given: lock_order == Some(LockOrder::Given),
            key: None,
            run_id: header(headers, RUN_ID, RUN_ID_VALID)?,
            strategy,
            store_override: None,
            delay: fields.take_or_default(&DELAY)?.0,
            ttl: ttl(fields, app, strategy)?,
            extensions: extensions(fields, strategy)?,
            patience: retry_options(fields)?,
            faults: Faults::default(),
            mistake: None,
            arrived: None,
        };
        (order.faults, order.mistake) = faults(fields, app, headers, strategy)?;
        let strict = fields.take_or_default(&STRICT)?;
        let idempotency_key = header(headers, IDEMPOTENCY_KEY, KEY_VALID)?;
        Ok(Self { order, idempotency_key, is_cart, strict, assumed_units })
    }

    /// Returns the task that runs the purchase. Its guards are created first, so that the gauge and
    /// the span are right even if the task is aborted before it starts.
    fn execute(
        mut self,
        app: Arc<ApiState>,
        permit: InFlightPermit,
    ) -> impl Future<Output = Response> {
        let gauge_guard = GaugeGuard::one(app.http.in_flight.clone());
        let span_guard = span::Unanswered;
        async move {
            let order = &mut self.order;
            let receipt = match self.idempotency_key.take() {
                Some(key) => app.shop.purchase_idempotent(order, key).await,
                None => app.shop.purchase(order).await,
            };
            app.log.record(order, &receipt);
            span::end(&receipt);
            drop((gauge_guard, permit));
            let timing = server_timing(&receipt.time);
            let reply = self.reply(&app, receipt);
            match &reply {
                Ok(response) => span_guard.answer(response.status().as_u16(), ""),
                Err(problem) => span_guard.answer(problem.status().as_u16(), &problem.detail),
            }
            let mut response = reply.into_response();
            if let Some(timing) = timing {
                response.headers_mut().insert(SERVER_TIMING, timing);
            }
            response
        }
    }

    /// Builds the response from the order's receipt.
    fn reply(self, app: &ApiState, receipt: Receipt) -> Result<Response, Problem> {
        let status = status(receipt.outcome, self.strict);
        let is_shed = matches!(receipt.failure, Some(Failure::QueueFull(_)));
        if is_shed || status.is_server_error() {
            let strategy = self.order.strategy;
            let problem = Problem::failed_purchase(strategy, &receipt, app.backends.has(strategy));
            return Err(if app.shop.has(strategy) { problem } else { problem.permanent() });
        }
        let is_replayed = receipt.repeated;
        let mut reply = PurchaseReply::new(&self.order, self.is_cart, receipt);
        reply.understood = self.assumed_units;
        let mut response = (status, Json(reply)).into_response();
        if is_replayed {
            let replayed = HeaderValue::from_static("true");
            response.headers_mut().insert("idempotency-replayed", replayed);
        }
        Ok(response)
    }
}

/// The durations that were given without a unit, each with the unit that was assumed. 0 needs none.
fn assumed_units(fields: &Fields) -> Option<BTreeMap<&'static str, String>> {
    let mut assumed_units = BTreeMap::new();
    for name in [DELAY.name, TTL.name, WAIT.name, BASE.name, CAP.name] {
        if let Some(number) = fields.bare(name).filter(|number| number != "0") {
            let unit = if name == DELAY.name { "us" } else { "ms" };
            assumed_units.insert(name, number.into_owned() + unit);
        }
    }
    (!assumed_units.is_empty()).then_some(assumed_units)
}

/// The requested faults and mistake. Rejects them if the client is not an admin, or if they do not
/// apply to the strategy.
fn faults(
    fields: &mut Fields,
    app: &ApiState,
    headers: &HeaderMap,
    strategy: StrategyId,
) -> Result<(Faults, Option<Mistake>), Problem> {
    let faults: Vec<Fault> = fields.take_all(&FAULT)?;
    let mistake = mistake(fields, strategy)?;
    if !faults.is_empty() || mistake.is_some() {
        require_admin(app.admin_token.as_deref(), headers)?;
    }
    let definition = strategy.definition();
    if let Some(fault) = faults.iter().find(|fault| !definition.steps.contains(&fault.step)) {
        let steps: Vec<&str> = definition.steps.iter().map(|step| step.name()).collect();
        let name = definition.name;
        let step = fault.step.name();
        let steps = steps.join(", ");
        let valid = format!("a fault at one of these steps: {steps}");
        let detail = format!(
            "lock={name} has no step named {step:?}. Inject the fault at one of these steps: \
             {steps}"
        );
        return Err(Problem::invalid(FAULT.name, detail, valid));
    }
    Ok((Faults::new(faults, Arc::clone(&app.faults)), mistake))
}

/// The value of a header, if the request has it. Rejects a value that is not valid, and a repeated
/// header.
fn header<T: FromStr>(
    headers: &HeaderMap,
    name: &'static str,
    valid: &str,
) -> Result<Option<T>, Problem> {
    // A request has few headers, so a scan costs less than parsing and hashing the name.
    let mut values = headers.iter().filter(|(it, _)| it.as_str().eq_ignore_ascii_case(name));
    let Some((_, value)) = values.next() else { return Ok(None) };
    if values.next().is_some() {
        let detail = format!("the {name} header is given more than once. Send it only once");
        return Err(Problem::invalid(name, detail, "one value"));
    }
    let parsed = value.to_str().ok().and_then(|text| text.trim().parse().ok());
    parsed.map(Some).ok_or_else(|| {
        Problem::invalid(name, format!("the {name} header is invalid. Expected {valid}"), valid)
    })
}
