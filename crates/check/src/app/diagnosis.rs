//! Explains a finding: which anomaly it is, where in the source, and which fix removes it.

pub(crate) mod anomaly;
mod deadlock;
pub(crate) mod fix_trial;
mod history;
mod locks;
pub(crate) mod source_lines;
mod stale_read;
pub(crate) mod vocabulary;
