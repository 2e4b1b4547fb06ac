//! What a check has found and covered, derived from its runs. A report is made from this alone.

mod cause;
pub(crate) mod check_result;
pub(crate) mod debug_log;
pub(crate) mod finding;
pub(crate) mod lock_result;
pub(crate) mod pair_result;
pub(crate) mod recording_summary;
pub(crate) mod testbed_facts;
pub(crate) mod unraced_gaps;
