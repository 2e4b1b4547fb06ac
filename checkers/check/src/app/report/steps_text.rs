//! The steps of a finding in a text report, with a column for each actor.

use std::collections::BTreeSet;

use anstyle::{AnsiColor, Style};

use crate::{
    app::report::{
        content::{FindingContent, Line, only_request},
        text_writer::{INDENT, Verbosity, Writer},
    },
    engine::text::{elide, shorten},
};

/// How far apart the columns are if each step begins with its actor's letter.
const NARROW_OFFSET: usize = 4;
/// What wrapping leaves unused of two lines.
const WRAPPING_LOSS: usize = 8;

/// The columns overlap, because half a terminal is too narrow for SQL. Long headings get a line each.
pub(super) fn write(writer: &mut Writer, finding: &FindingContent, is_compact: bool) {
    let lines =
        if writer.verbosity == Verbosity::Details { &finding.schedule } else { &finding.conflict };
    let actors = Vec::from_iter(BTreeSet::from_iter(lines.iter().map(|line| line.actor)));
    let headings = Vec::from_iter(actors.iter().map(|actor| finding.heading(*actor, lines)));
    let Some((last, leading)) = headings.split_last() else { return };
    let wide_offset = writer.width * 3 / 8 / leading.len().max(1);
    let row =
        leading.iter().fold(String::new(), |row, heading| format!("{row}{heading:wide_offset$}"))
            + last;
    let is_wide = !is_compact
        && INDENT + row.chars().count() <= writer.width
        && leading.iter().all(|heading| heading.chars().count() < wide_offset);
    if !is_compact {
        writer.blank();
    }
    let requests = BTreeSet::from_iter(headings.iter().map(|heading| heading.get(1..)));
    let joined = if actors == [0, 1] && requests.len() == 1 && last.starts_with("B:") {
        format!("A and {last}")
    } else {
        headings.join("   ")
    };
    let rows = match is_wide {
        true => vec![row],
        false if INDENT + joined.chars().count() <= writer.width => vec![joined],
        false => headings,
    };
    for row in rows {
        writer.wrapped(INDENT, 2 * INDENT, &row, Style::new().bold());
    }

    let mut last_requests = vec![None; finding.actors.len()];
    for (index, line) in lines.iter().enumerate() {
        let column = actors.iter().position(|actor| *actor == line.actor).unwrap_or_default();
        let margin = match is_wide {
            true => " ".repeat(INDENT + wide_offset * column),
            false => format!(
                "  {:1$}",
                ["A", "B", "W", "W"][line.actor],
                INDENT + NARROW_OFFSET * column
            ),
        };
        if let Some(request) =
            line.request.as_ref().filter(|_| only_request(line.actor, lines).is_none())
            && last_requests[line.actor].replace(request) != Some(request)
        {
            writer.paragraph(
                margin.len(),
                &shorten(request, writer.width - margin.len() - INDENT),
                Style::new().bold(),
            );
        }
        let is_minor = is_compact && !line.is_culprit;
        let repeats = |earlier: &Line| {
            earlier.is_culprit
                && (&earlier.outlines, &earlier.result) == (&line.outlines, &line.result)
        };
        if is_minor && lines[..index].last().is_some_and(repeats) {
            writer.verbatim(&format!("{margin}-- the same statement, with the same result"));
        } else {
            step(writer, line, &margin, is_minor);
        }
    }
}

/// A statement takes about two lines, or one if it `is_minor`.
fn step(writer: &mut Writer, line: &Line, margin: &str, is_minor: bool) {
    let shows_all = writer.verbosity == Verbosity::Details;
    let indent = margin.len();
    let room = writer.width - indent - INDENT;
    let result = line
        .result
        .as_ref()
        .map(|it| format!(" -> {}", if shows_all { it.clone() } else { elide(it, room - 3) }))
        .unwrap_or_default();
    let [one_line, two_lines] = [room + INDENT, 2 * room - WRAPPING_LOSS]
        .map(|length| length.saturating_sub(result.chars().count()));
    let statement = match (&line.remark, &line.statement) {
        (Some(remark), _) => format!("-- {remark}"),
        (None, Some(statement)) if shows_all => statement.clone(),
        _ if is_minor && line.outline(one_line).chars().count() <= one_line => {
            line.outline(one_line).to_owned()
        }
        _ => elide(line.outline(two_lines.max(room)), 2 * room),
    };
    writer.wrapped(0, indent + INDENT, &format!("{margin}{statement}{result}"), Style::new());
    // A comment that each statement repeats says nothing about a minor one.
    if let Some(origin) =
        line.origin().filter(|_| shows_all || line.is_culprit || !line.source.is_empty())
    {
        let origin =
            if shows_all || !line.source.is_empty() { origin } else { elide(&origin, room) };
        write_origin(writer, indent + INDENT, &origin);
    }
}

/// A long path moves left, because a broken one cannot be clicked or copied.
pub(super) fn write_origin(writer: &mut Writer, indent: usize, origin: &str) {
    let longest = origin.split(' ').map(|it| it.chars().count()).max().unwrap_or_default();
    let indent = indent.min(writer.width.saturating_sub(longest + INDENT));
    writer.wrapped(indent, indent + INDENT, origin, AnsiColor::Cyan.on_default());
}
