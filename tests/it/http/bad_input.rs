//! Invalid input is rejected with a description of the valid values, and has no effect.

use reqwest::{Method, StatusCode};
use serde_json::json;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

use crate::support::locklab_server::{Reply, Server};

/// Each of these is refused, says what is valid, and changes nothing.
#[tokio::test]
async fn bad_input_is_rejected_and_changes_nothing() {
    let server = Server::start(&[]);
    server.reset("default", 5).await;
    let long = "x".repeat(65);
    let bad_queries = [
        ("/purchase?lock=safee", "lock"),
        ("/purchase?lock=", "lock"),
        ("/purchase?lock=SAFE", "lock"),
        ("/purchase?quantity=0", "quantity"),
        ("/purchase?quantity=-1", "quantity"),
        ("/purchase?quantity=%2B1", "quantity"),
        ("/purchase?quantity=1.5", "quantity"),
        ("/purchase?quantity=1001", "quantity"),
        ("/purchase?quantity=1000000000000000000000000000000", "quantity"),
        ("/purchase?quantity=one", "quantity"),
        ("/purchase?product=a%20b", "product"),
        ("/purchase?product=a%2Fb", "product"),
        ("/purchase?product=%00", "product"),
        ("/purchase?product=%ff", "product"),
        ("/purchase?product=", "product"),
        (&format!("/purchase?product={long}"), "product"),
        ("/purchase?delay=61s", "delay"),
        ("/purchase?delay=-1", "delay"),
        ("/purchase?delay=1h", "delay"),
        ("/purchase?ttl=0", "ttl"),
        ("/purchase?ttl=601s", "ttl"),
        ("/purchase?ttl=1500us", "ttl"),
        ("/purchase?lock=redlock&extensions=-1", "extensions"),
        ("/purchase?lock=redlock&extensions=1.5", "extensions"),
        ("/purchase?lock=redlock&extensions=", "extensions"),
        ("/purchase?extensions=1", "extensions"),
        ("/purchase?strict=yes", "strict"),
        ("/purchase?retry=jitters", "retry"),
        ("/purchase?retry=", "retry"),
        ("/purchase?max_retries=1001", "max_retries"),
        ("/purchase?max_retries=-1", "max_retries"),
        ("/purchase?wait=61s", "wait"),
        ("/purchase?base=soon", "base"),
        ("/purchase?cap=1h", "cap"),
        ("/purchase?fault=crash", "fault"),
        ("/purchase?fault=crash@nowhere", "fault"),
        ("/purchase?fault=pause:61s@write", "fault"),
        ("/purchase?lock=safe&fault=crash@between-setnx-and-expire", "fault"),
        ("/purchase?lock=none&fault=crash@acquire", "fault"),
        ("/purchase?LOCK=safe", "LOCK"),
        ("/purchase?lock=safe&lock=safe", "lock"),
        ("/purchase?lock=safe&lock_strategy=none", "lock"),
        ("/purchase?items=%7B%22product%22:%22a%22,%22product%22:%22b%22%7D", "items"),
        ("/reset?stock=1000000001", "stock"),
        ("/reset?stock=-1", "stock"),
        ("/reset?stock=0.5", "stock"),
        ("/reset?product=%7Bdefault%7D", "product"),
        ("/reset?quantity=1", "quantity"),
        ("/stock/default?lock=safee", "lock"),
        ("/stock/a%20b", "product"),
        ("/stock/default?x=1", "x"),
        ("/audit/%7B%7D", "product"),
        ("/stock/%ff", "product"),
        ("/audit/%ff", "product"),
    ];
    for (path, parameter) in bad_queries {
        let reply = server.get(path).await.with_status(400);
        assert_eq!(reply.json["parameter"], parameter, "{path}: {}", reply.text);
        assert!(!reply.json["valid"].is_null(), "{path} says what is valid: {}", reply.text);
    }
    let mistyped = [("/purchase?lock=saef", "safe"), ("/reset?stok=1", "stock")];
    for (path, suggestion) in mistyped {
        let detail = server.get(path).await.json["detail"].to_string();
        assert!(detail.contains("did you mean") && detail.contains(suggestion), "{path}: {detail}");
    }
    let bad_bodies = [
        json!({"quantity": 0}),
        json!({"quantity": -1}),
        json!({"quantity": 1.5}),
        json!({"quantity": 1e30}),
        json!({"quantity": "one"}),
        json!({"quantity": null}),
        json!({"quantity": null, "items": null}),
        json!({"quantiy": null}),
        json!({"items": [null]}),
        json!({"items": [{"product": null}]}),
        json!({"quantity": [1]}),
        json!({"quantity": true}),
        json!({"product_id": ""}),
        json!({"product_id": {"a": 1}}),
        json!({"product_id": -5}),
        json!({"product_id": 1.5}),
        json!({"product_id": 1e30}),
        json!({"lock_strategy": 1}),
        json!({"lock": "redlock", "extensions": "one"}),
        json!({"lock": "redlock", "extensions": 11}),
        json!({"strict": "yes"}),
        json!({"items": []}),
        json!({"fault": ["crash@write", 1]}),
        json!({"fault": "crash@write"}),
        json!({"fault": [["crash@write"]]}),
        json!({"fault": vec!["pause:0@write"; 9]}),
        json!({"quantity": [1, 2]}),
    ];
    for body in bad_bodies {
        let reply = server.post_json("/purchase", &body).await.with_status(400);
        assert!(!reply.json["valid"].is_null(), "{body} says what is valid: {}", reply.text);
    }
    let stock = server.get("/stock/default").await.json;
    assert_eq!((&stock["stock"], &stock["sold"]), (&json!(5), &json!(0)));
}

/// A body that is not one JSON object of parameters.
#[tokio::test]
async fn bad_bodies_are_rejected_and_change_nothing() {
    let server = Server::start(&[]);
    server.reset("default", 5).await;
    let send = async |body: &str, content_type: Option<&str>| -> Reply {
        let mut request = server.request(Method::POST, "/purchase").body(body.to_owned());
        if let Some(content_type) = content_type {
            request = request.header("content-type", content_type);
        }
        server.exchange(request).await
    };
    let json_type = Some("application/json");
    let deep = "[".repeat(10_000);
    for body in [
        "{",
        "[]",
        "1",
        "null",
        "\"x\"",
        "{\"quantity\":1}{}",
        "{quantity:1}",
        "\u{feff}\u{feff}{}",
        "{\"quantity\":1e999}",
        "{\"items\":[{\"product\":\"default\",\"product\":\"another\"}]}",
        &deep,
    ] {
        let reply = send(body, json_type).await.with_status(400);
        assert!(reply.json["detail"].as_str().unwrap().contains("JSON object"), "{}", reply.text);
    }
    for (parameter, duplicate) in [
        ("quantity", "{\"quantity\":1,\"quantity\":2}"),
        ("items", "{\"items\":[{\"product\":\"default\"}],\"items\":[{\"product\":\"another\"}]}"),
    ] {
        let reply = send(duplicate, json_type).await.with_status(400);
        assert_eq!(reply.json["parameter"], parameter, "{}", reply.text);
    }
    for content_type in [Some("text/plain"), Some("application/x-www-form-urlencoded"), None] {
        let reply = send("{}", content_type).await.with_status(415);
        assert!(reply.json["detail"].as_str().unwrap().contains("application/json"));
    }
    for megabytes in [1, 20] {
        let large = format!("{{\"product_id\":\"{}\"}}", "x".repeat(megabytes * 1_000_000));
        assert_eq!(send(&large, json_type).await.status, StatusCode::PAYLOAD_TOO_LARGE);
    }
    // A charset does no harm.
    send("{\"quantity\":1}", Some("Application/JSON; charset=utf-8")).await.assert_outcome("sold");
    assert_eq!(server.get("/stock/default").await.json["sold"], 1);
}

/// No request here ever ends, so the reply cannot have waited for that.
#[tokio::test]
async fn a_request_past_a_limit_is_rejected_at_once_and_told_the_limit() {
    let server = Server::start(&[]);
    let address = server.url.trim_start_matches("http://");
    let head = format!("POST /purchase HTTP/1.1\r\nhost: {address}\r\n");
    let json = format!("{head}content-type: application/json\r\n");
    let large = "x".repeat(1 << 20);
    for (request, status, limit) in [
        (format!("GET /purchase?product={large}"), 431, "65536 bytes"),
        (format!("{head}cookie: {large}"), 431, "65536 bytes"),
        (format!("{head}{}", "a: b\r\n".repeat(200)), 431, "100 headers"),
        (format!("{json}content-length: 1000000000\r\n\r\n"), 413, "16384 bytes"),
        (format!("{json}transfer-encoding: chunked\r\n\r\nffffff\r\n{large}"), 413, "16384 bytes"),
    ] {
        let mut socket = TcpStream::connect(address).await.unwrap();
        socket.write_all(request.as_bytes()).await.unwrap();
        let mut reply = Vec::new();
        while !reply.ends_with(b"}\n") {
            assert_ne!(socket.read_buf(&mut reply).await.unwrap(), 0, "{status}: {reply:?}");
        }
        let reply = String::from_utf8(reply).unwrap();
        assert!(
            reply.starts_with(&format!("HTTP/1.1 {status}")) && reply.contains(limit),
            "{reply}"
        );
    }
}
