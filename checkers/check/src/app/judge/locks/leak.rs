//! The experiment on a lock that a refused operation keeps.
//!
//! ```text
//! A: SET lock NX, UPDATE, DEL lock
//! B:                               SET lock NX, SELECT -> sold out
//! ```

use std::collections::BTreeSet;

use super::{
    Lock, LockStudy, Observation, Obstacle, Precondition, Safeguard, detection, key_trace::KeyTrace,
};
use crate::app::{
    judge::{baseline::Baseline, outcome::Run},
    model::{ids::Role, lock_watch::KeyIndex, verdict::LockFault},
};

/// A recorded refusal that has written something "succeeds" whenever it gets its status again.
pub(crate) fn is_refused(baseline: &Baseline<'_>, run: &Run, role: Role) -> bool {
    let has_error_status = run
        .exchanges_of(role)
        .next_back()
        .is_some_and(|it| it.status >= Some(400) || !it.rpc_errors().is_empty());
    if baseline.operations.get(role).recorded().is_some_and(|request| request.is_refused) {
        has_error_status
    } else {
        !run.outcome.succeeded.contains(&role)
    }
}

pub(super) fn observe(serial: KeyTrace<'_>, key: KeyIndex, baseline: &Baseline<'_>) -> Observation {
    let first = serial.run.plan.order[0];
    let handover = detection::turns(serial.run)[0].len();
    let mut observation = Observation::Inapplicable(Precondition::Refusal);
    for (role, turn) in [(first, 0..handover), (first.other(), handover..serial.steps().end)] {
        let Some(acquire) = turn.clone().rfind(|step| serial.creates(*step, key)) else { continue };
        let is_refused = is_refused(baseline, serial.run, role);
        // A repeat may return early with the status of a success, and so may a job.
        let is_repeat = role != first && baseline.operations.has_one_operation();
        if serial.after(turn.end - 1, key).exists() && (is_refused || is_repeat) {
            let mut proof = serial.proof(acquire, key);
            proof.context.insert(serial.index(turn.end - 1));
            return Observation::Fault(proof);
        }
        if is_refused {
            observation = Observation::Holds(Safeguard::default());
        }
    }
    observation
}

impl LockStudy {
    pub(super) fn assess_leaks(&self, baseline: &Baseline<'_>) -> Result<Vec<Lock>, Obstacle> {
        let plan = baseline.starting_with(self.holder).plan.clone();
        let serial = self.run(&self.trial(plan, BTreeSet::new()))?;
        let lock = |key: KeyIndex| {
            let acquire = serial.steps().find(|step| serial.creates(*step, key))?;
            Some(Lock {
                key: self.keys[key].clone(),
                ttl: serial.ttl(key),
                acquire: Some(serial.index(acquire)),
                is_anonymous: false,
                results: [(LockFault::LockLeak, Ok(observe(serial, key, baseline)))].into(),
            })
        };
        Ok((0..self.keys.len()).filter_map(lock).collect())
    }
}
