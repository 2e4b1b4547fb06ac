//! Distributed load tests: each k6 instance runs a share of the clients, and all contend for the
//! same products.

use nix::time::{ClockId, clock_gettime};
use serde_json::Value;

use crate::support::{
    k6::{ABORTED, PATIENT, Run, SCRIPT_EXCEPTION, THRESHOLD_CROSSED, k6},
    locklab_server::Server,
};

/// Half of the buyers for each of two machines, which have names in the history.
const MACHINES: [[&str; 2]; 2] =
    [["--execution-segment=0:1/2", "RUN_ID=east"], ["--execution-segment=1/2:1", "RUN_ID=west"]];
const SEQUENCE: &str = "--execution-segment-sequence=0,1/2,1";

/// Runs a script from both machines at once.
async fn both(server: &Server, script: &str, variables: &[&str]) -> [Run; 2] {
    // Long enough for two k6 to start on a machine that is busy.
    let now = clock_gettime(ClockId::CLOCK_REALTIME).unwrap().tv_sec();
    let start = format!("START_AT={}", now + 20);
    let common = [variables, &[SEQUENCE, &start]].concat();
    let [east, west] = MACHINES.map(|machine| [&machine[..], &common].concat());
    tokio::join!(k6(&server.url, script, &east), k6(&server.url, script, &west)).into()
}

/// Without a lock, buyers on two machines all get the one unit, which neither machine can know.
#[tokio::test]
#[ignore = "slow"]
async fn clients_on_two_machines_contend() {
    let server = Server::start(PATIENT);
    let race = async |lock: &str| {
        let common = [format!("PRODUCT=sale-{lock}"), format!("LOCK={lock}")];
        let common = common.each_ref().map(String::as_str);
        k6(&server.url, "setup.js", &common).await.ended_with(0).says("on sale, 1 in stock");
        let buyers = [&common[..], &["VUS=5", "DELAY=5s", "TTL=60s"]].concat();
        let mut sold = 0;
        for (run, share) in both(&server, "oversell-test.js", &buyers).await.into_iter().zip([3, 2])
        {
            let run = run.ended_with(0).says("verdict.js");
            assert_eq!(run.report["purchases"], share, "{}", run.text);
            assert_eq!(run.report["ledger"], Value::Null, "{}", run.text);
            sold += run.report["outcomes"]["sold"].as_u64().unwrap();
        }
        let verdict = k6(&server.url, "verdict.js", &common).await;
        assert_eq!(verdict.report["ledger"]["sold"], sold, "{}", verdict.text);
        (verdict, sold)
    };
    let ((unlocked, all), (locked, one)) = tokio::join!(race("none"), race("safe"));
    assert_eq!((all, one), (5, 1), "{}{}", unlocked.text, locked.text);
    let unlocked = unlocked.ended_with(THRESHOLD_CROSSED);
    assert!(unlocked.crossed().contains(&"units_oversold"), "{}", unlocked.text);
    locked.ended_with(0);
}

/// However many products there are, each is wanted by the buyers of both machines.
#[tokio::test]
#[ignore = "slow"]
async fn a_rate_is_shared_by_two_machines() {
    let server = Server::start(PATIENT);
    let common = ["PRODUCT=sale", "PRODUCTS=2"];
    let stock = [&common[..], &["STOCK=1000"]].concat();
    k6(&server.url, "setup.js", &stock).await.ended_with(0);
    let short = ["RATE=20", "DURATION=4s", "VUS=90", "P95_MS=30000", "P99_MS=30000"];
    let runs = both(&server, "high-load-test.js", &[&common[..], &short].concat()).await;
    for run in runs {
        run.ended_with(0);
    }
    k6(&server.url, "verdict.js", &common).await.ended_with(0).says("2   of 2");
    for product in ["sale-0", "sale-1"] {
        let history = server.get(&format!("/history/{product}")).await.text;
        assert!(["east", "west"].iter().all(|machine| history.contains(machine)), "{history}");
    }
}

#[tokio::test]
async fn run_without_contention_across_machines_is_reported() {
    let server = Server::start(PATIENT);
    k6(&server.url, "setup.js", &["PRODUCT=sale"]).await.ended_with(0);
    let [[half, _], _] = MACHINES;
    for (script, options, code, words) in [
        ("oversell-test.js", &[half][..], ABORTED, "set PRODUCT"),
        ("oversell-test.js", &["PRODUCT=nothing"], ABORTED, "product nothing not found"),
        ("oversell-test.js", &["START_AT=1000000000"], ABORTED, "set a later time"),
        ("smoke-test.js", &["LOCKS=safe", "PRODUCT=sale"], ABORTED, "runs on one machine"),
        ("soak-test.js", &[half], ABORTED, "runs on one machine"),
        ("setup.js", &[], SCRIPT_EXCEPTION, "PRODUCT is required"),
        ("setup.js", &["PRODUCT=sale", "LOCK=safee"], ABORTED, "sale: not on sale"),
        // Nobody came.
        ("verdict.js", &["PRODUCT=sale"], THRESHOLD_CROSSED, "units_sold count>0"),
    ] {
        k6(&server.url, script, options).await.ended_with(code).says(words);
    }
}
