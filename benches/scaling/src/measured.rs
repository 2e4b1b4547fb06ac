//! Measures one strategy over several rounds.

use std::{iter, net::SocketAddr};

use futures_util::future::try_join_all;
use hyper::Method;
use locklab_lab::http_client;
use locklab_locks::{error::Cause, step::Step};
use locklab_shop::{
    measure::sample::median,
    strategy::{
        Family, Strategy,
        server::{Backend, Store},
    },
};
use tokio::time::Duration;

use crate::{
    buyers::{ClientGroup, RunStats},
    model::{Limit, Purchase},
    servers::{
        CALIBRATION_PLACEMENT, LARGEST_PLACEMENT, PLACEMENTS, REMOTE, REMOTE_LATENCY, Testbed,
    },
};

/// How long each case is measured in each round.
const CASE_DURATION: Duration = Duration::from_millis(400);
/// How long the cost of a purchase is measured. CPU time has a resolution of 10 ms.
const CPU_SAMPLE_DURATION: Duration = Duration::from_millis(1_200);
/// The default size of a server's database connection pool.
const POOL: f64 = 10.0;

/// A workload on one of the deployments.
#[derive(Debug, Clone, Copy)]
pub struct Case {
    pub place: usize,
    pub buyers: usize,
    /// Whether all clients contend for one product.
    pub is_hot_key: bool,
}

const fn uncontended_case(place: usize) -> Case {
    Case { place, buyers: 32, is_hot_key: false }
}

const fn one(place: usize) -> Case {
    Case { place, buyers: 8, is_hot_key: true }
}

/// The first case calibrates the model. The others validate it.
pub const CASES: [Case; 7] = [
    uncontended_case(CALIBRATION_PLACEMENT),
    uncontended_case(1),
    uncontended_case(2),
    uncontended_case(LARGEST_PLACEMENT),
    one(CALIBRATION_PLACEMENT),
    one(LARGEST_PLACEMENT),
    one(REMOTE),
];

/// One strategy, with one sample per round.
pub struct Measured {
    pub row: &'static Strategy,
    /// Sales per second, in the order of [`CASES`].
    pub rates: [Vec<f64>; CASES.len()],
    /// Uncontended latency in seconds, without and with added network delay.
    pub alone: [Vec<f64>; 2],
    /// Each program's CPU time per purchase, in seconds.
    pub cpu: [Vec<f64>; 3],
    idle: f64,
}

impl Measured {
    pub fn new(row: &'static Strategy) -> Self {
        let (rates, alone, cpu) = Default::default();
        Self { row, rates, alone, cpu, idle: f64::NAN }
    }

    /// Stocks the products of every case. No two deployments share a product, so none is served by
    /// another's queue.
    pub async fn create_products(&mut self, testbed: &Testbed) -> Result<(), Cause> {
        self.idle = testbed.idle;
        let at = testbed.locklabs[CALIBRATION_PLACEMENT].address;
        for case in &CASES {
            let products = if case.is_hot_key { 1 } else { case.buyers };
            let products: Vec<_> = (0..products).map(|it| product(self.row, case, it)).collect();
            try_join_all(products.iter().map(|product| reset(at, self.row, product))).await?;
        }
        Ok(())
    }

    /// Measures everything once.
    pub async fn round(&mut self, testbed: &Testbed) -> Result<(), Cause> {
        for (index, case) in CASES.iter().enumerate() {
            let paths = (0..case.buyers).map(|buyer| purchase(self.row, case, buyer));
            let paths: Vec<String> = paths.collect();
            let mut client_group =
                ClientGroup::connect_all(testbed.locklabs[case.place].address, &paths).await?;
            let before = testbed.cpu_times();
            let stats = client_group
                .run_for(if index == 0 { CPU_SAMPLE_DURATION } else { CASE_DURATION })
                .await?;
            if index == 0 {
                let cpu_times = iter::zip(before, testbed.cpu_times());
                for (cpu, (before, after)) in self.cpu.iter_mut().zip(cpu_times) {
                    cpu.push((after - before) / stats.sold);
                }
            }
            self.rates[index].push(stats.sold / stats.seconds);
        }
        for (alone, place) in self.alone.iter_mut().zip([CALIBRATION_PLACEMENT, REMOTE]) {
            let path = purchase(self.row, &one(place), 0);
            let mut buyer =
                ClientGroup::connect_all(testbed.locklabs[place].address, &[path]).await?;
            let RunStats { sold, seconds, .. } = buyer.run_for(CASE_DURATION).await?;
            alone.push(seconds / sold);
        }
        Ok(())
    }

    /// The cost of one purchase, from the medians of all rounds.
    pub fn purchase(&self, machine: u32) -> Purchase {
        let [alone, away] = self.alone.each_ref().map(|samples| median(samples));
        let is_redis = self.row.store == Store::Redis;
        let purchase = Purchase {
            cpu: self.cpu.each_ref().map(|samples| median(samples)),
            alone,
            idle: self.idle,
            trips: (away - alone) / REMOTE_LATENCY.as_secs_f64(),
            pool: if is_redis { f64::INFINITY } else { POOL },
            is_atomic: is_redis && self.row.steps.contains(&Step::Take),
            has_disk: !is_redis || !matches!(self.row.backend, Backend::Redis | Backend::Redlock),
            observed_rate: f64::INFINITY,
        };
        let Case { place, buyers, .. } = CASES[0];
        purchase.after(median(&self.rates[0]), &PLACEMENTS[place].site(machine, buyers))
    }

    /// The model's prediction for a case.
    pub fn predicted(&self, case: &Case, machine: u32) -> Limit {
        let site = PLACEMENTS[case.place].site(machine, case.buyers);
        let purchase = self.purchase(machine);
        if case.is_hot_key {
            purchase.hot_key_limit(&site)
        } else {
            purchase.uncontended_limit(&site)
        }
    }
}

/// A client's product: the case's hot product, or one of its own.
fn product(row: &Strategy, case: &Case, buyer: usize) -> String {
    let which = if case.is_hot_key { "one".to_owned() } else { buyer.to_string() };
    format!("{}-{}-{which}", row.name, case.place)
}

/// Resets a product to more stock than a run can sell.
pub async fn reset(at: SocketAddr, row: &Strategy, product: &str) -> Result<(), Cause> {
    let path = format!("/reset?lock={}&stock=1000000000&product={product}", row.name);
    let (status, reason) = http_client::ask(at, Method::GET, &path).await?;
    if status.is_success() { Ok(()) } else { Err(String::from_utf8_lossy(&reason).into()) }
}

/// The retry policy on a hot key.
pub fn retry_params(row: &Strategy) -> &'static str {
    match row.family {
        Family::Lock => "retry=notify",
        Family::LockFree => "retry=jitter&base=2ms&cap=20ms",
    }
}

/// A purchase request without simulated work that waits for the lock.
fn purchase(row: &Strategy, case: &Case, buyer: usize) -> String {
    let retry_params = retry_params(row);
    let product = product(row, case, buyer);
    let order = format!("lock={}&product={product}&delay=0&wait=30s", row.name);
    format!("/purchase?{order}&max_retries=1000&{retry_params}")
}
