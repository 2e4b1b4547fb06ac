//! Converts between the clock of Redis and this process's. A ticket's client and its consumer may
//! run on different machines, and share only the former.

use tokio::time::{Duration, Instant};

/// One reading of the clock of Redis.
#[derive(Debug, Clone, Copy)]
pub struct RedisClock {
    redis_us: u64,
    local: Instant,
}

impl RedisClock {
    /// The reading in the reply that has just arrived, to a command that was sent at `sent_at`.
    pub fn new(redis_us: u64, sent_at: Instant) -> Self {
        Self { redis_us, local: sent_at + sent_at.elapsed() / 2 }
    }

    /// What the clock of Redis shows now.
    pub fn now_us(self) -> u64 {
        self.redis_us + self.local.elapsed().as_micros() as u64
    }

    /// How long ago the clock of Redis showed `redis_us`, at most the time since this reading.
    pub fn since(self, redis_us: u64) -> Duration {
        let after_reading = Duration::from_micros(redis_us.saturating_sub(self.redis_us));
        self.local.elapsed().saturating_sub(after_reading)
    }
}
