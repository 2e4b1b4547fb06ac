//! Renders charts as inline SVG, in the colours of the surrounding page.

mod bars;
mod legend;
mod line_charts;
mod scale;
mod shapes;
mod stacked_bars;
mod timeline;

pub use self::{
    line_charts::{SMALL, course, course_with_cuts, sweep},
    stacked_bars::draw as stacks,
    timeline::draw as narrow,
};

use maud::Html;

use self::shapes::WIDTH;
use super::picture::Picture;

/// A timeline with at most this many lanes is narrower, so that it fits a column of text without
/// shrinking its labels.
const FEW_LANES: usize = 6;
const FEW_LANES_WIDTH: i32 = 620;

/// Draws a picture as SVG.
pub fn svg(picture: &Picture) -> Html {
    match picture {
        Picture::Timeline(timeline) if timeline.lanes.len() <= FEW_LANES => {
            timeline::draw(timeline, FEW_LANES_WIDTH)
        }
        Picture::Timeline(timeline) => timeline::draw(timeline, WIDTH),
        Picture::Distribution(groups) => line_charts::distribution(groups),
        Picture::Bars(groups) => bars::draw(groups),
        Picture::Stacks(stacks) => stacked_bars::draw(stacks, WIDTH),
        Picture::Lines(lines) => line_charts::lines(lines),
        Picture::Course(course) => line_charts::course(course, SMALL),
    }
}

/// Converts an SVG for use as a standalone file, where no page supplies its colours.
#[must_use]
pub fn alone(svg: &str) -> String {
    let mut fragments = svg.split("var(--");
    let mut alone = fragments.next().unwrap_or_default().to_owned();
    for fragment in fragments {
        let colour = fragment.split_once(',').and_then(|(_, rest)| rest.split_once(')'));
        let (colour, rest) = colour.unwrap_or_default();
        alone.extend([colour, rest]);
    }
    alone
}

/// The title of a picture.
pub fn title(picture: &Picture) -> &str {
    match picture {
        Picture::Timeline(timeline) => &timeline.title,
        Picture::Distribution(groups) | Picture::Bars(groups) => &groups.title,
        Picture::Stacks(stacks) => &stacks.title,
        Picture::Lines(lines) => &lines.title,
        Picture::Course(course) => &course.title,
    }
}

#[cfg(test)]
mod tests;
