//! The runs on `/live` and `/problems`: each has its own failures and findings.

use serde_json::json;

use crate::support::{locklab_server::Server, polling::until, redis_server::Redis};

async fn wait_for_text(server: &Server, path: &str, text: &str) -> String {
    until(text, async || server.get(path).await.text.contains(text)).await;
    server.get(path).await.text
}

#[tokio::test]
#[ignore = "slow"]
async fn a_changed_parameter_ends_a_run_and_its_findings() {
    let server = Server::start(&[]);
    server.reset("p", 99).await;
    let holder = server.hold("/purchase?product=p&ttl=60s", "work").await;
    server.race(12, "product=p&base=7ms").await;
    holder.resume().await;
    let found = server.get("/bottleneck").await.json;
    assert_eq!(found["failures"], json!({ "lock_busy": 12 }));
    assert_eq!(found["bottleneck"]["change"], json!({ "retry": "notify" }), "{found}");
    let live = wait_for_text(&server, "/live", ": 12 failed (12 lock busy), 0 sold").await;
    for text in ["Failures in run", "base=7ms", " · p99 ", "/products?product=p&amp;lock=safe"] {
        assert!(live.contains(text), "{text}");
    }
    wait_for_text(&server, "/problems", "Use <code>retry=notify</code>").await;

    for _ in 0..12 {
        server.post("/purchase?product=p&base=8ms").await.assert_outcome("sold");
    }
    let live = wait_for_text(&server, "/live", ": 12 sold, 0 oversold").await;
    assert!(live.contains(": 12 failed") && !live.contains("Failures in run"));
    assert!(!server.get("/problems").await.text.contains("retry=notify"));
}

#[tokio::test]
#[ignore = "slow"]
async fn a_run_says_that_redis_is_down_or_has_lost_its_data() {
    let (redis, proxy, server) = Redis::behind_proxy(&[]).await;
    server.reset("p", 99).await;
    let buy = async || {
        let request = server.request(reqwest::Method::POST, "/purchase?product=p");
        server.exchange(request.header("X-Run-Id", "sale")).await
    };
    buy().await.assert_outcome("sold");
    proxy.set_upstream("redis://127.0.0.1:1");
    proxy.disconnect();
    let shows = async |text: &str| {
        buy().await;
        server.get("/live").await.text.contains(text)
    };
    until("the outage", async || shows("backend error; Redis is down), 1 sold").await).await;
    redis.send::<()>(&["FLUSHALL"]).await;
    proxy.set_upstream(&redis.url());
    until("the loss", async || shows("; Redis was down; its data is gone), 1 sold").await).await;
}
