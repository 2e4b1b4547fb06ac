//! Which schedules a search may run, and which it has run.

use serde::{Deserialize, Serialize};

use crate::app::model::plan::Pause;

pub(crate) const PAUSES_MAX: usize = 2;

#[derive(Debug, Clone, Copy)]
pub(crate) struct Budget {
    pub schedules: usize,
    /// Whether single pauses run even if there are more of them than `schedules`.
    pub covers_single_pauses: bool,
}

/// One of several searches that together cover every schedule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Shard {
    /// From 1.
    pub number: u16,
    pub count: u16,
}

impl Shard {
    pub(crate) const WHOLE: Self = Self { number: 1, count: 1 };

    /// Depends only on the pause, because another machine may discover pauses in another order.
    pub(crate) fn owns(self, pause: Pause) -> bool {
        let sum = (pause.label.0 as usize).wrapping_add(pause.actor as usize + pause.occurrence);
        sum % usize::from(self.count) + 1 == usize::from(self.number)
    }
}

/// How many schedules ran and how many did not, with one pause and with two.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Coverage {
    pub run: [usize; PAUSES_MAX],
    /// Their pause was never reached, so they tested nothing.
    pub missed: [usize; PAUSES_MAX],
    pub pending: [usize; PAUSES_MAX],
}
