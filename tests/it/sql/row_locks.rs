//! Strategies that sell from a database row: row lock, version check or atomic update.

use futures_util::future::{join, join_all};
use locklab_locks::step::Step;
use locklab_shop::strategy::{Family, Strategy, StrategyId, server::Store};
use reqwest::StatusCode;
use serde_json::{Value, json};
use sqlx::{Executor, MySqlConnection, PgConnection};

use crate::support::{
    backends::Farm,
    locklab_server::{Reply, Server, count, until},
    proxy::Proxy,
    sql_servers::{row_lockers, sellers},
    standalone_redis::is_sold,
};

const POOLS: [&str; 4] = ["--postgres-pool-size", "30", "--mysql-pool-size", "30"];

/// The code with which its database says that a row was waited for long enough.
fn timed_out(row: &Strategy) -> &'static str {
    if row.store == Store::MySql { "1205" } else { "55P03" }
}

fn error(reply: &Reply) -> &str {
    reply.json["error"].as_str().or(reply.json["detail"].as_str()).unwrap_or_default()
}

/// The control: with the row lock left out, the same transactions oversell.
#[tokio::test]
async fn without_the_row_lock_they_oversell() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&POOLS);
    join_all(row_lockers().map(async |row| {
        let lock = row.name;
        server.reset_for(lock, "p", 1).await;
        let query = format!("product=p&lock={lock}&delay=1s&wait=60s");
        let replies = server.race(20, &query).await;
        assert_eq!((count(&replies, "sold"), count(&replies, "sold_out")), (1, 19), "{lock}");
        server.reset_for(lock, "p", 1).await;
        let replies = server.race(20, &format!("{query}&fault=skip@lock-row")).await;
        let (sold, audit) = (count(&replies, "sold"), server.audit_for(lock, "p").await);
        assert!(sold > 1, "{lock} was not caught overselling");
        assert_eq!((&audit["sold"], &audit["oversold"]), (&sold.into(), &(sold - 1).into()));
        assert_eq!(audit["ok"], false, "{audit}");
    }))
    .await;
}

/// Another program keeps the row of `p` in both databases, until it ends these transactions.
async fn keep_row(farm: &Farm) -> (PgConnection, MySqlConnection) {
    let (mut postgres, mut mysql) = join(farm.postgres.connect(), farm.mysql.connect()).await;
    let keep = "SELECT stock FROM locklab_products WHERE product = 'p' FOR UPDATE";
    for statement in ["BEGIN", keep] {
        postgres.execute(statement).await.unwrap();
        mysql.execute(statement).await.unwrap();
    }
    (postgres, mysql)
}

/// Another program keeps the row: who waits long enough is told so, in the words of the database,
/// and who hangs up waits no longer.
#[tokio::test]
#[ignore = "slow"]
async fn externally_locked_row_is_busy() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&[]);
    server.reset("p", 2).await;
    let (mut postgres, mut mysql) = keep_row(&farm).await;
    join_all([Store::Postgres, Store::MySql].map(async |store| {
        let is_meant = |row: &&Strategy| row.store == store && row.steps.contains(&Step::Read);
        for row in sellers().filter(is_meant) {
            let (lock, code) = (row.name, timed_out(row));
            for retry in ["none", "jitter"] {
                let buy = format!("/purchase?product=p&lock={lock}&wait=500ms&retry={retry}");
                if !row.locks_rows() && retry == "jitter" {
                    continue;
                }
                // On a busy machine, its time may be over before it has a connection.
                until(&format!("{lock} with {retry} hears of {code}"), async || {
                    let reply = server.post(&buy).await.with_status(200).ended("busy");
                    let has_lock = row.family == Family::Lock;
                    assert_eq!(reply.json["lock_acquired"], has_lock, "{}", reply.text);
                    error(&reply).contains(code)
                })
                .await;
            }
        }
    }))
    .await;
    for lock in row_lockers().map(|row| row.name) {
        let path = format!("/purchase?product=p&lock={lock}&wait=60s");
        server.hang_up_after(&path, server.has_in_flight(1)).await;
        server.idle().await;
    }
    postgres.execute("ROLLBACK").await.unwrap();
    mysql.execute("ROLLBACK").await.unwrap();
    for lock in row_lockers().map(|row| row.name) {
        server.post(&format!("/purchase?product=p&lock={lock}")).await.ended("sold");
    }
}

/// One step that meets a row which somebody keeps is busy, and sells nothing later.
#[tokio::test]
async fn atomic_update_of_a_locked_row_times_out() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&["--sql-timeout", "3s"]);
    server.reset("p", 2).await;
    let (mut postgres, mut mysql) = keep_row(&farm).await;
    let in_one_step = || sellers().filter(|row| row.steps.contains(&Step::Take));
    let buy = |lock: &str| format!("/purchase?product=p&lock={lock}");
    join_all(in_one_step().map(async |row| {
        let reply = server.post(&buy(row.name)).await.with_status(200).ended("busy");
        assert!(error(&reply).contains(timed_out(row)), "{}", reply.text);
    }))
    .await;
    postgres.execute("ROLLBACK").await.unwrap();
    mysql.execute("ROLLBACK").await.unwrap();
    for Strategy { name, .. } in in_one_step() {
        server.post(&buy(name)).await.ended("sold");
        assert_eq!(server.audit_for(name, "p").await["sold"], 1, "{name}");
    }
}

/// Whoever a fault makes stand still before it reads a row does not wait for the row: the parts of
/// the purchase are not longer than the whole. Nor does `optimistic` wait, which has no rows.
#[tokio::test]
async fn pause_does_not_count_as_row_wait() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&[]);
    let all = sellers().chain([StrategyId::Optimistic.row()]);
    join_all(all.filter(|row| row.steps.contains(&Step::Read)).map(async |row| {
        // Each has a product of its own, whose row nobody else wants.
        let (lock, step) = (row.name, row.steps[0].name());
        server.reset_for(lock, lock, 9).await;
        let path = format!("/purchase?product={lock}&lock={lock}&wait=60s&fault=pause:1s@{step}");
        let reply = server.post(&path).await.ended("sold");
        let timing = reply.header("server-timing");
        let parts = timing.split(", ").filter_map(|part| part.split_once("dur="));
        let parts: f64 = parts.map(|(_, ms)| ms.parse::<f64>().unwrap()).sum();
        // Each of them is a whole number of microseconds.
        let whole = reply.json["duration_ms"].as_f64().unwrap() + 0.1;
        assert!(parts > 1_000.0 && parts <= whole, "{lock}: {timing} of {whole} ms");
    }))
    .await;
}

/// Many wait for one row, the last of them for too long: none of them for an answer that never
/// comes.
#[tokio::test]
#[ignore = "slow"]
async fn row_wait_timeout_under_contention_is_busy() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&["--sql-timeout", "30s"]);
    server.reset("p", 20).await;
    join_all(row_lockers().map(async |row| {
        let lock = row.name;
        let query = format!("product=p&lock={lock}&delay=1s&wait=4s");
        let replies = server.race(8, &query).await;
        let (sold, busy) = (count(&replies, "sold"), count(&replies, "busy"));
        assert!(sold > 0 && busy > 0 && sold + busy == 8, "{lock}: {sold} sold, {busy} busy");
    }))
    .await;
}

/// Carts in opposite orders, at the same instant.
async fn carts(server: &Server, buyers: usize, parameters: &str) -> Vec<Reply> {
    let names: Vec<String> = (0..8).map(|number| format!("p{number}")).collect();
    let item = |name: &String| json!({"product_id": name, "quantity": 1});
    let there: Vec<Value> = names.iter().map(item).collect();
    let back: Vec<Value> = there.iter().rev().cloned().collect();
    let bodies = [there, back].map(|items| json!({"items": items}));
    let path = format!("/purchase?{parameters}");
    let each = (0..buyers).map(|buyer| server.post_json(&path, &bodies[buyer % 2]));
    join_all(each).await
}

/// In the order in which they were given, carts deadlock: the database undoes one, and it is told
/// why, or tries again until it is sold. In sorted order none ever does.
#[tokio::test]
#[ignore = "slow"]
async fn carts_deadlock_as_given_and_never_sorted() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&POOLS);
    for row in row_lockers() {
        let (lock, code) = (row.name, if row.store == Store::MySql { "1213" } else { "40P01" });
        for product in 0..8 {
            server.reset(&format!("p{product}"), 10_000).await;
        }
        let given = format!("lock={lock}&order=given&wait=60s");
        let (mut rounds, mut sold) = (0, 0);
        until("there is a deadlock", async || {
            let replies = carts(&server, 4, &given).await;
            (rounds, sold) = (rounds + 1, sold + count(&replies, "sold"));
            let mut undone = replies.iter().filter(|reply| reply.outcome() != "sold").peekable();
            let is_found = undone.peek().is_some();
            for reply in undone {
                assert_eq!((reply.status, reply.outcome()), (StatusCode::OK, "conflict"), "{lock}");
                assert!(error(reply).contains(code), "{lock}: {}", reply.text);
            }
            is_found
        })
        .await;
        for _ in 0..rounds + 2 {
            // Postgres looks for deadlocks once a second, and undoes one cart at a time.
            let again = format!("{given}&retry=jitter&max_retries=1000");
            let replies = carts(&server, 2, &again).await;
            assert_eq!(count(&replies, "sold"), 2, "{lock}: {:?}", replies[0].text);
            let sorted = format!("lock={lock}&order=sorted&wait=60s");
            let replies = carts(&server, 8, &sorted).await;
            assert_eq!(count(&replies, "sold"), 8, "{lock}: {:?}", replies[0].text);
            sold += 10;
        }
        for product in ["p0", "p7"] {
            let audit = server.audit_for(lock, product).await;
            assert_eq!((&audit["sold"], &audit["oversold"]), (&sold.into(), &0.into()), "{lock}");
        }
    }
}

/// The connection is killed between the read and the commit: nothing is sold, and nobody is kept
/// out.
#[tokio::test]
#[ignore = "slow"]
async fn a_connection_killed_before_its_commit_sells_nothing() {
    let farm = Farm::with_databases().await;
    // Each has a server, which says of one purchase that it stands still.
    let each = [Store::Postgres, Store::MySql].map(|store| (store, farm.server(&[])));
    join_all(each.map(async |(store, server)| {
        for row in sellers().filter(|row| row.store == store && row.locks_rows()) {
            let lock = row.name;
            server.reset_for(lock, "p", 1).await;
            let path = format!("/purchase?product=p&lock={lock}&fault=pause:6s@work");
            let kill = async {
                server.stands_still(1).await;
                // The one that has locked a row: the server looks at its tables in a transaction,
                // too.
                let killed = match store {
                    Store::MySql => {
                        // What InnoDB remembers of the last question is older than this
                        // transaction.
                        assert!(farm.mysql.open_transactions().await > 0, "{lock}");
                        let open = "SELECT trx_mysql_thread_id FROM information_schema.innodb_trx \
                                    WHERE trx_rows_locked > 0";
                        farm.mysql.end_sessions(&format!("id IN ({open})")).await
                    }
                    _ => {
                        let locks = "SELECT pid FROM pg_locks WHERE mode = 'RowShareLock'";
                        farm.postgres.end_sessions(&format!("pid IN ({locks})")).await as usize
                    }
                };
                assert_eq!(killed, 1, "{lock}");
            };
            server.post_and(&path, kill).await.put_off();
            let seen = server.audit_for(lock, "p").await;
            assert_eq!(
                (&seen["sold"], &seen["stock"], &seen["unknown"]),
                (&json!(0), &json!(1), &json!(0))
            );
            is_sold(&server, lock).await;
        }
    }))
    .await;
}

/// The reply to the COMMIT is lost, on demand or in the network: the buyer is told that it is not
/// known, and the ledger knows that it is sold.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow"]
async fn a_commit_without_a_reply_is_unknown() {
    let farm = Farm::with_databases().await;
    let (redis, direct) = (farm.redis.url(), farm.server(&[]));
    // Of these, one step in Postgres is one statement, which commits by itself.
    let is_one = |row: &Strategy| row.steps.contains(&Step::Take);
    let commits = sellers().filter(|row| !(is_one(row) && row.store == Store::Postgres));
    for row in commits {
        let (lock, step) = (row.name, if is_one(row) { "take" } else { "write" });
        // As it goes over the wire, where READ COMMITTED is no COMMIT.
        let (flag, url, commit) = match row.store {
            Store::MySql => ("--mysql-url", &farm.mysql.url, "\x03COMMIT"),
            _ => ("--postgres-url", &farm.postgres.url, "\x0bCOMMIT\0"),
        };
        let address = url.split(['@', '/']).find(|part| part.contains("127.0.0.1:")).unwrap();
        let proxy = Proxy::start(address).await;
        let behind = url.replace(address, &proxy.address);
        let arguments = ["--redis-url", &redis, flag, &behind, "--sql-timeout", "1s"];
        let server = Server::start(&arguments);
        let buy = format!("/purchase?product=p&lock={lock}");
        let dropped = format!("&fault=drop-reply@{step}");
        for (how, fault) in [("on demand", dropped.as_str()), ("in the network", "")] {
            until(&format!("{lock} commits without a reply, {how}"), async || {
                direct.reset("p", 2).await;
                if fault.is_empty() {
                    proxy.hold_reply_to(commit);
                }
                let reply = server.post(&format!("{buy}{fault}")).await;
                proxy.pass();
                if direct.audit_for(lock, "p").await["sold"] == 0 {
                    // It waits for a second: on a busy machine, it may give up before the commit.
                    return false;
                }
                let status = (reply.status, reply.outcome());
                let unavailable = (StatusCode::SERVICE_UNAVAILABLE, "unavailable");
                assert_eq!(status, unavailable, "{lock}, {how}: {}", reply.text);
                assert!(error(&reply).contains("unknown"), "{lock}, {how}: {}", reply.text);
                true
            })
            .await;
            // What happened is in the ledger at once; the history comes when the database answers
            // again.
            until("the history says that it is not known", async || {
                let seen = server.audit_for(lock, "p").await;
                seen["sold"] == 1 && seen["unknown"] == 1
            })
            .await;
            let seen = direct.audit_for(lock, "p").await;
            assert_eq!((&seen["stock"], &seen["ok"]), (&1.into(), &true.into()), "{lock}: {seen}");
        }
    }
}
