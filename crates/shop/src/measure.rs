//! Clocks, CPU time and statistics.

pub mod clock;
pub mod cpu;
pub mod revision;
pub mod sample;

pub use locklab_proc as proc;

// Former paths, kept for compatibility. Do not use them in new code.
#[doc(hidden)]
pub use crate::metrics::{definitions, exporter, runtime};
