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
    let also =
        finding.other_summaries.first().map(|other| format!("; or {other}")).unwrap_or_default();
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
            let paths = [file, file.rsplit('/').next().unwrap_or(file)];
            let mut located = paths.into_iter().map(|path| format!("{text} ({path}:{line})"));
            text = located.find(|it| height(it) <= height(&text).max(lines_max)).unwrap_or(text);
        }
        writer.wrapped(0, indent, &text, Style::new());
        if (full..EXPLAINED_MAX).contains(&index) {
            write_cause(writer, finding, indent + INDENT);
        }
    }
}

fn write_cause(writer: &mut Writer, finding: &FindingContent, indent: usize) {
    finding.cause.iter().for_each(|cause| writer.paragraph(indent, cause, Style::new()));
    if let Some(line) = finding.culprit() {
        let room = writer.width - indent;
        steps_text::write_origin(
            writer,
            indent,
            &blamed_lines(finding)
                .or_else(|| line.origin())
                .unwrap_or_else(|| elide(line.outline(room), room)),
        );
    }
}

/// The lines of all steps that the explanation blames, if they are several: a fix must span them.
fn blamed_lines(finding: &FindingContent) -> Option<String> {
    let culprits = finding.conflict.iter().filter(|line| line.is_culprit);
    let mut sources = Vec::from_iter(culprits.filter_map(|line| {
        // A helper's caller says more, unless it is in another package.
        let package = line.source.first()?.file.split('/').next();
        line.source
            .iter()
            .rfind(|source| !source.is_package || source.file.split('/').next() == package)
    }));
    sources.dedup();
    let files = sources.chunk_by(|one, other| one.file == other.file).map(|lines| {
        let numbers = lines.iter().map(|source| source.line.to_string());
        format!("{}:{}", lines[0].file, list(numbers.collect()))
    });
    (sources.len() > 1).then(|| Vec::from_iter(files).join(", then "))
}
