//! Subscribes to release notifications, and publishes them.

use std::sync::Arc;

use locklab_locks::{
    clients::{
        metrics::BackendKind,
        redis::{RedisClient, RedisOptions},
        subscription::Subscription,
    },
    fault::Faults,
    lease::release,
    lock::{Claim, Lock},
    token::OwnerToken,
};
use locklab_shop::{backends::Backends, metrics::exporter::Exporter, product::Product};
use tokio::time::{self, Duration};

use crate::support::{
    lock_harness::lock_manager,
    redis_server::Redis,
    timeouts::{BACKEND_TIMEOUT, DEADLINE},
};

pub fn lock(name: &str, client: RedisClient) -> Arc<dyn Lock> {
    let backends = Backends {
        redis: Arc::new(client),
        private: Vec::new(),
        redlock: Err(String::new()),
        etcd: Err(String::new()),
        zookeeper: Err(String::new()),
        postgres: Err(String::new()),
        mysql: Err(String::new()),
        lock_prefix: None,
    };
    let (releases, _) = release::channel();
    let manager = lock_manager(&backends, &Exporter::default(), &releases, name.parse().unwrap());
    Arc::clone(manager.lock())
}

pub fn claim(ttl: Duration) -> Claim {
    let product = Product::default();
    let faults = Faults::default();
    Claim { name: product, token: OwnerToken::random(), ttl, extensions: 0, faults }
}

/// Far more than anything takes.
pub const LONG: Duration = Duration::from_secs(600);

pub async fn connect(url: String, timeout: Duration) -> RedisClient {
    let options = RedisOptions { timeout, ..RedisOptions::new(url) };
    RedisClient::connect(&options, Exporter::default().backend(BackendKind::Redis, "redis"))
        .await
        .unwrap()
}

pub async fn start() -> (Redis, RedisClient) {
    let redis = Redis::start().await;
    let client = connect(redis.url(), BACKEND_TIMEOUT).await;
    (redis, client)
}

pub async fn subscribe(client: &RedisClient, channel: &str) -> Subscription {
    client.subscriber().subscribe(channel).await.unwrap()
}

/// Publishes, and says how many connections received it.
pub async fn publish(redis: &Redis, channel: &str) -> u64 {
    redis.send(&["PUBLISH", channel, ""]).await
}

/// A wake-up that must come; one that never does fails the test.
pub async fn expect_wakeup(wakeup: impl Future<Output = ()>) {
    time::timeout(DEADLINE, wakeup).await.expect("a wake-up was lost");
}
