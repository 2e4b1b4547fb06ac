//! `--lock`: the strategies that a scenario runs.
//!
//! The released field `lock` of a scenario can hold only the stand-in of an added strategy. So its
//! own parser rejects added names. Code that accepts them with [`with_added_strategies`] must also
//! call `Config::read_strategies`, or the scenario would run the stand-in.

use clap::{
    ArgMatches, Command,
    builder::{PossibleValue, PossibleValuesParser, TypedValueParser, ValueParser},
};

use locklab_shop::{
    registry::Definition,
    strategy::{Expected, StrategyId},
};

const FLAG: &str = "lock";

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
    /// `None` if the scenario takes no added strategies.
    fn of(scenario: &str) -> Option<Self> {
        match scenario {
            "oversell" | "pause" | "crash" | "retry" | "compare" | "nemesis" => Some(Self::Any),
            "deadlock" => Some(Self::SellsCarts),
            "pitfalls" => Some(Self::RedisLock),
            "choose-ttl" => Some(Self::FixedTtl),
            _ => None,
        }
    }

    fn accepts(self, row: &Definition) -> bool {
        match self {
            Self::Any => true,
            Self::SellsCarts => row.sells_carts(),
            Self::RedisLock => row.has_redis_lock(),
            Self::FixedTtl => {
                matches!(row.expected, Expected::ExactWithinTtl | Expected::OversellsOrSticks)
            }
        }
    }

    /// Parses the name of a released strategy.
    pub(super) fn parser(self) -> ValueParser {
        self.parser_for(StrategyId::standard().collect())
    }

    fn parser_for(self, strategies: Vec<StrategyId>) -> ValueParser {
        // These names are hidden values, so that their error can explain the rule.
        let is_renewed = move |row: &Definition| self == Self::FixedTtl && row.renews_leases;
        let rows = strategies
            .iter()
            .map(|it| it.definition())
            .filter(|row| self.accepts(row) || is_renewed(row));
        let names = PossibleValuesParser::new(
            rows.map(|row| PossibleValue::new(row.name).hide(is_renewed(row))),
        );
        ValueParser::new(names.try_map(move |name| {
            let strategy =
                strategies.iter().find(|it| it.name() == name && !is_renewed(it.definition()));
            strategy.copied().ok_or(RENEWAL_RULE)
        }))
    }
}

/// Lets `--lock` of each subcommand name an added strategy. Internal to Locklab.
#[doc(hidden)]
#[must_use]
pub fn with_added_strategies(command: Command) -> Command {
    command.mut_subcommands(|scenario| {
        let Some(filter) = StrategyFilter::of(scenario.get_name()) else { return scenario };
        scenario.mut_args(|flag| match flag.get_id() == FLAG {
            true => flag.value_parser(filter.parser_for(StrategyId::all().collect())),
            false => flag,
        })
    })
}

/// The strategies that `--lock` of the subcommand names.
pub(super) fn named(matches: &ArgMatches) -> Vec<StrategyId> {
    let scenario = matches.subcommand().filter(|(name, _)| StrategyFilter::of(name).is_some());
    let names = scenario.and_then(|(_, flags)| flags.get_raw(FLAG)).into_iter().flatten();
    names.filter_map(|name| name.to_str()?.parse().ok()).collect()
}
