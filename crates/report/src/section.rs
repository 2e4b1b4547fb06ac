//! A section of a report: lock outcomes, checks and measurements.

use std::{
    collections::BTreeMap,
    fmt::{self, Display},
};

use serde::Serialize;

use super::{
    Check, CheckResult, Claim, Id, LockOutcome,
    picture::Picture,
    summary::Summary,
    table::{Column, Table},
};

/// A part of a scenario.
#[derive(Debug)]
pub struct Part {
    /// Its stable id.
    pub id: Id,
    /// The strategy whose race this part is.
    pub strategy: Option<&'static str>,
    /// The strategy, data store or anomaly that is written before the title, with a colon.
    pub label: Option<String>,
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
    pub is_detail: bool,
}

/// A measured quantity, with several samples if possible.
#[derive(Debug, Serialize)]
pub struct Figure {
    /// Its stable id.
    pub id: Id,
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
    pub fn new(id: impl Into<Id>, title: impl Into<String>) -> Self {
        Self {
            id: id.into(),
            strategy: None,
            label: None,
            title: title.into(),
            locks: BTreeMap::new(),
            checks: Vec::new(),
            figures: Vec::new(),
            tables: Vec::new(),
            pictures: Vec::new(),
            evidence: Vec::new(),
            is_detail: false,
        }
    }

    /// A part that users know by its id, such as an anomaly. The id is also its label.
    #[must_use]
    pub fn named(id: &str, title: impl Into<String>) -> Self {
        Self { label: Some(id.to_owned()), ..Self::new(id.to_owned(), title) }
    }

    /// The part of one strategy's race, which is named after that strategy.
    #[must_use]
    pub fn of_strategy(strategy: &'static str, conditions: impl Into<String>) -> Self {
        Self { strategy: Some(strategy), ..Self::named(strategy, conditions) }
    }

    /// The title with its label.
    #[must_use]
    pub fn full_title(&self) -> String {
        match &self.label {
            Some(label) => format!("{label}: {}", self.title),
            None => self.title.clone(),
        }
    }

    /// Records a lock's outcome. The worst of several counts.
    pub fn record_outcome(&mut self, lock: &str, outcome: Option<LockOutcome>) {
        if let Some(outcome) = outcome {
            let worst = self.locks.entry(lock.to_owned()).or_insert(outcome);
            *worst = outcome.max(*worst);
        }
    }

    /// Adds a check that was measured.
    pub fn check(&mut self, claim: Claim, seen: impl Display, is_met: bool) {
        let result = if is_met { CheckResult::Passed } else { CheckResult::Failed };
        self.checks.push(Check::new(claim, seen, result));
    }

    /// Adds a failed check of the user's code, and how to pass it.
    pub fn fail(&mut self, claim: Claim, seen: impl Display, fix: impl Into<String>) {
        let fix = Some(fix.into());
        self.checks.push(Check { fix, ..Check::new(claim, seen, CheckResult::Failed) });
    }

    /// Adds a check that could not be measured, and why.
    pub fn unknown(&mut self, claim: Claim, reason: impl Display) {
        self.checks.push(Check::new(claim, reason, CheckResult::Inconclusive));
    }

    /// Assigns the checks from number `first` on to a run.
    pub fn name_run(&mut self, run: u32, first: usize) {
        for check in &mut self.checks[first..] {
            check.run = Some(run);
        }
    }

    /// The value of a result. For an error, adds a check that could not be measured.
    pub fn known<T>(&mut self, result: Result<T, impl Display>) -> Option<T> {
        result.map_err(|error| self.unknown(Claim::completed(), error)).ok()
    }

    /// Adds a table. Its first column names the rows.
    pub fn table(
        &mut self,
        id: &'static str,
        title: impl Into<String>,
        columns: &[Column],
        rows: Vec<Vec<String>>,
    ) {
        self.tables.push(Table::new(id, title, columns, rows));
    }

    /// The table with this id.
    #[must_use]
    pub fn find_table(&self, id: &str) -> Option<&Table> {
        self.tables.iter().find(|table| table.id == id)
    }

    /// Adds samples to the figure of this name, which begins with its first sample.
    pub fn measure(
        &mut self,
        id: impl Into<Id>,
        name: impl Into<String>,
        unit: &'static str,
        samples: Vec<f64>,
    ) {
        self.add(Figure { id: id.into(), name: name.into(), unit, samples, lesson: None });
    }

    /// Adds a wait time in ms to the figure of this name. `lesson` explains it, with `{}` as the
    /// placeholder for the time.
    pub fn waited(
        &mut self,
        id: &'static str,
        name: &str,
        lesson: &'static str,
        samples: Vec<f64>,
    ) {
        let lesson = Some(lesson);
        self.add(Figure { id: id.into(), name: name.to_owned(), unit: "ms", samples, lesson });
    }

    /// The explanation and the median, in ms, of the wait that this part is about.
    #[must_use]
    pub fn wait(&self) -> Option<(&'static str, f64)> {
        let (figure, lesson) = self.figures.iter().find_map(|it| Some((it, it.lesson?)))?;
        Some((lesson, Summary::of(&figure.samples)?.median))
    }

    /// Whether every check had the expected result.
    #[must_use]
    pub fn is_met(&self) -> bool {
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
