//! `/bottleneck`: where the time of a strategy's purchases went, and what limited them. The server
//! stores nothing for it: a client keeps the totals from before its run, and sends them back.

use std::{
    collections::BTreeMap,
    iter,
    sync::{Arc, LazyLock},
};

use axum::{extract::State, http::Uri};
use serde::Serialize;
use strum::{EnumString, IntoStaticStr, VariantArray};
use tokio::task;
use utoipa::{ToSchema, openapi::ObjectBuilder};

use crate::http::state::App;
use locklab_api::{
    request::{
        param_table::{LOCK, Parameter, parameters},
        param_types::{BoundedInt, Input, NamedVariant},
        params::Fields,
    },
    response::{
        json::Json,
        problem::{Problem, Valid},
    },
    scrape::Scrape,
};
use locklab_locks::random::RandomSource;
use locklab_shop::{
    bottleneck::{self, Bottleneck, Interface, Load, Totals},
    strategy::StrategyId,
};

/// Tells this process from another one with the same id, as in containers.
static INSTANCE: LazyLock<u32> = LazyLock::new(|| RandomSource::default().draw());

type Count<const MIN: u64> = Parameter<BoundedInt<u32, MIN, { u32::MAX as u64 }>>;

static SINCE: Parameter<Reading> = Parameter::new(
    "since",
    None,
    "The `totals` of an earlier response for this strategy. The response then covers only later \
     purchases.",
);
static GENERATOR: Parameter<Generator> = Parameter::new(
    "generator",
    Some("other"),
    "With `k6`, the advice names the variables of Locklab's scripts, and not request parameters.",
);
static MET_TARGET: Parameter<bool> = Parameter::new(
    "met_target",
    None,
    "Whether a run at a fixed rate met its thresholds. If it did, no wait counts as a bottleneck. \
     If it did not, a small one does.",
);
static RATE: Count<0> =
    Parameter::new("rate", None, "The purchases per second that were offered, at a fixed rate.");
static PRODUCTS: Count<1> = Parameter::new("products", None, "How many products shared that rate.");
static VUS: Count<0> =
    Parameter::new("vus", None, "How many purchases the load generator could have in flight.");
static DROPPED: Count<0> =
    Parameter::new("dropped", Some("0"), "How many purchases it did not send, for lack of VUs.");

parameters!(BottleneckParameters: LOCK, SINCE, GENERATOR, MET_TARGET, RATE, PRODUCTS, VUS, DROPPED);

#[derive(Clone, Copy, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
enum Generator {
    K6,
    Other,
}

impl NamedVariant for Generator {}

/// The counters of all server processes at one moment.
#[derive(Default)]
struct Reading {
    /// Differs between readings of other processes, or of another strategy.
    source: f64,
    totals: Totals,
    /// How many waits for the scheduler there were, and their sum in seconds.
    scheduler_waits: f64,
    scheduler_time: f64,
}

impl Reading {
    /// Returns the reading, and the number of processes that it covers.
    async fn take(app: &Arc<App>, strategy: StrategyId) -> Result<(Self, usize), Problem> {
        let members = app.fleet.metrics().await;
        let app = Arc::clone(app);
        // Rendering takes milliseconds, for which no purchase should wait.
        let read = task::spawn_blocking(move || {
            let source = f64::from(*INSTANCE) + strategy.index() as f64;
            let mut reading = Self { source, ..Self::default() };
            if app.fleet.supervisor().is_none() {
                reading.add(&app.exporter.render_overview(), strategy);
            }
            for (member, text) in &members {
                reading.source += member.pid.map_or(0.0, |pid| f64::from(pid.as_raw()));
                reading.add(text, strategy);
            }
            (reading, members.len().max(1))
        });
        read.await
            .map_err(|error| Problem::internal(format!("could not read the metrics: {error}")))
    }

    fn add(&mut self, metrics: &str, strategy: StrategyId) {
        let Scrape { strategies, load, .. } = Scrape::of(metrics);
        self.totals.add(&strategies[strategy].totals(&load), 1.0);
        self.scheduler_waits += load.scheduler_wait.count();
        self.scheduler_time += load.scheduler_wait.sum();
    }

    fn numbers(&mut self) -> impl Iterator<Item = &mut f64> {
        let own = [&mut self.source, &mut self.scheduler_waits, &mut self.scheduler_time];
        own.into_iter().chain(self.totals.numbers())
    }

    /// What was counted since an earlier reading. `None` if that has another source.
    fn since(mut self, mut earlier: Self) -> Option<Self> {
        iter::zip(self.numbers(), earlier.numbers()).for_each(|(now, before)| *now -= *before);
        (self.source == 0.0 && self.totals.purchases >= 0.0).then_some(self)
    }

    fn encode(&mut self) -> String {
        Vec::from_iter(self.numbers().map(|number| number.to_string())).join("_")
    }
}

impl Input for Reading {
    fn parse(text: &str) -> Option<Self> {
        let mut reading = Self::default();
        let mut numbers = text.split('_');
        for number in reading.numbers() {
            *number = numbers.next()?.parse().ok().filter(|it: &f64| it.is_finite())?;
        }
        numbers.next().is_none().then_some(reading)
    }

    fn valid() -> Valid {
        "the member `totals` of an earlier response of this route".into()
    }

    fn schema() -> ObjectBuilder {
        let further = Self::default().numbers().count() - 1;
        let number = r"[0-9]{1,99}(\.[0-9]+)?";
        Self::typed().pattern(Some(format!("^{number}(_{number}){{{further}}}$")))
    }
}

/// Where the time went, and why.
#[derive(Debug, Default, Serialize, ToSchema)]
pub struct BottleneckReply {
    /// The current counters. Send them as `since` after your run.
    totals: String,
    /// How many purchases the response covers. It is null if `since` is from another server, from
    /// before a restart, or for another strategy. So are the following members.
    purchases: Option<u64>,
    /// The mean duration of a purchase by part, in milliseconds; null without purchases.
    time_ms: Option<BTreeMap<&'static str, f64>>,
    /// What limited the purchases; null if nothing did.
    bottleneck: Option<CauseReply>,
    /// The mean wait of a new purchase or a retry for Locklab's CPU, under all strategies.
    scheduler_wait_ms: Option<f64>,
    /// Those waits as a share of the duration of the purchases.
    scheduler_wait_share: Option<f64>,
}

/// A bottleneck. In its texts, backticks mark code.
#[derive(Debug, Serialize, ToSchema)]
pub struct CauseReply {
    /// `lock`, `retry_delay`, `conflicts`, `pool`, `hot_row`, `backend`, `backend_errors`,
    /// `dead_holder`, `cpu` or `generator`.
    cause: &'static str,
    /// The cause in words.
    name: &'static str,
    /// The measurements that show it.
    evidence: String,
    /// What helps.
    advice: String,
}

impl From<Bottleneck> for CauseReply {
    fn from(Bottleneck { cause, evidence, advice }: Bottleneck) -> Self {
        Self { cause: cause.id(), name: cause.name(), evidence, advice }
    }
}

/// Shows where the time of a strategy's purchases went, and names their bottleneck.
///
/// It covers all server processes, since they started or since an earlier response.
#[utoipa::path(
    get,
    path = "/bottleneck",
    tag = "about",
    params(BottleneckParameters),
    responses(
        (status = 200, description = "The measured time", body = BottleneckReply),
        (status = 400, description = "A parameter is invalid"),
    )
)]
pub async fn bottleneck(
    State(app): State<Arc<App>>,
    uri: Uri,
) -> Result<Json<BottleneckReply>, Problem> {
    let mut fields = Fields::query(uri.query(), BottleneckParameters::ALL)?;
    let strategy = fields.take_or_default(&LOCK)?;
    let since = fields.take(&SINCE)?;
    let interface = match fields.take_or_default(&GENERATOR)? {
        Generator::K6 => Interface::K6,
        Generator::Other => Interface::Http,
    };
    let mut load = Load {
        met_target: fields.take(&MET_TARGET)?,
        rate: fields.take(&RATE)?.map(|it| it.0.into()),
        products: fields.take(&PRODUCTS)?.map(|it| it.0.into()),
        clients_max: fields.take(&VUS)?.map(|it| it.0.into()),
        dropped: fields.take_or_default(&DROPPED)?.0.into(),
        ..Load::default()
    };

    let (mut now, processes) = Reading::take(&app, strategy).await?;
    load.processes = Some(processes as f64);
    let mut reply = BottleneckReply { totals: now.encode(), ..BottleneckReply::default() };
    let run = match since {
        Some(earlier) => now.since(earlier),
        None => Some(now),
    };
    reply.purchases = run.as_ref().map(|run| run.totals.purchases as u64);
    if let Some(Reading { totals, scheduler_waits, scheduler_time, .. }) = run
        && totals.purchases > 0.0
    {
        let mean_ms = |seconds: f64, count: f64| (seconds / count.max(1.0) * 1e6).round() / 1e3;
        let parts = totals.time.iter();
        reply.time_ms = Some(
            parts.map(|(part, time)| (part.name(), mean_ms(*time, totals.purchases))).collect(),
        );
        reply.bottleneck = bottleneck::find(strategy, &totals, &load, interface).map(Into::into);
        reply.scheduler_wait_ms = Some(mean_ms(scheduler_time, scheduler_waits));
        reply.scheduler_wait_share = Some((scheduler_time / totals.duration()).min(1.0));
    }
    Ok(Json(reply))
}
