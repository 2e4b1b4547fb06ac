//! The simulation cases: the faults that each strategy must tolerate, and those that break it.

use std::borrow::Cow;

use locklab_shop::strategy::StrategyId;

use crate::schedule::{
    Case,
    FaultKind::{
        self, Amnesia, Clocks, Deafness, Deaths, Leavers, Network, Pauses, Resets, Restarts,
        Unheard,
    },
};

const fn of(
    id: StrategyId,
    processes: usize,
    is_hasty: bool,
    faults: &'static [FaultKind],
) -> Case {
    Case { strategy: id, troubles: Cow::Borrowed(faults), processes, is_hasty }
}

const fn case(strategy: StrategyId, faults: &'static [FaultKind]) -> Case {
    of(strategy, 2, false, faults)
}

/// Faults that involve neither time nor data loss.
const COMMON_FAULTS: &[FaultKind] = &[Network, Leavers, Unheard, Deaths, Restarts, Resets];
/// Faults under which the stock's server loses no data.
const ALL_FAULTS: &[FaultKind] =
    &[Network, Leavers, Unheard, Deaths, Pauses, Clocks, Restarts, Resets];

/// Strategies that must stay correct under the listed faults.
pub const EXACT: &[Case] = &[
    of(StrategyId::Mutex, 1, false, COMMON_FAULTS),
    case(StrategyId::Safe, COMMON_FAULTS),
    case(StrategyId::Watchdog, COMMON_FAULTS),
    case(StrategyId::Fenced, ALL_FAULTS),
    case(StrategyId::Redlock, &[Network, Leavers, Unheard, Deaths, Restarts, Resets, Amnesia]),
    case(StrategyId::Optimistic, ALL_FAULTS),
    case(StrategyId::Atomic, ALL_FAULTS),
    case(StrategyId::Queue, &[Network, Leavers, Unheard, Deaths, Clocks, Restarts, Resets]),
];

/// Cases with only harmless faults, in which every request must complete promptly.
pub fn calm() -> impl Iterator<Item = Case> {
    EXACT.iter().map(|case| of(case.strategy, case.processes, false, &[Unheard, Deafness]))
}

/// Strategies that oversell, lose a sale or stay locked under the listed fault.
pub const BROKEN: &[Case] = &[
    case(StrategyId::None, &[]),
    case(StrategyId::Mutex, &[]),
    case(StrategyId::Naive, &[Deaths]),
    case(StrategyId::Safe, &[Pauses]),
    case(StrategyId::Safe, &[Clocks]),
    case(StrategyId::Safe, &[Amnesia]),
    case(StrategyId::Watchdog, &[Pauses]),
    case(StrategyId::Redlock, &[Pauses]),
    case(StrategyId::Redlock, &[Clocks]),
    of(StrategyId::Redlock, 2, true, &[Amnesia]),
];
