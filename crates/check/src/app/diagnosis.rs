//! Explains a finding: which anomaly it is, where in the source, and which fix removes it.

pub(crate) mod anomaly;
mod conflicting;
mod cycle;
mod deadlock;
pub(crate) mod explanation;
pub(crate) mod fingerprint;
pub(crate) mod graph;
mod harmed;
mod locks;
mod overlap;
pub(crate) mod source_files;
pub(crate) mod source_lines;
mod stale_read;
mod timeline;
