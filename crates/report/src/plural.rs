//! Formats a count with a singular or plural noun.

/// A number with its noun: `1 buyer`, `2 buyers`.
#[must_use]
pub fn counted(number: u64, one: &str, many: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { many })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_is_singular() {
        let texts = [0, 1, 2].map(|number| counted(number, "buyer wants", "buyers want"));
        assert_eq!(texts, ["0 buyers want", "1 buyer wants", "2 buyers want"]);
    }
}
