//! One finding in a text report.

use anstyle::{AnsiColor, Style};

use crate::{
    app::{
        model::verdict::{Severity, Verdict},
        report::{
            content::{DifferenceContent, Excerpt, FindingContent},
            short_names::ShortNames,
            steps_text,
            text_writer::{INDENT, Verbosity, Writer},
        },
    },
    engine::{flags::shell_words, text::shorten},
};

/// Without `--details`: the most differences after the first, and lines of a program's output.
const DIFFERENCES_MAX: usize = 3;
const EXCERPT_LINES_MAX: usize = 3;
const PAIRS_MAX: usize = 12;

#[derive(Clone, Copy)]
pub(super) struct FindingText<'a> {
    pub finding: &'a FindingContent,
    pub names: &'a ShortNames,
    /// Its number in the list of findings, if there is one.
    pub number: Option<usize>,
    /// Whether the report is short of lines.
    pub is_compact: bool,
}

impl FindingText<'_> {
    /// Returns false if its fix is not known yet.
    pub(super) fn write(self, writer: &mut Writer) -> bool {
        self.write_evidence(writer);
        let is_whole =
            writer.verbosity == Verbosity::Quiet || self.finding.severity == Severity::Note;
        if !is_whole && !self.finding.is_fix_pending {
            self.write_advice(writer);
        }
        is_whole || !self.finding.is_fix_pending
    }

    /// Everything before the fix.
    pub(super) fn write_evidence(self, writer: &mut Writer) {
        let Self { finding, number, is_compact, .. } = self;
        let style = match finding.severity {
            Severity::Failure => AnsiColor::Red.on_default().bold(),
            Severity::Warning => AnsiColor::Yellow.on_default().bold(),
            Severity::Note | Severity::Accepted => Style::new(),
        };
        writer.blank();
        let number = number.map(|number| format!("{number}. ")).unwrap_or_default();
        writer.paragraph(0, &(number + &finding.title), style);
        if writer.verbosity == Verbosity::Quiet {
            return;
        }
        for remark in self.remarks(writer.verbosity) {
            writer.wrapped(INDENT, 2 * INDENT, &remark, Style::new());
        }
        if finding.severity == Severity::Note {
            return;
        }
        steps_text::write(writer, finding, is_compact);
        finding.excerpts.iter().for_each(|it| excerpt(writer, it));
        if !is_compact {
            writer.blank();
        }
        let cause = finding
            .anomaly
            .zip(finding.cause.as_ref())
            .map(|(anomaly, cause)| format!("{anomaly}: {cause}"));
        for sentence in cause.as_deref().into_iter().chain(finding.basis()) {
            writer.paragraph(0, sentence, Style::new());
        }
        // What a refused operation leaves is often harmless, such as an audit row.
        if finding.id == Verdict::Leftover {
            self.write_ignore(writer);
        }
    }

    /// The further differences and pairs.
    fn remarks(self, verbosity: Verbosity) -> Vec<String> {
        let finding = self.finding;
        let [differences_max, pairs_max, harms_max] = match verbosity {
            Verbosity::Details => [usize::MAX; 3],
            _ if self.is_compact => [1, 1, 0],
            _ => [DIFFERENCES_MAX, PAIRS_MAX, DIFFERENCES_MAX],
        };
        let text = |it: &DifferenceContent| {
            // Without its row, it would contradict the title.
            let needs_row = it.difference.name == finding.differences[0].difference.name;
            format!("{}.", if self.is_compact && !needs_row { &it.summary } else { &it.text })
        };
        let mut remarks = Vec::from_iter(finding.differences.iter().skip(1).map(text));
        let more = remarks.split_off(remarks.len().min(differences_max)).len();
        if let Some(last) = remarks.last_mut().filter(|_| more > 0) {
            *last += &format!(" ({more} more)");
        }
        remarks.extend(finding.other_order.clone());
        remarks.extend(finding.relevance.map(str::to_owned));
        remarks.extend(finding.other_pairs(self.names, pairs_max));
        remarks.extend(
            finding.other_harms.iter().take(harms_max).map(|title| format!("Also: {title}")),
        );
        remarks
    }

    fn write_advice(self, writer: &mut Writer) {
        let finding = self.finding;
        if let Some(question) = &finding.question {
            writer.paragraph(0, &question.text, Style::new().bold());
            writer.paragraph(INDENT, &question.if_broken, Style::new());
            writer.paragraph(INDENT, &question.if_correct, Style::new());
        }
        if let Some(fix) = &finding.fix {
            let guide = finding
                .guide
                .filter(|_| !self.is_compact)
                .map(|it| format!(" See Locklab's {it}."))
                .unwrap_or_default();
            writer.paragraph(
                0,
                &format!("{}: {}{guide}", fix.status, fix.text),
                Style::new().bold(),
            );
        }
        if finding.id != Verdict::Leftover {
            self.write_ignore(writer);
        }
        finding
            .source_hint
            .iter()
            .filter(|_| self.number.is_none())
            .for_each(|it| writer.paragraph(0, it, Style::new()));
        finding
            .replay_flag()
            .iter()
            .for_each(|flag| writer.verbatim(&format!("Replay: add {flag}")));
    }

    fn write_ignore(self, writer: &mut Writer) {
        if let Some(names) = &self.finding.ignore {
            writer.verbatim(&format!(
                "If that is harmless: --ignore {}",
                shell_words(&[names.into()])
            ));
        }
    }
}

fn excerpt(writer: &mut Writer, Excerpt { title, lines }: &Excerpt) {
    writer.blank();
    writer.paragraph(0, &format!("{title}:"), Style::new());
    if writer.verbosity == Verbosity::Details {
        return lines.iter().for_each(|it| writer.wrapped(INDENT, 2 * INDENT, it, Style::new()));
    }
    // The lines that name an error say more than the frames of its trace.
    let names_error = |it: &&String| {
        ["Error", "Exception", "error:", ".errors.", " got "].iter().any(|word| it.contains(word))
            && !it.starts_with("at ")
    };
    let mut shown: Vec<&String> = lines.iter().filter(names_error).collect();
    if shown.is_empty() {
        shown.extend(lines);
    }
    for line in &shown[shown.len().saturating_sub(EXCERPT_LINES_MAX)..] {
        writer.paragraph(INDENT, &shorten(line, writer.width - INDENT), Style::new());
    }
}
