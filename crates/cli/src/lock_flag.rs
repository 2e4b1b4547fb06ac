//! `--lock`: the strategies that a scenario runs.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};

use locklab_shop::{
    registry::Definition,
    strategy::{Expected, StrategyId},
};

/// How to size a lease that renews itself.
const RENEWAL_RULE: &str = "this lock renews its lease, so hold times do not matter. Its TTL is how \
    long others wait after a crash. Choose one above the renewal interval plus the longest pause or \
    network stall. See docs/choosing.md#choosing-a-ttl";

/// The strategies that a scenario supports.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StrategyFilter {
    Any,
    SellsCarts,
    RedisLock,
    FixedTtl,
}

impl StrategyFilter {
    fn accepts(self, strategy: &Definition) -> bool {
        match self {
            Self::Any => true,
            Self::SellsCarts => strategy.sells_carts(),
            Self::RedisLock => strategy.has_redis_lock(),
            Self::FixedTtl => {
                matches!(strategy.expected, Expected::ExactWithinTtl | Expected::OversellsOrSticks)
            }
        }
    }

    /// Parses the name of such a strategy.
    pub(super) fn parser(self) -> impl TypedValueParser<Value = StrategyId> {
        // These names are hidden values, so that their error can explain the rule.
        let is_renewed =
            move |id: StrategyId| self == Self::FixedTtl && id.definition().renews_leases;
        let listed =
            StrategyId::all().filter(|id| self.accepts(id.definition()) || is_renewed(*id));
        let names = listed.map(|id| PossibleValue::new(id.name()).hide(is_renewed(id)));
        PossibleValuesParser::new(names).try_map(move |name| {
            name.parse().ok().filter(|id| !is_renewed(*id)).ok_or(RENEWAL_RULE)
        })
    }
}
