//! The names of strategies keep their case at the start of a sentence.

use locklab_report::sentence::sentence_keeping;
use locklab_shop::strategy::StrategyId;

/// The `identifiers` of a report or a timeline.
#[must_use]
pub fn strategy_names() -> Vec<&'static str> {
    StrategyId::all().map(StrategyId::name).collect()
}

pub(crate) fn sentence(text: &str) -> String {
    sentence_keeping(&strategy_names(), text)
}
