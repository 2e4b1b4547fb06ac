//! Behaviour specific to the Redis store, tested without the HTTP server.

use std::sync::Arc;

use locklab_locks::clients::{
    metrics::{BackendKind, BackendMetrics},
    redis::{RedisClient, RedisOptions},
};
use locklab_shop::{stock::redis::RedisStock, strategy::server::Store};
use tokio::time::Duration;

use crate::support::{
    polling::until,
    proxy::Proxy,
    redis_server::Redis,
    stock_driver::{StockDriver, product},
    timeouts::BACKEND_TIMEOUT,
};

async fn driver(url: String) -> StockDriver {
    let options = RedisOptions { timeout: BACKEND_TIMEOUT, ..RedisOptions::new(url) };
    let metrics = BackendMetrics::noop(BackendKind::Redis, "redis");
    let client = RedisClient::connect(&options, metrics).await.unwrap();
    StockDriver::new(Box::new(RedisStock::new(Arc::new(client), 1_000)), Store::Redis)
}

/// A product that is kept for longer is kept with its history.
#[tokio::test]
async fn product_and_history_expire_together() {
    let redis = Redis::start().await;
    let it = driver(redis.url()).await;
    it.stock.reset(&product("p"), 1).await.unwrap();
    it.stock.record(&it.pending_records("p", 1, None)).await.unwrap();
    let keys = ["inventory:p", "ledger:p", "history:p", "recorded:p"];
    for key in keys {
        assert_eq!(redis.send::<i64>(&["EXPIRE", key, "1000"]).await, 1, "{key} is there");
    }
    it.stock.keep(&[product("p")]).await.unwrap();
    for key in keys {
        assert!(redis.send::<i64>(&["TTL", key]).await > 1_000, "{key} ends before the others");
    }
}

/// For `optimistic`, a change of the expiry is a change of the product: there is hardly ever one.
#[tokio::test]
async fn expiry_refresh_rarely_modifies_the_product() {
    let redis = Redis::start().await;
    let it = driver(redis.url()).await;
    it.stock.reset_for(&product("p"), 1, Duration::from_secs(3_600)).await.unwrap();
    until("it has time to spare", async || {
        it.stock.keep(&[product("p")]).await.unwrap();
        redis.send::<i64>(&["TTL", "ledger:p"]).await > 3_600
    })
    .await;
    let mut buyer = redis.connect().await;
    let () = redis::cmd("WATCH")
        .arg(&["inventory:p", "ledger:p"])
        .query_async(&mut buyer)
        .await
        .unwrap();
    it.stock.keep(&[product("p")]).await.unwrap();
    let sold: Option<(i64,)> =
        redis::pipe().atomic().decr("inventory:p", 1).query_async(&mut buyer).await.unwrap();
    assert_eq!(sold, Some((0,)));
}

/// Another program has added to a history what is no record, and not even text: all others are
/// read.
#[tokio::test]
async fn malformed_record_does_not_hide_the_history() {
    let redis = Redis::start().await;
    let it = driver(redis.url()).await;
    let product = product("p");
    it.stock.reset(&product, 1).await.unwrap();
    it.stock.record(&it.pending_records("p", 1, None)).await.unwrap();
    let add = "return redis.call('RPUSH', 'history:p', '\\255')";
    assert_eq!(redis.send::<i64>(&["EVAL", add, "0"]).await, 2);
    let evidence = it.stock.evidence(&product).await.unwrap().unwrap();
    assert_eq!((evidence.recorded, evidence.history.len()), (2, 1));
}

/// A product is reset between two pieces of its history: nothing from before is told.
#[tokio::test]
async fn no_history_is_read_across_a_reset() {
    let redis = Redis::start().await;
    let proxy = Proxy::start(&redis.url()).await;
    let it = driver(proxy.url()).await;
    let product = product("p");
    it.stock.reset(&product, 1).await.unwrap();
    it.stock.record(&it.pending_records("p", 300, None)).await.unwrap();
    // Only who reads a history sends this, once for each piece.
    proxy.hold_after(1, "LRANGE");
    let reset = async {
        proxy.held().await;
        it.stock.reset(&product, 2).await.unwrap();
        proxy.pass();
    };
    let (evidence, ()) = tokio::join!(it.stock.evidence(&product), reset);
    let evidence = evidence.unwrap().unwrap();
    let actual = (evidence.tally.initial, evidence.recorded, evidence.history.len());
    assert_eq!(actual, (2, 0, 0));
}
