//! `your-endpoint-test.js` against a small shop that has none of Locklab's routes.

use std::{collections::HashSet, net::SocketAddr, sync::Arc};

use axum::{
    Router,
    extract::{ConnectInfo, Path, State},
    http::{HeaderMap, StatusCode},
    routing::{get, put},
};
use parking_lot::Mutex;
use tokio::{net::TcpListener, sync::Barrier, time::timeout};

use crate::support::{
    cpu_budget::{Share, reserve},
    k6::{ABORTED, Run, SCRIPT_EXCEPTION, THRESHOLD_CROSSED, k6},
    timeouts::DEADLINE,
};

const CLIENTS: usize = 5;
/// The script must not use `BASE_URL`.
const CLOSED: &str = "http://127.0.0.1:1";

struct Shop {
    stock: Mutex<i64>,
    /// Makes every request read the stock before any writes it.
    all_have_read: Barrier,
    /// The cookie, content type and body of each request.
    requests: Mutex<HashSet<String>>,
    /// The connections that were opened before the race, and have not bought yet.
    connected: Mutex<HashSet<SocketAddr>>,
}

async fn favicon(
    State(shop): State<Arc<Shop>>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
) -> StatusCode {
    shop.connected.lock().insert(peer);
    StatusCode::NOT_FOUND
}

async fn buy(
    State(shop): State<Arc<Shop>>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    Path(kind): Path<String>,
    headers: HeaderMap,
    body: String,
) -> (StatusCode, &'static str) {
    let header = |name: &str| headers.get(name).map_or("", |value| value.to_str().unwrap());
    shop.requests.lock().insert(format!("{} {} {body}", header("cookie"), header("content-type")));
    assert!(shop.connected.lock().remove(&peer), "each client connects before the race");
    let read = *shop.stock.lock();
    timeout(DEADLINE, shop.all_have_read.wait()).await.unwrap();
    let mut stock = shop.stock.lock();
    let observed = if kind == "racy" { read } else { *stock };
    if observed > 0 {
        *stock = observed - 1;
        return (StatusCode::CREATED, "ordered");
    }
    match kind.as_str() {
        "always-2xx" => (StatusCode::OK, "sold out"),
        "503" => (StatusCode::SERVICE_UNAVAILABLE, "sold out"),
        _ => (StatusCode::CONFLICT, "sold out"),
    }
}

/// Races a new shop with two units, and checks the requests that it received.
async fn race(kind: &str, variables: &[&str]) -> Run {
    let shop = Arc::new(Shop {
        stock: Mutex::new(2),
        all_have_read: Barrier::new(CLIENTS),
        requests: Mutex::default(),
        connected: Mutex::default(),
    });
    let listener = TcpListener::bind(SocketAddr::from(([127, 0, 0, 1], 0))).await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let router = Router::new().route("/buy/{kind}", put(buy)).route("/favicon.ico", get(favicon));
    let service =
        router.with_state(Arc::clone(&shop)).into_make_service_with_connect_info::<SocketAddr>();
    tokio::spawn(async move { axum::serve(listener, service).await });
    let url = format!("URL={address}/buy/{kind}?key=secret");
    let request = ["METHOD=PUT", r#"BODY={"user":{vu}}"#, r#"HEADERS={"Cookie":"id={vu}"}"#];
    let vus = format!("VUS={CLIENTS}");
    let all = [&[url.as_str(), vus.as_str(), "STOCK=2"][..], &request, variables].concat();
    let run = k6(CLOSED, "your-endpoint-test.js", &all).await;

    let expected = (1..=CLIENTS).map(|vu| format!(r#"id={vu} application/json {{"user":{vu}}}"#));
    assert_eq!(*shop.requests.lock(), expected.collect::<HashSet<_>>(), "{}", run.text);
    assert!(!run.text.contains("secret") && !run.text.contains("/products"), "{}", run.text);
    run
}

#[tokio::test]
async fn a_race_is_caught_and_a_correct_shop_passes() {
    let _cpu = reserve(Share::Core).await;
    let racy = race("racy", &[]).await;
    racy.assert_exit_code(THRESHOLD_CROSSED).assert_verdict("FAIL: 3 oversold (5 sold, stock 2)\n");
    let correct = race("correct", &[]).await;
    let correct = correct.assert_exit_code(0).assert_verdict("PASS: 2 of 2 sold, none oversold\n");
    correct
        .assert_output("proves little if your service runs as one process")
        .assert_output("widen the race window");
}

#[tokio::test]
#[ignore = "slow"]
async fn the_rule_decides_what_is_a_sale() {
    let _cpu = reserve(Share::Core).await;
    let pass = "PASS: 2 of 2 sold";
    let cases = [
        ("always-2xx", "SOLD_BODY=^order", 0, pass),
        ("always-2xx", "SOLD_STATUS=202, 201,", 0, pass),
        ("503", "REJECTED_STATUS=4xx, 503", 0, pass),
        ("503", "SOLD_BODY=", THRESHOLD_CROSSED, "FAIL: 2 of 2 sold, but 3 failed requests"),
        ("correct", "SOLD_BODY=typo", THRESHOLD_CROSSED, "FAIL: 0 of 2 sold"),
    ];
    for (kind, rule, code, verdict) in cases {
        race(kind, &[rule]).await.assert_exit_code(code).assert_verdict(verdict);
    }
}

#[tokio::test]
async fn bad_input_is_rejected() {
    let _cpu = reserve(Share::Core).await;
    let valid = ["URL=http://127.0.0.1:1/buy", "STOCK=2"];
    for (variable, code, message) in [
        ("URL=", SCRIPT_EXCEPTION, "URL must be the http(s) URL"),
        ("STOCK=", SCRIPT_EXCEPTION, "STOCK must be the number of units"),
        ("VUS=2", SCRIPT_EXCEPTION, "VUS must be a whole number from 3"),
        ("HEADERS=Cookie: secret", SCRIPT_EXCEPTION, "HEADERS must be a JSON object"),
        ("SOLD_STATUS=ok", SCRIPT_EXCEPTION, "SOLD_STATUS must be HTTP statuses"),
        ("SOLD_BODY=(", SCRIPT_EXCEPTION, "SOLD_BODY must be a regular expression"),
        ("VUS=3", ABORTED, "no response from http://127.0.0.1:1/buy"),
    ] {
        let run = k6(CLOSED, "your-endpoint-test.js", &[&valid[..], &[variable]].concat()).await;
        let run = run.assert_exit_code(code).assert_output(message);
        assert!(!run.text.contains("secret"), "{}", run.text);
    }
}
