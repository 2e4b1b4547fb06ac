//! Reports as terminal text, JSON, HTML and JUnit XML. It knows no strategy: `locklab-lab-report`
//! supplies what depends on one.

mod check;
pub mod ci;
mod headline;
pub mod html;
mod id;
mod json;
pub mod picture;
mod plural;
pub mod provenance;
mod safety_result;
mod section;
pub mod sentence;
mod shell;
mod subject;
pub mod summary;
pub mod svg;
mod table;
pub mod text;
pub mod timeline;
mod word_wrap;

use std::{collections::BTreeMap, ffi::OsString};

use self::subject::Subject;
pub use self::{
    check::{Check, CheckResult, Claim},
    headline::{Headline, Overview, quoted},
    id::Id,
    picture::Picture,
    plural::counted,
    provenance::{Host, ServerVersion},
    safety_result::LockOutcome,
    section::{Figure, Part},
    shell::shell_words,
    svg::narrow,
    table::{Column, Table},
    timeline::Timeline,
};
use locklab_proc::revision;

/// The results of a scenario.
#[derive(Debug)]
pub struct Report {
    /// The name of the scenario.
    pub scenario: &'static str,
    /// The version of Locklab.
    pub version: &'static str,
    /// The commit that Locklab was built from.
    pub commit: &'static str,
    /// When the scenario began, in the format of RFC 3339.
    pub timestamp: String,
    /// The seed of all random choices, such as the order of buyers, if there were any.
    pub seed: Option<u64>,
    /// The command line that repeats the scenario, without secrets. Empty if it is not recorded.
    pub command: Vec<OsString>,
    /// The machine on which the scenario ran.
    pub host: Host,
    /// The servers that the scenario used.
    pub servers: Vec<ServerVersion>,
    /// The answer to the user's question, in a sentence. `None` if the lock outcomes are the
    /// answer.
    pub answer: Option<String>,
    /// The names that keep their case at the start of a sentence.
    pub identifiers: Vec<&'static str>,
    /// The parts of the scenario, in the order in which they ran.
    pub parts: Vec<Part>,
}

impl Report {
    /// A report on a scenario that begins now, without any parts yet.
    #[must_use]
    pub fn new(scenario: &'static str) -> Self {
        Self {
            scenario,
            version: env!("CARGO_PKG_VERSION"),
            commit: revision::get(),
            timestamp: provenance::now(),
            seed: None,
            command: Vec::new(),
            host: Host::this(),
            servers: Vec::new(),
            answer: None,
            identifiers: Vec::new(),
            parts: Vec::new(),
        }
    }

    fn subject(&self) -> Subject {
        match self.scenario {
            "check" | "check-app" => Subject::UserCode,
            _ => Subject::Experiment,
        }
    }

    /// [`Self::command`], quoted for a shell.
    fn command_line(&self) -> Option<String> {
        (!self.command.is_empty()).then(|| shell_words(&self.command))
    }

    /// The part with this id.
    #[must_use]
    pub fn find_part(&self, id: &str) -> Option<&Part> {
        self.parts.iter().find(|part| part.id == id)
    }

    fn checks(&self) -> impl Iterator<Item = &Check> {
        self.parts.iter().flat_map(|part| &part.checks)
    }

    /// The worst result of all checks. [`CheckResult::Inconclusive`] if there are none.
    #[must_use]
    pub fn result(&self) -> CheckResult {
        self.checks().map(|check| check.result).max().unwrap_or(CheckResult::Inconclusive)
    }

    /// How many checks had the expected result, in words. A demonstration may expect an oversell,
    /// so only a report on the user's own code says "passed".
    #[must_use]
    pub fn passed(&self) -> String {
        let count = |result| self.checks().filter(|check| check.result == result).count();
        let all = self.checks().count();
        if all == 0 {
            return "no checks were run".to_owned();
        }
        let checks = if all == 1 { "check" } else { "checks" };
        let others = |result, what: &str| match count(result) {
            0 => String::new(),
            count => format!(", {count} {what}"),
        };
        let failed = others(CheckResult::Failed, "failed");
        let unknown = others(CheckResult::Inconclusive, "not measured");
        let passed = match self.subject() {
            Subject::Experiment => "as expected",
            Subject::UserCode => "passed",
        };
        format!("{} of {all} {checks} {passed}{failed}{unknown}", count(CheckResult::Passed))
    }

    /// The lock outcomes, worst first, each with the names of its locks. A lock appears several
    /// times if its outcome differs between parts.
    #[must_use]
    pub fn locks(&self) -> Vec<(LockOutcome, Vec<&str>)> {
        let mut locks: BTreeMap<LockOutcome, Vec<&str>> = BTreeMap::new();
        for (name, outcome) in self.parts.iter().flat_map(|part| &part.locks) {
            let names = locks.entry(*outcome).or_default();
            if !names.contains(&name.as_str()) {
                names.push(name);
            }
        }
        locks.into_iter().rev().collect()
    }

    /// Seed, version, time, machine and servers, in one line.
    #[must_use]
    pub fn provenance(&self) -> String {
        let Self { version, commit, timestamp, seed, host, servers, .. } = self;
        let seed = seed.map_or_else(|| "none".to_owned(), |seed| seed.to_string());
        let servers: Vec<String> =
            servers.iter().map(|it| format!("{} {}", it.backend, it.version)).collect();
        let servers = if servers.is_empty() { "unknown".to_owned() } else { servers.join(", ") };
        format!(
            "seed: {seed}; locklab {version} ({commit}) at {timestamp}; host: {}; servers: \
             {servers}",
            host.describe()
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    pub(crate) fn report(results: &[CheckResult]) -> Report {
        let check =
            |result: &CheckResult| Check::new(Claim::new("holds", "it holds"), "so", *result);
        let part =
            Part { checks: results.iter().map(check).collect(), ..Part::new("part", "a part") };
        Report { parts: vec![part], ..Report::new("test") }
    }

    #[test]
    fn summary_counts_each_result() {
        assert_eq!(report(&[CheckResult::Passed]).passed(), "1 of 1 check as expected");
        let mixed = report(&[CheckResult::Failed, CheckResult::Inconclusive, CheckResult::Passed]);
        assert_eq!(mixed.passed(), "1 of 3 checks as expected, 1 failed, 1 not measured");
    }

    #[test]
    fn checks_of_user_code_are_counted_as_passed() {
        let mut results = [CheckResult::Passed; 6];
        results[2] = CheckResult::Failed;
        let report = Report { scenario: "check", ..report(&results) };
        assert_eq!(report.passed(), "5 of 6 checks passed, 1 failed");
    }

    #[test]
    fn the_worst_check_decides() {
        assert_eq!(report(&[]).result(), CheckResult::Inconclusive, "nothing was looked at");
        assert_eq!(
            report(&[CheckResult::Passed, CheckResult::Passed]).result(),
            CheckResult::Passed
        );
        assert_eq!(
            report(&[CheckResult::Passed, CheckResult::Inconclusive]).result(),
            CheckResult::Inconclusive
        );
        assert_eq!(
            report(&[CheckResult::Failed, CheckResult::Inconclusive, CheckResult::Passed]).result(),
            CheckResult::Failed
        );
    }
}
