//! Explains a finding: which anomaly it is, where in the source, and which fix removes it.

pub(crate) mod analysis;
pub(crate) mod anomalies;
mod blame;
mod critical_section;
mod cycle;
mod deadlock;
mod difference_order;
pub(crate) mod explanation;
mod failed_run;
mod failures;
pub(crate) mod fingerprint;
pub(crate) mod lock_faults;
mod lock_misuse;
mod locks;
pub(crate) mod other_order;
mod source_call_sites;
pub(crate) mod source_files;
pub(crate) mod source_lines;
pub(crate) mod source_threads;
pub(crate) mod source_wrappers;
mod stale_key;
mod stale_read;
