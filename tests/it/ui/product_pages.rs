//! The product pages: audit results and history.

use reqwest::StatusCode;

use crate::support::{locklab_server::Server, polling::until};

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
#[cfg(feature = "slow-tests")]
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
