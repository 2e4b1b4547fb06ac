//! The audit's `tested` counts only contention for stock, whatever the history keeps.

use crate::support::{locklab_server::Server, redis_server::Redis};

const BUY: &str = "/purchase?product=p&lock=safe&ttl=60s";

/// One purchase finds the lock held by another, which pauses at `step`.
async fn collide(server: &Server, step: &str) {
    let holder = server.hold(BUY, step).await;
    server.post(BUY).await.assert_outcome("busy");
    holder.resume().await;
}

#[tokio::test]
async fn collisions_after_the_last_sale_test_nothing() {
    for history in ["--history=1000", "--history=2", "--history=0"] {
        let server = Server::start(&[history]);
        server.reset("p", 1).await;
        collide(&server, "release").await;
        assert_ne!(server.audit("p").await["tested"], "yes", "{history}");
        collide(&server, "read").await;
        let audit = server.audit("p").await;
        assert!(audit["sold"] == 1 && audit["tested"] != "yes", "{history}: {audit}");
    }
}

#[tokio::test]
async fn a_collision_for_stock_outlives_its_records_but_not_a_reset() {
    for history in ["--history=2", "--history=0"] {
        let (redis, server) = Redis::with_server(&[history]).await;
        let other = redis.server(&[history]);
        server.reset("p", 1).await;
        collide(&server, "work").await;
        for _ in 0..3 {
            server.post(BUY).await.assert_outcome("sold_out");
        }
        assert_eq!(server.audit("p").await["tested"], "yes", "{history}");
        let elsewhere = if history == "--history=0" { "unknown" } else { "yes" };
        assert_eq!(other.audit("p").await["tested"], elsewhere);
        other.reset("p", 1).await;
        assert_eq!(server.audit("p").await["tested"], "unknown", "{history}");
        server.post(BUY).await.assert_outcome("sold");
        assert_ne!(server.audit("p").await["tested"], "yes", "{history}");
    }
}

#[tokio::test]
async fn without_a_history_each_kind_of_strategy_is_judged() {
    let server = Server::start(&["--history=0"]);
    for (lock, expected) in [("atomic", "yes"), ("none", "race_missed"), ("optimistic", "unknown")]
    {
        server.reset("p", 9).await;
        server.post(&format!("/purchase?product=p&lock={lock}")).await.assert_outcome("sold");
        assert_eq!(server.audit("p").await["tested"], expected, "{lock}");
    }
    let buy = "/purchase?product=p&lock=optimistic";
    let overtaken = server.hold(buy, "work").await;
    server.post(buy).await.assert_outcome("sold");
    overtaken.resume().await;
    assert_eq!(server.audit("p").await["tested"], "yes");
}
