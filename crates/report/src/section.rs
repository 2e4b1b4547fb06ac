//! A section of a report: lock outcomes, checks and measurements.

use std::{
    collections::BTreeMap,
    fmt::{self, Display},
};

use serde::Serialize;

use super::{LockOutcome, picture::Picture, summary::Summary, table::Table};

/// A part of a scenario.
#[derive(Debug, Default, Serialize)]
pub struct Part {
    /// What was done in this part.
    pub title: String,
    /// The worst outcome of each lock, by the name of its strategy or anomaly.
    pub locks: BTreeMap<String, LockOutcome>,
    /// The expected and observed results.
    pub checks: Vec<Check>,
    /// The measurements.
    pub figures: Vec<Figure>,
    /// Results in columns.
    pub tables: Vec<Table>,
    /// Charts and timelines.
    pub pictures: Vec<Picture>,
    /// The recorded data, as JSON.
    pub evidence: Vec<serde_json::Value>,
    /// Whether a terminal shows only the checks: there is a summary, and pages have the rest.
    #[serde(skip)]
    pub is_detail: bool,
}

/// An expectation and its observed result: that a lock holds or, in a demonstration, that it fails.
#[derive(Debug, Serialize)]
pub struct Check {
    /// The expected result.
    pub claim: String,
    /// The observed result.
    pub seen: String,
    /// Whether the check has passed.
    #[serde(rename = "met")]
    pub result: CheckResult,
}

impl Check {
    /// The claim as people read it. A failed one is worded as an expectation, because it is false.
    pub(crate) fn statement(&self) -> String {
        if self.result != CheckResult::Failed {
            return self.claim.clone();
        }
        // Labels such as "run 2: " and "control: " stay in front.
        let is_label = |part: &&str| part.ends_with(": ") && part.split_whitespace().count() <= 2;
        let labels: String = self.claim.split_inclusive(": ").take_while(is_label).collect();
        format!("{labels}expected that {}", &self.claim[labels.len()..])
    }
}

/// Whether a check has passed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum CheckResult {
    /// The result was as expected.
    #[serde(rename = "yes")]
    Passed,
    /// It could not be measured.
    #[serde(rename = "unknown")]
    Inconclusive,
    /// The result was not as expected.
    #[serde(rename = "no")]
    Failed,
}

impl CheckResult {
    /// The label of a check with this result. Not "passed", because it may label an oversell.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::Passed => "as expected",
            Self::Inconclusive => "not measured",
            Self::Failed => "FAIL",
        }
    }
}

/// A measured quantity, with several samples if possible.
#[derive(Debug, Serialize)]
pub struct Figure {
    /// The name of the quantity.
    pub name: String,
    /// The unit of the samples.
    pub unit: &'static str,
    /// All samples, in the order in which they were taken.
    pub samples: Vec<f64>,
    /// For a wait time, an explanation with `{}` as the placeholder for the time.
    #[serde(skip)]
    pub lesson: Option<&'static str>,
}

impl Part {
    /// A part without any results yet.
    #[must_use]
    pub fn new(title: impl Into<String>) -> Self {
        Self { title: title.into(), ..Self::default() }
    }

    /// Records a lock's outcome. The worst of several counts.
    pub fn record_outcome(&mut self, lock: &str, outcome: Option<LockOutcome>) {
        if let Some(outcome) = outcome {
            let worst = self.locks.entry(lock.to_owned()).or_insert(outcome);
            *worst = outcome.max(*worst);
        }
    }

    /// Adds a check that was measured.
    pub fn check(&mut self, claim: impl Into<String>, seen: impl Display, is_met: bool) {
        let result = if is_met { CheckResult::Passed } else { CheckResult::Failed };
        self.checks.push(Check { claim: claim.into(), seen: seen.to_string(), result });
    }

    /// Adds a check that could not be measured, and why.
    pub fn unknown(&mut self, claim: impl Into<String>, reason: impl Display) {
        let check = Check {
            claim: claim.into(),
            seen: reason.to_string(),
            result: CheckResult::Inconclusive,
        };
        self.checks.push(check);
    }

    /// Names a run in the claims of its checks, which are those from number `first` on.
    pub fn name_run(&mut self, run: u32, first: usize) {
        for check in &mut self.checks[first..] {
            check.claim = format!("run {run}: {}", check.claim);
        }
    }

    /// The value of a result. For an error, adds a check that could not be measured.
    pub fn known<T>(&mut self, result: Result<T, impl Display>) -> Option<T> {
        match result {
            Ok(known) => Some(known),
            Err(error) => {
                self.unknown("the scenario runs to completion", error);
                None
            }
        }
    }

    /// Adds a table. Its first column names the rows.
    pub fn table(&mut self, title: impl Into<String>, columns: &[&str], rows: Vec<Vec<String>>) {
        self.tables.push(Table::new(title, columns, rows));
    }

    /// Adds samples to the figure of this name, which begins with its first sample.
    pub fn measure(&mut self, name: impl Into<String>, unit: &'static str, samples: Vec<f64>) {
        self.add(Figure { name: name.into(), unit, samples, lesson: None });
    }

    /// Adds a wait time in ms to the figure of this name. `lesson` explains it, with `{}` as the
    /// placeholder for the time.
    pub fn waited(&mut self, name: impl Into<String>, lesson: &'static str, samples: Vec<f64>) {
        self.add(Figure { name: name.into(), unit: "ms", samples, lesson: Some(lesson) });
    }

    /// The explanation and the median, in ms, of the wait that this part is about.
    pub(crate) fn wait(&self) -> Option<(&'static str, f64)> {
        let (figure, lesson) = self.figures.iter().find_map(|it| Some((it, it.lesson?)))?;
        Some((lesson, Summary::of(&figure.samples)?.median))
    }

    /// Whether every check had the expected result.
    pub(crate) fn is_met(&self) -> bool {
        self.checks.iter().all(|check| check.result == CheckResult::Passed)
    }

    fn add(&mut self, figure: Figure) {
        match self.figures.iter_mut().find(|known| known.name == figure.name) {
            Some(known) => known.samples.extend(figure.samples),
            None if figure.samples.is_empty() => {}
            None => self.figures.push(figure),
        }
    }
}

impl Display for Figure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, unit, samples, .. } = self;
        let Some(Summary { min, median, max, count }) = Summary::of(samples) else {
            return Ok(());
        };
        match count {
            1 => write!(f, "{name}: {median:.1} {unit} (1 sample)"),
            many => {
                write!(f, "{name}: {median:.1} {unit} ({min:.1} to {max:.1}, {many} samples)")
            }
        }
    }
}
