//! Checks: what was expected, what was observed, and whether the two agree.

use std::fmt::{self, Display};

use serde::Serialize;

use super::Id;

/// An expected result: that a lock holds or, in a demonstration, that it fails.
#[derive(Debug, Clone)]
pub struct Claim {
    /// The id of its check.
    pub id: Id,
    /// What is written before the text, with a colon.
    pub label: Option<String>,
    /// A clause that completes "expected that".
    pub text: String,
}

impl Claim {
    /// A claim without a label.
    pub fn new(id: impl Into<Id>, text: impl Into<String>) -> Self {
        Self { id: id.into(), label: None, text: text.into() }
    }

    /// The claim of a control case.
    pub fn control(id: impl Into<Id>, text: impl Into<String>) -> Self {
        Self { label: Some("control".to_owned()), ..Self::new(id, text) }
    }

    /// A claim that users know by its id, such as that of a trial. The id is also its label.
    pub fn named(id: impl Display, text: impl Into<String>) -> Self {
        Self { label: Some(id.to_string()), ..Self::new(id.to_string(), text) }
    }

    /// The claim that any error of a scenario refutes.
    #[must_use]
    pub fn completed() -> Self {
        Self::new("completed", "the scenario runs to completion")
    }
}

impl Display for Claim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.label.iter().try_for_each(|label| write!(f, "{label}: "))?;
        f.write_str(&self.text)
    }
}

/// A claim and its observed result.
#[derive(Debug)]
pub struct Check {
    /// The expected result.
    pub claim: Claim,
    /// The number of its run, if the part has several.
    pub run: Option<u32>,
    /// The observed result.
    pub seen: String,
    /// How to pass a failed check of the user's code.
    pub fix: Option<String>,
    /// Whether the check has passed.
    pub result: CheckResult,
}

impl Check {
    pub(crate) fn new(claim: Claim, seen: impl Display, result: CheckResult) -> Self {
        Self { claim, run: None, seen: seen.to_string(), fix: None, result }
    }

    /// The claim with its run and label, as JSON and JUnit have it.
    pub(crate) fn full_claim(&self) -> String {
        self.labelled(&self.claim.text)
    }

    /// The observed result with its fix, as JSON and JUnit have it.
    pub(crate) fn seen_with_fix(&self) -> String {
        match &self.fix {
            Some(fix) => format!("{} Fix: {fix}", self.seen),
            None => self.seen.clone(),
        }
    }

    /// The claim as people read it, with its run and label.
    pub(crate) fn statement(&self) -> String {
        self.labelled(&self.clause())
    }

    /// The text of the claim. A failed one is worded as an expectation, because it is false.
    pub(crate) fn clause(&self) -> String {
        match self.result {
            CheckResult::Failed => format!("expected that {}", self.claim.text),
            _ => self.claim.text.clone(),
        }
    }

    fn labelled(&self, text: &str) -> String {
        let run = self.run.map(|run| format!("run {run}"));
        let labels = run.iter().chain(&self.claim.label).map(String::as_str);
        Vec::from_iter(labels.chain([text])).join(": ")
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
