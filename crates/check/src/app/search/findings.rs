//! What a check has found and covered, derived from its runs. Nothing here uses a server.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::app::{
    diagnosis::{
        anomaly::{self, Diagnosis},
        source_lines::SourceLines,
        vocabulary::FixResult,
    },
    judge::{
        baseline::{Baseline, Confirmation},
        evidence::{Entry, Examination},
        rules::Harm,
        verdict::{Severity, Verdict},
    },
    project::settings::Project,
    run::{cast::Cast, history::Run, ids::Role, step::Step},
    search::explorer::Coverage,
    statement::{reply::Conflict, sql_facts::Interior},
    testbed::database::login::Login,
};

/// Everything that a report is made from.
pub(crate) struct CheckResult<'a> {
    pub project: &'a Project,
    pub pairs: Vec<PairResult<'a>>,
    /// The pairs that have no verdict, each with the reason.
    pub unchecked: Vec<(Cast<'a>, String)>,
    /// Why the search did not come to its end.
    pub aborted: Option<String>,
    /// When the check began, in the format of RFC 3339.
    pub timestamp: String,
    pub testbed: TestbedFacts,
}

impl CheckResult<'_> {
    /// Each finding with the index of its pair and its own, the worst first.
    pub(crate) fn findings(&self) -> Vec<((usize, usize), &Finding)> {
        let pairs = self.pairs.iter().enumerate();
        let all = pairs.flat_map(|(pair, result)| {
            let findings = result.findings.iter().enumerate();
            findings.map(move |(index, finding)| ((pair, index), finding))
        });
        let mut all: Vec<_> = all.collect();
        all.sort_by_key(|(_, it)| (it.severity, it.harm.verdict));
        all
    }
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
    pub follow_up: FollowUp,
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
}

/// How far the search of a pair has come.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Progress {
    pub coverage: Coverage,
    /// How many crashes and lost replies were injected, and how many were not.
    pub faults: usize,
    pub faults_left_out: usize,
    /// Whether the schedule of `--replay` applied, so that no other ran.
    pub is_replay: bool,
    pub is_out_of_time: bool,
}

pub(crate) struct PairResult<'a> {
    pub baseline: Baseline<'a>,
    /// The worst comes first.
    pub findings: Vec<Finding>,
    pub progress: Progress,
    /// In how many schedules an actor waited for something that no server reports.
    pub stalled: usize,
    /// A harm that did not happen again, with its run.
    pub unrepeated: Option<(Harm, Run)>,
    /// The errors that failed an operation and left the rows correct.
    pub conflicts: BTreeSet<Conflict>,
    /// The round trips inside which no pause could be made.
    pub unentered: BTreeSet<String>,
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
        Self {
            unentered: unentered(forward).filter(|_| skip.is_none()).collect(),
            baseline,
            findings: Vec::new(),
            progress: Progress::default(),
            stalled: 0,
            unrepeated: None,
            conflicts: BTreeSet::new(),
            skip,
        }
    }

    /// Judges a schedule. Returns the verdicts of its new findings.
    pub(crate) fn add_schedule(&mut self, examination: &Examination) -> Vec<Verdict> {
        let Examination { run, number, count, .. } = examination;
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.add_schedule(examination);
        }
        self.stalled += if run.has_stalled() { *count } else { 0 };
        if self.unentered.is_empty() {
            self.unentered.extend(unentered(run));
        }
        let known: Vec<&Harm> = self.findings.iter().map(|it| &it.harm).collect();
        match self.baseline.confirm(examination, &known) {
            Confirmation::Cleared => self.conflicts.extend(run.conflicts()),
            Confirmation::Unrepeated(harm) => {
                if self.baseline.cast.project.severity(harm.verdict) == Severity::Failure {
                    self.unrepeated.get_or_insert_with(|| (harm, run.clone()));
                }
            }
            Confirmation::Confirmed(harms) => {
                let verdicts = harms.iter().map(|harm| harm.verdict).collect();
                harms.into_iter().for_each(|harm| self.add_finding(harm, run.clone(), *number));
                return verdicts;
            }
        }
        Vec::new()
    }

    /// Adds a finding if the two serial orders leave different values. Returns whether they do.
    pub(crate) fn compare_orders(&mut self) -> bool {
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.entries.push(Entry::Orders);
        }
        let Some(harm) = self.baseline.judge.order_dependence() else { return false };
        self.add_finding(harm, self.baseline.starting_with(Role::B).clone(), self.schedules());
        true
    }

    fn add_finding(&mut self, harm: Harm, run: Run, schedule_number: usize) {
        self.findings.push(Finding {
            severity: self.baseline.cast.project.severity(harm.verdict),
            diagnosis: anomaly::diagnose(&harm, &run, &self.baseline),
            harm,
            run,
            schedule_number,
            follow_up: FollowUp::default(),
        });
        self.findings.sort_by_key(|it| (it.severity, it.harm.verdict));
    }

    /// The single pauses and faults that a complete search would have run too.
    pub(crate) fn gaps(&self) -> usize {
        let Progress { coverage, faults_left_out, .. } = &self.progress;
        coverage.pending[0] + coverage.missed[0] + faults_left_out
    }

    pub(crate) fn schedules(&self) -> usize {
        self.progress.coverage.run.iter().sum::<usize>() + self.progress.faults
    }

    pub(crate) fn failures(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|it| it.severity == Severity::Failure)
    }
}

/// The round trips of a run that commit on their own.
fn unentered(run: &Run) -> impl Iterator<Item = String> {
    let is_closed =
        |step: &&Step| step.statement.interior == Interior::Closed && step.transaction.is_none();
    let mut labels = BTreeSet::new();
    let steps =
        run.steps.iter().filter(is_closed).filter(move |it| labels.insert(it.statement.label()));
    steps.map(|it| it.statement.text.clone())
}
