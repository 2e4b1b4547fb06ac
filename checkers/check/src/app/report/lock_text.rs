//! The Redis locks in a text report.

use anstyle::{AnsiColor, Style};

use crate::app::report::{
    content::locks::{CheckContent, LockContent, Status},
    lock_content, steps_text,
    text_writer::{INDENT, Verbosity, Writer},
};

pub(super) fn write(writer: &mut Writer, locks: &[LockContent]) {
    if locks.is_empty() {
        return;
    }
    writer.blank();
    writer.paragraph(0, lock_content::HEADING, Style::new().bold());
    for lock in locks {
        writer.blank();
        writer.wrapped(
            0,
            2 * INDENT,
            &format!("{}, {}", lock.key, lock.description()),
            Style::new(),
        );
        for checks in lock.checks.chunk_by(|one, other| {
            one.text == other.text && one.others.is_empty() && other.others.is_empty()
        }) {
            write_checks(writer, checks);
        }
    }
    if let Some(hint) = lock_content::hint(locks) {
        writer.blank();
        writer.paragraph(0, &hint, Style::new());
    }
}

/// They all have the same text.
fn write_checks(writer: &mut Writer, checks: &[CheckContent]) {
    let check @ CheckContent { status, .. } = &checks[0];
    let ids = Vec::from_iter(checks.iter().map(|check| check.id.to_string())).join(", ");
    let style = match status {
        Status::Fault => AnsiColor::Red.on_default(),
        Status::NotChecked | Status::Unclear => AnsiColor::Yellow.on_default(),
        Status::Ok | Status::NotApplicable => Style::new(),
    };
    if *status == Status::Fault && check.is_finding {
        return writer.paragraph(INDENT, &format!("{ids}: {status}. See above."), style);
    }
    for occurrence @ CheckContent { text, .. } in check.occurrences() {
        writer.wrapped(INDENT, 2 * INDENT, &format!("{ids}: {status}. {text}"), style);
        write_evidence(writer, occurrence);
    }
}

fn write_evidence(writer: &mut Writer, check: &CheckContent) {
    if let Some(place) = check.place() {
        steps_text::write_origin(writer, 2 * INDENT, &format!("At {place}"));
    }
    if let Some(fix) = &check.fix {
        writer.paragraph(2 * INDENT, &format!("Fix: {fix}"), Style::new().bold());
    }
    if let Some(finding) = check.finding.as_ref().filter(|_| writer.verbosity == Verbosity::Details)
    {
        steps_text::write(writer, finding, false);
        writer.blank();
    }
}
