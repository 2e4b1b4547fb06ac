//! Every histogram covers the largest value that a request can cause, and keeps its bounds.

use locklab_locks::{
    fault::{FAULTS_MAX, PAUSE_MAX},
    metrics::Kind,
};
use locklab_shop::metrics::exporter;

/// The largest `wait` and `delay`, in seconds.
const WAIT: f64 = 60.0;
const DELAY: f64 = 60.0;
const PURCHASE: f64 = WAIT + DELAY + FAULTS_MAX as f64 * PAUSE_MAX.as_secs_f64();

/// Bounds that released versions export: queries may name them.
const SECONDS: &[f64] = &[
    0.00005, 0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0,
    2.5, 5.0, 10.0, 30.0, 60.0,
];
const RETRIES: &[f64] = &[0.0, 1.0, 2.0, 3.0, 5.0, 8.0, 13.0, 15.0, 21.0, 34.0, 55.0, 89.0];
const RATIOS: &[f64] = &[0.1, 0.25, 0.5, 0.75, 0.9, 1.0, 1.5, 2.0];

#[test]
fn every_histogram_covers_the_longest_request() {
    let mut too_short = Vec::new();
    for definition in exporter::definitions() {
        let (name, Kind::Histogram(bounds)) = (definition.name, definition.kind) else { continue };
        let (released, largest) = match name {
            "http_server_request_duration_seconds" => (&SECONDS[3..17], PURCHASE),
            "locklab_purchase_duration_seconds" => (&[][..], PURCHASE),
            "locklab_lock_wait_seconds"
            | "locklab_retry_policy_wait_seconds"
            | "locklab_lock_handoff_seconds"
            | "locklab_lock_hold_seconds" => (&SECONDS[1..], PURCHASE),
            // A wait that times out ends just after its limit.
            "locklab_backend_request_duration_seconds" => (&SECONDS[..14], WAIT + 1.0),
            "locklab_pool_wait_seconds" => (&SECONDS[1..], WAIT + 1.0),
            // These have no limit. At the default `wait`, their size no longer matters.
            "locklab_scheduler_wait_seconds"
            | "locklab_event_loop_lag_seconds"
            | "locklab_lock_hold_lag_seconds" => (&[][..], 10.0),
            "locklab_lock_acquisition_retries" => (RETRIES, 1_000.0),
            // The shortest ttl is 1 ms.
            "locklab_lock_hold_ttl_ratio" => (RATIOS, PURCHASE * 1_000.0),
            _ => panic!("add the largest value of {name} to this test"),
        };
        assert!(bounds.is_sorted_by(|one, next| one < next), "{name}");
        assert!(released.iter().all(|bound| bounds.contains(bound)), "{name} has lost a bound");
        if bounds[bounds.len() - 1] < largest {
            too_short.push(name);
        }
    }
    assert!(too_short.is_empty(), "{too_short:#?}");
}

/// An estimate and the real value are in the same bucket.
#[test]
fn latency_estimates_are_within_a_quarter() {
    for (name, from, until) in [
        ("locklab_purchase_duration_seconds", 0.0001, WAIT + DELAY),
        ("locklab_lock_wait_seconds", 0.01, 15.0),
        ("locklab_retry_policy_wait_seconds", 0.01, 15.0),
        ("locklab_lock_hold_seconds", 0.01, 15.0),
    ] {
        let kind = exporter::definitions().find(|it| it.name == name).unwrap().kind;
        let Kind::Histogram(bounds) = kind else { panic!("{name}") };
        assert!(bounds[0] <= from, "{name}");
        for &[lower, upper] in bounds.array_windows() {
            let is_promised = upper > from && lower < until;
            assert!(!is_promised || upper / lower < 1.2501, "{name}: {lower} to {upper}");
        }
    }
}
