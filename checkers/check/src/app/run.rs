//! Runs one schedule from the seed, and records what happened.

pub(crate) mod actors;
pub(crate) mod calibration;
pub(crate) mod enqueueing;
pub(crate) mod expiries;
pub(crate) mod probe_cache;
pub(crate) mod runner;
pub(crate) mod stack_sampler;
mod work_after_response;
