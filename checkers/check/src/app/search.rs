//! Chooses which runs to make: the serial orders, the schedules, the confirmation of a suspect, and
//! the trial of a fix.

mod bisection;
mod bottleneck;
mod confirmation;
mod expiry;
pub(crate) mod explorer;
mod fix_trial;
mod follow_up;
mod hook_trial;
mod job;
mod lock_plan;
mod lock_trials;
mod measurement;
pub(crate) mod pairs;
mod replay_pass;
mod runs;
pub(crate) mod saved_runs;
mod schedules;
mod serial_runs;
mod source_probe;
mod sql_lock_trials;
mod status;
mod sweep;
mod sweep_plan;
mod turns;
mod unraced;
