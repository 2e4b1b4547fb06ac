//! An in-process fake Redis, for tests that run on tokio's paused clock.

use locklab_locks::clients::{
    metrics::{BackendKind, BackendMetrics},
    redis::{RedisClient, RedisOptions},
};
use locklab_simulator::{fake_redis::Server, network::Network};

/// The fake server and its network.
pub struct MemoryRedis(Network);

impl MemoryRedis {
    pub fn start() -> Self {
        let network = Network::new(vec![Server::new(0, 0, 0)], 0);
        tokio::spawn(network.clone().run());
        Self(network)
    }

    /// Looks at the server, or changes it.
    pub fn with<T>(&self, inspect: impl FnOnce(&mut Server) -> T) -> T {
        self.0.with(0, inspect).unwrap()
    }

    /// Sends a command directly, bypassing the clients.
    pub fn send(&self, command: &[&str]) {
        self.with(|server| server.answer(0, command.iter().map(ToString::to_string).collect()));
    }

    pub async fn client(&self, options: &RedisOptions) -> RedisClient {
        let metrics = BackendMetrics::noop(BackendKind::Redis, "redis");
        RedisClient::connect_through(self.0.way(0, 0), options, metrics).await.unwrap()
    }
}
