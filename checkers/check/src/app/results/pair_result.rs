//! The findings, excuses and gaps of one pair, and how far its search has come.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use serde::{Deserialize, Serialize};

use crate::app::{
    diagnosis::{
        analysis::{self, Diagnosis},
        fingerprint, lock_faults,
    },
    judge::{
        baseline::Baseline,
        baseline_gaps, credibility,
        evidence::{Entry, ScheduleRuns, SqlTrialRuns},
        gap::{self, Gap, Gaps},
        harm::Harm,
        outcome::Run,
        pass_gaps, run_gaps, serial_orders,
        sql_locks::{self, Reaction, SqlTrial},
        suspects::{self, Confirmation},
        tolerances::Excuse,
        window::{Symptoms, Window},
    },
    model::{
        coverage::Coverage,
        ids::Role,
        plan::Plan,
        statement::{reply::Conflict, sql_facts::Interior},
        verdict::{Severity, Verdict},
    },
    project::accepted::{AcceptedEntry, Fingerprint},
    results::{
        debug_log,
        finding::{Finding, FollowUp},
        lock_result::LockResult,
        testbed_facts::TestbedFacts,
    },
};

/// The search of a pair ends with this many distinct findings, or accepted ones.
const FINDINGS_MAX: usize = 5;
const ACCEPTED_MAX: usize = 50;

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
    /// Whether one of its recorded requests stopped working before the search had ended.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_expired: bool,
    /// Whether a schedule has run, but was not judged yet.
    pub has_suspect: bool,
    /// True until the search has come to its end.
    pub is_unfinished: bool,
}

pub(crate) struct PairResult<'a> {
    pub baseline: Baseline<'a>,
    /// The harm that is being confirmed.
    pub suspect: Option<Harm>,
    /// In the order in which they were found.
    pub findings: Vec<Finding>,
    pub locks: Vec<LockResult<'a>>,
    /// Those that its schedules call for, and that have not run yet.
    pub sql_trials: Vec<SqlTrial>,
    pub has_sql_lock: bool,
    pub progress: Progress,
    /// Those of each schedule with one pause that has run.
    pub symptoms: BTreeMap<Plan, Symptoms>,
    /// In how many schedules an actor waited for something that no server reports.
    pub stalled: usize,
    /// A harm that did not happen again, with its run.
    pub unrepeated: Option<(Harm, Run)>,
    /// The errors that failed an operation and left the rows correct.
    pub conflicts: BTreeSet<Conflict>,
    /// The operations that failed in the last schedule that passed.
    pub refused: Vec<Role>,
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
        let is_observable =
            baseline.has_effects() || !baseline.operations.project.invariants.is_empty();
        let skip = match [forward, backward].map(|run| run.outcome.succeeded.len()) {
            [0, 0] => Some(Skip::Refused),
            [2, _] if !is_observable => Some(Skip::ReadOnly),
            _ => None,
        };
        let mut gaps = Gaps::new();
        baseline.serial.iter().for_each(|run| run_gaps::add(&mut gaps, run));
        Self {
            has_closed_procedure: skip.is_none()
                && baseline.serial.iter().any(has_closed_procedure),
            gaps,
            excuses: BTreeMap::new(),
            refused: Vec::new(),
            baseline,
            suspect: None,
            findings: Vec::new(),
            locks: Vec::new(),
            sql_trials: Vec::new(),
            has_sql_lock: false,
            progress: Progress::default(),
            symptoms: BTreeMap::new(),
            stalled: 0,
            unrepeated: None,
            conflicts: BTreeSet::new(),
            skip,
        }
    }

    /// Judges a schedule.
    pub(crate) fn add_schedule(&mut self, schedule: &ScheduleRuns) {
        let ScheduleRuns { run, number, count, .. } = schedule;
        self.stalled += if run.has_stalled() { *count } else { 0 };
        self.has_closed_procedure |= has_closed_procedure(run);
        run_gaps::add(&mut self.gaps, run);
        let confirmation = suspects::confirm(&self.baseline, schedule, &self.findings);
        debug_log::judged(&self.baseline, run, &confirmation);
        if run.plan.pauses.len() == 1 {
            let has_passed = matches!(confirmation, Confirmation::Passed(_));
            let symptoms = if has_passed {
                Symptoms::default()
            } else {
                fingerprint::symptoms(run, &self.baseline)
            };
            let is_harmless = symptoms.harms.keys().all(|verdict| *verdict > Verdict::Procedure);
            if is_harmless && !self.baseline.operations.is_retry {
                self.sql_trials.extend(sql_locks::trials(run));
            }
            self.symptoms.insert(run.plan.clone(), symptoms);
        }

        let mut excuse = None;
        if let Confirmation::Passed(judgement) = &confirmation {
            excuse = judgement.excuses.first().copied();
            for (gap, subjects) in judgement.gaps.clone() {
                gap::add(&mut self.gaps, gap, subjects);
            }
            credibility::add_gaps(&mut self.gaps, &self.baseline, run);
            pass_gaps::add(&mut self.gaps, &self.baseline, run);
        }
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.add_schedule(
                schedule,
                &format!("{:?}", (mem::discriminant(&confirmation), excuse, &self.gaps)),
            );
        }
        match confirmation {
            Confirmation::Known => {}
            Confirmation::Passed(_) => {
                self.conflicts.extend(run.conflicts());
                self.refused = run.outcome.refusals.keys().copied().collect();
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

    /// Judges a trial of an SQL lock.
    pub(crate) fn add_sql_trial(&mut self, runs: &SqlTrialRuns) -> Option<Reaction> {
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.entries.push(Entry::SqlTrial(Box::new(runs.clone())));
        }
        self.has_sql_lock = true;
        let [reaction, replayed] =
            [&runs.run, &runs.replay].map(|run| sql_locks::reaction(run.as_ref()?, &self.baseline));
        match (&reaction, &runs.run) {
            (Some(Reaction::Fault(fault)), Some(run)) => {
                let harm = Harm { verdict: Verdict::FailOpen, ..fault.harm.clone() };
                if matches!(replayed, Some(Reaction::Fault(_))) {
                    let diagnosis = lock_faults::diagnose_sql(fault, run, &self.baseline);
                    let finding =
                        self.diagnosed(harm, run.clone(), diagnosis, self.schedules(), false);
                    self.findings.push(finding);
                    self.update_severities();
                } else {
                    self.unrepeated.get_or_insert((harm, run.clone()));
                }
            }
            (None | Some(Reaction::StillWaiting), _) => {
                gap::add(&mut self.gaps, Gap::LockWait, [runs.statement.clone()]);
            }
            _ => {}
        }
        reaction
    }

    /// Adds a finding if the two serial orders leave different values.
    pub(crate) fn compare_orders(&mut self) {
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.entries.push(Entry::Orders);
        }
        if let Some(harm) = serial_orders::order_dependence(&self.baseline.references) {
            self.add_finding(harm, self.baseline.starting_with(Role::B).clone(), self.schedules());
        }
    }

    fn add_finding(&mut self, harm: Harm, run: Run, schedule_number: usize) {
        let accepts_all = self.baseline.operations.project.accepts_all;
        self.findings.push(self.finding(harm, run, schedule_number, accepts_all));
        self.update_severities();
    }

    /// Explains a finding again, from the step that opens its window.
    pub(crate) fn add_window(&mut self, id: (Verdict, usize), window: &Window) {
        if let Some(evidence) = &mut self.baseline.evidence {
            evidence.entries.push(Entry::Window(id, window.clone()));
        }
        if let Some(Finding { harm, run, diagnosis, fingerprint, victim, .. }) =
            self.findings.iter_mut().rfind(|it| it.id() == id)
        {
            *diagnosis = analysis::diagnose(harm, run, &self.baseline, Some(window));
            *fingerprint = fingerprint::of(harm, run, diagnosis, &self.baseline);
            let role = Some(window.opener.actor).filter(|role| *role != Role::Worker);
            *victim =
                role.and_then(|role| self.baseline.operations.get(role).route()).map(str::to_owned);
        }
        self.update_severities();
    }

    /// One finding may claim the accepted entry of another.
    pub(super) fn update_severities(&mut self) {
        let accepts_all = self.baseline.operations.project.accepts_all;
        for index in 0..self.findings.len() {
            let Finding { harm, fingerprint, .. } = &self.findings[index];
            self.findings[index].severity = self.severity(harm, fingerprint, accepts_all);
        }
    }

    /// The entry that accepts a finding. Its statements only have to occur in the run, unless they
    /// are those of another finding: then this is a second race in the same columns.
    pub(crate) fn accepted_entry(&self, fingerprint: &Fingerprint) -> Option<&'a AcceptedEntry> {
        let project = self.baseline.operations.project;
        let is_claimed = |entry: &AcceptedEntry| {
            let mut others = self.findings.iter().map(|other| &other.fingerprint);
            others.any(|other| {
                other.statements == entry.fingerprint.statements
                    && entry.matches(other, &project.secrets)
            })
        };
        let mut entries = project.accepted.findings.iter();
        project.accepted_entry(fingerprint).or_else(|| {
            entries.find(|entry| {
                entry.matches_run(fingerprint, &project.secrets) && !is_claimed(entry)
            })
        })
    }

    fn severity(&self, harm: &Harm, fingerprint: &Fingerprint, is_accepted: bool) -> Severity {
        let operations = &self.baseline.operations;
        match operations.project.severity(fingerprint.verdict) {
            Severity::Note => Severity::Note,
            _ if is_accepted || self.accepted_entry(fingerprint).is_some() => Severity::Accepted,
            _ if harm.is_guess() || self.is_tolerated(fingerprint) => Severity::Warning,
            severity => severity,
        }
    }

    /// Whether the user has allowed a finding, under any of its verdicts, or it is in a reset.
    fn is_tolerated(&self, fingerprint: &Fingerprint) -> bool {
        let operations = &self.baseline.operations;
        let former = fingerprint.former_harms.iter().map(|(verdict, _)| verdict);
        let mut verdicts = former.chain([&fingerprint.verdict]);
        verdicts.any(|it| operations.project.allowed.contains(it)) || operations.may_be_reset()
    }

    /// Whether a possible race keeps it from passing, until the user accepts or allows that.
    pub(crate) fn has_open_question(&self) -> bool {
        self.findings.iter().any(|Finding { severity, harm, fingerprint, .. }| {
            *severity == Severity::Warning && harm.needs_answer() && !self.is_tolerated(fingerprint)
        })
    }

    fn finding(&self, harm: Harm, run: Run, schedule_number: usize, is_accepted: bool) -> Finding {
        let diagnosis = analysis::diagnose(&harm, &run, &self.baseline, None);
        self.diagnosed(harm, run, diagnosis, schedule_number, is_accepted)
    }

    fn diagnosed(
        &self,
        harm: Harm,
        run: Run,
        diagnosis: Diagnosis,
        schedule_number: usize,
        is_accepted: bool,
    ) -> Finding {
        let fingerprint = fingerprint::of(&harm, &run, &diagnosis, &self.baseline);
        let severity = self.severity(&harm, &fingerprint, is_accepted);
        Finding {
            harm,
            severity,
            run,
            schedule_number,
            diagnosis,
            fingerprint,
            victim: None,
            follow_up: FollowUp::default(),
            lock: None,
        }
    }

    /// Whether the search has found enough to stop.
    pub(crate) fn is_saturated(&self) -> bool {
        let accepted =
            self.findings.iter().filter(|finding| finding.severity == Severity::Accepted).count();
        self.findings.len() - accepted >= FINDINGS_MAX || accepted >= ACCEPTED_MAX
    }

    /// Whether every schedule with one pause, and every fault, has run.
    pub(super) fn is_exhausted(&self) -> bool {
        let Progress { is_replay, is_out_of_time, is_unfinished, .. } = self.progress;
        !(is_replay || is_out_of_time || is_unfinished)
            && self.unrepeated.is_none()
            && !self.gaps.contains_key(&Gap::LockWait)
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
        let mut gaps = if self.skip.is_none() { self.gaps.clone() } else { Gaps::new() };
        for run in self.baseline.serial.iter().chain(&self.baseline.deviating) {
            credibility::add_gaps(&mut gaps, &self.baseline, run);
        }
        if self.skip.is_some() {
            return gaps;
        }
        baseline_gaps::add(&mut gaps, &self.baseline, &testbed.background_tables);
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
