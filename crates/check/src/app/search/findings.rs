//! What a check has found and covered, derived from its runs. Nothing here uses a server.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem, ptr,
};

use serde::{Deserialize, Serialize};

use crate::app::{
    diagnosis::{
        anomaly::{self, Diagnosis},
        explanation::FixResult,
        fingerprint,
        source_files::SourceLine,
        source_lines::SourceLines,
    },
    judge::{
        baseline::{Baseline, Confirmation, Known},
        blind_spot,
        evidence::{Entry, Examination},
        excuse::Excuse,
        gap::{self, Gap, Gaps},
        gravity::{Gravity, Tier},
        success,
        verdict::{Severity, Verdict},
        verdict_rules::Harm,
    },
    project::{
        accepted::{AcceptedEntry, Fingerprint},
        operation::Operation,
        settings::Project,
    },
    recording::summary::RecordingSummary,
    run::{calibration::Calibration, cast::Cast, history::Run, ids::Role},
    search::explorer::{Coverage, Shard},
    statement::{parsed::Label, reply::Conflict, sql_facts::Interior},
    testbed::database::login::Login,
};

/// The search of a pair ends with this many distinct findings, or accepted ones.
const FINDINGS_MAX: usize = 5;
const ACCEPTED_MAX: usize = 50;

/// Why a pair has no verdict, if the time was up.
pub(crate) const OUT_OF_TIME: &str =
    "--time was up before its first schedule. Raise --time, or select fewer operations with --only";

/// Everything that a report is made from.
pub(crate) struct CheckResult<'a> {
    pub project: &'a Project,
    pub pairs: Vec<PairResult<'a>>,
    /// The pairs that have no verdict, each with the reason.
    pub unchecked: Vec<(Cast<'a>, String)>,
    /// The pairs that need no run, because their operations share nothing.
    pub independent: Vec<Cast<'a>>,
    pub recording: Option<RecordingSummary>,
    /// Why the search did not come to its end.
    pub aborted: Option<String>,
    /// When the check began, in the format of RFC 3339.
    pub timestamp: String,
    pub testbed: TestbedFacts,
}

impl CheckResult<'_> {
    /// Why an operation was not put to the test, if it did its work in no serial run of any pair.
    pub(crate) fn idleness(&self, operation: &Operation) -> Option<String> {
        let mut last_response = None;
        for baseline in self.pairs.iter().map(|pair| &pair.baseline) {
            for (role, _) in baseline.cast.operations().filter(|(_, own)| ptr::eq(*own, operation))
            {
                if baseline
                    .serial
                    .iter()
                    .any(|run| success::has_worked(run, role, operation, &baseline.ignored))
                {
                    return None;
                }
                last_response =
                    last_response.or(baseline.alone(role).exchanges_of(role).next_back());
            }
        }
        let name =
            operation.name.as_ref().map_or("the operation".to_owned(), |name| format!("`{name}`"));
        let response = self
            .testbed
            .login
            .mask(&last_response.filter(|_| self.project.replay.is_none())?.describe());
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
                    && (is_same_run && names_its_error || other.has_cause_of(finding))
            };
            match causes.iter_mut().find(|cause| cause.iter().any(is_same)) {
                Some(cause) => cause.push((place, finding)),
                None => causes.push(vec![(place, finding)]),
            }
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
            let is_own = |cast: &Cast<'_>| cast.routes() == entry.fingerprint.operations;
            let mut own = self.pairs.iter().filter(|pair| is_own(&pair.baseline.cast)).peekable();
            let is_in_scope = own.peek().is_some()
                || has_all_named_operations && entry.fingerprint.has_named_operations();
            is_in_scope
                && own.all(PairResult::is_exhausted)
                && !self.unchecked.iter().any(|(cast, _)| is_own(cast))
                && !findings
                    .iter()
                    .any(|(_, finding)| entry.fingerprint.covers(&finding.fingerprint))
        };
        project
            .accepted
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

/// What a report says about the servers and the application's processes.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct TestbedFacts {
    /// Of the database, and of Redis if it is installed.
    pub versions: Vec<String>,
    pub restart_reason: Option<String>,
    pub copy_reason: Option<String>,
    pub is_seed_reused: bool,
    /// How many statements the idle application repeats.
    pub background_statements: usize,
    /// The tables of those statements.
    #[serde(default)]
    pub background_tables: BTreeSet<String>,
    /// The tables that the idle workers write.
    pub heartbeats: BTreeSet<String>,
    pub is_isolated: bool,
    /// The connections that isolation has refused, and how to allow them.
    pub refusals: Option<String>,
    #[serde(skip)]
    pub login: Login,
}

pub(crate) struct Finding {
    pub harm: Harm,
    pub severity: Severity,
    pub run: Run,
    /// How many schedules had run when it was found.
    pub schedule_number: usize,
    pub diagnosis: Diagnosis,
    pub fingerprint: Fingerprint,
    pub follow_up: FollowUp,
}

impl Finding {
    /// Lower values come first in a report.
    fn rank(&self) -> (Severity, Tier, Gravity, Verdict) {
        let gravity = Gravity::of_harm(&self.harm, &self.run.outcome.succeeded);
        (self.severity, Tier::of(&self.harm), gravity, self.harm.verdict)
    }

    /// Whether the same statements conflict in both. Equal statements on other lines are two causes.
    fn has_cause_of(&self, other: &Self) -> bool {
        let [own, rival] = [self, other].map(|finding| {
            let steps = finding.diagnosis.conflicting_steps().into_iter();
            let line = |step| finding.follow_up.sources.of(&finding.run, step).into_iter().next();
            steps
                .map(|step| (finding.run.steps[step].statement.label(), line(step)))
                .collect::<Vec<_>>()
        });
        let labels = |steps: &[(Label, Option<SourceLine>)]| {
            steps.iter().map(|(label, _)| *label).collect::<BTreeSet<_>>()
        };
        let is_elsewhere = |(label, line): &(Label, Option<SourceLine>)| {
            let mut lines =
                rival.iter().filter(|(other, line)| other == label && line.is_some()).peekable();
            line.is_some() && lines.peek().is_some() && lines.all(|(_, other)| other != line)
        };
        let is_explained =
            self.diagnosis.explanation.is_some() && other.diagnosis.explanation.is_some();
        // Without source lines, a common helper's statements say little about the cause.
        let has_lines = own.iter().chain(&rival).any(|(_, line)| line.is_some());
        let is_one_pair = self.fingerprint.operations == other.fingerprint.operations;
        let [own_harm, rival_harm] = [self, other].map(|finding| {
            BTreeSet::from_iter(finding.harm.differences.iter().map(|difference| &difference.name))
        });
        is_explained
            && (has_lines || is_one_pair || own_harm == rival_harm)
            && self.harm.verdict == other.harm.verdict
            && labels(&own) == labels(&rival)
            && !own.iter().any(is_elsewhere)
    }
}

/// An accepted finding includes only what its entry would, so that it hides no other race in the
/// same columns.
impl Known for Vec<Finding> {
    fn includes(&self, harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> bool {
        let (accepted, others): (Vec<&Finding>, Vec<&Finding>) =
            self.iter().partition(|finding| finding.severity == Severity::Accepted);
        if harm.is_covered_by(others.into_iter().map(|finding| &finding.harm)) {
            return true;
        }
        !accepted.is_empty() && {
            let fingerprint =
                fingerprint::of(harm, run, &anomaly::diagnose(harm, run, baseline), &baseline.cast);
            accepted.iter().any(|finding| finding.fingerprint.covers(&fingerprint))
        }
    }
}

/// What further runs have shown about a finding.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct FollowUp {
    /// The statement after the latest pause that does the same harm.
    pub window_end: Option<String>,
    pub sources: SourceLines,
    pub fix: FixResult,
}

/// Why a pair was not searched.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::Display)]
pub(crate) enum Skip {
    #[strum(to_string = "both are refused on the seed data")]
    Refused,
    #[strum(to_string = "neither changes anything")]
    ReadOnly,
    #[strum(to_string = "--time was up")]
    OutOfTime,
}

/// How far the search of a pair has come.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Progress {
    pub coverage: Coverage,
    /// How many faults were injected, were not tried, and were tried without reaching their step.
    pub faults: usize,
    pub faults_left_out: usize,
    pub faults_missed: usize,
    /// Whether the schedule of `--replay` applied, so that no other ran.
    pub is_replay: bool,
    pub is_out_of_time: bool,
    /// Whether a schedule has run, but was not judged yet.
    pub has_suspect: bool,
    /// True until the search has come to its end.
    pub is_unfinished: bool,
}

pub(crate) struct PairResult<'a> {
    pub baseline: Baseline<'a>,
    pub calibration: Calibration,
    /// The schedule whose confirmation goes on in the next turn.
    pub suspect: Option<Run>,
    /// In the order in which they were found.
    pub findings: Vec<Finding>,
    pub progress: Progress,
    /// In how many schedules an actor waited for something that no server reports.
    pub stalled: usize,
    /// A harm that did not happen again, with its run.
    pub unrepeated: Option<(Harm, Run)>,
    /// The errors that failed an operation and left the rows correct.
    pub conflicts: BTreeSet<Conflict>,
    /// How many schedules passed with each excuse.
    pub excuses: BTreeMap<Excuse, usize>,
    /// The gaps that single runs have shown.
    gaps: Gaps,
    /// Whether a round trip that cannot be paused also commits, so that nothing of it was tested.
    pub has_closed_procedure: bool,
    pub skip: Option<Skip>,
}

impl<'a> PairResult<'a> {
    pub(crate) fn new(baseline: Baseline<'a>) -> Self {
        let [forward, backward] = Role::OPERATIONS.map(|first| baseline.starting_with(first));
        let is_observable = baseline.has_effects() || !baseline.cast.project.invariants.is_empty();
        let skip = match [forward, backward].map(|run| run.outcome.succeeded.len()) {
            [0, 0] => Some(Skip::Refused),
            [2, _] if !is_observable => Some(Skip::ReadOnly),
            _ => None,
        };
        let mut gaps = Gaps::new();
        baseline.serial.iter().for_each(|run| gap::add_of_run(&mut gaps, run));
        Self {
            has_closed_procedure: skip.is_none()
                && baseline.serial.iter().any(has_closed_procedure),
            gaps,
            excuses: BTreeMap::new(),
            baseline,
            calibration: Calibration::default(),
            suspect: None,
            findings: Vec::new(),
            progress: Progress::default(),
            stalled: 0,
            unrepeated: None,
            conflicts: BTreeSet::new(),
            skip,
        }
    }

    /// Judges a schedule.
    pub(crate) fn add_schedule(&mut self, examination: &Examination) {
        let Examination { run, number, count, .. } = examination;
        self.stalled += if run.has_stalled() { *count } else { 0 };
        self.has_closed_procedure |= has_closed_procedure(run);
        gap::add_of_run(&mut self.gaps, run);
        let confirmation = self.baseline.confirm(examination, &self.findings);
        let excuse = match confirmation {
            Confirmation::Cleared(excuse) => {
                blind_spot::add_of_pass(&mut self.gaps, &self.baseline, run, excuse);
                excuse
            }
            _ => None,
        };
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.add_schedule(
                examination,
                &format!("{:?}", (mem::discriminant(&confirmation), excuse, &self.gaps)),
            );
        }
        match confirmation {
            Confirmation::Known => {}
            Confirmation::Cleared(_) => {
                self.conflicts.extend(run.conflicts());
                excuse
                    .into_iter()
                    .for_each(|excuse| *self.excuses.entry(excuse).or_default() += count);
            }
            Confirmation::Unrepeated(harm) => {
                let Finding { harm, severity, .. } =
                    self.finding(harm, run.clone(), *number, false);
                if severity == Severity::Failure {
                    self.unrepeated.get_or_insert_with(|| (harm, run.clone()));
                } else {
                    gap::add(&mut self.gaps, Gap::UnrepeatedWarning, [harm.verdict.to_string()]);
                }
            }
            Confirmation::Confirmed(harms) => {
                harms.into_iter().for_each(|harm| self.add_finding(harm, run.clone(), *number));
            }
        }
    }

    /// Adds a finding if the two serial orders leave different values.
    pub(crate) fn compare_orders(&mut self) {
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.entries.push(Entry::Orders);
        }
        if let Some(harm) = self.baseline.judge.order_dependence() {
            self.add_finding(harm, self.baseline.starting_with(Role::B).clone(), self.schedules());
        }
    }

    fn add_finding(&mut self, harm: Harm, run: Run, schedule_number: usize) {
        let accepts_all = self.baseline.cast.project.accepts_all;
        self.findings.push(self.finding(harm, run, schedule_number, accepts_all));
    }

    fn finding(&self, harm: Harm, run: Run, schedule_number: usize, is_accepted: bool) -> Finding {
        let cast = &self.baseline.cast;
        let diagnosis = anomaly::diagnose(&harm, &run, &self.baseline);
        let fingerprint = fingerprint::of(&harm, &run, &diagnosis, cast);
        let severity = match cast.project.severity(harm.verdict) {
            Severity::Note => Severity::Note,
            _ if is_accepted || cast.project.accepted_entry(&fingerprint).is_some() => {
                Severity::Accepted
            }
            severity => severity,
        };
        Finding {
            harm,
            severity,
            run,
            schedule_number,
            diagnosis,
            fingerprint,
            follow_up: FollowUp::default(),
        }
    }

    /// Whether the search has found enough to stop.
    pub(crate) fn is_saturated(&self) -> bool {
        let accepted =
            self.findings.iter().filter(|finding| finding.severity == Severity::Accepted).count();
        self.findings.len() - accepted >= FINDINGS_MAX || accepted >= ACCEPTED_MAX
    }

    /// Whether every schedule with one pause, and every fault, has run.
    fn is_exhausted(&self) -> bool {
        let Progress { is_replay, is_out_of_time, is_unfinished, .. } = self.progress;
        !(is_replay || is_out_of_time || is_unfinished)
            && self.unrepeated.is_none()
            && self.missing_schedules().iter().all(|(_, count)| *count == 0)
    }

    /// The schedules that a complete search would have run too, with one pause or a fault.
    pub(crate) fn missing_schedules(&self) -> [(Gap, usize); 4] {
        let Progress { coverage, faults_left_out, faults_missed, .. } = self.progress;
        [
            (Gap::PauseLeftOut, coverage.pending[0]),
            (Gap::PauseMissed, coverage.missed[0]),
            (Gap::FaultLeftOut, faults_left_out),
            (Gap::FaultMissed, faults_missed),
        ]
    }

    pub(crate) fn gaps(&self, testbed: &TestbedFacts) -> Gaps {
        let mut gaps = self.gaps.clone();
        gap::add_of_baseline(&mut gaps, &self.baseline, &testbed.background_tables);
        blind_spot::add_of_baseline(&mut gaps, &self.baseline);
        let missing = self.missing_schedules().into_iter().filter(|(_, count)| *count > 0);
        gaps.extend(missing.map(|(gap, _)| (gap, BTreeSet::new())));
        gaps
    }

    pub(crate) fn schedules(&self) -> usize {
        self.progress.coverage.run.iter().sum::<usize>() + self.progress.faults
    }

    pub(crate) fn failures(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|it| it.severity == Severity::Failure)
    }
}

fn has_closed_procedure(run: &Run) -> bool {
    run.steps
        .iter()
        .any(|step| step.statement.interior == Interior::Closed && step.transaction.is_none())
}
