//! Each failed request has its reason in the response and in the metric.

use crate::support::{
    locklab_server::{Reply, Server},
    metrics::total,
};

/// Fails unless the reply has this reason, which was counted once under this strategy.
async fn assert_reason(server: &Server, reply: Reply, lock: &str, reason: &str) {
    assert_eq!(reply.json["reason"], reason, "{}", reply.text);
    let series = format!("locklab_purchase_failures_total{{lock=\"{lock}\",reason=\"{reason}\"}}");
    assert_eq!(server.metric(&series).await, 1.0, "{series}");
}

#[tokio::test]
async fn only_a_failed_purchase_has_a_reason() {
    let server = Server::start(&[]);
    server.reset("default", 1).await;
    for outcome in ["sold", "sold_out"] {
        let reply = server.post("/purchase").await.assert_outcome(outcome);
        assert_eq!(reply.json.get("reason"), None);
    }
    assert_eq!(total(&server.get("/metrics").await.text, "locklab_purchase_failures_total"), 0.0);

    server.reset("p", 9).await;
    let holder = server.hold("/purchase?product=p&ttl=60s", "work").await;
    let busy = server.post_with_key("/purchase?product=p", "key").await;
    let replay = server.post_with_key("/purchase?product=p", "key").await;
    assert_eq!(replay.assert_outcome("busy").json.get("reason"), None);
    assert_reason(&server, busy, "safe", "lock_busy").await;
    let reused = server.post_with_key("/purchase?product=p&quantity=2", "key").await;
    assert_reason(&server, reused.with_status(422), "safe", "idempotency_key").await;
    server.reset("p", 9).await;
    assert_reason(&server, holder.resume().await, "safe", "reset").await;

    let loser = server.hold("/purchase?product=p&lock=optimistic", "work").await;
    server.post("/purchase?product=p&lock=optimistic").await.assert_outcome("sold");
    assert_reason(&server, loser.resume().await, "optimistic", "conflict").await;

    let missing = server.post("/purchase?product=missing").await;
    assert_reason(&server, missing.with_status(404), "safe", "not_found").await;
    let crashed = server.post("/purchase?product=p&ttl=10m&fault=crash@after-acquire").await;
    assert_reason(&server, crashed, "safe", "crashed").await;
    assert_reason(&server, server.post("/purchase?product=p").await, "safe", "dead_holder").await;
}

#[tokio::test]
async fn a_stale_holder_failed_because_its_lease_expired() {
    let server = Server::start(&[]);
    server.reset("p", 9).await;
    let path = "/purchase?product=p&lock=fenced&retry=notify&wait=60s";
    let stale = server.hold(&format!("{path}&ttl=300ms"), "before-write").await;
    server.post(&format!("{path}&ttl=60s")).await.assert_outcome("sold");
    assert_reason(&server, stale.resume().await, "fenced", "lease_expired").await;
}

#[tokio::test]
async fn a_request_that_was_shed_counts_for_its_strategy() {
    let server = Server::start(&["--max-in-flight=1"]);
    let _holder = server.hold("/purchase?ttl=60s", "work").await;
    let shed = server.post("/purchase?lock=atomic").await.with_status(503);
    assert_reason(&server, shed, "atomic", "rejected").await;
}
