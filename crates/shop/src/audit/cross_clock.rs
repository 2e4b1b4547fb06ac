//! Detects overlaps between lease intervals from different machines, using the store's clock.
//!
//! A machine's clock offset from the store is known only within bounds, so two intervals overlap
//! certainly, possibly, or not at all. This holds only if the store's clock was not stepped in
//! between. Each machine monitors that clock for some period, so a step would have been detected
//! wherever those periods are contiguous.

use std::collections::BTreeMap;

use crate::{
    audit::{
        findings::EXAMPLES_MAX,
        intervals::{Interval, count},
    },
    history::store_clock::StoreClock,
};

/// The maximum number of pairs scanned for examples to report.
const COMPARISONS_MAX: usize = 1_000_000;

/// The intervals of different clocks that overlap.
#[derive(Default)]
pub(super) struct CrossClockOverlaps<'a> {
    /// How many pairs overlap for certain.
    pub(super) certain: u64,
    /// How many further pairs may overlap.
    pub(super) unclear: u64,
    /// The first pairs that certainly overlap, each with the least time that they did, in µs.
    pub(super) examples: Vec<(Interval<'a>, Interval<'a>, i64)>,
    /// Whether all intervals could be compared with each other.
    pub(super) is_complete: bool,
}

/// A contiguous period during which some machine monitored the store's clock.
struct ClockWindow<'s, 'a> {
    until_us: i64,
    /// What the watchers may have overlooked.
    slack_us: i64,
    intervals: Vec<(&'s Interval<'a>, StoreClock)>,
}

/// An interval by the clock of the store, in µs, widened or narrowed by the clock uncertainty.
type Span<'s, 'a> = (i64, i64, &'s Interval<'a>);

/// Compares all intervals that are not of the same clock.
pub(super) fn compare<'a>(intervals: &[Interval<'a>]) -> CrossClockOverlaps<'a> {
    let mut windows = clock_windows(intervals);
    windows.retain(|window| !window.has_clock_step());
    let with_clock: usize = windows.iter().map(|window| window.intervals.len()).sum();
    let is_complete = with_clock == intervals.len() && windows.len() <= 1;
    let mut across = CrossClockOverlaps { is_complete, ..CrossClockOverlaps::default() };
    for window in &windows {
        let certain = window.spans(|(_, from), (to, _), slack| (from + slack, to - slack));
        let possible = window.spans(|(from, _), (_, to), slack| (from - slack, to + slack));
        let pairs = pairs(&certain);
        across.certain += pairs;
        across.unclear += self::pairs(&possible).saturating_sub(pairs);
        if pairs > 0 {
            let more = EXAMPLES_MAX - across.examples.len();
            across.examples.extend(first_pairs(&certain).take(more));
        }
    }
    across
}

/// Sorts intervals by the period in which the store's clock was monitored. Those outside any period
/// are omitted.
fn clock_windows<'s, 'a>(intervals: &'s [Interval<'a>]) -> Vec<ClockWindow<'s, 'a>> {
    let mut with_clock: Vec<(&Interval<'_>, StoreClock)> =
        intervals.iter().filter_map(|it| Some((it, it.store_clock?))).collect();
    with_clock.sort_by_key(|(_, clock)| clock.since_us);
    let mut windows: Vec<ClockWindow<'_, '_>> = Vec::new();
    for (interval, clock) in with_clock {
        let (until_us, _) = clock.bounds(interval.to_ns);
        let slack_us = clock.width_us();
        match windows.last_mut() {
            Some(last) if clock.since_us <= last.until_us => {
                last.until_us = last.until_us.max(until_us);
                last.slack_us = last.slack_us.max(slack_us);
                last.intervals.push((interval, clock));
            }
            _ => {
                windows.push(ClockWindow {
                    until_us,
                    slack_us,
                    intervals: vec![(interval, clock)],
                });
            }
        }
    }
    windows
}

impl<'s, 'a> ClockWindow<'s, 'a> {
    /// Whether the store's clock was stepped, which shows as contradictory offset measurements of
    /// one machine.
    fn has_clock_step(&self) -> bool {
        let mut by_clock: BTreeMap<&str, Vec<(u64, StoreClock)>> = BTreeMap::new();
        for (interval, clock) in &self.intervals {
            let with_clock = by_clock.entry(interval.lease.origin.clock).or_default();
            with_clock.push((interval.from_ns, *clock));
        }
        by_clock.into_values().any(|mut with_clock| {
            with_clock.sort_by_key(|(from_ns, _)| *from_ns);
            with_clock.windows(2).any(|pair| {
                let [(from_ns, before), (to_ns, after)] = pair else { return false };
                // Clocks run apart by 0.1 % of the time at most.
                let drift_us = (to_ns - from_ns).div_ceil(1_000_000) as i64;
                after.least_us > before.most_us + drift_us
                    || after.most_us + drift_us < before.least_us
            })
        })
    }

    /// The intervals by the clock of the store, sorted by when they began. `ends` receives the
    /// bounds of an interval's start, the bounds of its end, and the slack.
    fn spans(&self, ends: impl Fn((i64, i64), (i64, i64), i64) -> (i64, i64)) -> Vec<Span<'s, 'a>> {
        let span = |&(interval, clock): &(&'s Interval<'a>, StoreClock)| {
            let from = clock.bounds(interval.from_ns);
            let to = clock.bounds(interval.to_ns);
            let (from_us, to_us) = ends(from, to, self.slack_us);
            (from_us, to_us, interval)
        };
        let mut spans: Vec<Span<'_, '_>> =
            self.intervals.iter().map(span).filter(|(from, to, _)| from < to).collect();
        spans.sort_by_key(|&(from, to, _)| (from, to));
        spans
    }
}

/// How many pairs of different clocks overlap: all that do, less those of the same clock.
fn pairs(spans: &[Span<'_, '_>]) -> u64 {
    let mut by_clock: BTreeMap<&str, Vec<(i64, i64)>> = BTreeMap::new();
    for (from, to, interval) in spans {
        by_clock.entry(interval.lease.origin.clock).or_default().push((*from, *to));
    }
    let all: Vec<(i64, i64)> = spans.iter().map(|(from, to, _)| (*from, *to)).collect();
    count(&all) - by_clock.values().map(|same_clock| count(same_clock)).sum::<u64>()
}

/// The first pairs of different clocks that overlap, and for how long they do.
fn first_pairs<'a>(
    spans: &[Span<'_, 'a>],
) -> impl Iterator<Item = (Interval<'a>, Interval<'a>, i64)> {
    let overlapping = spans.iter().enumerate().flat_map(|(at, first)| {
        let later = spans[at + 1..].iter().take_while(|second| second.0 < first.1);
        later.map(move |second| (first, second))
    });
    let spans_two_clocks = |(first, second): &(&Span<'_, 'a>, &Span<'_, 'a>)| {
        first.2.lease.origin.clock != second.2.lease.origin.clock
    };
    overlapping
        .take(COMPARISONS_MAX)
        .filter(spans_two_clocks)
        .map(|(first, second)| (*first.2, *second.2, first.1.min(second.1) - second.0))
}
