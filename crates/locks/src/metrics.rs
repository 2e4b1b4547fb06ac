//! Metric definitions and series registration.
//!
//! Handles are created once, for every label value. That keeps lookups out of the hot path, and
//! starts every series at 0: an alert on `increase(…) > 0` never fires for a counter that first
//! appears at 1.

use std::{
    ptr,
    sync::{Arc, LazyLock},
};

use enum_map::{Enum, EnumMap};
use metrics::{Counter, Gauge, Histogram, Key, Label, Level, Metadata, NoopRecorder, Recorder};

/// The recorder that series are registered with: an exporter, or the no-op [`NOWHERE`].
pub type Registry = dyn Recorder + Send + Sync;

/// A no-op registry. Its series cost nothing, because no keys are built for them.
pub static NOWHERE: LazyLock<Arc<Registry>> = LazyLock::new(|| Arc::new(NoopRecorder));

/// A registry that records nothing: [`NOWHERE`].
#[must_use]
pub fn nowhere() -> Arc<Registry> {
    Arc::clone(&NOWHERE)
}

/// How a metric is recorded.
#[derive(Debug, Clone, Copy)]
#[doc(hidden)]
pub enum Kind {
    /// A number that only grows.
    Counter,
    /// A number that goes up and down.
    Gauge,
    /// Counts samples by their size. Holds the upper bounds of the buckets.
    Histogram(&'static [f64]),
}

/// The declaration of one metric.
#[derive(Debug)]
#[doc(hidden)]
pub struct Definition {
    /// The name of the metric, with its unit.
    pub name: &'static str,
    /// How the metric is recorded.
    pub kind: Kind,
    /// The HELP text of the metric.
    pub help: &'static str,
}

/// A label and its value.
#[doc(hidden)]
pub type Pair = (&'static str, &'static str);

const METADATA: Metadata<'static> =
    Metadata::new(module_path!(), Level::INFO, Some(module_path!()));

impl Definition {
    /// The key of a series. `None` for the no-op registry.
    fn key(&self, registry: &Registry, labels: &[Pair]) -> Option<Key> {
        let label = |&(name, value): &Pair| Label::from_static_parts(name, value);
        let key = || Key::from_parts(self.name, labels.iter().map(label).collect::<Vec<_>>());
        (!ptr::eq(registry, &**NOWHERE)).then(key)
    }

    /// A counter that starts at 0.
    pub fn counter(&self, registry: &Registry, labels: &[Pair]) -> Counter {
        let Some(key) = self.key(registry, labels) else { return Counter::noop() };
        let counter = registry.register_counter(&key, &METADATA);
        counter.increment(0);
        counter
    }

    /// A gauge that starts at 0.
    pub fn gauge(&self, registry: &Registry, labels: &[Pair]) -> Gauge {
        let Some(key) = self.key(registry, labels) else { return Gauge::noop() };
        let gauge = registry.register_gauge(&key, &METADATA);
        gauge.set(0.0);
        gauge
    }

    /// A histogram without samples.
    pub fn histogram(&self, registry: &Registry, labels: &[Pair]) -> Histogram {
        let Some(key) = self.key(registry, labels) else { return Histogram::noop() };
        registry.register_histogram(&key, &METADATA)
    }

    /// A histogram whose label values are known only at run time.
    pub fn histogram_labelled(&self, registry: &Registry, labels: Vec<Label>) -> Histogram {
        registry.register_histogram(&Key::from_parts(self.name, labels), &METADATA)
    }

    /// One counter for each value of the label `name`.
    pub fn counters<V: Enum + Into<&'static str>>(
        &self,
        registry: &Registry,
        labels: &[Pair],
        name: &'static str,
    ) -> EnumMap<V, Counter> {
        EnumMap::from_fn(|value: V| self.counter(registry, &with(labels, name, value)))
    }

    /// One gauge for each value of the label `name`.
    pub fn gauges<V: Enum + Into<&'static str>>(
        &self,
        registry: &Registry,
        labels: &[Pair],
        name: &'static str,
    ) -> EnumMap<V, Gauge> {
        EnumMap::from_fn(|value: V| self.gauge(registry, &with(labels, name, value)))
    }

    /// One histogram for each value of the label `name`.
    pub fn histograms<V: Enum + Into<&'static str>>(
        &self,
        registry: &Registry,
        labels: &[Pair],
        name: &'static str,
    ) -> EnumMap<V, Histogram> {
        EnumMap::from_fn(|value: V| self.histogram(registry, &with(labels, name, value)))
    }
}

fn with(labels: &[Pair], name: &'static str, value: impl Into<&'static str>) -> Vec<Pair> {
    [labels, &[(name, value.into())]].concat()
}

/// Raises a gauge by one until this guard is dropped, also if its task is cancelled or panics.
#[must_use = "dropping this decrements the gauge"]
#[doc(hidden)]
pub struct GaugeGuard(Gauge);

impl GaugeGuard {
    /// Raises the gauge by one.
    pub fn one(gauge: Gauge) -> Self {
        gauge.increment(1);
        Self(gauge)
    }
}

impl Drop for GaugeGuard {
    fn drop(&mut self) {
        self.0.decrement(1);
    }
}

/// Declares metrics: a constant for each, and `DEFINITIONS`, the list of them.
#[doc(hidden)]
#[macro_export]
macro_rules! definitions {
    ($($constant:ident: $name:literal, $kind:expr, $help:literal;)*) => {
        $(
            #[doc = $help]
            pub const $constant: $crate::metrics::Definition =
                $crate::metrics::Definition { name: $name, kind: $kind, help: $help };
        )*

        /// Every metric that is declared here.
        pub const DEFINITIONS: &[&$crate::metrics::Definition] = &[$(&$constant),*];
    };
}
