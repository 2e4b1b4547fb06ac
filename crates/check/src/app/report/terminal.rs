//! Renders a report for a terminal. Only spaces make the layout, so it can be pasted into a ticket.

use std::{collections::BTreeSet, ffi::OsString};

use anstyle::{AnsiColor, Style};
use locklab_report::{Report, counted};
use textwrap::{Options, WordSeparator, WordSplitter, WrapAlgorithm};

use crate::{
    app::{
        model::verdict::{Severity, Verdict},
        report::content::{
            Conclusion, Content, Excerpt, Fact, FindingContent, Line, PairContent, REFUSED,
        },
    },
    engine::{
        flags::shell_words,
        text::{elide, shorten},
    },
};

const WIDTH: std::ops::RangeInclusive<usize> = 40..=100;
/// Without `--details`: the most differences after the first, and lines of a program's output.
const DIFFERENCES_MAX: usize = 3;
const EXCERPT_LINES_MAX: usize = 3;
/// Any further finding gets only its title.
const FULL_MAX: usize = 3;
const INDENT: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verbosity {
    Quiet,
    Usual,
    Details,
}

struct Writer {
    text: String,
    width: usize,
    verbosity: Verbosity,
}

/// The text ends before a fix that is still being tried.
pub(super) fn render(
    content: &Content,
    report: &Report,
    width: usize,
    verbosity: Verbosity,
) -> String {
    let mut writer =
        Writer { text: String::new(), width: width.clamp(*WIDTH.start(), *WIDTH.end()), verbosity };
    if content.result != Conclusion::Fail {
        let colour =
            if content.result == Conclusion::Pass { AnsiColor::Green } else { AnsiColor::Yellow };
        writer.paragraph(0, &content.headline, colour.on_default().bold());
        writer.reason(content.reason.as_deref());
    }
    let shows_all = verbosity == Verbosity::Details;
    let findings: Vec<&FindingContent> =
        content.findings.iter().filter(|finding| finding.is_notable || shows_all).collect();
    let (full, brief) =
        findings.split_at(if shows_all { findings.len() } else { findings.len().min(FULL_MAX) });
    if !full.iter().all(|finding| writer.finding(finding)) {
        return writer.text;
    }
    writer.further_findings(brief);
    writer.accepted(content);
    if content.result == Conclusion::Fail && content.reason.is_some() {
        writer.blank();
        writer.paragraph(0, "Not everything was checked:", Style::new());
        writer.reason(content.reason.as_deref());
    }
    if verbosity != Verbosity::Quiet {
        writer.scope(content, report);
        writer.pairs(content);
    }
    writer.text
}

/// One finding without colours, for a CI system.
pub(super) fn render_finding(finding: &FindingContent) -> String {
    let mut writer =
        Writer { text: String::new(), width: *WIDTH.end(), verbosity: Verbosity::Usual };
    writer.finding(finding);
    anstream::adapter::strip_str(&writer.text).to_string()
}

impl Writer {
    fn blank(&mut self) {
        if !self.text.is_empty() && self.verbosity != Verbosity::Quiet {
            self.text.push('\n');
        }
    }

    fn paragraph(&mut self, indent: usize, text: &str, style: Style) {
        self.wrapped(indent, indent, text, style);
    }

    /// Everything passes through here, because control characters could move the cursor.
    fn wrapped(&mut self, indent: usize, hanging: usize, text: &str, style: Style) {
        let indents = [indent, hanging].map(|it| " ".repeat(it));
        let options = Options::new(self.width)
            .initial_indent(&indents[0])
            .subsequent_indent(&indents[1])
            .word_separator(WordSeparator::AsciiSpace)
            .word_splitter(WordSplitter::NoHyphenation)
            .wrap_algorithm(WrapAlgorithm::FirstFit);
        for line in textwrap::wrap(&text.replace(char::is_control, " "), options) {
            self.text += &format!("{style}{}{style:#}\n", line.trim_end());
        }
    }

    /// A line to be copied, which is never broken.
    fn verbatim(&mut self, text: &str) {
        self.text += &format!("{}\n", text.replace(char::is_control, " "));
    }

    fn reason(&mut self, reason: Option<&str>) {
        for (number, line) in reason.into_iter().flat_map(str::lines).enumerate() {
            let mut line = line.to_owned();
            if let Some(first) = line.get_mut(..1).filter(|_| number == 0) {
                first.make_ascii_uppercase();
            }
            self.wrapped(
                0,
                if line.starts_with(' ') { 2 * INDENT } else { 0 },
                &line,
                Style::new(),
            );
        }
    }

    fn further_findings(&mut self, findings: &[&FindingContent]) {
        if !findings.is_empty() && self.verbosity != Verbosity::Quiet {
            self.blank();
            let count = counted(findings.len() as u64, "more finding", "more findings");
            self.paragraph(
                0,
                &format!("{count}, which --details and --html show in full:"),
                Style::new().bold(),
            );
        }
        for finding in findings {
            let place = finding
                .location()
                .map(|line| format!(" See {}:{}.", line.file, line.line))
                .unwrap_or_default();
            self.wrapped(
                0,
                INDENT,
                &format!("[{}] {}{place}", finding.tier, finding.title),
                Style::new(),
            );
        }
    }

    fn accepted(&mut self, content: &Content) {
        for (number, (heading, text)) in content.accepted_lines().enumerate() {
            if number == 0 {
                self.blank();
            }
            self.wrapped(0, INDENT, &format!("{heading}: {text}"), Style::new());
        }
    }

    /// Returns false if the rest of the finding is not known yet.
    fn finding(&mut self, finding: &FindingContent) -> bool {
        let style = match finding.severity {
            Severity::Failure => AnsiColor::Red.on_default().bold(),
            Severity::Warning => AnsiColor::Yellow.on_default().bold(),
            Severity::Note | Severity::Accepted => Style::new(),
        };
        self.blank();
        self.paragraph(0, &finding.title, style);
        if self.verbosity == Verbosity::Quiet {
            return true;
        }
        let shows_all = self.verbosity == Verbosity::Details;
        let others = finding.differences.get(1..).unwrap_or_default();
        let shown = if shows_all { others.len() } else { others.len().min(DIFFERENCES_MAX) };
        for (number, difference) in others[..shown].iter().enumerate() {
            let more = others.len() - shown;
            let rest = if number + 1 == shown && more > 0 {
                format!(" ({more} more)")
            } else {
                String::new()
            };
            self.wrapped(INDENT, 2 * INDENT, &format!("{}.{rest}", difference.text), Style::new());
        }
        let remarks = finding
            .relevance()
            .map(str::to_owned)
            .into_iter()
            .chain(finding.other_pairs())
            .chain(finding.other_harms.iter().map(|title| format!("Also: {title}")));
        remarks.for_each(|remark| self.wrapped(INDENT, 2 * INDENT, &remark, Style::new()));
        if finding.severity == Severity::Note {
            return true;
        }
        self.steps(finding, if shows_all { &finding.schedule } else { &finding.conflict });
        finding.excerpts.iter().for_each(|it| self.excerpt(it));
        self.blank();
        let ignore = finding.ignore.as_ref().map(|it| {
            format!("If that is harmless: --ignore {}", shell_words(&[OsString::from(it)]))
        });
        if let Some((anomaly, cause)) = finding.anomaly.zip(finding.cause.as_ref()) {
            self.paragraph(0, &format!("{anomaly}: {cause}"), Style::new());
        }
        // What a refused operation leaves is often harmless, such as an audit row.
        let is_ignore_first = finding.id == Verdict::Leftover;
        ignore.iter().filter(|_| is_ignore_first).for_each(|it| self.verbatim(it));
        if finding.is_fix_pending {
            return false;
        }
        if let Some(fix) = &finding.fix {
            let guide = finding.guide.map(|it| format!(" See Locklab's {it}.")).unwrap_or_default();
            self.paragraph(0, &format!("{}: {}{guide}", fix.status, fix.text), Style::new().bold());
        }
        ignore.iter().filter(|_| !is_ignore_first).for_each(|it| self.verbatim(it));
        finding.source_hint.iter().for_each(|it| self.paragraph(0, it, Style::new()));
        finding.replay_flag().iter().for_each(|flag| self.verbatim(&format!("Replay: add {flag}")));
        true
    }

    /// The columns overlap, because half a terminal is too narrow for SQL.
    fn steps(&mut self, finding: &FindingContent, lines: &[Line]) {
        let actors: Vec<usize> =
            lines.iter().map(|it| it.actor).collect::<BTreeSet<_>>().into_iter().collect();
        if actors.is_empty() {
            return;
        }
        let offset = self.width * 3 / 8 / (actors.len() - 1).max(1);
        let indent = |actor: usize| {
            INDENT + offset * actors.iter().position(|it| *it == actor).unwrap_or_default()
        };
        let requests = |actor: usize| {
            lines
                .iter()
                .filter(|it| it.actor == actor)
                .filter_map(|it| it.request.as_ref())
                .collect::<BTreeSet<_>>()
        };
        let mut heading = String::new();
        for &actor in &actors {
            let request = requests(actor)
                .first()
                .filter(|_| requests(actor).len() == 1)
                .map(|it| format!(": {it}"));
            let room =
                if Some(&actor) == actors.last() { self.width - indent(actor) } else { offset - 1 };
            let title =
                shorten(&format!("{}{}", finding.actors[actor], request.unwrap_or_default()), room);
            heading = format!("{heading:width$}{title}", width = indent(actor));
        }
        self.blank();
        self.wrapped(0, 0, &heading, Style::new().bold());
        let mut last_requests = vec![None; finding.actors.len()];
        for line in lines {
            let indent = indent(line.actor);
            let room = self.width - indent - INDENT;
            if line.request.is_some()
                && requests(line.actor).len() > 1
                && std::mem::replace(&mut last_requests[line.actor], line.request.clone())
                    != line.request
            {
                self.paragraph(
                    indent,
                    &shorten(line.request.as_deref().unwrap_or_default(), room),
                    Style::new().bold(),
                );
            }
            self.step(line, indent, room);
        }
    }

    fn step(&mut self, line: &Line, indent: usize, room: usize) {
        let shows_all = self.verbosity == Verbosity::Details;
        let result = line
            .result
            .as_ref()
            .map(|it| format!("-> {}", if shows_all { it.clone() } else { shorten(it, room - 3) }));
        let result = result.unwrap_or_default();
        let statement = match (&line.remark, &line.statement) {
            (Some(remark), _) => format!("-- {remark}"),
            (None, Some(statement)) if shows_all => statement.clone(),
            // Two lines, of which wrapping leaves a part unused.
            _ => {
                elide(&line.brief, (2 * room - result.chars().count()).saturating_sub(12).max(room))
            }
        };
        self.wrapped(indent, indent + INDENT, &format!("{statement} {result}"), Style::new());
        if let Some(origin) = line.origin() {
            let origin =
                if shows_all || !line.source.is_empty() { origin } else { shorten(&origin, room) };
            // A long path moves left, because a broken one cannot be clicked or copied.
            let longest = origin.split(' ').map(|it| it.chars().count()).max().unwrap_or_default();
            let indent = indent.min(self.width.saturating_sub(longest + 2 * INDENT));
            self.wrapped(
                indent + INDENT,
                indent + 2 * INDENT,
                &origin,
                AnsiColor::Cyan.on_default(),
            );
        }
    }

    fn excerpt(&mut self, Excerpt { title, lines }: &Excerpt) {
        self.blank();
        self.paragraph(0, &format!("{title}:"), Style::new());
        if self.verbosity == Verbosity::Details {
            return lines.iter().for_each(|it| self.wrapped(INDENT, 2 * INDENT, it, Style::new()));
        }
        // The lines that name an error say more than the frames of its trace.
        let names_error = |it: &&String| {
            ["Error", "Exception", "error:", ".errors.", " got "]
                .iter()
                .any(|word| it.contains(word))
                && !it.starts_with("at ")
        };
        let mut shown: Vec<&String> = lines.iter().filter(names_error).collect();
        if shown.is_empty() {
            shown.extend(lines);
        }
        for line in &shown[shown.len().saturating_sub(EXCERPT_LINES_MAX)..] {
            self.paragraph(INDENT, &shorten(line, self.width - INDENT), Style::new());
        }
    }

    fn scope(&mut self, content: &Content, report: &Report) {
        let shows_all = self.verbosity == Verbosity::Details;
        if content.pairs.is_empty() && !shows_all {
            return;
        }
        self.blank();
        for (heading, text) in content.recording_lines() {
            self.wrapped(0, INDENT, &format!("{heading}: {text}."), Style::new());
        }
        // The first line of a pass has named the gaps.
        let named = if content.result == Conclusion::Pass { content.caveats.gaps.len() } else { 0 };
        for (heading, text) in content.caveats.lines().skip(named) {
            self.wrapped(0, INDENT, &format!("{heading}: {text}."), Style::new());
        }
        let is_brief = content.result == Conclusion::Fail && !shows_all;
        let is_shown = |it: &&Fact| it.name == REFUSED || !is_brief && (it.is_notable || shows_all);
        for fact in content.facts.iter().filter(is_shown) {
            self.wrapped(0, INDENT, &format!("{}: {}.", fact.name, fact.text), Style::new());
        }
        if is_brief {
            let schedules = counted(
                content.pairs.iter().map(|it| it.schedules()).sum::<usize>() as u64,
                "schedule",
                "schedules",
            );
            return self.paragraph(
                0,
                &format!("Ran {schedules}. --details and --html show every step. To let the check pass with these findings, add --accept once."),
                Style::new(),
            );
        }
        if shows_all {
            let servers: Vec<&str> = report.servers.iter().map(|it| it.version.as_str()).collect();
            self.wrapped(
                0,
                INDENT,
                &format!("Versions: Locklab {}, {}.", report.version, servers.join(", ")),
                Style::new(),
            );
        }
    }

    fn pairs(&mut self, content: &Content) {
        if !content.pairs.iter().any(|it| it.operations.is_some()) {
            return;
        }
        // A recording has hundreds of pairs of different requests.
        let is_routine = |pair: &&PairContent| {
            let is_mixed = pair.operations.as_ref().is_some_and(|[one, other]| one != other);
            content.recording.is_some()
                && is_mixed
                && matches!(pair.result, Conclusion::Pass | Conclusion::Skipped)
                && self.verbosity != Verbosity::Details
        };
        let (routine, listed): (Vec<&PairContent>, Vec<&PairContent>) =
            content.pairs.iter().partition(is_routine);
        let rows = listed.iter().map(|it| [it.name(), it.schedules().to_string(), it.summary()]);
        let rows: Vec<[String; 3]> =
            [["Pair", "Schedules", "Result"].map(str::to_owned)].into_iter().chain(rows).collect();
        let lengths = rows.iter().map(|[name, ..]| name.chars().count());
        let width = lengths.filter(|length| *length <= self.width / 2).max().unwrap_or_default();
        self.blank();
        for (number, [name, schedules, result]) in rows.iter().enumerate() {
            let style = if number == 0 { Style::new().bold() } else { Style::new() };
            // A name that is too long for its column gets a line of its own.
            let name = if name.chars().count() > width {
                self.wrapped(0, INDENT, name, style);
                ""
            } else {
                name
            };
            self.wrapped(0, width + 13, &format!("{name:width$}  {schedules:>9}  {result}"), style);
        }
        if !routine.is_empty() {
            let count = counted(routine.len() as u64, "pair", "pairs");
            self.paragraph(
                0,
                &format!("No finding in {count} of different requests, which --details lists."),
                Style::new(),
            );
        }
    }
}
