//! Parsers for flags that take a whole number in a range. Their errors state the range in words.

use std::fmt::Display;

/// A parser for the whole numbers from `min` to `max`, inclusive.
pub fn between<T>(min: T, max: T) -> impl Fn(&str) -> Result<T, String> + Clone
where
    T: TryFrom<i128> + PartialOrd + Display + Copy,
{
    move |text: &str| match parse::<T>(text) {
        Some(number) if (min..=max).contains(&number) => Ok(number),
        _ => Err(format!("expected a whole number from {min} to {max}")),
    }
}

/// A parser for the whole numbers from `min` up.
pub fn at_least<T>(min: T) -> impl Fn(&str) -> Result<T, String> + Clone
where
    T: TryFrom<i128> + PartialOrd + Display + Copy,
{
    move |text: &str| match parse::<T>(text) {
        Some(number) if number >= min => Ok(number),
        _ => Err(format!("expected a whole number of at least {min}")),
    }
}

fn parse<T: TryFrom<i128>>(text: &str) -> Option<T> {
    let number: i128 = text.parse().ok()?;
    T::try_from(number).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_outside_the_range_are_rejected_in_words() {
        let jobs = between::<u8>(1, 64);
        assert_eq!((jobs("1"), jobs("+64")), (Ok(1), Ok(64)));
        for text in ["0", "65", "257", "-1", "1.5", "x", ""] {
            assert_eq!(jobs(text).unwrap_err(), "expected a whole number from 1 to 64");
        }
        let seeds = at_least::<u64>(1);
        assert_eq!((seeds("1"), seeds("18446744073709551615")), (Ok(1), Ok(u64::MAX)));
        assert_eq!(seeds("0").unwrap_err(), "expected a whole number of at least 1");
    }
}
