//! The finished report of `check-app`.

use locklab_report::{Report, ServerVersion, ci::Case};
use maud::Html;
use serde::{Serialize, Serializer, ser::Error};

use crate::app::{
    project::{secrets::Secrets, settings::Project},
    report::{
        content::{Caveats, Conclusion, Content},
        headline, html, json_parts, junit_and_annotations, masking, scope, terminal,
        text_writer::Verbosity,
    },
    results::check_result::CheckResult,
};

const NAME: &str = "check-app";

/// The result of a check. It serializes to the members of a plain [`Report`], and to its findings.
///
/// A variable's secret may be in any text, such as a line of code or an invariant, so each format is
/// masked once more as a whole.
#[derive(Debug)]
pub struct AppReport {
    report: Report,
    content: Content,
    shows_details: bool,
    secrets: Secrets,
}

impl Serialize for AppReport {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Members<'a> {
            #[serde(flatten)]
            report: &'a Report,
            #[serde(flatten)]
            content: &'a Content,
        }
        let members = Members { report: &self.report, content: &self.content };
        let mut document = serde_json::to_value(members).map_err(S::Error::custom)?;
        self.secrets.mask_json(&mut document);
        document.serialize(serializer)
    }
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
        let secrets = check.project.secrets.clone();
        let report = secrets.mask_report(report);
        Self { report, content, shows_details: check.project.shows_details, secrets }
    }

    /// The report on an application that cannot be checked.
    #[must_use]
    pub fn unchecked(project: &Project, reason: &str) -> Self {
        unchecked(project, reason)
    }

    /// The report for a terminal of this width, with ANSI colours.
    #[must_use]
    pub fn text(&self, width: usize, is_quiet: bool) -> String {
        let verbosity = match (is_quiet, self.shows_details) {
            (true, _) => Verbosity::Quiet,
            (false, false) => Verbosity::Usual,
            (false, true) => Verbosity::Details,
        };
        self.secrets.mask_variables(&terminal::render(
            &self.content,
            &self.report,
            width,
            verbosity,
        ))
    }

    /// The findings and the pairs, for a CI system.
    #[must_use]
    pub fn cases(&self) -> Vec<Case> {
        let mut cases = junit_and_annotations::of(&self.content);
        for Case { name, message, details, .. } in &mut cases {
            for text in [name, message, details] {
                *text = self.secrets.mask_variables(text);
            }
        }
        cases
    }

    /// The kind of the first finding's advice, for Locklab's own tests.
    #[must_use]
    pub fn advice_kind(&self) -> Option<&'static str> {
        self.content.findings.first()?.advice
    }

    /// The report as a self-contained page.
    #[must_use]
    pub fn html(&self) -> String {
        let body = self.secrets.mask_variables(&html::render(&self.content).into_string());
        locklab_report::html::page_with(&self.report, &Html::from_already_escaped(body), self)
    }
}

fn unchecked(project: &Project, reason: &str) -> AppReport {
    let secrets = project.secrets.clone();
    let reason = &secrets.mask_message(reason);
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
        facts: scope::commands(project),
    };
    masking::messages(&mut content, &secrets);
    let parts = json_parts::unchecked(project, reason, &content.facts);
    let report = Report { answer: Some(content.headline.clone()), parts, ..Report::new(NAME) };
    AppReport { report: secrets.mask_report(report), content, shows_details: false, secrets }
}

impl AsRef<Report> for AppReport {
    fn as_ref(&self) -> &Report {
        &self.report
    }
}
