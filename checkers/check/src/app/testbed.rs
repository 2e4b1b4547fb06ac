//! The test servers, their proxies, and the user's processes that connect to them.

mod app_ports;
mod app_startup;
mod checkpoints;
pub(crate) mod commands;
pub(crate) mod context;
pub(crate) mod database;
pub(crate) mod environment;
pub(crate) mod exit_code_probe;
pub(crate) mod files;
pub(crate) mod hooks;
mod output_excerpt;
pub(crate) mod public_port;
mod redis_dump;
mod redis_events;
mod redis_seed;
pub(crate) mod refusal_hints;
mod seed;
mod seed_switch;
pub(crate) mod servers;
mod temp_folder;
mod worker_startup;
