//! The product pages: audit results and history.

use reqwest::StatusCode;

use crate::support::{locklab_server::Server, polling::until, redis_server::Redis};

/// The list of products, once it has all these texts. It leaves out audits that take over 2 s.
async fn list_with(server: &Server, texts: &[&str]) -> String {
    let mut page = String::new();
    until(&format!("the list has {texts:?}"), async || {
        page = server.get("/products").await.text;
        texts.iter().all(|text| page.contains(text))
    })
    .await;
    page
}

/// The pages say what the audit says.
#[tokio::test]
async fn product_page_matches_the_audit() {
    let server = Server::start(&[]);
    assert!(server.get("/products").await.text.contains("No products yet"));
    server.reset("none", 1).await;
    server.race_overlapping(5, "product=none&lock=none").await;
    server.reset("safe", 1).await;
    server.race(5, "product=safe&lock=safe&ttl=60s").await;
    let audit = server.audit("none").await;
    assert_eq!(audit["oversold"], 4, "{audit}");
    let page = server.get("/products/none").await.text;
    for line in audit["evidence"].as_array().unwrap() {
        assert!(page.contains(line.as_str().unwrap()), "{line} in {page}");
    }
    assert!(page.contains(">oversold</text>"), "the picture says so: {page}");
    let page = server.get("/products/safe?lock=safe").await.text;
    assert!(page.contains("no oversell") && page.contains("Every unit is accounted for"), "{page}");
    let all = list_with(&server, &[">oversold by 4<", "no oversell"]).await;
    let positions =
        ["safe", "none"].map(|lock| all.find(&format!("/products?product={lock}&amp;lock={lock}")));
    assert!(positions[0].is_some() && positions[0] < positions[1], "the latest comes first: {all}");
    assert_eq!(server.get("/products/nothing").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
#[ignore = "slow"]
async fn the_list_says_why_a_product_has_no_audit() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset_each(&["sold", "unsold"], 1).await;
    server.post("/purchase?product=sold&lock=safe&ttl=60s").await.assert_outcome("sold");
    list_with(&server, &["no oversell", "nothing sold"]).await;
    let both_say = async |text: &str| {
        until(text, async || server.get("/products").await.text.matches(text).count() >= 2).await;
    };
    redis.send::<()>(&["FLUSHALL"]).await;
    both_say(">its data is gone<").await;
    // Redis exits without a reply.
    redis::cmd("SHUTDOWN").arg("NOSAVE").exec_async(&mut redis.connect().await).await.ok();
    both_say(">Redis is down<").await;
    assert!(!server.get("/products").await.text.contains("Open it"));
}

#[tokio::test]
#[ignore = "slow"]
async fn a_frozen_store_does_not_hide_the_audits_of_others() {
    use crate::support::sql_servers::Postgres;

    let postgres = Postgres::shared().await;
    let (redis, server) = Redis::with_server(&["--postgres-url", &postgres.url]).await;
    for (lock, stock) in [("postgres-atomic", 77), ("atomic", 88)] {
        server.reset_for(lock, lock, stock).await;
        server.post(&format!("/purchase?product={lock}&lock={lock}")).await.assert_outcome("sold");
    }
    redis.hang();
    list_with(&server, &[">Redis is down<", "1 / 77"]).await;
    redis.wake();
    list_with(&server, &["1 / 88", "1 / 77"]).await;
}

/// The timeline shows only the last holders, but the evidence is about the whole history.
#[tokio::test]
async fn the_event_log_has_the_times_of_the_evidence() {
    for earlier in [0, 40] {
        let server = Server::start(&[]);
        server.reset("p", earlier + 1).await;
        for _ in 0..earlier {
            server.post("/purchase?product=p&lock=safe&ttl=60s").await.assert_outcome("sold");
        }
        server.race_overlapping(2, "product=p&lock=none").await;
        let page = server.get("/products/p").await.text;
        let (log, evidence) = page.split_once("<h2>Evidence</h2>").unwrap();
        let times = Vec::from_iter(evidence.split(" ms").filter_map(|it| it.rsplit(' ').next()));
        let times = Vec::from_iter(times.into_iter().filter(|it| it.parse::<f64>().is_ok()));
        assert!(!times.is_empty(), "{evidence}");
        assert!(times.iter().any(|time| log.contains(&format!(">{time} ms<"))), "{times:?} {log}");
        assert_eq!(log.contains("It begins at "), earlier > 0, "{log}");
    }
}

/// The products of one load test do not push the others off the list, and all stay reachable.
#[tokio::test]
async fn one_load_test_does_not_fill_the_list() {
    let server = Server::start(&[]);
    server.reset("sneakers", 1).await;
    for number in 0..25 {
        server.reset(&format!("k6-mjm0abc-x1y2z3-{number}"), 1).await;
    }
    let page = list_with(&server, &[">sneakers</a>", "22 more named k6-mjm0abc-x1y2z3-*"]).await;
    assert_eq!(page.matches("/products?product=k6-").count(), 25, "{page}");
}

/// The picture of a product shows what has happened, and does not say how a lease will end, or that
/// one has ended which is renewed.
#[tokio::test]
#[ignore = "slow"]
async fn product_timeline_ends_at_the_present() {
    let server = Server::start(&[]);
    let renewed = "locklab_lock_renewals_total{lock=\"watchdog\",outcome=\"renewed\"}";
    // Renewals are a third of a ttl apart, so the first ttl is over after four of them.
    for (lock, ttl, renewals) in [("safe", "300s", 0.0), ("watchdog", "9s", 4.0)] {
        server.reset(lock, 1).await;
        let page = async || server.get(&format!("/products/{lock}")).await.text;
        let check = async {
            until("the holder is seen", async || page().await.contains("holds the lock")).await;
            until("it is renewed", async || server.metric(renewed).await >= renewals).await;
            let page = page().await;
            assert!(page.contains("holds the lock") && !page.contains("ends by its ttl"), "{page}");
        };
        let buy = format!("/purchase?product={lock}&lock={lock}&delay=60s&ttl={ttl}");
        server.disconnect_after(&buy, check).await;
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn the_list_names_a_database_that_is_down() {
    use crate::support::sql_servers::MySql;
    use nix::sys::signal::Signal;

    let mysql = MySql::start().await;
    let server = Server::start(&["--mysql-url", &mysql.url]);
    server.reset_for("mysql-atomic", "p", 1).await;
    server.post("/purchase?product=p&lock=mysql-atomic").await.assert_outcome("sold");
    mysql.signal(Signal::SIGKILL);
    list_with(&server, &[">MySQL is down<"]).await;
}
