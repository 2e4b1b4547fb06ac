//! The finished report of `check-app`.

use locklab_report::{Report, ServerVersion, ci::Case};
use serde::Serialize;

use crate::app::{
    project::settings::Project,
    report::{
        content::{Caveats, Conclusion, Content},
        headline, html, json_parts, junit_and_annotations, masking, scope, terminal,
        text_writer::Verbosity,
    },
    results::check_result::CheckResult,
};

const NAME: &str = "check-app";

/// The result of a check. It serializes to the members of a plain [`Report`], and to its findings.
#[derive(Debug, Serialize)]
pub struct AppReport {
    #[serde(flatten)]
    report: Report,
    #[serde(flatten)]
    content: Content,
    #[serde(skip)]
    shows_details: bool,
}

impl AppReport {
    pub(crate) fn of(check: &CheckResult<'_>) -> Self {
        let mut content = headline::content(check);
        masking::messages(&mut content, &check.project.secrets);
        let versions =
            [check.project.db.into(), "redis"].into_iter().zip(check.testbed.versions.clone());
        let report = Report {
            servers: versions
                .map(|(backend, version)| ServerVersion { backend, version })
                .collect(),
            timestamp: check.timestamp.clone(),
            answer: Some(content.headline.clone()),
            parts: json_parts::of(check, &content),
            ..Report::new(NAME)
        };
        Self { report, content, shows_details: check.project.shows_details }
    }

    /// The report on an application that cannot be checked.
    #[must_use]
    pub fn unchecked(project: &Project, reason: &str) -> Self {
        unchecked(Some(project), reason)
    }

    /// The report for a terminal of this width, with ANSI colours.
    #[must_use]
    pub fn text(&self, width: usize, is_quiet: bool) -> String {
        let verbosity = match (is_quiet, self.shows_details) {
            (true, _) => Verbosity::Quiet,
            (false, false) => Verbosity::Usual,
            (false, true) => Verbosity::Details,
        };
        terminal::render(&self.content, &self.report, width, verbosity)
    }

    /// The findings and the pairs, for a CI system.
    #[must_use]
    pub fn cases(&self) -> Vec<Case> {
        junit_and_annotations::of(&self.content)
    }

    /// The kind of the first finding's advice, for Locklab's own tests.
    #[doc(hidden)]
    #[must_use]
    pub fn advice_kind(&self) -> Option<&'static str> {
        self.content.findings.first()?.advice
    }

    /// The report as a self-contained page.
    #[must_use]
    pub fn html(&self) -> String {
        locklab_report::html::page_with(&self.report, &html::render(&self.content), self)
    }
}

pub(crate) fn unchecked(project: Option<&Project>, reason: &str) -> AppReport {
    let reason =
        &project.map_or_else(|| reason.to_owned(), |project| project.secrets.mask_message(reason));
    let mut content = Content {
        result: Conclusion::Inconclusive,
        headline: "Inconclusive. The application cannot be checked.".to_owned(),
        reason: Some(reason.to_owned()),
        findings: Vec::new(),
        recording: None,
        accepted: Vec::new(),
        outdated: Vec::new(),
        pairs: Vec::new(),
        locks: Vec::new(),
        caveats: Caveats::default(),
        facts: project.map(scope::commands).unwrap_or_default(),
    };
    project.into_iter().for_each(|project| masking::messages(&mut content, &project.secrets));
    let parts = json_parts::unchecked(project, reason, &content.facts);
    let report = Report { answer: Some(content.headline.clone()), parts, ..Report::new(NAME) };
    AppReport { report, content, shows_details: false }
}

impl AsRef<Report> for AppReport {
    fn as_ref(&self) -> &Report {
        &self.report
    }
}
