//! The order in which the pairs get their turns. It is breadth first: every pair runs its most
//! suspicious schedules before any pair runs the others.

use std::collections::VecDeque;

use crate::app::{
    project::operation_pair::OperationPair, run::calibration::Calibration, search::schedules::Phase,
};

/// How many schedules a pair runs in its first turn, and at most in a later one.
const FIRST_SCHEDULES: usize = 2;
const SCHEDULES_MAX: usize = 16;
/// A pair with a failure waits this many further rounds.
const ROUNDS_AFTER_FAILURE: usize = 2;

/// A pair whose search has not ended.
pub(super) struct Turn<'a> {
    pub operations: OperationPair<'a>,
    /// Its place among the results, once it has been measured.
    pub pair: Option<usize>,
    /// `None` while it has no valid serial runs.
    pub phase: Option<Phase>,
    /// What is known before it is measured: from a recording, or from before it had to start over.
    pub calibration: Option<Calibration>,
    /// How often it has started over.
    pub restarts: usize,
    /// How many of its known schedules are left.
    pub remaining: usize,
    round: usize,
    taken: usize,
}

impl Turn<'_> {
    pub(super) fn schedules(&self) -> usize {
        (FIRST_SCHEDULES << self.taken.min(8)).min(SCHEDULES_MAX)
    }
}

#[derive(Default)]
pub(super) struct Turns<'a>(VecDeque<Turn<'a>>);

impl<'a> Turns<'a> {
    /// Adds a pair that gets its first turn in this round.
    pub(super) fn add(
        &mut self,
        operations: OperationPair<'a>,
        round: usize,
        calibration: Option<Calibration>,
    ) {
        self.0.push_back(Turn {
            operations,
            pair: None,
            phase: None,
            calibration,
            restarts: 0,
            remaining: 0,
            round,
            taken: 0,
        });
    }

    /// Moves the pair whose turn it is to the front. It stays there during its turn, so that an
    /// interruption loses no pair.
    pub(super) fn next(&mut self) -> Option<&mut Turn<'a>> {
        let index =
            (0..self.0.len()).min_by_key(|index| (self.0[*index].round, self.0[*index].taken))?;
        let turn = self.0.remove(index)?;
        self.0.push_front(turn);
        self.0.front_mut()
    }

    pub(super) fn front(&mut self) -> Option<&mut Turn<'a>> {
        self.0.front_mut()
    }

    /// Ends the turn at the front. Its pair gets another one.
    pub(super) fn requeue(&mut self, has_failure: bool) {
        if let Some(mut turn) = self.0.pop_front() {
            turn.taken += 1;
            turn.round += 1 + if has_failure { ROUNDS_AFTER_FAILURE } else { 0 };
            self.0.push_back(turn);
        }
    }

    /// Ends the search of the pair at the front.
    pub(super) fn remove(&mut self) -> Option<Turn<'a>> {
        self.0.pop_front()
    }

    pub(super) fn iter(&self) -> impl ExactSizeIterator<Item = &Turn<'a>> {
        self.0.iter()
    }
}
