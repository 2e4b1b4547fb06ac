//! Items that exist only so that programs written against earlier releases compile.

pub use crate::{
    CheckResult as Met, LockOutcome as LockDid, picture::TimeSeries as Course, svg as draw,
    timeline::from_history as held,
};
