//! Lists what limits a run, from the failures and the time that its purchases have recorded. k6,
//! `compare` and the live pages all print the answer of [`find`].

mod cause;
mod change;
mod explain;
mod rules;
mod run;
mod totals;

use self::run::Run;
pub use self::{
    cause::Cause,
    change::{Change, Interface},
    explain::CPU_ADVICE,
    run::Generator,
    totals::Totals,
};
use crate::strategy::StrategyId;

/// One thing that limits a run. The texts are whole sentences, in which backticks mark code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    pub cause: Cause,
    /// The measurements that show the cause.
    pub evidence: String,
    /// What helps.
    pub advice: String,
    /// The parameters that follow the advice. `None` if the fix is a flag or a machine.
    pub change: Option<Change>,
}

/// What limits a strategy's purchases, the cheapest change first. A healthy run has no finding.
#[must_use]
pub fn find(
    strategy: StrategyId,
    totals: &Totals,
    generator: &Generator,
    interface: Interface,
) -> Vec<Finding> {
    let run = Run { strategy: strategy.definition(), totals, generator };
    let finding = |cause| {
        let change = run.change(cause);
        let advice = run.advice(cause, change.as_ref(), interface);
        Finding { cause, evidence: run.evidence(cause), advice, change }
    };
    run.causes().into_iter().map(finding).collect()
}

#[cfg(test)]
mod tests;
