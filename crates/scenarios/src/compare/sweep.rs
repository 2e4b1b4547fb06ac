//! Turns the flags into the loads of a comparison, and chooses the defaults of a sweep.

use tokio::time::Duration;

use super::{axis::Axis, holds::Holds, policies};
use crate::{
    ScenarioError,
    harness::load::{ARRIVALS_MAX, Load},
};
use locklab_cli::{CompareArgs, Config, WorkloadArgs, each_once};
use locklab_report::counted;
use locklab_shop::strategy::StrategyId;

/// How many purchases the runs of one value should have in all, so that ten are above the p99.
const PURCHASES_FOR_P99: f64 = 1_000.0;
/// A run should last this many times the work and the retry delay, or a queue that is still filling
/// looks overloaded.
const WORKS_PER_RUN: f64 = 200.0;
/// The shortest and the longest default duration, in seconds.
const DURATIONS: [f64; 2] = [4.0, 20.0];
/// The longest default duration with `--holds`, whose slow holds need longer to average out.
const HOLDS_DURATION_MAX: f64 = 60.0;
/// Enough clients to open every connection of a default pool, or one for each thread.
const WARM_UP_CLIENTS: [u32; 2] = [20, 100];
const WARM_UP_WORK_MAX: Duration = Duration::from_millis(10);

/// The loads of a comparison. They differ in at most one flag.
pub struct Sweep {
    pub axis: Axis,
    /// In ascending order, but the values of a setting as typed.
    pub loads: Vec<Load>,
    pub holds: Option<Holds>,
}

/// How long it takes to run each of these loads `runs` times, in words.
pub fn estimate(loads: &[Load], runs: u32) -> String {
    let seconds = (loads.iter().map(|it| it.duration).sum::<Duration>() * runs).as_secs();
    let time = match seconds {
        0..100 => format!("{} s", seconds.max(1)),
        _ => format!("{} min", seconds.div_ceil(60)),
    };
    let runs = counted(u64::from(runs) * loads.len() as u64, "run", "runs");
    format!("{runs} will take about {time}, or longer under overload")
}

impl Sweep {
    /// The loads with which a strategy is measured.
    pub fn loads_of(&self, lock: StrategyId) -> &[Load] {
        if self.axis.affects(lock) { &self.loads } else { &self.loads[..1] }
    }
}

/// The loads that the flags ask for.
pub async fn read(args: &CompareArgs, config: &Config) -> Result<Sweep, ScenarioError> {
    let WorkloadArgs { rate: rates, work: works, ttl: ttls, base: bases, .. } = &args.workload;
    let concurrencies = &args.workload.concurrency;
    let load = Load::of(&args.workload, &args.lock)?;
    args.check_lists()?;
    let holds = match &args.holds {
        Some(path) => Some(Holds::read(config, path, &args.holds_format).await?),
        None => None,
    };
    let tail = holds.as_ref().map(Holds::tail);
    let longest = tail.map(|it| it.longest).or(works.iter().copied().max()).unwrap_or_default();
    let outlasting = Duration::from_secs_f64((2.0 * longest.as_secs_f64()).ceil());
    let load = Load {
        work: holds.as_ref().map_or(load.work, Holds::mean),
        tail,
        ttl: if ttls.is_empty() { load.ttl.max(outlasting) } else { load.ttl },
        poll: policies::poll(args),
        ..load
    };
    let (axis, mut loads): (Axis, Vec<Load>) = if ttls.len() > 1 {
        (Axis::Ttl, ttls.iter().map(|&ttl| Load { ttl, ..load }).collect())
    } else if bases.len() > 1 {
        (Axis::Base, bases.iter().map(|&base| Load { base, ..load }).collect())
    } else if works.len() > 1 {
        (Axis::Work, works.iter().map(|&work| Load { work, ..load }).collect())
    } else if rates.is_empty() {
        (Axis::Concurrency, concurrencies.iter().map(|&buyers| Load { buyers, ..load }).collect())
    } else {
        (Axis::Rate, rates.iter().map(|&rate| Load { rate: Some(rate), ..load }).collect())
    };
    if !axis.is_setting() {
        loads.sort_by(|one, other| axis.value(one).total_cmp(&axis.value(other)));
    }
    for own in &mut loads {
        if args.workload.duration.is_none() {
            // The values of a setting need one duration, to get the same arrivals.
            own.duration = default_duration(if axis.is_setting() { &load } else { own }, args.runs);
        }
        own.check_arrivals()?;
    }
    Ok(Sweep { axis, loads: each_once(&loads), holds })
}

/// A duration that is long enough for a p99, and for a backlog to show or the stock to sell.
pub fn default_duration(load: &Load, runs: u32) -> Duration {
    if load.stock.is_some() {
        // Clients in a loop stop when the stock is gone.
        let in_loop = WorkloadArgs::CLOSED_DURATION_MAX;
        let least = Duration::from_secs_f64(DURATIONS[0]);
        return load.rate.map_or(in_loop, |_| load.sale_duration().max(least));
    }
    let work = load.tail.map_or(load.work, |it| it.weighted_mean).as_secs_f64();
    // Clients in a loop take turns at a lock.
    let interval = load.rate.map_or(work, f64::recip);
    let delay = load.poll.unwrap_or(load.base).as_secs_f64();
    let slowest = if load.rate.is_some() { work.max(delay) } else { work };
    let seconds = (PURCHASES_FOR_P99 * interval / f64::from(runs)).max(WORKS_PER_RUN * slowest);
    let max = match load.tail {
        Some(_) => HOLDS_DURATION_MAX.min((ARRIVALS_MAX as f64 * interval).floor()),
        None => DURATIONS[1],
    };
    Duration::from_secs_f64(seconds.ceil().clamp(DURATIONS[0], max))
}

/// The load that opens the connections which the heaviest load of a sweep needs.
pub fn warm_up_load(load: Load) -> Load {
    let [min, max] = WARM_UP_CLIENTS;
    let buyers = load.threads.unwrap_or(min).clamp(min, max).max(load.buyers);
    Load { buyers, work: load.work.min(WARM_UP_WORK_MAX), ..load }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_duration_follows_the_rate_and_the_work() {
        for (rate, work_ms, runs, seconds) in [
            (Some(800.0), 8, 3, 4),
            (Some(40.0), 20, 3, 9),
            (Some(40.0), 20, 1, 20),
            (Some(800.0), 50, 3, 10),
            (None, 0, 3, 4),
            (None, 25, 3, 9),
        ] {
            let load = Load { rate, work: Duration::from_millis(work_ms), ..Load::EXAMPLE };
            assert_eq!(default_duration(&load, runs), Duration::from_secs(seconds), "{load:?}");
        }
        let polling = Load { rate: Some(800.0), base: Duration::from_millis(50), ..Load::EXAMPLE };
        assert_eq!(default_duration(&polling, 3), Duration::from_secs(10));
    }
}
