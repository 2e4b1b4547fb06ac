//! Names what limits a run, from the time that its purchases have measured. k6, `compare` and the
//! live pages all print the answer of [`find`].

mod cause;
mod explain;
mod run;
mod totals;

use self::run::Run;
pub use self::{
    cause::Cause,
    explain::{CPU_ADVICE, Interface},
    run::Load,
    totals::Totals,
};
use crate::strategy::StrategyId;

/// What limits a run. The texts are whole sentences, in which backticks mark code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bottleneck {
    pub cause: Cause,
    /// The measurements that show the cause.
    pub evidence: String,
    /// What helps.
    pub advice: String,
}

/// The bottleneck of a strategy's purchases. `None`: they were healthy, or no wait stands out.
#[must_use]
pub fn find(
    strategy: StrategyId,
    totals: &Totals,
    load: &Load,
    interface: Interface,
) -> Option<Bottleneck> {
    let run = Run { strategy: strategy.definition(), totals, load };
    let cause = run.cause()?;
    Some(Bottleneck { cause, evidence: run.evidence(cause), advice: run.advice(cause, interface) })
}

#[cfg(test)]
mod tests;
