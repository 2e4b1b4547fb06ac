//! Decides whether a recorded run is correct. Nothing here uses a server or a clock.

pub(crate) mod baseline;
pub(crate) mod blind_spot;
pub(crate) mod comparison;
pub(crate) mod evidence;
pub(crate) mod excuse;
pub(crate) mod gap;
pub(crate) mod gravity;
mod interleaving;
pub(crate) mod observation;
pub(crate) mod outcome;
pub(crate) mod repeatability;
pub(crate) mod stack_trace;
pub(crate) mod success;
pub(crate) mod verdict_rules;
pub(crate) mod worker_names;
