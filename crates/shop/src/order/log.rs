//! The rate-limited log of failed and slow purchases. It is limited per second, because every
//! purchase fails while a backend is down, and the first lines give the cause. Each kind has its
//! own limit, so that many slow purchases do not hide a failure.

use parking_lot::Mutex;
use tokio::time::{Duration, Instant};

use crate::{
    measure::clock::millis,
    mistake::Mistake,
    order::{
        Order,
        receipt::{Failure, Receipt},
        span,
    },
    run_id::RunId,
};

/// How many lines of one kind there may be within the time of their [`LogRateLimit`].
const LINES_MAX: u32 = 10;

/// Logs purchases.
pub struct PurchaseLog {
    /// A purchase that takes at least this long is slow.
    slow: Duration,
    failed: LogRateLimit,
    delayed: LogRateLimit,
}

/// Limits log lines of one kind per interval, and counts the suppressed ones.
pub struct LogRateLimit {
    within: Duration,
    window: Mutex<Window>,
}

/// What was logged of one kind within the current window.
struct Window {
    ends_at: Instant,
    lines: u32,
    /// How many purchases were left out since the last line.
    unlogged: u64,
}

impl PurchaseLog {
    /// Logs purchases that fail, and those that take at least `slow`.
    #[must_use]
    pub fn new(slow: Duration) -> Self {
        Self { slow, failed: LogRateLimit::per_second(), delayed: LogRateLimit::per_second() }
    }

    /// Logs a purchase that has ended, if it failed or was slow.
    pub fn record(&self, order: &Order, receipt: &Receipt) {
        // These are backend faults, not caused by the request or by contention. A row lock timeout
        // only means a lost race.
        let is_server_error = |it: &&Failure| {
            matches!(it, Failure::Backend { .. } | Failure::Refused)
                && !receipt.outcome.is_decided()
        };
        let failure = receipt.failure.as_ref().filter(is_server_error);
        let limit = match failure {
            Some(_) => &self.failed,
            None if receipt.duration >= self.slow => &self.delayed,
            None => return,
        };
        let Some(unlogged) = limit.admit() else { return };
        let product = &order.items[0].product;
        macro_rules! line {
            ($level:ident, $message:literal) => {
                tracing::$level!(
                    lock = order.strategy.name(),
                    mistake = order.mistake.map(Mistake::name),
                    %product,
                    outcome = <&str>::from(receipt.outcome),
                    reason = failure.map(tracing::field::display),
                    order_id = order.id.as_str(),
                    run_id = order.run_id.as_ref().map(RunId::as_str),
                    trace_id = span::trace_id(),
                    duration_ms = millis(receipt.duration),
                    wait_ms = millis(receipt.wait),
                    work_ms = millis(receipt.work),
                    hold_ms = millis(receipt.hold),
                    retries = receipt.retries,
                    unlogged = (unlogged > 0).then_some(unlogged),
                    $message
                )
            };
        }
        match failure {
            Some(_) => line!(warn, "purchase failed"),
            None => line!(info, "slow purchase"),
        }
    }
}

impl LogRateLimit {
    /// For events that hit many requests at once, such as failed purchases.
    #[must_use]
    pub fn per_second() -> Self {
        Self::within(Duration::from_secs(1))
    }

    /// For errors that recur until an operator fixes the cause.
    #[must_use]
    pub fn per_minute() -> Self {
        Self::within(Duration::from_secs(60))
    }

    fn within(within: Duration) -> Self {
        let window = Window { ends_at: Instant::now() + within, lines: 0, unlogged: 0 };
        Self { within, window: Mutex::new(window) }
    }

    /// If one more line may be written, returns how many were suppressed before it.
    #[must_use]
    pub fn admit(&self) -> Option<u64> {
        let mut window = self.window.lock();
        let now = Instant::now();
        if now >= window.ends_at {
            (window.ends_at, window.lines) = (now + self.within, 0);
        }
        if window.lines >= LINES_MAX {
            window.unlogged += 1;
            return None;
        }
        window.lines += 1;
        Some(std::mem::take(&mut window.unlogged))
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::advance;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn log_lines_are_rate_limited() {
        let limit = LogRateLimit::per_second();
        let admitted: Vec<_> = (0..LINES_MAX + 3).filter_map(|_| limit.admit()).collect();
        assert_eq!(admitted, [0; LINES_MAX as usize]);
        advance(limit.within).await;
        assert_eq!([limit.admit(), limit.admit()], [Some(3), Some(0)]);
    }
}
