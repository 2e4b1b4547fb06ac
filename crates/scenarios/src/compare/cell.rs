//! What one run of a comparison measures: a strategy with a retry policy.

use serde::Serialize;

use crate::harness::{load::Load, race::Race};
use locklab_locks::wait::RetryPolicy;
use locklab_shop::strategy::StrategyId;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Cell {
    pub lock: StrategyId,
    #[serde(rename = "retry")]
    pub policy: RetryPolicy,
}

impl Cell {
    pub fn name(&self) -> String {
        format!("{}, retry={}", self.lock.name(), self.policy.name())
    }

    pub fn race(self, load: &Load) -> Race {
        Race::new("compare", self.lock, self.policy, load)
    }
}
