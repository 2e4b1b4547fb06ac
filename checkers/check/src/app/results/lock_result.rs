//! What the studies of all pairs have shown about each Redis lock.

use std::{collections::BTreeMap, time::Duration};

use enum_map::EnumMap;
use serde::{Deserialize, Serialize};

use crate::{
    app::{
        diagnosis::{lock_faults, source_files::SourceLine, source_lines::SourceLines},
        judge::{
            baseline::Baseline,
            harm::Harm,
            locks::{LockStudy, Observation, Obstacle, Proof},
        },
        model::{
            lock_name::lock_name,
            step::Step,
            verdict::{LockFault, Severity},
        },
        project::{accepted::Fingerprint, settings::Project},
        results::finding::{Finding, FollowUp},
    },
    engine::redis_command::KeyId,
};

pub(crate) struct LockResult<'a> {
    /// A copy, so that further serial runs cannot change the gaps of the pair.
    pub baseline: Baseline<'a>,
    pub evidence: LockEvidence,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct LockEvidence {
    pub study: LockStudy,
    /// By the number of the run.
    pub sources: BTreeMap<usize, SourceLines>,
    /// Why runs are missing, unless the time was up or the check was interrupted.
    pub failure: Option<String>,
}

/// One lock, in every operation that takes it.
pub(crate) struct LockSummary {
    pub key: KeyId,
    pub ttl: Option<Duration>,
    /// Whether runs have shown that the key is a lock.
    pub is_confirmed: bool,
    /// Whether its acquire stores no owner.
    pub is_anonymous: bool,
    /// The line of its acquire.
    pub source: Vec<SourceLine>,
    /// Those of each study, the worst first.
    pub checks: EnumMap<LockFault, Vec<LockCheck>>,
}

/// The result of one experiment in one study.
pub(crate) struct LockCheck {
    /// The index of its pair, and the name of the blamed operation, or else of the holder.
    pub pair: usize,
    pub operation: Option<String>,
    pub result: Result<Observation, Obstacle>,
    /// Shows a fault or a leftover.
    pub finding: Option<Finding>,
}

impl LockSummary {
    /// Whether this fault is a finding, if a run has shown it. Every lease expires under a long
    /// enough pause, and most teams rely on one knowingly.
    pub(crate) fn is_finding(&self, fault: LockFault, project: &Project) -> bool {
        project.required.contains(&fault)
            || match fault {
                LockFault::LeaseExpired => false,
                LockFault::LateRelease | LockFault::LockLeak => !self.may_be_cooldown(),
                LockFault::NoTtl | LockFault::FailOpen => true,
            }
    }

    /// Whether the key may only delay the next attempt after a refusal: it has no owner, it stays
    /// after a refusal, and the data is right without it. Case: `lock-penalty_after_refusal`.
    fn may_be_cooldown(&self) -> bool {
        let worst = |fault: LockFault| self.checks[fault].first().map(|check| &check.result);
        self.is_anonymous
            && matches!(worst(LockFault::LockLeak), Some(Ok(Observation::Fault(_))))
            && matches!(worst(LockFault::LeaseExpired), Some(Ok(Observation::Holds(_))))
    }
}

impl LockCheck {
    pub(crate) fn is_fault(&self) -> bool {
        matches!(self.result, Ok(Observation::Fault(_)))
    }

    fn rank(&self) -> u8 {
        match &self.result {
            Ok(Observation::Fault(_)) => 0,
            Err(_) => 1,
            Ok(Observation::Leftover(_)) => 2,
            Ok(Observation::Holds(_)) => 3,
            Ok(Observation::Inapplicable(_)) => 4,
        }
    }
}

impl LockResult<'_> {
    /// Adds its locks to those of the earlier studies.
    pub(crate) fn summarize(&self, pair: usize, summaries: &mut Vec<LockSummary>) {
        let LockEvidence { study, sources, failure } = &self.evidence;
        for lock in study.assess(&self.baseline) {
            let known = summaries.iter().position(|it| lock_name(&it.key) == lock_name(&lock.key));
            let index = match known {
                Some(index) => index,
                None if lock.acquire.is_none()
                    && !study.is_leak_only
                    && !self.may_delete(&lock.key) =>
                {
                    continue;
                }
                None => {
                    summaries.push(LockSummary {
                        key: lock.key.clone(),
                        ttl: None,
                        is_confirmed: false,
                        is_anonymous: false,
                        source: Vec::new(),
                        checks: EnumMap::default(),
                    });
                    summaries.len() - 1
                }
            };
            let summary = &mut summaries[index];
            if let Some(acquire) = lock.acquire.filter(|_| !summary.is_confirmed) {
                summary.is_confirmed = true;
                summary.is_anonymous = lock.is_anonymous;
                summary.ttl = lock.ttl;
                let serial = study.runs[0].run.as_ref().ok().zip(sources.get(&0));
                summary.source.extend(serial.iter().flat_map(|(run, it)| it.of(run, acquire)));
            }
            for (fault, mut result) in lock.results {
                if let Some(reason) = failure
                    && result.as_ref().is_err_and(Obstacle::needs_run)
                {
                    result = Err(Obstacle::FailedRun(reason.clone()));
                }
                let mut finding = match &result {
                    Ok(Observation::Fault(proof) | Observation::Leftover(proof)) => {
                        self.finding(&lock.key, fault, proof)
                    }
                    _ => None,
                };
                let culprit = finding.as_ref().map(|it| &it.run.steps[it.diagnosis.culprits[0]]);
                let role = culprit
                    .filter(|step| step.slot.is_operation())
                    .map_or(study.holder, Step::role);
                let blamed = self.baseline.operations.get(role);
                if let Some((finding, route)) = finding.as_mut().zip(blamed.route()) {
                    finding.fingerprint.other_operations.push([route.to_owned()].into());
                }
                let operation = blamed.name.clone();
                summary.checks[fault].push(LockCheck { pair, operation, result, finding });
                summary.checks[fault].sort_by_key(LockCheck::rank);
            }
        }
    }

    fn may_delete(&self, (_, key): &KeyId) -> bool {
        let steps = &self.baseline.starting_with(self.evidence.study.holder).steps;
        steps.iter().any(|it| it.statement.keys.contains(key) && it.statement.may_delete_key())
    }

    fn finding(&self, key: &KeyId, fault: LockFault, proof: &Proof) -> Option<Finding> {
        let run = self.evidence.study.runs[proof.run].run.clone().ok()?;
        let (diagnosis, lock) = lock_faults::diagnose(key, fault, proof, &run);
        let harm = proof.harm.clone().unwrap_or_else(|| Harm {
            verdict: fault.into(),
            differences: Vec::new(),
            nearest: run.plan.prefix(0),
            serial_successes: run.outcome.succeeded.clone(),
            ambiguity: None,
        });
        let sources = self.evidence.sources.get(&proof.run).cloned().unwrap_or_default();
        let operations = &self.baseline.operations;
        Some(Finding {
            harm: Harm { verdict: fault.into(), ..harm },
            severity: Severity::Failure,
            run,
            schedule_number: 0,
            diagnosis,
            fingerprint: Fingerprint::of_lock(
                operations.routes(),
                fault,
                key,
                &operations.project.secrets,
            ),
            victim: None,
            follow_up: FollowUp { sources, ..FollowUp::default() },
            lock: Some(lock),
        })
    }
}
