//! Draws the charts of the benchmark page from its tables, as standalone SVG files.

use locklab_lab_report::chart;
use locklab_report::{
    picture::{Curve, Curves, Picture},
    svg,
};

use crate::results::{Row, rows};

const CARD: &str = "var(--card,#fff)";
const INK: &str = "var(--ink,#1f2937)";
const FAINT: &str = "var(--faint,#6b7280)";
const GRID: &str = "var(--grid,#e2e6ec)";
const SHADE: &str = "var(--shade,#f4f6f9)";
/// The placeholder, title and colour of each panel.
const PANELS: [(&str, &str, &str); 2] = [
    ("uncontended", "Uncontended", "var(--held,#1d5fa5)"),
    ("hot key", "Hot key", "var(--over,#b45309)"),
];
/// The dark theme's value of each colour variable.
const DARK: [(&str, &str); 7] = [
    ("card", "#1a2029"),
    ("ink", "#e6e9ee"),
    ("faint", "#a5afbd"),
    ("grid", "#39414e"),
    ("shade", "#222a35"),
    ("held", "#6fb0f5"),
    ("over", "#f0b65a"),
];

// The layout of the strategy chart, in pixels.
const NAMES: f64 = 186.0;
const PANEL: f64 = 312.0;
/// The space at the right of a panel, for the figures.
const FIGURES: f64 = 84.0;
const TOP: f64 = 64.0;
const ROW: f64 = 22.0;

/// The file name and content of each chart whose tables were measured.
pub fn all(page: &str) -> Vec<(&'static str, String)> {
    let charts = [("strategies.svg", strategies(page)), ("connections.svg", connections(page))];
    charts.into_iter().filter_map(|(name, svg)| Some((name, standalone(&svg?)))).collect()
}

/// Resolves the colour variables, and adds a dark theme. A viewer that ignores the stylesheet shows
/// the light theme on its own background.
fn standalone(svg: &str) -> String {
    let mut rules = String::new();
    for (name, dark) in DARK {
        let fallback =
            svg.split_once(&format!("var(--{name},")).and_then(|it| it.1.split_once(')'));
        if let Some((light, _)) = fallback {
            rules += &format!("[fill='{light}']{{fill:{dark}}}[stroke='{light}']{{stroke:{dark}}}");
        }
    }
    let style = format!("</title><style>@media (prefers-color-scheme:dark){{{rules}}}</style>");
    svg::alone(svg).replacen("</title>", &style, 1) + "\n"
}

/// A line for each strategy, through the medians.
fn connections(page: &str) -> Option<String> {
    let mut lines: Vec<Curve> = Vec::new();
    for row in rows(page, "connections") {
        let point = (row.parameter?, row.throughput[0]);
        match lines.last_mut() {
            Some(line) if line.name == row.name => line.points.push(point),
            _ => lines.push(chart::curve(row.name, vec![point])),
        }
    }
    lines.first()?;
    let title = "Throughput by number of connections".to_owned();
    let curves = Curves { title, x: "connections", in_ratios: true, y: "purchases/s", lines };
    Some(svg::svg(&Picture::Lines(curves)).into_string())
}

/// A dot plot with a row for each strategy, and two panels on the same logarithmic scale.
fn strategies(page: &str) -> Option<String> {
    let tables = PANELS.map(|(place, ..)| rows(page, place));
    let values = || tables.iter().flatten().flat_map(|row| row.throughput).map(f64::log10);
    // The axis ends at multiples of half a decade.
    let low = (values().reduce(f64::min)? * 2.0).floor() / 2.0;
    let high = (values().reduce(f64::max)? * 2.0).floor() / 2.0 + 0.5;
    let middle = |index: usize| TOP + ROW * (index as f64 + 0.5);
    let bottom = TOP + ROW * tables[0].len() as f64;
    let width = NAMES + 2.0 * PANEL;
    let height = bottom + 58.0;
    let title = "Throughput by strategy, in purchases per second";
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" font-family=\"sans-serif\" \
         font-size=\"13\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">\
         <title>{title}</title><rect width=\"{width}\" height=\"{height}\" fill=\"{CARD}\"/>"
    );
    svg += &text(title, (16.0, 22.0), INK, "font-size=\"15\" font-weight=\"bold\"");
    for (index, row) in tables[0].iter().enumerate() {
        if index % 2 == 0 {
            svg += &line((8.0, middle(index)), (width - 8.0, middle(index)), SHADE, ROW);
        }
        let (mark, colour) = if row.is_unsafe { ("†", FAINT) } else { ("", INK) };
        let name = format!("{}{mark}", row.name);
        svg += &text(&name, (16.0, middle(index)), colour, "font-family=\"monospace\"");
    }
    for (panel, (table, (_, title, colour))) in tables.iter().zip(PANELS).enumerate() {
        let left = NAMES + PANEL * panel as f64;
        let x = |log: f64| left + (log - low) / (high - low) * (PANEL - FIGURES);
        svg += &text(title, (left, TOP - 14.0), colour, "font-weight=\"bold\"");
        for power in low.ceil() as i32..=high.floor() as i32 {
            let at = x(power.into());
            let value = 10_f64.powi(power);
            let label = if power < 3 { value.to_string() } else { format!("{}k", value / 1e3) };
            svg += &line((at, TOP), (at, bottom), GRID, 1.0);
            svg += &text(&label, (at, bottom + 13.0), FAINT, "text-anchor=\"middle\"");
        }
        for (index, Row { name, .. }) in tables[0].iter().enumerate() {
            let row = table.iter().find(|row| row.name == *name)?;
            let [median, min, max] = row.throughput.map(|value| x(value.log10()));
            let (dot, ink) = if row.is_unsafe { (CARD, FAINT) } else { (colour, INK) };
            let y = middle(index);
            svg += &line((min, y), (max, y), colour, 2.0);
            svg += &format!(
                "<circle cx=\"{median:.1}\" cy=\"{y}\" r=\"3.5\" fill=\"{dot}\" \
                 stroke=\"{colour}\"/>"
            );
            svg += &text(row.printed, (left + PANEL - 32.0, y), ink, "text-anchor=\"end\"");
        }
    }
    let legend = "Logarithmic scale. Dots are medians, and lines are 95% confidence intervals. \
                  † Unsafe by design.";
    svg += &text(legend, (16.0, bottom + 40.0), FAINT, "font-size=\"12\"");
    Some(svg + "</svg>")
}

fn text(text: &str, (x, y): (f64, f64), colour: &str, attributes: &str) -> String {
    format!(
        "<text x=\"{x:.1}\" y=\"{y}\" dy=\"0.35em\" fill=\"{colour}\" {attributes}>{text}</text>"
    )
}

fn line((x1, y1): (f64, f64), (x2, y2): (f64, f64), colour: &str, width: f64) -> String {
    format!("<path d=\"M{x1:.1} {y1}L{x2:.1} {y2}\" stroke=\"{colour}\" stroke-width=\"{width}\"/>")
}
