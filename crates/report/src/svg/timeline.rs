//! Renders a timeline as SVG: lanes over a shared time axis. Events are labelled in place, and the
//! legend explains only what has no label.

mod labels;
mod lane;
mod mark;

use std::collections::BTreeSet;

use maud::{Html, html};

use super::{
    legend::legend,
    scale::{Axis, Scale},
    shapes::{Point, SIZE, picture, placeholder, width},
};
use crate::{
    Timeline,
    summary::short,
    timeline::{Lane, SOLD_OUT, Shade},
};

/// The maximum number of lanes drawn.
const LANES_MAX: usize = 200;
/// With more lanes than this, lanes are thinner and have no labels.
const LABELLED_MAX: usize = 12;
/// From this width on, a few lanes are drawn further apart, in pixels.
const WIDE_MIN: i32 = 480;
/// The maximum width of a lane's name, in pixels.
const NAMES_MAX: i32 = 230;
/// The space above the lanes, to their right, and for the tick labels below them, in pixels.
const TOP: i32 = 2;
const RIGHT: i32 = 30;
const TICKS: i32 = 26;
/// The width of a legend symbol with its gap, in pixels.
const SYMBOL: i32 = 22;
/// From this duration on, the axis is in seconds instead of milliseconds.
const SECONDS_FROM_NS: u64 = 1_000_000_000;

/// Something drawn that the legend must explain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Symbol {
    Shade(Shade),
    Letter(char),
}

/// Draws a timeline at this width. The SVG records the position and duration of its lanes, so that
/// a player can mask future events.
pub fn draw(timeline: &Timeline, across: i32) -> Html {
    if timeline.lanes.is_empty() {
        return placeholder(&timeline.title);
    }
    let lanes = &timeline.lanes[..timeline.lanes.len().min(LANES_MAX)];
    let layout = Layout::new(timeline, lanes, across);
    let mut drawn = Vec::new();
    let mut unexplained = BTreeSet::new();
    let mut bottom = TOP;
    for lane in lanes {
        let lane = lane::draw(&layout, lane, bottom, &mut unexplained);
        bottom += lane.height;
        drawn.push(lane);
    }
    let bottom = bottom + 4 + (layout.row - 32).max(0) / 2;
    let (legend, height) = explain(timeline, &unexplained, (across, bottom + TICKS));
    let shapes = html! {
        (layout.axis.across((TOP, bottom), ""))
        @for lane in &drawn { (lane.bars) }
        (legend)
        // Events come last: the player inserts its mask before the first group.
        @for lane in &drawn { (lane.events) }
    };
    let (left, right) = layout.axis.pixels;
    let edges = format!("{left} {TOP} {right} {bottom}");
    let duration_ns = timeline.until_ns.saturating_sub(timeline.from_ns);
    picture(&timeline.title, (across, height), Some((&edges, duration_ns)), &shapes)
}

/// The legend, and the height of the picture with it.
fn explain(timeline: &Timeline, unexplained: &BTreeSet<Symbol>, place: Point) -> (Html, i32) {
    let shades = timeline.legend.iter().map(|(shade, it)| (Symbol::Shade(*shade), it.label));
    let letters = timeline.letters.iter().map(|(letter, it)| (Symbol::Letter(*letter), it.label));
    // Other numbers need their label, but a stock of 0 ends a purchase, and so has a symbol.
    let letters = letters.filter(|(it, _)| *it != Symbol::Letter(SOLD_OUT));
    let letters = letters.chain([(Symbol::Letter(SOLD_OUT), "sold out")]);
    let entries = shades.chain(letters).filter(|(symbol, _)| unexplained.contains(symbol));
    let entries = entries.map(|(symbol, text)| (Some(symbol), text.to_owned()));
    let all = timeline.lanes.len();
    let note = (all > LANES_MAX).then(|| {
        (None, format!("only the first {LANES_MAX} of {all} rows are shown. The JSON has all rows"))
    });
    legend(entries.chain(note), place, SYMBOL, |symbol, (x, y)| match symbol {
        Some(Symbol::Shade(shade)) => lane::span(shade, (x, x + 16), y),
        Some(Symbol::Letter(letter)) => mark::symbol(letter, (x + 8, y)),
        None => Html::default(),
    })
}

/// The time axis, which begins at 0, and the size of lanes.
struct Layout<'a> {
    timeline: &'a Timeline,
    axis: Axis,
    unit_ns: f64,
    /// The width of the picture.
    across: i32,
    /// The height of a lane.
    row: i32,
    has_labels: bool,
}

impl<'a> Layout<'a> {
    fn new(timeline: &'a Timeline, lanes: &[Lane], across: i32) -> Self {
        let has_labels = lanes.len() <= LABELLED_MAX;
        let names = lanes.iter().map(|lane| width(&lane.name, SIZE)).max().unwrap_or(0);
        let pixels = (names.min(NAMES_MAX) + 16, across - RIGHT);
        let duration_ns = timeline.until_ns.saturating_sub(timeline.from_ns).max(1);
        let (unit_ns, label): (f64, fn(f64) -> String) = match duration_ns < SECONDS_FROM_NS {
            true => (1e6, |value| format!("{} ms", short(value))),
            false => (1e9, |value| format!("{} s", short(value))),
        };
        let scale = Scale::exactly(0.0..duration_ns as f64 / unit_ns).labelled(label);
        let row = match lanes.len() {
            _ if !has_labels => 19,
            ..=3 if across >= WIDE_MIN => 48,
            ..=6 if across >= WIDE_MIN => 38,
            _ => 32,
        };
        Self { timeline, axis: Axis { scale, pixels }, unit_ns, across, row, has_labels }
    }

    /// Nanoseconds from the start of the timeline until an instant.
    fn after_ns(&self, at_ns: u64) -> u64 {
        at_ns.saturating_sub(self.timeline.from_ns)
    }

    /// The pixel of an instant, clamped to the axis.
    fn x(&self, at_ns: u64) -> i32 {
        self.axis.at(self.after_ns(at_ns) as f64 / self.unit_ns)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn timeline(from_ns: u64, until_ns: u64) -> Timeline {
        Timeline { from_ns, until_ns, ..Timeline::default() }
    }

    #[test]
    fn times_are_round_and_few() {
        let ticks = |all_ns: u64| {
            let timeline = timeline(7, 7u64.saturating_add(all_ns));
            let ticks = Layout::new(&timeline, &[], 960).axis.scale.ticks();
            assert!((2..=10).contains(&ticks.len()), "{all_ns}: {ticks:?}");
            ticks.into_iter().map(|(_, label)| label).collect::<Vec<_>>().join(", ")
        };
        assert_eq!(ticks(500_000_000), "0 ms, 100 ms, 200 ms, 300 ms, 400 ms, 500 ms");
        assert_eq!(ticks(10_000_000_000), "0 s, 2 s, 4 s, 6 s, 8 s, 10 s");
        for all_ns in [1, 999, 1_000_000, 999_999_999, 1_000_000_000, u64::MAX / 2, u64::MAX] {
            ticks(all_ns);
        }
    }

    #[test]
    fn an_axis_of_no_time_has_a_place() {
        for (from_ns, until_ns) in [(5, 5), (u64::MAX, 0)] {
            let timeline = timeline(from_ns, until_ns);
            let layout = Layout::new(&timeline, &[], 960);
            assert_eq!((layout.x(0), layout.x(from_ns)), (16, 16));
        }
        assert_eq!(Layout::new(&timeline(5, 5), &[], 960).x(u64::MAX), 930);
    }
}
