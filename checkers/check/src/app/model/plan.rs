//! What a run is meant to do: the order of its actors, its pauses, and its fault.

use serde::{Deserialize, Serialize};

use crate::{
    app::model::{
        ids::{Position, Role, Slot},
        statement::{footprint::Footprint, parsed::Label},
    },
    engine::scheduler::{Change, Deviation, Schedule, StepId},
};

/// An actor pauses before this step, until the others have ended, wait, or pause too.
pub(crate) type Pause = StepId<Label, Role>;

/// The order in which the actors start, and where they pause.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Plan {
    /// A role occurs twice if two interchangeable actors have it.
    pub order: Vec<Role>,
    pub pauses: Vec<Pause>,
    /// Whether the second worker gets the first turn.
    #[serde(default)]
    pub swaps_workers: bool,
}

impl Plan {
    pub(crate) fn serial(order: &[Role]) -> Self {
        Self { order: order.to_vec(), pauses: Vec::new(), swaps_workers: false }
    }

    pub(crate) fn with(&self, pause: Pause) -> Self {
        Self { pauses: [&self.pauses[..], &[pause]].concat(), ..self.clone() }
    }

    /// The plan with only its first `count` pauses.
    pub(crate) fn prefix(&self, count: usize) -> Self {
        Self { pauses: self.pauses.iter().take(count).copied().collect(), ..self.clone() }
    }

    /// The slot of the actor at this position.
    pub(crate) fn slot(&self, Position(position): Position) -> Slot {
        match self.order[position] {
            Role::Worker
                if self.order[..position].contains(&Role::Worker) != self.swaps_workers =>
            {
                Slot::Worker2
            }
            role => role.slot(),
        }
    }

    /// The slot of each actor, in order.
    pub(crate) fn slots(&self) -> impl Iterator<Item = Slot> {
        (0..self.order.len()).map(|position| self.slot(Position(position)))
    }

    pub(crate) fn schedule<Action>(&self) -> Schedule<Label, Action, Role> {
        let deviation = |pause: &Pause| Deviation { before: *pause, change: Change::Yield };
        Schedule {
            actors: self.order.len(),
            deviations: self.pauses.iter().map(deviation).collect(),
        }
    }
}

/// A step that a run performed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct TracedStep {
    /// The pause that would come right before it.
    pub id: Pause,
    pub position: Position,
    /// How many pauses had occurred.
    pub pauses_before: usize,
    #[serde(skip)]
    pub footprint: Footprint,
    /// Whether every other actor had ended or waited for a lock, so that a pause would do nothing.
    pub is_uncontended: bool,
}

#[derive(
    Debug, Clone, Copy, PartialEq, Eq, strum::Display, strum::EnumString, Serialize, Deserialize,
)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum FaultKind {
    /// The operation and its application are killed before the step.
    Crash,
    /// The step takes effect, but its connection closes before the reply.
    LostReply,
    /// The write gets a database error, to see whether the operation still reports success.
    WriteError,
    /// The step gets an error, so that the application prints a stack trace.
    Rejection,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Fault {
    pub step: Pause,
    pub kind: FaultKind,
}

/// What a run puts to the test. It decides which serial runs the run must end like.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Experiment {
    /// Two operations at once must end as they do one after the other.
    Interleave,
    /// Two attempts must end as one does, also if a fault interrupts the first.
    Retry(Option<FaultKind>),
    /// An operation that reports success after a database error must have done its work.
    FailedWrite,
}
