//! Lines and bars that may be named after a strategy, which then has the same colour everywhere.

use locklab_report::picture::{Curve, Group, LineStyle};
use locklab_shop::strategy::StrategyId;

/// A line, in the style of the strategy with this name if there is one.
#[must_use]
pub fn curve(name: &str, points: Vec<(f64, f64)>) -> Curve {
    Curve { style: name.parse().ok().map(style), ..Curve::new(name, points) }
}

/// Samples, in the style of the strategy with this name if there is one.
#[must_use]
pub fn group(name: &str, samples: Vec<f64>) -> Group {
    let strategy: Option<StrategyId> = name.parse().ok();
    let is_unsafe = strategy.is_some_and(|it| !it.definition().is_safe_on_many());
    Group { style: strategy.map(style), is_unsafe, ..Group::new(name, samples) }
}

fn style(strategy: StrategyId) -> LineStyle {
    LineStyle { colour: strategy.definition().colour, pattern: strategy.index() }
}
