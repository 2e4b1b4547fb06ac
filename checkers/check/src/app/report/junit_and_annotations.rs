//! The report as test cases for a CI system: one for each finding, and for each pair without one.

use locklab_report::ci::{Case, Status};

use crate::app::{
    model::verdict::{Severity, Verdict},
    report::{
        content::{Conclusion, Content, FindingContent, PairContent},
        json_parts::checkable,
        terminal,
    },
};

pub(super) fn of(content: &Content) -> Vec<Case> {
    let findings = content.findings.iter().filter(|it| it.severity != Severity::Note);
    let pairs = content.pairs.iter().filter(|it| it.result != Conclusion::Fail);
    let mut cases: Vec<Case> = findings.map(finding).chain(pairs.map(pair)).collect();
    let is_explained = cases.iter().any(|it| it.status == Status::Inconclusive);
    if let Some(reason) = content.reason.as_ref().filter(|_| !is_explained) {
        cases.push(Case::new(checkable().text, Status::Inconclusive, reason));
    }
    cases
}

fn finding(finding: &FindingContent) -> Case {
    let operations = match &finding.operations {
        Some([name, _])
            if matches!(
                finding.id,
                Verdict::Retry | Verdict::Repeat | Verdict::LostEvent | Verdict::PartialLoss
            ) =>
        {
            format!("{name}: ")
        }
        Some(names) => format!("{}: ", names.join(" + ")),
        None => String::new(),
    };
    let status =
        if finding.severity == Severity::Failure { Status::Failed } else { Status::Warning };
    let mut case = Case::new(format!("{operations}{}", finding.id), status, &finding.title);
    case.details = terminal::render_finding(finding);
    case.location = finding.location().map(|it| (it.file.clone(), it.line));
    case
}

fn pair(pair: &PairContent) -> Case {
    let status = match pair.result {
        Conclusion::Pass if !pair.caveats.gaps.is_empty() => Status::Warning,
        Conclusion::Pass => Status::Passed,
        Conclusion::Fail => Status::Failed,
        Conclusion::Inconclusive => Status::Inconclusive,
        Conclusion::Skipped => Status::Skipped,
    };
    let mut case =
        Case::new(pair.name(), status, pair.reason.clone().unwrap_or_else(|| pair.summary()));
    case.details
        .extend(pair.caveats.lines().map(|(heading, text)| format!("\n{heading}: {text}.")));
    case
}
