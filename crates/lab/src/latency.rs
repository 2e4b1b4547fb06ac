//! The latency that `--latency` and spikes add between Locklab and its backends.
//!
//! Only the process that was given the flag runs relays. Its children connect through them, and
//! keep a copy of the values for their metrics and error messages.

mod publisher;
mod relay;
mod urls;

use std::{io, sync::Arc};

use strum::VariantArray;
use tokio::{
    sync::watch,
    time::{self, Duration, Instant},
};

pub(crate) use self::publisher::Publisher;
use self::relay::{Relays, Upstream};
use crate::error::LabError;
use locklab_cli::{Config, Embed, LatencyFlag};
use locklab_embedded::EmbeddedError;
use locklab_shop::strategy::server::Backend;

/// The latency of a backend that has relays.
#[derive(Debug, Clone, Copy)]
pub struct BackendLatency {
    pub backend: Backend,
    /// The value of `--latency`.
    pub baseline: Duration,
    /// The baseline, or the latency of a spike.
    pub current: Duration,
    pub last_spike: Option<Spike>,
}

#[derive(Debug, Clone, Copy)]
pub struct Spike {
    pub latency: Duration,
    pub ends_at: Instant,
}

/// The relays of a lab, and their latencies. Dropping it closes their connections.
pub struct AddedLatency {
    flag: LatencyFlag,
    values: watch::Sender<Vec<BackendLatency>>,
    /// `None` without the flag, and in a child process.
    relays: Option<Relays>,
}

/// Checks that every backend to which `--latency` applies can have a relay.
///
/// # Errors
/// The message names the backend, the cause and a fix.
pub fn check(config: &Config) -> Result<(), String> {
    for &backend in Backend::VARIANTS.iter().filter(|it| config.latency.of(**it).is_some()) {
        match config.urls(backend) {
            Some(urls) => urls::check(backend, &urls)?,
            None if backend == Backend::Redis
                && matches!(config.embedded_redis(), Some(Embed::Sentinel | Embed::Cluster)) =>
            {
                return Err(urls::rejection(backend, urls::REDIRECTS));
            }
            None => {}
        }
    }
    Ok(())
}

impl AddedLatency {
    pub(crate) fn start(config: &Config) -> Result<Arc<Self>, LabError> {
        let values = watch::Sender::new(Vec::new());
        let has_relays = !config.latency.is_empty() && !config.is_child();
        let relays = has_relays.then(|| Relays::start(values.subscribe()));
        let relays = relays.transpose().map_err(start_error)?;
        Ok(Arc::new(Self { flag: config.latency.clone(), values, relays }))
    }

    pub(crate) fn applies_to(&self, backend: Backend) -> bool {
        self.flag.of(backend).is_some()
    }

    /// The URLs to connect to: those of new relays, if the flag applies to this backend.
    pub(crate) fn redirect(&self, backend: Backend, urls: &str) -> Result<String, LabError> {
        let Some(baseline) = self.flag.of(backend) else { return Ok(urls.to_owned()) };
        self.values.send_modify(|values| {
            values.push(BackendLatency { backend, baseline, current: baseline, last_spike: None });
            values.sort_by_key(|it| it.backend as usize);
        });
        let Some(relays) = &self.relays else { return Ok(urls.to_owned()) };
        urls::redirect(backend, urls, |server| relays.listen(backend, server)).map_err(start_error)
    }

    /// The backends that have relays.
    #[must_use]
    pub fn values(&self) -> Vec<BackendLatency> {
        self.values.borrow().clone()
    }

    /// Notifies of every change of [`Self::values`].
    #[must_use]
    pub fn subscribe(&self) -> watch::Receiver<Vec<BackendLatency>> {
        self.values.subscribe()
    }

    /// Notifies when a relay fails to reach its server, or reaches it again.
    fn upstreams(&self) -> watch::Receiver<Vec<Upstream>> {
        self.relays.as_ref().map_or_else(|| watch::channel(Vec::new()).1, Relays::upstreams)
    }

    /// Sets the latency of these backends for `duration`. It replaces an earlier spike. A duration
    /// of 0 starts none, and only ends the earlier one.
    pub fn spike(&self, latencies: &LatencyFlag, duration: Duration) {
        let ends_at = Instant::now() + duration;
        self.update(latencies, |value, latency| {
            if !duration.is_zero() {
                value.last_spike = Some(Spike { latency, ends_at });
                value.current = latency;
            } else if let Some(spike) = &mut value.last_spike {
                spike.ends_at = spike.ends_at.min(ends_at);
                value.current = value.baseline;
            }
        });
    }

    /// Copies the current values of the parent process.
    pub fn follow(&self, latencies: &LatencyFlag) {
        self.update(latencies, |value, latency| value.current = latency);
    }

    fn update(&self, latencies: &LatencyFlag, apply: impl Fn(&mut BackendLatency, Duration)) {
        self.values.send_modify(|values| {
            for value in values {
                if let Some(latency) = latencies.of(value.backend) {
                    apply(value, latency);
                }
            }
        });
    }

    /// Ends each spike on time. Runs until the future is dropped.
    pub(crate) async fn end_spikes(self: Arc<Self>) {
        let end = |value: &BackendLatency| {
            value.last_spike.filter(|_| value.current != value.baseline).map(|it| it.ends_at)
        };
        let mut values = self.subscribe();
        loop {
            let next = values.borrow_and_update().iter().filter_map(end).min();
            let Some(next) = next else {
                values.changed().await.ok();
                continue;
            };
            if time::timeout_at(next, values.changed()).await.is_err() {
                self.values.send_modify(|values| {
                    let ended = values.iter_mut().filter(|it| end(it).is_some_and(|at| at <= next));
                    ended.for_each(|value| value.current = value.baseline);
                });
            }
        }
    }
}

/// [`LabError`] is closed, and this is its only variant with a free cause.
fn start_error(source: io::Error) -> LabError {
    EmbeddedError::Start { program: "the relay of --latency", source }.into()
}
