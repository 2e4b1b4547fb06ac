//! The repository itself: layout, manual, Compose file and benchmarks.

mod benches;
mod compose;
mod dockerfile;
mod docs;
mod documented_redis_commands;
mod install;
mod metrics_document;
mod stages;
mod tidy;
mod workflows;
