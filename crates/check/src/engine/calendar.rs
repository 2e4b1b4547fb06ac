//! Converts dates to Unix times.

/// The Unix time of `YYYYMMDD[hhmm[ss]]`, in UTC.
pub(crate) fn unix_time(digits: &str) -> Option<i64> {
    let field = |at: usize, length: usize| digits.get(at..at + length)?.parse::<i64>().ok();
    let month = field(4, 2).filter(|it| (1..=12).contains(it))?;
    let day = field(6, 2).filter(|it| (1..=31).contains(it))?;
    // Years begin in March, so that the leap day is their last.
    let year = field(0, 4)? - i64::from(month <= 2);
    let day_of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    let days = year * 365 + year / 4 - year / 100 + year / 400 + day_of_year - 719_468;
    let [hour, minute, second] = [8, 10, 12].map(|at| field(at, 2).unwrap_or_default());
    Some(((days * 24 + hour) * 60 + minute) * 60 + second)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_dates_have_a_unix_time() {
        for (digits, time) in [
            ("19700101", Some(0)),
            ("20280229", Some(1_835_395_200)),
            ("20310102030405", Some(1_925_089_445)),
            ("20311301", None),
            ("20301233", None),
            ("203101", None),
        ] {
            assert_eq!(unix_time(digits), time, "{digits}");
        }
    }
}
