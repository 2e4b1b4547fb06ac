//! Converts dates to Unix times.

use time::Date;

/// The Unix time of `YYYYMMDD[hhmm[ss]]`, in UTC.
pub(crate) fn unix_time(digits: &str) -> Option<i64> {
    let field = |at: usize| digits.get(at..at + 2)?.parse::<u8>().ok();
    let year = digits.get(..4)?.parse().ok()?;
    let date = Date::from_calendar_date(year, field(4)?.try_into().ok()?, field(6)?).ok()?;
    let [hour, minute, second] = [8, 10, 12].map(|at| field(at).unwrap_or_default());
    Some(date.with_hms(hour, minute, second).ok()?.assume_utc().unix_timestamp())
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
            ("20310231", None),
            ("203101022500", None),
            ("20301233", None),
            ("203101", None),
        ] {
            assert_eq!(unix_time(digits), time, "{digits}");
        }
    }
}
