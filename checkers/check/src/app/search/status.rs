//! What the progress line says about the whole search: pairs, findings, and the time left.

use std::cell::{Cell, RefCell};

use locklab_report::counted;
use tokio::time::{Duration, Instant};

use crate::app::{
    model::verdict::Severity,
    results::pair_result::PairResult,
    search::turns::{Turn, Turns},
    testbed::context::Context,
};

/// About how many runs the source lines and the fix of a failure take.
const FOLLOW_UP_RUNS: usize = 5;

/// How many pairs of a kind an estimate needs, unless that is over half of them, and how many it uses.
const SAMPLE_MIN: usize = 8;
const SAMPLE_MAX: usize = 40;

/// A smaller rise of the estimate is not shown: the figure stays until the estimate falls below it.
const RISE_MIN: Duration = Duration::from_secs(30);

/// What the turns of a pair have cost so far.
#[derive(Clone, Default)]
struct Cost {
    is_mixed: bool,
    /// It includes the serial runs. `None` before that turn.
    first_turn: Option<Duration>,
    later_turns: Duration,
    first_schedules: usize,
    later_schedules: usize,
    /// How many of its known schedules are left.
    remaining: usize,
    has_ended: bool,
    has_warning: bool,
}

pub(super) struct Status<'a> {
    context: &'a Context<'a>,
    jobs: usize,
    costs: RefCell<Vec<Cost>>,
    /// How many have been announced.
    failures: Cell<usize>,
    /// The time left that was shown last.
    shown: Cell<Option<Duration>>,
}

impl<'a> Status<'a> {
    pub(super) fn new(context: &'a Context<'a>, jobs: usize, turns: &Turns<'_>) -> Self {
        let costs = turns.is_mixed.iter().map(|&is_mixed| Cost { is_mixed, ..Cost::default() });
        let status = Self {
            context,
            jobs,
            costs: RefCell::new(costs.collect()),
            failures: Cell::default(),
            shown: Cell::default(),
        };
        status.show();
        status
    }

    /// Whether the search should leave time to diagnose its findings. For a warning, it must not
    /// end before each pair that a pass needs has run a schedule.
    pub(super) fn needs_follow_up(&self) -> bool {
        let costs = self.costs.borrow();
        let is_recorded = self.context.project.recording.is_some();
        let allows_pass = |cost: &Cost| {
            let has_begun = cost.first_schedules + cost.later_schedules > 0;
            has_begun || cost.has_ended || is_recorded && cost.is_mixed
        };
        self.failures.get() > 0
            || costs.iter().any(|cost| cost.has_warning) && costs.iter().all(allows_pass)
    }

    pub(super) fn add_failure(&self) {
        self.failures.update(|count| count + 1);
        self.show();
    }

    pub(super) fn add_turn(&self, turn: &Turn<'_>, remaining: usize, duration: Duration) {
        let mut costs = self.costs.borrow_mut();
        let cost = &mut costs[turn.number];
        let schedules = turn.result.as_ref().map_or(0, PairResult::schedules);
        if cost.first_turn.is_none() {
            cost.first_turn = Some(duration);
            cost.first_schedules = schedules;
        } else {
            cost.later_turns += duration;
            cost.later_schedules = schedules.saturating_sub(cost.first_schedules);
        }
        cost.remaining = remaining;
        cost.has_ended = turn.end.is_some();
        let mut findings = turn.result.iter().flat_map(|result| &result.findings);
        cost.has_warning = findings.any(|finding| finding.severity == Severity::Warning);
        drop(costs);
        self.show();
    }

    fn show(&self) {
        let costs = self.costs.borrow();
        let done = costs.iter().filter(|cost| cost.has_ended).count();
        let mut parts = vec![
            format!("{done} of {} done", counted(costs.len() as u64, "pair", "pairs")),
            counted(self.failures.get() as u64, "finding", "findings"),
        ];
        let allowed = self.context.deadline().map(|deadline| deadline - Instant::now());
        let estimate = work_left(&costs, self.failures.get()).map(|work| work / self.jobs as u32);
        if let Some(estimate) = estimate {
            let estimate = allowed.map_or(estimate, |allowed| allowed.min(estimate));
            let shown = self.shown.get().unwrap_or(estimate);
            let left = next_figure(shown, estimate);
            if left > shown {
                self.context.notify(&format!("The estimate rises to {}, because the latest pairs have more or slower runs than those before.", rounded(left)));
            }
            self.shown.set(Some(left));
            parts.push(format!("about {} left", rounded(left)));
        }
        self.context.set_status(format!(" ({})", parts.join(", ")));
    }
}

fn next_figure(shown: Duration, estimate: Duration) -> Duration {
    if estimate > shown + RISE_MIN.max(shown / 2) { estimate } else { shown.min(estimate) }
}

fn rounded(time: Duration) -> String {
    match time.as_secs() + 1 {
        seconds @ ..120 => format!("{seconds} s"),
        seconds => format!("{} min", seconds.div_ceil(60)),
    }
}

/// A pair that has not begun is expected to cost what the latest of its kind have.
fn work_left(costs: &[Cost], failures: usize) -> Option<Duration> {
    let begun = || costs.iter().filter(|cost| cost.first_turn.is_some());
    let rate = |part: fn(&Cost) -> (Duration, usize)| {
        let time: Duration = begun().map(|cost| part(cost).0).sum();
        time.checked_div(begun().map(|cost| part(cost).1 as u32).sum())
    };
    // About half of a first turn goes to its serial runs.
    let schedule = rate(|cost| (cost.later_turns, cost.later_schedules))
        .or(rate(|cost| (cost.first_turn.unwrap_or_default() / 2, cost.first_schedules)))?;
    let rest = |cost: &Cost| schedule * cost.remaining as u32;
    let [same, mixed] = [false, true].map(|is_mixed| {
        let is_of_kind = |cost: &&Cost| cost.is_mixed == is_mixed;
        let kind = || begun().filter(is_of_kind).rev().take(SAMPLE_MAX);
        if kind().count() < SAMPLE_MIN.min(costs.iter().filter(is_of_kind).count() / 2) {
            return None;
        }
        let total =
            |cost: &Cost| cost.first_turn.unwrap_or_default() + cost.later_turns + rest(cost);
        kind().map(total).sum::<Duration>().checked_div(kind().count() as u32)
    });

    let left = |cost: &Cost| match cost.first_turn {
        Some(_) => Some(rest(cost)),
        None => mixed.filter(|_| cost.is_mixed).or(same),
    };
    costs.iter().map(left).chain([Some(schedule * (FOLLOW_UP_RUNS * failures) as u32)]).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_estimate_counts_known_schedules_and_pairs_that_have_not_begun() {
        let seconds = Duration::from_secs;
        let mixed = Cost { is_mixed: true, ..Cost::default() };
        let begun = Cost {
            first_turn: Some(seconds(10)),
            later_turns: seconds(4),
            later_schedules: 4,
            remaining: 6,
            ..Cost::default()
        };
        assert_eq!(work_left(&[Cost::default()], 0), None);
        assert_eq!(work_left(&[begun.clone(), mixed.clone()], 0), Some(seconds(6 + 20)));
        let invalid = Cost { first_turn: Some(seconds(1)), ..mixed };
        assert_eq!(work_left(&[begun, invalid, mixed], 1), Some(seconds(6 + 1 + 5)));
    }

    #[test]
    fn one_pair_of_many_gives_no_estimate() {
        let mut costs = vec![Cost::default(); 20];
        costs[0] = Cost {
            first_turn: Some(Duration::from_secs(9)),
            first_schedules: 2,
            ..Cost::default()
        };
        assert_eq!(work_left(&costs, 0), None);
    }

    #[test]
    fn the_time_left_ignores_a_small_rise() {
        let next = |shown, estimate| {
            next_figure(Duration::from_secs(shown), Duration::from_secs(estimate)).as_secs()
        };
        assert_eq!(
            [next(100, 90), next(100, 140), next(10, 35), next(100, 160)],
            [90, 100, 10, 160]
        );
    }
}
