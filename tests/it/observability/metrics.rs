//! Metrics follow the naming conventions, exist from startup, and have correct values.

mod buckets;

use std::{
    collections::BTreeSet,
    io::{Read, Write},
    process::{Command, Stdio},
};

use flate2::read::GzDecoder;
use locklab_shop::{
    outcome::Outcome,
    registry::Definition,
    strategy::{Family, server::Backend},
};
use reqwest::Method;
use serde_json::Value;
use strum::VariantArray;
use tokio::time::{self, Duration, Instant};

use crate::support::{
    held_purchase::hold_at,
    locklab_server::{Server, count},
    log_reader::log,
    metrics::{total, value},
    polling::until,
    prometheus_server::Prometheus,
    redis_server::Redis,
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// Prometheus' own linter has nothing to say, before and after traffic.
#[tokio::test]
async fn metrics_pass_promtool() {
    let server = Server::start(&[]);
    for _ in 0..2 {
        let reply = server.get("/metrics").await;
        assert_eq!(reply.header("content-type"), "text/plain; version=0.0.4; charset=utf-8");
        let mut promtool = Command::new("promtool")
            .args(["check", "metrics"])
            .stdin(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("the tests need promtool; `make install-test` installs it");
        promtool.stdin.take().unwrap().write_all(reply.text.as_bytes()).unwrap();
        let output = promtool.wait_with_output().unwrap();
        let complaints = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success() && complaints.is_empty(), "{complaints}");
        server.race(20, "lock=safe").await;
    }
}

/// Every series is there before anything has happened, at 0.
#[tokio::test]
async fn every_series_starts_at_zero() {
    let server = Server::full(&["--stock", "0"]).await;
    let metrics = server.get("/metrics").await.text;
    let starts_at_zero = |series: &str| assert_eq!(value(&metrics, series), 0.0, "{series}");
    for strategy in Definition::all() {
        let lock = strategy.name;
        for outcome in Outcome::VARIANTS.iter().map(<&str>::from) {
            let series =
                format!("locklab_purchases_total{{lock=\"{lock}\",outcome=\"{outcome}\"}}");
            starts_at_zero(&series);
        }
        for name in ["units_sold", "units_oversold", "lost_updates"] {
            let series = format!("locklab_{name}_total{{lock=\"{lock}\"}}");
            starts_at_zero(&series);
        }
        if strategy.family() == Family::Lock {
            for stage in ["work", "write", "release"] {
                let name = "locklab_lock_ttl_violations_total";
                let series = format!("{name}{{lock=\"{lock}\",stage=\"{stage}\"}}");
                starts_at_zero(&series);
            }
            for series in [
                format!("locklab_lock_hold_seconds_count{{lock=\"{lock}\"}}"),
                format!("locklab_lock_ambiguous_acquires_total{{lock=\"{lock}\"}}"),
                format!("locklab_lock_orphans_total{{lock=\"{lock}\",cause=\"dropped\"}}"),
                format!("locklab_lock_renewals_total{{lock=\"{lock}\",outcome=\"lost\"}}"),
            ] {
                starts_at_zero(&series);
            }
        }
    }
    starts_at_zero("locklab_redlock_votes_total{vote=\"refused\"}");
    let series = "http_server_request_duration_seconds_count{http_request_method=\"POST\",\
                  http_route=\"/purchase\",http_response_status_code=\"503\"}";
    starts_at_zero(series);
}

/// Prometheus counts the one sample with which the buckets of a histogram appear.
#[tokio::test]
#[ignore = "slow"]
async fn the_first_sample_of_a_histogram_is_in_its_quantiles() {
    let server = Server::start(&[]);
    let prometheus = Prometheus::start(server.url.trim_start_matches("http://")).await;
    let shows = async |expr: &str| !prometheus.now(expr).await.unwrap().is_empty();
    let buckets = "locklab_lock_hold_seconds_bucket{lock=\"safe\"}";
    let is_empty = "locklab_lock_hold_seconds_count{lock=\"safe\"} == 0";
    until("it has been scraped", async || shows(is_empty).await).await;
    assert!(!shows(buckets).await);
    server.post("/purchase?lock=safe&ttl=60s&delay=200ms").await.assert_outcome("sold");
    let text = server.get("/metrics").await.text;
    assert_eq!(value(&text, "locklab_lock_hold_seconds_bucket{lock=\"safe\",le=\"+Inf\"}"), 1.0);
    let hold = value(&text, "locklab_lock_hold_seconds_sum{lock=\"safe\"}");
    let median = format!("histogram_quantile(0.5, increase({buckets}[5m]))");
    let is_close = format!("abs({median} / {hold} - 1) < 0.25");
    until("the median is that hold", async || shows(&is_close).await).await;
}

/// Where there is Redis alone, nothing is said of others but that their strategies are not to be
/// had; and the response can be compressed.
#[tokio::test]
async fn only_configured_backends_have_series() {
    let server = Server::start(&[]);
    let mut text = String::new();
    // The gauge is set by the first health check.
    until("its Redis is there", async || {
        text = server.get("/metrics").await.text;
        value(&text, "locklab_strategy_available{lock=\"safe\"}") == 1.0
    })
    .await;
    for strategy in Definition::all() {
        let is_redis_only = [strategy.store.into(), strategy.backend] == [Backend::Redis; 2];
        let label = format!("lock=\"{}\"", strategy.name);
        let series = text.lines().filter(|line| line.contains(&label)).count();
        assert!(
            if is_redis_only { series > 10 } else { series == 1 },
            "{}: {series}",
            strategy.name
        );
        let available = value(&text, &format!("locklab_strategy_available{{{label}}}"));
        assert_eq!(available, f64::from(u8::from(is_redis_only)), "{}", strategy.name);
    }
    assert!(!text.contains("backend=\"postgres") && !text.contains("backend=\"redlock"), "{text}");
    assert_eq!(value(&text, "locklab_redlock_voters"), 0.0, "panels have always asked for it");
    let request = server.request(Method::GET, "/metrics").header("accept-encoding", "gzip");
    let reply = request.send().await.unwrap();
    assert_eq!(reply.headers()["content-encoding"], "gzip");
    let compressed = reply.bytes().await.unwrap();
    let mut plain = String::new();
    GzDecoder::new(&*compressed).read_to_string(&mut plain).unwrap();
    let sizes = format!("{} bytes, {} compressed", plain.len(), compressed.len());
    assert!(
        plain.contains("locklab_units_sold_total") && compressed.len() * 5 < plain.len(),
        "{sizes}"
    );
}

/// A strategy that cannot be used any more is seen within the next look, and said with its reason:
/// in one line, for all that its server takes with it.
#[tokio::test]
#[ignore = "slow"]
async fn unavailable_strategy_is_reported() {
    let redis = Redis::start().await;
    let json = ["--redis-url", &redis.url(), "--log-format", "json"];
    let server = Server::start_with_log(&[&json, &SHORT_REDIS_TIMEOUT[..]].concat());
    let available = async |lock: &str| {
        server.metric(&format!("locklab_strategy_available{{lock=\"{lock}\"}}")).await == 1.0
    };
    until("both are there", async || available("safe").await && available("atomic").await).await;
    redis.hang();
    until("they are missed", async || !available("safe").await && !available("atomic").await).await;
    redis.wake();
    until("they are back", async || available("safe").await && available("atomic").await).await;
    let text = log(server).await;
    for (message, reason) in
        [("strategies unavailable", "reason"), ("strategies available again", "was")]
    {
        let is_selected = |line: &Value| line["message"] == message;
        let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        let lines: Vec<Value> = lines.filter(is_selected).collect();
        assert!(!lines.is_empty() && lines.len() < 5, "one for each reason: {text}");
        for line in lines {
            assert!(line[reason].as_str().unwrap().starts_with("redis"), "{line}");
            assert!(line["strategies"].as_str().unwrap().contains("safe watchdog"), "{line}");
        }
    }
}

/// What is counted is what happened.
#[tokio::test]
async fn counters_match_what_happened() {
    let server = Server::start(&[]);
    server.reset("p", 3).await;
    let replies = server.race_overlapping(10, "product=p&lock=none").await;
    let sold = count(&replies, "sold");
    let audit = server.audit("p").await;
    let value = async |series: &str| server.metric(series).await as usize;
    assert_eq!(value("locklab_purchases_total{lock=\"none\",outcome=\"sold\"}").await, sold);
    assert_eq!(value("locklab_units_sold_total{lock=\"none\"}").await, sold);
    let oversold = value("locklab_units_oversold_total{lock=\"none\"}").await;
    assert_eq!(Value::from(oversold), audit["oversold"]);
    let lost_updates = value("locklab_lost_updates_total{lock=\"none\"}").await;
    assert!(lost_updates > 0, "a race for three units loses updates");
    // The default product was put on sale at the start, without a reset.
    assert_eq!(value("locklab_resets_total").await, 1);
    assert!(server.metric("locklab_last_reset_timestamp_seconds").await > 1e9);

    server.reset("p", 1).await;
    let replies = server.race(40, "product=p&lock=safe&ttl=60s&delay=20ms").await;
    let attempts =
        async |outcome: &str| server.lock_total("safe", "attempts", outcome).await as usize;
    assert_eq!(attempts("contended").await, count(&replies, "busy"));
    assert_eq!(attempts("acquired").await, 40 - count(&replies, "busy"));
    let released = server.lock_total("safe", "releases", "released").await as usize;
    assert_eq!(released, attempts("acquired").await);
    let holds = "locklab_lock_hold_seconds_count{lock=\"safe\"}";
    assert_eq!(value(holds).await, attempts("acquired").await);
    let waits = "locklab_lock_wait_seconds_count{lock=\"safe\",outcome=\"contended\"}";
    assert_eq!(value(waits).await, attempts("contended").await);
}

/// A purchase counts as many units as it takes, whether the buyer sells by itself or through a
/// consumer.
#[tokio::test]
async fn units_are_counted_separately_from_purchases() {
    let server = Server::start(&[]);
    for lock in ["safe", "atomic", "queue"] {
        server.reset(lock, 5).await;
        let path = format!("/purchase?product={lock}&lock={lock}&quantity=3&ttl=60s&wait=60s");
        server.post(&path).await.assert_outcome("sold");
        let units = format!("locklab_units_sold_total{{lock=\"{lock}\"}}");
        // The consumer may count them a moment after the buyer has its answer.
        until("three are counted", async || server.metric(&units).await == 3.0).await;
    }
}

/// What is measured in seconds is told in seconds: as long as it took, and no longer than there was
/// time.
#[tokio::test]
async fn durations_are_reported_in_seconds() {
    let redis = Redis::start().await;
    let started = Instant::now();
    let server = redis.server(&[]);
    server.reset("p", 2).await;
    let buy = "/purchase?product=p&lock=safe&ttl=60s&retry=notify&wait=60s&delay=300ms";
    let silence = async {
        server.wait_for_in_flight(2).await;
        time::sleep(Duration::from_millis(500)).await;
        redis.wake();
    };
    redis.hang();
    let (first, second, ()) = tokio::join!(server.post(buy), server.post(buy), silence);
    assert_eq!((first.outcome(), second.outcome()), ("sold", "sold"));
    let text = server.get("/metrics").await.text;
    let max = started.elapsed().as_secs_f64();
    for name in [
        "http_server_request_duration_seconds",
        "locklab_backend_request_duration_seconds",
        "locklab_lock_hold_seconds",
        "locklab_lock_wait_seconds",
    ] {
        // Ten of them at once are more than there were.
        let seconds = total(&text, &format!("{name}_sum{{"));
        assert!(seconds > 0.1 && seconds < 10.0 * max, "{name}: {seconds} in {max} s");
    }
}

/// Overlaps are counted when they begin, and the peak outlasts the race until it is scraped.
#[tokio::test]
async fn overlaps_are_counted() {
    let server = Server::start(&[]);
    let overlaps = "locklab_critical_section_overlaps_total";
    for lock in ["safe", "none"] {
        server.reset("p", 5).await;
        let query = format!("product=p&lock={lock}&ttl=60s&retry=notify&wait=60s");
        if lock == "safe" {
            let holder = server.hold(&format!("/purchase?{query}"), "work").await;
            let resume = async {
                server.wait_for_waiters(lock, 4).await;
                holder.resume().await
            };
            tokio::join!(server.race(4, &query), resume);
        } else {
            server.race_overlapping(5, &query).await;
        }
        // Another scraper takes nothing away.
        server.get("/metrics").await.with_status(200);
        let peak =
            server.metric(&format!("locklab_critical_sections_peak{{lock=\"{lock}\"}}")).await;
        let overlaps = server.metric(&format!("{overlaps}{{lock=\"{lock}\"}}")).await;
        if lock == "safe" {
            assert_eq!((peak, overlaps), (1.0, 0.0));
        } else {
            assert!(peak == 5.0 && overlaps >= 4.0, "{peak} at once, {overlaps} overlaps");
        }
        let critical_sections = format!("locklab_critical_sections{{lock=\"{lock}\"}}");
        until("the critical section is empty", async || {
            server.metric(&critical_sections).await == 0.0
        })
        .await;
    }
    let handoffs = server.metric("locklab_lock_handoff_seconds_count{lock=\"safe\"}").await;
    assert!(handoffs >= 4.0, "{handoffs} handoffs to four waiters");
}

/// A lost reply counts as an ambiguous acquire, and a pause is shown while it lasts.
#[tokio::test]
async fn faults_appear_in_metrics() {
    let server = Server::start(&[]);
    server.post("/purchase?lock=safe&fault=drop-reply@acquire").await;
    let ambiguous = "locklab_lock_ambiguous_acquires_total{lock=\"safe\"}";
    assert_eq!(server.metric(ambiguous).await, 1.0);
    let active = "locklab_faults_active{fault=\"pause\"}";
    let paused = server.hold("/purchase?lock=none", "work").await;
    until("the pause is shown", async || server.metric(active).await == 1.0).await;
    paused.resume().await;
    assert_eq!(server.metric(active).await, 0.0);
}

/// Redis says how many keys it has thrown away; those from before the server came are no news.
#[tokio::test]
async fn evictions_are_counted() {
    let redis = Redis::start().await;
    let evict = async || {
        redis.send::<()>(&["CONFIG", "SET", "maxmemory-policy", "allkeys-random"]).await;
        redis.send::<()>(&["SET", "bulky", &"x".repeat(1 << 20)]).await;
        redis.send::<()>(&["CONFIG", "SET", "maxmemory", "1"]).await;
        redis.send::<()>(&["CONFIG", "SET", "maxmemory", "0"]).await;
    };
    evict().await;
    let server = redis.server(&["--stock", "0"]);
    let evicted = "locklab_backend_evicted_keys_total{backend=\"redis\"}";
    assert_eq!(server.metric(evicted).await, 0.0);
    until("an eviction is counted", async || {
        // The server may not have seen yet how many there were before.
        evict().await;
        server.metric(evicted).await > 0.0
    })
    .await;
}

/// A client that hangs up gets no response, and is in the numbers all the same: as 499. What it
/// wanted goes on.
#[tokio::test]
async fn client_disconnects_are_counted_as_499() {
    let server = Server::start(&[]);
    let requests = async |route: &str, status: u16| {
        let name = "http_server_request_duration_seconds_count";
        let labels = format!(
            "http_request_method=\"POST\",http_route=\"{route}\",\
             http_response_status_code=\"{status}\""
        );
        server.metric(&format!("{name}{{{labels}}}")).await
    };
    assert_eq!((requests("/purchase", 499).await, requests("/reset", 499).await), (0.0, 0.0));
    let held = format!("/purchase?ttl=60s&{}", hold_at("work"));
    server.disconnect_after(&held, server.wait_for_paused(1)).await;
    until("its client has gone", async || requests("/purchase", 499).await == 1.0).await;
    server.end_pauses();
    let sold = "locklab_purchases_total{lock=\"safe\",outcome=\"sold\"}";
    until("it is sold", async || server.metric(sold).await == 1.0).await;
    server.post("/purchase").await;
    assert_eq!((requests("/purchase", 499).await, requests("/purchase", 200).await), (1.0, 1.0));
}

/// Label values come from fixed lists: whatever is requested, only the first answer with a status
/// opens series.
#[tokio::test]
async fn label_cardinality_is_bounded() {
    let server = Server::start(&[]);
    let names = async || -> BTreeSet<String> {
        let text = server.get("/metrics").await.text;
        // The buckets of a histogram appear with its first sample. Its `_count` has the same labels.
        let series = text.lines().filter(|it| !it.starts_with('#') && !it.contains("_bucket{"));
        series.filter_map(|line| Some(line.rsplit_once(' ')?.0.to_owned())).collect()
    };
    server.get("/nothing").await;
    server.get("/stock/a").await;
    let before = names().await;
    for path in ["/nothing/else", "/stock/b", "/stock/c", "/purchase?product=c", "/%20"] {
        server.get(path).await;
    }
    for status_twice in ["/purchase", "/reset?product=d"] {
        server.post(status_twice).await;
    }
    assert_eq!(names().await.difference(&before).collect::<Vec<_>>(), Vec::<&String>::new());
}
