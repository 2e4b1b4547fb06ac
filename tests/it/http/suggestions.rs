//! A mistyped value, parameter or route gets a suggestion, and the list of valid ones once.

use serde_json::json;

use crate::support::{binary::usage_error, locklab_server::Server};

#[tokio::test]
async fn typos_and_guesses_get_a_suggestion_before_the_list() {
    let server = Server::start(&[]);
    server.reset("default", 5).await;
    let values = [
        ("save", "safe"),
        ("SAFE", "safe"),
        ("redis", "safe"),
        ("setnx", "safe"),
        ("redisson", "watchdog"),
        ("postgres", "postgres-row"),
        ("pg", "postgres-row"),
        ("postgres_advisory", "postgres-advisory"),
        ("mysql", "mysql-row"),
        ("zk", "zookeeper"),
    ];
    let parameters = [
        ("lok", "lock"),
        ("strategy", "lock"),
        ("timeout", "wait"),
        ("qty", "quantity"),
        ("sku", "product"),
        ("maxRetries", "max_retries"),
        ("expiry", "ttl"),
    ];
    let routes = [
        ("/purchace", "/purchase"),
        ("/purchase/", "/purchase"),
        ("/v1/purchase", "/purchase"),
        ("/buy", "/purchase"),
        ("/ping", "/livez"),
        ("/stok/default", "/stock/default"),
        ("/audit/default/", "/audit/default"),
    ];
    // The path, its status, the suggestion, and another entry of the list.
    let mut cases = vec![
        ("/reset?qty=1".to_owned(), 400, "stock", "keep"),
        ("/purchase?retry=backoff".to_owned(), 400, "exponential", "decorrelated"),
    ];
    cases.extend(
        values.map(|(it, suggestion)| (format!("/purchase?lock={it}"), 400, suggestion, "layered")),
    );
    cases.extend(
        parameters.map(|(it, suggestion)| (format!("/purchase?{it}=1"), 400, suggestion, "strict")),
    );
    cases.extend(routes.map(|(it, suggestion)| (it.to_owned(), 404, suggestion, "/metrics")));
    for (path, status, suggestion, listed) in cases {
        let reply = server.get(&path).await.with_status(status);
        let detail = reply.json["detail"].as_str().unwrap();
        assert!(detail.ends_with(&format!("; did you mean {suggestion:?}?")), "{path}: {detail}");
        assert!(reply.json["valid"].as_array().unwrap().contains(&json!(listed)), "{path}");
        assert_eq!(reply.text.matches(listed).count(), 1, "{path}: {}", reply.text);
        assert!(reply.text.find("did you mean") < reply.text.find(listed), "{}", reply.text);
    }
    for path in ["/purchase?lock=xyz", "/purchase?xyz=1", "/xyz"] {
        let reply = server.get(path).await;
        assert!(!reply.text.contains("did you mean"), "{path}: {}", reply.text);
        assert!(reply.json["valid"].is_array(), "{path}: {}", reply.text);
    }
    assert_eq!(server.get("/stock/default").await.json["sold"], 0, "an alias is never accepted");
}

#[tokio::test]
async fn the_error_page_has_the_suggestion_and_the_list() {
    let server = Server::start(&[]);
    let request = server.request(reqwest::Method::GET, "/purchase?lock=redis");
    let page = server.exchange(request.header("accept", "text/html")).await.text;
    let parts = ["did you mean &quot;safe&quot;?", "layered"];
    let positions = parts.map(|it| page.find(it).unwrap_or_else(|| panic!("{it}: {page}")));
    assert!(positions.is_sorted(), "{page}");
}

#[test]
fn no_tip_names_a_hidden_flag() {
    let error = usage_error(&["oversell", "--delai", "300"]);
    assert!(!error.contains("--delay"), "{error}");
    // These are flags of the server, which every command accepts.
    assert!(!usage_error(&["advise", "--rate", "300"]).contains("--drain-timeout"));
    assert!(usage_error(&["advise", "--redis-ulr", "x"]).contains("did you mean '--redis-url'"));
}
