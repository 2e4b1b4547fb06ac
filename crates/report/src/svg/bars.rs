//! Horizontal bar charts: a bar to each group's median, and a whisker from minimum to maximum.

use maud::{Html, html};

use super::{
    legend::others,
    scale::{self, Axis, LABELS, Scale},
    shapes::{INK, PLAIN, SIZE, WIDTH, bar, fit, line, picture, placeholder, text, width},
};
use crate::{picture::Groups, summary::Summary};

/// The height of a group, in pixels.
const ROW: i32 = 26;
/// The space above the groups, in pixels.
const TOP: i32 = 14;
/// How many groups are drawn at most.
const GROUPS_MAX: usize = 150;
/// The greatest width of a name, in pixels.
const NAMES_MAX: i32 = 340;
const BAR: &str = "var(--bar,#78aad7)";
const UNSAFE_BAR: &str = "var(--overlap,#f2635a)";

pub fn draw(groups: &Groups) -> Html {
    let drawn = &groups.groups[..groups.groups.len().min(GROUPS_MAX)];
    let rows = drawn.iter().map(|group| {
        let summary = Summary::of(&group.samples);
        let value = summary.map_or_else(|| "no samples".to_owned(), |summary| summary.words(""));
        let (suffix, colour) = if group.is_unsafe { (" (unsafe)", UNSAFE_BAR) } else { ("", BAR) };
        (fit(&group.name, SIZE, NAMES_MAX) + suffix, summary, value, colour)
    });
    let rows: Vec<(String, Option<Summary>, String, &str)> = rows.collect();
    let ends = rows.iter().filter_map(|row| row.1).flat_map(|it| [it.min, it.max]);
    let Some(span) = scale::span(ends) else { return placeholder(&groups.title) };
    let names = rows.iter().map(|row| width(&row.0, SIZE)).max().unwrap_or(0) + 24;
    let values = rows.iter().map(|row| width(&row.2, SIZE)).max().unwrap_or(0) + 24;
    let axis = Axis { scale: Scale::from_zero(span), pixels: (names, WIDTH - values) };
    let bottom = TOP + ROW * rows.len() as i32;
    let others = others(groups.groups.len() - rows.len(), "more group", "more groups");
    let height = bottom + LABELS + if others.is_some() { ROW } else { 0 };
    let shapes = html! {
        (axis.across((TOP, bottom), groups.unit))
        @for (row, (name, summary, value, colour)) in rows.iter().enumerate() {
            @let y = TOP + ROW * row as i32 + ROW / 2;
            (text(name, (names - 10, y), "end", &PLAIN))
            (text(value, (WIDTH - 12, y), "end", &PLAIN))
            @if let Some(summary) = summary { (whisker(&axis, y, summary, colour)) }
        }
        @if let Some(others) = others {
            (text(&others, (16, bottom + LABELS + ROW / 2), "start", &PLAIN))
        }
    };
    picture(&groups.title, (WIDTH, height), None, &shapes)
}

/// The bar and the whisker of a group.
fn whisker(axis: &Axis, y: i32, summary: &Summary, colour: &str) -> Html {
    let Summary { min, median, max, .. } = *summary;
    let [zero, min, median, max] = [0.0, min, median, max].map(|value| axis.at(value));
    let upright = |x: i32, half: i32| line(&[(x, y - half), (x, y + half)], INK, 2, None);
    html! {
        (bar((zero.min(median), y - 8), (zero.max(median), y + 8), colour))
        (upright(median, 8))
        (line(&[(min, y), (max, y)], INK, 2, None))
        (upright(min, 4))
        (upright(max, 4))
    }
}
