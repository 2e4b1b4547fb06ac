//! The text of `locklab check`: the result once, each mistake with its fix and schedule, and one
//! line for each trial that passed.

use std::fmt::{self, Display};

use anstyle::Style;

use super::{style, write_part};
use crate::{
    Check, CheckResult, Part, Picture, Report, sentence::capitalized, subject::Subject,
    word_wrap::wrap,
};

/// The report of `locklab check` as text. It takes a width, as [`Text`](super::Text) does.
#[derive(Debug, Clone, Copy)]
pub struct CheckText<'a> {
    /// The report.
    pub report: &'a Report,
    /// Whether only the results that affect the exit code are written.
    pub quiet: bool,
}

impl Display for CheckText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write(f, self.report, self.quiet)
    }
}

fn write(f: &mut fmt::Formatter<'_>, report: &Report, quiet: bool) -> fmt::Result {
    let bold = Style::new().bold();
    write!(f, "{bold}")?;
    wrap(f, 0, &report.answer.clone().unwrap_or_else(|| report.passed()))?;
    write!(f, "{bold:#}")?;

    let position = |check: &Check| {
        let id = format!("failure.{}", check.claim.id.as_str());
        report.parts.iter().position(|part| part.id.as_str() == id)
    };
    let with_result = |result| report.checks().filter(move |check| check.result == result);
    // The parts are in the order in which to fix the mistakes.
    let mut failed: Vec<_> =
        with_result(CheckResult::Failed).map(|it| (position(it), it)).collect();
    failed.sort_by_key(|(position, _)| *position);
    for (position, check) in &failed {
        write_finding(f, check)?;
        if let Some(position) = position.filter(|_| !quiet) {
            write_schedule(f, &report.parts[position])?;
        }
    }
    for check in with_result(CheckResult::Inconclusive) {
        write_finding(f, check)?;
    }
    for (index, check) in with_result(CheckResult::Passed).enumerate() {
        if index == 0 {
            writeln!(f, "\n{bold}Passed{bold:#}")?;
        }
        write!(f, "  ")?;
        wrap(f, 4, &format!("{} ({})", check.claim, check.seen))?;
    }
    if quiet {
        return Ok(());
    }
    for (index, part) in report.parts.iter().enumerate() {
        if !part.checks.is_empty() {
            super::write_tables(f, part)?;
        } else if failed.iter().all(|(position, _)| *position != Some(index)) {
            writeln!(f)?;
            write_part(f, part, Subject::UserCode)?;
        }
    }
    let servers: String = report.servers.iter().map(|it| format!(", {}", it.version)).collect();
    writeln!(f)?;
    wrap(f, 0, &format!("locklab {}{servers}", report.version))
}

/// Says what happened, and not the claim that it refutes.
fn write_finding(f: &mut fmt::Formatter<'_>, check: &Check) -> fmt::Result {
    let style = style(check.result, Subject::UserCode);
    let trial = check.claim.label.as_ref().unwrap_or(&check.claim.text);
    writeln!(f)?;
    write!(f, "{style}")?;
    wrap(f, 0, &format!("{}: {trial}", capitalized(check.result.words())))?;
    write!(f, "{style:#}")?;

    write!(f, "  ")?;
    wrap(f, 2, &capitalized(&check.seen))?;
    if let Some(fix) = &check.fix {
        write!(f, "  ")?;
        wrap(f, 2, &format!("Fix: {fix}"))?;
    }
    Ok(())
}

fn write_schedule(f: &mut fmt::Formatter<'_>, part: &Part) -> fmt::Result {
    for table in &part.tables {
        writeln!(f)?;
        table.fmt(f)?;
    }
    for picture in &part.pictures {
        if let Picture::Timeline(timeline) = picture {
            writeln!(f)?;
            timeline.fmt(f)?;
        }
    }
    Ok(())
}
