//! Parsers for the numbers and durations in flags and parameters, and suggestions for wrong names.
//!
//! Internal to Locklab, except for the `duration` that `locklab-locks` exports.

pub mod duration;
pub mod number;
pub mod suggestion;
