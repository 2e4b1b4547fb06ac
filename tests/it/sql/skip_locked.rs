//! One row per unit: parallel sales, the last units, the bounded pool, resets and other strategies.

use futures_util::future::join_all;
use serde_json::json;

use crate::support::{
    locklab_server::{Reply, Server, assert_sold, count},
    polling::until,
    redis_server::Redis,
    sql_database::{Database, locklab},
};

/// Runs a test on each database, with a server of its own and the name of its strategy.
async fn on_both(test: impl AsyncFn(&Database, &Server, &str)) {
    let (redis, databases) = tokio::join!(Redis::start(), Database::both_shared());
    join_all(databases.iter().map(async |database| {
        let server = locklab(&redis, database, database.url());
        let lock = format!("{}-skip-locked", database.name());
        server.wait_until_available(&lock).await;
        test(database, &server, &lock).await;
    }))
    .await;
}

fn buy(lock: &str) -> String {
    format!("/purchase?product=p&lock={lock}&wait=60s")
}

async fn until_one_waits(database: &Database) {
    until("one statement waits for a row", async || database.lock_waiters().await == 1).await;
}

/// The holder's unit is skipped, so the units of the next order are not adjacent to it.
#[tokio::test]
async fn sales_overtake_a_holder_and_leave_the_products_row_alone() {
    on_both(async |database, server, lock| {
        server.reset_for(lock, "p", 6).await;
        let holder = server.hold(&format!("{}&fault=crash@write", buy(lock)), "work").await;
        let version = "SELECT version FROM locklab_products WHERE product = 'p'";
        let before = database.number(version).await;
        server.post(&buy(lock)).await.assert_outcome("sold");
        holder.resume().await.with_status(500);
        // Units 1 and 3 to 6.
        server.post(&format!("{}&quantity=5", buy(lock))).await.assert_outcome("sold");
        server.post(&buy(lock)).await.assert_outcome("sold_out");
        assert_eq!(database.number(version).await, before, "{lock}");
        let audit = server.audit_for(lock, "p").await;
        assert_sold(&audit, 6);
        assert_eq!(audit["tested"], "yes", "{audit}");
    })
    .await;
}

#[tokio::test]
async fn the_audit_passes_while_an_earlier_unit_is_unsold() {
    on_both(async |_, server, lock| {
        server.reset_for(lock, "p", 3).await;
        let holder = server.hold(&buy(lock), "work").await;
        server.post(&buy(lock)).await.assert_outcome("sold");
        let audit = server.audit_for(lock, "p").await;
        assert_sold(&audit, 1);
        assert_eq!(audit["stock"], 2, "{audit}");
        holder.resume().await.assert_outcome("sold");
        let export = server.get(&format!("/history/p?lock={lock}&format=edn")).await.text;
        assert!(export.starts_with("; SKIP LOCKED"), "{export}");
    })
    .await;
}

#[tokio::test]
async fn a_claimed_last_unit_is_not_sold_out() {
    on_both(async |database, server, lock| {
        for (fault, outcome) in [("&fault=crash@write", "sold"), ("", "sold_out")] {
            server.reset_for(lock, "p", 1).await;
            let holder = server.hold(&format!("{}{fault}", buy(lock)), "work").await;
            // Two units cannot come back.
            server.post(&format!("{}&quantity=2", buy(lock))).await.assert_outcome("sold_out");
            let waiter = server.begin(&buy(lock));
            until_one_waits(database).await;
            holder.resume().await;
            Reply::to(waiter).await.assert_outcome(outcome);
            assert_sold(&server.audit_for(lock, "p").await, 1);
        }
    })
    .await;
}

#[tokio::test]
async fn a_client_that_leaves_while_it_waits_for_the_last_unit_leaks_nothing() {
    on_both(async |database, server, lock| {
        server.reset_for(lock, "p", 1).await;
        let holder = server.hold(&format!("{}&fault=crash@write", buy(lock)), "work").await;
        server.disconnect_after(&buy(lock), until_one_waits(database)).await;
        let left =
            format!(r#"locklab_purchase_failures_total{{lock="{lock}",reason="disconnected"}}"#);
        until("the server notices", async || server.metric(&left).await == 1.0).await;
        holder.resume().await.with_status(500);
        server.post(&buy(lock)).await.assert_outcome("sold");
        assert_sold(&server.audit_for(lock, "p").await, 1);
    })
    .await;
}

/// Two purchases sell the same unit, which is a lost update. Stock is left, so it is no oversell.
#[tokio::test]
#[ignore = "slow"]
async fn a_unit_that_is_sold_twice_is_an_oversell_only_beyond_the_stock() {
    on_both(async |_, server, lock| {
        let metric = format!(r#"locklab_units_oversold_total{{lock="{lock}"}}"#);
        for (stock, oversold) in [(100, 0), (1, 1)] {
            server.reset_for(lock, "p", stock).await;
            let unlocked = format!("{}&fault=skip@lock-row", buy(lock));
            let late = server.hold(&unlocked, "work").await;
            server.post(&unlocked).await.assert_outcome("sold");
            late.resume().await.assert_outcome("sold");
            assert_eq!(server.audit_for(lock, "p").await["oversold"], oversold, "{lock}");
            assert_eq!(server.metric(&metric).await, f64::from(oversold), "{lock}");
        }
    })
    .await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_huge_stock_has_a_bounded_pool() {
    on_both(async |database, server, lock| {
        server.reset_for(lock, "p", 1_000_000_000).await;
        let query = format!("product=p&lock={lock}&wait=60s&quantity=300");
        assert_eq!(count(&server.race(8, &query).await, "sold"), 8, "{lock}");
        let audit = server.audit_for(lock, "p").await;
        assert_sold(&audit, 2_400);
        assert_eq!(audit["stock"], 1_000_000_000 - 2_400, "{audit}");
        assert_eq!(database.number("SELECT SUM(quantity) FROM locklab_orders").await, 2_400);
        let rows = database.number("SELECT COUNT(*) FROM locklab_units").await;
        assert!(rows < 2_000 + 2_400, "{lock}: {rows} rows");
        server.reset_for(lock, "p", 5).await;
        assert_eq!(database.number("SELECT COUNT(*) FROM locklab_units").await, 0);
    })
    .await;
}

/// The last order needs units of two refills.
#[tokio::test]
async fn the_stock_sells_out_exactly_across_refills() {
    on_both(async |_, server, lock| {
        server.reset_for(lock, "p", 1_200).await;
        let replies = server.race(5, &format!("product=p&lock={lock}&wait=60s&quantity=400")).await;
        assert_eq!([count(&replies, "sold"), count(&replies, "sold_out")], [3, 2], "{replies:?}");
        assert_sold(&server.audit_for(lock, "p").await, 1_200);
    })
    .await;
}

#[tokio::test]
async fn a_holder_from_before_a_reset_sells_nothing() {
    on_both(async |database, server, lock| {
        server.reset_for(lock, "p", 5).await;
        let holder = server.hold(&buy(lock), "work").await;
        let reset = server.begin(&format!("/reset?product=p&stock=2&lock={lock}"));
        until_one_waits(database).await;
        holder.resume().await.assert_outcome("conflict");
        Reply::to(reset).await.with_status(200);
        for outcome in ["sold", "sold", "sold_out"] {
            server.post(&buy(lock)).await.assert_outcome(outcome);
        }
        assert_sold(&server.audit_for(lock, "p").await, 2);
    })
    .await;
}

/// It holds no lock, so the reset does not wait for it.
#[tokio::test]
async fn a_serializable_sale_from_before_a_reset_sells_nothing() {
    let (redis, [postgres, _]) = tokio::join!(Redis::start(), Database::both_shared());
    let server = locklab(&redis, &postgres, postgres.url());
    let lock = "postgres-serializable";
    server.wait_until_available(lock).await;
    server.reset_for(lock, "p", 5).await;
    let early = server.hold(&format!("/purchase?product=p&lock={lock}"), "work").await;
    server.reset_for(lock, "p", 2).await;
    early.resume().await.assert_outcome("conflict");
    assert_sold(&server.audit_for(lock, "p").await, 0);
}

/// An earlier version resets the product's row, and knows nothing of its units.
#[tokio::test]
async fn units_that_a_reset_left_behind_are_not_sold() {
    on_both(async |database, server, lock| {
        server.reset_for(lock, "p", 5).await;
        server.post(&buy(lock)).await.assert_outcome("sold");
        // The order stands for one that was committed just after that reset.
        let reset = "UPDATE locklab_products \
                     SET generation = 'new', initial = 1, stock = 1, sold = 0, bar = NULL";
        database.run(reset).await;
        assert_eq!(server.audit_for(lock, "p").await["stock"], 1);
        for outcome in ["sold", "sold_out"] {
            server.post(&buy(lock)).await.assert_outcome(outcome);
        }
    })
    .await;
}

/// One product has its whole stock in the pool, and the other has most of it in its row.
#[tokio::test]
#[ignore = "slow"]
async fn other_strategies_are_refused_until_a_reset() {
    on_both(async |database, server, lock| {
        let others = Vec::from_iter(database.strategies().into_iter().filter(|it| *it != lock));
        for stock in [5, 5_000] {
            server.reset_for(lock, "p", stock).await;
            server.reset_for(lock, "a", stock).await;
            server.post(&buy(lock)).await.assert_outcome("sold");
            let cart = json!({ "items": [{ "product": "a" }, { "product": "p" }] });
            for other in &others {
                let single = server.post(&buy(other)).await;
                let cart = server
                    .post_json(&format!("/purchase?lock={other}&wait=60s&retry=fixed"), &cart)
                    .await;
                for reply in [single, cart] {
                    let reply = reply.with_status(409);
                    assert!(reply.text.contains("Reset the product"), "{other}: {}", reply.text);
                }
            }
            assert_sold(&server.audit_for(lock, "p").await, 1);
            assert_sold(&server.audit_for(lock, "a").await, 0);
        }
        server.reset_for(lock, "p", 1).await;
        server.post(&buy(others[0])).await.assert_outcome("sold");
    })
    .await;
}

/// They have read the whole stock, and would write it back.
#[tokio::test]
async fn a_write_from_before_the_first_refill_is_rejected() {
    on_both(async |database, server, lock| {
        let store = database.name();
        for other in [format!("safe-{store}"), format!("{store}-optimistic")] {
            server.reset_for(lock, "p", 2).await;
            let stale = server.hold(&format!("{}&ttl=60s", buy(&other)), "write").await;
            server.post(&buy(lock)).await.assert_outcome("sold");
            assert_ne!(stale.resume().await.outcome(), "sold", "{other}");
            let audit = server.audit_for(lock, "p").await;
            assert_sold(&audit, 1);
            assert_eq!(audit["stock"], 1, "{other}: {audit}");
        }
    })
    .await;
}
