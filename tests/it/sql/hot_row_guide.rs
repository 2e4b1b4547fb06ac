//! The requests of "A hot row and the pool" in `docs/choosing.md`, and each of its remedies.

use crate::support::{backends::Backends, locklab_server::Reply, repository::read};

#[tokio::test]
#[ignore = "slow"]
async fn hot_row_exhausts_an_ordinary_pool_unless_a_remedy_applies() {
    let page = read("docs/choosing.md");
    let (_, section) = page.split_once("\n## A hot row and the pool\n").unwrap();
    let paths = section.split("\"http://127.0.0.1:8080").skip(1);
    let paths = Vec::from_iter(paths.map(|it| it.split('"').next().unwrap()));
    let [reset, hot, cold] = paths[..] else { panic!("{paths:?}") };
    let layered = hot.replace("lock=postgres-row", "lock=layered&retry=notify&ttl=10s");
    let impatient = hot.replace("wait=60s", "wait=1s");
    for (limit, hot, in_flight, outcome) in [
        ("--waiter-limit=off", hot, 20, "busy"),
        ("--waiter-limit=on", hot, 20, "sold"),
        ("--waiter-limit=off", &layered, 20, "sold"),
        ("--waiter-limit=off", &impatient, 1, "sold"),
    ] {
        let backends = Backends::with_postgres().await;
        let server = backends.server(&[limit]);
        for product in ["hot", "cold"] {
            server.get(&reset.replace("$product", product)).await.with_status(200);
        }
        let _holder = server.hold(hot, "work").await;
        let mut waiters = Vec::from_iter((1..20).map(|_| server.begin(hot)));
        // Those that time out do so before the other product is bought.
        for waiter in waiters.drain(in_flight as usize - 1..) {
            Reply::to(waiter).await.assert_outcome("busy");
        }
        server.wait_for_in_flight(in_flight).await;
        let reply = server.get(cold).await.assert_outcome(outcome);
        assert_eq!(reply.text.contains("the connection pool is exhausted"), outcome == "busy");
    }
}
