//! The embedded Redis on which an anomaly runs, and its clients.

use std::sync::Arc;

use redis::{Cmd, FromRedisValue, InfoDict};
use tokio::time::Duration;

use crate::{AGAIN, STEP_TIMEOUT, ScenarioError, until};
use locklab_embedded::Embedded;
use locklab_locks::{
    AcquireError, Lease,
    clients::{
        metrics::{BackendKind, BackendMetrics, Op},
        redis::{RedisClient, RedisOptions},
    },
};
use locklab_shop::backends::version::ServerVersion;

/// The TTL of a lease whose expiry an anomaly waits for.
pub const SHORT_TTL: Duration = Duration::from_secs(1);
/// The TTL of a lease that outlasts the anomaly.
pub const LONG_TTL: Duration = Duration::from_secs(600);

pub struct PrivateRedis {
    server: Embedded,
    client: Arc<RedisClient>,
}

impl PrivateRedis {
    pub async fn start() -> Result<Self, ScenarioError> {
        let server = locklab_embedded::redis::start().await?;
        let options = RedisOptions { timeout: STEP_TIMEOUT, ..RedisOptions::new(server.url()) };
        let metrics = BackendMetrics::noop(BackendKind::Redis, "redis");
        let client = RedisClient::connect(&options, metrics).await;
        let client = client.map_err(|error| ScenarioError::NotMeasured(error.to_string()))?;
        until("Redis is ready", async || client.health().is_up()).await?;
        Ok(Self { server, client: Arc::new(client) })
    }

    pub fn client(&self) -> Arc<RedisClient> {
        Arc::clone(&self.client)
    }

    pub async fn send<T: FromRedisValue>(&self, words: &[&str]) -> Result<T, ScenarioError> {
        let mut command = Cmd::new();
        command.arg(words);
        Ok(self.client.command(Op::Look, &command).await?)
    }

    /// Stops the server, and returns its version.
    pub async fn stop(self) -> ServerVersion {
        let info = self.send::<InfoDict>(&["INFO", "server"]).await.ok();
        let version = [("Valkey", "valkey_version"), ("Redis", "redis_version")].iter().find_map(
            |(product, field)| Some(format!("{product} {}", info.as_ref()?.get::<String>(field)?)),
        );
        drop(self.client);
        self.server.stop().await;
        ServerVersion { backend: "redis", version: version.unwrap_or_else(|| "unknown".to_owned()) }
    }
}

/// The lease of an acquire that the anomaly needs in order to continue.
pub fn granted(result: Result<Option<Lease>, AcquireError>) -> Result<Lease, ScenarioError> {
    result?.ok_or_else(|| ScenarioError::NotMeasured(format!("an acquire timed out; {AGAIN}")))
}
