//! What a report has not tested. Locklab knows that its own strategies check and write in one
//! command, but it knows nothing about the commands of a custom one.

use std::collections::BTreeSet;

use super::Report;
use locklab_shop::strategy::StrategyId;

impl Report {
    /// The limit of a good result. `None` if no custom strategy had one.
    pub(crate) fn scope(&self) -> Option<String> {
        let outcomes = self.parts.iter().flat_map(|part| &part.locks);
        let passed = outcomes.filter(|(_, outcome)| outcome.is_right()).map(|(name, _)| name);
        let custom = passed
            .filter(|name| name.parse().is_ok_and(|it: StrategyId| it.definition().is_custom));
        let names = Vec::from_iter(BTreeSet::from_iter(custom.map(|name| format!("`{name}`"))));
        (!names.is_empty()).then(|| {
            format!(
                "Not tested for {}: a pause between the strategy's own commands, such as a GET and \
                 a DEL. For a Redis lock, `locklab check` tests that.",
                names.join(", ")
            )
        })
    }
}
