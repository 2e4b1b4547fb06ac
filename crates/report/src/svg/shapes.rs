//! SVG primitives. All coordinates and lengths are in pixels.
//!
//! The browser chooses the font, so text widths are generous estimates.

use maud::{Html, html};

/// A point, relative to the upper left corner.
pub type Point = (i32, i32);

/// The width of the pictures in a report.
pub const WIDTH: i32 = 960;
/// The colours of the background, text, axes, grid and errors. Each is a CSS variable of the page,
/// which may be dark, with a fallback.
pub const BACKGROUND: &str = "var(--card,#fff)";
pub const INK: &str = "var(--ink,#1a1f2b)";
pub const FAINT: &str = "var(--faint,#566070)";
pub const GRID: &str = "var(--grid,#eceef2)";
pub const RED: &str = "var(--bad,#b81d18)";
/// The size of most text.
pub const SIZE: f64 = 12.0;

/// How a text is written.
pub struct Font {
    pub size: f64,
    pub colour: &'static str,
    pub weight: &'static str,
}

/// Normal text, and that of letters and warnings.
pub const PLAIN: Font = Font { size: SIZE, colour: INK, weight: "normal" };
pub const BOLD: Font = Font { weight: "bold", ..PLAIN };

/// Makes an SVG of this size, with a title for screen readers. For playback, `lanes` gives the
/// edges of the lanes and their duration in ns.
pub fn picture(
    title: &str,
    (width, height): Point,
    lanes: Option<(&str, u64)>,
    shapes: &Html,
) -> Html {
    html! {
        svg xmlns="http://www.w3.org/2000/svg" role="img" font-family="system-ui, sans-serif"
            width=(width) height=(height) viewBox={ "0 0 " (width) " " (height) }
            data-lanes=[lanes.map(|it| it.0)] data-lasts-ns=[lanes.map(|it| it.1)] {
            title { (title) }
            (bar((0, 0), (width, height), BACKGROUND))
            (shapes)
        }
    }
}

/// The picture to show if there is nothing to draw.
pub fn placeholder(title: &str) -> Html {
    picture(title, (WIDTH, 48), None, &text("not measured", (16, 24), "start", &PLAIN))
}

/// A line through these points. `dashes` are the lengths of its dashes and gaps, if it has any.
pub fn line(points: &[Point], colour: &str, width: i32, dashes: Option<&str>) -> Html {
    html! {
        polyline points=(list(points)) fill="none" stroke=(colour) stroke-width=(width)
            stroke-dasharray=[dashes] {}
    }
}

/// The corners of a shape, as SVG has them.
pub fn list(points: &[Point]) -> String {
    points.iter().map(|(x, y)| format!("{x},{y}")).collect::<Vec<_>>().join(" ")
}

/// A rectangle between its upper left and its lower right corner.
pub fn bar((left, top): Point, (right, bottom): Point, colour: &str) -> Html {
    html! { rect x=(left) y=(top) width=(right - left) height=(bottom - top) fill=(colour) {} }
}

/// A circle.
pub fn dot((x, y): Point, radius: i32, colour: &str) -> Html {
    html! { circle cx=(x) cy=(y) r=(radius) fill=(colour) {} }
}

/// A text at the height of its middle. `anchor` says which part of it is at this place: its
/// `start`, its `middle` or its `end`.
pub fn text(caption: &str, (x, y): Point, anchor: &str, font: &Font) -> Html {
    html! {
        text x=(x) y=(y) dy="0.5ex" text-anchor=(anchor) font-size=(font.size)
            font-weight=(font.weight) fill=(font.colour) { (caption) }
    }
}

/// An estimate of the width of a text; the real width is hardly ever greater.
pub fn width(text: &str, size: f64) -> i32 {
    let letters = text.chars().map(|letter| match letter {
        'i' | 'j' | 'l' | '.' | ',' | ':' | ';' | '\'' | '|' | ' ' | 'f' | 't' | 'r' => 0.42,
        'm' | 'w' | 'M' | 'W' | '@' | '%' => 1.0,
        it if !it.is_ascii() => 1.05,
        it if it.is_uppercase() => 0.76,
        _ => 0.65,
    });
    (letters.sum::<f64>() * size).ceil() as i32
}

/// Breaks a text between its words into lines that fit into `room`. A longer word is shortened.
pub fn wrapped(text: &str, size: f64, room: i32) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(line) if width(&format!("{line} {word}"), size) <= room => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(fit(word, size, room)),
        }
    }
    lines
}

/// Shortens a text until it fits into `room`. Its middle is left out, because names often differ at
/// their ends.
pub fn fit(text: &str, size: f64, room: i32) -> String {
    if width(text, size) <= room {
        return text.to_owned();
    }
    let letters: Vec<char> = text.chars().collect();
    let cut = |kept: usize| {
        let head = &letters[..kept - kept / 3];
        let tail = &letters[letters.len() - kept / 3..];
        head.iter().chain(&['…']).chain(tail).collect::<String>()
    };
    let fits = |kept: &usize| width(&cut(*kept), size) <= room;
    cut((0..letters.len()).rev().find(fits).unwrap_or(0))
}
