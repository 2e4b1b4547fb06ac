//! Line charts: cumulative distributions, x-y plots and time series.

use std::ops::Range;

use maud::{Html, html};

use super::{
    legend::{self, STROKES, Stroke},
    scale::{self, Axis, LABELS, Scale},
    shapes::{
        BOLD, FAINT, Font, GRID, PLAIN, Point, RED, SIZE, WIDTH, dot, line, list, picture,
        placeholder, text, width,
    },
};
use crate::{
    picture::{Curves, Group, Groups, TimeSeries},
    plural::counted,
    summary::{Summary, short, sorted},
};

/// The height of a chart, in pixels.
const HEIGHT: i32 = 380;
/// The width of a chart of the last seconds, in pixels. It is small, because several of them are
/// shown side by side.
pub const SMALL: i32 = 480;
/// The height of such a chart, in pixels.
const SMALL_HEIGHT: i32 = 170;
/// The height of a chart of a sweep, in pixels.
const SWEEP_HEIGHT: i32 = 300;
/// Half the width of the ends of a whisker, in pixels.
const WHISKER: i32 = 5;
/// The room for a label of the time axis, in pixels.
const TIME_LABEL: i32 = 52;
/// How long the tick of a mark is, in pixels.
const TICK: i32 = 7;
/// The least distance between the letters of two marks, in pixels.
const MARK_GAP_MIN: i32 = 16;
/// How many groups are drawn at most.
const GROUPS_MAX: usize = 20;
const _: () = assert!(GROUPS_MAX <= STROKES);
/// How many steps of a group are drawn at most: more than a reader could tell apart.
const STEPS_MAX: usize = 400;

/// The two axes of a chart.
struct Chart {
    x: Axis,
    y: Axis,
}

impl Chart {
    fn new((across, height): Point, x: Scale, y: Scale) -> Self {
        let x = Axis { scale: x, pixels: (94, across - 30) };
        Self { x, y: Axis { scale: y, pixels: (height - LABELS, 14) } }
    }

    fn axes(&self, x_shows: &str, y_shows: &str) -> Html {
        let (left, right) = self.x.pixels;
        let (bottom, top) = self.y.pixels;
        html! {
            (self.x.across((top, bottom), x_shows))
            (self.y.up((left, right), y_shows))
        }
    }

    fn places(&self, points: &[(f64, f64)]) -> Vec<Point> {
        points.iter().map(|&(x, y)| (self.x.at(x), self.y.at(y))).collect()
    }
}

/// Draws the cumulative distribution of each group.
pub fn distribution(groups: &Groups) -> Html {
    let drawn = &groups.groups[..groups.groups.len().min(GROUPS_MAX)];
    let samples = drawn.iter().flat_map(|group| group.samples.iter().copied());
    let Some(span) = scale::span(samples) else { return placeholder(&groups.title) };
    let chart = Chart::new((WIDTH, HEIGHT), Scale::of(span), Scale::parts());
    let range = &chart.x.scale.range;
    let strokes = drawn.iter().enumerate().map(|(number, group)| Stroke::new(number, group.style));
    let names = drawn.iter().zip(strokes.clone()).map(|(group, stroke)| {
        let count = counted(sorted(&group.samples).len() as u64, "sample", "samples");
        (stroke, format!("{} ({count})", group.name))
    });
    let others = legend::others(groups.groups.len() - drawn.len(), "more group", "more groups");
    let (legend, height) = legend::lines(names, others, (WIDTH, HEIGHT));
    let shapes = html! {
        (chart.axes(groups.unit, "cumulative share of samples"))
        @for (group, stroke) in drawn.iter().zip(strokes) {
            (stroke.through(&chart.places(&cumulative(group, range))))
        }
        (legend)
    };
    picture(&groups.title, (WIDTH, height), None, &shapes)
}

/// The corners of a group's steps, from one end of the axis to the other.
fn cumulative(group: &Group, range: &Range<f64>) -> Vec<(f64, f64)> {
    let samples = sorted(&group.samples);
    let count = samples.len();
    let mut points = Vec::new();
    let mut reached = 0.0;
    for (index, &sample) in samples.iter().enumerate() {
        let part = (index + 1) as f64 / count as f64;
        // If there are many samples, only those are drawn at which another step begins.
        let step = |index: usize| index * STEPS_MAX / count.max(STEPS_MAX);
        if index > 0 && index + 1 < count && step(index) == step(index - 1) {
            continue;
        }
        if points.is_empty() {
            points.push((range.start, 0.0));
        }
        points.extend([(sample, reached), (sample, part)]);
        reached = part;
    }
    if count > 0 {
        points.push((range.end, 1.0));
    }
    points
}

/// Draws one quantity against another.
pub fn lines(lines: &Curves) -> Html {
    draw_lines(lines, (WIDTH, HEIGHT), Scale::from_zero)
}

/// Draws one quantity against another, at this width. Latencies under overload are far apart, so
/// the vertical axis may be logarithmic.
pub fn sweep(lines: &Curves, across: i32) -> Html {
    draw_lines(lines, (across, SWEEP_HEIGHT), Scale::of)
}

fn draw_lines(lines: &Curves, size: Point, vertical: fn((f64, f64)) -> Scale) -> Html {
    let drawn = &lines.lines[..lines.lines.len().min(STROKES)];
    let is_drawable = |&(x, y): &(f64, f64)| x.is_finite() && y.is_finite();
    let all = || drawn.iter().flat_map(|line| &line.points).copied().filter(is_drawable);
    let spans = (scale::span(all().map(|it| it.0)), scale::span(all().map(|it| it.1)));
    let (Some(across), Some(up)) = spans else { return placeholder(&lines.title) };
    let across = if lines.in_ratios { Scale::of(across) } else { Scale::from_zero(across) };
    let chart = Chart::new(size, across, vertical(up));
    let strokes = drawn.iter().enumerate().map(|(number, line)| Stroke::new(number, line.style));
    let names = strokes.clone().zip(drawn.iter().map(|line| line.name.clone()));
    let others = legend::others(lines.lines.len() - drawn.len(), "more line", "more lines");
    let (legend, height) = legend::lines(names, others, size);
    let shapes = html! {
        (chart.axes(lines.x, lines.y))
        @for (line, stroke) in drawn.iter().zip(strokes) {
            @let points: Vec<_> = line.points.iter().copied().filter(is_drawable).collect();
            (curve(&chart, &points, stroke))
        }
        (legend)
    };
    picture(&lines.title, (size.0, height), None, &shapes)
}

/// A line through the median at each x, with a whisker over the range of the points there.
fn curve(chart: &Chart, points: &[(f64, f64)], stroke: Stroke) -> Html {
    let columns = points.chunk_by(|one, other| one.0 == other.0).filter_map(|column| {
        let Summary { min, median, max, .. } =
            Summary::of(&Vec::from_iter(column.iter().map(|it| it.1)))?;
        Some((chart.x.at(column[0].0), [min, median, max].map(|it| chart.y.at(it))))
    });
    let columns: Vec<(i32, [i32; 3])> = columns.collect();
    html! {
        @for &(x, [low, middle, high]) in &columns {
            @if low != high {
                @let end = |y: i32| [(x, y), (x - WHISKER, y), (x + WHISKER, y), (x, y)];
                (line(&[end(low), end(high)].concat(), stroke.colour, 1, None))
            }
            (dot((x, middle), 4, stroke.colour))
        }
        (stroke.through(&Vec::from_iter(columns.iter().map(|&(x, [_, y, _])| (x, y)))))
    }
}

/// Draws a time series at this width, with gaps where there is no data.
pub fn course(course: &TimeSeries, across: i32) -> Html {
    draw_time_series(
        course,
        |pixels| time_ticks(course.seconds, pixels).collect(),
        &[],
        &[],
        across,
    )
}

/// Like [`course`], for an axis from which periods were cut out at the positions `cuts`. Such an
/// axis is not linear, so the caller supplies its `labels`. A lettered line marks each of `starts`.
pub fn course_with_cuts(
    course: &TimeSeries,
    labels: &[(f64, String)],
    cuts: &[f64],
    starts: &[(f64, char)],
    across: i32,
) -> Html {
    draw_time_series(course, |_| labels.to_vec(), cuts, starts, across)
}

/// `time_labels` receives the length of the time axis, in pixels.
fn draw_time_series(
    course: &TimeSeries,
    time_labels: impl Fn(i32) -> Vec<(f64, String)>,
    cuts: &[f64],
    starts: &[(f64, char)],
    across: i32,
) -> Html {
    let TimeSeries { title, y: unit, seconds, lines, is_stacked, limit, marks } = course;
    let outlines = outlines(course);
    let values = || outlines.iter().flat_map(|(_, points)| points).map(|(_, value)| *value);
    let opacity = if *is_stacked { "1" } else { "0.08" };
    let scale = Scale::from_zero(scale::span(values().chain(*limit)).unwrap_or((0.0, 0.0)));
    let ticks = value_ticks(&scale, unit, values().all(|it| it.is_nan() || it.fract() == 0.0));
    let labels = ticks.iter().map(|(_, label)| width(label, SIZE)).max().unwrap_or(0);
    let left = labels.max(24) + 12;
    let right = across - 22;
    let bottom = SMALL_HEIGHT - 26;
    let chart = Chart {
        x: Axis { scale: Scale::exactly(-seconds..0.0), pixels: (left, right) },
        y: Axis { scale, pixels: (bottom, 18) },
    };
    let names = lines.iter().map(|(at, line)| (Stroke::new(*at, line.style), line.name.clone()));
    let (legend, height) = legend::lines(names, None, (across, SMALL_HEIGHT));
    let ends = |value: f64| chart.places(&[(-seconds, value), (0.0, value)]);
    let label = Font { colour: FAINT, ..PLAIN };
    let shapes = html! {
        @for (value, caption) in ticks.iter().filter(|_| !lines.is_empty()) {
            (line(&ends(*value), GRID, 1, None))
            (text(caption, (left - 8, chart.y.at(*value)), "end", &label))
        }
        @for (at, caption) in time_labels(right - left) {
            (text(&caption, (chart.x.at(at), bottom + 14), "middle", &label))
        }
        @for x in cuts.iter().map(|at| chart.x.at(*at)) {
            (line(&[(x, chart.y.pixels.1), (x, bottom)], FAINT, 1, Some("1 3")))
        }
        (self::marks(&chart, starts, marks))
        @if lines.is_empty() {
            (line(&ends(0.0), GRID, 1, None))
            (text("No data", ((left + right) / 2, bottom / 2), "middle", &label))
        } @else if let Some(limit) = limit {
            (line(&ends(*limit), RED, 1, Some("6 4")))
            @let caption = with_unit(&short(*limit), unit);
            @let y = chart.y.at(*limit);
            @let y = y + if y < bottom / 2 { 9 } else { -9 };
            (text(&caption, (left + 2, y), "start", &label))
        }
        @for (stroke, points) in &outlines {
            @for run in points.split(|(_, value)| !value.is_finite()) {
                @let places = chart.places(&visible(run, *seconds));
                @if let (Some(&(first, _)), Some(&(last, _))) = (places.first(), places.last()) {
                    @let outline = [&places[..], &[(last, bottom), (first, bottom)]].concat();
                    polygon points=(list(&outline)) fill=(stroke.colour) fill-opacity=(opacity) {}
                    @if !is_stacked { (stroke.through(&places)) }
                }
            }
        }
        (legend)
    };
    picture(title, (across, height), None, &shapes)
}

/// The upper edge of each line's area, in the order of drawing. In a stack, the lower areas cover
/// the higher ones.
fn outlines(course: &TimeSeries) -> Vec<(Stroke, Vec<(f64, f64)>)> {
    let mut outlines: Vec<(Stroke, Vec<(f64, f64)>)> = Vec::new();
    for (at, line) in &course.lines {
        let mut points = line.points.clone();
        if let Some((_, below)) = outlines.last().filter(|_| course.is_stacked) {
            points.iter_mut().zip(below).for_each(|((_, value), (_, base))| *value += base);
        }
        outlines.push((Stroke::new(*at, line.style), points));
    }
    if course.is_stacked {
        outlines.reverse();
    }
    outlines
}

/// At most five ticks, with their unit. A series of whole numbers gets no fractional ticks.
fn value_ticks(scale: &Scale, unit: &str, is_whole: bool) -> Vec<(f64, String)> {
    let mut ticks = scale.ticks();
    ticks.retain(|(value, _)| !is_whole || value.fract() == 0.0);
    let stride = ticks.len().div_ceil(5).max(1);
    let ticks = ticks.into_iter().step_by(stride);
    ticks.map(|(value, label)| (value, with_unit(&label, unit))).collect()
}

fn with_unit(number: &str, unit: &str) -> String {
    let space = if matches!(unit, "" | "%") { "" } else { " " };
    format!("{number}{space}{unit}")
}

/// The labels of a time axis of this length in pixels, from now backwards.
fn time_ticks(seconds: f64, pixels: i32) -> impl Iterator<Item = (f64, String)> {
    let stride = if pixels / 5 >= TIME_LABEL { 1 } else { 2 };
    (0..=5).step_by(stride).map(move |fifths| {
        let ago = seconds * f64::from(fifths) / 5.0;
        let label = match fifths {
            0 => "now".to_owned(),
            _ if seconds % 300.0 == 0.0 => format!("−{} min", ago / 60.0),
            _ => format!("−{} s", short(ago)),
        };
        (-ago, label)
    })
}

/// A part of a line. A single point becomes a short line, because it would not be visible.
fn visible(run: &[(f64, f64)], seconds: f64) -> Vec<(f64, f64)> {
    match run {
        [(at, value)] => vec![(at - seconds / 40.0, *value), (*at, *value)],
        run => run.to_vec(),
    }
}

/// A line for each start, and a tick for each mark at the upper edge, where it hides no line. They
/// get their labels while there is room, the starts first. The label of a start moves a little to
/// the right to find room.
fn marks(chart: &Chart, starts: &[(f64, char)], marks: &[(f64, char)]) -> Html {
    let (bottom, top) = chart.y.pixels;
    let mut labelled: Vec<i32> = Vec::new();
    let mut label = |x: i32, shift_max: i32, letter: char, font: &Font| {
        let has_room = |x: &i32| labelled.iter().all(|other| (x - other).abs() >= MARK_GAP_MIN);
        let place = (x..=(x + shift_max).min(chart.x.pixels.1.max(x))).find(has_room);
        labelled.extend(place);
        html! { @if let Some(x) = place { (text(&letter.to_string(), (x, 8), "middle", font)) } }
    };
    html! {
        @for (at, letter) in starts {
            @let x = chart.x.at(*at);
            (line(&[(x, top), (x, bottom)], GRID, 1, None))
            (label(x, 2 * MARK_GAP_MIN, *letter, &BOLD))
        }
        @for (at, letter) in marks {
            @let x = chart.x.at(*at);
            (line(&[(x, top), (x, top + TICK)], FAINT, 1, None))
            (label(x, 0, *letter, &Font { colour: FAINT, ..BOLD }))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_with_the_same_x_are_one_dot_with_a_whisker() {
        let chart = Chart::new((224, 164), Scale::exactly(0.0..100.0), Scale::exactly(0.0..100.0));
        let points = [(0.0, 10.0), (50.0, 20.0), (50.0, 30.0), (50.0, 90.0)];
        let svg = curve(&chart, &points, Stroke::new(0, None)).into_string();
        assert_eq!([svg.matches("<circle").count(), svg.matches("<polyline").count()], [2, 2]);
        assert!(svg.contains("\"94,104 144,84\"") && svg.contains("144,94 144,24"), "{svg}");
    }

    #[test]
    fn steps_go_up_from_nothing_to_all() {
        let group = |samples: Vec<f64>| Group::new("g", samples);
        let range = 0.0..10.0;
        assert!(cumulative(&group(vec![]), &range).is_empty());
        let one = cumulative(&group(vec![4.0]), &range);
        assert_eq!(one, [(0.0, 0.0), (4.0, 0.0), (4.0, 1.0), (10.0, 1.0)]);
        for count in [2, 399, 400, 401, 100_000] {
            let points = cumulative(&group((0..count).map(f64::from).collect()), &range);
            assert!(points.len() <= 2 * (STEPS_MAX + 2) + 2, "{count}: {}", points.len());
            let parts: Vec<f64> = points.iter().map(|point| point.1).collect();
            assert!(parts.is_sorted() && parts[0] == 0.0 && parts.ends_with(&[1.0]), "{count}");
        }
    }
}
