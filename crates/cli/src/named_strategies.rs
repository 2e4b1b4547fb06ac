//! Carries the strategies of `--lock` in the configuration, since the flags hold only stand-ins.

use clap::ArgMatches;

use super::{config::Config, lock_flag, parsers::each_once};
use locklab_shop::{strategy::StrategyId, strategy_key::StrategyKey};

impl Config {
    /// Stores the strategies that `--lock` of the subcommand names. Internal to Locklab.
    #[doc(hidden)]
    pub fn read_strategies(&mut self, matches: &ArgMatches) {
        self.named_strategies = lock_flag::named(matches);
    }

    /// The strategies that a scenario's field `lock` stands for, each once. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn strategies(&self, lock: &[StrategyId]) -> Vec<StrategyKey> {
        // A program may have set the field itself.
        let is_parsed =
            self.named_strategies.iter().map(|it| it.stand_in()).eq(lock.iter().copied());
        match is_parsed {
            true => each_once(&self.named_strategies),
            false => each_once(lock).into_iter().map(Into::into).collect(),
        }
    }

    /// Like [`Self::strategies`], for a scenario that takes only one.
    #[doc(hidden)]
    #[must_use]
    pub fn strategy(&self, lock: StrategyId) -> StrategyKey {
        self.strategies(&[lock])[0]
    }
}
