//! The subcommands that print a report: the lab's scenarios, and the two checkers.
//!
//! The lab and the checkers meet here, so every change of either compiles this package: keep it thin.

pub mod check;
pub mod check_app;
mod check_command;
mod ci_output;
mod isolation;

pub use locklab_experiments::{
    CurrentStep, ONCE, ProgressHandle, ScenarioError, choose, decision, run, run_on_lab,
};
#[doc(hidden)]
pub use locklab_experiments::{run_anomalies, run_pitfalls};
