//! Items that exist only so that programs written against earlier releases compile.

pub use crate::ProgressHandle as Watched;
