//! Decides when the live pages scrape the metrics. A scrape takes milliseconds, which an idle server
//! should not spend.

use tokio::time::{Duration, Instant};

/// How long scrapes continue after activity, because releases and health checks are counted later.
const LINGER: Duration = Duration::from_secs(5);
/// The interval of an idle server. It finds what changes without a request, such as a stuck lock.
const IDLE_INTERVAL: Duration = Duration::from_secs(30);

#[derive(Default)]
pub struct ScrapeSchedule {
    active: Option<Instant>,
    scraped: Option<Instant>,
}

impl ScrapeSchedule {
    /// Whether to scrape now. `is_active` is whether metrics may have changed, or are being viewed.
    pub fn is_due(&mut self, now: Instant, is_active: bool) -> bool {
        if is_active {
            self.active = Some(now);
        }
        let is_due = self.active.is_some_and(|at| now - at < LINGER)
            || self.scraped.is_none_or(|at| now - at >= IDLE_INTERVAL);
        if is_due {
            self.scraped = Some(now);
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idle_server_scrapes_rarely() {
        let mut schedule = ScrapeSchedule::default();
        let start = Instant::now();
        let is_due = |it: &u64| schedule.is_due(start + Duration::from_secs(*it), *it == 40);
        assert_eq!((0..100).filter(is_due).collect::<Vec<_>>(), [0, 30, 40, 41, 42, 43, 44, 74]);
    }
}
