//! The guarantees that every strategy is checked against, on any deployment.
//!
//! A check holds purchases, and resumes all that a server holds, so checks that share a server must
//! run one after the other.

use futures_util::future::join_all;
use locklab_locks::step::Step;
use locklab_shop::{
    registry::Definition,
    strategy::{Expected, Family, StrategyId, server::Backend},
};
use tokio::time::{self, Duration};

use crate::support::{
    backends::Backends,
    locklab_server::{Reply, Server, assert_sold, count},
    polling::until,
    redis_server::connect,
};

/// A few suffice: buyers that arrive after the sale prove nothing.
const BUYERS: usize = 12;

/// The TTL of a lease that is renewed in real time. Each renewal is due 6 s before the expiry.
const RENEWED_TTL: Duration = Duration::from_secs(9);

/// Units sold, units oversold, lost updates, and whether the audit passed.
pub async fn verdict(server: &Server, product: &str) -> (i64, i64, i64, bool) {
    let audit = server.audit(product).await;
    let number = |name: &str| audit[name].as_i64().unwrap();
    let ok = audit["ok"].as_bool().unwrap();
    (number("sold"), number("oversold"), number("lost_updates"), ok)
}

/// Puts a product on sale that only this check uses. Returns its name, and the query that buys it.
async fn reset_product(
    server: &Server,
    strategy: &Definition,
    check: &str,
    stock: u64,
) -> (String, String) {
    let product = format!("{}-{check}", strategy.name);
    server.reset_for(strategy.name, &product, stock).await;
    let query = format!("product={product}&lock={}", strategy.name);
    (product, query)
}

/// The parameters of a race. Simultaneous attempts on a quorum lock can split the votes, so those
/// need retries.
fn race_parameters(strategy: &Definition) -> &'static str {
    match strategy.backend {
        Backend::Redlock => "ttl=60s&wait=60s&retry=jitter&base=20ms&cap=100ms&max_retries=1000",
        _ => "ttl=60s&wait=60s&retry=none",
    }
}

/// Races buyers at each server for one unit, of which exactly one must be sold.
async fn race_for_one_unit(servers: &[&Server], strategy: &Definition) {
    let (product, query) = reset_product(servers[0], strategy, "race", 1).await;
    let query = format!("{query}&delay=20ms&{}", race_parameters(strategy));
    let races = servers.iter().map(|server| server.race(BUYERS / servers.len(), &query));
    let replies: Vec<Reply> = join_all(races).await.into_iter().flatten().collect();
    for reply in &replies {
        assert_eq!(reply.json["success"] == true, reply.json["error"].is_null(), "{}", reply.text);
    }
    assert_eq!(count(&replies, "sold"), 1, "{product}: {replies:#?}");
    assert_eq!(verdict(servers[0], &product).await, (1, 0, 0, true), "{product}");
}

/// Holds two buyers after both have read the last unit. Both must then sell it.
async fn oversell_one_unit(servers: [&Server; 2], strategy: &Definition) {
    let (product, query) = reset_product(servers[0], strategy, "oversell", 1).await;
    let path = format!("/purchase?{query}&ttl=60s");
    let first = servers[0].hold(&path, "before-write").await;
    let second = servers[1].hold(&path, "before-write").await;
    servers[0].end_pauses();
    // A second signal to the same server could arrive late, and resume a later purchase.
    if servers[1].pid() != servers[0].pid() {
        servers[1].end_pauses();
    }
    first.reply().await.assert_outcome("sold");
    second.reply().await.assert_outcome("sold");
    assert_eq!(verdict(servers[0], &product).await, (2, 1, 1, false), "{product}");
}

/// Holds one buyer just before its sale, while another one tries to buy the last unit. Exactly one
/// of them must get it.
async fn interleave_two_buyers(servers: [&Server; 2], strategy: &Definition) {
    let (product, query) = reset_product(servers[0], strategy, "held", 1).await;
    let has_lease = strategy.family() == Family::Lock || strategy.id == StrategyId::Queue;
    // Without a lease, even a TTL that has passed must change nothing.
    let path = format!("/purchase?{query}&ttl={}", if has_lease { "60s" } else { "1ms" });
    let step = if strategy.steps.contains(&Step::Take) { "take" } else { "before-write" };
    let first = servers[0].hold(&format!("{path}&wait=60s"), step).await;
    let is_excluded = has_lease || strategy.locks_rows();
    let wait = if is_excluded && strategy.family() == Family::LockFree { "100ms" } else { "60s" };
    let second = servers[1].post(&format!("{path}&wait={wait}&retry=none")).await;
    second.assert_outcome(if is_excluded { "busy" } else { "sold" });
    let first = first.resume().await;
    assert_eq!(first.outcome() == "sold", is_excluded, "{product}: {}", first.text);
    assert_eq!(verdict(servers[0], &product).await, (1, 0, 0, true), "{product}");
}

/// One unit at one server: a strategy that is expected to oversell does, and all others sell one.
pub async fn sell_one_unit(server: &Server, strategies: &[&Definition]) {
    for strategy in strategies {
        if strategy.expected == Expected::Oversells {
            oversell_one_unit([server; 2], strategy).await;
        } else {
            interleave_two_buyers([server; 2], strategy).await;
            race_for_one_unit(&[server], strategy).await;
        }
    }
}

/// The same at two servers, where a lock in process memory oversells too.
pub async fn sell_one_unit_at_both(servers: &[Server; 2], strategies: &[&Definition]) {
    for strategy in strategies {
        if matches!(strategy.expected, Expected::Oversells | Expected::ExactOnOneServer) {
            oversell_one_unit(servers.each_ref(), strategy).await;
        } else {
            interleave_two_buyers(servers.each_ref(), strategy).await;
            race_for_one_unit(&servers.each_ref(), strategy).await;
        }
    }
}

/// Buyers of two units each race for seven. Three pairs are sold, and one unit is left.
pub async fn conserve_units(server: &Server, strategies: &[&Definition]) {
    for row in strategies.iter().filter(|it| it.expected != Expected::Oversells) {
        let (product, query) = reset_product(server, row, "pairs", 7).await;
        let query = format!("{query}&quantity=2&{}", race_parameters(row));
        // Each race sells at least one pair, while there is one.
        for _ in 0..3 {
            server.race(4, &query).await;
        }
        let audit = server.audit(&product).await;
        assert_sold(&audit, 6);
        assert_eq!(audit["stock"], 1, "{audit}");
    }
}

/// Checks the strategies against lease expiry, with the stock at this Redis.
pub async fn assert_survive_lease_expiry(
    backends: &Backends,
    redis_url: &str,
    strategies: &[&Definition],
) {
    let mut servers = [backends.server_at(redis_url, &[]), backends.server_at(redis_url, &[])];
    for server in &mut servers {
        // The URL that a server prints has no login.
        redis_url.clone_into(&mut server.redis);
    }
    for strategy in strategies {
        for server in &servers {
            server.wait_until_available(strategy.name).await;
        }
        match strategy.expected {
            Expected::Oversells | Expected::ExactOnOneServer => {}
            Expected::ExactWhileRenewed => {
                renew_during_long_work(backends, &servers, strategy).await;
            }
            Expected::Exact if !strategy.renews_leases => {
                interleave_two_buyers(servers.each_ref(), strategy).await;
            }
            _ => assert_lease_loss_outcome(backends, &servers, strategy).await,
        }
    }
}

/// A holder keeps its lock for longer than the TTL, although Redis loses its scripts meanwhile.
pub async fn renew_during_long_work(
    backends: &Backends,
    servers: &[Server; 2],
    strategy: &Definition,
) {
    let (product, query) = reset_product(&servers[0], strategy, "renewed", 1).await;
    let path = format!("/purchase?{query}&ttl={RENEWED_TTL:?}");
    let holder = servers[0].hold(&path, "before-write").await;
    let () = backends.redis.send(&["SCRIPT", "FLUSH", "SYNC"]).await;
    time::sleep(RENEWED_TTL).await;
    servers[1].post(&path).await.assert_outcome("busy");
    let holder = holder.resume().await.assert_outcome("sold");
    assert_eq!(holder.json["ttl_violated"], false, "{}", holder.text);
    assert_eq!(verdict(&servers[0], &product).await, (1, 0, 0, true), "{product}");
    servers[1].post(&path).await.assert_outcome("sold_out");
}

/// A holder loses its lease after its read, and a buyer at the other server acquires the lock. The
/// strategy's guarantee decides what becomes of the stale holder's write.
pub async fn assert_lease_loss_outcome(
    backends: &Backends,
    servers: &[Server; 2],
    strategy: &Definition,
) {
    let [stale, other] = servers;
    let (product, query) = reset_product(stale, strategy, "expired", 1).await;
    let path = format!("/purchase?{query}&ttl=60s&wait=60s&retry=notify");
    // `write` comes after the holder's last check of its lease, on which a session lock relies.
    let step =
        if strategy.expected == Expected::ExactWhileConnected { "before-write" } else { "write" };
    let first = stale.hold(&path, step).await;
    expire_lease(backends, &stale.redis, strategy, &product).await;
    let (first, second) = if strategy.locks_rows() {
        let pauses = other.pauses().await;
        let second = other.begin(&format!("{path}&fault=pause:1ms@lock-row"));
        until("the next holder locks the row", async || other.pauses().await > pauses).await;
        (first.resume().await, Reply::to(second).await)
    } else {
        let second = other.post(&path).await;
        (first.resume().await, second)
    };
    let (outcomes, expected) = match strategy.expected {
        Expected::ExactAlways => (["fenced", "sold"], (1, 0, 0, true)),
        Expected::ExactWhileConnected => (["lost", "sold"], (1, 0, 0, true)),
        Expected::ExactInLayers => (["sold", "sold_out"], (1, 0, 0, true)),
        // The next consumer of the queue serves both tickets, in order.
        Expected::Exact => (["sold", "sold_out"], (1, 0, 0, true)),
        _ => (["sold", "sold"], (2, 1, 1, false)),
    };
    assert_eq!([first.outcome(), second.outcome()], outcomes, "{} {}", first.text, second.text);
    if strategy.has_fencing_token() {
        let token = |reply: &Reply| reply.json["fencing_token"].as_u64().unwrap();
        assert!(token(&first) < token(&second), "{} before {}", first.text, second.text);
    }
    // A stale consumer writes after its buyer has the reply. The audit uses the same connection.
    stale.wait_for_paused(0).await;
    assert_eq!(verdict(stale, &product).await, expected, "{product}");
}

/// Ends the lease on a product at its lock service, without notifying the holder.
async fn expire_lease(backends: &Backends, redis_url: &str, strategy: &Definition, product: &str) {
    match strategy.backend {
        Backend::Redis => delete_lock_key(redis_url, product).await,
        Backend::Redlock => {
            // The holder may have continued with the votes of a majority.
            for node in &backends.nodes {
                until("the node has voted", async || node.is_locked(product).await).await;
                node.release(product).await;
            }
        }
        Backend::Etcd => {
            let key = backends.etcd.keys(product).await.remove(0);
            let mut client = backends.etcd.connect().await;
            let lease = client.get(key, None).await.unwrap().kvs()[0].lease();
            client.lease_revoke(lease).await.unwrap();
        }
        Backend::ZooKeeper => {
            let node = backends.zookeeper.nodes(product).await.remove(0);
            let path = format!("/locklab/{product}/{node}");
            backends.zookeeper.client().await.delete(&path, None).await.unwrap();
        }
        Backend::Postgres => {
            let holder =
                "pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND granted)";
            assert_eq!(backends.postgres.end_sessions(holder).await, 1);
        }
        Backend::MySql => {
            let holder = format!("id = IS_USED_LOCK('locklab:{product}')");
            assert_eq!(backends.mysql.end_sessions(&holder).await, 1);
        }
    }
}

/// Deletes the lock of a product in one Redis, or on its primary in a cluster.
async fn delete_lock_key(redis_url: &str, product: &str) {
    let urls: Vec<String> = match redis_url.strip_prefix("redis+cluster://") {
        Some(cluster) => {
            let (login, hosts) = cluster.rsplit_once('@').unwrap();
            hosts.split(',').map(|host| format!("redis://{login}@{host}")).collect()
        }
        None => vec![redis_url.to_owned()],
    };
    let mut deleted = 0;
    for url in urls {
        let mut connection = connect(&url).await.unwrap();
        let mut keys = redis::cmd("KEYS");
        keys.arg(format!("lock:*{product}*"));
        for key in keys.query_async::<Vec<String>>(&mut connection).await.unwrap() {
            // A replica redirects the command.
            let reply = redis::cmd("DEL").arg(key).query_async::<u32>(&mut connection).await;
            deleted += reply.unwrap_or_default();
        }
    }
    assert_eq!(deleted, 1, "the lock of {product}");
}
