//! What a search has spent its time on, if the user can change that.

use std::fs;

use crate::{app::run::runner::Runner, engine::flags::seconds};

/// From this many idle cores on, another job would have helped.
const IDLE_CORES_MIN: f64 = 0.6;

pub(super) fn slow_polls(runner: &Runner<'_>) -> Option<String> {
    let period = runner.testbed.gate().borrow().polls.period;
    (runner.poll_wait > period && runner.poll_wait > runner.busy / 2).then(|| format!("Runs mostly wait for the worker, which polls every {}. Shorten its poll interval for the check", seconds(period)))
}

/// The ticks of all cores since the system started. Only Linux tells them.
pub(super) struct CpuTicks {
    idle: u64,
    total: u64,
}

impl CpuTicks {
    pub(super) fn now() -> Option<Self> {
        let stat = fs::read_to_string("/proc/stat").ok()?;
        // The later columns are included in the first two.
        let ticks =
            Vec::from_iter(stat.split_whitespace().skip(1).take(8).flat_map(str::parse::<u64>));
        Some(Self { idle: *ticks.get(3)?, total: ticks.iter().sum() })
    }

    /// Advice, if cores were idle between these ticks and `later` ones.
    pub(super) fn idle_cores(&self, later: &Self, cores: usize, jobs: usize) -> Option<String> {
        let share =
            later.idle.checked_sub(self.idle)? as f64 / later.total.checked_sub(self.total)? as f64;
        (jobs < cores && share * cores as f64 >= IDLE_CORES_MIN).then(|| {
            format!(
                "The {cores} cores were {:.0}% idle. To use them, pass --jobs auto",
                100.0 * share
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_cores_that_a_job_could_use_are_named() {
        let start = CpuTicks { idle: 100, total: 100 };
        let advice = |idle, jobs| start.idle_cores(&CpuTicks { idle, total: 200 }, 2, jobs);
        assert!(advice(145, 1).unwrap().contains("2 cores were 45% idle"));
        assert_eq!([advice(110, 1), advice(145, 2)], [None, None]);
    }
}
