//! One cell of the benchmark matrix: a single run of one strategy with one retry policy. Clients
//! purchase in a loop, or arrive at a rate.

use std::thread;

use serde::Serialize;
use serde_json::Value;
use tokio::time::{Duration, Instant};

use super::{cell::Cell, handoff_latency::hand_offs, holds::Holds, lag, traffic::Traffic};
use crate::{
    FinalState, Harness, ScenarioError,
    harness::{
        load::Load,
        race::{
            Race,
            arrivals::Arrival,
            buyer_plan::{Plan, spread},
            worker_pool::WorkerPool,
        },
        settings,
    },
};
use locklab_lab::Lab;
use locklab_lab_report::{RunEntry, SellOut};
use locklab_locks::wait::RetryPolicy;
use locklab_report::LockOutcome;
use locklab_shop::{
    bottleneck::Totals,
    measure::{cpu, sample},
    outcome::Outcome,
};

/// With fewer attempts per second, most CPU time is that of idle timers.
const ATTEMPT_RATE_MIN: f64 = 500.0;

/// The longest retry delay of a warm-up.
const WARM_UP_DELAY_MAX: Duration = Duration::from_millis(5);

/// The result of one measurement. NaN and `None` mean that a value is not known.
#[derive(Debug, Serialize)]
pub struct Sample {
    #[serde(flatten)]
    pub cell: Cell,
    #[serde(skip)]
    pub load: Load,
    /// Only a sweep reports this.
    #[serde(skip)]
    pub traffic: Traffic,
    /// The longest drawn hold of the products whose audit failed, if each had one above the TTL.
    #[serde(skip)]
    pub expired_hold: Option<Duration>,
    /// The number of the run, from 1.
    pub run: u32,
    pub purchases: usize,
    /// How many units were sold, by the ledger.
    pub sold: i64,
    /// Throughput: sales per second of the measured time. With a stock, that ends at the last sale.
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
    #[serde(rename = "did")]
    pub outcome: Option<LockOutcome>,
    /// Whether the audit passed.
    pub ok: bool,
    /// Warnings about gaps in the history.
    pub gaps: Vec<String>,
    /// The audit of the product with the worst outcome.
    pub audit: Value,
    /// The audit of each product, if there are several.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub audits: Vec<Value>,
}

impl Sample {
    /// Whether this is a run of a strategy with a retry policy. `None` stands for any policy.
    pub fn is_of(&self, strategy: &str, retry: Option<&str>) -> bool {
        self.cell.lock.name() == strategy && retry.is_none_or(|it| it == self.cell.policy.name())
    }
}

/// The CPU time so far of Locklab, and of the strategy's backends.
type CpuTimes = [Option<Duration>; 2];

impl Cell {
    /// Whether a ranking of these samples counts this cell. Under `fifo`, most purchases send no
    /// lock commands, which would flatter every lock. So it counts only as the sole policy.
    pub fn is_ranked(self, samples: &[Sample]) -> bool {
        let is_fifo = |cell: Self| cell.policy == RetryPolicy::Fifo;
        !(is_fifo(self) && self.lock.definition().has_lock())
            || samples.iter().all(|it| is_fifo(it.cell))
    }

    pub async fn measure(
        self,
        harness: &Harness,
        load: &Load,
        holds: Option<&Holds>,
        run: u32,
        seed: u64,
    ) -> Result<Sample, ScenarioError> {
        let mut sale = self.race(load).open(harness, seed, &[]).await?;
        if let Some(holds) = holds {
            holds.assign(&mut sale.arrivals, seed);
        }
        let mut workers = None;
        if load.processes > 1 {
            // The first purchases of new processes make connections, and are not counted.
            let warm = spread(self.warm_up(harness, load).await?, load.processes);
            let started = settings::unrecorded(WorkerPool::start(harness, warm)).await?;
            workers.insert(started).race().await?;
        }
        let started = Instant::now();
        let before = self.cpu_times(&harness.lab, workers.as_ref());
        let (result, lag, cpu_wait) = lag::sampled(sale.run(harness, workers.as_mut())).await;
        let (mut purchases, generator_lag) = result?;
        let cpu_times = since(before, self.cpu_times(&harness.lab, workers.as_ref()));
        let elapsed = started.elapsed();
        match workers {
            Some(workers) => workers.end().await?,
            None => purchases.totals.add(&lag, 1.0),
        }
        let states = sale.final_states(harness).await?;
        let left = Vec::from_iter(states.iter().map(|it| it.tally.expected()));
        let cpu_share = cpu_share(cpu_times, elapsed);
        let traffic = Traffic {
            cpu_share,
            cpu_demand: cpu_share
                .and_then(|it| self.cpu_demand(it, load, &purchases.totals, elapsed)),
            cpu_wait,
            clients_max: harness.config.max_in_flight,
            generator_lag,
            sell_out: load.stock.and_then(|stock| {
                SellOut::of(
                    &purchases.entries,
                    load.cart.into(),
                    (stock as i64, &left),
                    load.hottest(),
                )
            }),
            ..Traffic::new(self.lock, load, &sale.arrivals, &purchases)
        };
        let sample = self.summarize(load, run, (&purchases.entries, traffic), &states, cpu_times);
        Ok(Sample { expired_hold: expired_hold(load, &sale.arrivals, &states), ..sample })
    }

    /// The warm-up purchases that open connections: one per client, on separate products.
    pub async fn warm_up(self, harness: &Harness, load: &Load) -> Result<Vec<Plan>, ScenarioError> {
        let patient = Load {
            stock: None,
            products: load.products.min(load.buyers),
            base: load.base.min(WARM_UP_DELAY_MAX),
            poll: None,
            wait: None,
            max_retries: None,
            ..*load
        };
        let race = Race::new("warm-up", self.lock, RetryPolicy::Fixed, &patient);
        let products = race.create_products(harness).await?;
        let clients = (0..load.buyers).zip(products.iter().cycle());
        Ok(clients.map(|(buyer, it)| Plan::new(buyer, race.order(it))).collect())
    }

    fn cpu_times(self, lab: &Lab, processes: Option<&WorkerPool>) -> CpuTimes {
        let definition = self.lock.definition();
        let processes = processes.map_or(Some(Duration::ZERO), WorkerPool::cpu);
        let here = cpu::here().zip(processes).map(|(here, processes)| here + processes);
        let mut backends = vec![definition.backend];
        if definition.backend != definition.store.into() {
            backends.push(definition.store.into());
        }
        [here, backends.into_iter().map(|backend| lab.cpu(backend)).sum()]
    }

    /// The share of all cores that the rate would need if no purchase retried.
    fn cpu_demand(
        self,
        share: f64,
        load: &Load,
        totals: &Totals,
        elapsed: Duration,
    ) -> Option<f64> {
        let definition = self.lock.definition();
        let attempts = totals.purchases + totals.retries;
        // An attempt that finds the lock held costs one round trip of a whole purchase.
        let round_trips = if definition.has_lock() { definition.round_trips.max(1) } else { 1 };
        let whole = totals.holds + (attempts - totals.holds) / f64::from(round_trips);
        let seconds = elapsed.as_secs_f64();
        let rate = load.rate.filter(|_| attempts / seconds >= ATTEMPT_RATE_MIN)?;
        Some(share * rate * seconds / whole)
    }

    fn summarize(
        self,
        load: &Load,
        run: u32,
        (entries, traffic): (&[RunEntry], Traffic),
        states: &[FinalState],
        [here, servers]: CpuTimes,
    ) -> Sample {
        let sold: i64 = states.iter().map(|it| it.tally.sold).sum();
        let worst = states.iter().max_by_key(|it| it.outcome());
        // A client that arrives buys once, so it has no share of the units.
        let buyers = if load.rate.is_some() { 0 } else { load.buyers };
        let began_ns = entries.iter().map(|entry| entry.began_ns).min().unwrap_or_default();
        let sales = || entries.iter().filter(|entry| entry.success);
        let until_ns = match sales().map(|entry| entry.ended_ns).max() {
            Some(last_ns) if load.stock.is_some() => last_ns,
            _ => began_ns.saturating_add(load.duration.as_nanos() as u64),
        };
        let in_time = sales().map(|entry| share_in_time(entry.ended_ns, until_ns, load.work));
        let sold_out = entries.iter().filter(|entry| entry.outcome == Outcome::SoldOut).count();
        let tries = (entries.len() - traffic.unsent - sold_out) as u64 + traffic.retries;
        let units = |buyer| sales().filter(|entry| entry.buyer == buyer).count() as f64;
        let units: Vec<f64> = (0..buyers).map(units).collect();
        let longest = (0..buyers).map(|buyer| {
            let own = || entries.iter().filter(move |entry| entry.buyer == buyer);
            let sold_ns = own().filter(|entry| entry.success).map(|entry| entry.ended_ns);
            // A client still waiting at the deadline waited until that purchase ended.
            let ended_ns = own().map(|entry| entry.ended_ns).fold(until_ns, u64::max);
            longest_gap(began_ns, sold_ns.collect(), ended_ns)
        });
        let longest_ms = longest.max().map_or(f64::NAN, |it| it as f64 / 1e6);
        // If nothing was sold, the cost of a sale is not known.
        let per_sale =
            |it: f64| if sold > 0 { it * f64::from(load.cart) / sold as f64 } else { f64::NAN };
        let micros =
            |it: Option<Duration>| per_sale(it.map_or(f64::NAN, |it| it.as_nanos() as f64 / 1e3));
        let undecided = entries.iter().filter(|entry| !entry.outcome.is_decided());
        // A purchase that finds no stock does no work.
        let holds = entries.iter().filter(|entry| entry.outcome != Outcome::SoldOut);
        let holds = holds.map(|entry| entry.hold_ms).filter(|hold| *hold > 0.0);
        Sample {
            cell: self,
            load: *load,
            traffic,
            expired_hold: None,
            run,
            purchases: entries.len(),
            sold,
            sold_per_s: in_time.fold(0.0, |sum, it| sum + it)
                / ((until_ns - began_ns) as f64 / 1e9),
            waits_ms: sales().map(|entry| (entry.duration_ms - entry.work_ms).max(0.0)).collect(),
            holds_ms: holds.collect(),
            hand_offs_ms: states.iter().flat_map(|it| hand_offs(&it.history)).collect(),
            tries_per_sale: per_sale(tries as f64),
            fairness: if sold > 0 { sample::jain(&units) } else { f64::NAN },
            units,
            longest_ms,
            cpu_us: micros(here),
            servers_cpu_us: micros(servers),
            oversold: states.iter().map(|it| it.tally.oversold()).sum(),
            lost_updates: states.iter().map(|it| it.tally.lost_updates()).sum(),
            ttl_violated: entries.iter().filter(|entry| entry.ttl_violated).count(),
            undecided: undecided.clone().count(),
            error: undecided.filter_map(|entry| entry.error.clone()).next(),
            outcome: worst.and_then(FinalState::outcome),
            ok: states.iter().all(|it| it.verdict.ok),
            gaps: states.iter().flat_map(|it| it.verdict.gaps.clone()).collect(),
            audit: worst.map(FinalState::audit).unwrap_or_default(),
            audits: states.iter().filter(|_| states.len() > 1).map(FinalState::audit).collect(),
        }
    }
}

fn expired_hold(load: &Load, arrivals: &[Arrival], states: &[FinalState]) -> Option<Duration> {
    load.tail?;
    let failed = states.iter().enumerate().filter(|(_, state)| !state.verdict.ok);
    let longest = failed.map(|(product, _)| {
        let works = arrivals.iter().filter(|it| it.cart.contains(&product)).map(|it| it.work);
        works.max().filter(|work| *work > load.ttl)
    });
    longest.collect::<Option<Vec<_>>>()?.into_iter().max()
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
    sold_ns.array_windows().map(|[one, next]| next - one).max().unwrap_or_default()
}

/// The share of all cores that was used. Servers that are not embedded do not count.
fn cpu_share(used: CpuTimes, elapsed: Duration) -> Option<f64> {
    let cores = thread::available_parallelism().ok()?.get() as f64;
    let used = used[0]? + used[1].unwrap_or_default();
    Some(used.as_secs_f64() / elapsed.as_secs_f64() / cores)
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
