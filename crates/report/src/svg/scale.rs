//! Numeric axes. They are never empty, cover only drawable values, and have a few round ticks.

use std::ops::Range;

use maud::{Html, html};

use super::shapes::{FAINT, Font, GRID, INK, PLAIN, SIZE, line, text, width};
use crate::summary::short;

/// The largest number that is drawn. The difference of larger numbers may overflow.
const VALUE_MAX: f64 = 1e300;
/// The smallest difference that is drawn.
const VALUE_MIN: f64 = 1e-12;
/// About how many ticks an axis has at most.
const TICKS: i32 = 9;
/// The least distance between labels beside each other, in pixels.
const LABEL_GAP: i32 = 8;
/// The height of what is written below an axis, in pixels.
pub const LABELS: i32 = 50;
const AXIS: &str = "var(--line,#dfe3ea)";
const TICK: Font = Font { size: SIZE - 1.0, colour: FAINT, ..PLAIN };

/// The minimum and maximum of the drawable values: finite, and within [`VALUE_MAX`].
pub fn span(values: impl Iterator<Item = f64>) -> Option<(f64, f64)> {
    let drawable = values.filter(|it| it.is_finite()).map(|it| it.clamp(-VALUE_MAX, VALUE_MAX));
    drawable.fold(None, |span, it| {
        let (min, max) = span.unwrap_or((it, it));
        Some((it.min(min), it.max(max)))
    })
}

/// The values of an axis.
pub struct Scale {
    /// The first and the last value of the axis.
    pub range: Range<f64>,
    /// Whether the axis is logarithmic.
    pub is_logarithmic: bool,
    /// Formats the value of a tick.
    label: fn(f64) -> String,
}

impl Scale {
    /// An axis that begins at 0, or at the least value if that is negative.
    pub fn from_zero((min, max): (f64, f64)) -> Self {
        let min = min.min(0.0);
        let max = max.max(0.0);
        let room = (max - min) * 0.04;
        Self::exactly(match room {
            room if room < VALUE_MIN => 0.0..1.0,
            room if min < 0.0 => min - room..max + room,
            room => 0.0..max + room,
        })
    }

    /// An axis that begins at 0, unless the values are so far apart that only a logarithmic axis
    /// shows them all.
    pub fn of(span: (f64, f64)) -> Self {
        let (min, max) = span;
        if min > VALUE_MIN && max / min > 100.0 {
            Self { is_logarithmic: true, ..Self::exactly(min / 1.1..max * 1.1) }
        } else {
            Self::from_zero(span)
        }
    }

    /// An axis over exactly this range.
    pub fn exactly(range: Range<f64>) -> Self {
        Self { range, is_logarithmic: false, label: short }
    }

    /// An axis from 0 % to 100 %.
    pub fn parts() -> Self {
        Self::exactly(0.0..1.0).labelled(|value| format!("{:.0} %", value * 100.0))
    }

    /// This axis with another format for its ticks.
    pub fn labelled(self, label: fn(f64) -> String) -> Self {
        Self { label, ..self }
    }

    /// The round values that get a tick, and their labels.
    pub fn ticks(&self) -> Vec<(f64, String)> {
        self.few_ticks(TICKS)
    }

    /// The round values that get a tick if there is room for about `max` of them.
    fn few_ticks(&self, max: i32) -> Vec<(f64, String)> {
        let Range { start, end } = self.range;
        let max = f64::from(max);
        let ticks: Vec<f64> = if self.is_logarithmic {
            let first = start.log10().ceil() as i32;
            let last = end.log10().floor() as i32;
            let stride = 1 + f64::from(last - first).div_euclid(max) as usize;
            (first..=last).step_by(stride).map(|it| 10f64.powi(it)).collect()
        } else {
            let step = round_step(end - start, max);
            let first = (start / step).ceil() as i32;
            let last = (end / step).floor() as i32;
            (first..=last).map(|number| f64::from(number) * step).collect()
        };
        ticks.into_iter().map(|value| (value, (self.label)(value))).collect()
    }
}

/// The distance between ticks on an axis of this length that has about `max` ticks.
fn round_step(length: f64, max: f64) -> f64 {
    let scale = 10f64.powf((length / max).log10().floor());
    let steps = [1.0, 2.0, 5.0, 10.0].map(|step| step * scale);
    steps.into_iter().find(|step| length / step <= max).unwrap_or(length)
}

/// An axis, and the pixels of its first and its last value.
pub struct Axis {
    pub scale: Scale,
    pub pixels: (i32, i32),
}

impl Axis {
    /// The pixel of a value. A value outside of the axis is drawn at its nearer end.
    pub fn at(&self, value: f64) -> i32 {
        let Range { start, end } = &self.scale.range;
        let (first, last) = self.pixels;
        let value = value.clamp(*start, *end);
        let part = if self.scale.is_logarithmic {
            (value / start).ln() / (end / start).ln()
        } else {
            (value - start) / (end - start)
        };
        first + (part * f64::from(last - first)).round() as i32
    }

    /// The ticks of a horizontal axis, few enough that labels do not overlap even on a phone.
    fn horizontal_ticks(&self) -> Vec<(f64, String)> {
        let have_room = |ticks: &Vec<(f64, String)>| {
            ticks.iter().zip(ticks.iter().skip(1)).all(|((one, left), (other, right))| {
                let labels = width(left, SIZE) + width(right, SIZE);
                self.at(*other) - self.at(*one) >= labels / 2 + LABEL_GAP
            })
        };
        let mut fewer = (1..=TICKS).rev().map(|max| self.scale.few_ticks(max));
        fewer.find(have_room).unwrap_or_default()
    }

    fn title(&self, quantity: &str) -> String {
        let logarithmic = if self.scale.is_logarithmic { ", logarithmic" } else { "" };
        format!("{quantity}{logarithmic}")
    }

    /// Draws the axis from left to right, at the height `bottom`. Its grid reaches up to `top`.
    pub fn across(&self, (top, bottom): (i32, i32), axis_title: &str) -> Html {
        let (left, right) = self.pixels;
        let axis_title = self.title(axis_title);
        html! {
            @for (value, label) in self.horizontal_ticks() {
                @let x = self.at(value);
                (line(&[(x, top), (x, bottom)], GRID, 1, None))
                (text(&label, (x, bottom + 15), "middle", &TICK))
            }
            (line(&[(left, bottom), (right, bottom)], AXIS, 1, None))
            @if !axis_title.is_empty() {
                (text(&axis_title, ((left + right) / 2, bottom + 37), "middle", &PLAIN))
            }
        }
    }

    /// Draws the axis upwards, at the left. Its grid reaches to `right`.
    pub fn up(&self, (left, right): (i32, i32), axis_title: &str) -> Html {
        let (bottom, top) = self.pixels;
        let axis_title = self.title(axis_title);
        let x = left - 70;
        let y = (top + bottom) / 2;
        html! {
            @for (value, label) in self.scale.ticks() {
                @let y = self.at(value);
                (line(&[(left, y), (right, y)], GRID, 1, None))
                (text(&label, (left - 10, y), "end", &TICK))
            }
            (line(&[(left, bottom), (left, top)], AXIS, 1, None))
            text x=(x) y=(y) dy="0.5ex" text-anchor="middle" font-size=(SIZE) fill=(INK)
                transform={ "rotate(-90 " (x) " " (y) ")" } { (axis_title) }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn axes_are_never_empty() {
        for values in [&[0.0][..], &[1e-300], &[-1.0], &[f64::MAX, f64::MIN], &[5.0, 5.0]] {
            let range = Scale::from_zero(span(values.iter().copied()).unwrap()).range;
            assert!(range.start < range.end && (range.end - range.start).is_finite(), "{values:?}");
        }
        assert_eq!(span([f64::NAN, f64::INFINITY].into_iter()), None);
        let is_logarithmic = |span| Scale::of(span).is_logarithmic;
        assert!(is_logarithmic((1.0, 101.0)) && !is_logarithmic((1.0, 99.0)));
        assert!(!is_logarithmic((0.0, 1e9)) && !is_logarithmic((-1.0, 1e9)));
    }

    #[test]
    fn ticks_are_round_and_few() {
        let ticks = |scale: Scale| {
            let labels = scale.ticks().into_iter().map(|(_, label)| label);
            labels.collect::<Vec<_>>().join(" ")
        };
        assert_eq!(ticks(Scale::of((0.0, 10.0))), "0 2 4 6 8 10");
        assert_eq!(ticks(Scale::of((-1.0, 1.0))), "-1 -0.5 0 0.5 1");
        assert_eq!(ticks(Scale::of((1.0, 2_000.0))), "1 10 100 1000");
        assert_eq!(ticks(Scale::parts()), "0 % 20 % 40 % 60 % 80 % 100 %");
        for span in [(1e-11, 1e300), (-1e300, 1e300), (0.0, 1e-9), (1e15, 1e15 + 1.0), (0.0, 0.0)] {
            let count = Scale::of(span).ticks().len();
            assert!((2..=11).contains(&count), "{span:?}: {count}");
        }
    }

    /// The axis of a holder that works for too long, on a telephone and on a screen.
    #[test]
    fn labels_do_not_run_together() {
        let labels = |right| {
            let axis = Axis { scale: Scale::exactly(0.0..1_400.0), pixels: (94, right) };
            let labels = axis.horizontal_ticks().into_iter().map(|(_, label)| label);
            labels.collect::<Vec<_>>().join(" ")
        };
        assert_eq!(labels(294), "0 500 1000");
        assert_eq!(labels(544), "0 200 400 600 800 1000 1200 1400");
    }

    #[test]
    fn values_have_their_places() {
        let place = |span, value| Axis { scale: Scale::of(span), pixels: (0, 1_000) }.at(value);
        assert_eq!((place((0.0, 100.0), 0.0), place((0.0, 100.0), 52.0)), (0, 500));
        assert_eq!(place((1.0, 1e4), 100.0), 500);
        assert_eq!((place((1.0, 1e4), -1.0), place((0.0, 1.0), 1e300)), (0, 1_000));
    }
}
