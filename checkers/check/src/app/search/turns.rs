//! The order in which the pairs get their turns. It is breadth first: every pair runs its most
//! suspicious schedules before any pair runs the others.
//!
//! ```text
//! round       0   1   2    3    4
//! pair 1      2   4   8   16   16    schedules
//! pair 2      2            4         has failed, so it waits two rounds after each turn
//! pair 3              2    4    8    is less likely to race, so it was added for round 2
//! ```
//!
//! Under `--time`, no pair gets a second pause while another has single pauses left.
//!
//! A job is one of the parallel checks of `--jobs`. Jobs are futures on one thread, and each has a
//! testbed of its own.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use tokio::{
    sync::{Mutex, MutexGuard},
    time,
};

use crate::app::{
    project::{operation::Operation, operation_pair::OperationPair},
    results::pair_result::PairResult,
    run::calibration::Calibration,
    search::{
        explorer::Depth,
        measurement::{End, Profile},
        schedules::Phase,
    },
    waits,
};

/// How many schedules a pair runs in its first turn, and at most in a later one.
const FIRST_SCHEDULES: usize = 2;
const SCHEDULES_MAX: usize = 16;
/// A pair with a failure waits this many further rounds.
const ROUNDS_AFTER_FAILURE: usize = 2;

/// The search of a pair, between two of its turns.
pub(super) struct Turn<'a> {
    pub operations: OperationPair<'a>,
    /// Its place in the plan.
    pub number: usize,
    /// The job of its first turn. Its serial runs have the ids and the ports of that testbed.
    pub job: Option<usize>,
    /// `None` before its first serial runs.
    pub result: Option<PairResult<'a>>,
    /// `None` while it has no valid serial runs.
    pub phase: Option<Phase>,
    /// From a recording, or from its earlier turns.
    pub calibration: Option<Calibration>,
    /// How often it has started over.
    pub restarts: usize,
    /// How many turns it has had.
    pub taken: usize,
    /// `None` while it needs more turns.
    pub end: Option<End>,
    /// The round of its next turn.
    round: usize,
}

impl Turn<'_> {
    /// How many schedules its next turn may run.
    pub(super) fn schedules(&self) -> usize {
        (0..self.taken).fold(FIRST_SCHEDULES, |count, _| (2 * count).min(SCHEDULES_MAX))
    }
}

/// A job locks a pair for its turn. The pair stays here, so that an interruption loses none.
#[derive(Default)]
pub(super) struct Turns<'a> {
    pairs: Vec<Mutex<Turn<'a>>>,
    /// Under `--time`, the numbers of the pairs that have single pauses left.
    urgent: RefCell<BTreeSet<usize>>,
    /// For each pair, whether it has two different operations.
    pub is_mixed: Vec<bool>,
    /// What each operation has shown against itself, by its name. `None` while a job measures that.
    pub profiles: RefCell<BTreeMap<Option<String>, Option<Profile>>>,
}

impl<'a> Turns<'a> {
    /// Adds a pair that gets its first turn in this round.
    pub(super) fn add(
        &mut self,
        operations: OperationPair<'a>,
        round: usize,
        calibration: Option<Calibration>,
    ) {
        self.urgent.get_mut().extend(operations.project.time.map(|_| self.pairs.len()));
        self.is_mixed.push(!operations.has_one_operation());
        self.pairs.push(Mutex::new(Turn {
            operations,
            number: self.pairs.len(),
            job: None,
            result: None,
            phase: None,
            calibration,
            restarts: 0,
            taken: 0,
            end: None,
            round,
        }));
    }

    pub(super) fn pair_count(&self) -> usize {
        self.pairs.len()
    }

    /// Locks the pair with the earliest round that this job may take, and binds it to the job.
    pub(super) fn next(&self, job: usize) -> Option<MutexGuard<'_, Turn<'a>>> {
        let is_own = |turn: &Turn<'_>| turn.job.is_none_or(|own| own == job);
        let free = self.pairs.iter().filter_map(|pair| pair.try_lock().ok());
        let open = free.filter(|turn| turn.end.is_none() && is_own(turn));

        let mut turn = open.min_by_key(|turn| (self.is_deferred(turn), turn.round, turn.taken))?;
        turn.job = Some(job);
        Some(turn)
    }

    /// Which schedules may run at present.
    pub(super) fn depth(&self) -> Depth {
        if self.urgent.borrow().is_empty() { Depth::All } else { Depth::SinglePauses }
    }

    pub(super) fn is_deferred(&self, turn: &Turn<'_>) -> bool {
        self.depth() == Depth::SinglePauses && !self.urgent.borrow().contains(&turn.number)
    }

    /// Ends a turn. A first failure in another pair is worth more than a second one in this pair.
    pub(super) fn requeue(&self, turn: &mut Turn<'_>) {
        let has_failure = turn.result.iter().any(|result| result.failures().next().is_some());
        turn.taken += 1;
        turn.round += 1 + if has_failure { ROUNDS_AFTER_FAILURE } else { 0 };

        let mut urgent = self.urgent.borrow_mut();
        if turn.end.is_some() || turn.phase.as_mut().is_some_and(Phase::is_past_single_pauses) {
            urgent.remove(&turn.number);
        } else if turn.operations.project.time.is_some() {
            urgent.insert(turn.number);
        }
    }

    /// Waits for the first turn of an operation against itself, if another job has begun it.
    pub(super) async fn profile(&self, operation: &Operation) -> Option<Profile> {
        loop {
            match self.profiles.borrow().get(&operation.name) {
                // No job has begun it, or the job has failed.
                None => return None,
                Some(Some(profile)) => return Some(profile.clone()),
                Some(None) => {}
            }
            time::sleep(waits::TICK).await;
        }
    }

    pub(super) fn into_pairs(self) -> impl Iterator<Item = Turn<'a>> {
        self.pairs.into_iter().map(Mutex::into_inner)
    }
}
