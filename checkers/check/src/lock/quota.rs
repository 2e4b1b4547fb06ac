//! The value of `--rate`, and how many calls a correct rate limiter may admit in a span of time.
//!
//! "N calls per window" allows different bursts for a fixed window, a sliding log and a token
//! bucket. The algorithm is unknown, so the most generous of them is the bound.

use std::fmt::{self, Display};

use tokio::time::Duration;

use crate::{
    engine::flags::seconds,
    lock::lock_profile::{TTL_MAX, TTL_MIN},
};
use locklab_parsers::duration;
use locklab_report::counted;

/// Each call is a process, and a schedule starts twice the limit at once.
const CALLS_MAX: u8 = 10;
/// Covers clocks that count whole milliseconds, in seconds.
const ROUNDING: f64 = 0.002;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Rate {
    pub calls: u8,
    pub window: Duration,
}

/// The Unix times between which a limiter has decided on a call, by whichever clock it uses.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Decision {
    pub since: f64,
    pub until: f64,
    pub is_admitted: bool,
}

/// What makes a limiter's idea of time less exact.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Clock {
    /// It counts whole seconds.
    pub has_second_resolution: bool,
    /// A client's reading arrives after later ones, so that the same time may pass twice.
    pub is_non_monotonic: bool,
}

/// The calls that were admitted in a span of time.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Burst {
    pub admitted: usize,
    /// Its Unix time and length, in seconds.
    pub since: f64,
    pub span: f64,
    /// The most that a token bucket may admit.
    pub refilled: usize,
    /// The most that any correct limiter may admit.
    pub allowed: usize,
}

impl Rate {
    /// Reads `3/2s`, or `3/s`.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let rate = text.split_once('/').and_then(|(calls, window)| {
            let window = match window.trim() {
                "s" | "sec" | "second" => "1s",
                "m" | "min" | "minute" => "1m",
                other => other,
            };
            Some(Self {
                calls: calls.trim().parse().ok()?,
                window: duration::parse_with_unit(window, "", |_| true).ok()?,
            })
        });
        let is_valid = |it: &Self| {
            (1..=CALLS_MAX).contains(&it.calls) && (TTL_MIN..=TTL_MAX).contains(&it.window)
        };
        rate.filter(is_valid).ok_or_else(|| {
            format!(
                "expected 1 to {CALLS_MAX} calls per window of {} to {}, with a unit, such as \
                 3/2s. If your real limit is higher or longer, lower it in the program that you \
                 check",
                seconds(TTL_MIN),
                seconds(TTL_MAX)
            )
        })
    }

    /// As the value of `--rate`.
    pub(crate) fn flag(self) -> String {
        match self.window.as_millis() {
            millis if millis.is_multiple_of(1_000) => format!("{}/{}s", self.calls, millis / 1_000),
            millis => format!("{}/{millis}ms", self.calls),
        }
    }

    /// Every span from the start of one admitted call to the end of another.
    pub(crate) fn bursts(self, decisions: &[Decision], clock: Clock) -> Vec<Burst> {
        let admitted = || decisions.iter().filter(|it| it.is_admitted);
        let spans = admitted().flat_map(|first| admitted().map(|last| (first.since, last.until)));
        let burst = |(since, until): (f64, f64)| {
            let (refilled, allowed) = self.allowance(since, until, decisions, clock);
            let admitted = admitted().filter(|it| since <= it.since && it.until <= until).count();
            Burst { admitted, since, span: until - since, refilled, allowed }
        };
        spans.filter(|(since, until)| since <= until).map(burst).collect()
    }

    /// Whether every correct limiter must reject some of these calls.
    pub(crate) fn is_exceeded_by(self, calls: &[Decision]) -> bool {
        let all: Vec<_> = calls.iter().map(|it| Decision { is_admitted: true, ..*it }).collect();
        self.bursts(&all, Clock::default()).iter().any(|it| it.admitted > it.allowed)
    }

    /// The most calls that a token bucket, and that any correct limiter, admits in this span.
    fn allowance(self, since: f64, until: f64, all: &[Decision], clock: Clock) -> (usize, usize) {
        let earlier = all.iter().filter(|it| it.since < since);
        let since = since - ROUNDING;
        let until = until + ROUNDING;
        let calls = f64::from(self.calls);
        let window = self.window.as_secs_f64();
        let ticks = if clock.has_second_resolution { until.floor() - since.floor() } else { 0.0 };
        let elapsed = ticks.max(until - since);
        let passes = if clock.is_non_monotonic { 3.0 } else { 1.0 };
        let refilled = calls + (passes * elapsed * calls / window).floor();

        // A fixed window begins at a multiple of its length, or with a call.
        let aligned = (until / window).floor() - (since / window).floor();
        let error = f64::from(u8::from(clock.has_second_resolution));
        let may_end_here = |call: &Decision| {
            let windows = ((since - call.until - error) / window).ceil().max(1.0);
            call.since - error + windows * window <= until
        };
        let anchored =
            earlier.into_iter().any(may_end_here).then(|| (elapsed / window).floor() + 1.0);
        // A sliding window of a few buckets forgets its oldest calls early.
        let windows = (elapsed / window).round().max(passes * aligned).max(anchored.unwrap_or(0.0));
        (refilled as usize, refilled.max(calls * (1.0 + windows)) as usize)
    }
}

impl Display for Rate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} per {}", counted(self.calls.into(), "call", "calls"), seconds(self.window))
    }
}

#[cfg(test)]
mod tests {
    use rand::{RngExt, SeedableRng, rngs::SmallRng};

    use super::*;

    const RATE: Rate = Rate { calls: 3, window: Duration::from_secs(2) };

    /// Whether a limiter exceeds the bound under some random traffic, with bursts and lulls.
    fn is_accused<L: FnMut(f64) -> bool>(clock: Clock, limiter: impl Fn() -> L) -> bool {
        (0..100).any(|seed| {
            let mut rng = SmallRng::seed_from_u64(seed);
            let mut admits = limiter();
            let mut now: f64 = 1_000.0 + rng.random_range(0.0..2.0);
            let decide = |_| {
                now += if rng.random_bool(0.25) { rng.random_range(0.0..5.0) } else { 0.01 };
                let reading = if clock.has_second_resolution { now.floor() } else { now };
                Decision { since: now, until: now, is_admitted: admits(reading) }
            };
            let decisions: Vec<Decision> = (0..30).map(decide).collect();
            RATE.bursts(&decisions, clock).iter().any(|burst| burst.admitted > burst.allowed)
        })
    }

    fn fixed_window(limit: usize, length: f64, is_aligned: bool) -> impl FnMut(f64) -> bool {
        let mut end = 0.0;
        let mut count = 0;
        move |now| {
            if now >= end {
                end = length + if is_aligned { now - now % length } else { now };
                count = 0;
            }
            count += 1;
            count <= limit
        }
    }

    fn sliding_log(limit: usize) -> impl FnMut(f64) -> bool {
        let mut log = Vec::new();
        move |now| {
            log.retain(|at| *at > now - 2.0);
            let is_admitted = log.len() < limit;
            log.extend(is_admitted.then_some(now));
            is_admitted
        }
    }

    fn token_bucket(capacity: f64, per_second: f64) -> impl FnMut(f64) -> bool {
        let mut tokens = 0.0;
        let mut last = 0.0;
        move |now| {
            tokens = capacity.min(tokens + (now - last) * per_second);
            last = now;
            let is_admitted = tokens >= 1.0;
            tokens -= f64::from(u8::from(is_admitted));
            is_admitted
        }
    }

    #[test]
    fn correct_algorithms_stay_within_the_bound() {
        for has_second_resolution in [false, true] {
            let clock = Clock { has_second_resolution, ..Clock::default() };
            assert!(!is_accused(clock, || fixed_window(3, 2.0, true)));
            assert!(!is_accused(clock, || fixed_window(3, 2.0, false)));
            assert!(!is_accused(clock, || sliding_log(3)));
            assert!(!is_accused(clock, || token_bucket(3.0, 1.5)));
        }
    }

    #[test]
    fn generous_ones_exceed_it() {
        let clock = Clock::default();
        assert!(is_accused(clock, || fixed_window(4, 2.0, true)));
        assert!(is_accused(clock, || fixed_window(3, 0.5, false)));
        assert!(is_accused(clock, || sliding_log(4)));
        assert!(is_accused(clock, || token_bucket(4.0, 1.5)));
    }

    #[test]
    fn rates_are_parsed_and_bounded() {
        assert_eq!(Rate::parse("3/2s"), Ok(RATE));
        assert_eq!(Rate::parse("10/min").unwrap().flag(), "10/60s");
        for text in ["3", "0/2s", "11/2s", "3/2", "3/1h", "/2s", "3/"] {
            assert!(Rate::parse(text).unwrap_err().contains("such as 3/2s"), "{text}");
        }
    }

    #[test]
    fn only_calls_that_are_fast_enough_exceed_the_rate() {
        let calls = |gap: f64| -> Vec<Decision> {
            let times = (0..20).map(|number| 1_000.0 + gap * f64::from(number));
            times.map(|at| Decision { since: at, until: at, is_admitted: false }).collect()
        };
        let rate = Rate::parse("3/2s").unwrap();
        assert!(rate.is_exceeded_by(&calls(0.33)) && !rate.is_exceeded_by(&calls(0.7)));
    }
}
