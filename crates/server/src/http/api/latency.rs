//! `/latency`: shows the latency that Locklab adds to each backend, and starts spikes.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::{RawQuery, State},
    http::Request,
};
use serde::Serialize;
use tokio::time::{Duration, Instant};
use utoipa::ToSchema;

use crate::http::state::App;
use locklab_api::{
    middleware::security::require_admin,
    request::{
        param_table::{BODY, Parameter, parameters},
        param_types::BoundedDuration,
        params::{Fields, pairs},
    },
    response::{json::Json, problem::Problem},
};
use locklab_cli::LATENCY_MAX_SECS;
use locklab_lab::latency::BackendLatency;
use locklab_shop::strategy::server::Backend;

type Latency = Parameter<BoundedDuration<LATENCY_MAX_SECS, false>>;

const ABOUT: &str = "The latency of each round trip to this backend during the spike. A number \
                     without a unit is in ms.";
static REDIS: Latency = Parameter::new("redis", None, ABOUT);
static REDLOCK: Latency = Parameter::new("redlock", None, ABOUT);
static ETCD: Latency = Parameter::new("etcd", None, ABOUT);
static ZOOKEEPER: Latency = Parameter::new("zookeeper", None, ABOUT);
static POSTGRES: Latency = Parameter::new("postgres", None, ABOUT);
static MYSQL: Latency = Parameter::new("mysql", None, ABOUT);
static FOR: Parameter<BoundedDuration<300, false>> = Parameter::new(
    "for",
    Some("10s"),
    "How long the spike lasts. 0 ends a spike. A number without a unit is in ms.",
);

parameters!(SpikeParameters: REDIS, REDLOCK, ETCD, ZOOKEEPER, POSTGRES, MYSQL, FOR);

/// The latency that Locklab adds to each round trip.
#[derive(Debug, Serialize, ToSchema)]
pub struct LatencyReply {
    /// The backends that have a relay. It is empty without `--latency`.
    backends: Vec<BackendLatencyReply>,
}

/// The added latency of one backend.
#[derive(Debug, Serialize, ToSchema)]
pub struct BackendLatencyReply {
    /// The backend.
    name: Backend,
    /// The current latency.
    latency_ms: f64,
    /// The latency outside of spikes, which `--latency` sets.
    baseline_ms: f64,
    /// The current or most recent spike; null if there was none.
    last_spike: Option<SpikeReply>,
}

/// A latency spike.
#[derive(Debug, Serialize, ToSchema)]
pub struct SpikeReply {
    /// The latency during the spike.
    latency_ms: f64,
    /// The time until the spike ends. It is negative if the spike has ended.
    ends_in_ms: f64,
}

impl From<BackendLatency> for BackendLatencyReply {
    fn from(value: BackendLatency) -> Self {
        let millis = |time: Duration| time.as_micros() as f64 / 1e3;
        let now = Instant::now();
        let last_spike = value.last_spike.map(|spike| SpikeReply {
            latency_ms: millis(spike.latency),
            // One of the differences saturates at 0.
            ends_in_ms: (millis(spike.ends_at - now) - millis(now - spike.ends_at)).round(),
        });
        let (latency_ms, baseline_ms) = (millis(value.current), millis(value.baseline));
        Self { name: value.backend, latency_ms, baseline_ms, last_spike }
    }
}

/// Shows the latency that Locklab adds to each round trip to a backend.
#[utoipa::path(
    get,
    path = "/latency",
    tag = "about",
    responses(
        (status = 200, description = "The current values", body = LatencyReply),
        (status = 400, description = "The request has a parameter of a spike, which needs POST"),
    )
)]
pub async fn latency(
    State(app): State<Arc<App>>,
    RawQuery(query): RawQuery,
) -> Result<Json<LatencyReply>, Problem> {
    let is_of_spike = |name: &String| SpikeParameters::ALL.iter().any(|it| it.is_named(name));
    let given = pairs(query.unwrap_or_default().as_bytes());
    match given.into_iter().map(|(name, _)| name).find(is_of_spike) {
        Some(name) => Err(Problem::invalid(
            &name,
            "GET /latency only shows the latency. To start or end a spike, send the same request \
             with POST, as in `curl -X POST`",
            "no parameter, or the method POST",
        )),
        None => Ok(current(&app)),
    }
}

fn current(app: &App) -> Json<LatencyReply> {
    Json(LatencyReply { backends: app.latency.values().into_iter().map(Into::into).collect() })
}

/// Starts a latency spike, which ends by itself.
///
/// It replaces the latency of the backends that it names, for every server process. The server
/// must have been started with `--latency`.
#[utoipa::path(
    post,
    path = "/latency",
    tag = "shop",
    params(SpikeParameters),
    request_body(content = SpikeParameters, description = BODY),
    responses(
        (status = 200, description = "The spike has started", body = LatencyReply),
        (status = 400, description = "A parameter is invalid, or a backend has no relay; nothing \
                                      was changed"),
        (status = 415, description = "The body is not JSON"),
    ),
    security((), ("admin" = []))
)]
pub async fn start_spike(
    State(app): State<Arc<App>>,
    request: Request<Body>,
) -> Result<Json<LatencyReply>, Problem> {
    require_admin(app.admin_token.as_deref(), request.headers())?;
    let (parts, body) = request.into_parts();
    let mut fields = Fields::read(&parts, body, SpikeParameters::ALL).await?;
    let duration = fields.take_or_default(&FOR)?.0;
    let relayed = Vec::from_iter(app.latency.values().iter().map(|it| it.backend));
    let mut latencies = Vec::new();
    for (backend, parameter) in [
        (Backend::Redis, &REDIS),
        (Backend::Redlock, &REDLOCK),
        (Backend::Etcd, &ETCD),
        (Backend::ZooKeeper, &ZOOKEEPER),
        (Backend::Postgres, &POSTGRES),
        (Backend::MySql, &MYSQL),
    ] {
        let Some(latency) = fields.take(parameter)? else { continue };
        if !relayed.contains(&backend) {
            return Err(no_relay(&app, backend));
        }
        latencies.push((backend, latency.0));
    }
    if latencies.is_empty() {
        let Some(&backend) = relayed.first() else { return Err(no_relay(&app, Backend::Redis)) };
        let name = <&str>::from(backend);
        let detail = format!("the request names no backend. Send one, such as {name}=100ms");
        return Err(Problem::invalid_parameter(detail));
    }
    app.latency.spike(&latencies.into_iter().collect(), duration);
    Ok(current(&app))
}

fn no_relay(app: &App, backend: Backend) -> Problem {
    let name = <&str>::from(backend);
    let is_configured = app.backends.found().iter().any(|it| it.backend == backend);
    let (embed, make_embed) = match is_configured {
        true => Default::default(),
        false => (format!(" --embed {name}"), format!(" EMBED={name}")),
    };
    let detail = format!(
        "{name} has no relay, so its latency cannot change. Restart Locklab with \
         `--latency 0{embed}`, or `make run LATENCY=0{make_embed}`"
    );
    Problem::invalid(name, detail, "a backend that GET /latency lists")
}
