//! Decides which studies of Redis locks a pair needs, and in which order their experiments run.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            locks::{
                LockStudy, Observation,
                detection::{self, Candidates},
                leak,
            },
        },
        model::{
            ids::Role, lock_name::lock_name, statement::parsed::Label, step::Step,
            verdict::LockFault,
        },
        project::operation_pair::OperationPair,
        results::{
            lock_result::{LockResult, LockSummary},
            pair_result::PairResult,
        },
    },
    engine::redis_command::KeyId,
};

/// All locks finish one phase before the next begins, so that a long experiment starves no short one.
#[derive(Clone, Copy, PartialEq, Eq, strum::VariantArray)]
pub(super) enum Phase {
    /// Finds the locks, and makes the experiments that take one run.
    Release,
    /// Watches the remaining refusals, now that the locks are known.
    Leak,
    Expiry,
    /// It may wait for seconds, and breaks connections.
    FailOpen,
}

impl Phase {
    pub(super) fn includes(self, fault: LockFault) -> bool {
        match fault {
            LockFault::LeaseExpired => self == Self::Expiry,
            LockFault::FailOpen => self == Self::FailOpen,
            LockFault::LateRelease | LockFault::NoTtl | LockFault::LockLeak => true,
        }
    }
}

pub(super) struct PlannedStudy<'a> {
    pub study: LockStudy,
    /// Its actors, if they are not those of its pair.
    pub operations: Option<OperationPair<'a>>,
}

/// The statements with which an operation is refused.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct RefusalPath {
    operation: Option<String>,
    labels: BTreeSet<Label>,
}

/// What the studies so far have covered.
#[derive(Default)]
pub(super) struct LockPlanner {
    pub locks: Vec<LockSummary>,
    /// The names of all watched keys.
    watched: BTreeSet<String>,
    refusals: BTreeSet<RefusalPath>,
}

impl LockPlanner {
    /// The studies that a pair gains in this phase.
    pub(super) fn studies<'a>(
        &mut self,
        pair: &PairResult<'a>,
        holder: Role,
        phase: Phase,
    ) -> Vec<PlannedStudy<'a>> {
        let baseline = &pair.baseline;
        let operations = &baseline.operations;
        let has_one_order = operations.has_one_operation() || operations.follows_job;
        if operations.is_retry || has_one_order && holder == Role::B {
            return Vec::new();
        }
        let mut earlier = pair.locks.iter().map(|result| &result.evidence.study);
        let earlier = earlier.find(|study| study.holder == holder && !study.is_leak_only);
        let Candidates { mut shared, private } = detection::candidates(baseline, holder);
        let study = |keys| LockStudy::new(holder, keys);
        let mut studies = Vec::new();
        let mut add = |study, operations| studies.push(PlannedStudy { study, operations });
        match phase {
            Phase::Release if operations.has_one_operation() => {
                add(study(shared.clone()), None);
                if !private.is_empty() {
                    let one_buyer =
                        OperationPair::retry(operations.project, operations.get(Role::A));
                    add(study([shared, private].concat()), Some(one_buyer));
                }
            }
            // Two different operations need a study only for a new key,
            Phase::Release if shared.iter().any(|key| self.is_new(key)) => {
                shared.retain(|key| self.is_new(key) || self.lock(key).is_some());
                add(study(shared), None);
            }
            // or for a lock whose expiry has done no harm yet.
            Phase::Expiry
                if earlier.is_none() && shared.iter().any(|key| self.survives_expiry(key)) =>
            {
                shared.retain(|key| self.lock(key).is_some());
                add(LockStudy { are_known: true, ..study(shared) }, None);
            }
            Phase::Leak => {
                let mut keys = self.locks_of_new_refusals(baseline, holder);
                keys.retain(|key| earlier.is_none_or(|study| !study.keys.contains(key)));
                add(LockStudy { is_leak_only: true, ..study(keys) }, None);
            }
            _ => {}
        }
        studies.retain(|planned| !planned.study.keys.is_empty());
        self.watched.extend(studies.iter().flat_map(|planned| &planned.study.keys).map(lock_name));
        studies
    }

    /// Selects the keys for which a study tests `fail-open`: each lock once, but in each of its
    /// operations if that fault is required.
    pub(super) fn select_denied(&self, LockResult { baseline, evidence }: &mut LockResult<'_>) {
        let operations = &baseline.operations;
        let is_required = operations.project.required.contains(&LockFault::FailOpen);
        let is_due = |key: &KeyId| {
            let mut earlier =
                self.lock(key).into_iter().flat_map(|it| &it.checks[LockFault::FailOpen]);
            earlier.all(|check| {
                let is_untested = matches!(check.result, Ok(Observation::Inapplicable(_)));
                operations.has_one_operation() && (is_required || is_untested)
            })
        };
        let study = &mut evidence.study;
        study.denied = (0..study.keys.len()).filter(|key| is_due(&study.keys[*key])).collect();
    }

    fn is_new(&self, key: &KeyId) -> bool {
        !self.watched.contains(&lock_name(key))
    }

    fn lock(&self, key: &KeyId) -> Option<&LockSummary> {
        self.locks.iter().find(|it| it.is_confirmed && lock_name(&it.key) == lock_name(key))
    }

    fn survives_expiry(&self, key: &KeyId) -> bool {
        self.lock(key).is_some_and(|it| !it.checks[LockFault::LeaseExpired][0].is_fault())
    }

    /// The known locks that the refused operations of a serial run take, once for each path.
    fn locks_of_new_refusals(&mut self, baseline: &Baseline<'_>, first: Role) -> Vec<KeyId> {
        let run = baseline.starting_with(first);
        let mut keys = BTreeSet::new();
        for (role, operation) in baseline.operations.iter() {
            let labels = run.steps_of(role).map(|step| step.statement.label()).collect();
            let path = RefusalPath { operation: operation.name.clone(), labels };
            if leak::is_refused(baseline, run, role) && self.refusals.insert(path) {
                keys.extend(
                    run.steps_of(role).filter(|it| it.has_effect()).flat_map(Step::written_keys),
                );
            }
        }
        keys.into_iter().filter(|key| self.lock(key).is_some()).collect()
    }
}
