//! Draws one lane of a timeline: its bars, waits and pauses, and its labelled events.

use std::collections::BTreeSet;

use maud::{Html, html};

use super::{
    Layout, NAMES_MAX, Symbol,
    labels::{
        Labels,
        Position::{Above, AboveLeft, AboveRight, Left, Right},
    },
    mark::{self, AMBER, RADIUS},
};
use crate::{
    svg::shapes::{FAINT, Font, INK, PLAIN, SIZE, fit, line, text, width},
    timeline::{EXPIRY, Lane, Mark, PAUSED, RESUMED, SOLD, SOLD_OUT, Shade, WAITING, duration},
};

/// The minimum width of a bar, so that a short span is still visible, in pixels.
const BAR_MIN: i32 = 3;
/// The height of the extra row that shows a lane's pauses, in pixels.
const PAUSES: i32 = 18;
/// How far a symbol may be moved to avoid another, in pixels. Beyond that, it becomes a line.
const SYMBOL_SHIFT_MAX: i32 = 48;
/// A lane with more events than this has no labels.
const LABELS_MAX: usize = 8;
const LABEL: Font = Font { size: SIZE - 1.0, colour: FAINT, weight: "normal" };

/// A lane as SVG.
pub struct Drawn {
    /// What the player uncovers gradually.
    pub bars: Html,
    /// What the player shows at an instant: groups with the attribute `data-after-ns`.
    pub events: Html,
    pub height: i32,
}

/// Draws a lane below `top`. Adds the symbols that it did not label to `unexplained`.
pub fn draw(
    layout: &Layout<'_>,
    lane: &Lane,
    top: i32,
    unexplained: &mut BTreeSet<Symbol>,
) -> Drawn {
    let (left, _) = layout.axis.pixels;
    let middle = top + layout.row - 9;
    let mut labels = Labels::new(left - 4..layout.across, middle);
    let mut marks = lane.marks.clone();
    marks.sort_by_key(|mark| mark.at_ns);
    let waits = take_waits(layout, lane, &mut marks);
    let pauses = take_pauses(&mut marks);
    let runs = runs(layout, lane);
    for &(shade, from, until) in &runs {
        labels.avoid(from..until);
        if !marks.iter().any(|mark| covers(layout, mark, (from, until))) {
            unexplained.insert(Symbol::Shade(shade));
        }
    }
    for &(from, until) in &waits {
        labels.avoid(from..until);
        unexplained.insert(Symbol::Letter(WAITING));
    }
    let (paused, pause_labels) = draw_pauses(layout, &pauses, middle);
    let bars = html! {
        (text(&fit(&lane.name, SIZE, NAMES_MAX), (left - 12, middle), "end", &PLAIN))
        (paused)
        @for &wait in &waits { (mark::waiting(wait, middle)) }
        @for &(shade, from, until) in &runs { (span(shade, (from, until), middle)) }
    };
    let events =
        html! { (events(layout, &marks, middle, &mut labels, unexplained)) (pause_labels) };
    Drawn { bars, events, height: layout.row + if pauses.is_empty() { 0 } else { PAUSES } }
}

/// Whether the round symbol of a mark hides a whole bar, which then needs no legend.
fn covers(layout: &Layout<'_>, mark: &Mark, (from, until): (i32, i32)) -> bool {
    let is_round = !mark.letter.is_ascii_digit() && mark.letter != EXPIRY;
    let x = layout.x(mark.at_ns);
    is_round && x - RADIUS - 2 <= from && until <= x + RADIUS + 2
}

/// Removes the marks at which a wait begins, and returns the pixels of each wait.
fn take_waits(layout: &Layout<'_>, lane: &Lane, marks: &mut Vec<Mark>) -> Vec<(i32, i32)> {
    let waits = marks.iter().filter(|mark| mark.letter == WAITING).filter_map(|mark| {
        let starts = lane.spans.iter().map(|span| span.from_ns);
        let granted_ns = starts.filter(|ns| *ns >= mark.at_ns).min();
        // A buyer that never gets the lock waits until its next event.
        let next_ns = marks.iter().map(|next| next.at_ns).find(|ns| *ns > mark.at_ns);
        Some((layout.x(mark.at_ns), layout.x(granted_ns.or(next_ns)?)))
    });
    let waits = waits.collect();
    marks.retain(|mark| mark.letter != WAITING);
    waits
}

/// Removes each pair of a pause and the resume after it from sorted marks, and returns their times.
fn take_pauses(marks: &mut Vec<Mark>) -> Vec<(u64, u64)> {
    let mut pauses = Vec::new();
    while let Some(resumed) = marks.iter().rposition(|mark| mark.letter == RESUMED)
        && let Some(paused) = marks[..resumed].iter().rposition(|mark| mark.letter == PAUSED)
    {
        let until_ns = marks.remove(resumed).at_ns;
        pauses.push((marks.remove(paused).at_ns, until_ns));
    }
    pauses
}

/// Draws each pause as a band that reaches below the bars. Also returns their labels.
fn draw_pauses(layout: &Layout<'_>, pauses: &[(u64, u64)], middle: i32) -> (Html, Html) {
    let y = middle + 16;
    let font = Font { colour: INK, weight: "600", ..LABEL };
    let mut labels = Labels::new(layout.axis.pixels.0..layout.across, y);
    let ends = |&(from_ns, until_ns): &(u64, u64)| (layout.x(from_ns), layout.x(until_ns));
    for (from, until) in pauses.iter().map(ends) {
        labels.avoid(from..until);
    }
    let bands = html! {
        @for (from, until) in pauses.iter().map(ends) {
            rect.pause x=(from) y=(middle - 8) width=(until - from) height=(PAUSES + 15) rx="3"
                fill="var(--pause,#dfe3ea)" {}
        }
    };
    let label = |pause @ (from_ns, until_ns): &(u64, u64)| {
        let (from, until) = ends(pause);
        let full = format!("paused for {}", duration(until_ns - from_ns));
        let fits = |caption: &&str| width(caption, font.size) <= until - from;
        let label = match [full.as_str(), "paused"].into_iter().find(fits) {
            Some(caption) => Some(text(caption, (i32::midpoint(from, until), y), "middle", &font)),
            None => labels.place("← paused", &font, until - 8, &[Right]),
        };
        html! { g data-after-ns=(layout.after_ns(*from_ns)) { (label.unwrap_or_default()) } }
    };
    (bands, html! { @for label in pauses.iter().map(label) { (label) } })
}

/// Resolves a lane's overlapping spans into the visible bars: each shade with its pixels.
fn runs(layout: &Layout<'_>, lane: &Lane) -> Vec<(Shade, i32, i32)> {
    let mut pixels: Vec<Option<Shade>> = vec![None; layout.across.max(0) as usize];
    for span in &lane.spans {
        let from = layout.x(span.from_ns);
        let until = layout.x(span.until_ns).max(from + BAR_MIN);
        for pixel in pixels.iter_mut().take(until as usize).skip(from as usize) {
            *pixel = Some(span.shade).max(*pixel);
        }
    }
    let mut runs = Vec::new();
    let mut from = 0;
    for run in pixels.chunk_by(PartialEq::eq) {
        let until = from + run.len() as i32;
        // Release latency leaves slivers of this shade, which would only add to the legend.
        let is_sliver = run[0] == Some(Shade::Believed) && until - from < BAR_MIN;
        runs.extend(run[0].filter(|_| !is_sliver).map(|shade| (shade, from, until)));
        from = until;
    }
    runs
}

/// Draws a span. Shades differ in shape as well as colour: unprotected work is a thin outlined bar.
pub fn span(shade: Shade, (from, until): (i32, i32), middle: i32) -> Html {
    let (fill, half) = match shade {
        Shade::Granted => ("var(--held,#3f7ff0)", 6),
        Shade::Overlap => ("var(--overlap,#f2635a)", 6),
        Shade::Believed => ("var(--thought,#fde3b3)", 4),
        Shade::Primary => (FAINT, 3),
    };
    html! {
        rect.bar x=(from) y=(middle - half) width=(until - from) height=(2 * half) rx="2"
            fill=(fill) stroke=[(shade == Shade::Believed).then_some(AMBER)] {}
    }
}

/// Draws the symbols of sorted marks, moved apart where they collide, and labels as many as fit.
fn events(
    layout: &Layout<'_>,
    marks: &[Mark],
    middle: i32,
    labels: &mut Labels,
    unexplained: &mut BTreeSet<Symbol>,
) -> Html {
    let mut free_from = i32::MIN;
    let mut placed: Vec<(&Mark, i32, Html)> = Vec::new();
    for mark @ Mark { at_ns, letter } in marks {
        let x = layout.x(*at_ns);
        let moved = x.max(free_from);
        let (place, symbol) = if letter.is_ascii_digit() {
            (x, Html::default())
        } else if *letter == EXPIRY {
            (x, mark::symbol(EXPIRY, (x, middle)))
        } else if moved - x > SYMBOL_SHIFT_MAX || moved + RADIUS > layout.across {
            (x, line(&[(x, middle - 8), (x, middle + 8)], mark::colour(*letter), 2, None))
        } else {
            free_from = moved + 2 * RADIUS + 3;
            (moved, mark::symbol(*letter, (moved, middle)))
        };
        if !letter.is_ascii_digit() {
            labels.avoid(place - RADIUS..place + RADIUS);
        }
        placed.push((mark, place, symbol));
    }
    // Faults get the first choice of positions, and ordinary sales the last.
    placed.sort_by_key(|(mark, ..)| match mark.letter {
        SOLD => 3,
        '0'..='9' => 2,
        EXPIRY => 1,
        _ => 0,
    });
    let has_labels = layout.has_labels && marks.len() <= LABELS_MAX;
    let mut drawn = Vec::new();
    for (mark, x, mut symbol) in placed {
        let label = if has_labels { label(layout, mark.letter, x, labels) } else { None };
        if label.is_none() && mark.letter == SOLD_OUT {
            symbol = mark::symbol(SOLD_OUT, (x, middle));
        }
        if label.is_none() && !matches!(mark.letter, '1'..='9') {
            unexplained.insert(Symbol::Letter(mark.letter));
        }
        drawn.push(html! {
            g data-after-ns=(layout.after_ns(mark.at_ns)) { (symbol) (label.unwrap_or_default()) }
        });
    }
    html! { @for event in drawn { (event) } }
}

fn label(layout: &Layout<'_>, letter: char, x: i32, labels: &mut Labels) -> Option<Html> {
    if letter == SOLD_OUT {
        return labels.place("sold out", &LABEL, x, &[Right, AboveRight, AboveLeft, Left]);
    }
    if letter.is_ascii_digit() {
        let mut texts = [format!("reads stock {letter}"), format!("reads {letter}")].into_iter();
        return texts
            .find_map(|caption| labels.place(&caption, &LABEL, x, &[AboveRight, AboveLeft]));
    }
    let (_, meaning) = layout.timeline.letters.iter().find(|(it, _)| *it == letter)?;
    let font = Font { colour: mark::colour(letter), weight: "600", ..LABEL };
    labels.place(meaning.label, &font, x, &[Right, Above, AboveLeft, AboveRight, Left])
}
