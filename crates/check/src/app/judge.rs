//! Decides whether a recorded run is correct. Nothing here uses a server or a clock.

pub(crate) mod comparison;
pub(crate) mod observation;
pub(crate) mod outcome;
pub(crate) mod rules;
pub(crate) mod verdict;
