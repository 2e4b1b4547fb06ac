//! Compares the outcomes of runs, although ids, tokens and times differ in every run.
//!
//! Several runs of one serial order give a [`pattern::Pattern`], in which each value is literal,
//! generated, or a time. Another run matches it if a one-to-one renaming of the generated values
//! makes the two equal.

mod optional_columns;
mod outline;
pub(crate) mod pattern;
pub(crate) mod record;
pub(crate) mod record_diff;
pub(crate) mod shape;
#[cfg(test)]
mod tests;

pub(crate) mod key_records;
mod variables;
