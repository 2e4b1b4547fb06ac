//! Explains a fault of a lock, and chooses its fix.

use crate::{
    app::{
        diagnosis::{
            analysis::{self, Diagnosis},
            anomalies::Anomaly,
            explanation::{Advice, Explanation},
        },
        judge::{
            baseline::Baseline,
            comparison::{record::Source, record_diff::DiffKind},
            impact::Impact,
            locks::Proof,
            outcome::Run,
            sql_locks::FailOpen,
        },
        model::{
            statement::sql_facts::Kind,
            step::{Step, StepIndex},
            verdict::LockFault,
        },
    },
    engine::redis_command::KeyId,
};

#[derive(Clone)]
pub(crate) struct LockDiagnosis {
    pub key: KeyId,
    pub fault: LockFault,
    pub fix: LockFix,
    /// Whether the lock had expired at the blamed step.
    pub has_expired: bool,
    /// Whether a pause as long as the TTL has shown it too.
    pub is_real_time: bool,
}

#[derive(Clone, Copy)]
pub(crate) enum LockFix {
    RowLock,
    AdvisoryLock,
    OwnerScript,
    ClaimBeforeCall,
    ReleaseByToken,
    TtlWithAcquire,
    ReleaseAlways,
    StopWithoutLock,
}

pub(crate) fn diagnose(
    key: &KeyId,
    fault: LockFault,
    proof: &Proof,
    run: &Run,
) -> (Diagnosis, LockDiagnosis) {
    let mut differences = Vec::from_iter(proof.harm.iter().flat_map(|it| it.differences.clone()));
    // A count of rows says more than a value, but a count of Redis entries says less.
    differences.sort_by_key(|it| {
        (
            Impact::of(it),
            matches!(it.kind, DiffKind::Changed { .. }) != (it.source == Source::Redis),
        )
    });
    let mut diagnosis = Diagnosis {
        culprits: vec![proof.culprit],
        steps: proof.context.iter().copied().chain([proof.culprit]).collect(),
        differences,
        ..Diagnosis::default()
    };
    let fix = match fault {
        LockFault::LeaseExpired => expiry_fix(&diagnosis, &run.steps[proof.culprit], run),
        LockFault::LateRelease => LockFix::ReleaseByToken,
        LockFault::NoTtl => LockFix::TtlWithAcquire,
        LockFault::LockLeak => LockFix::ReleaseAlways,
        LockFault::FailOpen => LockFix::StopWithoutLock,
    };
    if let Some(read) = read_to_change(fix, proof.culprit, key, run) {
        diagnosis.culprits.insert(0, read);
        diagnosis.steps.insert(read);
    }
    let conditions = &run.lock_watch.conditions;
    let has_expired = conditions.expiring.iter().any(|index| conditions.keys[*index] == *key);
    let is_real_time = proof.is_real_time;
    (diagnosis, LockDiagnosis { key: key.clone(), fault, fix, has_expired, is_real_time })
}

/// The ordinary diagnosis shows the race. Its cause is the refused acquire.
pub(crate) fn diagnose_sql(fault: &FailOpen, run: &Run, baseline: &Baseline<'_>) -> Diagnosis {
    let FailOpen { harm, attempt, work } = fault;
    let Diagnosis { mut steps, differences, .. } = analysis::diagnose(harm, run, baseline, None);
    let refused = &run.steps[*attempt];
    let is_acquire =
        |step: &StepIndex| run.steps[*step].statement.label() == refused.statement.label();
    let grant =
        run.answered().find(|step| is_acquire(step) && run.steps[*step].slot != refused.slot);
    let culprits = Vec::from_iter([attempt].into_iter().chain(work.first()).copied());
    // One attempt stands for all of them.
    let ends_attempt = |step: &StepIndex| {
        run.steps[*step].statement.facts.is_rollback && Some(step) < work.first()
    };
    steps.retain(|step| !is_acquire(step) && !ends_attempt(step));
    steps.extend(culprits.iter().chain(&grant));
    let cause = format!("{} did not get the lock, but went on without it.", refused.slot);
    Diagnosis {
        anomaly: Some(Anomaly::FailOpen),
        explanation: Some(Explanation::new(cause, Advice::CheckLockResult).at(&culprits)),
        conflicting_steps: culprits.clone(),
        culprits,
        steps,
        differences,
        ..Diagnosis::default()
    }
}

/// A lock in the database goes at the read that has led to the stale write.
fn read_to_change(fix: LockFix, write: StepIndex, key: &KeyId, run: &Run) -> Option<StepIndex> {
    let own = || run.answered().filter(|step| run.steps[*step].slot == run.steps[write].slot);
    let is_written =
        |table: &String| own().any(|step| run.steps[step].statement.target.as_ref() == Some(table));
    let reads = own().take_while(|step| *step != write).filter(|step| {
        run.steps[*step].is_read() && run.steps[*step].statement.tables.iter().any(is_written)
    });
    let acquire = own().find(|step| run.steps[*step].statement.keys.contains(&key.1));
    let first_under_lock = reads.min_by_key(|read| Some(*read) < acquire);
    first_under_lock.filter(|_| matches!(fix, LockFix::RowLock | LockFix::AdvisoryLock))
}

fn expiry_fix(Diagnosis { differences, .. }: &Diagnosis, write: &Step, run: &Run) -> LockFix {
    let own = || run.steps.iter().filter(|step| step.slot == write.slot);
    // An ORM may read a new row back.
    let before_write = || own().take_while(|it| it.statement.label() != write.statement.label());
    let is_read = |table: &String| {
        before_write().any(|it| it.is_read() && it.statement.tables.contains(table))
    };
    let checked_writes =
        Vec::from_iter(own().filter(|it| it.statement.target.as_ref().is_some_and(is_read)));
    // No row lock covers a check for a row that is then inserted.
    let has_row =
        !checked_writes.is_empty() && checked_writes.iter().all(|it| !it.statement.is_insert());
    if differences.iter().any(|it| matches!(it.source, Source::Call | Source::Email)) {
        LockFix::ClaimBeforeCall
    } else if write.statement.kind == Kind::Redis
        && differences.iter().all(|it| it.source == Source::Redis)
    {
        LockFix::OwnerScript
    } else if has_row {
        LockFix::RowLock
    } else {
        LockFix::AdvisoryLock
    }
}
