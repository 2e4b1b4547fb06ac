//! Connecting to Redis: TLS with the common certificate errors, Unix sockets, and ACL users.

use futures_util::future::join_all;
use locklab_shop::strategy::{
    Strategy,
    server::{Backend, Store},
    table::STRATEGIES,
};

use crate::support::{
    certificates::{Authority, Signed, troubles_are_named},
    locklab_server::{Reply, Server, count, until},
    proxy::Port,
    redis_server::{Redis, connect, refused, voters},
    repository,
    standalone_redis::is_unfit,
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// Has a Redis speak TLS as well, at a port of its own.
async fn speak_tls(redis: &Redis, authority: &Authority, server: &Signed) -> u16 {
    let kept = Port::take();
    let (ca, port) = (authority.ca(), kept.number().to_string());
    let set = [
        ["CONFIG", "SET"],
        ["tls-cert-file", &server.cert],
        ["tls-key-file", &server.key],
        ["tls-ca-cert-file", &ca],
        ["tls-auth-clients", "no"],
        ["tls-port", &port],
    ];
    redis.send::<()>(&set.concat()).await;
    kept.number()
}

/// Ends every connection but the one that asks.
async fn end_connections(redis: &Redis) {
    for kind in ["normal", "pubsub"] {
        redis.send::<u64>(&["CLIENT", "KILL", "TYPE", kind]).await;
    }
}

/// Every strategy sells that needs no servers but these, and its waiters are woken.
async fn everything_sells(server: &Server, redis: &Redis, backends: &[Backend]) {
    let is_meant = |row: &&Strategy| row.store == Store::Redis && backends.contains(&row.backend);
    for row in STRATEGIES.iter().filter(is_meant) {
        let name = row.name;
        server.reset(name, 5).await;
        server.post(&format!("/purchase?product={name}&lock={name}&ttl=60s")).await.ended("sold");
        let audit = server.audit(name).await;
        assert_eq!(audit["sold"], 1, "{name}: {audit}");
    }
    let buy = "/purchase?product=safe&lock=safe&ttl=600s";
    let holder = server.hold(buy, "work").await;
    // Without a notification, the wait would time out before the next attempt.
    let waiter = server.begin(&format!("{buy}&retry=notify&cap=60s&wait=50s"));
    until("the waiter has subscribed", async || {
        !redis.send::<Vec<String>>(&["PUBSUB", "CHANNELS", "*released:safe"]).await.is_empty()
    })
    .await;
    holder.resume().await.ended("sold");
    Reply::to(waiter).await.ended("sold");
}

/// Over TLS, whatever is wrong with a certificate is said, and what to do.
#[tokio::test]
#[ignore = "slow"]
async fn every_certificate_error_is_explained() {
    let (ours, redis) = (Authority::new(), Redis::start().await);
    let good = ours.sign("127.0.0.1");
    let port = speak_tls(&redis, &ours, &good).await;
    let url = format!("rediss://127.0.0.1:{port}");
    let trusting = ["--redis-url", &url, "--redis-tls-ca", &ours.ca()];
    let server = Server::start(&[&trusting, &SHORT_REDIS_TIMEOUT[..]].concat());
    let show = async |signed: &Signed| {
        let files = ["tls-cert-file", &signed.cert, "tls-key-file", &signed.key];
        redis.send::<()>(&[["CONFIG", "SET"].as_slice(), &files].concat()).await;
        end_connections(&redis).await;
    };
    troubles_are_named(&server, "safe", &ours, show).await;
    // It is what readiness is about.
    redis.send::<()>(&["CONFIG", "SET", "tls-auth-clients", "yes"]).await;
    end_connections(&redis).await;
    is_unfit(&server, "requires a client certificate").await;

    // The system does not trust our CA, unless verification is off.
    redis.send::<()>(&["CONFIG", "SET", "tls-auth-clients", "no"]).await;
    let server = Server::start(&["--redis-url", &url]);
    server.says_against("safe", "signed by an unknown CA").await;
    let server = Server::start(&["--redis-url", &format!("{url}#insecure")]);
    server.offers("safe").await;
    for (url, what) in [
        (redis.url().replace("redis:", "rediss:"), "not use TLS"),
        (url.replace("rediss:", "redis:"), "the server requires TLS"),
    ] {
        // A server without TLS may never answer the handshake.
        let server = Server::start(&[["--redis-url", &url], SHORT_REDIS_TIMEOUT].concat());
        server.says_against("safe", what).await;
    }
}

/// Over TLS with a certificate of ours, and in the newer protocol, everything works, also at nodes
/// of Redlock whose user may do what the document says and no more.
#[tokio::test]
async fn redis_and_redlock_work_over_tls() {
    let (authority, redis, nodes) = (Authority::new(), Redis::start().await, voters().await);
    let (certificate, page) = (authority.sign("localhost"), repository::read("docs/servers.md"));
    let rights: Vec<&str> = page.lines().filter(|it| it.starts_with("ACL SETUSER node ")).collect();
    assert!(!rights.is_empty());
    let reach = async |redis: &Redis, user: &str| {
        let port = speak_tls(redis, &authority, &certificate).await;
        redis.send::<()>(&["CONFIG", "SET", "tls-auth-clients", "yes"]).await;
        format!("rediss://{user}localhost:{port}?protocol=resp3")
    };
    let urls = join_all(nodes.iter().map(async |node| {
        for line in &rights {
            node.send::<()>(&line.split(' ').collect::<Vec<_>>()).await;
        }
        node.may_vote("shop:locklab:voter").await;
        reach(node, "node:PASSWORD@").await
    }))
    .await;
    let (ca, urls, url) = (authority.ca(), urls.join(","), reach(&redis, "").await);
    let server = Server::start(
        &[
            ["--redis-url", &url],
            ["--redlock-urls", &urls],
            ["--redis-prefix", "shop:"],
            ["--redis-tls-ca", &ca],
            ["--redis-tls-cert", &certificate.cert],
            ["--redis-tls-key", &certificate.key],
        ]
        .concat(),
    );
    everything_sells(&server, &redis, &[Backend::Redis, Backend::Redlock]).await;
    let waiting = "product=redlock&lock=redlock&ttl=60s&retry=fifo&delay=5ms&wait=60s";
    assert_eq!(count(&server.race(3, waiting).await, "sold"), 3);
    for node in &nodes {
        assert_eq!(refused(node.send(&["ACL", "LOG"]).await), []);
    }
    let unsure = redis.server(&["--redlock-urls", &urls]);
    unsure
        .says_against(
            "redlock",
            "redlock-1 is unusable: the server certificate is signed by an unknown CA",
        )
        .await;
}

/// A socket will do, in both ways to write it, also for a user with a password.
#[tokio::test]
#[ignore = "slow"]
async fn unix_socket_urls_work() {
    let redis = Redis::start().await;
    redis.send::<()>(&["ACL", "SETUSER", "a&b", "on", ">p&w", "~*", "&*", "+@all"]).await;
    let socket = redis.socket();
    let path = socket.trim_start_matches("unix://");
    for url in [socket.clone(), format!("redis+unix://{path}?db=3&user=a%26b&pass=p%26w")] {
        let server = Server::start(&["--redis-url", &url]);
        everything_sells(&server, &redis, &[Backend::Redis]).await;
        let (shown, _) = url.split_once('?').unwrap_or((&url, ""));
        assert_eq!(server.redis, shown, "no password is shown");
    }
    let server = Server::start(&["--redis-url", &format!("{}?db=5&family=0", redis.url())]);
    server.reset("p", 1).await;
    let databases: String = redis.send(&["INFO", "keyspace"]).await;
    assert!(["db0:", "db3:", "db5:"].iter().all(|db| databases.contains(db)), "{databases}");
    let wrong = format!("{socket}?user=a%26b&pass=hunter2");
    let server = Server::start(&[["--redis-url", &wrong], SHORT_REDIS_TIMEOUT].concat());
    server.says_against("safe", "password").await;
    for told in [server.get("/readyz").await, server.post("/purchase").await] {
        let told = told.with_status(503).text;
        assert!(told.to_lowercase().contains("password") && !told.contains("hunter2"), "{told}");
    }
}

/// People are told the port of the private Redis, and Locklab itself uses its socket.
#[tokio::test]
async fn embedded_redis_is_reached_by_unix_socket() {
    let server = Server::start(&[]);
    server.post("/purchase").await.ended("sold");
    let mut conn = connect(&server.redis).await.unwrap();
    let list: String = redis::cmd("CLIENT").arg("LIST").query_async(&mut conn).await.unwrap();
    let (by_socket, by_port): (Vec<&str>, Vec<&str>) =
        list.lines().partition(|client| client.contains("redis.sock:0"));
    assert!(!by_socket.is_empty() && by_port.len() == 1, "{list}");
}
