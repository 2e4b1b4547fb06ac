//! Metric definitions for purchases, client-side lock behaviour, the server and its process, one
//! constant each. Locks and backend clients define their own metrics, in `crates/locks`.

use locklab_locks::{definitions, measure::Kind};

/// Buckets for waits and holds, in seconds: from half the round trip of a command to beyond the
/// longest purchase (60 s of waiting, 60 s of work, and eight pauses of 60 s). The default ttl,
/// 5 s, is one of the bounds.
const LOCK_SECONDS: Kind = Kind::Histogram(&[
    0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5,
    5.0, 10.0, 12.5, 15.0, 20.0, 30.0, 45.0, 60.0, 75.0, 150.0, 300.0, 900.0,
]);

/// Buckets for requests, in seconds: from those that need no backend to beyond the longest
/// purchase.
const HTTP_SECONDS: Kind = Kind::Histogram(&[
    0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 12.5,
    15.0, 20.0, 30.0, 45.0, 60.0, 75.0, 150.0, 300.0, 900.0,
]);

/// Buckets for numbers of retries: Fibonacci numbers, and the default and the largest
/// `max_retries`.
const RETRIES: Kind = Kind::Histogram(&[
    0.0, 1.0, 2.0, 3.0, 5.0, 8.0, 13.0, 15.0, 21.0, 34.0, 55.0, 89.0, 144.0, 233.0, 377.0, 610.0,
    1000.0,
]);

/// Buckets for the age of a lease divided by its ttl. Above 1, the lease has expired; the bounds
/// below warn of that. The last covers the longest purchase under a ttl of 1 ms.
const RATIO: Kind = Kind::Histogram(&[
    0.1, 0.25, 0.5, 0.75, 0.9, 1.0, 1.5, 2.0, 5.0, 10.0, 30.0, 100.0, 1e3, 1e4, 1e5, 1e6,
]);

definitions! {
    HTTP_REQUEST_DURATION: "http_server_request_duration_seconds", HTTP_SECONDS,
        "Request latency, from request headers to response headers. Status 499: the client \
         disconnected first.";
    REQUESTS_IN_FLIGHT: "locklab_requests_in_flight", Kind::Gauge,
        "Purchases in progress, including those whose client has disconnected.";
    REQUESTS_SHED: "locklab_requests_shed_total", Kind::Counter,
        "Purchases rejected or cancelled by load shedding, by reason. forsaken: cancelled to free \
         capacity after its client disconnected.";
    PURCHASES: "locklab_purchases_total", Kind::Counter,
        "Completed purchases, by strategy and outcome. Excludes shed, cancelled and replayed \
         requests.";
    PURCHASE_RETRIES: "locklab_purchase_retries_total", Kind::Counter,
        "Retries of lock acquisition or, for lock-free strategies, of the sale.";
    PURCHASES_REPEATED: "locklab_purchases_repeated_total", Kind::Counter,
        "Responses replayed from an earlier purchase with the same Idempotency-Key.";
    UNITS_SOLD: "locklab_units_sold_total", Kind::Counter,
        "Units sold, as acknowledged by the store. A sale whose reply was lost appears only in the \
         ledger.";
    UNITS_OVERSOLD: "locklab_units_oversold_total", Kind::Counter,
        "Units oversold, by the strategy whose lost update caused it.";
    LOST_UPDATES: "locklab_lost_updates_total", Kind::Counter,
        "Units wrongly returned to stock because a write overwrote concurrent sales.";
    LOCK_ATTEMPTS: "locklab_lock_attempts_total", Kind::Counter,
        "Lock acquisition attempts, by outcome. unknown: the reply was lost.";
    LOCK_ACQUISITIONS: "locklab_lock_acquisitions_total", Kind::Counter,
        "Lock acquisitions, by the outcome of the last attempt. A cart counts once per lock.";
    LOCK_ACQUISITION_RETRIES: "locklab_lock_acquisition_retries", RETRIES,
        "Retries per lock acquisition, by retry policy.";
    LOCK_WAITERS: "locklab_lock_waiters", Kind::Gauge,
        "Requests currently waiting for a lock.";
    LOCK_WAIT: "locklab_lock_wait_seconds", LOCK_SECONDS,
        "Time until a request acquired the lock or gave up.";
    RETRY_POLICY_WAIT: "locklab_retry_policy_wait_seconds", LOCK_SECONDS,
        "Lock wait by retry policy, over all strategies.";
    LOCK_HANDOFF: "locklab_lock_handoff_seconds", LOCK_SECONDS,
        "Time from the start of a release until the next waiter on this instance holds the lock. \
         Recorded only if one was waiting.";
    LOCK_HOLD: "locklab_lock_hold_seconds", LOCK_SECONDS,
        "Lock hold time, including the release or handover.";
    LOCK_HOLD_TTL_RATIO: "locklab_lock_hold_ttl_ratio", RATIO,
        "Lease age at release, divided by its TTL. Above 1, the lease had expired. Excludes \
         renewed leases.";
    LOCK_TTL_VIOLATIONS: "locklab_lock_ttl_violations_total", Kind::Counter,
        "Purchases whose lease expired before release, by the stage that first detected it.";
    LOCK_RELEASES: "locklab_lock_releases_total", Kind::Counter,
        "Lease releases, by the lock service's reply.";
    LOCK_HAND_OVERS: "locklab_lock_hand_overs_total", Kind::Counter,
        "Leases handed over to the next waiter on this instance without a release.";
    LEASES_ENDED_BY_FORCE: "locklab_leases_ended_by_force_total", Kind::Counter,
        "Leases revoked on request while a purchase held them.";
    CRITICAL_SECTIONS: "locklab_critical_sections", Kind::Gauge,
        "Purchases currently in a critical section, from lock grant to end of write. A cart counts \
         once per product.";
    CRITICAL_SECTIONS_PEAK: "locklab_critical_sections_peak", Kind::Gauge,
        "Peak concurrent purchases in one product's critical section since the last scrape.";
    CRITICAL_SECTION_OVERLAPS: "locklab_critical_section_overlaps_total", Kind::Counter,
        "Purchases that entered a product's critical section while another on this instance was in \
         it.";
    FENCING_REJECTIONS: "locklab_fencing_rejections_total", Kind::Counter,
        "Stale holders that the store rejected because it had seen a newer fencing token.";
    QUEUE_WAITING: "locklab_queue_waiting", Kind::Gauge,
        "Requests on this instance waiting for a result from the `queue` strategy.";
    QUEUE_LEASES: "locklab_queue_leases_total", Kind::Counter,
        "Lease releases by queue consumers, by the lock service's reply.";
    QUEUE_ELECTIONS: "locklab_queue_elections_total", Kind::Counter,
        "Times this instance was elected consumer of a queue.";
    HISTORY_DROPPED: "locklab_history_dropped_records_total", Kind::Counter,
        "History records that may be lost: the buffer was full, or the store rejected their batch.";
    RESETS: "locklab_resets_total", Kind::Counter,
        "Product resets.";
    LAST_RESET_TIMESTAMP: "locklab_last_reset_timestamp_seconds", Kind::Gauge,
        "Unix time of the last product reset; 0 if there was none.";
    STRATEGY_INFO: "locklab_strategy_info", Kind::Gauge,
        "Always 1. The labels give the strategy's family, store and guarantee.";
    STRATEGY_AVAILABLE: "locklab_strategy_available", Kind::Gauge,
        "1 if the strategy is available, otherwise 0. /strategies shows the reason.";
    BUILD_INFO: "locklab_build_info", Kind::Gauge,
        "Always 1. The labels give the build's version and revision.";
    PROCESS_CPU_SECONDS: "process_cpu_seconds_total", Kind::Counter,
        "Total user and system CPU time, in seconds.";
    PROCESS_RESIDENT_MEMORY: "process_resident_memory_bytes", Kind::Gauge,
        "Resident memory size, in bytes.";
    PROCESS_VIRTUAL_MEMORY: "process_virtual_memory_bytes", Kind::Gauge,
        "Virtual memory size, in bytes.";
    PROCESS_OPEN_FDS: "process_open_fds", Kind::Gauge,
        "Open file descriptors. Each connection uses one.";
    PROCESS_MAX_FDS: "process_max_fds", Kind::Gauge,
        "Limit on open file descriptors.";
    PROCESS_THREADS: "process_threads", Kind::Gauge,
        "Operating system threads in this process.";
    PROCESS_START_TIME: "process_start_time_seconds", Kind::Gauge,
        "Process start time, as Unix time in seconds.";
    TOKIO_WORKERS: "tokio_workers", Kind::Gauge,
        "Worker threads of the Tokio runtime.";
    TOKIO_WORKER_BUSY: "tokio_worker_busy_seconds_total", Kind::Counter,
        "Total busy time of all worker threads, in seconds.";
    TOKIO_WORKER_PARKS: "tokio_worker_parks_total", Kind::Counter,
        "Times a worker thread parked because it was idle.";
    TOKIO_ALIVE_TASKS: "tokio_alive_tasks", Kind::Gauge,
        "Tasks that were spawned and have not finished.";
    TOKIO_GLOBAL_QUEUE_DEPTH: "tokio_global_queue_depth", Kind::Gauge,
        "Runnable tasks waiting in the runtime's global queue.";
}
