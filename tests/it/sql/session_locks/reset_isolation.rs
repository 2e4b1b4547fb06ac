//! A reset ends only the lock holders of its own product in its own shop.

use futures_util::future::join_all;
use locklab_shop::{registry::Definition, strategy::server::Backend};
use serde_json::json;

use crate::support::{
    backends::Backends,
    cpu_budget::{Share, reserve},
    foreign_holder::held,
    held_purchase::hold_at,
    locklab_server::{Server, assert_sold},
    polling::until,
    proxy::Proxy,
    redis_server::Redis,
    sql_admin::SqlAdmin,
};

fn locks() -> impl Iterator<Item = &'static Definition> {
    Definition::all().filter(|strategy| strategy.has_lock())
}

/// Starts a purchase that pauses while it holds its lock, and runs `concurrent`.
async fn while_holding(
    server: &Server,
    lock: &str,
    product: &str,
    concurrent: impl Future<Output = ()>,
) {
    server.reset_for(lock, product, 9).await;
    let path = format!("/purchase?product={product}&lock={lock}&ttl=60s&fault=pause:60s@work");
    let concurrent = async {
        until("it is held", async || held(server, product).await["order_id"].is_string()).await;
        concurrent.await;
    };
    server.disconnect_after(&path, concurrent).await;
}

async fn outcome(server: &Server, lock: &str, product: &str) -> String {
    server.post(&format!("/purchase?product={product}&lock={lock}")).await.outcome().to_owned()
}

/// MySQL ignores case in lock names, and a prefix can make two products share a name anywhere.
#[tokio::test]
#[ignore = "slow"]
async fn a_reset_spares_other_products() {
    let _cpu = reserve(Share::Core).await;
    let backends = Backends::start().await;
    let server = backends.server(&[]);
    let prefixed = backends.server(&["--lock-prefix", "a:"]);
    join_all(locks().map(async |Definition { name: lock, .. }| {
        let product = format!("a:shoe-{lock}");
        while_holding(&server, lock, &product, async {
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
    let (backends, redis) = tokio::join!(Backends::start(), Redis::start());
    let mut postgres = backends.postgres.clone();
    let mut mysql = backends.mysql.clone();
    postgres.run("CREATE SCHEMA other").await;
    postgres.url += "?options=-csearch_path%3Dother";
    let (_, database) = mysql.url.rsplit_once('/').unwrap();
    mysql.run(&format!("CREATE DATABASE {database}_other")).await;
    mysql.url += "_other";
    let local = backends.server(&[]);
    let peer = backends.server(&[]);
    let other = Backends { redis, postgres, mysql, ..backends };
    let remote = other.server(&[]);
    let failures = join_all(locks().map(async |Definition { name: lock, backend, .. }| {
        let mut failure = None;
        while_holding(&local, lock, lock, async {
            remote.reset_for(lock, lock, 9).await;
            failure = (outcome(&local, lock, lock).await != "busy").then_some(*lock);
            // Locks in Redis are left out: `mutex` is per process, and `layered` also locks a row.
            if *backend != Backend::Redis {
                peer.reset_for(lock, lock, 9).await;
                assert_eq!(outcome(&peer, lock, lock).await, "sold", "{lock}: the same shop");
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
    let (backends, redis) = tokio::join!(Backends::with_redlock(), Redis::start());
    let proxy = Proxy::start(&backends.redis.url()).await;
    let nodes = backends.redlock_urls();
    let url = proxy.url();
    let arguments = ["--redis-url", &url, "--redlock-urls", &nodes];
    let local = Server::start(&arguments);
    let peer = backends.server(&[]);
    let lock = "redlock";
    while_holding(&local, lock, "p", async {
        // Only new connections are redirected.
        proxy.set_upstream(&redis.url());
        let remote = Server::start(&arguments);
        for _ in 0..2 {
            remote.reset_for(lock, "p", 9).await;
            assert_eq!(outcome(&peer, lock, "p").await, "busy", "another shop");
        }
        let reply = remote.post("/reset?product=p&lock=redlock").await;
        assert_eq!(reply.json["still_held"][0]["key"], "lock:p", "{}", reply.text);
        // A reset that broke off has left the product closed.
        let generation: String = backends.redis.send(&["HGET", "ledger:p", "generation"]).await;
        let close = ["HSET", "ledger:p", "generation", "", "closed", &generation];
        let () = backends.redis.send(&close).await;
        peer.reset_for(lock, "p", 9).await;
        assert_eq!(outcome(&peer, lock, "p").await, "sold", "the same shop");
        // A holder that one reset has missed is still recognized by the next.
        let next: String = backends.redis.send(&["HGET", "ledger:p", "generation"]).await;
        assert_eq!(next[..8], generation[..8]);
    })
    .await;
}

/// A reset ends the session of a cart, and with it the cart's other locks. Their next holder is no
/// double grant, even if the cart reads after that.
#[tokio::test]
#[ignore = "slow"]
async fn reset_of_a_carts_product_is_no_double_grant_of_another() {
    for admin in SqlAdmin::both().await {
        let lock = admin.lock;
        let server = admin.backends.server(&[]);
        let cart = json!({ "items": [{ "product": "p" }, { "product": "q" }] });
        for (step, outcome) in [("read", "lost"), ("work", "lost"), ("write", "conflict")] {
            server.reset_for(lock, "p", 9).await;
            server.reset_for(lock, "q", 9).await;
            let path = format!("/purchase?lock={lock}&ttl=60s&{}", hold_at(step));
            let reset_and_buy = async {
                server.wait_for_paused(1).await;
                server.reset_for(lock, "p", 9).await;
                let buy = format!("/purchase?product=q&lock={lock}&retry=notify&wait=60s");
                server.post(&buy).await.assert_outcome("sold");
                server.end_pauses();
            };
            let (reply, ()) = tokio::join!(server.post_json(&path, &cart), reset_and_buy);
            reply.assert_outcome(outcome);
            let audit = server.audit_for(lock, "q").await;
            assert_sold(&audit, 1);
            let overlaps = ["grants", "beliefs"].map(|kind| &audit["overlaps"][kind]);
            assert_eq!(overlaps, [0, 1], "{lock}, {step}: {audit}");
        }
    }
}

/// The holder releases its lock while the reset's command to end it is delayed. Its session must
/// not hold another product's lock when that command arrives.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow"]
async fn a_late_reset_spares_the_next_user_of_a_session() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let backends = &admin.backends;
        let lock = admin.lock;
        let (flag, url, end) = match lock {
            "mysql-lock" => ("--mysql-url", &backends.mysql.url, "KILL"),
            _ => ("--postgres-url", &backends.postgres.url, "pg_terminate_backend"),
        };
        let address = url.split(['@', '/']).find(|part| part.contains("127.0.0.1:")).unwrap();
        let proxy = Proxy::start(address).await;
        // The proxy cannot read TLS, which MySQL offers by default.
        let proxied_url = url.replace(address, &proxy.address) + "?sslmode=disable";
        let proxied_url = if lock == "mysql-lock" { proxied_url + "d" } else { proxied_url };
        let redis = backends.redis.url();
        // Its statement is held while several other requests run.
        let resetter =
            Server::start(&["--redis-url", &redis, flag, &proxied_url, "--sql-timeout", "60s"]);
        let server = backends.server(&["--postgres-pool-size", "1", "--mysql-pool-size", "1"]);
        server.reset_for(lock, "q", 9).await;
        while_holding(&server, lock, "p", async {
            proxy.hold_at(end);
            let release = async {
                proxy.held().await;
                let order = held(&server, "p").await["order_id"].as_str().unwrap().to_owned();
                server.post(&format!("/locks?product=p&order_id={order}")).await.with_status(200);
                let next = format!("/purchase?product=q&lock={lock}&ttl=60s&fault=pause:60s@work");
                server.begin(&next);
                server.wait_for_paused(2).await;
                proxy.pass();
            };
            let reset = format!("/reset?product=p&lock={lock}");
            resetter.post_while(&reset, release).await.with_status(200);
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
    join_all(Definition::all().filter(|strategy| strategy.sells_carts()).map(async |strategy| {
        let lock = strategy.name;
        let products = ["shoe", "Shoe"].map(|it| format!("{it}-{}", strategy.name));
        for product in &products {
            server.reset_for(lock, product, 9).await;
        }
        let cart = json!({ "items": products.map(|product| json!({ "product": product })) });
        for retry in ["none", "notify", "fifo"] {
            let path = format!("/purchase?lock={lock}&retry={retry}&ttl=60s");
            server.post_json(&path, &cart).await.assert_outcome("sold");
        }
    }))
    .await;
}
