//! The test servers, their proxies, and the user's processes that connect to them.

pub(crate) mod commands;
pub(crate) mod environment;
pub(crate) mod failure_probe;
pub(crate) mod instance;
pub(crate) mod redis_seed;
pub(crate) mod seed;
mod workers;
