//! Fixtures that the tests share. No tests live here.

pub mod check_app_command;
pub mod check_command;
pub mod temp_project;

pub use locklab_test_support::*;
