//! The parameters of a race, for both the parser and `/openapi.json`.

use super::presets::{BUYERS_MAX, LOCKS_MAX, Lesson, SECONDS_MAX, STOCK_MAX};
use locklab_api::request::{
    param_table::Parameter,
    param_types::{BoundedDuration, BoundedInt, NamedVariant},
};
use locklab_locks::wait::RetryPolicy;
use locklab_shop::{mistake::Mistake, strategy::StrategyId};

pub type Buyers = BoundedInt<u64, 2, { BUYERS_MAX }>;
pub type RaceStock = BoundedInt<u64, 1, { STOCK_MAX }>;
/// The seed of random numbers. It is short, because people type it again to repeat a race.
pub type Seed = BoundedInt<u64, 0, { u32::MAX as u64 }>;
/// How long work or a lease lasts in a race.
pub type RaceDuration = BoundedDuration<{ SECONDS_MAX }, true>;

impl NamedVariant for Lesson {}

pub static LESSON: Parameter<Lesson> =
    Parameter::new("lesson", Some("no-lock"), "The preset race to run.");
pub static RACE_STRATEGIES: Parameter<StrategyId> =
    Parameter::new("lock", None, "The strategies to race, one after another.")
        .repeatable(LOCKS_MAX);
pub static BUYERS: Parameter<Buyers> =
    Parameter::new("buyers", None, "The number of concurrent clients.");
pub static RACE_STOCK: Parameter<RaceStock> = Parameter::new("stock", None, "The initial stock.");
pub static WORK: Parameter<RaceDuration> = Parameter::new(
    "work",
    None,
    "Duration of the simulated work between reading and writing the stock. A number without a unit \
     is in ms.",
);
pub static RACE_TTL: Parameter<RaceDuration> =
    Parameter::new("ttl", None, "The lock's TTL. A number without a unit is in ms.");
pub static RACE_RETRY: Parameter<RetryPolicy> = Parameter::new(
    "retry",
    None,
    "How to retry when another request holds the lock, or after a version conflict.",
);
pub static RACE_MISTAKE: Parameter<Mistake> =
    Parameter::new("mistake", None, "How the clients misuse the lock, with `lesson=mistake`.");
pub static SEED: Parameter<Seed> = Parameter::new(
    "seed",
    None,
    "The random seed that decides the order of clients and the retry jitter. By default, the \
     server chooses a seed.",
);
