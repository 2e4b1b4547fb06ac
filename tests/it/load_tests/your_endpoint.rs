//! `your-endpoint-test.js` against small shops, each with and without a race.

use std::{collections::BTreeSet, fs};

use serde_json::json;

use crate::{
    load_tests::small_shop::{CLIENTS, CORRECT, Design, Purchase, Shop},
    support::{
        cpu_budget::{Share, reserve},
        k6::{ABORTED, Run, SCRIPT_EXCEPTION, THRESHOLD_CROSSED, k6},
    },
};

/// The script must not use `BASE_URL`.
const CLOSED: &str = "http://127.0.0.1:1";
const SCRIPT: &str = "your-endpoint-test.js";
const PASS: &str = "PASS: 2 of 2 sold, none oversold; the lock was not tested unless";
const FAIL: &str = "FAIL: 3 oversold (5 sold, stock 2)\n";
const COUNTED_PASS: &str = "PASS: 2 of 2 sold, none oversold, according to COUNT_URL; the lock";
const COUNTED_FAIL: &str = "FAIL: 3 oversold (5 sold, stock 2), according to COUNT_URL\n";
const COUNT: &[&str] =
    &["COUNT_URL={shop}/sales?key=secret", "COUNT_FIELD=orders.total", "SETTLE=1ms"];
const RACY: Design = Design { is_racy: true, ..CORRECT };

async fn run(shop: &Shop, variables: &[&str]) -> Run {
    let vus = format!("VUS={CLIENTS}");
    let all = [&["URL={shop}/buy?key=secret", &vus, "STOCK=2"], variables].concat();
    let all: Vec<String> = all.iter().map(|it| it.replace("{shop}", &shop.url)).collect();
    let run = k6(CLOSED, SCRIPT, &all.iter().map(String::as_str).collect::<Vec<_>>()).await;
    let printed = format!("{}{}", run.text, run.report);
    assert!(!printed.contains("secret") && !printed.contains("/products"), "{}", run.text);
    run
}

/// Checks the verdict and its exit code, and that each client sent exactly one purchase.
async fn race(shop: &Shop, variables: &[&str], verdict: &str) -> Run {
    let code = if verdict.starts_with("PASS") { 0 } else { THRESHOLD_CROSSED };
    let run = run(shop, variables).await.assert_verdict(verdict).assert_exit_code(code);
    assert_eq!(shop.purchases().len(), CLIENTS, "{}", run.text);
    assert_eq!(run.text.contains("`locklab check-app`"), !verdict.starts_with("FAIL"));
    run
}

/// Races a correct shop and a racy one, which mostly wait for the start, side by side.
async fn race_both(design: Design, variables: &[&str], verdicts: [&str; 2]) -> [Run; 2] {
    let correct = Shop::start(design).await;
    let racy = Shop::start(Design { is_racy: true, ..design }).await;
    tokio::join!(race(&correct, variables, verdicts[0]), race(&racy, variables, verdicts[1])).into()
}

fn each(shop: &Shop, describe: impl Fn(&Purchase) -> String) -> BTreeSet<String> {
    shop.purchases().iter().map(describe).collect()
}

#[tokio::test]
async fn a_race_is_caught_and_a_correct_shop_passes() {
    let _cpu = reserve(Share::Core).await;
    let request = ["METHOD=PUT", r#"BODY={"user":{vu}}"#, r#"HEADERS={"Cookie":"id={vu}"}"#];
    let racy = Shop::start(RACY).await;
    let correct = Shop::start(CORRECT).await;
    let (_, run) = tokio::join!(race(&racy, &request, FAIL), race(&correct, &request, PASS));
    let run = run.assert_output("proves little if your service runs as one process");
    assert_eq!(run.report["responses"], json!({"201": 2, "409": 3}));
    let bodies = json!([{"status": 409, "body": "sold out", "count": 3}]);
    assert_eq!(run.report["rejection_bodies"], bodies);
    // The guest's cookie from the warm-up is not among them.
    let expected = (1..=CLIENTS).map(|vu| format!(r#"id={vu} application/json {{"user":{vu}}}"#));
    let expected: BTreeSet<String> = expected.collect();
    for shop in [racy, correct] {
        let sent = each(&shop, |it| {
            let headers = ["cookie", "content-type"].map(|name| it.header(name).unwrap());
            format!("{} {}", headers.join(" "), it.body)
        });
        assert_eq!(sent, expected);
        assert!(shop.purchases().iter().all(|it| it.reused_connection));
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn an_error_inside_a_200_is_listed_with_its_count() {
    let _cpu = reserve(Share::Core).await;
    let shop = Shop::start(Design { statuses: [200, 200], deadlocks: 2, ..CORRECT }).await;
    let run = race(&shop, &["SOLD_BODY=ordered"], PASS).await;
    run.assert_output("  2 × 200 PDO:exec: deadlock 1213 in <id>\n  1 × 200 sold out\n");
}

/// Races shops that admit too few requests, and respond to the others with `status`.
async fn assert_never_competed(admitted: usize, status: u16) {
    let excluded = CLIENTS - admitted;
    let verdict = format!("INCONCLUSIVE: {excluded} requests got {status}, and never competed");
    let design = Design { admits: (admitted, status), ..CORRECT };
    for run in race_both(design, &[], [&verdict; 2]).await {
        assert_eq!(run.report["responses"][status.to_string()], excluded);
        run.assert_output(&format!("status {status} "));
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn a_pass_needs_more_competing_requests_than_units() {
    let _cpu = reserve(Share::Core).await;
    assert_never_competed(2, 429).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_a_pass_needs_more_competing_requests_than_units() {
    let _cpu = reserve(Share::Core).await;
    for (admitted, status) in [(1, 429), (2, 401), (2, 403)] {
        assert_never_competed(admitted, status).await;
    }
    let pass = "PASS: 2 of 2 sold, none oversold; 2 requests got 429, and never competed; the lock";
    race_both(Design { admits: (3, 429), ..CORRECT }, &[], [pass, "FAIL: 1 oversold"]).await;
    let rejects_with_429 = Design { statuses: [201, 429], ..CORRECT };
    race_both(rejects_with_429, &["REJECTED_STATUS=429"], [PASS, FAIL]).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_pass_needs_the_stock_to_run_out() {
    let _cpu = reserve(Share::Core).await;
    // The racy shop sells its one unit three times, which a stock of four would allow.
    let design = Design { stock: 1, admits: (3, 409), ..CORRECT };
    let verdicts = [1, 3].map(|sold| format!("INCONCLUSIVE: only {sold} of 4 sold, so the stock"));
    race_both(design, &["STOCK=4"], [&verdicts[0], &verdicts[1]]).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_status_that_every_request_gets_confirms_no_sale() {
    let _cpu = reserve(Share::Core).await;
    for (status, without_rule, rule, verdicts) in [
        (202, "SOLD_STATUS=", COUNT, [COUNTED_PASS, COUNTED_FAIL]),
        (302, "SOLD_STATUS=302", &["SOLD_LOCATION=^/thanks"], [PASS, FAIL]),
        (200, "SOLD_STATUS=", &["SOLD_BODY=^order"], [PASS, FAIL]),
    ] {
        let design = Design { statuses: [status; 2], decides_later: true, ..CORRECT };
        let doubt = format!("INCONCLUSIVE: 5 requests got {status}, which does not confirm a sale");
        for run in race_both(design, &[without_rule], [&doubt; 2]).await {
            assert_eq!(run.report["oversold"], 0);
            run.assert_output(rule[0].split('=').next().unwrap());
        }
        race_both(design, rule, verdicts).await;
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_the_rule_decides_what_is_a_sale() {
    let _cpu = reserve(Share::Core).await;
    let failed = "INCONCLUSIVE: 2 of 2 sold, but 3 requests got 503, and may have sold more";
    for (statuses, rule, verdict) in [
        ([201, 200], "SOLD_STATUS=202, 201,", PASS),
        ([201, 503], "REJECTED_STATUS=4xx, 503", PASS),
        ([201, 503], "SOLD_BODY=", failed),
        ([201, 409], "SOLD_BODY=typo", "INCONCLUSIVE: 0 of 2 sold"),
    ] {
        race(&*Shop::start(Design { statuses, ..CORRECT }).await, &[rule], verdict).await;
    }
    // A 200 is a sale if the user says so, or if the shop rejects with another status.
    let plain = Design { statuses: [200, 409], ..RACY };
    race(&*Shop::start(plain).await, &["SOLD_STATUS=200"], FAIL).await;
    race(&*Shop::start(Design { admits: (3, 409), ..plain }).await, &[], "FAIL: 1 oversold").await;
}

/// On a reused connection, Go's transport would resend these, and the shop would reject them.
#[tokio::test]
#[ignore = "slow"]
async fn a_dropped_request_is_not_resent() {
    let _cpu = reserve(Share::Core).await;
    let design = Design { responds_to: 2, ..CORRECT };
    let doubt = "INCONCLUSIVE: 2 of 2 sold, but 3 requests got no complete response";
    for request in ["METHOD=GET", r#"HEADERS={"idempotency-key":"{uuid}"}"#] {
        race_both(design, &[request], [doubt; 2]).await;
    }
}

/// A plain POST is never resent.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_the_count_decides_about_dropped_requests() {
    let _cpu = reserve(Share::Core).await;
    let design = Design { responds_to: 2, ..CORRECT };
    race_both(design, COUNT, ["INCONCLUSIVE: no request was rejected", COUNTED_FAIL]).await;
    race_both(Design { responds_to: 3, ..CORRECT }, COUNT, [COUNTED_PASS, COUNTED_FAIL]).await;
}

/// Races one shop twice with this idempotency key, and returns the sales of the second race.
async fn twice(design: Design, key: &str, first: &str, second: &str) -> usize {
    let shop = Shop::start(design).await;
    let headers = format!(r#"HEADERS={{"Idempotency-Key":"{key}"}}"#);
    race(&shop, &[&headers, "RUN_ID=same"], first).await;
    shop.restock();
    race(&shop, &[&headers, "RUN_ID=same"], second).await;
    shop.sales()
}

#[tokio::test]
#[ignore = "slow"]
async fn idempotency_keys_are_new_in_each_run() {
    let _cpu = reserve(Share::Core).await;
    let sales = tokio::join!(
        twice(CORRECT, "k-{run}-{vu}", PASS, PASS),
        twice(RACY, "k-{run}-{vu}", FAIL, FAIL)
    );
    assert_eq!(sales, (2, 5));
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_replayed_responses_are_reported() {
    let _cpu = reserve(Share::Core).await;
    let shop = Shop::start(Design { marks_replays: true, ..RACY }).await;
    let variables = [COUNT, &[r#"HEADERS={"Idempotency-Key":"k-{vu}"}"#]].concat();
    race(&shop, &variables, COUNTED_FAIL).await;
    shop.restock();
    let replayed = "INCONCLUSIVE: 5 requests got a replayed response, and never competed";
    race(&shop, &variables, replayed).await;
}

/// The shop sells exactly its stock, as a racy one would with these requests.
#[tokio::test]
#[ignore = "slow"]
async fn requests_that_cannot_oversell_are_inconclusive() {
    let _cpu = reserve(Share::Core).await;
    let one_key = "INCONCLUSIVE: 5 requests had 1 distinct Idempotency-Key";
    for (request, verdict) in [
        (r#"HEADERS={"X-Idempotency-Key":"order-{run}"}"#, one_key),
        (r#"BODY={"user":{vu},"idempotencyKey": "order-1"}"#, one_key),
        ("URL={shop}/buy?idempotency_key=a&user={vu}", one_key),
        (
            r#"HEADERS={"Cookie":"id={vu}; PHPSESSID=a"}"#,
            "INCONCLUSIVE: all requests had one session",
        ),
        (r#"HEADERS={"Cookie":"PHPSESSID={vu}"}"#, COUNTED_PASS),
        (r#"BODY={"idempotency_key":"k-{vu}"}"#, COUNTED_PASS),
    ] {
        race(&*Shop::start(CORRECT).await, &[COUNT, &[request]].concat(), verdict).await;
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn each_user_gets_a_row_of_the_file() {
    let _cpu = reserve(Share::Core).await;
    let warned = "PASS: 2 of 2 sold, none oversold; warning: requests shared a session";
    race_both(CORRECT, &[r#"HEADERS={"Cookie":"session=alice"}"#], [warned; 2]).await;

    let folder = tempfile::tempdir().unwrap();
    let rows: Vec<String> = (1..=CLIENTS).map(|i| format!(r#"u{i},"a+b,""{{vu}}""""#)).collect();
    let csv = format!("\u{feff}session, csrf\r\n{}\r\n\r\n", rows.join("\r\n"));
    fs::write(folder.path().join("users.csv"), csv).unwrap();
    let directory = format!("PWD={}", folder.path().display());
    let users = [
        &*directory,
        "USERS_FILE=users.csv",
        "VUS=",
        "URL={shop}/buy?t={csrf}",
        r#"HEADERS={"Cookie":"session={session}"}"#,
    ];
    let encoded = "a%2Bb%2C%22%7Bvu%7D%22";
    for (design, verdict, body, sent) in [
        (CORRECT, PASS, "BODY=t={csrf}", format!("t={encoded}")),
        (RACY, FAIL, r#"BODY={"t":"{csrf}"}"#, json!({"t": "a+b,\"{vu}\""}).to_string()),
    ] {
        let shop = Shop::start(design).await;
        race(&shop, &[&users[..], &[body]].concat(), verdict).await;
        let expected = (1..=CLIENTS).map(|i| format!("session=u{i} /buy?t={encoded} {sent}"));
        let describe =
            |it: &Purchase| format!("{} {} {}", it.header("cookie").unwrap(), it.target, it.body);
        assert_eq!(each(&shop, describe), expected.collect::<BTreeSet<_>>());
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_only_a_count_of_sales_is_evidence() {
    let _cpu = reserve(Share::Core).await;
    let admin = r#"COUNT_HEADERS={"X-Admin":"secret"}"#;
    for (design, path, verdict) in [
        (Design { statuses: [200; 2], ..CORRECT }, "orders", COUNTED_PASS),
        (RACY, "stock", "INCONCLUSIVE: COUNT_URL fell by 1. It must count sales"),
        (RACY, "stock-taken", "INCONCLUSIVE: 5 responses confirm a sale with a stock of 2, but"),
        (CORRECT, "all-products", "INCONCLUSIVE: COUNT_URL rose by 20 after only 5 requests"),
        (CORRECT, "fragile", "INCONCLUSIVE: COUNT_URL gave no stable count after the race (status"),
    ] {
        let url = format!("COUNT_URL={{shop}}/{path}");
        race(&*Shop::start(design).await, &[&url, admin, "SETTLE=1ms"], verdict).await;
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn an_aborted_run_names_the_cause_and_buys_nothing() {
    let _cpu = reserve(Share::Core).await;
    let shop = Shop::start(CORRECT).await;
    for (variables, cause) in [
        (&["URL=http://joe:secret@127.0.0.1:1/buy?key=secret"][..], "connection refused"),
        (&["COUNT_URL=http://127.0.0.1:1/sales?key=secret"], "/sales did not respond (dial"),
        (&["COUNT_URL={shop}/orders"], "returned 401: check the URL and COUNT_HEADERS"),
        (&["COUNT_URL={shop}/sales"], "set COUNT_FIELD"),
        (&["COUNT_URL={shop}/sales", "COUNT_FIELD=orders"], "no whole number or array at"),
        (&[r#"HEADERS={"Idempotency-Key":"{run}"}"#], "requests share an Idempotency-Key"),
        (&[r#"HEADERS={"Idempotency-Key":"{vu}"}"#], "add {run} to the key, or set COUNT_URL"),
        (&["METHOD=GET", "K6_NO_CONNECTION_REUSE=false"], "may silently resend"),
    ] {
        let run = run(&shop, variables).await.assert_exit_code(ABORTED).assert_verdict("ABORTED: ");
        assert!(run.report["verdict"].as_str().unwrap().contains(cause), "{}", run.text);
    }
    assert!(shop.purchases().is_empty());
}

#[tokio::test]
#[ignore = "slow"]
async fn bad_input_is_rejected() {
    let _cpu = reserve(Share::Core).await;
    let shop = Shop::start(CORRECT).await;
    let rejects = async |variables: &[&str], message: &str| {
        run(&shop, variables).await.assert_exit_code(SCRIPT_EXCEPTION).assert_output(message);
    };
    for (variable, message) in [
        ("URL=", "URL must be the http(s) URL"),
        ("URL=127.0.0.1/buy?mail=a@b&key=secret", "127.0.0.1/buy?…"),
        ("COUNT_URL=127.0.0.1/sales?key=secret", "COUNT_URL must be the http(s) URL"),
        ("STOCK=", "STOCK must be the number of units"),
        ("VUS=2", "VUS must be a whole number from 3"),
        ("HEADERS=Cookie: secret", "HEADERS must be a JSON object"),
        (r#"HEADERS={"a secret":"x"}"#, "the name of header 1 is invalid"),
        (r#"HEADERS={"a":"secret\n"}"#, "the value of a contains a line break"),
        ("BODY=user={uv}", "unknown placeholder {uv}"),
        ("SOLD_STATUS=ok", "SOLD_STATUS must be HTTP statuses"),
        ("SOLD_BODY=(", "SOLD_BODY must be a regular expression"),
        ("USERS_FILE=users.csv", "USERS_FILE is not used"),
    ] {
        rejects(&[variable], message).await;
    }
    rejects(&["USERS_FILE={folder}/missing.csv", "BODY={id}"], "must be a readable CSV file").await;
    assert!(shop.purchases().is_empty());
}
