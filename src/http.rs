//! The HTTP API: the router, and the middleware that every request passes. Only this module uses
//! axum; the business logic is in the shop.

pub(crate) mod api;
pub(crate) mod limits;
mod listener;
pub(crate) mod middleware;
pub(crate) mod multi_process;
pub(crate) mod races;
mod request;
mod response;
pub(crate) mod state;
pub(crate) mod ui;

use std::{
    net::SocketAddr,
    panic::AssertUnwindSafe,
    sync::{Arc, LazyLock},
};

use axum::{
    Router,
    extract::Request,
    http::{HeaderValue, Method, StatusCode, header},
    response::{IntoResponse, Redirect, Response},
};
use futures_util::FutureExt;
use hyper::service::Service as _;
use hyper_util::service::TowerToHyperService;
use tokio::time::Instant;
use utoipa::{
    OpenApi,
    openapi::{
        self, RefOr, Required,
        security::{Http, HttpAuthScheme, SecurityScheme},
    },
};
use utoipa_axum::{router::OpenApiRouter, routes};

pub use self::listener::serve;
use self::{
    listener::Client, middleware::compression::compressed, multi_process::forward,
    response::problem::Problem, state::App,
};
use crate::http::middleware::metrics::HttpMetrics;
use locklab_shop::audit::Overlaps;

/// The router. A layer added here sees every request that [`admit`] has let in.
fn routes() -> OpenApiRouter<Arc<App>> {
    OpenApiRouter::with_openapi(ApiDoc::openapi())
        .routes(routes!(api::purchase::purchase, api::purchase::purchase_by_url))
        .routes(routes!(api::product::reset, api::product::reset_by_url))
        .routes(routes!(api::product::stock))
        .routes(routes!(api::product::stock_by_query))
        .routes(routes!(api::product::audit))
        .routes(routes!(api::product::audit_by_query))
        .routes(routes!(api::history::history))
        .routes(routes!(api::history::history_by_query))
        .routes(routes!(api::lock_holders::locks, api::lock_holders::end_lease))
        .routes(routes!(ui::recommendation::which))
        .routes(routes!(ui::live::live))
        .routes(routes!(ui::live::clear_live))
        .routes(compressed(routes!(ui::products::products)))
        .routes(compressed(routes!(ui::products::product)))
        .routes(routes!(ui::alerts::problems))
        .routes(routes!(ui::events::events))
        .routes(routes!(api::status::strategies))
        .routes(routes!(api::status::livez))
        .routes(routes!(api::status::readyz))
        .routes(compressed(routes!(api::status::metrics)))
        .routes(routes!(api::status::openapi))
        .routes(routes!(api::status::servers))
        .routes(routes!(api::status::targets))
        .routes(routes!(races::routes::home))
        .routes(routes!(races::routes::races, races::routes::race))
        .routes(compressed(routes!(races::routes::race_by_id)))
        .routes(routes!(races::routes::race_events))
        .routes(compressed(routes!(races::routes::race_page)))
        .routes(compressed(routes!(races::routes::race_json)))
        .routes(compressed(routes!(ui::assets::asset)))
        .routes(routes!(ui::docs::contents))
        .routes(compressed(routes!(ui::docs::documentation)))
}

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Locklab",
        description = "Locklab is a test bed for distributed locks. It sells limited stock and \
                       detects overselling.",
    ),
    // The router adds those that the attributes of routes name.
    components(schemas(
        api::history::EventReply,
        response::problem::Problem,
        api::product::AuditReply,
        api::product::ResetReply,
        api::product::StockReply,
        api::purchase::response::PurchaseReply,
        Overlaps,
    ))
)]
struct ApiDoc;

/// The API description, which `/openapi.json` returns.
#[must_use]
pub fn description() -> openapi::OpenApi {
    router_and_openapi().1
}

/// All routes, and their description, to which this adds what the macros cannot say.
fn router_and_openapi() -> (Router<Arc<App>>, openapi::OpenApi) {
    let (router, mut description) = routes().split_for_parts();
    let bearer = SecurityScheme::Http(Http::new(HttpAuthScheme::Bearer));
    description.components.get_or_insert_default().add_security_scheme("admin", bearer);
    for item in description.paths.paths.values_mut() {
        for operation in [&mut item.get, &mut item.post].into_iter().flatten() {
            response::problem::describe_problems(operation);
        }
        let body = item.post.as_mut().and_then(|post| post.request_body.as_mut());
        if let Some(RefOr::T(body)) = body {
            // The macro can only describe an optional body as nullable, and these bodies are not.
            body.required = Some(Required::False);
        }
    }
    (router, description)
}

type Routes = TowerToHyperService<Router>;

/// The HTTP service. It can be called without a socket.
#[derive(Clone)]
pub struct Service {
    app: Arc<App>,
    routes: Routes,
    /// The supervisor's address, if several processes share the port.
    supervisor: Option<SocketAddr>,
}

impl Service {
    pub(crate) fn new(app: Arc<App>, supervisor: Option<SocketAddr>) -> Self {
        let (router, description) = router_and_openapi();
        register_route_metrics(&app.http, &description);
        let router = router.fallback(not_found).method_not_allowed_fallback(reject_method);
        let routes = TowerToHyperService::new(router.with_state(Arc::clone(&app)));
        Self { app, routes, supervisor }
    }

    /// Handles a request and records its metrics. Label values come from fixed lists, so clients
    /// cannot add series. This wraps the router and is not a layer, because axum clones every layer
    /// several times per request.
    pub async fn answer(self, request: Request) -> Response {
        if let Some(supervisor) = self.supervisor
            && forward::is_supervisor_route(request.method(), request.uri())
        {
            // Boxed, to keep the future of other requests small.
            return Box::pin(forward::to_supervisor(supervisor, &self.app.draining, request)).await;
        }
        let started = Instant::now();
        let method = match *request.method() {
            Method::GET => "GET",
            Method::POST => "POST",
            Method::HEAD => "HEAD",
            _ => "_OTHER",
        };
        let route = route_template(request.uri().path()).unwrap_or("unmatched");
        let mut metrics_guard =
            RequestMetricsGuard { app: self.app, method, route, status: CLIENT_GONE, started };
        let response = admit(&metrics_guard.app, &self.routes, request).await;
        metrics_guard.status = response.status().as_u16();
        response
    }
}

/// The status under which a request is counted if its client hung up before there was a response.
/// No client ever gets it. nginx uses the same number in its log.
const CLIENT_GONE: u16 = 499;

/// Registers the commonly queried series, so that they start at 0: every status of the
/// state-changing routes, including 499, and the successes of the others. Each costs one series per
/// histogram bucket.
fn register_route_metrics(metrics: &HttpMetrics, description: &openapi::OpenApi) {
    for (path, item) in &description.paths.paths {
        let Some(route) = route_template(path) else { continue };
        let has_side_effects = middleware::security::MUTATING_ROUTES.contains(&route);
        for (method, operation) in [("GET", &item.get), ("POST", &item.post)] {
            let Some(operation) = operation else { continue };
            let statuses = operation.responses.responses.keys();
            let statuses = statuses.filter_map(|status| status.parse().ok()).chain([CLIENT_GONE]);
            for status in statuses.filter(|status| has_side_effects || *status < 300) {
                drop(metrics.histogram(method, route, status));
            }
        }
    }
}

/// Every route, as the value of a label in metrics.
static ROUTES: LazyLock<Vec<String>> =
    LazyLock::new(|| description().paths.paths.into_keys().collect());

fn route_template(path: &str) -> Option<&'static str> {
    let segment_matches = |(pattern, segment): (&str, &str)| {
        let is_wildcard = pattern.starts_with('{') && !segment.is_empty();
        is_wildcard || pattern == segment
    };
    let route_matches = |route: &&str| {
        let has_same_depth = route.split('/').count() == path.split('/').count();
        has_same_depth && route.split('/').zip(path.split('/')).all(segment_matches)
    };
    let mut routes = ROUTES.iter().map(String::as_str);
    // Nearly all requests are for a route without parameters, which is found sooner in this way.
    routes.clone().find(|route| *route == path).or_else(|| routes.find(route_matches))
}

/// A request in flight. Its metrics are recorded on drop, which also covers client disconnects.
struct RequestMetricsGuard {
    app: Arc<App>,
    method: &'static str,
    route: &'static str,
    status: u16,
    started: Instant,
}

impl Drop for RequestMetricsGuard {
    fn drop(&mut self) {
        let Self { method, route, status, started, .. } = *self;
        self.app.http.response(method, route, status, started.elapsed());
    }
}

/// Health probes, which are served even under overload.
const PROBE_PATHS: [&str; 2] = ["/livez", "/readyz"];

/// Applies the security checks and the connection limit, and adds the security headers.
async fn admit(app: &Arc<App>, routes: &Routes, request: Request) -> Response {
    let is_overflow = request.extensions().get::<Client>().is_some_and(|client| client.is_overflow);
    let page_request =
        ui::wants_html(request.headers()).then(|| ui::PageContext::of(&request, app.live.badge()));
    let has_side_effects = middleware::security::MUTATING_ROUTES.contains(&request.uri().path());
    let mut response = match app.guard.admit(&request) {
        Ok(()) if is_overflow && !PROBE_PATHS.contains(&request.uri().path()) => {
            Problem::overload("too many open connections; retry later").into_response()
        }
        Ok(()) => {
            let handler = routes.call(request).map(IntoResponse::into_response);
            let handler = AssertUnwindSafe(handler).catch_unwind();
            let handler = match &page_request {
                Some(page_request) => Box::pin(page_request.clone().answer(handler)).await,
                None => handler.await,
            };
            handler.unwrap_or_else(|_| {
                Problem::internal("internal error; see the server log").into_response()
            })
        }
        Err(problem) => problem.into_response(),
    };
    if let Some(page_request) = page_request {
        response = ui::render_problem(response, page_request);
    }
    middleware::security::protect(&mut response);
    if has_side_effects && response.status() == StatusCode::METHOD_NOT_ALLOWED {
        // axum lists HEAD wherever there is a GET, but HEAD must not buy or reset anything.
        response.headers_mut().insert(header::ALLOW, HeaderValue::from_static("GET, POST"));
    }
    if is_overflow {
        // The client reconnects for its next request, when capacity may be free.
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    response
}

async fn not_found(request: Request) -> Response {
    let uri = request.uri();
    if uri.path() == "/docs" {
        let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
        // Relative, because a proxy may serve Locklab below a path.
        return Redirect::permanent(&format!("docs/{query}")).into_response();
    }
    let path = request::params::shorten(uri.path());
    Problem::no_route(&path, closest_route(&path).as_deref(), &ROUTES).into_response()
}

/// The path that a client most likely meant. Corrects the first segment that resembles a route, and
/// drops a prefix such as `/v1` and a trailing slash.
fn closest_route(path: &str) -> Option<String> {
    let names: Vec<&str> = ROUTES.iter().filter_map(|route| route.split('/').nth(1)).collect();
    let mut segments = path.split('/').filter(|segment| !segment.is_empty());
    let name = segments.find_map(|segment| locklab_cli::suggest(segment, &names))?;
    let corrected = segments.fold(format!("/{name}"), |start, segment| start + "/" + segment);
    if route_template(&corrected).is_some() {
        return Some(corrected);
    }
    ROUTES.iter().find(|route| route.split('/').nth(1) == Some(name)).cloned()
}

async fn reject_method(request: Request) -> Problem {
    Problem::method_not_allowed(format!(
        "this route does not accept {}. The Allow header of this response lists the accepted \
         methods",
        request.method()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn path_matches_one_route_template() {
        for (path, route) in [
            ("/purchase", Some("/purchase")),
            ("/stock/p", Some("/stock/{product}")),
            ("/races/1/events", Some("/races/{id}/events")),
            ("/", Some("/")),
            ("/stock/", None),
            ("/purchase/", None),
            ("/stock/p/q", None),
            ("*", None),
        ] {
            assert_eq!(route_template(path), route, "{path}");
        }
    }
}
