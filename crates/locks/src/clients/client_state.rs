//! State shared by a backend client and its supervisor: the circuit breaker, metrics, the health
//! status and the probe schedule.

use std::{
    mem,
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
};

use tokio::{
    sync::{Notify, watch},
    time::{self, Duration, Instant},
};

use crate::{
    clients::{
        circuit::Circuit,
        metrics::{BackendMetrics, ErrorKind as Kind},
        status::ServerStatus,
    },
    error::{BackendError, Cause},
    random::RandomSource,
};

/// Health probe interval while the backend is reachable.
const PROBE_INTERVAL: Duration = Duration::from_secs(1);
/// Reconnect interval while the backend is down.
pub(super) const RECONNECT_INTERVAL: Duration = Duration::from_millis(100);
/// Initial backoff after the backend denies access. Doubles with each denial.
const DENIED_BACKOFF: Duration = Duration::from_secs(1);
pub(super) const DENIED_BACKOFF_MAX: Duration = Duration::from_secs(30);
/// Maximum backoff after a denial while callers are trying to send commands.
const DENIED_BACKOFF_ON_DEMAND: Duration = Duration::from_secs(5);

/// How long a backend counts as full after it reports so.
#[cfg(feature = "sql")]
const DISK_FULL_TTL: Duration = Duration::from_secs(5);

/// What a client and its supervisor share.
pub(super) struct ClientState {
    pub(super) circuit: Circuit,
    pub(super) metrics: Arc<BackendMetrics>,
    /// Wakes the supervisor before its interval is over.
    pub(super) probe_trigger: Notify,
    /// The result of the last health probe.
    pub(super) status: watch::Sender<ServerStatus>,
    /// A known cause of timeouts and its fix, which errors end with.
    pub(super) timeout_hint: parking_lot::Mutex<Option<Arc<str>>>,
    /// When a probe last passed. Except for Redis, the reply to any command counts too.
    pub(super) replied_at: parking_lot::Mutex<Option<Instant>>,
    /// Consecutive access denials; 0 unless access is currently denied.
    consecutive_denials: AtomicU32,
    /// Whether the next probe must check permissions: at startup, and after a denial.
    #[cfg(any(feature = "etcd", feature = "redis", feature = "zookeeper"))]
    pub(super) needs_full_check: std::sync::atomic::AtomicBool,
    /// How long the latest probe waited for its ping.
    #[cfg(feature = "sql")]
    pub(super) round_trip: parking_lot::Mutex<Duration>,
    /// The last out-of-space error and its time. A probe cannot detect this, because reads still
    /// work.
    #[cfg(feature = "sql")]
    full: parking_lot::Mutex<Option<(Instant, Arc<str>)>>,
}

impl ClientState {
    pub(super) fn new(metrics: Arc<BackendMetrics>) -> Arc<Self> {
        let circuit = metrics.circuit();
        let status = watch::Sender::new(ServerStatus::Away("no response yet".into()));
        Arc::new(Self {
            circuit,
            metrics,
            probe_trigger: Notify::default(),
            status,
            timeout_hint: parking_lot::Mutex::default(),
            replied_at: parking_lot::Mutex::default(),
            consecutive_denials: AtomicU32::default(),
            #[cfg(any(feature = "etcd", feature = "redis", feature = "zookeeper"))]
            needs_full_check: true.into(),
            #[cfg(feature = "sql")]
            round_trip: parking_lot::Mutex::default(),
            #[cfg(feature = "sql")]
            full: parking_lot::Mutex::default(),
        })
    }

    pub(super) fn name(&self) -> &'static str {
        self.metrics.name
    }

    /// Whether a command may be sent.
    ///
    /// # Errors
    /// The circuit is open, so the command may not be sent.
    pub(super) fn check_circuit(&self) -> Result<(), BackendError> {
        if self.consecutive_denials.load(Ordering::Relaxed) > 0 {
            // Access may have been restored, so request a probe.
            self.probe_trigger.notify_one();
        }
        if self.circuit.lets_through() {
            return Ok(());
        }
        self.metrics.errors[Kind::CircuitOpen].increment(1);
        let why = self.status.borrow().reason().map(|why| format!(" ({why})"));
        let cause = format!("the circuit breaker is open{}", why.unwrap_or_default());
        Err(BackendError::Unavailable { backend: self.name(), cause: self.with_hint(cause) })
    }

    /// The hint, unless the backend's own reply has said what is wrong.
    pub(super) fn hint(&self) -> Option<Arc<str>> {
        let has_answered =
            matches!(*self.status.borrow(), ServerStatus::Unfit(_) | ServerStatus::Refusing(_));
        self.timeout_hint.lock().clone().filter(|_| !has_answered)
    }

    pub(super) fn with_hint(&self, cause: impl Into<Cause>) -> Cause {
        match self.hint() {
            Some(hint) => format!("{}. {hint}", cause.into()).into(),
            None => cause.into(),
        }
    }

    pub(super) fn reason(&self) -> Arc<str> {
        let status = self.status.borrow();
        status.reason().map_or_else(|| "connection timed out".into(), Arc::clone)
    }

    /// The error for a command that was not sent, or that the backend temporarily cannot execute.
    pub(super) fn unavailable(&self, cause: impl Into<Cause>) -> BackendError {
        self.metrics.errors[Kind::Unavailable].increment(1);
        BackendError::Unavailable { backend: self.name(), cause: self.with_hint(cause) }
    }

    /// The error for a command that the backend rejected.
    pub(super) fn refused(&self, cause: impl Into<Cause>) -> BackendError {
        self.metrics.errors[Kind::Refused].increment(1);
        BackendError::Refused { backend: self.name(), cause: cause.into() }
    }

    /// The error for a command whose reply was lost. Triggers an immediate probe.
    pub(super) fn unknown(&self, kind: Kind, cause: impl Into<Cause>) -> BackendError {
        self.probe_trigger.notify_one();
        self.metrics.errors[kind].increment(1);
        BackendError::Unknown { backend: self.name(), cause: self.with_hint(cause) }
    }

    /// Waits until the next probe is due. Returns false once every client is dropped.
    pub(super) async fn wait_for_next_probe(&self) -> bool {
        let (pause, min_delay) = match &*self.status.borrow() {
            ServerStatus::Fit | ServerStatus::Unfit(_) => (PROBE_INTERVAL, Duration::ZERO),
            ServerStatus::Away(_) => (RECONNECT_INTERVAL, Duration::ZERO),
            ServerStatus::Refusing(_) => {
                denied_backoff(self.consecutive_denials.load(Ordering::Relaxed))
            }
        };
        let on_demand = async {
            time::sleep(min_delay).await;
            self.probe_trigger.notified().await;
        };
        tokio::select! {
            biased;
            () = time::sleep(pause) => true,
            () = on_demand => true,
            () = self.status.closed() => false,
        }
    }

    /// Publishes a probe result, and logs it if the status changed.
    pub(super) fn publish_status(&self, new_status: ServerStatus) {
        let consecutive_denials = match &new_status {
            ServerStatus::Refusing(_) => {
                self.consecutive_denials.load(Ordering::Relaxed).saturating_add(1)
            }
            _ => 0,
        };
        self.consecutive_denials.store(consecutive_denials, Ordering::Relaxed);
        self.metrics.up.set(f64::from(u8::from(new_status.is_healthy())));
        if new_status.is_healthy() {
            *self.replied_at.lock() = Some(Instant::now());
        }
        let backend = self.name();
        let previous = self.status.send_replace(new_status.clone());
        match new_status {
            // A short outage may have opened the circuit, with no command since to close it.
            ServerStatus::Fit if previous.is_healthy() => self.circuit.close(),
            // The last client is gone, and a probe has outlived the server's shutdown.
            ServerStatus::Away(_) if self.status.is_closed() => {}
            _ if mem::discriminant(&previous) == mem::discriminant(&new_status) => {}
            ServerStatus::Fit => {
                self.circuit.close();
                tracing::info!(backend, "backend is up");
            }
            ServerStatus::Away(reason) => {
                let reason = self.with_hint(&*reason);
                tracing::warn!(backend, %reason, "backend is down");
            }
            ServerStatus::Unfit(reason) => {
                tracing::warn!(backend, %reason, "backend is reachable but unusable");
            }
            ServerStatus::Refusing(reason) => {
                tracing::warn!(backend, %reason, "backend denied access");
            }
        }
    }
}

/// The jittered exponential backoff after `refusals` denials, and a capped one that applies while
/// callers are trying to send commands. Jitter keeps processes from retrying in lockstep.
pub(super) fn denied_backoff(consecutive_denials: u32) -> (Duration, Duration) {
    let doubled = DENIED_BACKOFF * 2_u32.pow(consecutive_denials.saturating_sub(1).min(10));
    let jitter = 0.5 + RandomSource::default().draw::<f64>() / 2.0;
    let pause = doubled.min(DENIED_BACKOFF_MAX).mul_f64(jitter);
    (pause, pause.min(DENIED_BACKOFF_ON_DEMAND))
}

/// For all clients but that of Redis, which records its commands itself.
#[cfg(any(feature = "etcd", feature = "sql", feature = "zookeeper"))]
impl ClientState {
    /// Records a command in the metrics and the circuit breaker. A rejection or a conflict counts
    /// as a reply.
    pub(super) fn record<T>(
        &self,
        op: super::metrics::Op,
        started: Instant,
        result: Result<T, BackendError>,
    ) -> Result<T, BackendError> {
        self.metrics.request(op, started.elapsed(), result.is_ok());
        let has_replied = !result.as_ref().is_err_and(BackendError::is_outage);
        self.circuit.record(has_replied);
        if has_replied {
            *self.replied_at.lock() = Some(Instant::now());
        }
        result
    }
}

#[cfg(feature = "sql")]
impl ClientState {
    /// Records that the backend rejected a write because it is full, and its message.
    pub(super) fn record_out_of_space(&self, reason: Arc<str>) {
        *self.full.lock() = Some((Instant::now(), reason));
    }

    /// The status of a backend that serves reads: healthy, unless it recently reported being full.
    pub(super) fn status_when_reachable(&self) -> ServerStatus {
        match &*self.full.lock() {
            Some((at, reason)) if at.elapsed() < DISK_FULL_TTL => {
                ServerStatus::Unfit(Arc::clone(reason))
            }
            _ => ServerStatus::Fit,
        }
    }
}

#[cfg(any(feature = "sql", feature = "zookeeper"))]
impl ClientState {
    /// The error for a command that has no connection. Counts as a circuit breaker failure.
    pub(super) fn not_sent(&self, cause: impl Into<Cause>) -> BackendError {
        self.circuit.record(false);
        self.unavailable(cause)
    }

    /// Waits for a reply, at most for `timeout`, and records the outcome. `classify` maps the
    /// client library's errors.
    pub(super) async fn observe<T, E>(
        &self,
        op: super::metrics::Op,
        timeout: Duration,
        reply: impl Future<Output = Result<T, E>>,
        classify: impl FnOnce(E) -> Result<T, BackendError>,
    ) -> Result<T, BackendError> {
        let started = Instant::now();
        let result = match super::backend_timeout::backend_timeout(timeout, reply).await {
            Ok(reply) => reply.or_else(classify),
            Err(elapsed) => Err(self.unknown(Kind::Timeout, elapsed)),
        };
        self.record(op, started, result)
    }
}

#[cfg(all(test, feature = "sql"))]
mod tests {
    use super::*;
    use crate::clients::metrics::{BackendKind, Op};

    /// A backend that rejects a command, or has locked the row, is healthy: other commands may
    /// proceed.
    #[tokio::test(start_paused = true)]
    async fn only_outages_open_the_circuit() {
        let client_state =
            ClientState::new(BackendMetrics::noop(BackendKind::SqlStock, "postgres"));
        let fail = |error: fn(&'static str, Cause) -> BackendError| {
            for _ in 0..20 {
                let failed = Err::<(), _>(error("postgres", "why".into()));
                client_state.record(Op::Read, Instant::now(), failed).unwrap_err();
            }
            client_state.check_circuit().is_ok()
        };
        assert!(fail(|backend, cause| BackendError::Contended { backend, cause }));
        assert!(fail(|backend, cause| BackendError::Refused { backend, cause }));
        assert!(!fail(|backend, cause| BackendError::Unknown { backend, cause }));
    }
}
