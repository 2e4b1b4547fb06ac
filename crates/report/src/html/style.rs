//! The stylesheets, with light and dark themes. Colour never carries information alone.

use locklab_shop::strategy::StrategyId;

/// The design tokens and the components of report files and served pages.
pub const STYLE: &str = concat!(include_str!("style.css"), "\n", include_str!("components.css"));

/// Locklab's logo, as SVG.
pub const ICON: &str = include_str!("icon.svg");

/// [`STYLE`], and the colour of each strategy.
#[must_use]
pub fn stylesheet() -> String {
    let colours = StrategyId::all().map(|id| {
        format!("[data-strategy={}] {{ --strategy: {}; }}\n", id.name(), id.definition().colour)
    });
    STYLE.to_owned() + &colours.collect::<String>()
}
