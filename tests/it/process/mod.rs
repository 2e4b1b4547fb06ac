//! The process: flags, environment, signals, child processes and embedded servers.

mod child_config;
mod cli;
mod embedded_access;
mod embedded_cleanup;
mod embedded_programs;
mod encryption;
mod environment;
mod lab;
mod missing_servers;
mod multi_process;
mod shutdown;
mod signals;
