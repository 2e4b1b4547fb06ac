//! Parsers for the numbers and durations in flags and parameters.
//!
//! Internal to Locklab: only the paths under which other packages export these items are stable.

pub mod duration;
pub mod number;
