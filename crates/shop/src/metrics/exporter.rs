//! The Prometheus exporter: renders metrics in the text exposition format.

use std::sync::Arc;

use metrics::{Counter, Gauge, Histogram, Key, KeyName, Metadata, Recorder, SharedString, Unit};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusRecorder};

use super::{definitions as def, runtime};
use locklab_locks::{
    clients::{
        metrics::{BACKEND_REQUEST_DURATION, BackendKind, BackendMetrics},
        redlock,
    },
    fault, lease,
    metrics::{Definition, Kind, Registry},
};
use locklab_proc::revision;

/// All metrics: those of the server, and those of the locks that it uses.
pub fn definitions() -> impl Iterator<Item = &'static Definition> {
    let lists = [
        def::DEFINITIONS,
        lease::metrics::DEFINITIONS,
        locklab_locks::clients::metrics::DEFINITIONS,
        redlock::DEFINITIONS,
        fault::DEFINITIONS,
    ];
    lists.into_iter().flatten().copied()
}

/// The histograms that have many series, and that no live page shows.
const DETAILS: [&Definition; 2] = [&BACKEND_REQUEST_DURATION, &def::RETRY_POLICY_WAIT];

/// The metrics of one server, with their buckets and help texts.
pub struct Exporter {
    recorder: Arc<SplitRecorder>,
}

impl Default for Exporter {
    fn default() -> Self {
        let recorder = Arc::new(SplitRecorder { overview: recorder(), details: recorder() });
        let build = [("version", env!("CARGO_PKG_VERSION")), ("revision", revision::get())];
        def::BUILD_INFO.gauge(&*recorder, &build).set(1.0);
        Self { recorder }
    }
}

impl Exporter {
    /// The registry in which series are registered.
    #[must_use]
    pub fn registry(&self) -> &Registry {
        &*self.recorder
    }

    /// The registry in which series are registered, for tasks that register more of them later.
    #[must_use]
    pub fn shared_registry(&self) -> Arc<Registry> {
        Arc::clone(&self.recorder) as _
    }

    /// The metrics for the client of a server. `name` becomes the value of a label, so it must come
    /// from a fixed list.
    #[must_use]
    pub fn backend(&self, kind: BackendKind, name: &'static str) -> Arc<BackendMetrics> {
        Arc::new(BackendMetrics::new(&self.shared_registry(), kind, name))
    }

    /// All metrics as text. After many samples this takes milliseconds, so it should not run where
    /// requests are served.
    #[must_use]
    pub fn render(&self) -> String {
        self.render_overview() + &self.recorder.details.handle().render() + &runtime::render()
    }

    /// The metrics that the live pages read every second.
    #[must_use]
    pub fn render_overview(&self) -> String {
        // The counters of the `metrics` crate are integers, so those of seconds are kept in gauges.
        self.recorder.overview.handle().render().replace("_total gauge\n", "_total counter\n")
    }

    /// Sorts recorded samples into their buckets. Otherwise they would use more and more memory
    /// until the next scrape.
    pub fn upkeep(&self) {
        self.recorder.overview.handle().run_upkeep();
        self.recorder.details.handle().run_upkeep();
    }
}

/// Keeps [`DETAILS`] in a recorder of their own, so that the rest can be rendered without them.
struct SplitRecorder {
    overview: PrometheusRecorder,
    details: PrometheusRecorder,
}

impl Recorder for SplitRecorder {
    fn describe_counter(&self, name: KeyName, unit: Option<Unit>, help: SharedString) {
        self.overview.describe_counter(name, unit, help);
    }

    fn describe_gauge(&self, name: KeyName, unit: Option<Unit>, help: SharedString) {
        self.overview.describe_gauge(name, unit, help);
    }

    fn describe_histogram(&self, name: KeyName, unit: Option<Unit>, help: SharedString) {
        self.overview.describe_histogram(name, unit, help);
    }

    fn register_counter(&self, key: &Key, metadata: &Metadata<'_>) -> Counter {
        self.overview.register_counter(key, metadata)
    }

    fn register_gauge(&self, key: &Key, metadata: &Metadata<'_>) -> Gauge {
        self.overview.register_gauge(key, metadata)
    }

    fn register_histogram(&self, key: &Key, metadata: &Metadata<'_>) -> Histogram {
        let is_detail = DETAILS.iter().any(|detail| detail.name == key.name());
        if is_detail { &self.details } else { &self.overview }.register_histogram(key, metadata)
    }
}

fn recorder() -> PrometheusRecorder {
    let with_buckets = definitions().fold(PrometheusBuilder::new(), |builder, definition| {
        let Kind::Histogram(bounds) = definition.kind else {
            return builder;
        };
        #[expect(clippy::expect_used, reason = "fails for no bounds only, and all are constants")]
        builder
            .set_buckets_for_metric(Matcher::Full(definition.name.to_owned()), bounds)
            .expect("a histogram has bounds")
    });
    let recorder = with_buckets.build_recorder();
    for definition in definitions() {
        let name = definition.name.into();
        let help = definition.help.into();
        match definition.kind {
            Kind::Counter => recorder.describe_counter(name, None, help),
            Kind::Gauge => recorder.describe_gauge(name, None, help),
            Kind::Histogram(_) => recorder.describe_histogram(name, None, help),
        }
    }
    recorder
}
