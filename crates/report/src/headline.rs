//! One-sentence summaries of each strategy's result.

use super::{LockOutcome, Report, Run, counted};
use locklab_shop::{outcome::Outcome, strategy::StrategyId};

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

/// A strategy's name for use in a sentence, where a bare `none` would be misread.
#[must_use]
pub fn called(name: &str) -> &str {
    if name == StrategyId::None.name() { "no lock" } else { name }
}

/// Like [`called`], with the name in backticks.
pub(super) fn quoted(name: &str) -> String {
    match called(name) {
        "no lock" => "no lock".to_owned(),
        name => format!("`{name}`"),
    }
}

/// "with `safe`", or "without a lock".
fn with(name: &str) -> String {
    match called(name) {
        "no lock" => "without a lock".to_owned(),
        name => format!("with `{name}`"),
    }
}

impl Run {
    /// The run's headline if it oversold, or sold less than buyers wanted.
    #[must_use]
    pub fn headline(&self) -> Option<(String, String)> {
        let Self { strategy, sold, initial_stock: stock, .. } = self;
        if self.oversold {
            return Some((
                format!("OVERSOLD {}", with(strategy)),
                format!("{sold} sold, stock {stock}"),
            ));
        }
        let gave_up = self.count(Outcome::Busy) as u64;
        (sold < stock && gave_up > 0).then(|| {
            let buyers = counted(gave_up, "buyer", "buyers");
            (format!("{sold} of {stock} sold {}", with(strategy)), format!("{buyers} gave up"))
        })
    }
}

impl Report {
    /// What happened with each strategy, in the scenarios that are about a wait and not about sales.
    pub(crate) fn waits(&self) -> Vec<String> {
        let cause = match self.scenario {
            "crash" | "pitfalls" => "the holder was killed, and ",
            "deadlock" => "",
            _ => return Vec::new(),
        };
        // The explanation of a wait is true only if the checks confirm it.
        let confirmed = self.parts.iter().filter(|part| part.is_met());
        let lines = confirmed.filter_map(|part| {
            let (name, _) = part.title.split_once(": ")?;
            let (lesson, median_ms) = part.wait()?;
            let wait = lesson.replace("{}", &format!("{median_ms:.0} ms"));
            Some(format!("{}: {cause}{wait}", quoted(name)))
        });
        lines.collect()
    }

    /// The headlines of the report, worst first.
    #[must_use]
    pub fn headlines(&self) -> Vec<Headline> {
        let mut all: Vec<Headline> = Vec::new();
        for (outcome, names) in self.locks() {
            let mut others = Vec::new();
            for name in names.split(", ") {
                // Of several runs, the first that shows it.
                let runs = self.runs.0.iter().filter(|run| run.strategy == name);
                let has_headline =
                    matches!(outcome, LockOutcome::Oversold | LockOutcome::NoOversell);
                match runs.filter(|_| has_headline).find_map(Run::headline) {
                    // It oversold in one part, and was correct in another.
                    Some((first, _)) if all.iter().any(|it| it.first == first) => {}
                    Some((first, rest)) => all.push(Headline { outcome, first, rest }),
                    None => others.push(quoted(name)),
                }
            }
            if !others.is_empty() {
                let first = outcome.words().to_owned();
                let rest = others.join(", ");
                all.push(Headline { outcome, first, rest });
            }
        }
        all
    }
}
