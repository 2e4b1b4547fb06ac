//! Checks every strategy against its expected behaviour in the registry, both ways: an unsafe one
//! that is not caught fails the suite, as does a safe one that oversells.

use futures_util::future::join_all;
use locklab_shop::strategy::{Expected, Strategy, table::STRATEGIES};

use crate::support::{
    backends::Farm,
    contract_checks::{
        conserve_units, outlast_the_ttl, sell_one_unit, sell_one_unit_at_both, verdict,
    },
    locklab_server::{Server, until},
    redis_server::Redis,
};

fn all() -> Vec<&'static Strategy> {
    STRATEGIES.iter().collect()
}

/// Many buyers, one unit, one server: `none` oversells every time, everything else sells one.
#[tokio::test]
async fn one_unit_on_one_server() {
    sell_one_unit(&Server::full(&[]).await, &all()).await;
}

/// Two server processes on one Redis: what lives inside a process does not exclude the other's
/// buyers.
#[tokio::test]
#[ignore = "slow"]
async fn one_unit_on_two_servers() {
    let farm = Farm::start().await;
    sell_one_unit_at_both(&[farm.server(&[]), farm.server(&[])], &all()).await;
}

/// More units than one buyer wants: nothing is lost, whoever wins.
#[tokio::test]
async fn units_are_conserved() {
    conserve_units(&Server::full(&[]).await, &all()).await;
}

/// Work longer than the ttl: the second buyer comes in, both sell the one unit, and both the reply
/// and the metrics say that the lease was violated.
#[tokio::test]
#[ignore = "slow"]
async fn work_longer_than_the_ttl_oversells() {
    let farm = Farm::start().await;
    let server = farm.server(&[]);
    let past_ttl = [Expected::ExactWithinTtl, Expected::OversellsOrSticks];
    let those = STRATEGIES.iter().filter(|it| past_ttl.contains(&it.expected));
    let each = those.map(async |strategy| {
        let name = strategy.name;
        server.reset(name, 1).await;
        let buy = format!("/purchase?product={name}&lock={name}");
        // On a busy machine, the lease may be granted late, and has to last for longer than that.
        let first = format!("{buy}&ttl=4s&delay=12s");
        let second = async {
            until("the first buyer has the lock", async || server.attempts(name).await > 0.0).await;
            until("its lease has run out", async || !farm.is_locked(name).await).await;
            server.post(&format!("{buy}&ttl=60s")).await
        };
        let (first, second) = tokio::join!(server.post(&first), second);
        assert_eq!((first.outcome(), second.outcome()), ("sold", "sold"), "{name}");
        let (sold, oversold, _, ok) = verdict(&server, name).await;
        assert_eq!((sold, oversold, ok), (2, 1, false), "{name} was not caught overselling");
        assert!(first.json["ttl_violated"].as_bool().unwrap(), "{name}: {}", first.text);
        assert!(!second.json["ttl_violated"].as_bool().unwrap(), "{name}: {}", second.text);
        let series = format!("locklab_lock_ttl_violations_total{{lock=\"{name}\",stage=\"work\"}}");
        assert_eq!(server.metric(&series).await, 1.0);
    });
    join_all(each).await;
}

/// Work longer than the ttl, a pause longer than the ttl, and a whole process that stands still for
/// longer than the ttl, each while a buyer at another server wants the one unit: whatever claims to
/// be exact then sells it once.
#[tokio::test]
#[ignore = "slow"]
async fn correct_strategies_survive_lease_expiry() {
    let farm = Farm::start().await;
    outlast_the_ttl(&farm, &farm.redis.url(), &all()).await;
}

/// A late release frees nobody else's lock with `safe`, and does with `naive`.
#[tokio::test]
async fn late_release_frees_another_holder_only_with_naive() {
    let (redis, proxy, server) = Redis::behind_proxy(&[]).await;
    for (name, survives) in [("safe", true), ("naive", false)] {
        server.reset(name, 1).await;
        // The buyer reads the stock, works, and writes it.
        proxy.hold_after(1, &format!("inventory:{name}"));
        let path = format!("/purchase?product={name}&lock={name}&ttl=60s");
        let stranger = async {
            proxy.held().await;
            // As if its lease had run out.
            let () = redis.send(&["SET", &format!("lock:{name}"), "a stranger"]).await;
            proxy.pass();
        };
        server.post_and(&path, stranger).await.ended("sold");
        assert_eq!(redis.is_locked(name).await, survives, "{name}");
        assert_eq!(server.lock_total(name, "releases", "stolen").await, 1.0);
    }
}

/// A crash between SETNX and PEXPIRE: `naive` is locked for ever, and says so to every buyer.
#[tokio::test]
async fn naive_never_expires_after_a_crash_between_commands() {
    let (redis, proxy, crashing) = Redis::behind_proxy(&[]).await;
    crashing.reset("p", 1).await;
    proxy.hold_at("PEXPIRE");
    crashing.killed_during("/purchase?product=p&lock=naive", proxy.held()).await;
    let ttl: i64 = redis.send(&["TTL", "lock:p"]).await;
    assert_eq!(ttl, -1, "naive was not caught stuck for ever");
    let other = redis.server(&[]);
    assert_eq!(other.post("/purchase?product=p&lock=naive").await.outcome(), "busy");
}

/// A write that is delayed past its reply's timeout must not land on the next holder: its lease is
/// kept for its ttl, although the buyer has been told of the failure long before.
#[tokio::test]
async fn delayed_write_does_not_overlap_the_next_holder() {
    // Only the write is to be answered too late, and not what comes before it on a busy machine.
    let (redis, proxy, delayed) = Redis::behind_proxy(&["--command-timeout", "5s"]).await;
    let other = redis.server(&[]);
    // Redis has to know the scripts, or the first one would only be answered with NOSCRIPT.
    delayed.reset("p", 2).await;
    assert_eq!(delayed.post("/purchase?product=p&lock=safe").await.outcome(), "sold");
    delayed.reset("p", 789).await;
    // The buyer reads the stock, works, and writes it. Tokens and times have any number in them.
    proxy.hold_after(1, "inventory:p");
    let reply = delayed.post("/purchase?product=p&lock=safe&ttl=60s&quantity=789").await.put_off();
    let detail = reply.json["detail"].as_str().unwrap();
    assert!(detail.starts_with("at the write step, "), "{}", reply.text);
    assert_eq!(delayed.orphans("safe", "write_unknown").await, 1.0);
    assert_eq!(other.post("/purchase?product=p&lock=safe").await.outcome(), "busy");
    proxy.pass();
    until("the late write lands", async || other.audit("p").await["sold"] == 789).await;
    let () = redis.send(&["PEXPIRE", "lock:p", "1"]).await;
    until("the lease ends", async || !redis.is_locked("p").await).await;
    assert_eq!(other.post("/purchase?product=p&lock=safe").await.outcome(), "sold_out");
    assert_eq!(other.audit("p").await["ok"], true);
}

/// No row of the registry is left blank.
#[test]
fn strategy_registry_is_complete() {
    for strategy in STRATEGIES {
        assert!(!strategy.summary.is_empty() && !strategy.fails.is_empty(), "{}", strategy.name);
        assert!(!strategy.steps.is_empty(), "{}", strategy.name);
    }
}
