//! The runs of one pair, in the order in which they were judged.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::app::{
    judge::{
        outcome::{Outcome, Run},
        window::Window,
    },
    model::{history::Event, verdict::Verdict},
};

/// The runs in which a rival was denied an SQL lock.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct SqlTrialRuns {
    pub statement: String,
    /// `None` if the trial could not run, or did not end.
    pub run: Option<Run>,
    /// Only a fault is replayed.
    pub replay: Option<Run>,
}

/// A schedule, with the replays that were made because it looked wrong.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct ScheduleRuns {
    pub run: Run,
    /// How many schedules of its pair had run, including this one.
    pub number: usize,
    pub replays: Vec<Run>,
    /// Each operation that failed, alone and with the same delays.
    #[serde(default)]
    pub controls: Vec<Run>,
    /// Whether the replays had to wait for a job that this run had not waited for.
    pub has_late_job: bool,
    /// How many schedules it stands for. Of those that end alike, only one is saved.
    pub count: usize,
}

impl ScheduleRuns {
    pub(crate) fn new(run: Run, number: usize) -> Self {
        Self {
            run,
            number,
            replays: Vec::new(),
            controls: Vec::new(),
            has_late_job: false,
            count: 1,
        }
    }
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum Entry {
    /// A further run without concurrency.
    Reference(Run),
    Schedule(ScheduleRuns),
    /// The two serial orders were compared with each other.
    Orders,
    /// That of the finding with this verdict and schedule number.
    Window((Verdict, usize), Window),
    SqlTrial(Box<SqlTrialRuns>),
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Evidence {
    /// The arguments of [`Baseline::new`](super::baseline::Baseline::new).
    pub serial: Vec<Run>,
    pub order_varies: bool,
    pub entries: Vec<Entry>,
    /// The index of the entry that stands for each kind of ending.
    #[serde(skip)]
    endings: BTreeMap<String, usize>,
}

impl Evidence {
    pub(crate) fn new(serial: Vec<Run>, order_varies: bool) -> Self {
        Self { serial, order_varies, entries: Vec::new(), endings: BTreeMap::new() }
    }

    /// Adds a schedule, or only counts it if an earlier one has ended alike, and has had the same
    /// `judgement`.
    pub(crate) fn add_schedule(&mut self, schedule: &ScheduleRuns, judgement: &str) {
        let next = self.entries.len();
        let index = match schedule.replays[..] {
            [] => *self.endings.entry(ending(&schedule.run) + judgement).or_insert(next),
            _ => next,
        };
        match self.entries.get_mut(index) {
            Some(Entry::Schedule(earlier)) => earlier.count += 1,
            _ => self.entries.push(Entry::Schedule(schedule.clone())),
        }
    }

    pub(crate) fn runs_mut(&mut self) -> Vec<&mut Run> {
        self.serial.iter_mut().chain(self.entries.iter_mut().flat_map(Entry::runs_mut)).collect()
    }
}

impl Entry {
    pub(crate) fn runs_mut(&mut self) -> Vec<&mut Run> {
        match self {
            Self::Reference(run) => vec![run],
            Self::Schedule(ScheduleRuns { run, replays, controls, .. }) => {
                controls.iter_mut().chain([run]).chain(replays).collect()
            }
            Self::SqlTrial(runs) => runs.run.iter_mut().chain(&mut runs.replay).collect(),
            Self::Orders | Self::Window(..) => Vec::new(),
        }
    }
}

/// How a run has ended, without its values.
fn ending(run: &Run) -> String {
    let Outcome { succeeded, skipped, contended, errors, records, .. } = &run.outcome;
    let has_waited = run.events.iter().any(|event| matches!(event, Event::Waited(_)));
    let operations = (succeeded, skipped, contended, errors, run.conflicts());
    let schedule =
        (&run.plan.order, run.fault.map(|fault| fault.kind), has_waited, run.has_stalled());
    format!("{operations:?} {schedule:?} {}", records.len())
}
