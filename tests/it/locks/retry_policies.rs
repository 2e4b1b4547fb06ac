//! Retry policies against a real lock: retries, timeouts, fairness and cancellation.

use futures_util::future::join_all;
use locklab_locks::wait::RetryPolicy;
use locklab_shop::{
    order::Order,
    outcome::Outcome,
    strategy::{Family, StrategyId, table::STRATEGIES},
};
use reqwest::Method;
use strum::VariantArray;
use tokio::task::JoinHandle;

use crate::support::{
    backends::Farm,
    locklab_server::{Reply, Server, count, until},
    redis_server::Redis,
    simulated_shops::{NODES, Simulated, ms, patience},
};

/// With every policy but `none`, as many buyers as there are units all get one in the end.
#[tokio::test]
async fn every_retry_policy_eventually_acquires() {
    const BUYERS: usize = 10;
    let server = Server::start(&[]);
    for policy in RetryPolicy::VARIANTS.iter().filter(|policy| **policy != RetryPolicy::None) {
        let name = policy.name();
        for lock in ["safe", "mutex", "optimistic"] {
            let product = format!("{lock}-{name}");
            server.reset(&product, BUYERS as u64).await;
            let query = format!(
                "product={product}&lock={lock}&retry={name}&base=5ms&cap=50ms&max_retries=1000\
                 &wait=60s"
            );
            let replies = server.race(BUYERS, &query).await;
            assert_eq!(count(&replies, "sold"), BUYERS, "{product}");
            let retries = replies.iter().filter_map(|reply| reply.json["retries"].as_u64());
            // Whoever waits in line for the lease to be handed over does not try.
            let come_back = *policy == RetryPolicy::Fifo || retries.sum::<u64>() > 0;
            assert!(come_back, "{product}: somebody had to come back");
        }
        let series =
            format!("locklab_lock_acquisition_retries_count{{lock=\"safe\",retry=\"{name}\"}}");
        assert_eq!(server.metric(&series).await, BUYERS as f64);
    }
    let policies = RetryPolicy::VARIANTS.len() - 1;
    let acquired = server.lock_total("safe", "acquisitions", "acquired").await;
    assert_eq!(acquired, (policies * BUYERS) as f64);
}

/// A request that gives up counts as `failed`. A strategy without a lock does not count.
#[tokio::test]
async fn waits_are_recorded_by_retry_policy() {
    let (redis, server) = Redis::with_server(&[]).await;
    let buy = async |query: &str| server.post(&format!("/purchase?product=p&{query}")).await;
    server.reset("p", 9).await;
    for lock in ["safe", "mutex", "none", "atomic"] {
        buy(&format!("lock={lock}&retry=jitter")).await.ended("sold");
    }
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    buy("lock=safe&retry=fixed&base=20ms&max_retries=3&wait=60s").await.ended("busy");

    let metric = async |part: &str, retry: &str, outcome: &str| {
        let labels = format!("retry=\"{retry}\",outcome=\"{outcome}\"");
        server.metric(&format!("locklab_retry_policy_wait_seconds_{part}{{{labels}}}")).await
    };
    for (retry, acquired, failed) in [("jitter", 2.0, 0.0), ("fixed", 0.0, 1.0), ("fifo", 0.0, 0.0)]
    {
        assert_eq!(metric("count", retry, "acquired").await, acquired, "{retry}");
        assert_eq!(metric("count", retry, "failed").await, failed, "{retry}");
    }
    assert!(metric("sum", "fixed", "failed").await >= 0.06);
}

/// A deadline, and a number of retries, end the wait: the loser is busy, and says how often it
/// tried and how long.
#[tokio::test]
async fn timeout_and_retry_limit_end_the_wait() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 1).await;
    let () = redis.send(&["SET", "lock:p", "a stranger"]).await;
    let buy = "/purchase?product=p&lock=safe&retry=fixed&base=20ms";
    let reply = server.post(&format!("{buy}&max_retries=3&wait=60s")).await;
    assert_eq!((reply.outcome(), &reply.json["retries"]), ("busy", &3.into()));
    assert!(reply.json["wait_ms"].as_f64().unwrap() >= 60.0, "{}", reply.text);
    let reply = server.post(&format!("{buy}&max_retries=1000&wait=100ms")).await.ended("busy");
    assert!(reply.json["retries"].as_u64().unwrap() < 1000, "{}", reply.text);
    assert_eq!(server.metric("locklab_lock_waiters{lock=\"safe\"}").await, 0.0);
}

/// With `notify`, a release wakes one waiter of a server, the one that has waited longest; the
/// others do not even try.
#[tokio::test]
#[ignore = "slow"]
async fn a_release_wakes_one_waiter() {
    const BUYERS: usize = 40;
    let server = Server::full(&[]).await;
    for lock in leasing_locks() {
        server.reset_for(lock, lock, BUYERS as u64).await;
        let patience = "retry=notify&wait=60s&max_retries=1000&ttl=60s";
        let query = format!("product={lock}&lock={lock}&{patience}");
        let replies = server.race(BUYERS, &query).await;
        assert_eq!(count(&replies, "sold"), BUYERS, "{lock}");
        let attempts = server.attempts(lock).await;
        // Two each to find out that it is taken, and then one for each release, or a few when who
        // was woken found somebody new there: with everybody woken, it would be 40² / 2.
        assert!(attempts <= 8.0 * BUYERS as f64, "{lock}: {attempts} attempts");
    }
}

/// With `notify`, a lease that nobody releases ends the wait as well, for its holder has died.
#[tokio::test]
#[ignore = "slow"]
async fn the_ttl_of_a_dead_holder_ends_the_wait() {
    let server = Server::full(&[]).await;
    let outlived = leasing_locks().filter(|lock| *lock != "mutex");
    let each = outlived.flat_map(|lock| ["notify", "fifo"].map(|retry| (lock, retry)));
    let each = each.map(async |(lock, retry)| {
        let product = format!("{lock}-{retry}");
        server.reset_for(lock, &product, 1).await;
        let buy = format!("/purchase?product={product}&lock={lock}");
        server.post(&format!("{buy}&ttl=4s&fault=crash@after-acquire")).await.ended("error");
        let next = server.post(&format!("{buy}&retry={retry}&wait=60s")).await.ended("sold");
        assert!(next.json["retries"].as_u64().unwrap() <= 3, "{product}: {}", next.text);
    });
    join_all(each).await;
}

/// Redlock needs a majority of its nodes: nobody waits for the others, which somebody else may hold
/// for much longer.
#[tokio::test(start_paused = true)]
async fn redlock_does_not_wait_for_a_minority() {
    let shops = Simulated::selling(StrategyId::Redlock, 1).await;
    shops.occupy(&NODES[..2], "p", 600_000);
    shops.occupy(&NODES[2..], "p", 3_000);
    let order = Order { patience: patience(RetryPolicy::Notify), ..shops.order(5_000, 1) };
    let waited = shops.buy(order, Outcome::Sold).await.wait;
    assert!((ms(3_000)..ms(3_100)).contains(&waited), "{waited:?}");
}

/// The locks that are held at the server where others wait, for a while: `mutex` reaches no other
/// one, and `naive` would be stuck there.
const HELD_HERE: [&str; 2] = ["mutex", "naive"];

/// Somebody who holds a lock until others wait for it.
struct Holder {
    purchase: JoinHandle<reqwest::Result<reqwest::Response>>,
    /// Where he is, if not here: at another server, which ends his purchase when it is told to
    /// stop.
    elsewhere: Option<Server>,
}

impl Holder {
    async fn of(lock: &str, farm: &Farm, here: &Server) -> Self {
        let is_here = HELD_HERE.contains(&lock);
        let elsewhere = (!is_here).then(|| farm.server(&["--drain-timeout", "0"]));
        let (server, work) = elsewhere.as_ref().map_or((here, "6s"), |server| (server, "60s"));
        let path = format!("/purchase?product={lock}&lock={lock}&ttl=60s&delay={work}");
        let purchase = server.begin(&path);
        let acquired = async || server.lock_total(lock, "acquisitions", "acquired").await;
        until("it is held", async || acquired().await == 1.0).await;
        Self { purchase, elsewhere }
    }

    /// Waits until he has let the lock go, and says how many he has bought.
    async fn leave(self) -> usize {
        let is_here = self.elsewhere.is_none();
        if let Some(server) = self.elsewhere {
            server.stopped().await;
        }
        let bought = self.purchase.await.unwrap();
        assert_eq!(bought.is_ok(), is_here, "the other server abandons it: {bought:?}");
        usize::from(is_here)
    }
}

/// With `fifo`, buyers are served in the order in which they came, and only the first of them
/// tries: the lease goes from one to the next, so far as it may.
#[tokio::test]
#[ignore = "slow"]
async fn fifo_serves_in_arrival_order() {
    const BUYERS: usize = 8;
    let farm = Farm::start().await;
    let server = farm.server(&[]);
    let serve = async |lock: &'static str| {
        server.reset_for(lock, lock, BUYERS as u64).await;
        let buy = format!("/purchase?product={lock}&lock={lock}&ttl=60s&retry=fifo&wait=60s");
        let holder = Holder::of(lock, &farm, &server).await;
        // All have to come while the lock is held, each of them after the one before.
        let buyers = if holder.elsewhere.is_some() { BUYERS } else { BUYERS / 2 };
        let mut later = Vec::new();
        for place in 1..=buyers {
            later.push(server.begin(&buy));
            server.has_waiters(lock, place).await;
        }
        let before = holder.leave().await;
        let mut left = BUYERS - before;
        for reply in later {
            let reply = Reply::to(reply).await.ended("sold");
            left -= 1;
            assert_eq!(reply.json["stock_after"], left, "{lock}: in the order of arrival");
        }
        let (audit, sold) = (server.audit(lock).await, before + buyers);
        assert_eq!((&audit["ok"], &audit["sold"]), (&true.into(), &sold.into()), "{lock}");
        let handed = format!("locklab_lock_hand_overs_total{{lock=\"{lock}\"}}");
        assert_eq!(server.metric(&handed).await, (buyers - 1) as f64, "{lock}");
        assert!(server.attempts(lock).await <= 6.0, "{lock}: only the first of the line tried");
        if lock != "mutex" {
            until("the last has released", async || !farm.is_locked(lock).await).await;
        }
    };
    let [one, other] = HELD_HERE;
    tokio::join!(serve(one), serve(other));
    for lock in leasing_locks().filter(|lock| !HELD_HERE.contains(lock)) {
        serve(lock).await;
    }
}

/// Buyers who hang up in the line, at its head or in its middle, block nobody behind them, and buy
/// nothing.
#[tokio::test]
#[ignore = "slow"]
async fn disconnected_fifo_waiter_blocks_no_one() {
    let farm = Farm::start().await;
    let server = farm.server(&[]);
    let leave = async |lock: &'static str| {
        server.reset_for(lock, lock, 9).await;
        let buy = format!("/purchase?product={lock}&lock={lock}&ttl=60s&retry=fifo&wait=60s");
        let come = || server.begin(&buy);
        let holder = Holder::of(lock, &farm, &server).await;
        let (at_the_head, in_the_middle) = (come(), come());
        server.has_waiters(lock, 2).await;
        let last = come();
        server.has_waiters(lock, 3).await;
        at_the_head.abort();
        in_the_middle.abort();
        server.has_waiters(lock, 1).await;
        let before = holder.leave().await;
        Reply::to(last).await.ended("sold");
        assert_eq!(server.audit(lock).await["sold"], before + 1, "{lock}");
    };
    let [one, other] = HELD_HERE;
    tokio::join!(leave(one), leave(other));
    for lock in leasing_locks().filter(|lock| !HELD_HERE.contains(lock)) {
        leave(lock).await;
    }
}

/// Without a lock, there is nothing to wait for: who comes meanwhile buys the same unit.
#[tokio::test]
async fn fifo_does_not_queue_without_a_lock() {
    let server = Server::start(&[]);
    server.reset("p", 1).await;
    let buy = "/purchase?product=p&lock=none&retry=fifo&wait=1s";
    let first = tokio::spawn(server.request(Method::POST, &format!("{buy}&delay=60s")).send());
    let acquired = "locklab_lock_acquisitions_total{lock=\"none\",outcome=\"acquired\"}";
    until("the first is at work", async || server.metric(acquired).await == 1.0).await;
    assert_eq!(server.post(buy).await.outcome(), "sold");
    first.abort();
}

/// How many buyers wait at each of two servers for the same lock.
const IN_LINE: usize = 60;

/// Has the lines of two servers served at the same time. Gives how many units in a row went to one
/// of them, at most.
async fn serve_two_lines(redis: &Redis, servers: &[Server; 2], lock: &str) -> usize {
    servers[0].reset(lock, 2 * IN_LINE as u64).await;
    // A lease that is too old is not handed over.
    let query = format!("product={lock}&lock={lock}&retry=fifo&wait=60s&max_retries=1000&ttl=60s");
    let () = redis.send(&["SET", &format!("lock:{lock}"), "a stranger"]).await;
    let go = async {
        for server in servers {
            server.has_waiters(lock, IN_LINE).await;
        }
        redis.release(lock).await;
    };
    let [here, there] = servers.each_ref().map(|server| server.race(IN_LINE, &query));
    let (here, there, ()) = tokio::join!(here, there, go);
    let units = |replies: &[Reply]| {
        let units = replies.iter().map(|reply| reply.json["stock_after"].as_i64().unwrap());
        let mut units: Vec<i64> = units.collect();
        units.sort_unstable_by(|one, other| other.cmp(one));
        units
    };
    let mut longest = 1;
    for replies in [&here, &there] {
        assert_eq!(count(replies, "sold"), IN_LINE, "{lock}");
        let mut run = 1;
        for pair in units(replies).windows(2) {
            run = if pair[0] - pair[1] == 1 { run + 1 } else { 1 };
            longest = longest.max(run);
        }
    }
    let commands: String = redis.send(&["INFO", "commandstats"]).await;
    assert!(commands.contains("cmdstat_pubsub|numsub"), "{lock}: a chain ended in a yield");
    let audit = servers[0].audit(lock).await;
    assert_eq!((&audit["ok"], &audit["stock"]), (&true.into(), &0.into()), "{lock}");
    let () = redis.send(&["CONFIG", "RESETSTAT"]).await;
    longest
}

/// Hand-overs are bounded, so that a server with many buyers does not shut others out.
#[tokio::test]
async fn handovers_do_not_starve_other_servers() {
    let (redis, servers) = Redis::with_two_servers().await;
    for lock in ["safe", "watchdog", "fenced"] {
        // A lock is left free for a tenth of a second, which a busy machine may miss.
        until(&format!("no server waits for all buyers of the other: {lock}"), async || {
            serve_two_lines(&redis, &servers, lock).await < IN_LINE
        })
        .await;
    }
}

/// The locks that somebody can hold.
fn leasing_locks() -> impl Iterator<Item = &'static str> {
    let locks = STRATEGIES.iter().filter(|row| row.family == Family::Lock && row.name != "none");
    locks.map(|row| row.name)
}
