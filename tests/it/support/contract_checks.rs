//! The guarantees that every strategy is checked against, on any deployment.

use futures_util::future::join_all;
use locklab_locks::step::Step;
use locklab_shop::strategy::{Expected, Strategy, server::Backend};
use nix::sys::signal::Signal;
use serde_json::json;
use tokio::time::{self, Duration};

use crate::support::{
    backends::Farm,
    locklab_server::{Reply, Server, count, until},
    metrics::{total, value},
};

const PAUSED: &str = "locklab_faults_active{fault=\"pause\"}";

/// Short enough to outlast, and long enough to renew in time on a loaded machine.
pub const TTL: Duration = Duration::from_secs(1);

/// A few suffice: buyers that arrive after the sale prove nothing.
const BUYERS: usize = 12;

const RACES: usize = 5;

/// The ledger's view, apart from every reply.
pub async fn verdict(server: &Server, product: &str) -> (i64, i64, i64, bool) {
    let audit = server.audit(product).await;
    let number = |name: &str| audit[name].as_i64().unwrap();
    let ok = audit["ok"].as_bool().unwrap();
    (number("sold"), number("oversold"), number("lost_updates"), ok)
}

/// Simultaneous attempts on a quorum lock can split the votes, so those need retries.
pub fn retry(strategy: &Strategy) -> &'static str {
    if strategy.backend == Backend::Redlock { "&retry=jitter&base=20ms" } else { "" }
}

/// Partitions strategies by a predicate. Catching an unsafe one is slow, so the others can run
/// meanwhile.
pub fn apart<'a>(
    rows: &[&'a Strategy],
    is_so: impl Fn(&Strategy) -> bool,
) -> [Vec<&'a Strategy>; 2] {
    let (those, others) = rows.iter().copied().partition(|row| is_so(row));
    [those, others]
}

fn sold_units(replies: &[Reply]) -> i64 {
    count(replies, "sold").try_into().unwrap()
}

/// Units that a correct strategy sells in a race: one, or none if the holders timed out on a loaded
/// machine.
fn one_or_none(replies: &[Reply]) -> i64 {
    let gave_up = |reply: &Reply| ["lost", "unavailable"].contains(&reply.outcome());
    i64::from(sold_units(replies) > 0 || !replies.iter().any(gave_up))
}

pub async fn sell_one_unit(server: &Server, rows: &[&Strategy]) {
    let is_caught = |row: &Strategy| row.expected == Expected::Oversells;
    join_all(apart(rows, is_caught).map(async |rows| {
        for strategy in rows {
            // An oversell needs two overlapping purchases, even on a loaded machine.
            let delay = if strategy.expected == Expected::Oversells { "1s" } else { "1ms" };
            let mut sales = 0;
            for race in 0..RACES {
                let product = format!("{}-{race}", strategy.name);
                server.reset_for(strategy.name, &product, 1).await;
                let query =
                    format!("product={product}&lock={}&delay={delay}&ttl=60s", strategy.name);
                let replies = server.race(BUYERS, &(query + retry(strategy))).await;
                let (sold, oversold, lost_updates, ok) = verdict(server, &product).await;
                assert_eq!(sold, sold_units(&replies), "the ledger counts what buyers were told");
                for reply in &replies {
                    let (success, error) = (&reply.json["success"], &reply.json["error"]);
                    assert_eq!(*success == true, error.is_null(), "{}", reply.text);
                }
                if strategy.expected == Expected::Oversells {
                    assert!(oversold > 0, "{} was not caught overselling", strategy.name);
                    assert_eq!((oversold, lost_updates, ok), (sold - 1, sold - 1, false));
                } else {
                    let one = one_or_none(&replies);
                    assert_eq!((sold, oversold, lost_updates, ok), (one, 0, 0, true), "{product}");
                }
                sales += sold;
            }
            assert!(sales > 0, "{} has sold nothing", strategy.name);
        }
    }))
    .await;
}

pub async fn sell_one_unit_at_both(servers: &[Server; 2], rows: &[&Strategy]) {
    let is_unsafe =
        |row: &Strategy| [Expected::Oversells, Expected::ExactOnOneServer].contains(&row.expected);
    join_all(apart(rows, is_unsafe).map(async |rows| {
        for strategy in rows {
            let unsafe_here = is_unsafe(strategy);
            // An oversell needs purchases of both servers to overlap. That takes long work, and
            // maybe another race on a loaded machine. Correct strategies need neither.
            let delay = if unsafe_here { "1s" } else { "20ms" };
            let (mut sales, mut is_caught) = (0, false);
            for race in 0..RACES {
                let product = format!("{}-{race}", strategy.name);
                servers[0].reset_for(strategy.name, &product, 1).await;
                let query =
                    format!("product={product}&lock={}&delay={delay}&ttl=60s", strategy.name);
                let query = query + retry(strategy);
                let races = servers.each_ref().map(|server| server.race(BUYERS / 2, &query));
                let replies = join_all(races).await;
                let replies: Vec<Reply> = replies.into_iter().flatten().collect();
                let (sold, oversold, _, ok) = verdict(&servers[1], &product).await;
                assert_eq!(sold, sold_units(&replies), "the ledger counts what buyers were told");
                if !unsafe_here {
                    assert_eq!((sold, oversold, ok), (one_or_none(&replies), 0, true), "{product}");
                }
                sales += sold;
                is_caught = oversold > 0 && !ok;
                if is_caught {
                    break;
                }
            }
            assert!(sales > 0, "{} has sold nothing", strategy.name);
            assert_eq!(is_caught, unsafe_here, "{} was to be caught overselling", strategy.name);
        }
    }))
    .await;
}

pub async fn conserve_units(server: &Server, rows: &[&Strategy]) {
    for strategy in rows.iter().filter(|it| it.expected != Expected::Oversells) {
        let product = strategy.name;
        server.reset_for(product, product, 7).await;
        let query = format!("product={product}&lock={product}&quantity=2&ttl=60s");
        let query = query + retry(strategy);
        // There are three pairs, and each race sells one at least.
        for _ in 0..4 {
            server.race(6, &query).await;
        }
        let audit = server.audit(product).await;
        let (sold, stock) = (audit["sold"].as_i64().unwrap(), audit["stock"].as_i64().unwrap());
        assert_eq!((sold + stock, &audit["ok"]), (7, &json!(true)), "{product}");
        assert!(sold > 0 && sold % 2 == 0, "{product}: {sold} sold in pairs");
    }
}

/// Sends one concurrent purchase per strategy.
async fn one_of_each(server: &Server, rows: &[&Strategy], how: &str) -> Vec<Reply> {
    let path = |row: &&Strategy| format!("/purchase?product={0}&lock={0}&{how}", row.name);
    let paths: Vec<String> = rows.iter().map(path).collect();
    join_all(paths.iter().map(|path| server.post(path))).await
}

/// Checks the strategies against lease expiry, with the stock at this Redis.
pub async fn outlast_the_ttl(farm: &Farm, redis_url: &str, rows: &[&Strategy]) {
    const LATER: &str = "wait=60s&retry=jitter&base=20ms&max_retries=1000";
    // The paused server's session has to expire as well.
    let ghost = farm.server_at(redis_url, &["--zookeeper-session-timeout", "5s"]);
    let next = farm.server_at(redis_url, &[]);
    let promised = [
        Expected::ExactWhileRenewed,
        Expected::ExactWhileConnected,
        Expected::Exact,
        Expected::ExactAlways,
        Expected::ExactInLayers,
    ];
    let exact: Vec<&Strategy> =
        rows.iter().copied().filter(|it| promised.contains(&it.expected)).collect();
    for (case, slow) in [
        ("work", "delay=4s"),
        ("pause", "fault=pause:4s@before-write"),
        ("stop", "fault=pause:4s@work"),
    ] {
        let is_meant = |it: &&Strategy| match case {
            "pause" => it.steps.contains(&Step::BeforeWrite),
            // The watchdog is paused as well: `renewal.rs` covers that.
            "stop" => it.expected != Expected::ExactWhileRenewed,
            _ => true,
        };
        // A connection keeps its locks while its process is paused.
        let has_no_end =
            |it: &&Strategy| it.locks_rows() || it.expected == Expected::ExactWhileConnected;
        let (held, passed): (Vec<&Strategy>, Vec<&Strategy>) =
            exact.iter().copied().filter(is_meant).partition(has_no_end);
        let all = [held.as_slice(), passed.as_slice()].concat();
        for row in &all {
            next.reset_for(row.name, row.name, 1).await;
        }
        let at_it = if case == "work" { "locklab_requests_in_flight" } else { PAUSED };
        let came = async || {
            let metrics = ghost.get("/metrics").await.text;
            value(&metrics, at_it) + total(&metrics, "locklab_purchases_total{")
        };
        let before = came().await;
        let others = async {
            // On a busy machine, the first may be done before the last one is at it, and some
            // get no lock in time.
            let under_way = async || came().await - before >= all.len() as f64;
            until("the first buyers are at it", under_way).await;
            if case != "stop" {
                return one_of_each(&next, &all, LATER).await;
            }
            ghost.signal(Signal::SIGSTOP);
            let overtake = async {
                let overtake = one_of_each(&next, &passed, LATER);
                let (replies, ()) = tokio::join!(overtake, time::sleep(5 * TTL));
                ghost.signal(Signal::SIGCONT);
                replies
            };
            let (kept_out, overtaken) = tokio::join!(one_of_each(&next, &held, LATER), overtake);
            kept_out.into_iter().chain(overtaken).collect::<Vec<Reply>>()
        };
        let slow = format!("wait=60s&ttl={}ms&{slow}", TTL.as_millis());
        let (firsts, seconds) = tokio::join!(one_of_each(&ghost, &all, &slow), others);
        for (row, (first, second)) in all.iter().zip(firsts.into_iter().zip(seconds)) {
            let name = row.name;
            let told = [&first.text, &second.text].map(String::clone);
            let sold = sold_units(&[first, second]);
            let audit = next.audit_for(name, name).await;
            assert_eq!((sold, &audit["sold"]), (1, &json!(1)), "{name}, {case}: {audit} {told:?}");
            assert_eq!(audit["ok"], true, "{name}, {case}: {audit}");
        }
    }
}
