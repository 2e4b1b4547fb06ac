//! Chart legends, and the colours and dash patterns of lines.

use maud::{Html, html};

use super::shapes::{FAINT, Font, PLAIN, Point, SIZE, line, text, width, wrapped};
use crate::{picture::LineStyle, plural::counted};

/// The height of a row, in pixels.
const ROW: i32 = 20;
/// The distance between the lines of an entry, in pixels.
const LINE: i32 = 16;
/// The distance from the sides of the picture, in pixels.
const MARGIN: i32 = 4;
/// The width of a line's sample with its gap, in pixels.
const SYMBOL: i32 = 34;
/// The distance between entries, in pixels.
const GAP: i32 = 10;
const FONT: Font = Font { size: SIZE - 1.0, colour: FAINT, ..PLAIN };

/// Colours that people with colour blindness can tell apart (Okabe and Ito, "Color Universal
/// Design").
const COLOURS: [&str; 7] =
    ["#0072b2", "#d55e00", "#009e73", "#b0528c", "var(--ink,#000)", "#c88700", "#3c96cd"];
/// The length of dashes and the gaps between them, in pixels.
const DASHES: [Option<&str>; 3] = [None, Some("8 5"), Some("2 4")];
/// The number of distinct line styles.
pub const STROKES: usize = COLOURS.len() * DASHES.len();

/// How a line is drawn.
#[derive(Debug, Clone, Copy)]
pub struct Stroke {
    pub colour: &'static str,
    dashes: Option<&'static str>,
}

impl Stroke {
    /// The given style, or else one that `number` selects.
    pub fn new(number: usize, style: Option<LineStyle>) -> Self {
        let numbered =
            LineStyle { colour: COLOURS[number % COLOURS.len()], pattern: number / COLOURS.len() };
        let LineStyle { colour, pattern } = style.unwrap_or(numbered);
        Self { colour, dashes: DASHES[pattern % DASHES.len()] }
    }

    /// Draws the line through these points.
    pub fn through(self, points: &[Point]) -> Html {
        line(points, self.colour, 2, self.dashes)
    }
}

/// Draws a legend into a picture of this width, below `top`. `symbol` draws an entry's symbol,
/// given the middle of its left side, within `indent` pixels. Long entries wrap, for phones. Also
/// returns the height of the whole picture.
pub fn legend<S>(
    entries: impl Iterator<Item = (S, String)>,
    (across, top): Point,
    indent: i32,
    symbol: impl Fn(S, Point) -> Html,
) -> (Html, i32) {
    let mut x = MARGIN;
    let mut y = top + ROW / 2;
    let mut height = top;
    let drawn = entries.map(|(what, caption)| {
        let lines = wrapped(&caption, FONT.size, across - 2 * MARGIN - indent);
        let wide = indent + lines.iter().map(|line| width(line, FONT.size)).max().unwrap_or(0);
        if x > MARGIN && (lines.len() > 1 || x + wide > across - MARGIN) {
            (x, y) = (MARGIN, y + ROW);
        }
        let symbol = symbol(what, (x, y));
        let caption = html! {
            @for (number, line) in lines.iter().enumerate() {
                @let place = (x + indent, y + LINE * number as i32);
                (text(line, place, "start", &FONT))
            }
        };
        y += LINE * (lines.len() as i32 - 1);
        (x, height) = (x + wide + GAP, y + ROW / 2 + 2);
        html! { (symbol) (caption) }
    });
    let drawn = html! { @for entry in drawn { (entry) } };
    (drawn, height)
}

/// Says how many others are not drawn.
pub fn others(count: usize, one: &str, many: &str) -> Option<String> {
    (count > 0).then(|| format!("{} not shown", counted(count as u64, one, many)))
}

/// Draws a legend of lines. `others` says how many are not drawn.
pub fn lines(
    names: impl Iterator<Item = (Stroke, String)>,
    others: Option<String>,
    place: Point,
) -> (Html, i32) {
    let names = names.map(|(stroke, name)| (Some(stroke), name));
    legend(names.chain(others.map(|others| (None, others))), place, SYMBOL, |stroke, (x, y)| {
        let piece = stroke.map(|stroke| stroke.through(&[(x, y), (x + SYMBOL - 8, y)]));
        piece.unwrap_or_default()
    })
}
