//! Validates the idle connections of a pool before they are reused.
//!
//! NAT gateways, firewalls and load balancers drop idle connections without telling either end, and
//! a ping on such a connection never gets a reply. So the ping has a short timeout, which leaves the
//! caller time to take another connection. One timeout discards all connections that were idle
//! then, because each would cost another.
//!
//! Connections outside of pools are never idle: they carry a probe or a ping every second.

use parking_lot::Mutex;
use tokio::time::{Duration, Instant};

use super::backend_timeout::backend_timeout;

/// A connection whose last reply is older than this counts as idle.
pub(super) const IDLE_AFTER: Duration = Duration::from_secs(1);
/// The longest ping timeout, unless handshakes take longer.
const PING_TIMEOUT_MAX: Duration = Duration::from_secs(1);

/// The validation of idle connections to one server.
pub(super) struct IdleCheck {
    /// The client's request timeout.
    timeout: Duration,
    /// When the last ping was sent that timed out.
    last_ping_timeout: Mutex<Option<Instant>>,
}

impl IdleCheck {
    pub(super) fn new(timeout: Duration) -> Self {
        Self { timeout, last_ping_timeout: Mutex::default() }
    }

    /// Whether a connection may be reused. The server last `replied` on it at that time, and opening
    /// it took as long as `handshake`.
    pub(super) async fn passes(
        &self,
        replied: Instant,
        handshake: Duration,
        ping: impl Future<Output = bool>,
    ) -> bool {
        if self.last_ping_timeout.lock().is_some_and(|sent| replied < sent) {
            return false;
        }
        // A handshake takes several round trips, so a distant server is not mistaken for a drop.
        let limit = (self.timeout / 4).min(PING_TIMEOUT_MAX).max(handshake).min(self.timeout);
        let sent = Instant::now();
        backend_timeout(limit, ping).await.unwrap_or_else(|_| {
            let mut last_ping_timeout = self.last_ping_timeout.lock();
            *last_ping_timeout = Some(sent).max(*last_ping_timeout);
            false
        })
    }
}

#[cfg(test)]
mod tests {
    use std::future;

    use tokio::time;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn ping_timeout_follows_the_request_timeout_and_the_handshake() {
        for (timeout, handshake, expected) in
            [(500, 1, 125), (2_000, 1, 500), (60_000, 1, 1_000), (500, 300, 300), (500, 900, 500)]
        {
            let check = IdleCheck::new(Duration::from_millis(timeout));
            let handshake = Duration::from_millis(handshake);
            let started_at = Instant::now();
            assert!(!check.passes(started_at, handshake, future::pending()).await);
            assert_eq!(started_at.elapsed().as_millis(), expected);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_timeout_discards_the_connections_that_were_idle_before_it() {
        let check = IdleCheck::new(Duration::from_secs(2));
        let passes =
            async |replied| check.passes(replied, Duration::ZERO, future::ready(true)).await;
        let before = Instant::now();
        time::sleep(IDLE_AFTER).await;
        assert!(!check.passes(before, Duration::ZERO, future::ready(false)).await);
        assert!(passes(before).await);
        assert!(!check.passes(before, Duration::ZERO, future::pending()).await);
        assert!(!passes(before).await);
        assert!(passes(Instant::now()).await);
    }
}
