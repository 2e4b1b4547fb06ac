//! The fixtures that the tests of the lab and of the checkers share.
#![allow(clippy::expect_used, clippy::panic, clippy::unwrap_used, missing_docs)]

pub mod binary;
pub mod browser;
pub mod cpu_budget;
pub mod polling;
pub mod port;
pub mod process_tree;
pub mod report_ids;
pub mod repository;
pub mod timeouts;
