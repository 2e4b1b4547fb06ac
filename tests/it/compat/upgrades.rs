//! Stored data, commands and configuration of earlier versions keep working.

use std::iter;

use locklab_locks::clients::redlock::VOTER_KEY;
use reqwest::{Method, header};
use serde_json::{Deserializer, json};

use crate::support::{
    binary::{command, measured, text},
    locklab_server::Server,
    polling::until,
    redis_server::Redis,
    sql_database::Database,
    sql_servers::{MySql, Postgres},
};

/// Products last until they are deleted. Load tests set an expiry for theirs.
#[tokio::test]
async fn product_does_not_expire_by_default() {
    let (redis, server) = Redis::with_server(&[]).await;
    let pttl = async |key: &str| redis.send::<i64>(&["PTTL", key]).await;
    server.reset("p", 5).await;
    server.post("/reset?product=brief&stock=5&keep=2m").await.with_status(200);
    for product in ["p", "brief"] {
        server.post(&format!("/purchase?product={product}&lock=safe")).await.assert_outcome("sold");
    }
    until("both are recorded", async || {
        pttl("history:p").await != -2 && pttl("history:brief").await != -2
    })
    .await;
    for key in ["inventory", "ledger", "history", "recorded"] {
        assert_eq!(pttl(&format!("{key}:p")).await, -1, "{key}");
        let brief = pttl(&format!("{key}:brief")).await;
        assert!((1..=120_000).contains(&brief), "{key}: {brief}");
    }
}

/// What version 0.1.0 stored is there, whole, and goes on from there: the files are what it left in
/// a Redis and a PostgreSQL, of one product each.
#[tokio::test]
async fn data_of_an_earlier_version_loads_intact() {
    let (redis, postgres, mysql) = tokio::join!(Redis::start(), Postgres::start(), MySql::shared());
    for line in include_str!("upgrades/redis.txt").lines() {
        let (command, words) = line.split_once(' ').unwrap();
        let words = Deserializer::from_str(words).into_iter::<String>().map(Result::unwrap);
        let words: Vec<String> = iter::once(command.to_owned()).chain(words).collect();
        redis.send::<redis::Value>(&words.iter().map(String::as_str).collect::<Vec<_>>()).await;
    }
    postgres.run(include_str!("upgrades/postgres.sql")).await;
    mysql.run(include_str!("upgrades/mysql.sql")).await;
    let server = redis.server(&["--postgres-url", &postgres.url, "--mysql-url", &mysql.url]);
    for (lock, order_id) in [
        ("fenced", "60ddc262b6798b21d8900baafed42b99"),
        ("postgres-row", "9ecc475cc6774820475a33ec2a8bc290"),
        ("mysql-row", "10765352506e5d6246d731275aa17109"),
    ] {
        let product = format!("s-{lock}");
        let audit = server.get(&format!("/audit/{product}?lock={lock}")).await.json;
        assert_eq!([&audit["initial"], &audit["sold"], &audit["stock"]], [20, 5, 15]);
        assert_eq!(audit["ok"], true, "{audit:#}");
        let history = server.get(&format!("/history/{product}?lock={lock}")).await.text;
        assert_eq!(
            history.lines().filter(|line| line.contains("\"invoke\"")).count(),
            4,
            "{history}"
        );
        // A client that had no answer asks again.
        let replay = format!("/purchase?product={product}&lock={lock}&quantity=2");
        let replay = server.request(Method::POST, &replay);
        let replay = replay.header("Idempotency-Key", format!("key-{lock}"));
        let stored = server.exchange(replay).await;
        assert_eq!(stored.header("idempotency-replayed"), "true");
        assert_eq!(stored.json["order_id"], order_id);
        let next = server.post(&format!("/purchase?product={product}&lock={lock}")).await;
        assert_eq!(next.assert_outcome("sold").json["stock_after"], 14);
    }
    for store in ["postgres", "mysql"] {
        let (product, lock) = (format!("s-{store}-row"), format!("{store}-skip-locked"));
        let next = server.post(&format!("/purchase?product={product}&lock={lock}")).await;
        assert_eq!(next.assert_outcome("sold").json["stock_after"], 13);
        let audit = server.audit_for(&lock, &product).await;
        assert_eq!([&audit["sold"], &audit["stock"]], [7, 13], "{audit}");
        assert_eq!(audit["ok"], true, "{audit}");
    }
}

/// During a rolling upgrade, a queue's consumer serves the tickets of both versions. Those of
/// the earlier one do not name their product.
#[tokio::test]
async fn a_ticket_of_an_earlier_version_is_served() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 5).await;
    let generation: String = redis.send(&["HGET", "ledger:p", "generation"]).await;
    let id = "8d463bcfc58923d10357612d5dce58b2";
    let key = json!({
        "name": id, "item": 0, "generation": generation, "claim": id, "order": "queue: 1 p",
        "order_id": id, "ttl": { "secs": 120, "nanos": 0 },
    });
    let ticket = json!({ "key": key, "quantity": 1, "run_id": null, "delay_us": 0, "faults": [] });
    let (seconds, _): (i64, i64) = redis.send(&["TIME"]).await;
    let entry = format!("{} {ticket}", (seconds + 600) * 1_000);
    redis.send::<()>(&["RPUSH", "locklab:queue:p", &entry]).await;
    server.post("/purchase?product=p&lock=queue&wait=60s").await.assert_outcome("sold");
    let stored: String = redis.send(&["GET", &format!("answer:{generation}:{id}")]).await;
    assert!(stored.contains("\"sold\""), "{stored}");
    assert_eq!(server.audit("p").await["sold"], 2);
}

/// After a broken connection, an earlier version could count a sale without adding its order.
#[tokio::test]
async fn product_with_a_missing_order_sells_and_a_reset_repairs_it() {
    let database = Database::MySql(MySql::shared().await);
    let (_redis, server) = Redis::with_server(&[database.flag(), database.url()]).await;
    let buy = "/purchase?product=p&lock=mysql-atomic";
    let gap = "SELECT sold - (SELECT SUM(quantity) FROM locklab_orders) FROM locklab_products \
               WHERE product = 'p'";
    server.reset_for("mysql-atomic", "p", 9).await;
    database.run("UPDATE locklab_products SET stock = 8, sold = 1 WHERE product = 'p'").await;
    server.post(buy).await.assert_outcome("sold");
    assert_eq!(server.audit_for("mysql-atomic", "p").await["sold"], 2);
    assert_eq!(database.number(gap).await, 1);
    server.reset_for("mysql-atomic", "p", 9).await;
    server.post(buy).await.assert_outcome("sold");
    assert_eq!(database.number(gap).await, 0);
}

/// The nodes of Redlock had another mark once. One that has run for longer than a node without a
/// mark has to wait votes at once.
#[tokio::test]
async fn redlock_nodes_with_the_old_marker_vote_at_once() {
    let nodes = futures_util::future::join_all((0..3).map(|_| Redis::start())).await;
    for node in &nodes {
        node.send::<()>(&["SET", VOTER_KEY, "1"]).await;
        until("it has run for long enough", async || {
            let info: redis::InfoDict = node.send(&["INFO", "server"]).await;
            info.get::<u64>("uptime_in_seconds").unwrap() > 1
        })
        .await;
    }
    let urls: Vec<String> = nodes.iter().map(Redis::url).collect();
    let start = |delay: &str| {
        let delay = ["--redlock-restart-delay", delay];
        nodes[0].server(&[&["--redlock-urls", &urls.join(",")][..], &delay].concat())
    };
    let reason = start("1h").unavailable_reason("redlock").await;
    assert!(reason.contains("may have lost its locks"), "the control: {reason}");
    for node in &nodes {
        node.send::<()>(&["SET", VOTER_KEY, "1"]).await;
    }
    assert_eq!(start("1s").unavailable_reason("redlock").await, "");
}

/// A Redis user who has what most strategies need can use these; only `optimistic` needs `BLPOP`.
#[tokio::test]
async fn missing_acl_command_disables_only_its_strategy() {
    let redis = Redis::start().await;
    let user = ["ACL", "SETUSER", "lean", "on", ">PASSWORD", "~*", "&*", "+@all"];
    redis.send::<()>(&[&user[..], &["-blpop", "-pubsub"]].concat()).await;
    let server =
        Server::start(&["--redis-url", &redis.url().replace("redis://", "redis://lean:PASSWORD@")]);
    server.reset("p", 5).await;
    for lock in ["safe", "atomic"] {
        server
            .post(&format!("/purchase?product=p&lock={lock}&retry=notify"))
            .await
            .assert_outcome("sold");
    }
    let reason = server.unavailable_reason("optimistic").await;
    assert!(reason.contains("'blpop'") && reason.contains("ACL SETUSER"), "{reason}");
}

/// Prometheus, load balancers and probes call a server by whatever name leads to it.
#[tokio::test]
async fn probes_accept_any_host_header() {
    let server = Server::start(&[]);
    for (path, status) in [("/metrics", 200), ("/livez", 200), ("/readyz", 200), ("/live", 403)] {
        let request =
            server.request(Method::GET, path).header(header::HOST, "host.docker.internal");
        assert_eq!(server.exchange(request).await.status, status, "{path}");
    }
}

/// Clients that take either JSON or a page get JSON, unless they would rather have the page.
#[tokio::test]
async fn content_negotiation_prefers_json() {
    let server = Server::start(&[]);
    for (accepted, accept) in [
        ("*/*", "application/json"),
        ("text/html, application/json", "application/json"),
        ("application/json, text/html;q=0.1", "application/json"),
        ("text/html;q=0", "application/json"),
        ("application/json;q=0.5, text/html", "text/html; charset=utf-8"),
        ("text/html,application/xhtml+xml,*/*;q=0.8", "text/html; charset=utf-8"),
    ] {
        let request = server.request(Method::GET, "/strategies").header(header::ACCEPT, accepted);
        assert_eq!(server.exchange(request).await.header("content-type"), accept, "{accepted}");
    }
}

/// Passwords of PostgreSQL are where `psql` has them. What the URL says comes first.
#[tokio::test]
#[ignore = "slow"]
async fn postgres_password_is_found_where_psql_finds_it() {
    // Unlike the other servers of the tests, this one requires a password.
    let (redis, postgres) = tokio::join!(Redis::start(), locklab_embedded::postgres::start());
    let postgres = postgres.unwrap();
    let url = reqwest::Url::parse(&postgres.url()).unwrap();
    let user = url.username();
    let password = url.password().unwrap();
    let host = url.host_str().unwrap();
    let database = url.path().trim_start_matches('/');
    let base_url = format!("postgres://{host}:{}", url.port().unwrap());
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("pgpass");
    std::fs::write(&file, format!("{host}:*:*:{user}:{password}\n")).unwrap();
    std::process::Command::new("chmod").args(["600", file.to_str().unwrap()]).status().unwrap();
    let file = file.to_str().unwrap();
    for (name, value) in [("PGPASSWORD", password), ("PGPASSFILE", file)] {
        let scenario = [
            "oversell",
            "--lock=postgres-row",
            "--concurrency=2",
            "--json",
            "--redis-url",
            &redis.url(),
        ];
        let mut oversell = command(&[&scenario[..], &["--postgres-url", &base_url]].concat());
        oversell.envs([("PGUSER", user), ("PGDATABASE", database), (name, value)]);
        let output = measured(oversell).await;
        assert!(output.status.success(), "{name}: {}", text(&output.stderr));
    }
}

/// While Redis hangs, the server never reports that it is ready.
#[tokio::test]
async fn a_server_is_not_ready_before_its_redis_answers() {
    let (redis, server) = Redis::with_server(&["--command-timeout=500ms"]).await;
    server.reset("p", 50).await;
    redis.hang();
    let ready = async || server.get("/readyz").await.status == 200;
    until("it is noticed", async || {
        server.race(8, "product=p&lock=safe").await;
        !ready().await
    })
    .await;
    for _ in 0..5 {
        // The circuit lets some of them through, to see.
        server.race(8, "product=p&lock=safe").await;
        assert!(!ready().await);
    }
    redis.wake();
    server.wait_until_ready().await;
}

/// A collation is for the tables of others: ours have their own.
#[tokio::test]
async fn a_url_may_name_a_collation() {
    let (redis, mysql) = tokio::join!(Redis::start(), MySql::shared());
    let url = format!("{}?collation=utf8mb4_bin", mysql.url);
    let server = redis.server(&["--mysql-url", &url]);
    server.wait_until_available("mysql-row").await;
    server.post("/reset?product=p&stock=5&lock=mysql-row").await.with_status(200);
    server.post("/purchase?product=p&lock=mysql-row").await.assert_outcome("sold");
}

/// A browser sends the cookies of every program that was ever opened at this address.
#[tokio::test]
async fn unrelated_cookies_are_accepted() {
    let server = Server::start(&[]);
    let request = server.request(Method::GET, "/livez");
    let request = request.header(header::COOKIE, format!("other={}", "x".repeat(17_000)));
    assert_eq!(server.exchange(request).await.status, 200);
}
