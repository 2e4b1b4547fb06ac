//! Figures and lists, as the tables and sentences of a comparison write them.

use crate::harness::load::Load;

pub const UNKNOWN: &str = "–";

/// A number that is short enough for its column.
pub fn format_number(number: f64) -> String {
    match number {
        it if !it.is_finite() => UNKNOWN.to_owned(),
        it if it < 9.995 => format!("{it:.2}"),
        it if it < 99.95 => format!("{it:.1}"),
        it => format!("{it:.0}"),
    }
}

/// Formats a share. A small one gets a decimal, because 1% decides whether a strategy copes.
pub fn percent(share: f64) -> String {
    match share * 100.0 {
        it if it.is_nan() => UNKNOWN.to_owned(),
        it if it > 0.0 && it < 10.0 => format!("{:.1}%", it.max(0.1)),
        it => format!("{it:.0}%"),
    }
}

pub fn throughput_unit(load: &Load) -> &'static str {
    if load.cart > 1 { "carts/s" } else { "units/s" }
}

/// Joins names as in "a, b and c".
pub fn listed(names: impl IntoIterator<Item = String>) -> String {
    match &Vec::from_iter(names)[..] {
        [rest @ .., last] if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        names => names.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_up_adds_no_digit() {
        assert_eq!([9.99, 9.996, 99.9, 99.96].map(format_number), ["9.99", "10.0", "99.9", "100"]);
    }
}
