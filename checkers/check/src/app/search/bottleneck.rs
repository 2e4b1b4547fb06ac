//! What a search has spent its time on, if the user can change that.

use locklab_proc::CpuTicks;

use crate::{app::run::runner::Runner, engine::flags::seconds};

/// From this many idle cores on, another job would have helped.
const IDLE_CORES_MIN: f64 = 0.6;

pub(super) fn slow_polls(runner: &Runner<'_>) -> Option<String> {
    let period = runner.testbed.gate().borrow().polls.period;
    (runner.poll_wait > period && runner.poll_wait > runner.busy / 2).then(|| format!("Runs mostly wait for the worker, which polls every {}. Shorten its poll interval for the check", seconds(period)))
}

/// Advice, if cores were idle between these ticks.
pub(super) fn idle_cores(
    start: CpuTicks,
    end: CpuTicks,
    cores: usize,
    jobs: usize,
) -> Option<String> {
    let share =
        end.idle.checked_sub(start.idle)? as f64 / end.total.checked_sub(start.total)? as f64;
    (jobs < cores && share * cores as f64 >= IDLE_CORES_MIN).then(|| {
        format!("The {cores} cores were {:.0}% idle. To use them, pass --jobs auto", 100.0 * share)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_cores_that_a_job_could_use_are_named() {
        let start = CpuTicks { idle: 100, total: 100 };
        let advice = |idle, jobs| idle_cores(start, CpuTicks { idle, total: 200 }, 2, jobs);
        assert!(advice(145, 1).unwrap().contains("2 cores were 45% idle"));
        assert_eq!([advice(110, 1), advice(145, 2)], [None, None]);
    }
}
