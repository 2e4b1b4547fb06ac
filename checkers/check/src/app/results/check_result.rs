//! The results of all pairs, and their findings by cause.

use std::ptr;

use crate::app::{
    judge::{impact::Tier, success},
    model::{
        coverage::Shard,
        verdict::{Severity, Verdict},
    },
    project::{
        accepted::{AcceptedEntry, Fingerprint},
        operation::Operation,
        operation_pair::OperationPair,
        settings::Project,
    },
    results::{
        cause, finding::Finding, lock_result::LockSummary, pair_result::PairResult,
        recording_summary::RecordingSummary, testbed_facts::TestbedFacts,
    },
};

/// Everything that a report is made from.
pub(crate) struct CheckResult<'a> {
    pub project: &'a Project,
    pub pairs: Vec<PairResult<'a>>,
    /// The pairs that have no verdict, each with the reason.
    pub unchecked: Vec<(OperationPair<'a>, String)>,
    /// The pairs that need no run, because their operations share nothing.
    pub independent: Vec<OperationPair<'a>>,
    pub locks: Vec<LockSummary>,
    pub recording: Option<RecordingSummary>,
    /// Why the search did not come to its end.
    pub aborted: Option<String>,
    /// When the check began, in the format of RFC 3339.
    pub timestamp: String,
    pub testbed: TestbedFacts,
}

impl CheckResult<'_> {
    /// Also makes the faults findings of their pairs.
    pub(crate) fn summarize_locks(&mut self) {
        for (number, pair) in self.pairs.iter().enumerate() {
            pair.locks.iter().for_each(|result| result.summarize(number, &mut self.locks));
        }
        let project = self.project;
        let counted = self.locks.iter().flat_map(|lock| {
            lock.checks.iter().filter(move |(fault, _)| lock.is_finding(*fault, project))
        });
        for (_, checks) in counted {
            let faults = || checks.iter().filter(|check| check.is_fault());
            for check in faults() {
                let Some(mut finding) = check.finding.clone() else { continue };
                // An operation's fault is the same in every pair, so one entry accepts them all.
                let same = faults().filter(|other| other.operation == check.operation);
                let pairs = same.flat_map(|it| &it.finding).map(|it| &it.fingerprint.operations);
                finding.fingerprint.other_operations.extend(pairs.cloned());
                self.pairs[check.pair].findings.push(finding);
                self.pairs[check.pair].update_severities();
            }
        }
    }

    /// Whether an entry is that of a lock fault which is still there, or was not checked.
    fn may_have_lock_fault(&self, entry: &AcceptedEntry) -> bool {
        self.locks.iter().any(|lock| {
            lock.checks.iter().any(|(fault, checks)| {
                let own = Fingerprint::of_lock(
                    entry.fingerprint.operations.clone(),
                    fault,
                    &lock.key,
                    &self.project.secrets,
                );
                entry.matches(&own, &self.project.secrets)
                    && checks.iter().any(|check| check.is_fault() || check.result.is_err())
            })
        })
    }

    /// Why an operation was not put to the test, if it did its work in no serial run of any pair.
    pub(crate) fn idleness(&self, operation: &Operation) -> Option<String> {
        let mut last_response = None;
        for baseline in self.pairs.iter().map(|pair| &pair.baseline) {
            for (role, _) in baseline.operations.iter().filter(|(_, own)| ptr::eq(*own, operation))
            {
                if baseline.serial.iter().any(|run| {
                    success::has_worked(run, role, operation, &baseline.observer.ignored)
                }) {
                    return None;
                }
                last_response =
                    last_response.or(baseline.alone(role).exchanges_of(role).next_back());
            }
        }
        let name =
            operation.name.as_ref().map_or("the operation".to_owned(), |name| format!("`{name}`"));
        let response = self
            .project
            .secrets
            .mask_output(&last_response.filter(|_| self.project.replay.is_none())?.describe());
        let (problem, advice) = match operation.success {
            Some(_) => (
                "never got the response that `success` describes",
                "Check that key, and the request",
            ),
            None => (
                "changed nothing in any serial run",
                "Check its login, its CSRF token and its fields, and pass --worker if it only enqueues a job. If it is meant to change nothing, set its key `success` in locklab.toml",
            ),
        };
        Some(format!("{name} {problem}, so a race in it would not show. {advice}.\n{response}"))
    }

    /// Each finding with its place, the worst first.
    pub(crate) fn findings(&self) -> Vec<(Place, &Finding)> {
        let all = self.pairs.iter().enumerate().flat_map(|(pair, result)| {
            result
                .findings
                .iter()
                .enumerate()
                .map(move |(index, finding)| (Place { pair, index }, finding))
        });
        let mut all: Vec<_> = all.collect();
        all.sort_by_key(|(_, finding)| finding.rank());
        all
    }

    /// The findings that are not accepted, grouped by cause. The first of a group stands for it.
    pub(crate) fn causes(&self) -> Vec<Vec<(Place, &Finding)>> {
        let mut causes: Vec<Vec<(Place, &Finding)>> = Vec::new();
        for (place, finding) in self
            .findings()
            .into_iter()
            .filter(|(_, finding)| finding.severity != Severity::Accepted)
        {
            let is_same = |(other_place, other): &(Place, &Finding)| {
                let is_same_run = other_place.pair == place.pair
                    && other.schedule_number == finding.schedule_number;
                let names_its_error = other.harm.verdict == Verdict::Leftover
                    && Tier::of(&finding.harm) == Tier::Error;
                other.severity == finding.severity
                    && (is_same_run && names_its_error || cause::is_shared(other, finding))
            };
            // A finding may connect several groups.
            let is_joined = |cause: &[(Place, &Finding)]| {
                cause.iter().any(is_same) && !cause::needs_other_fix(cause[0].1, finding)
            };
            let first = causes.iter().position(|cause| is_joined(cause)).unwrap_or(causes.len());
            let joined = causes.extract_if(first.., |cause| is_joined(cause)).flatten();
            let cause = joined.chain([(place, finding)]).collect();
            causes.insert(first, cause);
        }
        causes
    }

    /// The accepted entries that a complete search has not found.
    pub(crate) fn outdated_entries(&self) -> Vec<&AcceptedEntry> {
        let project = self.project;
        let findings = self.findings();
        // Only then does an entry without a pair name an operation that has been removed.
        let has_all_named_operations = !project.is_filtered
            && self.aborted.is_none()
            && project.operations().iter().all(|operation| operation.name.is_some());
        let is_outdated = |entry: &&AcceptedEntry| {
            let is_own = |operations: &OperationPair<'_>| {
                operations.routes() == entry.fingerprint.operations
                    || operations.former_routes().as_ref() == Some(&entry.fingerprint.operations)
            };
            let mut own =
                self.pairs.iter().filter(|pair| is_own(&pair.baseline.operations)).peekable();
            let is_in_scope = own.peek().is_some()
                || has_all_named_operations && entry.fingerprint.has_named_operations();
            is_in_scope
                && !self.may_have_lock_fault(entry)
                && own.all(PairResult::is_exhausted)
                && !self.unchecked.iter().any(|(operations, _)| is_own(operations))
                && !findings
                    .iter()
                    .any(|(_, finding)| entry.matches_run(&finding.fingerprint, &project.secrets))
        };
        project
            .accepted
            .findings
            .iter()
            .filter(|_| project.shard == Shard::WHOLE)
            .filter(is_outdated)
            .collect()
    }
}

/// Where a finding is: the index of its pair, and its index there.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Place {
    pub pair: usize,
    pub index: usize,
}
