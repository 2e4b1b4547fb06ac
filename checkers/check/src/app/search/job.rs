//! A job takes turns at the pairs, until none is left or the time is up.

use std::mem;

use tokio::{
    sync::MutexGuard,
    time::{self, Duration, Instant},
};

use crate::{
    app::{
        model::ids::Role,
        project::operation_pair::OperationPair,
        results::{debug_log, finding::Finding},
        run::runner::Runner,
        search::{
            bottleneck, expiry,
            measurement::{self, End, Profile},
            schedules::{Announce, Phase, Search},
            status::Status,
            turns::{Turn, Turns},
        },
        waits,
    },
    engine::inconclusive::{Fallible, Inconclusive, inconclusive},
};

/// How often a pair starts over, after a write came too late or the application kept state.
const RESTARTS_MAX: usize = 2;

/// The same in a recording, where each further start leaves out a table that was written too late.
const RECORDED_RESTARTS_MAX: usize = 4;

/// With `--time`, the part of it that is kept for the source lines and fixes of findings.
const FOLLOW_UP_SHARE: u32 = 5;

pub(super) struct Job<'j, 'a> {
    pub number: usize,
    pub runners: &'j mut [Runner<'a>],
    pub turns: &'j Turns<'a>,
    pub status: &'j Status<'a>,
    pub announce: Announce<'j>,
}

impl<'j, 'a> Job<'j, 'a> {
    pub(super) async fn run(mut self) -> Fallible<()> {
        let context = self.runners[0].testbed.context;
        let mut has_named_polls = self.number > 0;
        while let Some(mut turn) = self.next_turn().await {
            let started = Instant::now();
            let had_undo_log = context.copy_reason().is_none();
            let taken = self.take_turn_with_profile(&mut turn).await;
            let remaining = match taken {
                Ok(remaining) => remaining,
                Err(error) => {
                    // What stops the very first turn is mostly wrong with the whole project.
                    let is_first =
                        turn.number == 0 && (turn.taken == 0 || self.turns.pair_count() == 1);
                    let is_fatal = is_first && context.project.recording.is_none();
                    let needs_other_testbed = had_undo_log != context.copy_reason().is_none();
                    if is_fatal || needs_other_testbed {
                        return Err(error);
                    }
                    turn.end = Some(End::Failed(error.message()));
                    for runner in &mut *self.runners {
                        runner.testbed.recover().await?;
                    }
                    0
                }
            };
            self.status.add_turn(&turn, remaining, started.elapsed());
            self.turns.requeue(&mut turn);
            if let Some(advice) =
                bottleneck::slow_polls(&self.runners[0]).filter(|_| !has_named_polls)
            {
                context.notify(&format!("{advice}."));
                has_named_polls = true;
            }
        }
        Ok(())
    }

    /// Waits while its own pairs must let those of other jobs go first.
    async fn next_turn(&self) -> Option<MutexGuard<'j, Turn<'a>>> {
        while self.end().is_none_or(|end| Instant::now() < end) {
            let turn = self.turns.next(self.number)?;
            if !self.turns.is_deferred(&turn) {
                return Some(turn);
            }
            drop(turn);
            time::sleep(waits::TICK).await;
        }
        None
    }

    /// When the search must end, so that the findings can still be diagnosed.
    fn end(&self) -> Option<Instant> {
        let context = self.runners[0].testbed.context;
        let kept = if self.status.needs_follow_up() {
            context.project.time? / FOLLOW_UP_SHARE
        } else {
            Duration::ZERO
        };
        Some(context.deadline()? - kept)
    }

    /// Shares what the turn of an operation against itself teaches with its other pairs.
    async fn take_turn_with_profile(&mut self, turn: &mut Turn<'a>) -> Fallible<usize> {
        if !turn.operations.has_one_operation() || turn.operations.is_retry {
            return self.take_turn(turn).await;
        }
        let name = &turn.operations.get(Role::A).name;
        self.turns.profiles.borrow_mut().entry(name.clone()).or_default();
        let remaining = self.take_turn(turn).await;
        let mut profiles = self.turns.profiles.borrow_mut();
        match &turn.result {
            Some(pair) => {
                profiles.insert(name.clone(), Some(Profile::of(pair, &self.runners[0].calibration)))
            }
            None => profiles.remove(name),
        };
        remaining
    }

    /// Returns how many known schedules are left. It starts over if the serial runs become invalid.
    async fn take_turn(&mut self, turn: &mut Turn<'a>) -> Fallible<usize> {
        let is_recorded = self.runners[0].project().recording.is_some();
        let restarts_max = if is_recorded { RECORDED_RESTARTS_MAX } else { RESTARTS_MAX };
        loop {
            let searched = Box::pin(self.search(turn)).await;
            let mut was_late = false;
            for runner in &mut *self.runners {
                was_late |= mem::take(&mut runner.calibration.background.was_late);
            }
            let calibration = turn.calibration.insert(self.runners[0].calibration.clone());
            let reason = match searched {
                Ok(Some(remaining)) => return Ok(remaining),
                Ok(None) => "its serial runs keep changing".to_owned(),
                Err(Inconclusive { reason, .. }) if was_late => {
                    if calibration.background.late_tables.is_empty() {
                        calibration.timing.linger += waits::LATE_WRITE;
                    }
                    turn.result.iter_mut().for_each(|pair| pair.findings.clear());
                    reason
                }
                Err(error) => return Err(error),
            };
            if turn.restarts == restarts_max {
                return inconclusive(reason);
            }
            turn.operations.log(format_args!("starts over: {reason}"));
            turn.restarts += 1;
            turn.phase = None;
        }
    }

    /// `None` if the pair must start over.
    async fn search(&mut self, turn: &mut Turn<'a>) -> Fallible<Option<usize>> {
        let schedules = turn.schedules();
        let Turn { operations, result, phase, calibration, end, .. } = turn;
        if phase.is_none() {
            let mut profiles = Vec::new();
            for (_, operation) in operations.iter().filter(|_| !operations.has_one_operation()) {
                profiles.extend(self.turns.profile(operation).await);
            }
            match measurement::measure(
                &mut self.runners[0],
                operations,
                &profiles,
                calibration.clone(),
            )
            .await?
            {
                Ok(measured) => debug_log::measured(&result.insert(measured).baseline),
                Err(reason) => *end = Some(reason),
            }
            *calibration = Some(self.runners[0].calibration.clone());
        }

        let Some(result) = result.as_mut().filter(|pair| pair.skip.is_none() && end.is_none())
        else {
            if let (Some(End::Expired(_)), Some(earlier)) = (&end, result) {
                earlier.progress.is_unfinished = false;
            }
            end.get_or_insert(End::Searched);
            return Ok(Some(0));
        };

        self.runners[0].calibration = calibration.clone().unwrap_or_default();
        // The retry of a request that is the same for both has the schedules of the pair before it.
        let is_covered = operations.get(Role::A).is_same_for_both_buyers()
            && operations.project.replay.is_none();
        let explores_pauses = !(operations.is_retry && is_covered);
        result.progress.is_unfinished = true;
        if phase.is_none() && explores_pauses {
            measurement::warm_up_others(self.runners, &mut result.baseline).await?;
        }

        let phase = phase.get_or_insert_default();
        let announce = &|finding: &Finding, operations: &OperationPair<'_>| {
            self.status.add_failure();
            (self.announce)(finding, operations);
        };
        let mut search = Search {
            end: self.end(),
            runners: self.runners,
            result,
            phase,
            explores_pauses,
            depth_max: self.turns.depth(),
            announce,
        };
        if !search.turn(schedules).await? {
            return Ok(None);
        }

        let remaining = search.remaining();
        if matches!(phase, Phase::Done) {
            result.progress.is_unfinished = false;
            *end = Some(
                expiry::known(&self.runners[0], operations).map_or(End::Searched, End::Expired),
            );
        }
        Ok(Some(remaining))
    }
}
