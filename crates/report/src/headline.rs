//! The sentences at the top of a report on locks.

use super::LockOutcome;

/// The name under which a race without a lock records its outcome.
const NO_LOCK: &str = "none";

/// What a report says about its locks as a whole, after its answer.
#[derive(Debug, Default)]
pub struct Overview {
    /// What happened with each strategy, if the scenario is about a wait and not about sales.
    pub waits: Vec<String>,
    /// The outcomes, worst first.
    pub headlines: Vec<Headline>,
    /// What a good result does not cover.
    pub scope: Option<String>,
}

/// A sentence about one or several strategies.
#[derive(Debug, PartialEq, Eq)]
pub struct Headline {
    /// Their outcome.
    pub outcome: LockOutcome,
    /// The coloured start of the sentence.
    pub first: String,
    /// The rest of the sentence. Backticks mark strategy names.
    pub rest: String,
}

/// A lock's name for use in a sentence, in backticks. A bare `none` would be misread.
#[must_use]
pub fn quoted(name: &str) -> String {
    if name == NO_LOCK { "no lock".to_owned() } else { format!("`{name}`") }
}
