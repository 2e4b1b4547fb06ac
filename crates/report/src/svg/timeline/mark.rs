//! The symbols of a timeline's marks. They differ in shape as well as in colour.

use maud::{Html, html};

use crate::{
    svg::shapes::{BACKGROUND, BOLD, FAINT, Font, INK, Point, RED, dot, line, text},
    timeline::{EXPIRY, KILLED, REFUSED, SOLD, TOO_MUCH, WAITING},
};

/// The radius of a symbol, in pixels.
pub const RADIUS: i32 = 7;
pub const AMBER: &str = "var(--over,#b45309)";
const GREEN: &str = "var(--good,#087443)";

pub fn colour(letter: char) -> &'static str {
    match letter {
        SOLD => GREEN,
        TOO_MUCH => RED,
        EXPIRY => AMBER,
        _ => INK,
    }
}

/// Draws the symbol of a mark, centred on a point.
pub fn symbol(letter: char, (x, y): Point) -> Html {
    let glyph = match letter {
        WAITING => return waiting((x - 8, x + 8), y),
        EXPIRY => {
            let ends = [(x, y - 9), (x, y + 9)];
            return html! { (line(&ends, BACKGROUND, 5, None)) (line(&ends, AMBER, 2, None)) };
        }
        SOLD => Some("m-3 0l2 2.5 4-5"),
        TOO_MUCH => Some("m0-3.5v3.5m0 3v.5"),
        REFUSED => Some("m-3.5 0h7"),
        KILLED => Some("m-2.5-2.5l5 5m0-5l-5 5"),
        _ => None,
    };
    html! {
        // A ring in the background colour separates the circle from the bar behind it.
        (dot((x, y), RADIUS + 2, BACKGROUND))
        (dot((x, y), RADIUS, colour(letter)))
        @match glyph {
            Some(glyph) => {
                path d={ "M" (x) " " (y) (glyph) } fill="none" stroke=(BACKGROUND) stroke-width="1.8"
                    stroke-linecap="round" stroke-linejoin="round" {}
            }
            None => {
                @let font = Font { size: 9.5, colour: BACKGROUND, ..BOLD };
                (text(&letter.to_string(), (x, y), "middle", &font))
            }
        }
    }
}

/// Draws the time that a buyer waited for the lock.
pub fn waiting((from, until): (i32, i32), y: i32) -> Html {
    line(&[(from, y), (until, y)], FAINT, 2, Some("2 3"))
}
