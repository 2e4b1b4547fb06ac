//! Explains a finding: which anomaly it is, where in the source, and which fix removes it.

pub(crate) mod anomaly;
mod deadlock;
pub(crate) mod explanation;
mod locks;
pub(crate) mod source_lines;
pub(crate) mod stack_trace;
mod stale_read;
mod timeline;
