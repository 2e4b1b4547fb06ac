//! Estimates the offset between a store's clock and this machine's.

use parking_lot::Mutex;
use tokio::time::{self, Duration};

use crate::{
    backends::Backends,
    history::store_clock::StoreClock,
    stock::{Stock, StoreTime},
    strategy::server::Store,
};

/// How many readings are taken in a row. The fastest is the most precise.
const READINGS: u32 = 3;
/// Pause before the clock is read again.
const INTERVAL: Duration = Duration::from_secs(2);
/// How far two clocks can run apart within [`INTERVAL`], in µs: each is never corrected faster than
/// by 0.05 %.
const DRIFT_US: i64 = 2_000;
/// How much wider than one reading the bounds may become, in µs, because of clock drift. A step of
/// the store's clock would widen them immediately.
const SLACK_US: i64 = 20_000;

/// The estimated offset of a store's clock.
#[derive(Debug, Default)]
pub struct Offset {
    /// When the clock was last read, by the machine's clock.
    read_ns: u64,
    /// The bounds from the last reading alone.
    last: Option<StoreClock>,
    /// What all readings say since the clock was last set, as far as we know.
    held: Option<StoreClock>,
}

/// Polls a store's clock, even when idle, to detect clock steps. A store that is down is polled as
/// soon as it recovers, because it may sell immediately.
pub async fn watch(
    stock: &dyn Stock,
    (backends, store): (&Backends, Store),
    offset: &Mutex<Offset>,
) {
    loop {
        backends.until(store, true).await;
        let mut times = Vec::new();
        for _ in 0..READINGS {
            // A store that does not answer is retried later.
            let Ok(time) = stock.time().await else { break };
            times.push(time);
        }
        if let Some(time) = fastest(times) {
            offset.lock().note(time.got_ns, reading(time));
        }
        time::sleep(INTERVAL).await;
    }
}

impl Offset {
    fn note(&mut self, read_ns: u64, now: StoreClock) {
        let drift_us = self.drift_us(read_ns);
        let known_us = self.held.map_or(i64::MAX, |held| held.width_us() + 2 * drift_us);
        if now.width_us() > SLACK_US.max(known_us) {
            // The round trip was too slow to narrow the bounds.
            return;
        }
        let known = [self.held, self.last].into_iter().flatten();
        // Bounds that hold for both: since long ago, or else since the last reading.
        let mut joined = known.map(|held| StoreClock { since_us: held.since_us, ..held.or(now) });
        let held = joined.find(|held| held.width_us() <= now.width_us() + SLACK_US);
        (self.read_ns, self.held, self.last) = (read_ns, held.or(Some(now)), Some(now));
    }

    /// How far the clocks can have run apart since the last reading, in µs: by 0.1 % of the time.
    fn drift_us(&self, now_ns: u64) -> i64 {
        (now_ns.saturating_sub(self.read_ns) / 1_000_000) as i64
    }

    /// How the clocks compared from a time of this machine until now. `None`: that is not known.
    #[must_use]
    pub fn since(&self, at_ns: u64, now_ns: u64) -> Option<StoreClock> {
        let held = self.held.filter(|held| held.since_us <= held.bounds(at_ns).0)?;
        let drift_us = self.drift_us(now_ns);
        let least_us = held.least_us - drift_us;
        let most_us = held.most_us + drift_us;
        Some(StoreClock { least_us, most_us, ..held })
    }
}

/// The reading with the narrowest bounds.
fn fastest(times: Vec<StoreTime>) -> Option<StoreTime> {
    times.into_iter().min_by_key(|&time| reading(time).width_us())
}

/// The offset bounds that one reading gives. The store truncates to microseconds.
fn reading(StoreTime { sent_ns, store_us, got_ns }: StoreTime) -> StoreClock {
    let exact = StoreClock { since_us: store_us, least_us: 0, most_us: 0 };
    let (sent_us, _) = exact.bounds(sent_ns);
    let (_, got_us) = exact.bounds(got_ns);
    StoreClock {
        since_us: store_us,
        least_us: store_us - got_us - DRIFT_US,
        most_us: store_us + 1 - sent_us + DRIFT_US,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const S: u64 = 1_000_000_000;

    /// An offset after readings that took `took_us` each: when, and by how many µs the store was
    /// ahead.
    fn after(took_us: u64, readings: impl IntoIterator<Item = (u64, i64)>) -> Offset {
        let mut offset = Offset::default();
        for (sent_ns, ahead_us) in readings {
            let store_us = (sent_ns / 1_000 + took_us / 2) as i64 + ahead_us;
            let got_ns = sent_ns + took_us * 1_000;
            offset.note(got_ns, reading(StoreTime { sent_ns, store_us, got_ns }));
        }
        offset
    }

    #[test]
    fn true_offset_is_within_the_bounds() {
        let known = after(100, [(10 * S, 777), (20 * S, 779)]).since(11 * S, 20 * S).unwrap();
        assert!(known.least_us < 777 && 779 < known.most_us, "{known:?}");
        assert!(known.width_us() < 4_200, "{known:?}");
        let (earliest, latest) = known.bounds(15 * S);
        assert!(earliest < 15_000_778 && 15_000_778 < latest);
    }

    #[test]
    fn fastest_round_trip_sets_the_bounds() {
        let times = [300_000, 100_000, 200_000].map(|took_ns| StoreTime {
            sent_ns: 10 * S,
            store_us: 10_000_000,
            got_ns: 10 * S + took_ns,
        });
        assert_eq!(fastest(times.to_vec()).unwrap().got_ns, 10 * S + 100_000);
    }

    #[test]
    fn offset_is_unknown_before_the_first_reading() {
        let offset = after(100, [(10 * S, -5)]);
        let nothing = (offset.since(9 * S, 12 * S), Offset::default().since(9 * S, 12 * S));
        assert_eq!(nothing, (None, None));
        let known = offset.since(11 * S, 12 * S).unwrap();
        assert!(known.width_us() > 7_000, "they may have run apart since: {known:?}");
    }

    /// A high-latency store is also polled, although none of its replies is fast.
    #[test]
    fn high_latency_store_is_tracked() {
        let offset = after(80_000, (1..3_600).map(|s| (s * S, 0)));
        let known = offset.since(3_599 * S + S / 2, 3_600 * S).unwrap();
        assert!(known.width_us() < 110_000, "{known:?}");
    }

    /// Clock drift is tracked, and a clock step resets the estimate.
    #[test]
    fn clock_step_is_detected() {
        let offset = after(100, (1..1_000).map(|s| (s * S, 100 * s as i64)));
        assert!(offset.since(998 * S + S / 2, 999 * S).unwrap().width_us() < SLACK_US + 5_000);
        assert!(offset.since(500 * S, 999 * S).is_none(), "they had run too far apart since then");
        let offset = after(100, [(10 * S, 0), (20 * S, 0), (30 * S, 5_000_000)]);
        assert_eq!(offset.since(29 * S, 31 * S), None);
        assert!(offset.since(31 * S, 32 * S).unwrap().least_us > 4_990_000);
    }
}
