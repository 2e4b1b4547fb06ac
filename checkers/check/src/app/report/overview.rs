//! The list of all findings, with which a report of several begins.

use std::collections::BTreeMap;

use anstyle::Style;
use locklab_report::counted;

use crate::{
    app::{
        diagnosis::source_files::SourceLine,
        model::verdict::{Severity, Verdict},
        report::{
            content::FindingContent,
            short_names::ShortNames,
            steps_text,
            text_writer::{INDENT, Writer},
        },
    },
    engine::text::{elide, list},
};

/// With fewer findings, there is no list.
pub(super) const LISTED_MIN: usize = 3;
/// So many findings have their cause in the list, unless they are printed in full.
const EXPLAINED_MAX: usize = 5;

/// How many findings there are, and how to read an entry.
pub(super) fn heading<'a>(findings: impl Iterator<Item = &'a FindingContent>) -> String {
    let mut counts: BTreeMap<Severity, u64> = BTreeMap::new();
    findings.for_each(|finding| *counts.entry(finding.severity).or_default() += 1);
    let counts = counts
        .iter()
        .map(|(severity, count)| counted(*count, &severity.to_string(), &format!("{severity}s")));
    format!("{}. How operations A + B differ from a serial run:", list(counts.collect()))
}

/// The operations of a finding, and its gravest harm.
pub(super) fn entry(finding: &FindingContent, names: &ShortNames) -> String {
    let severity = if finding.severity == Severity::Failure {
        String::new()
    } else {
        format!("({}) ", finding.severity)
    };
    let more = match finding.distinct_pairs().count() {
        ..=1 => String::new(),
        count => format!(" (+{})", counted(count as u64 - 1, "pair", "pairs")),
    };
    let pair = finding.operations.as_ref().map(|pair| match finding.id {
        Verdict::Retry | Verdict::Repeat | Verdict::LostEvent | Verdict::PartialLoss => {
            format!("{}{more}: ", pair[0])
        }
        _ => format!("{}{more}: ", names.pair(pair)),
    });
    let also = finding
        .other_summaries
        .first()
        .map(|other| format!("; in another pair, {other}"))
        .unwrap_or_default();
    format!("{severity}{}{}{also}", pair.unwrap_or_default(), finding.summary)
}

/// The first `full` findings follow in full. An entry has its source line if it then takes no more
/// than `lines_max` lines, or no further one.
pub(super) fn write(
    writer: &mut Writer,
    findings: &[&FindingContent],
    names: &ShortNames,
    full: usize,
    lines_max: usize,
) {
    writer.blank();
    writer.paragraph(0, &heading(findings.iter().copied()), Style::new().bold());
    let digits = findings.len().to_string().len();
    let indent = digits + ". ".len();
    for (index, finding) in findings.iter().enumerate() {
        let mut text = format!("{:digits$}. {}", index + 1, entry(finding, names));
        let height =
            |text: &str| writer.measure(|draft| draft.wrapped(0, indent, text, Style::new()));
        let source = finding.culprit().and_then(|line| line.source.last());
        if let Some(SourceLine { file, line, .. }) = source.filter(|_| index >= EXPLAINED_MAX) {
            // Without its folder, a name such as `views.py` fits many files.
            let end = file.rmatch_indices('/').nth(1).map_or(&file[..], |(at, _)| &file[at + 1..]);
            let paths = [file, end];
            let mut located = paths.into_iter().map(|path| format!("{text} (see {path}:{line})"));
            text = located.find(|it| height(it) <= height(&text).max(lines_max)).unwrap_or(text);
        }
        writer.wrapped(0, indent, &text, Style::new());
        if (full..EXPLAINED_MAX).contains(&index) {
            write_cause(writer, finding, indent + INDENT);
        }
    }
}

/// The cause, and the first and the last step that it blames: a fix must span them.
fn write_cause(writer: &mut Writer, finding: &FindingContent, indent: usize) {
    finding.cause.iter().for_each(|cause| writer.paragraph(indent, cause, Style::new()));
    let mut culprits = finding.conflict.iter().filter(|line| line.is_culprit);
    let room = writer.width - indent;
    for line in [culprits.next(), culprits.next_back()].into_iter().flatten() {
        let text = match &line.source[..] {
            [] => elide(line.outline(room), room),
            sources => format!("{} at {}", line.action, locations(sources)),
        };
        steps_text::write_origin(writer, indent, &text);
    }
}

/// For example, "db.py:7, from line 31".
fn locations(sources: &[SourceLine]) -> String {
    let mut previous = None;
    let texts = sources.iter().map(|SourceLine { file, line, .. }| {
        if previous.replace(file) == Some(file) {
            format!("line {line}")
        } else {
            format!("{file}:{line}")
        }
    });
    Vec::from_iter(texts).join(", from ")
}
