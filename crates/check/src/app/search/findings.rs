//! What the search of one pair of operations has found, and what it has covered.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::{anomaly::Diagnosis, source_lines::SourceLines},
    judge::{rules::Harm, verdict::Severity},
    run::history::Run,
    search::{explorer::Coverage, fix_trial::FixResult, serial_runs::Baseline},
    statement::reply::Conflict,
};

pub(crate) struct Finding {
    pub harm: Harm,
    pub severity: Severity,
    pub run: Run,
    /// How many schedules had run when it was found.
    pub schedule_number: usize,
    /// The statement after the latest pause that does the same harm.
    pub window_end: Option<String>,
    pub diagnosis: Diagnosis,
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

pub(crate) struct PairResult<'a> {
    pub baseline: Baseline<'a>,
    /// The worst comes first.
    pub findings: Vec<Finding>,
    pub coverage: Coverage,
    /// How many crashes and lost replies were injected, and how many were not.
    pub faults: usize,
    pub faults_left_out: usize,
    /// In how many schedules an actor waited for something that no server reports.
    pub stalled: usize,
    /// A harm that did not happen again, with its run.
    pub unrepeated: Option<(Harm, Run)>,
    /// The errors that failed an operation and left the rows correct.
    pub conflicts: BTreeSet<Conflict>,
    /// The round trips inside which no pause could be made.
    pub unentered: BTreeSet<String>,
    /// Whether the schedule of `--replay` applied, so that no other ran.
    pub is_replay: bool,
    pub is_out_of_time: bool,
    pub skip: Option<Skip>,
}

impl<'a> PairResult<'a> {
    pub(crate) fn new(baseline: Baseline<'a>) -> Self {
        Self {
            baseline,
            findings: Vec::new(),
            coverage: Coverage::default(),
            faults: 0,
            faults_left_out: 0,
            stalled: 0,
            unrepeated: None,
            conflicts: BTreeSet::new(),
            unentered: BTreeSet::new(),
            is_replay: false,
            is_out_of_time: false,
            skip: None,
        }
    }

    /// The single pauses and faults that a complete search would have run too.
    pub(crate) fn gaps(&self) -> usize {
        self.coverage.pending[0] + self.coverage.missed[0] + self.faults_left_out
    }

    pub(crate) fn schedules(&self) -> usize {
        self.coverage.run.iter().sum::<usize>() + self.faults
    }

    pub(crate) fn failures(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|it| it.severity == Severity::Failure)
    }
}
