//! The reply to a ticket is deleted once delivered, unless it still prevents a second sale.

use locklab_locks::clients::redis::RedisMode;
use locklab_shop::{
    order::Order,
    outcome::Outcome,
    product::Product,
    stock::idempotency::IdempotencyRecord,
    strategy::{StrategyId, server::Store},
};
use nix::sys::signal::Signal;
use tokio::time;

use crate::support::{
    lock_harness::LockHarness,
    locklab_server::{Reply, assert_sold},
    polling::until,
    redis_server::Redis,
    simulated_shops::ms,
    timeouts::DEADLINE,
};

const BUY: &str = "/purchase?product=p&lock=queue&wait=60s";

async fn keys(redis: &Redis, pattern: &str) -> usize {
    redis.send::<Vec<String>>(&["KEYS", pattern]).await.len()
}

#[tokio::test]
async fn a_delivered_reply_leaves_no_key() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 2).await;
    for (more, outcome) in [("", "sold"), ("&fault=pause:1ms@work", "sold"), ("", "sold_out")] {
        server.post(&format!("{BUY}{more}")).await.assert_outcome(outcome);
        for pattern in ["answer:*", "delivered:*", "locklab:queue:*"] {
            let description = format!("no {pattern} after {outcome}{more}");
            until(&description, async || keys(&redis, pattern).await == 0).await;
        }
    }
    assert_sold(&server.audit("p").await, 2);
}

#[tokio::test]
async fn reply_is_retained_while_its_ticket_can_be_redelivered() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 9).await;
    server.post_with_key(BUY, "key").await.assert_outcome("sold");
    assert_eq!(keys(&redis, "answer:*").await, 1, "the client may retry with its key");
    // The reply is read only after a later election: the ticket's server is stopped meanwhile.
    let other = redis.server(&[]);
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let elections = async {
        until("the ticket is queued", async || keys(&redis, "locklab:queue:*").await == 1).await;
        server.signal(Signal::SIGSTOP);
        redis.release("p").await;
        other.post(BUY).await.assert_outcome("sold");
        until("its reply is deleted", async || keys(&redis, "answer:*").await == 2).await;
        let () = redis.send(&["INCR", "locklab:fence:p"]).await;
        server.signal(Signal::SIGCONT);
    };
    server.post_while(BUY, elections).await.assert_outcome("sold");
    // Acknowledgements are sent in order, so the next one shows that this one was processed.
    server.post(BUY).await.assert_outcome("sold");
    until("a reply is deleted", async || keys(&redis, "answer:*").await < 3).await;
    assert_eq!(keys(&redis, "answer:*").await, 2, "another consumer may have the ticket");
    assert_sold(&server.audit("p").await, 4);
}

#[tokio::test]
async fn a_purchase_does_not_wait_for_its_acknowledgement() {
    // Longer than the test waits, so that a purchase that waits for the acknowledgement fails it.
    let (redis, proxy, server) = Redis::behind_proxy(&["--command-timeout", "60s"]).await;
    server.reset("p", 1).await;
    // Only the acknowledgement has these two keys in a row.
    proxy.hold_at("fence:p\r\n$15\r\nlocklab:queue:p");
    let both = async { tokio::join!(server.post(BUY), proxy.held()).0 };
    time::timeout(DEADLINE, both).await.unwrap().assert_outcome("sold");
    proxy.pass();
    until("the reply is deleted", async || keys(&redis, "answer:*").await == 0).await;
}

/// Under the same fencing token, it could fetch that ticket again just before its buyer deletes the
/// reply, and would then sell it twice.
#[tokio::test]
async fn a_consumer_that_cannot_remove_a_ticket_resigns() {
    let (redis, proxy, server) = Redis::behind_proxy(&[]).await;
    server.reset("p", 9).await;
    let () = redis.send(&["MSET", "lock:p", "a stranger", "locklab:queue:x", "not a list"]).await;
    let mut buyers = Vec::new();
    for length in 1..=3 {
        buyers.push(server.begin(&format!("{BUY}&ttl=60s")));
        until("it is queued", async || {
            redis.send::<u32>(&["LLEN", "locklab:queue:p"]).await == length
        })
        .await;
    }
    // The command that removes the first ticket fails with WRONGTYPE.
    let first: String = redis.send(&["LINDEX", "locklab:queue:p", "0"]).await;
    let removal = |queue: &str| format!("{queue}\r\n${}\r\n{first}", first.len());
    proxy.replace(&removal("locklab:queue:p"), &removal("locklab:queue:x"));
    redis.release("p").await;
    let mut tokens = Vec::new();
    for buyer in buyers {
        tokens.push(
            Reply::to(buyer).await.assert_outcome("sold").json["fencing_token"].as_u64().unwrap(),
        );
        proxy.pass();
    }
    assert!(tokens[0] < tokens[2], "{tokens:?}");
    assert_sold(&server.audit("p").await, 3);
}

/// A reset deletes the result of a sale before the order's own server has read it.
#[tokio::test]
async fn a_reply_that_a_reset_deleted_is_a_conflict() {
    let (redis, [server, other]) = Redis::with_two_servers().await;
    server.reset("p", 9).await;
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let sell_and_reset = async {
        until("the ticket is queued", async || keys(&redis, "locklab:queue:*").await == 1).await;
        server.signal(Signal::SIGSTOP);
        redis.release("p").await;
        other.post(BUY).await.assert_outcome("sold");
        assert_eq!(other.audit("p").await["sold"], 2);
        other.reset("p", 9).await;
        server.signal(Signal::SIGCONT);
    };
    let (reply, ()) = tokio::join!(server.post_with_key(BUY, "key"), sell_and_reset);
    reply.assert_outcome("conflict");
}

/// `busy` says that the order has not sold. A server that has not looked for as long as a result is
/// kept cannot know that.
#[tokio::test]
async fn a_reply_that_may_have_expired_is_unknown() {
    let harness = LockHarness::new("safe", RedisMode::Multiplexed).await;
    let shop = harness.shop();
    let product = Product::default();
    shop.reset(&product, 9, None).await.unwrap();
    let generation = shop.stock(Store::Redis).unwrap().generation(&product).await.unwrap().unwrap();
    let () = harness.backends.redis.send(&["SET", "lock:default", "a stranger"]).await;
    // The order looks once at first, and again after its wait.
    for (ttl, outcome) in [(DEADLINE, Outcome::Busy), (ms(10), Outcome::Unavailable)] {
        let mut order = Order::of(StrategyId::Queue, product.clone());
        order.patience.wait = ms(500);
        order.key = Some(IdempotencyRecord {
            name: (&order.id).into(),
            item: 0,
            product: product.clone(),
            generation: generation.clone(),
            claim: order.id.clone(),
            order: String::new(),
            order_id: order.id.clone(),
            ttl,
        });
        let receipt = shop.purchase(&order).await;
        assert_eq!(receipt.outcome, outcome, "{receipt:?}");
    }
}
