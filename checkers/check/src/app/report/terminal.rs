//! Renders a report for a terminal. Only spaces make the layout, so it can be pasted into a ticket.

use std::iter;

use anstyle::{AnsiColor, Style};
use locklab_report::{Report, counted};

use crate::app::report::{
    content::{Conclusion, Content, Fact, FindingContent, REFUSED},
    finding_text::FindingText,
    lock_text, overview,
    short_names::ShortNames,
    text_writer::{INDENT, Verbosity, Writer},
};

const WIDTH: std::ops::RangeInclusive<usize> = 40..=100;
/// Any further finding is only in the list.
const FULL_MAX: usize = 3;
/// A longer report becomes compact, and then prints fewer findings in full.
const LINES_MAX: usize = 120;
/// The lines that are reserved for a fix and the flag that replays it. The layout must not depend on
/// the fixes, because the start of the text is printed while they are tried.
const ADVICE_LINES: usize = 5;
/// More pairs, and those of a recording, are only counted.
const PAIRS_MAX: usize = 15;

#[derive(Clone, Copy)]
struct Layout {
    /// How many findings are printed in full.
    full: usize,
    is_compact: bool,
    /// How many lines an entry of the list may take to have its source line.
    entry_lines: usize,
}

/// The text ends before a fix that is still being tried.
pub(super) fn render(
    content: &Content,
    report: &Report,
    width: usize,
    verbosity: Verbosity,
) -> String {
    let mut writer = Writer::new(width.clamp(*WIDTH.start(), *WIDTH.end()), verbosity);
    if content.result != Conclusion::Fail {
        let colour = if content.is_clean_pass() { AnsiColor::Green } else { AnsiColor::Yellow };
        writer.paragraph(0, &content.headline, colour.on_default().bold());
        writer.reason(content);
    }
    let shows_all = verbosity == Verbosity::Details;
    let findings: Vec<&FindingContent> =
        content.findings.iter().filter(|finding| finding.is_notable || shows_all).collect();
    let names = &content.short_names();
    let has_list = findings.len() >= overview::LISTED_MIN && verbosity != Verbosity::Quiet;
    let hint =
        findings.iter().take(FULL_MAX).find_map(|finding| finding.source_hint).filter(|_| has_list);
    let used = writer.text.lines().count()
        + writer.measure(|draft| draft.footer(content, report, hint))
        + 1;
    let Layout { full, is_compact, entry_lines } = match verbosity {
        Verbosity::Usual if has_list => {
            layout(&writer, &findings, names, LINES_MAX.saturating_sub(used))
        }
        _ => Layout { full: findings.len(), is_compact: false, entry_lines: 2 },
    };
    if has_list {
        overview::write(&mut writer, &findings, names, full, entry_lines);
    }
    let mut texts = (1..=full).zip(findings).map(|(number, finding)| FindingText {
        finding,
        names,
        number: has_list.then_some(number),
        is_compact,
    });
    if texts.all(|text| text.write(&mut writer)) {
        writer.footer(content, report, hint);
    }
    writer.text
}

/// The most generous layout in which the findings take at most `room` lines, or else the tightest.
fn layout(
    writer: &Writer,
    findings: &[&FindingContent],
    names: &ShortNames,
    room: usize,
) -> Layout {
    let fits = |&Layout { full, is_compact, entry_lines }: &Layout| {
        let lines = writer.measure(|draft| {
            overview::write(draft, findings, names, full, entry_lines);
            for (number, finding) in (1..=full).zip(findings) {
                FindingText { finding, names, number: Some(number), is_compact }
                    .write_evidence(draft);
            }
        });
        lines + full * (ADVICE_LINES + usize::from(!is_compact)) <= room
    };
    let compact = |full, entry_lines| Layout { full, is_compact: true, entry_lines };
    let generous = Layout { is_compact: false, ..compact(FULL_MAX, 2) };
    let tighter = (1..=FULL_MAX).rev().flat_map(|full| [compact(full, 2), compact(full, 1)]);
    iter::once(generous).chain(tighter).find(fits).unwrap_or(compact(1, 1))
}

/// One finding without colours, for a CI system.
pub(super) fn render_finding(finding: &FindingContent) -> String {
    let mut writer = Writer::new(*WIDTH.end(), Verbosity::Usual);
    FindingText { finding, names: &ShortNames::default(), number: None, is_compact: false }
        .write(&mut writer);
    anstream::adapter::strip_str(&writer.text).to_string()
}

impl Writer {
    /// Everything after the findings. `source_hint` is given once for a list of them.
    fn footer(&mut self, content: &Content, report: &Report, source_hint: Option<&str>) {
        source_hint.into_iter().for_each(|hint| self.paragraph(0, hint, Style::new()));
        self.accepted(content);
        if content.result == Conclusion::Fail && content.reason.is_some() {
            self.blank();
            self.paragraph(0, "Not everything was checked:", Style::new());
            self.reason(content);
        }
        if self.verbosity != Verbosity::Quiet {
            lock_text::write(self, &content.locks);
            self.scope(content, report);
            self.pairs(content);
        }
    }

    /// It begins with a capital, unless its first word is the user's.
    fn reason(&mut self, content: &Content) {
        let reason = content.reason.as_deref().unwrap_or_default();
        let word = reason.split([' ', ',']).next().unwrap_or_default();
        let mut names = content.pairs.iter().flat_map(|pair| pair.operations.iter().flatten());
        let is_prose =
            word.chars().all(|it| it.is_ascii_lowercase()) && names.all(|name| name != word);
        for (number, line) in reason.lines().enumerate() {
            let mut line = line.to_owned();
            if let Some(first) = line.get_mut(..1).filter(|_| number == 0 && is_prose) {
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

    fn accepted(&mut self, content: &Content) {
        for (number, (heading, text)) in content.accepted_lines().enumerate() {
            if number == 0 {
                self.blank();
            }
            self.wrapped(0, INDENT, &format!("{heading}: {text}"), Style::new());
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
        let is_brief = content.result == Conclusion::Fail && !shows_all;
        let mut caveats = Vec::from_iter(content.caveats.lines().skip(named));
        let excused = format!(
            "{} schedules, for reasons that --details gives",
            content.caveats.excused_schedules()
        );
        if is_brief && content.caveats.excuses.len() > 1 {
            caveats.splice(content.caveats.gaps.len().., [("Excused", &excused)]);
        }
        for (heading, text) in caveats {
            self.wrapped(0, INDENT, &format!("{heading}: {text}."), Style::new());
        }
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
            let mut failed = content.pairs.iter().filter(|it| it.result == Conclusion::Fail);
            let left_out = if failed.any(|it| it.two_pauses.left_out > 0) {
                " Schedules with two pauses were left out and may show more, so check again after the fix."
            } else {
                ""
            };
            return self.paragraph(
                0,
                &format!("Ran {schedules}.{left_out} --details and --html show every step. To let the check pass with these findings, run it once with --accept."),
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
        if self.verbosity != Verbosity::Details
            && (content.recording.is_some() || content.pairs.len() > PAIRS_MAX)
        {
            return self.paragraph(
                0,
                &format!("{}. --details lists them.", content.pair_counts()),
                Style::new(),
            );
        }
        let rows =
            content.pairs.iter().map(|it| [it.name(), it.schedules().to_string(), it.summary()]);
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
    }
}
