//! Runs one schedule from the seed, and records what happened.

pub(crate) mod actors;
pub(crate) mod calibration;
pub(crate) mod cast;
pub(crate) mod enqueueing;
pub(crate) mod exchange;
pub(crate) mod exit;
pub(crate) mod history;
pub(crate) mod ids;
pub(crate) mod plan;
pub(crate) mod replay_flag;
pub(crate) mod runner;
pub(crate) mod step;
mod work_after_response;
