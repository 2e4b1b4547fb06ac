//! The test servers, their proxies, and the user's processes that connect to them.

pub(crate) mod commands;
pub(crate) mod context;
pub(crate) mod database;
pub(crate) mod environment;
pub(crate) mod failure_probe;
pub(crate) mod isolation;
pub(crate) mod lifecycle;
pub(crate) mod prerequisites;
mod redis_seed;
mod seed;
mod workers;
