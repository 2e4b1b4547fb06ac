//! Carries the strategies of `--lock` in the configuration, since the flags hold only stand-ins.

use clap::ArgMatches;

use super::{config::Config, lock_flag, parsers::each_once};
use locklab_shop::strategy::StrategyId;

impl Config {
    /// Stores the strategies that `--lock` of the subcommand names. Internal to Locklab.
    #[doc(hidden)]
    pub fn read_strategies(&mut self, matches: &ArgMatches) {
        self.named_strategies = lock_flag::named(matches);
    }

    /// The strategies that a scenario's field `lock` stands for, each once. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn strategies(&self, lock: &[StrategyId]) -> Vec<StrategyId> {
        each_once(lock)
    }

    /// Like [`Self::strategies`], for a scenario that takes only one.
    #[doc(hidden)]
    #[must_use]
    pub fn strategy(&self, lock: StrategyId) -> StrategyId {
        self.strategies(&[lock])[0]
    }
}
