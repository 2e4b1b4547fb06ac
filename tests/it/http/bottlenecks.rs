//! Planted bottlenecks, as `/bottleneck`, `/problems` and `/live` name them.

use futures_util::future::join_all;
use locklab_shop::bottleneck::Cause;
use nix::sys::signal::Signal;
use reqwest::Method;
use tokio::time::{Duration, sleep};

use crate::support::{
    backends::Backends,
    cpu_budget::{Share, reserve},
    locklab_server::Server,
    polling::until,
};

/// Clients that buy in a loop.
struct Load<'a> {
    lock: &'a str,
    clients: usize,
    products: usize,
    /// The other parameters of each purchase.
    query: &'a str,
    /// How long a client pauses after each purchase, at most.
    think_time: Duration,
}

impl<'a> Load<'a> {
    fn new(lock: &'a str, clients: usize, products: usize, query: &'a str) -> Self {
        Self { lock, clients, products, query, think_time: Duration::ZERO }
    }

    async fn stock(&self, server: &Server) {
        for product in 0..self.products {
            server.reset_for(self.lock, &format!("p{product}"), 1_000_000).await;
        }
    }

    async fn run(&self, server: &Server) {
        let client = async |client: usize| {
            let Self { lock, products, query, .. } = self;
            let path = format!("/purchase?product=p{}&lock={lock}&{query}", client % products);
            loop {
                sleep(self.think_time.mul_f64(rand::random())).await;
                server.request(Method::POST, &path).send().await.unwrap().bytes().await.unwrap();
            }
        };
        join_all((0..self.clients).map(client)).await;
    }

    /// Runs until every interface names this cause at once.
    async fn assert_limited_by(&self, server: &Server, cause: Cause) {
        let headline = format!("<code>lock={}</code> is limited by {}", self.lock, cause.name());
        let is_named = async || {
            let reply = server.get(&format!("/bottleneck?lock={}", self.lock)).await.json;
            eprintln!("{} {}", reply["time_ms"], reply["bottleneck"]);
            let mut is_named = reply["bottleneck"]["cause"] == cause.id();
            for page in ["/problems", "/live"] {
                is_named &= server.get(page).await.text.contains(&headline);
            }
            is_named
        };
        tokio::select! {
            () = self.run(server) => {}
            () = until(&headline, is_named) => {}
        }
    }

    async fn assert_planted(&self, server: &Server, cause: Cause) {
        self.stock(server).await;
        self.assert_limited_by(server, cause).await;
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn contention_is_the_lock_the_retry_delay_or_conflicts() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    for (lock, query, cause) in [
        ("safe", "retry=notify", Cause::Lock),
        ("watchdog", "retry=none", Cause::ShortWait),
        ("queue", "", Cause::Lock),
    ] {
        let query = format!("delay=200ms&{query}");
        let load = Load { think_time: Duration::from_millis(100), ..Load::new(lock, 6, 1, &query) };
        load.assert_planted(&server, cause).await;
    }
    let polls = Load::new("fenced", 8, 1, "delay=100ms&retry=fixed&base=2s");
    let polls = Load { think_time: Duration::from_secs(2), ..polls };
    polls.assert_planted(&server, Cause::RetryDelay).await;
    let optimistic = Load::new("optimistic", 6, 1, "delay=100ms&retry=jitter&max_retries=1");
    optimistic.assert_planted(&server, Cause::Conflicts).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_small_pool_is_the_pool_even_for_one_product() {
    let _cpu = reserve(Share::Core).await;
    let backends = Backends::with_postgres().await;
    let server = backends.server(&["--postgres-pool-size=2", "--latency=postgres=60ms"]);
    Load::new("postgres-atomic", 12, 1, "").assert_planted(&server, Cause::Pool).await;
    // Most of these queue behind another purchase of their product.
    Load::new("postgres-row", 24, 8, "").assert_planted(&server, Cause::Pool).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_pool_that_is_full_of_waiters_is_the_row() {
    let _cpu = reserve(Share::Core).await;
    let backends = Backends::with_postgres().await;
    let server = backends.server(&["--postgres-pool-size=4", "--waiter-limit=off"]);
    let rows = Load::new("postgres-row", 16, 1, "delay=100ms");
    rows.assert_planted(&server, Cause::Lock).await;
    let slow_updates = "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql \
                        AS 'BEGIN PERFORM pg_sleep(0.1); RETURN NULL; END'; \
                        CREATE TRIGGER slow AFTER UPDATE ON locklab_products \
                        FOR EACH ROW EXECUTE FUNCTION slow()";
    server.wait_until_idle().await;
    backends.postgres.run(slow_updates).await;
    Load::new("postgres-atomic", 16, 1, "").assert_planted(&server, Cause::HotRow).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_distant_backend_is_the_backend() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--latency=100ms"]);
    Load::new("safe", 4, 4, "").assert_planted(&server, Cause::Backend).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_lock_that_a_crash_left_behind_is_a_dead_holder() {
    let _cpu = reserve(Share::All).await;
    for (servers, query) in [(1, "retry=none"), (3, "retry=jitter&wait=300ms")] {
        let server = Server::start(&[&format!("--servers={servers}")]);
        let load =
            Load { think_time: Duration::from_millis(100), ..Load::new("safe", 40, 1, query) };
        load.stock(&server).await;
        server.post("/purchase?product=p0&ttl=10m&fault=crash@after-acquire").await;
        load.assert_limited_by(&server, Cause::DeadHolder).await;
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn a_throttled_process_is_the_cpu() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let load = Load::new("safe", 8, 1, "retry=notify&ttl=60s");
    load.stock(&server).await;
    // As the CPU limit of a container does.
    let throttle = async {
        loop {
            server.signal(Signal::SIGSTOP);
            sleep(Duration::from_millis(30)).await;
            server.signal(Signal::SIGCONT);
            sleep(Duration::from_millis(10)).await;
        }
    };
    tokio::select! {
        () = load.assert_limited_by(&server, Cause::Cpu) => {}
        () = throttle => {}
    }
    server.signal(Signal::SIGCONT);
}

/// Above 64 purchases in flight, atomic updates of one product pass an admission.
#[tokio::test]
#[ignore = "slow"]
async fn atomic_updates_of_one_product_may_use_nearly_the_whole_pool() {
    let _cpu = reserve(Share::Core).await;
    for (limit, connections) in [("--waiter-limit=on", 8), ("--waiter-limit=off", 10)] {
        let backends = Backends::with_postgres().await;
        let server = backends.server(&[limit, "--sql-timeout=50s"]);
        server.reset_each(&["hot", "other"], 99).await;
        let _holder = server.hold("/purchase?product=other&lock=safe&ttl=60s", "work").await;
        let _waiters =
            [(); 64].map(|()| server.begin("/purchase?product=other&retry=fifo&wait=60s"));
        server.wait_for_in_flight(65).await;
        let mut session = backends.postgres.connect().await;
        let lock_row = "BEGIN; SELECT 1 FROM locklab_products WHERE product = 'hot' FOR UPDATE";
        sqlx::Executor::execute(&mut session, lock_row).await.unwrap();
        let _updates =
            [(); 20].map(|()| server.begin("/purchase?product=hot&lock=postgres-atomic"));
        server.wait_for_in_flight(85).await;
        let blocked = "SELECT count(*) FROM pg_stat_activity \
                       WHERE datname = current_database() AND wait_event_type = 'Lock'";
        let all_wait = async || backends.postgres.fetch::<i64>(blocked).await == connections;
        until(&format!("{connections} updates wait for the row"), all_wait).await;
        if limit.ends_with("on") {
            server
                .post("/purchase?product=other&lock=postgres-atomic")
                .await
                .assert_outcome("sold");
        }
    }
}
