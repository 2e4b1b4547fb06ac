//! Draws a random workload from a seed.

use locklab_locks::wait::RetryPolicy;
use locklab_shop::registry::Definition;
use rand::{
    RngExt, SeedableRng,
    rngs::SmallRng,
    seq::{IndexedRandom, index},
};
use serde_json::{Map, Value, json};
use strum::VariantArray;
use tokio::time::Duration;

/// How long clients arrive.
const DURATION: Duration = Duration::from_secs(4);
/// The range of the load, as a share of what the work alone allows a product's lock.
const LOADS: [f64; 2] = [0.1, 2.0];
const LIGHT_LOAD: f64 = 0.05;
/// At a higher rate, a run that is light for its locks can still fill a connection pool.
const LIGHT_RATE: f64 = 10.0;
/// Every so many workloads, one is light.
const LIGHT_EVERY: u64 = 8;

pub struct Workload {
    pub seed: u64,
    pub strategy: &'static Definition,
    /// The parameters of every purchase, but for its products.
    pub parameters: Map<String, Value>,
    pub products: usize,
    pub load: f64,
    /// Whether the load is light, and nothing is misconfigured, so that the run must be healthy.
    pub is_light: bool,
    /// When each client arrives, and the products that it buys.
    pub arrivals: Vec<(Duration, Vec<usize>)>,
}

fn pick<T: Copy>(rng: &mut SmallRng, values: &[T]) -> T {
    *values.choose(rng).expect("there are values")
}

impl Workload {
    /// Consecutive seeds take the strategies in turn.
    pub fn draw(seed: u64, strategies: &[&'static Definition]) -> Self {
        let rng = &mut SmallRng::seed_from_u64(seed);
        let strategy = strategies[seed as usize % strategies.len()];
        let is_light = seed.is_multiple_of(LIGHT_EVERY);
        let work_ms = pick(rng, if is_light { &[100, 150] } else { &[25, 50, 100, 150] });
        let mut parameters = Map::new();
        let mut set = |name: &str, value: Value| parameters.insert(name.to_owned(), value);
        let millis = |millis: u32| json!(format!("{millis}ms"));
        set("lock", json!(strategy.name));
        set("delay", millis(work_ms));
        let mut cart = 1;
        let mut load = LIGHT_LOAD;
        if is_light {
            set("retry", json!("notify"));
        } else {
            load = LOADS[0] * (LOADS[1] / LOADS[0]).powf(rng.random());
            set("retry", json!(pick(rng, RetryPolicy::VARIANTS).name()));
            set("base", millis(pick(rng, &[10, 25, 100, 250, 1_000])));
            if rng.random_bool(0.3) {
                set("wait", millis(pick(rng, &[0, work_ms, 1_000])));
            }
            if rng.random_bool(0.2) {
                set("max_retries", json!(pick(rng, &[1, 3, 100])));
            }
            if strategy.has_lock() && rng.random_bool(0.2) {
                set("ttl", millis(pick(rng, &[work_ms / 2, 2 * work_ms])));
            }
            if strategy.sells_carts() && rng.random_bool(0.25) {
                cart = pick(rng, &[2, 3]);
                set("order", json!(pick(rng, &["sorted", "given"])));
            }
        }
        // The number of products brings the rate close to this one, at the load that was drawn.
        let rate = if is_light { LIGHT_RATE } else { pick(rng, &[25.0, 40.0]) };
        let demand = cart as f64 * f64::from(work_ms) / 1e3;
        let products = ((rate * demand / load).round() as usize).max(cart);
        let count = (load * products as f64 / demand * DURATION.as_secs_f64()).round() as usize;
        let arrival =
            |_| (DURATION.mul_f64(rng.random()), index::sample(rng, products, cart).into_vec());
        let arrivals = (0..count).map(arrival).collect();
        Self { seed, strategy, parameters, products, load, is_light, arrivals }
    }
}
