//! Backend client metrics: request latency, errors, circuit breaker, connection pool and
//! replication.

use std::sync::{Arc, OnceLock};

use enum_map::{Enum, EnumMap};
use metrics::{Counter, Gauge, Histogram};
use parking_lot::Mutex;
use strum::IntoStaticStr;
use tokio::time::{Duration, Instant};

use crate::{
    clients::circuit::{self, Circuit},
    definitions,
    metrics::{Kind, Registry, nowhere},
};

/// A command on loopback takes 70 µs. One of the bounds is the default timeout of 500 ms. A
/// statement that waits for a lock in a database can take just over 60 s.
const BACKEND_SECONDS: Kind = Kind::Histogram(&[
    0.00005, 0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0,
    2.5, 10.0, 75.0,
]);

/// Under row locks, requests wait for a pooled connection as long as for any lock.
const POOL_SECONDS: Kind = Kind::Histogram(&[
    0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5,
    5.0, 10.0, 12.5, 15.0, 20.0, 30.0, 45.0, 60.0, 75.0,
]);

definitions! {
    BACKEND_REQUEST_DURATION: "locklab_backend_request_duration_seconds", BACKEND_SECONDS,
        "Measures how long each request to a backend takes, including the wait for a connection.";
    BACKEND_UP: "locklab_backend_up", Kind::Gauge,
        "The value is 1 if the backend passed its last health check, and 0 otherwise.";
    BACKEND_ERRORS: "locklab_backend_errors_total", Kind::Counter,
        "Counts failed requests to a backend, by the kind of error.";
    BACKEND_EVICTED_KEYS: "locklab_backend_evicted_keys_total", Kind::Counter,
        "Counts keys that the backend evicted to free memory. An evicted key may have been a lock.";
    BACKEND_FULLNESS: "locklab_backend_fullness_ratio", Kind::Gauge,
        "Shows how full the backend is, as a fraction of its memory limit or storage quota. The \
         value is 0 if Locklab does not know the limit.";
    CIRCUIT_STATE: "locklab_circuit_state", Kind::Gauge,
        "Shows the state of each backend's circuit breaker. The value is 1 for the current state, \
         and 0 for the other states.";
    CIRCUIT_TRANSITIONS: "locklab_circuit_transitions_total", Kind::Counter,
        "Counts how often a circuit breaker changed state. The label named `to` gives the new \
         state.";
    POOL_CONNECTIONS: "locklab_pool_connections", Kind::Gauge,
        "Shows how many connections in a pool are idle, and how many are in use.";
    POOL_WAIT: "locklab_pool_wait_seconds", POOL_SECONDS,
        "Measures how long a request waited for a connection from a pool. Transactions and SQL \
         statements use a pool. Other Redis commands use a pool only in the pooled mode.";
    POOL_TIMEOUTS: "locklab_pool_timeouts_total", Kind::Counter,
        "Counts requests that timed out while waiting for a connection from a pool.";
    REDIS_REPLICAS: "locklab_redis_replicas", Kind::Gauge,
        "Shows how many replicas are connected to the Redis primary.";
    REDIS_REPLICAS_BEHIND: "locklab_redis_replicas_behind_bytes", Kind::Gauge,
        "Shows how many bytes the slowest replica lags behind the primary. A failover may lose \
         that data.";
    REDIS_REPLICAS_ACKED: "locklab_redis_replicas_acked", Kind::Gauge,
        "Shows how many replicas acknowledged Locklab's latest Redis WAIT command. The value is 0 \
         if Locklab has never waited for replicas.";
    REDIS_ACK_SHORTFALLS: "locklab_redis_ack_shortfalls_total", Kind::Counter,
        "Counts writes that too few replicas acknowledged before the timeout. Locklab did not \
         report these writes as successful.";
    REDIS_FAILOVERS: "locklab_redis_failovers_total", Kind::Counter,
        "Counts the Redis failovers that Locklab detected. In a failover, a replica replaces the \
         primary.";
    REDIS_FAILOVER_DURATION: "locklab_redis_failover_seconds", Kind::Gauge,
        "Shows how long Redis had no usable primary during the last failover. The value is 0 if \
         there has been no failover.";
}

/// What a command was for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[expect(missing_docs, reason = "the names say it")]
pub enum Op {
    Acquire,
    Renew,
    Release,
    Clear,
    TimeLeft,
    Waiters,
    Generation,
    RaiseBar,
    Read,
    Write,
    Take,
    Tally,
    Reset,
    Answer,
    Record,
    Enqueue,
    Next,
    Vote,
    LeaseGrant,
    LeaseRevoke,
    Begin,
    LockRow,
    Commit,
    Rollback,
    Session,
    Replicate,
    Time,
    Info,
    #[doc(alias = "Inspect")]
    Look,
}

/// The kind of backend, which determines the operations that its client performs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BackendKind {
    /// A Redis that holds locks, and may hold stock.
    Redis,
    /// A node of Redlock.
    RedlockNode,
    /// An etcd cluster.
    Etcd,
    /// A ZooKeeper ensemble.
    ZooKeeper,
    /// The pool of connections to a database that holds stock.
    SqlStock,
    /// The pool of connections to a database whose sessions hold locks.
    SqlLocks,
}

impl BackendKind {
    /// The operations that such a client performs. Their series exist from the start, at 0.
    fn ops(self) -> &'static [Op] {
        use Op::*;
        match self {
            Self::Redis => &[
                Acquire, Renew, Release, Clear, TimeLeft, Waiters, Generation, RaiseBar, Read,
                Write, Take, Tally, Reset, Answer, Record, Enqueue, Next, Replicate, Time, Info,
                Look,
            ],
            Self::RedlockNode => {
                &[Acquire, Renew, Release, Clear, TimeLeft, Waiters, Vote, Info, Look]
            }
            Self::Etcd => &[Acquire, Renew, Release, Clear, Enqueue, LeaseGrant, LeaseRevoke, Look],
            Self::ZooKeeper => &[Acquire, Renew, Release, Clear, Enqueue, Look],
            Self::SqlStock => &[
                Begin, LockRow, Commit, Rollback, Generation, RaiseBar, Read, Write, Take, Tally,
                Reset, Answer, Record, Time,
            ],
            Self::SqlLocks => &[Acquire, Renew, Release, Clear, Enqueue, Session, Look],
        }
    }
}

/// Why a command failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[expect(missing_docs, reason = "the names say it")]
pub enum ErrorKind {
    Unavailable,
    Timeout,
    Io,
    Refused,
    CircuitOpen,
}

/// The metrics of one server's client.
pub struct BackendMetrics {
    /// The name of the server in errors and metrics.
    pub name: &'static str,
    registry: Arc<Registry>,
    /// The durations of answered and of failed commands. If an operation is not one of its
    /// [`BackendKind`], its series exist from their first use on.
    requests: EnumMap<Op, OnceLock<[Histogram; 2]>>,
    /// 1 if the last health probe passed.
    pub up: Gauge,
    /// Commands that have failed.
    pub errors: EnumMap<ErrorKind, Counter>,
    evicted: Counter,
    /// The server's eviction count at the last probe.
    last_evicted: Mutex<Option<u64>>,
    /// Registered only for Redis and etcd: other servers do not say how full they are.
    fullness: Gauge,
    full: Mutex<Option<f64>>,
    /// Replication metrics; only for [`BackendKind::Redis`].
    pub replication: Option<Arc<ReplicationMetrics>>,
    circuit_state: EnumMap<circuit::State, Gauge>,
    circuit_transitions: EnumMap<circuit::State, Counter>,
    pool_used: Gauge,
    pool_idle: Gauge,
    /// How long callers have waited for a pooled connection, whether or not they got one.
    pub pool_wait: Histogram,
    /// Callers who got no pooled connection in time.
    pub pool_timeouts: Counter,
}

impl BackendMetrics {
    /// Registers all series of a server's client, which start at 0. `name` becomes a label value.
    #[must_use]
    pub fn new(registry: &Arc<Registry>, kind: BackendKind, name: &'static str) -> Self {
        Self::register(registry, &**registry, kind, name)
    }

    /// Metrics that are not recorded.
    #[must_use]
    pub fn noop(kind: BackendKind, name: &'static str) -> Arc<Self> {
        Arc::new(Self::new(&nowhere(), kind, name))
    }

    /// The metrics for the client of one node of the cluster that these are about. Both count in
    /// the same series. A series that shows one value is left to the client of the cluster.
    #[cfg(feature = "redis")]
    pub(super) fn of_node(&self) -> Arc<Self> {
        let node =
            Self::register(&self.registry, &metrics::NoopRecorder, BackendKind::Redis, self.name);
        Arc::new(Self { replication: self.replication.clone(), ..node })
    }

    /// `gauges` is where those series are registered that show one value.
    fn register(
        registry: &Arc<Registry>,
        gauges: &Registry,
        kind: BackendKind,
        name: &'static str,
    ) -> Self {
        let series = &**registry;
        let backend = [("backend", name)];
        let pool = |state| POOL_CONNECTIONS.gauge(gauges, &[("backend", name), ("state", state)]);
        let metrics = Self {
            name,
            registry: Arc::clone(registry),
            requests: EnumMap::default(),
            up: BACKEND_UP.gauge(gauges, &backend),
            errors: BACKEND_ERRORS.counters(series, &backend, "kind"),
            evicted: BACKEND_EVICTED_KEYS.counter(series, &backend),
            last_evicted: Mutex::default(),
            fullness: match kind {
                BackendKind::Redis | BackendKind::RedlockNode | BackendKind::Etcd => {
                    BACKEND_FULLNESS.gauge(gauges, &backend)
                }
                _ => Gauge::noop(),
            },
            full: Mutex::default(),
            replication: (kind == BackendKind::Redis)
                .then(|| Arc::new(ReplicationMetrics::new(gauges))),
            circuit_state: CIRCUIT_STATE.gauges(gauges, &backend, "state"),
            circuit_transitions: CIRCUIT_TRANSITIONS.counters(series, &backend, "to"),
            pool_used: pool("used"),
            pool_idle: pool("idle"),
            pool_wait: POOL_WAIT.histogram(series, &backend),
            pool_timeouts: POOL_TIMEOUTS.counter(series, &backend),
        };
        for &op in kind.ops() {
            metrics.requests[op].get_or_init(|| metrics.series(op));
        }
        metrics.set_circuit_gauge(circuit::State::Closed);
        metrics
    }

    fn series(&self, op: Op) -> [Histogram; 2] {
        ["ok", "error"].map(|outcome| {
            let labels = [("backend", self.name), ("op", op.into()), ("outcome", outcome)];
            BACKEND_REQUEST_DURATION.histogram(&*self.registry, &labels)
        })
    }

    pub(super) fn circuit(self: &Arc<Self>) -> Circuit {
        let metrics = Arc::clone(self);
        Circuit::new(move |state| {
            metrics.circuit_transitions[state].increment(1);
            metrics.set_circuit_gauge(state);
        })
    }

    fn set_circuit_gauge(&self, state: circuit::State) {
        for (of, gauge) in &self.circuit_state {
            gauge.set(f64::from(u8::from(of == state)));
        }
    }

    /// Records a command that was answered or failed, and how long it took.
    pub fn request(&self, op: Op, latency: Duration, ok: bool) {
        let [answered, failed] = self.requests[op].get_or_init(|| self.series(op));
        if ok { answered } else { failed }.record(latency);
    }

    /// Records how many keys the backend has evicted since it was started.
    pub fn evicted(&self, total: u64) {
        // Evictions before the first probe are not counted.
        let previous = self.last_evicted.lock().replace(total).unwrap_or(total);
        // A lower number means that the backend was started again.
        self.evicted.increment(total.checked_sub(previous).unwrap_or(total));
    }

    /// Records how full the backend is, from 0 to 1; `None` if there is no known limit.
    pub fn full(&self, full: Option<f64>) {
        *self.full.lock() = full;
        self.fullness.set(full.unwrap_or_default());
    }

    pub(super) fn fullness(&self) -> Option<f64> {
        *self.full.lock()
    }

    /// Records how many pooled connections are in use, and how many are idle.
    pub fn pool_connections(&self, used: u32, idle: u32) {
        self.pool_used.set(used);
        self.pool_idle.set(idle);
    }
}

/// The replication state that a Redis primary reports.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Replication {
    /// Its replication id, shared with its replicas.
    pub id: String,
    /// The replication id of the previous primary; zeros if there was none.
    pub before: String,
    /// How many replicas follow it.
    pub replicas: u32,
    /// The largest replica lag, in bytes.
    pub behind: u64,
}

/// The metrics of one Redis and its replicas.
pub struct ReplicationMetrics {
    replicas: Gauge,
    behind: Gauge,
    acked: Gauge,
    shortfalls: Counter,
    failovers: Counter,
    duration: Gauge,
    /// The replication id of the last healthy primary, and when it was seen.
    last_primary: Mutex<Option<(String, Instant)>>,
}

impl ReplicationMetrics {
    /// Registers all series, which start at 0.
    #[must_use]
    pub fn new(registry: &Registry) -> Self {
        Self {
            replicas: REDIS_REPLICAS.gauge(registry, &[]),
            behind: REDIS_REPLICAS_BEHIND.gauge(registry, &[]),
            acked: REDIS_REPLICAS_ACKED.gauge(registry, &[]),
            shortfalls: REDIS_ACK_SHORTFALLS.counter(registry, &[]),
            failovers: REDIS_FAILOVERS.counter(registry, &[]),
            duration: REDIS_FAILOVER_DURATION.gauge(registry, &[]),
            last_primary: Mutex::default(),
        }
    }

    /// Records how many replicas have confirmed a write, and how many had to.
    pub fn acked(&self, replicas: u32, required: u32) {
        self.acked.set(replicas);
        self.shortfalls.increment(u64::from(replicas < required));
    }

    /// Records the replication state of a healthy primary, and counts failovers.
    pub fn found(&self, now: &Replication) {
        self.replicas.set(now.replicas);
        self.behind.set(now.behind as f64);
        // Another id alone is that of a server which was started again, with nothing in its memory.
        if let Some((id, seen_at)) =
            self.last_primary.lock().replace((now.id.clone(), Instant::now()))
            && id != now.id
            && id == now.before
        {
            self.failovers.increment(1);
            self.duration.set(seen_at.elapsed().as_secs_f64());
        }
    }
}
