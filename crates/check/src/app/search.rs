//! Chooses which runs to make: the serial orders, the schedules, the confirmation of a suspect, and
//! the trial of a fix.

mod confirmation;
pub(crate) mod explorer;
pub(crate) mod findings;
pub(crate) mod fix_trial;
pub(crate) mod pairs;
mod repeatability;
mod schedules;
pub(crate) mod serial_runs;
