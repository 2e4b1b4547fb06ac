//! Hides the secrets of a recording in every text of a report that comes from the application.

use std::iter;

use crate::app::{
    judge::comparison::difference::{Difference, DifferenceKind},
    project::settings::Project,
    report::content::{Content, DifferenceContent, FindingContent, Line, PairContent},
    results::recording_summary::RecordingSummary,
};

pub(super) fn mask(content: &mut Content, project: &Project) {
    if project.recording.is_none() {
        return;
    }
    let Content { headline, reason, findings, accepted, recording, pairs, caveats, facts, .. } =
        content;
    let mut texts: Vec<&mut String> = iter::once(headline).chain(reason).collect();
    texts.extend(findings.iter_mut().flat_map(of_finding));
    texts.extend(accepted.iter_mut().map(|finding| &mut finding.title));
    texts.extend(facts.iter_mut().map(|fact| &mut fact.text));
    texts.extend(caveats.gaps.iter_mut().map(|gap| &mut gap.text));
    for PairContent { reason, caveats, .. } in pairs {
        texts.extend(reason.iter_mut().chain(caveats.gaps.iter_mut().map(|gap| &mut gap.text)));
    }
    if let Some(RecordingSummary { left_out, failure, .. }) = recording {
        texts.extend(
            failure.iter_mut().chain(left_out.iter_mut().map(|left_out| &mut left_out.reason)),
        );
    }
    for text in texts {
        *text = project.mask(text);
    }
}

fn of_finding(finding: &mut FindingContent) -> Vec<&mut String> {
    let FindingContent {
        title,
        other_harms,
        differences,
        excerpts,
        conflict,
        schedule,
        ignore,
        ..
    } = finding;
    let mut texts: Vec<&mut String> = iter::once(title).chain(other_harms).chain(ignore).collect();
    texts.extend(excerpts.iter_mut().flat_map(|excerpt| &mut excerpt.lines));
    for Line { statement, brief, result, request, comment, .. } in
        conflict.iter_mut().chain(schedule)
    {
        texts
            .extend(iter::once(brief).chain(statement).chain(result).chain(request).chain(comment));
    }
    for DifferenceContent { text, difference: Difference { name, row, kind, .. } } in differences {
        texts.extend([text, name].into_iter().chain(row.iter_mut().map(|(_, value)| value)));
        if let DifferenceKind::Changed { cells } = kind {
            texts.extend(
                cells.iter_mut().flat_map(|cell| [&mut cell.value, &mut cell.serial_value]),
            );
        }
    }
    texts
}
