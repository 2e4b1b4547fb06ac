//! Clocks, CPU time and statistics.

pub mod clock;
pub mod cpu;
pub mod latencies;
pub mod sample;

pub use locklab_proc as proc;
