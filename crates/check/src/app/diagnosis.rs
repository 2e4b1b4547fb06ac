//! Explains a finding: which anomaly it is, where in the source, and which fix removes it.

pub(crate) mod analysis;
pub(crate) mod anomalies;
mod cycle;
mod deadlock;
pub(crate) mod explanation;
mod failed_run;
mod failures;
pub(crate) mod fingerprint;
mod locks;
mod ranking;
pub(crate) mod source_files;
pub(crate) mod source_lines;
mod stale_read;
