//! The conflicting steps that an explanation is about.

use crate::app::{
    diagnosis::{
        graph::{Cycle, Graph},
        harmed::Harmed,
        timeline::Timeline,
    },
    judge::baseline::Baseline,
    model::step::StepIndex,
};

/// A cycle, with what is needed to read it.
#[derive(Clone, Copy)]
pub(super) struct Conflicting<'a> {
    pub timeline: &'a Timeline<'a>,
    pub graph: &'a Graph<'a>,
    pub harmed: &'a Harmed,
    pub baseline: &'a Baseline<'a>,
    pub cycle: Cycle,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct StaleRead {
    pub read: StepIndex,
    /// What the same actor then did.
    pub write: StepIndex,
    /// The other actor's write that the read missed.
    pub missed: StepIndex,
}
