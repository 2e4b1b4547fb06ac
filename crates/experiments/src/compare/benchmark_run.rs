//! One cell of the benchmark matrix: a single run of one strategy with one retry policy. All buyers
//! purchase the same product in a loop.

use serde::Serialize;
use serde_json::Value;
use tokio::time::Duration;

use super::handoff_latency::hand_offs;
use crate::{
    FinalState, Harness, ScenarioError,
    harness::{
        race::{
            self, Race,
            buyer_plan::{Plan, shuffled, spread},
            worker_pool::WorkerPool,
        },
        settings,
    },
};
use locklab_lab::Lab;
use locklab_locks::{
    duration,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_report::{LockOutcome, RunEntry};
use locklab_shop::{
    measure::{cpu, sample},
    stock::STOCK_MAX,
    strategy_key::StrategyKey,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Cell {
    pub lock: StrategyKey,
    #[serde(rename = "retry")]
    pub policy: RetryPolicy,
}

#[derive(Debug, Clone, Copy)]
pub struct Load {
    pub buyers: u32,
    /// How long clients keep starting purchases.
    pub duration: Duration,
    pub work: Duration,
    pub ttl: Duration,
    /// The first delay before a retry.
    pub base: Duration,
    /// The longest delay before a retry.
    pub cap: Duration,
    pub processes: u32,
}

impl Load {
    /// The load in words, for a title.
    pub(super) fn describe(&self) -> String {
        let Self { buyers, duration, work, ttl, processes, .. } = self;
        let clients = race::describe_clients(*buyers, *processes, ["client", "clients"]);
        let work = duration::format(*work);
        format!("{clients} for {duration:?} (work {work}, TTL {ttl:?})")
    }
}

impl Load {
    /// The race of buyers under this load, for a product that does not sell out.
    pub fn race(&self, Cell { lock, policy }: Cell) -> Race {
        let Self { buyers, duration, work, ttl, base, cap, processes } = *self;
        // Long enough for any lease that was left behind to expire.
        let wait = duration + ttl;
        let max_retries = u32::MAX;
        let retry =
            RetryOptions { policy, base, cap, max_retries, wait, ..RetryOptions::default() };
        let scenario = "compare";
        let units = STOCK_MAX;
        Race { scenario, lock, units, buyers, processes, work, ttl, patience: retry, mistake: None }
    }
}

/// The result of one measurement. NaN and `None` mean that a value is not known.
#[derive(Debug, Serialize)]
pub struct Sample {
    #[serde(flatten)]
    pub cell: Cell,
    /// The number of the run, from 1.
    pub run: u32,
    pub purchases: usize,
    /// How many units were sold, by the ledger.
    pub sold: i64,
    /// Throughput: sales per second of the measured time.
    pub sold_per_s: f64,
    /// The latency of each sale, excluding work, in ms.
    pub waits_ms: Vec<f64>,
    /// How long each purchase held its lock, in ms.
    pub holds_ms: Vec<f64>,
    /// The lock handoff latencies, in ms.
    pub hand_offs_ms: Vec<f64>,
    /// Attempts per sale.
    pub tries_per_sale: f64,
    /// How many units each buyer got.
    pub units: Vec<f64>,
    /// Jain's fairness index of the units per buyer.
    pub fairness: f64,
    /// The longest time that a client went without a sale, in ms.
    pub longest_ms: f64,
    /// Locklab's CPU time per sale, including the clients, in µs.
    pub cpu_us: f64,
    /// The backends' CPU time per sale, in µs.
    pub servers_cpu_us: f64,
    /// How many more units were sold than were on sale, by the ledger.
    pub oversold: i64,
    /// Sales whose stock decrement was overwritten.
    pub lost_updates: i64,
    /// How many purchases had a lease that expired before they were done.
    pub ttl_violated: usize,
    /// The number of purchases with an unknown outcome or a backend error.
    pub undecided: usize,
    /// The error of the first such purchase.
    pub error: Option<String>,
    pub did: Option<LockOutcome>,
    /// Whether the audit passed.
    pub ok: bool,
    /// Warnings about gaps in the history.
    pub gaps: Vec<String>,
    pub audit: Value,
}

/// The CPU time so far of Locklab, and of the strategy's backends.
type CpuTimes = [Option<Duration>; 2];

impl Cell {
    pub fn name(&self) -> String {
        format!("{}, retry={}", self.lock.row().name, self.policy.name())
    }

    /// Whether a ranking of these samples counts this cell. Under `fifo`, most purchases send no
    /// lock commands, which would flatter every lock. So it counts only as the sole policy.
    pub fn is_ranked(self, samples: &[Sample]) -> bool {
        let is_fifo = |cell: Self| cell.policy == RetryPolicy::Fifo;
        !(is_fifo(self) && self.lock.row().has_lock()) || samples.iter().all(|it| is_fifo(it.cell))
    }

    pub async fn measure(
        self,
        harness: &Harness,
        load: &Load,
        run: u32,
        seed: u64,
    ) -> Result<Sample, ScenarioError> {
        let race = load.race(self);
        let product = harness.create_product(race.scenario, race.lock, race.units).await?;
        let plans = shuffled(load.buyers, seed, |buyer| {
            let until = Some(load.duration);
            Plan { until, ..Plan::new(buyer, race.lock, race.order(&product)) }
        });
        let (entries, cpu_times) = if load.processes <= 1 {
            let before = self.cpu_times(&harness.lab, None);
            let entries = race::run(harness, plans, 1).await?.entries;
            (entries, since(before, self.cpu_times(&harness.lab, None)))
        } else {
            // The first purchases of new processes make connections, and are not counted.
            let warm = spread(self.warm_up(harness, load).await?, load.processes);
            let mut processes = settings::unrecorded(WorkerPool::start(harness, warm)).await?;
            processes.race().await?;
            processes.assign(spread(plans, load.processes)).await?;
            let before = self.cpu_times(&harness.lab, Some(&processes));
            let entries = processes.race().await?.entries;
            let after = self.cpu_times(&harness.lab, Some(&processes));
            processes.end().await?;
            (entries, since(before, after))
        };
        let final_state = FinalState::of(&harness.lab, &product, self.lock).await?;
        Ok(self.summarize(load, run, &entries, &final_state, cpu_times))
    }

    /// The warm-up purchases that open connections: one per client, on a separate product.
    pub async fn warm_up(self, harness: &Harness, load: &Load) -> Result<Vec<Plan>, ScenarioError> {
        let product = harness.create_product("warm-up", self.lock, STOCK_MAX).await?;
        let race = load.race(Self { policy: RetryPolicy::Fixed, ..self });
        Ok((0..load.buyers)
            .map(|buyer| Plan::new(buyer, race.lock, race.order(&product)))
            .collect())
    }

    fn cpu_times(self, lab: &Lab, processes: Option<&WorkerPool>) -> CpuTimes {
        let row = self.lock.row();
        let processes = processes.map_or(Some(Duration::ZERO), WorkerPool::cpu);
        let here = cpu::here().zip(processes).map(|(here, processes)| here + processes);
        let mut backends = vec![row.backend];
        if row.backend != row.store.into() {
            backends.push(row.store.into());
        }
        [here, backends.into_iter().map(|backend| lab.cpu(backend)).sum()]
    }

    fn summarize(
        self,
        load: &Load,
        run: u32,
        entries: &[RunEntry],
        final_state: &FinalState,
        [here, servers]: CpuTimes,
    ) -> Sample {
        let sold = final_state.tally.sold;
        let began_ns = entries.iter().map(|entry| entry.began_ns).min().unwrap_or_default();
        let until_ns = began_ns.saturating_add(load.duration.as_nanos() as u64);
        let sales = || entries.iter().filter(|entry| entry.success);
        let in_time = sales().map(|entry| share_in_time(entry.ended_ns, until_ns, load.work));
        let tries: u64 = entries.iter().map(|entry| 1 + u64::from(entry.retries)).sum();
        let units = |buyer| sales().filter(|entry| entry.buyer == buyer).count() as f64;
        let units: Vec<f64> = (0..load.buyers).map(units).collect();
        let longest = (0..load.buyers).map(|buyer| {
            let own = || entries.iter().filter(move |entry| entry.buyer == buyer);
            let sold_ns = own().filter(|entry| entry.success).map(|entry| entry.ended_ns);
            // A client still waiting at the deadline waited until that purchase ended.
            let ended_ns = own().map(|entry| entry.ended_ns).fold(until_ns, u64::max);
            longest_gap(began_ns, sold_ns.collect(), ended_ns)
        });
        let longest_ms = longest.max().unwrap_or_default() as f64 / 1e6;
        // If nothing was sold, the cost of a sale is not known.
        let per_sale = |it: f64| if sold > 0 { it / sold as f64 } else { f64::NAN };
        let micros =
            |it: Option<Duration>| per_sale(it.map_or(f64::NAN, |it| it.as_nanos() as f64 / 1e3));
        let undecided = entries.iter().filter(|entry| !entry.outcome.is_decided());
        let holds = entries.iter().map(|entry| entry.hold_ms).filter(|hold| *hold > 0.0);
        Sample {
            cell: self,
            run,
            purchases: entries.len(),
            sold,
            sold_per_s: in_time.fold(0.0, |sum, it| sum + it) / load.duration.as_secs_f64(),
            waits_ms: sales().map(|entry| (entry.duration_ms - entry.work_ms).max(0.0)).collect(),
            holds_ms: holds.collect(),
            hand_offs_ms: hand_offs(&final_state.history),
            tries_per_sale: per_sale(tries as f64),
            fairness: if sold > 0 { sample::jain(&units) } else { f64::NAN },
            units,
            longest_ms,
            cpu_us: micros(here),
            servers_cpu_us: micros(servers),
            oversold: final_state.tally.oversold(),
            lost_updates: final_state.tally.lost_updates(),
            ttl_violated: entries.iter().filter(|entry| entry.ttl_violated).count(),
            undecided: undecided.clone().count(),
            error: undecided.filter_map(|entry| entry.error.clone()).next(),
            did: final_state.did(),
            ok: final_state.verdict.ok,
            gaps: final_state.verdict.gaps.clone(),
            audit: final_state.audit(),
        }
    }
}

/// How much of a sale counts toward a run that ends at `until_ns`: the share of its work that was
/// done by then. Counting only whole sales would understate the rate of long work.
fn share_in_time(ended_ns: u64, until_ns: u64, work: Duration) -> f64 {
    match ended_ns.saturating_sub(until_ns) {
        0 => 1.0,
        late_ns => (1.0 - late_ns as f64 / work.as_nanos() as f64).max(0.0),
    }
}

/// The longest interval without a sale between the start and the end.
fn longest_gap(began_ns: u64, mut sold_ns: Vec<u64>, ended_ns: u64) -> u64 {
    sold_ns.extend([began_ns, ended_ns]);
    sold_ns.sort_unstable();
    sold_ns.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap_or_default()
}

fn since(before: CpuTimes, after: CpuTimes) -> CpuTimes {
    std::array::from_fn(|index| Some(after[index]?.saturating_sub(before[index]?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rate_does_not_depend_on_where_the_run_ends() {
        let work = Duration::from_nanos(300);
        for until_ns in [150, 300, 500, 899] {
            let sales = [300, 600, 900, 1_200].map(|it| share_in_time(it, until_ns, work));
            let per_work = sales.iter().sum::<f64>() / until_ns as f64 * 300.0;
            assert!((per_work - 1.0).abs() < 1e-9, "{until_ns}: {sales:?}");
        }
        assert_eq!([500, 501].map(|it| share_in_time(it, 500, Duration::ZERO)), [1.0, 0.0]);
    }

    /// Clients start no purchase after 100 ns.
    #[test]
    fn wait_past_the_deadline_counts_in_full() {
        assert_eq!(longest_gap(10, vec![90, 30], 100), 60);
        assert_eq!(longest_gap(10, vec![30, 250], 250), 220);
        assert_eq!(longest_gap(10, Vec::new(), 300), 290, "it gave up");
    }
}
