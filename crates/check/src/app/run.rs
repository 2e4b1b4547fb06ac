//! Runs one schedule from the seed, and records what happened.

pub(crate) mod actors;
pub(crate) mod calibration;
pub(crate) mod enqueueing;
pub(crate) mod runner;
mod work_after_response;
