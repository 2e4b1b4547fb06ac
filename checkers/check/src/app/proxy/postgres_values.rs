//! Decodes a value in PostgreSQL's binary format, so that it looks as it does in the text format.

use std::ops::Range;

use time::{Duration, OffsetDateTime};

use crate::app::model::statement::reply::literal;

const BOOL: i32 = 16;
const INT8: i32 = 20;
const INT2: i32 = 21;
const INT4: i32 = 23;
const OID: i32 = 26;
const FLOAT4: i32 = 700;
const FLOAT8: i32 = 701;
const DATE: i32 = 1082;
const TIME: i32 = 1083;
const TIMESTAMP: i32 = 1114;
const TIMESTAMPTZ: i32 = 1184;
const INTERVAL: i32 = 1186;
const TIMETZ: i32 = 1266;
const NUMERIC: i32 = 1700;
const UUID: i32 = 2950;
const JSONB: i32 = 3802;
/// 0 is an unspecified type, and a later one is the user's, such as a domain.
const BUILT_IN: Range<i32> = 1..16_384;
/// The Unix time of 2000-01-01, from which PostgreSQL counts.
const EPOCH: i64 = 946_684_800;

/// A value as a literal. `binary_type` is its OID, if it is known to be in binary format.
pub(super) fn display(bytes: &[u8], binary_type: Option<i32>) -> String {
    let decoded = binary_type.and_then(|oid| decode(bytes, oid));
    // A client need not ask for the types, so what looks like a small integer is shown as one.
    let is_unknown = binary_type.is_none_or(|oid| !BUILT_IN.contains(&oid));
    let guessed = || {
        integer(bytes)
            .filter(|_| is_unknown && matches!(bytes[0], 0..9 | 0xff))
            .map(|it| it.to_string())
    };
    literal(decoded.or_else(guessed).as_ref().map_or(bytes, String::as_bytes))
}

fn decode(bytes: &[u8], oid: i32) -> Option<String> {
    let after_epoch = |offset| OffsetDateTime::from_unix_timestamp(EPOCH).ok()?.checked_add(offset);
    Some(match oid {
        BOOL | INT2 | INT4 | INT8 => integer(bytes)?.to_string(),
        OID => u32::from_be_bytes(bytes.try_into().ok()?).to_string(),
        FLOAT4 => f32::from_be_bytes(bytes.try_into().ok()?).to_string(),
        FLOAT8 => f64::from_be_bytes(bytes.try_into().ok()?).to_string(),
        NUMERIC => numeric(bytes)?,
        DATE => after_epoch(Duration::days(i32::from_be_bytes(bytes.try_into().ok()?).into()))?
            .date()
            .to_string(),
        TIMESTAMP | TIMESTAMPTZ => {
            let micros = integer(bytes)?;
            let date = after_epoch(Duration::microseconds(micros))?.date();
            let zone = if oid == TIMESTAMPTZ { "+00" } else { "" };
            format!("{date} {}{zone}", time(micros.rem_euclid(86_400_000_000)))
        }
        TIME => time(integer(bytes)?),
        TIMETZ if bytes.len() == 12 => {
            let west = integer(&bytes[8..])?;
            let sign = if west > 0 { '-' } else { '+' };
            let zone = time(west.abs() * 1_000_000);
            format!("{}{sign}{}", time(integer(&bytes[..8])?), zone.trim_end_matches(":00"))
        }
        INTERVAL if bytes.len() == 16 => {
            let units = [(integer(&bytes[12..])?, "mons"), (integer(&bytes[8..12])?, "days")];
            let units = units.iter().filter(|(count, _)| *count != 0);
            let date = String::from_iter(units.map(|(count, unit)| format!("{count} {unit} ")));
            format!("{date}{}", time(integer(&bytes[..8])?))
        }
        UUID if bytes.len() == 16 => {
            [0..4, 4..6, 6..8, 8..10, 10..16].map(|part| hex::encode(&bytes[part])).join("-")
        }
        JSONB => str::from_utf8(bytes.strip_prefix(&[1])?).ok()?.to_owned(),
        _ => return None,
    })
}

fn time(micros: i64) -> String {
    let sign = if micros < 0 { "-" } else { "" };
    let seconds = micros.unsigned_abs() / 1_000_000;
    let fraction = format!(".{:06}", micros.unsigned_abs() % 1_000_000);
    let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
    format!("{sign}{:02}:{:02}:{:02}{fraction}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

fn integer(bytes: &[u8]) -> Option<i64> {
    let sign = if *bytes.first()? >= 0x80 { -1 } else { 0 };
    [1, 2, 4, 8]
        .contains(&bytes.len())
        .then(|| bytes.iter().fold(sign, |sum: i64, byte| (sum << 8) | i64::from(*byte)))
}

/// After a header come digits in base 10,000. `weight` is the exponent of the first.
fn numeric(bytes: &[u8]) -> Option<String> {
    let words =
        Vec::from_iter(bytes.as_chunks().0.iter().map(|it| i32::from(i16::from_be_bytes(*it))));
    let [_, weight, sign @ (0 | 0x4000), scale @ (0..), ref digits @ ..] = words[..] else {
        return None;
    };
    let group = |index: i32| {
        format!("{:04}", usize::try_from(index).ok().and_then(|it| digits.get(it)).unwrap_or(&0))
    };
    let whole = String::from_iter((0..=weight).map(group));
    let fraction = String::from_iter((weight + 1..=weight + 1 + scale / 4).map(group));
    let sign = if sign == 0 { "" } else { "-" };
    let text =
        format!("{sign}{:0>1}.{}", whole.trim_start_matches('0'), &fraction[..scale as usize]);
    Some(text.trim_end_matches('.').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_binary_value_looks_like_its_text() {
        for (oid, digits, text) in [
            (UUID, "3f0c2a9e6d1b4c579a105b7e8d2c4f61", "'3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61'"),
            (NUMERIC, "0003000140000002000109291388", "-12345.50"),
            (NUMERIC, "0001fffe000000050bb8", "0.00003"),
            (NUMERIC, "0000000000000000", "0"),
            (DATE, "ffffffff", "'1999-12-31'"),
            (TIMESTAMPTZ, "000000000016e360", "'2000-01-01 00:00:01.5+00'"),
            (TIME, "00000007f67a9600", "'09:30:00'"),
            (TIMETZ, "00000007f67a9600ffffe3e0", "'09:30:00+02'"),
            (INTERVAL, "000000000016e3600000000200000000", "'2 days 00:00:01.5'"),
            // `money`, and an unspecified type.
            (790, "0000000000000064", "0x0000000000000064"),
            (0, "0000000000000064", "100"),
            (FLOAT8, "3ff8000000000000", "1.5"),
            (UUID, "", "''"),
        ] {
            assert_eq!(display(&hex::decode(digits).unwrap(), Some(oid)), text);
        }
    }
}
