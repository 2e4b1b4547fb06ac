//! The stylesheet, with light and dark themes. Colour never carries information alone.

/// The design tokens of all pages, and the rules of reports.
pub const STYLE: &str = include_str!("style.css");
