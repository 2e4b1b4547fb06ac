//! Stacked bars of equal length. Totals may be a thousand times apart, so a bar shows the shares
//! of the parts, and its total is written above it.

use maud::{Html, html};

use super::{
    legend::legend,
    shapes::{Font, PLAIN, SIZE, bar, fit, picture, text, width},
};
use crate::{
    picture::{Stack, Stacks},
    summary::short,
};

/// The height of a bar with its name, in pixels.
const ROW: i32 = 46;
/// The distance of a bar from the top of its row, and its height, in pixels.
const BAR_TOP: i32 = 22;
const BAR_HEIGHT: i32 = 18;
/// The distance from the sides of the picture, in pixels.
const MARGIN: i32 = 4;
/// The side of a legend's swatch, in pixels.
const SWATCH: i32 = 12;
const ON_BAR: Font = Font { size: SIZE - 1.0, colour: "#000", ..PLAIN };

/// Draws the bars at this width, below a legend of the parts that occur.
pub fn draw(stacks: &Stacks, across: i32) -> Html {
    let occurs = |part: usize| stacks.stacks.iter().any(|it| it.values[part] > 0.0);
    let parts = stacks.parts.iter().enumerate().filter(|(part, _)| occurs(*part));
    let entries = parts.map(|(part, name)| (stacks.colours[part], (*name).to_owned()));
    let (legend, top) = legend(entries, (across, 2), SWATCH + 5, |colour, (x, y)| {
        bar((x, y - SWATCH / 2), (x + SWATCH, y + SWATCH / 2), colour)
    });
    let shapes = html! {
        (legend)
        @for (number, stack) in stacks.stacks.iter().enumerate() {
            (row(stacks, stack, across, top + ROW * number as i32))
        }
    };
    picture(&stacks.title, (across, top + ROW * stacks.stacks.len() as i32), None, &shapes)
}

fn row(Stacks { unit, parts, colours, .. }: &Stacks, stack: &Stack, across: i32, top: i32) -> Html {
    let total: f64 = stack.values.iter().sum();
    let total_text = format!("{} {unit}", short(total));
    let length = across - 2 * MARGIN;
    let name = fit(&stack.name, SIZE, length - width(&total_text, SIZE) - 8);
    // The right end of the first `count` parts.
    let end = |count: usize| {
        let share = stack.values[..count].iter().sum::<f64>() / total;
        MARGIN + (share * f64::from(length)).round() as i32
    };
    let bar_top = top + BAR_TOP;
    html! {
        (text(&name, (MARGIN, top + BAR_TOP / 2), "start", &PLAIN))
        (text(&total_text, (across - MARGIN, top + BAR_TOP / 2), "end", &PLAIN))
        @for (part, name) in parts.iter().enumerate().filter(|(part, _)| end(*part) < end(part + 1)) {
            @let (left, right) = (end(part), end(part + 1));
            @let label = format!("{name} {:.0}%", stack.values[part] / total * 100.0);
            g {
                title { (label) }
                (bar((left, bar_top), (right, bar_top + BAR_HEIGHT), colours[part]))
                @if width(&label, SIZE) + 4 <= right - left {
                    (text(&label, (left.midpoint(right), bar_top + BAR_HEIGHT / 2), "middle", &ON_BAR))
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_fill_the_bar_by_their_shares() {
        let stack =
            |name: &str, values: [f64; 3]| Stack { name: name.into(), values: values.into() };
        let stacks = vec![stack("<a>", [30.0, 0.0, 10.0]), stack("idle", [0.0; 3])];
        let parts = vec!["lock", "pool", "work"];
        let svg = draw(
            &Stacks { title: String::new(), unit: "ms", parts, colours: vec!["red"; 3], stacks },
            408,
        )
        .into_string();
        for expected in
            ["width=\"300\"", "x=\"304\"", ">lock 75%<", ">40 ms<", "&lt;a&gt;", ">0 ms<"]
        {
            assert!(svg.contains(expected), "{expected}: {svg}");
        }
        assert!(!svg.contains("pool") && !svg.contains("NaN"), "{svg}");
    }
}
