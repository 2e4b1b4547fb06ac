//! The result of one schedule.

use tokio::time::Duration;

use crate::lock::{
    deviations::{Action, Candidate},
    properties::Violation,
    trial::Trial,
    worker_history::History,
};

/// What one run of a schedule showed.
#[derive(Default)]
pub(crate) struct Run {
    pub violation: Option<Violation>,
    /// Kept only if it is evidence.
    pub workers: Vec<History>,
    /// The schedules that branch off it.
    pub branches: Vec<Candidate>,
    pub steps: usize,
    /// How many faults its schedule has.
    pub faults: usize,
    /// Whether it put the lock to the test that its trial names.
    pub exercised_trial: bool,
    pub has_renewal: bool,
    /// How long a crashed worker's keys block others.
    pub blocks_for: Option<Duration>,
    /// How long after a crash all permits were taken again, under traffic.
    pub recovered_after: Option<Duration>,
    /// The actions that a worker had not reacted to when `--patience` was over.
    pub timed_out_actions: Vec<Action>,
    pub has_stuck_waiter: bool,
    /// The fencing tokens of a stale holder and its successor, if the stale one is higher.
    pub reversed_tokens: Option<(u64, u64)>,
}

impl Run {
    /// The trial that it failed.
    pub(crate) fn trial(&self) -> Option<Trial> {
        self.violation.as_ref().map(|violation| violation.trial)
    }
}
