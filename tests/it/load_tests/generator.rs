//! The load generator of the open model: its schedule, its limit on purchases in flight, and its
//! verdict on itself.

use std::{fs, time::Duration};

use nix::{
    sys::signal::{Signal, kill},
    unistd::Pid,
};
use serde_json::{Value, json};
use tokio::time;

use super::stub_servers::{Purchase, Stub};
use crate::support::{
    cpu_budget::{Share, reserve},
    k6::{Run, Running, answer, interrupt, k6, oversold},
    locklab_server::Server,
    polling::until,
    repository::ROOT,
};

/// The times at which the clients of these stages were due, in seconds. A busy machine does not
/// change them.
async fn due_times(stages: Value, arguments: &[&str]) -> Vec<f64> {
    let script = format!(
        "import {{ Arrivals }} from '{ROOT}/load-tests/lib/arrivals.js';
         import {{ Schedule }} from '{ROOT}/load-tests/lib/schedule.js';
         const arrivals = new Arrivals(new Schedule({stages}), 60);
         export const options = {{ scenarios: {{ arrivals: arrivals.scenario }} }};
         export default () => arrivals.run(async ({{ timeS }}) => console.log(`<${{timeS}}>`));"
    );
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("due.js");
    fs::write(&path, script).unwrap();
    let run = k6("http://127.0.0.1:1", path.to_str().unwrap(), arguments).await.assert_exit_code(0);
    let mut times: Vec<f64> = run.text.split(['<', '>']).filter_map(|it| it.parse().ok()).collect();
    times.sort_by(f64::total_cmp);
    times
}

fn mean_and_variance(values: &[f64]) -> (f64, f64) {
    let mean = values.iter().sum::<f64>() / values.len() as f64;
    (mean, values.iter().map(|it| (it - mean).powi(2)).sum::<f64>() / values.len() as f64)
}

fn count(times: &[f64], from: f64, to: f64) -> f64 {
    times.iter().filter(|it| (from..to).contains(*it)).count() as f64
}

/// Four streams together. The bounds are about six standard deviations wide.
#[tokio::test]
#[ignore = "slow"]
async fn arrivals_have_the_variance_of_a_poisson_process() {
    let _cpu = reserve(Share::Core).await;
    let times = due_times(json!([{"rate": 2000, "durationS": 2}]), &[]).await;
    assert!((3620..=4380).contains(&times.len()), "{}", times.len());
    let (mean, variance) =
        mean_and_variance(&Vec::from_iter(times.windows(2).map(|it| it[1] - it[0])));
    let of_gaps = variance / mean.powi(2);
    assert!((0.75..1.25).contains(&of_gaps), "{of_gaps}");
    let windows =
        (0..1000).map(|it| count(&times, f64::from(it) / 500.0, f64::from(it + 1) / 500.0));
    let (mean, variance) = mean_and_variance(&Vec::from_iter(windows));
    assert!((0.7..1.3).contains(&(variance / mean)), "{variance} of {mean}");
}

#[tokio::test]
#[ignore = "slow"]
async fn machines_share_the_even_arrivals_of_a_ramp() {
    let _cpu = reserve(Share::Core).await;
    let ramp = json!([
        {"rate": 0, "endRate": 1200, "durationS": 1},
        {"rate": 1200, "endRate": 600, "durationS": 1},
    ]);
    let whole = due_times(ramp.clone(), &["ARRIVALS=even"]).await;
    let halves = [0.0, 0.5, 1.0, 1.5].map(|from| count(&whole, from, from + 0.5));
    assert_eq!(halves, [150.0, 450.0, 525.0, 375.0]);
    for (segment, clients) in [("0:1/3", 500), ("1/3:1", 1000)] {
        let segment = format!("--execution-segment={segment}");
        let flags = ["ARRIVALS=even", &segment, "--execution-segment-sequence=0,1/3,1"];
        assert_eq!(due_times(ramp.clone(), &flags).await.len(), clients, "{segment}");
    }
}

/// A closed loop would stop after the first purchase of each VU.
#[tokio::test]
#[ignore = "slow"]
async fn a_stalled_server_does_not_slow_the_arrivals() {
    let _cpu = reserve(Share::Core).await;
    for (arrivals, least) in [("ARRIVALS=even", 200), ("ARRIVALS=poisson", 115)] {
        let stub = Stub::with_purchases(&answer(), |_| Purchase::Silent).await;
        let load = [arrivals, "RATE=100", "DURATION=2s", "PRODUCTS=1", "VUS=300"];
        let all_sent = until("all clients arrive", async || stub.purchases().len() >= least);
        let run = Running::start(&stub.url, "high-load-test.js", &load).reaches(all_sent).await;
        interrupt(&run);
        run.wait().await.assert_exit_code(105);
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn arrivals_above_vus_are_dropped_and_fail_the_run() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::with_purchases(&answer(), |_| Purchase::Slow(5000)).await;
    let load = ["ARRIVALS=even", "RATE=5", "DURATION=1s", "PRODUCTS=1", "VUS=2", "P99_MS=60000"];
    let run = k6(&stub.url, "high-load-test.js", &load).await;
    let run = run.assert_crossed_only(&["dropped_iterations"]);
    run.assert_verdict("FAIL: 3 dropped arrivals").assert_output("limit of 2 purchases in flight");
    assert_eq!(stub.purchases().len(), 2);
}

/// Stops k6 from its first purchase until all others are overdue. They then collide at the lock.
async fn stalled(url: &str, script: &str, has_begun: impl Future<Output = ()>) -> Run {
    let load =
        ["RATE=100", "SPIKE_RATE=101", "MAX_RATE=200", "DURATION=4s", "PRODUCTS=1", "TTL=60s"];
    let run =
        Running::start(url, script, &[&load[..], &["LATE_MS="]].concat()).reaches(has_begun).await;
    let pid = Pid::from_raw(run.child.id().unwrap().try_into().unwrap());
    kill(pid, Signal::SIGSTOP).unwrap();
    time::sleep(Duration::from_secs(4)).await;
    kill(pid, Signal::SIGCONT).unwrap();
    run.wait().await
}

#[tokio::test]
#[ignore = "slow"]
async fn a_late_generator_fails_the_run_and_blames_only_itself() {
    let _cpu = reserve(Share::Core).await;
    let run = async |script| {
        let server = Server::start(&[]);
        let sold = r#"locklab_purchases_total{lock="safe",outcome="sold"}"#;
        let sells = until("it sells", async || server.metric(sold).await > 0.0);
        let run = stalled(&server.url, script, sells).await.assert_crossed("late_arrivals");
        let run =
            run.assert_verdict("INCONCLUSIVE: k6 was late ").assert_output("Give k6 more CPU");
        assert_eq!(run.report["bottleneck"], "generator", "{}", run.text);
        assert_eq!(run.report["locklab_bound"], false, "{}", run.text);
        run.report
    };
    let (_, breakpoint, ..) = tokio::join!(
        run("high-load-test.js"),
        run("breakpoint-test.js"),
        run("spike-test.js"),
        run("soak-test.js")
    );
    assert_eq!((&breakpoint["broke"], &breakpoint["lock_bound"]), (&Value::Null, &json!(false)));

    let stub = Stub::start(&oversold()).await;
    let run = stalled(&stub.url, "high-load-test.js", stub.first_purchase()).await;
    run.assert_crossed("late_arrivals").assert_verdict("FAIL: 1 oversold");
}

/// A load balancer picks a server for each connection, and a light load would reuse one for good.
#[tokio::test]
#[ignore = "slow"]
async fn only_the_first_clients_get_a_connection_each() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&answer()).await;
    k6(&stub.url, "high-load-test.js", &["ARRIVALS=even", "RATE=30", "DURATION=1s", "PRODUCTS=1"])
        .await;
    let purchases = stub.requests().into_iter().filter(|it| it.path == "/purchase");
    let (closed, kept): (Vec<_>, Vec<_>) =
        purchases.partition(|it| it.headers.get("connection").is_some_and(|it| it == "close"));
    assert_eq!((closed.len(), kept.len()), (20, 10));
}

/// The server claims to have taken 1 ms.
#[tokio::test]
async fn latency_that_the_server_did_not_see_is_time_outside_it() {
    let _cpu = reserve(Share::Core).await;
    let mut response = answer();
    response["duration_ms"] = json!(1);
    let stub = Stub::with_purchases(&response, |_| Purchase::Slow(100)).await;
    let load = ["--vus=1", "--iterations=2", "PRODUCTS=1", "P99_MS=60000"];
    let run = k6(&stub.url, "high-load-test.js", &load).await.assert_output("Outside the server");
    let outside = run.report["time_outside_server_ms"]["avg"].as_f64().unwrap();
    let latency = run.report["metrics"]["purchase_latency"]["values"]["avg"].as_f64().unwrap();
    assert!((latency - outside - 1.0).abs() < 0.001, "{}", run.text);
}
