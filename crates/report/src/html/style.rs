//! The stylesheets, with light and dark themes. Colour never carries information alone.

/// The design tokens and the components of report files and served pages.
pub const STYLE: &str = concat!(include_str!("style.css"), "\n", include_str!("components.css"));

/// Locklab's logo, as SVG.
pub const ICON: &str = include_str!("icon.svg");
