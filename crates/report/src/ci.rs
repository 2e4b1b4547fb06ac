//! Results in the formats of CI systems: JUnit XML, and GitHub's annotations and step summary.

use std::path::Path;

use crate::{Check, CheckResult, Report};

/// How a test case ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Status {
    /// Nothing is wrong.
    Passed,
    /// Something is wrong that does not affect the exit code.
    Warning,
    /// Something is wrong.
    Failed,
    /// It could not be checked.
    Inconclusive,
    /// There was nothing to check.
    Skipped,
}

/// One result. Its texts may contain anything that the user's program printed.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Case {
    /// What was checked.
    pub name: String,
    /// How that ended.
    pub status: Status,
    /// What was observed.
    pub message: String,
    /// The evidence, as plain text.
    pub details: String,
    /// A file, relative to the working directory, and a line of it.
    pub location: Option<(String, u32)>,
}

impl Case {
    /// A case whose message is its only evidence.
    pub fn new(name: impl Into<String>, status: Status, message: impl Into<String>) -> Self {
        let message = message.into();
        Self { name: name.into(), status, details: message.clone(), message, location: None }
    }

    /// One case for each check of a report.
    #[must_use]
    pub fn all_of(report: &Report) -> Vec<Self> {
        let status = |result| match result {
            CheckResult::Passed => Status::Passed,
            CheckResult::Inconclusive => Status::Inconclusive,
            CheckResult::Failed => Status::Failed,
        };
        let case = |it: &Check| Self::new(it.full_claim(), status(it.result), it.seen_with_fix());
        report.checks().map(case).collect()
    }
}

/// The cases as one JUnit suite.
#[must_use]
pub fn junit(suite: &str, seconds: f64, cases: &[Case]) -> String {
    let count = |status| cases.iter().filter(|it| it.status == status).count();
    let suite = xml(suite);
    let mut text = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n<testsuite name=\"{suite}\" \
         tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\" time=\"{seconds:.3}\">\n",
        cases.len(),
        count(Status::Failed),
        count(Status::Inconclusive),
        count(Status::Skipped),
    );
    for case in cases {
        let [name, details] = [&case.name, &case.details].map(|it| xml(it));
        let message = xml(case.message.lines().next().unwrap_or_default());
        let body = match case.status {
            Status::Failed => format!("<failure message=\"{message}\">{details}</failure>"),
            Status::Inconclusive => format!("<error message=\"{message}\">{details}</error>"),
            Status::Skipped => format!("<skipped message=\"{message}\"/>"),
            Status::Passed | Status::Warning => format!("<system-out>{details}</system-out>"),
        };
        text += &format!("<testcase name=\"{name}\" classname=\"{suite}\">{body}</testcase>\n");
    }
    text + "</testsuite>\n</testsuites>\n"
}

/// XML cannot express most control characters, not even escaped.
fn xml(text: &str) -> String {
    let is_invalid = |it: char| it.is_control() && it != '\n' || "\u{fffe}\u{ffff}".contains(it);
    maud::html! { (text.replace(is_invalid, " ")) }.into_string()
}

/// A workflow command for each case that needs attention. `folder` is the working directory,
/// relative to the repository.
#[must_use]
pub fn annotations(folder: &Path, cases: &[Case]) -> String {
    let data = |text: &str| text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A");
    let property = |text: &str| data(text).replace(':', "%3A").replace(',', "%2C");
    let annotation = |case: &Case| {
        let command = match case.status {
            Status::Failed | Status::Inconclusive => "error",
            Status::Warning => "warning",
            Status::Passed | Status::Skipped => return None,
        };
        let location = case.location.as_ref().map(|(file, line)| {
            format!("file={},line={line},", property(&folder.join(file).to_string_lossy()))
        });
        let title = property(&format!("Locklab: {}", case.name));
        let details = data(case.details.trim_end());
        Some(format!("::{command} {}title={title}::{details}\n", location.unwrap_or_default()))
    };
    cases.iter().filter_map(annotation).collect()
}

/// The cases as Markdown. All their text is in one code block, which it cannot close.
#[must_use]
pub fn step_summary(suite: &str, cases: &[Case]) -> String {
    let has = |status| cases.iter().any(|it| it.status == status);
    let result = match (has(Status::Failed), has(Status::Inconclusive)) {
        (true, _) => "failed",
        (false, true) => "inconclusive",
        (false, false) => "passed",
    };
    let entry = |case: &Case| match case.status {
        Status::Passed | Status::Skipped => format!("{}: {}\n", case.name, case.message),
        _ => format!("{}:\n{}\n\n", case.name, case.details.trim_end()),
    };
    let text: String = cases.iter().map(entry).collect();
    let backticks = text.split(|it| it != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(backticks.max(2) + 1);
    format!("### {suite}: {result}\n\n{fence}text\n{}\n{fence}\n\n", text.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hostile() -> [Case; 1] {
        let mut case = Case::new("a,b: \"c\"", Status::Failed, "<i>\u{1b}&\n::error::50%\n```");
        case.location = Some(("x,y.py".to_owned(), 7));
        [case]
    }

    #[test]
    fn text_stays_text_in_xml() {
        let text = junit("locklab", 1.0, &hostile());
        let document = roxmltree::Document::parse(&text).unwrap();
        let failure = document.descendants().find(|it| it.has_tag_name("failure")).unwrap();
        assert_eq!(failure.text(), Some("<i> &\n::error::50%\n```"));
        assert_eq!(failure.parent().unwrap().attribute("name"), Some("a,b: \"c\""));
    }

    #[test]
    fn text_stays_text_on_github() {
        assert_eq!(
            annotations(Path::new("api"), &hostile()),
            "::error file=api/x%2Cy.py,line=7,title=Locklab%3A a%2Cb%3A \"c\"::\
             <i>\u{1b}&%0A::error::50%25%0A```\n"
        );
        let summary = step_summary("locklab", &hostile());
        assert!(
            summary.contains("\n````text\n") && summary.ends_with("```\n````\n\n"),
            "{summary}"
        );
    }
}
