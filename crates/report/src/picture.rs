//! Chart data, independent of rendering.

use serde::Serialize;

use super::timeline::Timeline;

/// A chart. Text reports show only timelines.
#[derive(Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Picture {
    /// Who held something, and when.
    Timeline(Timeline),
    /// The cumulative distribution of each group's samples.
    Distribution(Groups),
    /// The median, minimum and maximum of each group.
    Bars(Groups),
    /// The shares of some parts in each total.
    Stacks(Stacks),
    /// One quantity against another.
    Lines(Curves),
    /// A time series that ends now.
    Course(TimeSeries),
}

impl Picture {
    /// A picture of the cumulative distribution of each group's samples.
    #[must_use]
    pub fn distribution(title: &str, unit: &'static str, groups: Vec<Group>) -> Self {
        Self::Distribution(Groups { title: title.to_owned(), unit, groups })
    }

    /// A bar chart of the median, minimum and maximum of each group.
    #[must_use]
    pub fn bars(title: &str, unit: &'static str, groups: Vec<Group>) -> Self {
        Self::Bars(Groups { title: title.to_owned(), unit, groups })
    }
}

/// Groups of samples in one unit.
#[derive(Debug, Serialize)]
pub struct Groups {
    /// The title of the picture.
    pub title: String,
    /// The unit of the samples.
    pub unit: &'static str,
    /// The groups, in the order in which they are shown.
    pub groups: Vec<Group>,
}

/// Samples with a name.
#[derive(Debug, Serialize)]
pub struct Group {
    /// The name of the group.
    pub name: String,
    /// All samples, in any order.
    pub samples: Vec<f64>,
    /// The style of its line. `None`: the chart chooses one.
    #[serde(skip)]
    pub style: Option<LineStyle>,
    /// Whether its bar is marked, because it measures a lock that can oversell.
    #[serde(skip)]
    pub is_unsafe: bool,
}

impl Group {
    /// A group with these samples.
    #[must_use]
    pub fn new(name: &str, samples: Vec<f64>) -> Self {
        Self { name: name.to_owned(), samples, style: None, is_unsafe: false }
    }
}

/// Totals that consist of the same parts.
#[derive(Debug, Serialize)]
pub struct Stacks {
    /// The title of the picture.
    pub title: String,
    /// The unit of the values.
    pub unit: &'static str,
    /// The names of the parts, in the order in which they are stacked.
    pub parts: Vec<&'static str>,
    /// The CSS colour of each part. Black text must be readable on it.
    #[serde(skip)]
    pub colours: Vec<&'static str>,
    /// The totals, in the order in which they are shown.
    pub stacks: Vec<Stack>,
}

/// A total with a name.
#[derive(Debug, Serialize)]
pub struct Stack {
    /// The name of the total.
    pub name: String,
    /// The value of each part.
    pub values: Vec<f64>,
}

/// Lines of one quantity against another.
#[derive(Debug, Serialize)]
pub struct Curves {
    /// The title of the picture.
    pub title: String,
    /// The quantity on the horizontal axis, with its unit.
    pub x: &'static str,
    /// Whether the horizontal axis is logarithmic if values are far apart.
    pub in_ratios: bool,
    /// The quantity on the vertical axis, with its unit.
    pub y: &'static str,
    /// The lines.
    pub lines: Vec<Curve>,
}

/// A line through points.
#[derive(Debug, Serialize)]
pub struct Curve {
    /// The name of the line.
    pub name: String,
    /// The points, from left to right. In [`Curves`], the line passes through the median of points
    /// with the same x, and a whisker shows their range.
    pub points: Vec<(f64, f64)>,
    /// `None`: the chart chooses a style.
    #[serde(skip)]
    pub style: Option<LineStyle>,
}

impl Curve {
    /// A line through these points.
    #[must_use]
    pub fn new(name: &str, points: Vec<(f64, f64)>) -> Self {
        Self { name: name.to_owned(), points, style: None }
    }
}

/// The style of a line that looks the same in every chart.
#[derive(Debug, Clone, Copy)]
pub struct LineStyle {
    /// A CSS colour.
    pub colour: &'static str,
    /// Selects one of a few dash patterns, which repeat. 0 is a solid line.
    pub pattern: usize,
}

/// A time series that ends now.
#[derive(Debug, Serialize)]
pub struct TimeSeries {
    /// The title of the chart.
    pub title: String,
    /// The quantity on the vertical axis, with its unit.
    pub y: &'static str,
    /// How many seconds are shown, the last of which is now.
    pub seconds: f64,
    /// The lines, over negative seconds from now. NaN marks a gap without data. The index before
    /// each line selects its style, so that adjacent charts draw the same series alike.
    pub lines: Vec<(usize, Curve)>,
    /// Whether each line is drawn on top of the previous ones. All then have the same times.
    pub is_stacked: bool,
    /// A threshold that values should stay below.
    pub limit: Option<f64>,
    /// Events: the time in seconds from now, and a letter.
    pub marks: Vec<(f64, char)>,
}
