//! The HTTP contract: which requests are accepted, and that rejected ones change nothing.

mod flag_values;
mod lenient_parsing;
mod proxy_headers;

use std::io::ErrorKind;

use reqwest::{Method, StatusCode};
use serde_json::{Value, json};
use tokio::{io::AsyncWriteExt, net::TcpStream};

use crate::support::{backends::Backends, locklab_server::Server, polling::until};

/// The requests and replies that existing clients rely on, to the letter.
#[tokio::test]
async fn api_is_compatible_with_the_php_lab() {
    let server = Server::start(&[]);
    let reset = server.post_json("/reset", &json!({"product_id": "p", "stock": 1})).await;
    assert_eq!(reset.json, json!({"status": "ok", "product_id": "p", "stock": 1}));
    let order = json!({"product_id": "p", "quantity": 1, "lock_strategy": "safe"});

    let sold = server.post_json("/purchase", &order).await.with_status(200);
    assert_eq!(sold.json["success"], true);
    assert_eq!(sold.json["process_id"], server.pid());
    assert_eq!(sold.json["lock_acquired"], true);
    assert_eq!((&sold.json["stock_before"], &sold.json["stock_after"]), (&json!(1), &json!(0)));
    assert!(sold.json["duration_ms"].as_f64().unwrap() >= 1.0, "the work alone takes 1 ms");
    assert_eq!(sold.json["error"], Value::Null);

    let sold_out = server.post_json("/purchase", &order).await;
    assert_eq!((sold_out.status, &sold_out.json["success"]), (StatusCode::OK, &json!(false)));
    assert_eq!(sold_out.json["error"], "Insufficient stock");
    assert_eq!(sold_out.json["stock_before"], 0);

    let stock = server.get("/stock/p").await.json;
    assert_eq!((&stock["product_id"], &stock["stock"]), (&json!("p"), &json!(0)));
}

/// What we add to it.
#[tokio::test]
async fn purchase_response_has_all_members() {
    let server = Server::start(&[]);
    server.reset("p", 5).await;
    let reply = server.get("/purchase?lock=safe&product=p&quantity=2&delay=5ms&ttl=60s").await;
    let json = &reply.json;
    assert_eq!((reply.outcome(), &json["lock"]), ("sold", &json!("safe")));
    assert_eq!((&json["retries"], &json["fencing_token"]), (&json!(0), &Value::Null));
    assert_eq!(json["ttl_violated"], false);
    assert_eq!(json["order_id"].as_str().unwrap().len(), 32);
    let number = |name: &str| json[name].as_f64().unwrap();
    assert!(number("hold_ms") >= 5.0, "the work is part of the hold");
    assert!(number("duration_ms") >= number("wait_ms") + number("hold_ms"));
    assert_eq!(reply.header("cache-control"), "no-store");
    let timing = reply.header("server-timing");
    assert!(["locklab;dur=", "work;dur=", "backend;dur="].iter().all(|it| timing.contains(it)));
    let stock = server.get("/stock/p").await.json;
    let expected = json!({
        "product_id": "p", "store": "redis", "stock": 3, "initial": 5, "sold": 2, "oversold": 0,
        "lost_updates": 0,
    });
    assert_eq!(stock, expected);
}

/// The query wins over the body, and both accept the parameters' aliases.
#[tokio::test]
async fn query_parameters_override_the_body() {
    let server = Server::start(&[]);
    let body = json!({"product_id": "body", "stock": 3});
    let reply = server.post_json("/reset?product=query", &body).await;
    assert_eq!(reply.json, json!({"status": "ok", "product_id": "query", "stock": 3}));
    let reply = server.post_json("/reset?product_id=query&stock=4", &body).await;
    assert_eq!(reply.json, json!({"status": "ok", "product_id": "query", "stock": 4}));
    let reply = server.post_json("/reset", &json!({"product": 17, "stock": 2.0})).await;
    assert_eq!(reply.json, json!({"status": "ok", "product_id": "17", "stock": 2}));
    // What does not count has to be valid, too.
    let reply = server.post_json("/reset?stock=4", &json!({"stock": "many"})).await;
    assert_eq!(
        (reply.status, &reply.json["parameter"]),
        (StatusCode::BAD_REQUEST, &json!("stock"))
    );
}

/// `strict` is for tools that see nothing but the status.
#[tokio::test]
async fn strict_maps_outcomes_to_statuses() {
    let server = Server::start(&[]);
    server.reset("p", 1).await;
    let buy = "/purchase?product=p&lock=safe&ttl=60s&strict=true";
    let holder = server.hold(buy, "work").await;
    server.post(buy).await.assert_outcome("busy").with_status(423);
    holder.resume().await.assert_outcome("sold").with_status(200);
    server.post(buy).await.assert_outcome("sold_out").with_status(409);
}

/// A body on GET would be ignored by half of the world's proxies: it is refused. Without any
/// parameter there is something to buy: the first `curl` of a newcomer.
#[tokio::test]
async fn get_takes_no_body_and_head_buys_nothing() {
    let server = Server::start(&[]);
    let request = server.request(Method::GET, "/purchase").json(&json!({"lock": "none"}));
    assert_eq!(server.exchange(request).await.status, StatusCode::BAD_REQUEST);
    for path in ["/purchase", "/reset"] {
        let reply = server.exchange(server.request(Method::HEAD, path)).await.with_status(405);
        assert_eq!(reply.header("allow"), "GET, POST");
    }
    let stock = server.get("/stock/default").await.json;
    assert_eq!((&stock["initial"], &stock["sold"]), (&json!(100), &json!(0)));
    assert_eq!(server.get("/purchase").await.assert_outcome("sold").json["lock"], "safe");
    assert_eq!(server.get("/reset").await.json["stock"], 1);
}

#[tokio::test]
async fn a_read_without_a_product_is_about_the_default_one() {
    let server = Server::start(&[]);
    server.reset("other", 3).await;
    let sale = server.post("/purchase?ttl=60s").await;
    for route in ["/stock", "/audit"] {
        let reply = server.get(route).await.with_status(200);
        assert_eq!(reply.json["product_id"], "default");
        assert_eq!(reply.json["sold"], 1);
        assert_eq!(server.get(&format!("{route}?product_id=other")).await.json["initial"], 3);
    }
    let history = server.get("/history").await.with_status(200);
    assert!(history.text.contains(sale.json["order_id"].as_str().unwrap()), "{}", history.text);
}

#[tokio::test]
async fn liveness_probes_answer_under_any_host_name() {
    let server = Server::start(&[]);
    for path in ["/livez", "/health", "/healthz"] {
        let probe = server.request(Method::GET, path).header("host", "locklab.example");
        assert_eq!(server.exchange(probe).await.with_status(200).json["status"], "alive", "{path}");
    }
}

#[tokio::test]
async fn a_failed_purchase_reports_its_retries() {
    let server = Server::start(&[]);
    let holder = server.hold("/purchase?ttl=60s", "work").await;
    let crash = "/purchase?retry=notify&wait=60s&fault=crash@after-acquire";
    let release = async {
        let contended = async || server.lock_total("safe", "attempts", "contended").await > 0.0;
        until("the second purchase meets the lock", contended).await;
        holder.resume().await
    };
    let (failed, _) = tokio::join!(server.post(crash), release);
    let retries = server.metric("locklab_purchase_retries_total{lock=\"safe\"}").await;
    assert_eq!(failed.with_status(500).json["retries"].as_f64(), Some(retries));
}

#[tokio::test]
async fn unknown_routes_methods_and_products() {
    let server = Server::start(&[]);
    let reply = server.get("/purchases").await.with_status(404);
    assert_eq!(reply.header("content-type"), "application/problem+json");
    assert!(reply.json["detail"].as_str().unwrap().contains("\"/purchase\""), "{}", reply.text);
    let reply = server.exchange(server.request(Method::DELETE, "/purchase")).await.with_status(405);
    assert_eq!(reply.header("content-type"), "application/problem+json");
    assert_eq!(reply.header("allow"), "GET, POST");
    for path in ["/stock/nothing", "/audit/nothing", "/purchase?product=nothing"] {
        let reply = server.get(path).await.with_status(404);
        assert!(reply.json["detail"].as_str().unwrap().contains("/reset?product=nothing"));
    }
    for lock in ["none", "atomic"] {
        server.get(&format!("/purchase?product=nothing&lock={lock}")).await.with_status(404);
    }
}

/// A product that was sold from two stores has two ledgers. A client that asks has to say which one
/// is meant, and is not shown one by chance.
#[tokio::test]
#[ignore = "slow"]
async fn product_in_two_stores_requires_a_strategy() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    server.reset("p", 5).await;
    let stores = [("atomic", "redis"), ("postgres-atomic", "postgres")];
    for (lock, _) in stores {
        server.post(&format!("/purchase?product=p&lock={lock}")).await.assert_outcome("sold");
    }
    for route in ["stock", "audit", "history"] {
        let reply = server.get(&format!("/{route}/p")).await.with_status(400);
        assert_eq!(reply.json["parameter"], "lock", "{route}: {}", reply.text);
        let detail = reply.json["detail"].as_str().unwrap();
        assert!(stores.iter().all(|(_, store)| detail.contains(store)), "{route}: {detail}");
    }
    for (lock, store) in stores {
        let audit = server.audit_for(lock, "p").await;
        assert_eq!((&audit["store"], &audit["sold"]), (&json!(store), &json!(1)), "{audit}");
    }
}

/// A store or a lock service that the server was not told of will not be there a second later:
/// no client is told to try again, but what to do. Everything else sells.
#[tokio::test]
async fn unconfigured_backend_is_not_retryable() {
    let server = Server::start(&[]);
    let store_routes = ["/reset", "/stock/default", "/audit/default", "/history/default"];
    for (lock, flag, paths) in [
        ("postgres-atomic", "--postgres-url", &store_routes[..]),
        ("redlock", "--redlock-urls", &[]),
        ("etcd", "--etcd-endpoints", &[]),
        ("zookeeper", "--zookeeper-hosts", &[]),
    ] {
        server.post(&format!("/purchase?lock={lock}")).await.assert_outcome("unavailable");
        for path in paths.iter().chain(&["/purchase"]) {
            let reply = server.get(&format!("{path}?lock={lock}")).await.with_status(503);
            assert!(reply.text.contains(flag), "{path}: {}", reply.text);
            assert_eq!(reply.header("retry-after"), "", "{path}: it would not help");
        }
    }
    server.post("/purchase").await.assert_outcome("sold");
}

#[tokio::test]
async fn status_endpoints_describe_the_server() {
    let server = Server::start(&[]);
    assert_eq!(server.get("/livez").await.json["status"], "alive");
    server.wait_until_ready().await;
    let ready = server.get("/readyz").await;
    let redis = json!({"name": "redis", "up": true, "circuit": "closed", "fullness": 0.0});
    assert_eq!(ready.json, json!({"status": "ready", "backends": [redis]}));
    let strategies = server.get("/strategies").await.json;
    let safe = strategies["strategies"].as_array().unwrap().iter().find(|it| it["name"] == "safe");
    let expected = json!({
        "name": "safe",
        "summary": "The request acquires a Redis lock with SET NX PX. To release the lock, the \
            request deletes the key only if it is still the owner.",
        "store": "redis",
        "lock_service": "redis",
        "exclusion": "lease", "guarantee": "exact_within_ttl",
        "correct": true, "correct_after_ttl": false,
        "expected": "exact while work < ttl", "available": true, "reason": null,
        "sells_carts": true,
        "extends_leases": false,
        "renews_leases": false,
        "mistakes": ["fail-open", "read-before-lock", "early-release", "wrong-key", "get-then-set"],
        "steps": [
            "acquire", "after-acquire", "read", "work", "before-write", "write", "after-write",
            "release",
        ],
    });
    assert_eq!(safe, Some(&expected));
    let page = server.get("/").await;
    assert!(page.header("content-type").starts_with("text/html"));
    for link in page.text.split("href=\"").skip(1).filter_map(|it| it.split('"').next()) {
        assert_eq!(server.get(link).await.status, StatusCode::OK, "{link}");
    }
}

/// With an admin token, a reset needs it; without it, nothing changes.
#[tokio::test]
async fn the_admin_token_guards_resets() {
    let server = Server::start(&["--admin-token", "s3cret"]);
    let reset = |token: &str| {
        server.request(Method::POST, "/reset?stock=9").header("authorization", token.to_owned())
    };
    for token in ["", "Bearer", "Bearer ", "Bearer wrong", "Basic s3cret", "Bearer s3cre"] {
        let reply = server.exchange(reset(token)).await.with_status(401);
        assert_eq!(reply.header("www-authenticate"), "Bearer");
    }
    server.post("/purchase?fault=crash@write").await.with_status(401);
    assert_eq!(server.get("/stock/default").await.json["initial"], 100);
    assert_eq!(server.exchange(reset("bearer s3cret")).await.status, StatusCode::OK);
    assert_eq!(server.get("/stock/default").await.json["initial"], 9);
}

/// Who asks and asks, and never reads an answer, is left: all of them wait in memory.
#[tokio::test]
#[ignore = "slow"]
async fn client_that_never_reads_is_disconnected() {
    let server = Server::start(&[]);
    let address = server.url.trim_start_matches("http://").to_owned();
    let mut stream = TcpStream::connect(&address).await.unwrap();
    let request = format!("GET /openapi.json HTTP/1.1\r\nhost: {address}\r\n\r\n");
    stream.write_all(request.repeat(1_000).as_bytes()).await.unwrap();
    until("the connection is closed", async || {
        // It has to be written to, for nothing of it is read.
        let written = stream.try_write(b"\r\n");
        written.is_err_and(|error| error.kind() != ErrorKind::WouldBlock)
    })
    .await;
    assert_eq!(server.get("/livez").await.status, StatusCode::OK);
}

/// A number without a unit counts µs in one parameter, and ms in the others: the reply says so.
#[tokio::test]
async fn response_reports_assumed_units() {
    let server = Server::start(&[]);
    let reply = server.get("/purchase?delay=100&ttl=2000&wait=1.5").await;
    let parsed = json!({ "delay": "100us", "ttl": "2000ms", "wait": "1.5ms" });
    assert_eq!(reply.json["understood"], parsed);
    let reply = server.get("/purchase?delay=1ms&ttl=2s&wait=0").await;
    assert!(reply.json.get("understood").is_none(), "{}", reply.text);
    // And so it is done: 100 ms of work. As many ms would be more than a purchase may take.
    let reply = server.get("/purchase?delay=100000").await.assert_outcome("sold");
    assert!(reply.json["hold_ms"].as_f64().unwrap() >= 100.0, "{}", reply.text);
}
