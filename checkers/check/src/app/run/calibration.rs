//! The timing and behaviour of a pair of operations, as measured in its first runs. Each pair has
//! its own calibration, so that one slow operation does not slow down the other pairs.

use std::collections::BTreeSet;

use crate::{
    app::{model::key_forms::KeyForms, run::work_after_response::Background, waits::Timing},
    engine::redis_command::KeyId,
};

#[derive(Clone, Default)]
pub(crate) struct Calibration {
    pub timing: Timing,
    pub background: Background,
    /// Why the applications are restarted for each run.
    pub restart_reason: Option<String>,
    /// Whether a recorded request continues after its response, so that a run must measure how
    /// long.
    pub must_watch: bool,
    /// Whether commands send their requests through Locklab, which then sees the responses.
    pub is_relayed: bool,
    /// The Redis keys that earlier runs have set. They are compared even if a run does not write
    /// them.
    pub keys: BTreeSet<KeyId>,
    pub key_forms: KeyForms,
}

impl Calibration {
    /// The measurements that describe the whole application, as a start for its next operation.
    pub(crate) fn application_wide(&self) -> Self {
        let Timing { occurrences, job_gap, .. } = self.timing.clone();
        Self { timing: Timing { occurrences, job_gap, ..Timing::default() }, ..Self::default() }
    }

    /// Combines the calibrations of two operations into that of their pair. The longer wait wins.
    pub(crate) fn merge(mut self, other: &Self) -> Self {
        let Timing { occurrences, longest_sleep, linger, job_gap, job_pace } = &mut self.timing;
        for (label, count) in &other.timing.occurrences {
            let known = occurrences.entry(*label).or_default();
            *known = (*known).max(*count);
        }
        *longest_sleep = other.timing.longest_sleep.max(*longest_sleep);
        *linger = other.timing.linger.max(*linger);
        *job_gap = other.timing.job_gap.max(*job_gap);
        *job_pace = other.timing.job_pace.max(*job_pace);
        self.background.extend(&other.background);
        self.restart_reason = self.restart_reason.or_else(|| other.restart_reason.clone());
        self.is_relayed &= other.is_relayed;
        self.keys.extend(other.keys.iter().cloned());
        self.key_forms.extend(&other.key_forms);
        self
    }
}
