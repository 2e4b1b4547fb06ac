//! `--lock`: the strategies that a scenario runs.

use super::{config::Config, parsers::each_once};
use locklab_shop::{strategy::StrategyId, strategy_key::StrategyKey};

impl Config {
    /// The strategies that a scenario's field `lock` stands for, each once. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn strategies(&self, lock: &[StrategyId]) -> Vec<StrategyKey> {
        each_once(lock).into_iter().map(Into::into).collect()
    }

    /// Like [`Self::strategies`], for a scenario that takes only one.
    #[doc(hidden)]
    #[must_use]
    pub fn strategy(&self, lock: StrategyId) -> StrategyKey {
        self.strategies(&[lock])[0]
    }
}
