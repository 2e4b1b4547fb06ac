//! The `queue` strategy: a bounded queue with one elected consumer across all instances. Stale
//! consumers are fenced, and a redelivered ticket is sold only once.

mod replies;

use std::cell::Cell;

use futures_util::future::join_all;
use locklab_locks::wait::RetryOptions;
use locklab_shop::{
    order::{
        Order,
        receipt::{Failure, Receipt},
    },
    outcome::Outcome,
    strategy::StrategyId::Queue,
};
use locklab_simulator::process::QUEUE_MAX;
use nix::sys::signal::Signal;
use reqwest::{Method, StatusCode};
use tokio::time::Instant;

use crate::support::{
    locklab_server::{assert_sold, count},
    polling::until,
    raw_client::Client,
    redis_server::Redis,
    simulated_shops::{REDIS, SimulatedShops, after, ms},
};

const ELECTIONS: &str = "locklab_queue_elections_total";
const WAITING: &str = "locklab_queue_waiting";

/// An order whose buyer waits for so many ms.
fn waiting(shops: &SimulatedShops, wait_ms: u64, ttl_ms: u64, work_ms: u64) -> Order {
    let retry_options = RetryOptions { wait: ms(wait_ms), ..RetryOptions::default() };
    Order { patience: retry_options, ..shops.order(ttl_ms, work_ms) }
}

/// A lease is not renewed for ever, so the consumer takes one that lasts for the work.
#[tokio::test(start_paused = true)]
async fn consumer_lease_covers_long_work() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    shops.buy(waiting(&shops, 60_000, 100, 25_000), Outcome::Sold).await;
}

/// Wait and hold mean what they do under a lock: the second order waits for the work of the first.
#[tokio::test(start_paused = true)]
async fn own_work_is_hold_time_and_not_wait() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    let buy = || shops.purchase(0, waiting(&shops, 60_000, 5_000, 1_000));
    let mut receipts = join_all([buy(), buy()]).await;
    receipts.sort_by_key(|receipt| receipt.wait);
    let seconds = |it: &Receipt| [it.wait, it.work, it.hold].map(|time| time.as_secs_f64().round());
    assert_eq!([seconds(&receipts[0]), seconds(&receipts[1])], [[0.0, 1.0, 1.0], [1.0; 3]]);
}

#[tokio::test(start_paused = true)]
async fn work_that_exceeds_the_wait_is_no_busy_lock() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    for wait_ms in [0, 1_000, 2_000] {
        let receipt = shops.purchase(0, waiting(&shops, wait_ms, 5_000, 2_000)).await;
        assert_eq!(receipt.outcome, Outcome::Busy);
        assert!(receipt.error().unwrap().contains("also covers `delay`"), "{receipt:?}");
    }
}

/// Three buyers want more than can be served in time. The consumer does not work for those who will
/// have left: it would never again be in time for anybody.
#[tokio::test(start_paused = true)]
async fn consumer_skips_tickets_that_would_time_out() {
    let shops = SimulatedShops::with_stock(Queue, 100).await;
    let sold = Cell::new(0);
    let end = Instant::now() + ms(60_000);
    let buyers = (0..3).map(async |_| {
        while Instant::now() < end {
            let receipt = shops.purchase(0, waiting(&shops, 2_000, 5_000, 800)).await;
            sold.update(|sold| sold + usize::from(receipt.outcome == Outcome::Sold));
        }
    });
    join_all(buyers).await;
    assert!(sold.get() >= 50, "{} were sold, and there was time for 75", sold.get());
}

/// More than may wait are turned away at once, with 429 and when to come back; those who were let
/// in are served.
#[tokio::test]
async fn a_full_queue_sheds_early() {
    let (redis, server) = Redis::with_server(&["--queue-max", "3"]).await;
    server.reset("p", 100).await;
    // No ticket is served until all requests have arrived.
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let series = "locklab_requests_shed_total{reason=\"queue_full\"}";
    let serve = async {
        until("all but three are rejected", async || server.metric(series).await == 17.0).await;
        redis.release("p").await;
    };
    let (replies, ()) =
        tokio::join!(server.race(20, "product=p&lock=queue&ttl=60s&wait=60s"), serve);
    let (served, shed): (Vec<_>, Vec<_>) =
        replies.into_iter().partition(|reply| reply.status == StatusCode::OK);
    assert!(served.iter().all(|reply| reply.outcome() == "sold"));
    assert_eq!(served.len(), 3);
    for reply in &shed {
        assert_eq!(reply.status, StatusCode::TOO_MANY_REQUESTS, "{}", reply.text);
        assert!(!reply.header("retry-after").is_empty(), "{}", reply.text);
        assert!(reply.json["detail"].as_str().unwrap().contains("--queue-max"), "{}", reply.text);
    }
    assert_sold(&server.audit("p").await, served.len());
    assert_eq!(server.metric(series).await, shed.len() as f64);
    // What was turned away is no purchase, whatever it was turned away for.
    for (outcome, purchases) in [("sold", served.len()), ("busy", 0)] {
        let series = format!("locklab_purchases_total{{lock=\"queue\",outcome=\"{outcome}\"}}");
        assert_eq!(server.metric(&series).await, purchases as f64);
    }
}

/// As many as may wait do, whichever of them is served, and not one more.
#[tokio::test]
async fn queue_length_limit_is_exact() {
    let (redis, server) = Redis::with_server(&["--queue-max", "2"]).await;
    server.reset("p", 9).await;
    let buy = "/purchase?product=p&lock=queue&ttl=60s&wait=60s";
    let _served = server.hold(buy, "work").await;
    server.begin(buy);
    until("both are queued", async || redis.send::<i64>(&["LLEN", "locklab:queue:p"]).await == 2)
        .await;
    let reply = server.post(buy).await.with_status(429);
    assert!(reply.text.contains("(2 ahead)"), "{}", reply.text);
}

/// The work of an order does not lengthen its own time in the queue.
#[tokio::test]
async fn slow_order_behind_quick_ones_is_admitted() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 9).await;
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    for (delay, length) in [("1ms", 1), ("1ms", 2), ("40s", 3)] {
        server.begin(&format!("/purchase?product=p&lock=queue&wait=60s&delay={delay}"));
        let is_queued = async || redis.send::<i64>(&["LLEN", "locklab:queue:p"]).await == length;
        until("the order is queued", is_queued).await;
    }
}

/// Who could not be served before its wait is over is not let in either.
#[tokio::test]
async fn ticket_that_would_time_out_is_rejected() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 100).await;
    // The first is served when the second has been turned away.
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let buy = "/purchase?product=p&lock=queue&delay=1s";
    let second = async {
        until("the first waits", async || {
            redis.send::<i64>(&["LLEN", "locklab:queue:p"]).await == 1
        })
        .await;
        // Its own work is short, but that of the order ahead is not.
        let quick = "/purchase?product=p&lock=queue&delay=1ms&wait=500ms";
        let rejected = server.post(quick).await.with_status(429);
        assert!(rejected.text.contains("as 1 × the mean `delay`"), "{}", rejected.text);
        redis.release("p").await;
    };
    server.post_while(&format!("{buy}&wait=60s"), second).await.assert_outcome("sold");
}

/// A server stands for election until the last of its buyers has left.
#[tokio::test]
async fn server_stays_a_candidate_while_it_has_waiters() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 9).await;
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let buy = "/purchase?product=p&lock=queue&wait=60s";
    let other = async {
        until("the first waits", async || server.metric(WAITING).await == 1.0).await;
        let client = Client::send(&server, buy).await;
        until("both wait", async || server.metric(WAITING).await == 2.0).await;
        client.disconnect().await;
        until("one has left", async || server.metric(WAITING).await == 1.0).await;
        redis.release("p").await;
    };
    server.post_while(buy, other).await.assert_outcome("sold");
}

/// Two servers, one consumer: whichever it is, it serves the tickets of both, one after the other.
#[tokio::test]
async fn one_consumer_serves_two_servers() {
    const BUYERS: usize = 30;
    let (redis, servers) = Redis::with_two_servers().await;
    servers[0].reset("p", 100).await;
    let query = "product=p&lock=queue&delay=5ms&ttl=60s&wait=60s";
    let races = [&servers[0], &servers[1]].map(|server| server.race(BUYERS, query));
    let replies: Vec<_> = join_all(races).await.into_iter().flatten().collect();
    assert_eq!(count(&replies, "sold"), 2 * BUYERS);
    let mut units: Vec<i64> =
        replies.iter().map(|reply| reply.json["stock_after"].as_i64().unwrap()).collect();
    units.sort_unstable();
    assert_eq!(units, (40..100).collect::<Vec<_>>(), "every buyer has a unit of its own");
    let audit = servers[1].audit("p").await;
    assert_eq!((&audit["ok"], &audit["fencing"]), (&true.into(), &0.into()), "{audit}");
    assert_eq!(audit["overlaps"]["beliefs"], 0, "never two consumers: {audit}");
    until("no client waits", async || servers[0].metric(WAITING).await == 0.0).await;
    until("the consumer has resigned", async || !redis.is_locked("p").await).await;
}

/// The consumer dies during the work. The other server's buyers wait for the rest of its lease, and
/// no longer. The dead server's ticket is served too, once.
#[tokio::test(start_paused = true)]
async fn a_killed_consumer_costs_one_lease() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    let order = || waiting(&shops, 60_000, 5_000, 1);
    let victim = Order { faults: shops.fault("pause:20s@work"), ..order() };
    let other = after(500, async || {
        // To all others, a process that is cut off for ever is dead.
        shops.cut(&[REDIS], 600_000);
        shops.buy_from(1, order(), Outcome::Sold).await
    });
    let (_, other) = tokio::join!(shops.purchase(0, victim), other);
    assert!((ms(4_400)..ms(4_700)).contains(&other.wait), "{other:?}");
    shops.assert_sold("p", 2).await;
}

/// A buyer's server dies, and another one works on its ticket past the buyer's deadline. The dead
/// server cannot cancel the ticket, and still nothing is sold for it.
#[tokio::test(start_paused = true)]
async fn dead_servers_ticket_expires_during_the_work() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    // No consumer is elected before that server is dead.
    shops.occupy(&[REDIS], "p", 1_000);
    let victim =
        Order { faults: shops.fault("pause:5s@work"), ..waiting(&shops, 5_000, 60_000, 1) };
    let other = after(500, async || {
        shops.cut(&[REDIS], 600_000);
        shops.buy_from(1, waiting(&shops, 60_000, 60_000, 1), Outcome::Sold).await
    });
    tokio::join!(shops.purchase(0, victim), other);
    let pauses = shops.metric("locklab_faults_injected_total{fault=\"pause\"}");
    assert_eq!(pauses, 1.0, "the work started in time");
    shops.assert_sold("p", 1).await;
}

/// The consumer is partitioned past its lease, just before its write. The next consumer serves the
/// ticket with a newer fencing token, and the stale write changes nothing.
#[tokio::test(start_paused = true)]
async fn paused_consumer_is_fenced() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    let order = || waiting(&shops, 60_000, 600, 1);
    let stale = Order { faults: shops.fault("pause:5s@write"), ..order() };
    let next = after(100, async || {
        // It ends before the buyer polls for its result, which would fail.
        shops.cut(&[REDIS], 700);
        shops.buy_from(1, order(), Outcome::Sold).await
    });
    let (first, _) = tokio::join!(shops.buy(stale, Outcome::Sold), next);
    assert!(first.lines[0].fencing_token >= Some(2), "{first:?}");
    after(10_000, async || shops.assert_sold("p", 2).await).await;
}

/// A fault strikes the consumer at the first delivery of a ticket: the ticket is delivered again,
/// and sold once.
#[tokio::test(start_paused = true)]
async fn redelivered_ticket_is_sold_once() {
    for fault in
        ["crash@before-write", "crash@after-write", "drop-reply@write", "drop-reply@enqueue"]
    {
        let shops = SimulatedShops::with_stock(Queue, 5).await;
        let order = Order { faults: shops.fault(fault), ..waiting(&shops, 60_000, 300, 1) };
        shops.buy(order, Outcome::Sold).await;
        after(10_000, async || shops.assert_sold("p", 1).await).await;
    }
}

/// A buyer that gives up, and one that hangs up, is not sold anything later.
#[tokio::test]
async fn cancelled_ticket_is_not_sold() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 5).await;
    // No consumer can be elected, so no client is served.
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    server.post("/purchase?product=p&lock=queue&wait=200ms").await.assert_outcome("busy");
    let waiting = async || redis.send::<i64>(&["LLEN", "locklab:queue:p"]).await;
    assert_eq!(waiting().await, 0, "a client that gives up takes no client's place");
    let others = async {
        until("it waits", async || waiting().await == 1).await;
        server.post("/purchase?product=p&lock=queue&wait=200ms").await;
        let pttl: i64 = redis.send(&["PTTL", "locklab:queue:p"]).await;
        assert!(pttl > 30_000, "{pttl} ms: the queue lasts for those who wait longer");
    };
    server.disconnect_after("/purchase?product=p&lock=queue&wait=60s", others).await;
    until("no client waits", async || server.metric(WAITING).await == 0.0).await;
    assert_eq!(waiting().await, 0, "nor does a client that hangs up");
    let () = redis.send(&["DEL", "lock:p"]).await;
    assert_eq!(server.post("/purchase?product=p&lock=queue").await.outcome(), "sold");
    assert_sold(&server.audit("p").await, 1);
}

/// A reply to the enqueue that is lost, while the ticket itself fills the queue: the buyer is not
/// told that it was turned away, for it was not.
#[tokio::test]
async fn lost_enqueue_reply_is_not_reported_as_rejected() {
    let (redis, server) = Redis::with_server(&["--queue-max", "1"]).await;
    server.reset("p", 5).await;
    // The ticket stays queued until the enqueue has been retried.
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let serve = async {
        let lost = "locklab_faults_injected_total{fault=\"drop_reply\"}";
        until("both replies are lost", async || server.metric(lost).await >= 2.0).await;
        redis.release("p").await;
    };
    let path = "/purchase?product=p&lock=queue&ttl=60s&wait=60s&fault=drop-reply@enqueue";
    server.post_while(path, serve).await.with_status(200).assert_outcome("sold");
    assert_sold(&server.audit("p").await, 1);
}

/// Redis never gets the ticket: the connection is reset, or frozen until the command times out.
#[tokio::test]
async fn lost_enqueue_is_sent_again() {
    let (_redis, proxy, server) = Redis::behind_proxy(&[]).await;
    server.reset("p", 5).await;
    proxy.hold_at("delay_us");
    let lose_twice = async {
        for _ in 0..2 {
            proxy.held().await;
            proxy.reset_connections().await;
        }
        proxy.cut();
    };
    let reply = server.post_while("/purchase?product=p&lock=queue&wait=60s", lose_twice).await;
    assert!(["sold", "unavailable"].contains(&reply.outcome()), "{}", reply.text);
    server.wait_until_ready().await;
    assert_sold(&server.audit("p").await, u8::from(reply.outcome() == "sold"));
}

#[tokio::test]
async fn unconfirmed_ticket_is_not_busy() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 5).await;
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let path = "/purchase?product=p&lock=queue&wait=200ms&fault=drop-reply@enqueue";
    server.post(path).await.assert_unavailable();
    server.post_with_key(path, "key").await.assert_unavailable();
    // Its ticket outlives it a little, and a consumer would answer that with "busy" under the key.
    tokio::time::sleep(std::time::Duration::from_millis(200)).await;
    redis.release("p").await;
    server.post_with_key("/purchase?product=p&lock=queue", "key").await.assert_outcome("sold");
    assert_sold(&server.audit("p").await, 1);
}

/// A queue of tickets that no client waits for any more, for their server was killed: it is full
/// until their time is over, and then it is not.
#[tokio::test(start_paused = true)]
async fn tickets_of_a_dead_server_expire() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    // No consumer is elected while they are in time.
    shops.occupy(&[REDIS], "p", 8_200);
    let buy = async |process| shops.purchase(process, waiting(&shops, 8_000, 5_000, 1)).await;
    let other = after(500, async || {
        // To all others, a process that is cut off for ever is dead.
        shops.cut(&[REDIS], 600_000);
        let rejected = after(7_000, async || buy(1).await).await;
        assert!(matches!(rejected.failure, Some(Failure::QueueFull(_))), "{rejected:?}");
        assert_eq!(after(1_000, async || buy(1).await).await.outcome, Outcome::Sold);
    });
    tokio::join!(join_all((0..QUEUE_MAX).map(|_| buy(0))), other);
    shops.assert_sold("p", 1).await;
}

/// A server that stops in the middle of a ticket resigns: its lease is released.
#[tokio::test]
async fn server_resigns_on_shutdown() {
    let (redis, server) = Redis::with_server(&["--drain-timeout", "200ms"]).await;
    server.reset("p", 5).await;
    // Work that took as long as the wait would be answered "busy" at once.
    let path = "/purchase?product=p&lock=queue&delay=30s&ttl=600s&wait=60s";
    let request = server.request(Method::POST, path).send();
    let stop = async {
        until("it consumes", async || redis.is_locked("p").await).await;
        server.signal(Signal::SIGTERM);
    };
    let (_, ()) = tokio::join!(request, stop);
    server.wait().await;
    assert!(!redis.is_locked("p").await, "the lease was released");
}

/// Another program has added to the queue what is no ticket, not even text, or has a time beyond
/// all numbers: those who come after it are served.
#[tokio::test]
async fn malformed_entry_does_not_block_the_queue() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 5).await;
    let add = "return redis.call('RPUSH', 'locklab:queue:p', \
               '\\255', '99999999999999999999999 \\255', 'no ticket')";
    assert_eq!(redis.send::<i64>(&["EVAL", add, "0"]).await, 3);
    server.post("/purchase?product=p&lock=queue&wait=60s").await.assert_outcome("sold");
    until("nothing is left", async || redis.send::<i64>(&["LLEN", "locklab:queue:p"]).await == 0)
        .await;
}

/// A queue that has lost its tickets is looked at again, but not in a frenzy.
#[tokio::test(start_paused = true)]
async fn empty_queue_is_not_busy_polled() {
    let shops = SimulatedShops::with_stock(Queue, 5).await;
    shops.occupy(&[REDIS], "p", 60_000);
    let lose = after(100, async || {
        shops.send(&[REDIS], &["DEL", "locklab:queue:p", "lock:p"]);
        shops.send(&[REDIS], &["PUBLISH", "released:p", ""]);
    });
    tokio::join!(shops.buy(waiting(&shops, 6_000, 60_000, 1), Outcome::Busy), lose);
    assert_eq!(shops.metric(ELECTIONS), 1.0, "one lease is enough to wait under");
}
