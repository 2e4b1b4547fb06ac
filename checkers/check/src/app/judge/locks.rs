//! Finds the Redis locks of one operation, and judges them.
//!
//! A *lock* is a key that the *holder* creates and removes, and without which its *rival* gets
//! further. [`LockStudy::assess`] only reads the runs so far, and names the next one that it needs.
//! A check that ends early, and one of saved runs, are thereby judged as a complete one is.

pub(crate) mod detection;
mod expiry;
mod fail_open;
mod key_trace;
pub(crate) mod leak;
mod release;
pub(crate) mod stale_holder;
pub(super) mod stampede;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use clap::ValueEnum;
use serde::{Deserialize, Serialize};

use self::key_trace::KeyTrace;
use crate::{
    app::{
        judge::{
            baseline::Baseline,
            harm::Harm,
            outcome::{Run, UnhandledError},
        },
        model::{
            ids::Role,
            lock_watch::{AcquireFailure, KeyIndex, LockConditions},
            plan::{Pause, Plan},
            step::{Step, StepIndex},
            verdict::LockFault,
        },
    },
    engine::redis_command::KeyId,
};

/// The experiments on the locks of one operation of a pair.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct LockStudy {
    pub holder: Role,
    /// The keys that may be locks.
    pub keys: Vec<KeyId>,
    /// Whether an earlier study has shown that they are locks, and has tested their release.
    pub are_known: bool,
    /// Whether it only watches a serial run, in which a refused operation takes known locks.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_leak_only: bool,
    /// The keys for which it tests `fail-open`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub denied: BTreeSet<KeyIndex>,
    /// The first one is the serial run.
    pub runs: Vec<TrialRun>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Trial {
    pub plan: Plan,
    pub conditions: LockConditions,
    pub is_replay: bool,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct TrialRun {
    pub trial: Trial,
    /// The error says why it did not end.
    pub run: Result<Run, String>,
    /// Whether the serial runs that could explain its data have been made.
    pub has_references: bool,
}

/// Why an experiment has no result.
#[derive(Clone)]
pub(crate) enum Obstacle {
    MissingRun(Trial),
    /// Serial runs may yet explain the run with this number.
    MissingReferences(usize, Box<Run>),
    FailedRun(String),
    PauseMissed,
    /// The operation no longer ends as it did during the search.
    Unrepeatable,
    /// The replay of a schedule did no harm.
    Unrepeated,
    /// The harm also occurs in the control run.
    PlainRace,
    /// The lock has no TTL, but may expire by a time in its value.
    Timestamp,
    /// The rival was still trying to get the lock when its time was up.
    StillWaiting(AcquireFailure),
    /// `fail-open` needs two runs of one operation, which take the lock and write themselves.
    UnequalRivals,
}

impl Obstacle {
    /// Whether a further run would remove it.
    pub(crate) fn needs_run(&self) -> bool {
        matches!(self, Self::MissingRun(_) | Self::MissingReferences(..))
    }
}

/// What an experiment has shown.
#[derive(Clone)]
pub(crate) enum Observation {
    Fault(Proof),
    /// No stale holder did its work, but the data is not that of a serial run.
    Leftover(Proof),
    Holds(Safeguard),
    Inapplicable(Precondition),
}

/// What an experiment needs, and the runs lack.
#[derive(Clone, Copy)]
pub(crate) enum Precondition {
    Ttl,
    ProtectedWrite,
    Refusal,
    /// An attempt of the rival to get the lock, which another lock may prevent.
    Contention,
}

/// What is known of why a lock has no fault.
#[derive(Clone, Default)]
pub(crate) struct Safeguard {
    pub rejects_stale_write: bool,
    /// Whether the rival does its work without the lock.
    pub works_unlocked: bool,
    /// Whether only the time of a real pause stops the stale holder.
    pub needs_timeout: bool,
    /// How a stale holder ended, if that was not handled.
    pub error: Option<UnhandledError>,
}

#[derive(Clone)]
pub(crate) struct Proof {
    /// An index into [`LockStudy::runs`].
    pub run: usize,
    pub culprit: StepIndex,
    /// The other steps that show it.
    pub context: BTreeSet<StepIndex>,
    /// What an expiry has done to the data.
    pub harm: Option<Harm>,
    /// Whether a pause as long as the TTL has shown it too.
    pub is_real_time: bool,
}

pub(crate) struct Lock {
    pub key: KeyId,
    pub ttl: Option<Duration>,
    /// Its step in the serial run. `None` while the key is not known to be a lock.
    pub acquire: Option<StepIndex>,
    /// Whether its acquire is the same in every serial run, so that it stores no owner.
    pub is_anonymous: bool,
    /// Those of the faults that its study tests.
    pub results: BTreeMap<LockFault, Result<Observation, Obstacle>>,
}

/// One pass over the runs of a study.
struct Assessment<'a> {
    study: &'a LockStudy,
    baseline: &'a Baseline<'a>,
    /// The run in which the holder comes first.
    serial: KeyTrace<'a>,
    /// How many of its steps are those of the holder and its jobs.
    holder_steps: usize,
    locks: BTreeSet<KeyIndex>,
}

impl LockStudy {
    pub(crate) fn new(holder: Role, keys: Vec<KeyId>) -> Self {
        Self {
            holder,
            keys,
            are_known: false,
            is_leak_only: false,
            denied: BTreeSet::new(),
            runs: Vec::new(),
        }
    }

    /// Keys that differ only in their ids count as one lock.
    pub(crate) fn assess(&self, baseline: &Baseline<'_>) -> Vec<Lock> {
        let locks =
            if self.is_leak_only { self.assess_leaks(baseline) } else { self.assess_all(baseline) };
        locks.unwrap_or_else(|obstacle| {
            let unknown = |key: KeyIndex| Lock {
                key: self.keys[key].clone(),
                ttl: None,
                acquire: None,
                is_anonymous: false,
                results: self.faults(key).map(|fault| (fault, Err(obstacle.clone()))).collect(),
            };
            (0..self.keys.len()).map(unknown).collect()
        })
    }

    fn assess_all(&self, baseline: &Baseline<'_>) -> Result<Vec<Lock>, Obstacle> {
        let assessment = Assessment::detect(self, baseline)?;
        let lock = |(key, acquire): (KeyIndex, usize)| {
            let result = |fault| match fault {
                LockFault::LeaseExpired => assessment.expiry(key, acquire),
                LockFault::LateRelease => assessment.late_release(key, acquire),
                LockFault::NoTtl => assessment.missing_ttl(key, acquire),
                LockFault::LockLeak => Ok(leak::observe(assessment.serial, key, baseline)),
                LockFault::FailOpen => assessment.fail_open(key, acquire),
            };
            Lock {
                key: self.keys[key].clone(),
                ttl: assessment.serial.ttl(key),
                acquire: Some(assessment.serial.index(acquire)),
                is_anonymous: is_constant(assessment.serial.step(acquire), baseline),
                results: self.faults(key).map(|fault| (fault, result(fault))).collect(),
            }
        };
        let keys = assessment.transient_keys().into_iter();
        Ok(keys.filter(|(key, _)| assessment.locks.contains(key)).map(lock).collect())
    }

    fn faults(&self, key: KeyIndex) -> impl Iterator<Item = LockFault> {
        LockFault::value_variants().iter().copied().filter(move |fault| match fault {
            LockFault::LockLeak => true,
            _ if self.is_leak_only => false,
            LockFault::LeaseExpired => true,
            LockFault::LateRelease | LockFault::NoTtl => !self.are_known,
            LockFault::FailOpen => self.denied.contains(&key),
        })
    }

    fn trial(&self, plan: Plan, expiring: BTreeSet<KeyIndex>) -> Trial {
        let conditions =
            LockConditions { keys: self.keys.clone(), expiring, ..LockConditions::default() };
        Trial { plan, conditions, is_replay: false }
    }

    /// A run that has reached its first pause, if it has one.
    fn run(&self, trial: &Trial) -> Result<KeyTrace<'_>, Obstacle> {
        let number = self.runs.iter().position(|it| it.trial == *trial);
        let number = number.ok_or_else(|| Obstacle::MissingRun(trial.clone()))?;
        match &self.runs[number].run {
            Ok(run) if run.reached == 0 && !run.is_complete() => Err(Obstacle::PauseMissed),
            Ok(run) => Ok(KeyTrace { number, run }),
            Err(reason) => Err(Obstacle::FailedRun(reason.clone())),
        }
    }
}

/// Whether every step of the serial runs that is like this one has its arguments.
fn is_constant(Step { statement, .. }: &Step, baseline: &Baseline<'_>) -> bool {
    let steps = baseline.serial.iter().flat_map(|run| &run.steps);
    let mut alike = steps.map(|step| &step.statement).filter(|it| it.label() == statement.label());
    alike.all(|other| other.clauses.values == statement.clauses.values)
}

impl Assessment<'_> {
    /// Pauses the holder before this step of the serial run, and perhaps the rival too.
    fn trial(&self, step: usize, rival: Option<Pause>, expiring: BTreeSet<KeyIndex>) -> Trial {
        let mut plan = self.serial.run.plan.with(self.serial.pause(step));
        plan.pauses.extend(rival);
        self.study.trial(plan, expiring)
    }

    /// The locks that a long pause before this step of the serial run would expire.
    fn leases(&self, step: usize) -> BTreeSet<KeyIndex> {
        self.locks.iter().copied().filter(|key| self.serial.before(step, *key).has_ttl()).collect()
    }
}
