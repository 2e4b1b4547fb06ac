//! Label placement within a lane. A label never covers a bar, a symbol or another label: if there
//! is no free position, it is left out.

use std::ops::Range;

use maud::Html;

use crate::svg::shapes::{Font, text, width};

/// How far the row of labels is above the bars, in pixels.
const LABEL_OFFSET_Y: i32 = 15;
/// The distance from an event to a label beside it, in pixels.
const LABEL_OFFSET_X: i32 = 12;
/// The minimum distance between two labels, in pixels.
const GAP: i32 = 3;

/// The position of a label, relative to its event.
#[derive(Debug, Clone, Copy)]
pub enum Position {
    Right,
    Left,
    Above,
    AboveRight,
    AboveLeft,
}

/// The free space of a lane.
pub struct Labels {
    /// The horizontal extent available to labels.
    bounds: Range<i32>,
    /// The height of the lane's bars.
    middle: i32,
    /// The occupied intervals at the height of the bars, and in the row above.
    taken: [Vec<Range<i32>>; 2],
}

impl Labels {
    pub fn new(bounds: Range<i32>, middle: i32) -> Self {
        Self { bounds, middle, taken: [Vec::new(), Vec::new()] }
    }

    /// Reserves the space of a bar or symbol.
    pub fn avoid(&mut self, interval: Range<i32>) {
        self.taken[0].push(interval);
    }

    /// Draws a label for the event at `x`, in the first of these positions that is free.
    pub fn place(
        &mut self,
        caption: &str,
        font: &Font,
        x: i32,
        positions: &[Position],
    ) -> Option<Html> {
        let wide = width(caption, font.size * if font.weight == "normal" { 1.0 } else { 1.1 });
        positions.iter().find_map(|position| {
            let (row, x, anchor, from) = match position {
                Position::Right => (0, x + LABEL_OFFSET_X, "start", x + LABEL_OFFSET_X),
                Position::Left => (0, x - LABEL_OFFSET_X, "end", x - LABEL_OFFSET_X - wide),
                Position::Above => (1, x, "middle", x - wide / 2),
                Position::AboveRight => (1, x, "start", x),
                Position::AboveLeft => (1, x, "end", x - wide),
            };
            let until = from + wide;
            let collides = |it: &Range<i32>| it.start < until + GAP && from < it.end + GAP;
            let fits = self.bounds.start <= from && until <= self.bounds.end;
            (fits && !self.taken[row].iter().any(collides)).then(|| {
                self.taken[row].push(from..until);
                text(caption, (x, self.middle - LABEL_OFFSET_Y * row as i32), anchor, font)
            })
        })
    }
}
