//! A reset ends only the lock holders of its own product in its own shop.

use futures_util::future::join_all;
use locklab_shop::strategy::{Strategy, server::Backend, table::STRATEGIES};
use serde_json::json;
use sqlx::Executor;

use crate::support::{
    backends::Farm,
    cpu_budget::{Share, reserve},
    foreign_holder::held,
    locklab_server::{Server, until},
    log_reader::log,
    proxy::Proxy,
    redis_server::Redis,
    sql_admin::Side,
};

fn locks() -> impl Iterator<Item = &'static Strategy> {
    STRATEGIES.iter().filter(|row| row.has_lock())
}

/// Starts a purchase that pauses while it holds its lock, and runs `meanwhile`.
async fn holding(server: &Server, lock: &str, product: &str, meanwhile: impl Future<Output = ()>) {
    server.reset_for(lock, product, 9).await;
    let path = format!("/purchase?product={product}&lock={lock}&ttl=60s&fault=pause:60s@work");
    let meanwhile = async {
        until("it is held", async || held(server, product).await["order_id"].is_string()).await;
        meanwhile.await;
    };
    server.hang_up_after(&path, meanwhile).await;
}

async fn outcome(server: &Server, lock: &str, product: &str) -> String {
    server.post(&format!("/purchase?product={product}&lock={lock}")).await.outcome().to_owned()
}

/// MySQL ignores case in lock names, and a prefix can make two products share a name anywhere.
#[tokio::test]
#[ignore = "slow"]
async fn a_reset_spares_other_products() {
    let _cpu = reserve(Share::Core).await;
    let farm = Farm::start().await;
    let (server, prefixed) = (farm.server(&[]), farm.server(&["--lock-prefix", "a:"]));
    join_all(locks().map(async |Strategy { name: lock, .. }| {
        let product = format!("a:shoe-{lock}");
        holding(&server, lock, &product, async {
            server.reset_for(lock, &format!("a:Shoe-{lock}"), 9).await;
            assert_eq!(outcome(&server, lock, &product).await, "busy", "{lock}: another case");
            prefixed.reset_for(lock, &product[2..], 9).await;
            assert_eq!(outcome(&server, lock, &product).await, "busy", "{lock}: a prefix");
        })
        .await;
    }))
    .await;
}

/// The shops share the lock services, a MySQL server and a Postgres database, but no stock.
#[tokio::test]
#[ignore = "slow"]
async fn a_reset_spares_other_shops() {
    let _cpu = reserve(Share::Core).await;
    let (farm, redis) = tokio::join!(Farm::start(), Redis::start());
    let (mut postgres, mut mysql) = (farm.postgres.clone(), farm.mysql.clone());
    postgres.run("CREATE SCHEMA other").await;
    postgres.url += "?options=-csearch_path%3Dother";
    let (_, database) = mysql.url.rsplit_once('/').unwrap();
    mysql.run(&format!("CREATE DATABASE {database}_other")).await;
    mysql.url += "_other";
    let (here, twin) = (farm.server(&[]), farm.server(&[]));
    let other = Farm { redis, postgres, mysql, ..farm };
    let there = other.server(&[]);
    let failures = join_all(locks().map(async |Strategy { name: lock, backend, .. }| {
        let mut failure = None;
        holding(&here, lock, lock, async {
            there.reset_for(lock, lock, 9).await;
            failure = (outcome(&here, lock, lock).await != "busy").then_some(*lock);
            // Locks in Redis are left out: `mutex` is per process, and `layered` also locks a row.
            if *backend != Backend::Redis {
                twin.reset_for(lock, lock, 9).await;
                assert_eq!(outcome(&twin, lock, lock).await, "sold", "{lock}: the same shop");
            }
        })
        .await;
        failure
    }))
    .await;
    assert_eq!(failures.into_iter().flatten().collect::<Vec<_>>(), [""; 0]);
}

/// Two shops may know their Redis by the same address, and one shop may know it by two.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow"]
async fn a_shop_is_identified_by_its_stock_and_not_by_an_address() {
    let (farm, redis) = tokio::join!(Farm::voting(), Redis::start());
    let (proxy, nodes) = (Proxy::start(&farm.redis.url()).await, farm.redlock_urls());
    let url = proxy.url();
    let arguments = ["--redis-url", &url, "--redlock-urls", &nodes];
    let (here, twin, lock) = (Server::start(&arguments), farm.server(&[]), "redlock");
    holding(&here, lock, "p", async {
        // Only new connections are redirected.
        proxy.lead_to(&redis.url());
        let there = Server::start_unread(&arguments);
        for _ in 0..2 {
            there.reset_for(lock, "p", 9).await;
            assert_eq!(outcome(&twin, lock, "p").await, "busy", "another shop");
        }
        let log = log(there).await;
        assert!(log.contains("still held after the reset") && log.contains("lock:p"), "{log}");
        // A reset that broke off has left the product closed.
        let generation: String = farm.redis.send(&["HGET", "ledger:p", "generation"]).await;
        let close = ["HSET", "ledger:p", "generation", "", "closed", &generation];
        let () = farm.redis.send(&close).await;
        twin.reset_for(lock, "p", 9).await;
        assert_eq!(outcome(&twin, lock, "p").await, "sold", "the same shop");
        // A holder that one reset has missed is still recognized by the next.
        let next: String = farm.redis.send(&["HGET", "ledger:p", "generation"]).await;
        assert_eq!(next[..8], generation[..8]);
    })
    .await;
}

/// Older versions take the same lock without a tag. A reset ends such a holder only if it cannot
/// belong to another product or database.
#[tokio::test]
async fn a_reset_spares_an_untagged_holder_that_may_be_anothers() {
    let side = Side::mysql().await;
    let (mysql, server) = (&side.farm.mysql, side.farm.server(&[]));
    let ignores_case = !mysql.fetch::<String>("SELECT VERSION()").await.contains("MariaDB");
    for (database, product, survives) in
        [("", "P", true), ("USE mysql;", "p", true), ("", "p", ignores_case)]
    {
        let mut holder = mysql.connect().await;
        let take = format!("{database} DO GET_LOCK('locklab:p', 30)");
        holder.execute(sqlx::AssertSqlSafe(&*take)).await.unwrap();
        server.reset_for(side.lock, product, 1).await;
        assert_eq!(side.is_locked().await, survives, "{database} {product}");
    }
}

/// The holder releases its lock while the reset's command to end it is delayed. Its session must
/// not hold another product's lock when that command arrives.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow"]
async fn a_late_reset_spares_the_next_user_of_a_session() {
    join_all(Side::both().await.map(async |side| {
        let (farm, lock) = (&side.farm, side.lock);
        let (flag, url, end) = match lock {
            "mysql-lock" => ("--mysql-url", &farm.mysql.url, "KILL"),
            _ => ("--postgres-url", &farm.postgres.url, "pg_terminate_backend"),
        };
        let address = url.split(['@', '/']).find(|part| part.contains("127.0.0.1:")).unwrap();
        let proxy = Proxy::start(address).await;
        // The proxy cannot read TLS, which MySQL offers by default.
        let behind = url.replace(address, &proxy.address) + "?sslmode=disable";
        let behind = if lock == "mysql-lock" { behind + "d" } else { behind };
        let redis = farm.redis.url();
        // Its statement is held while several other requests run.
        let resetter =
            Server::start(&["--redis-url", &redis, flag, &behind, "--sql-timeout", "60s"]);
        let server = farm.server(&["--postgres-pool-size", "1", "--mysql-pool-size", "1"]);
        server.reset_for(lock, "q", 9).await;
        holding(&server, lock, "p", async {
            proxy.hold_at(end);
            let release = async {
                proxy.held().await;
                let order = held(&server, "p").await["order_id"].as_str().unwrap().to_owned();
                server.post(&format!("/locks?product=p&order_id={order}")).await.with_status(200);
                let next = format!("/purchase?product=q&lock={lock}&ttl=60s&fault=pause:60s@work");
                server.begin(&next);
                server.stands_still(2).await;
                proxy.pass();
            };
            let reset = format!("/reset?product=p&lock={lock}");
            resetter.post_and(&reset, release).await.with_status(200);
            assert_eq!(outcome(&resetter, lock, "q").await, "busy", "{lock}");
        })
        .await;
    }))
    .await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_cart_may_have_products_that_differ_only_in_case() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::full(&[]).await;
    join_all(STRATEGIES.iter().filter(|row| row.sells_carts).map(async |row| {
        let (lock, products) = (row.name, ["shoe", "Shoe"].map(|it| format!("{it}-{}", row.name)));
        for product in &products {
            server.reset_for(lock, product, 9).await;
        }
        let cart = json!({ "items": products.map(|product| json!({ "product": product })) });
        for retry in ["none", "notify", "fifo"] {
            let path = format!("/purchase?lock={lock}&retry={retry}&ttl=60s");
            server.post_json(&path, &cart).await.ended("sold");
        }
    }))
    .await;
}
