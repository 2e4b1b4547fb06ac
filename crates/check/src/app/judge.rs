//! Decides whether a recorded run is correct. Nothing here uses a server or a clock.

pub(crate) mod baseline;
pub(crate) mod baseline_gaps;
pub(crate) mod comparison;
mod contention;
pub(crate) mod credibility;
mod data_keys;
mod differences;
pub(crate) mod evidence;
pub(crate) mod former_harms;
pub(crate) mod gap;
pub(crate) mod graph;
pub(crate) mod harm;
pub(crate) mod impact;
pub(crate) mod judgement;
pub(crate) mod observation;
pub(crate) mod outcome;
pub(crate) mod pass_gaps;
pub(crate) mod references;
pub(crate) mod repeatability;
pub(crate) mod run_gaps;
pub(crate) mod serial_orders;
pub(crate) mod stack_trace;
pub(crate) mod success;
pub(crate) mod suspects;
pub(crate) mod timeline;
pub(crate) mod tolerances;
pub(crate) mod worker_names;
