//! Interprets column headings: which column has the hold times, and in which unit.

use super::{quote, unit::Unit};

const DURATION: &str = "duration durations elapsed latency took dur runtime dauer laufzeit durée";
/// Words that name a duration when `time` follows.
const TIME_PREFIX_WORDS: &str =
    "run running response execution exec processing wall lock job task work";
/// Words for numbers that are never durations.
const LABELS: &str = "id index row status code bytes size port pid timestamp epoch unix date year";
/// Words for numbers that are rarely measured durations.
const NON_DURATION_WORDS: &str =
    "count thread threads start end at since until threshold ttl limit timeout retries";
/// Words for a statistic of many holds.
const STATISTICS: &str = "avg average averages mean median medians max maximum minimum sum stddev \
                          stdev percentile percentiles pct pctl quantile quantiles mittelwert \
                          durchschnitt moyenne promedio";
/// Words for the number of holds that a row stands for, and those that may stand beside them.
const COUNTS: &str = "count counts cnt n freq frequency occurrences weight samples observations \
                      holds requests calls hits events anzahl häufigkeit";
const BESIDE_COUNTS: &str =
    "num number of total hold lock duration sample request call event row rows doc value star";
/// Units that are not supported, and must not be taken for milliseconds.
const UNSUPPORTED: &str = "ps cs ds tick ticks cycles jiffies d day days weeks";
/// What follows `us` in the name of a cloud region.
const REGIONS: &str = "east west central south north gov";

/// How likely it is that a column has the hold times.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Excluded,
    /// An ID, a status or a row number.
    Label,
    /// The heading does not name a duration.
    Numeric,
    /// The heading names an average or a percentile.
    Statistic,
    /// The heading has a unit of time.
    Unit,
    Duration,
    Hold,
}

/// What a heading says of the unit.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum UnitHint {
    Absent,
    Clear(Unit),
    /// For example, `hold_min`: minutes, or a minimum.
    Unclear,
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// The lowercase words of `hold_ms`, `Hold (ms)`, `holdMs` or `holdms`.
fn words(heading: &str) -> Vec<String> {
    let mut spaced = String::new();
    // The `s` of a possessive is not a unit.
    for c in heading.replace("'s", "").chars().take(200) {
        let is_symbol = spaced.ends_with(" m") || spaced.ends_with('µ');
        if c.is_uppercase() && spaced.ends_with(char::is_lowercase) && !is_symbol {
            spaced.push(' ');
        }
        spaced.push(if c.is_alphanumeric() { c } else { ' ' });
    }
    let mut words = Vec::new();
    for word in spaced.to_lowercase().split_whitespace() {
        let stems = ["holdtime", "hold", "duration", "elapsed", "latency", "time"].into_iter();
        let mut suffixes = stems.filter_map(|stem| Some((stem, word.strip_prefix(stem)?)));
        match suffixes.find(|(_, rest)| *rest != "s" && Unit::parse(rest).is_some()) {
            Some((stem, unit)) => words.extend([stem.to_owned(), unit.to_owned()]),
            None => words.push(word.to_owned()),
        }
    }
    words
}

/// Whether a word names a percentile, as `p99`, `p999` and `95th` do.
pub(super) fn is_percentile(word: &str) -> bool {
    let digits = word.strip_prefix(['p', 'P']).or_else(|| word.strip_suffix("th"));
    digits.is_some_and(|it| (2..=4).contains(&it.len()) && it.bytes().all(|it| it.is_ascii_digit()))
}

/// Whether a heading names a statistic of many holds, as `avg(hold)`, `p(95)` and `90% Line` do.
pub(super) fn is_statistic(heading: &str) -> bool {
    let words = words(heading);
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    // At the end, `min` may be minutes.
    let is_minimum = words.first().is_some_and(|it| it == "min") && words.len() > 1;
    is_minimum
        || words.iter().any(|word| is_in(STATISTICS, word) || is_percentile(word))
        || words.array_windows().any(|[one, next]| one == "p" && is_number(next))
        || words.iter().any(|word| is_number(word) && heading.contains(&format!("{word}%")))
}

/// Whether a column says which percentile or bucket of a histogram each row is.
pub(super) fn is_distribution_key(heading: &str) -> bool {
    matches!(&words(heading)[..], [word] if is_in("percentile quantile pct le", word))
}

/// Whether a heading names a number of holds, as `count`, `COUNT(*)` and `Count of hold_ms` do.
/// `retry_count` counts something else.
pub(super) fn is_count(heading: &str) -> bool {
    match &words(heading)[..] {
        [first, second, ..] if first == "count" && (second == "of" || heading.contains('(')) => {
            true
        }
        words => {
            words.iter().any(|word| is_in(COUNTS, word))
                && words.iter().all(|word| is_in(COUNTS, word) || is_in(BESIDE_COUNTS, word))
        }
    }
}

/// Whether the `s` of a unit follows what may be a micro sign in the wrong encoding, as in `?s`,
/// `Âµs` or `&micro;s`.
pub(super) fn has_damaged_unit(text: &str) -> bool {
    text.match_indices(['s', 'S']).any(|(at, _)| {
        let mut before = text[..at].chars().rev();
        let is_damaged = match (before.next(), before.next()) {
            (Some('µ' | 'μ' | 'Μ'), earlier) => {
                earlier.is_some_and(|it| it.is_alphabetic() && !it.is_ascii())
            }
            (Some('_'), earlier) => earlier.is_none_or(|it| !it.is_alphanumeric()),
            (Some(sign), _) if sign.is_ascii() => "?;*".contains(sign),
            (Some(sign), _) => !sign.is_whitespace() && !"’（".contains(sign),
            (None, _) => false,
        };
        let word = || text[at..].split(|it: char| !it.is_alphabetic()).next();
        is_damaged && word().and_then(Unit::parse) == Some(Unit::S)
    })
}

/// Whether a heading ends with something in brackets that may be a unit in another script.
fn has_unknown_unit(heading: &str) -> bool {
    let bracketed = heading.strip_suffix([')', ']']).and_then(|it| it.rsplit_once(['(', '[']));
    bracketed.is_some_and(|(_, unit)| !unit.is_ascii() || unit.contains(['\\', '%']))
}

pub(super) fn rank(heading: &str) -> Rank {
    let words = words(heading);
    let has = |list: &str| words.iter().any(|word| is_in(list, word));
    let has_unit = matches!(unit(heading), UnitHint::Clear(_));
    let is_hold = |word: &String| {
        let is_holder = word.ends_with("holder") || word.ends_with("holders");
        word.contains("hold") && (!is_holder || has_unit || has("time") || has(DURATION))
    };
    if words.last().is_some_and(|word| is_in(LABELS, word)) {
        Rank::Label
    } else if has(NON_DURATION_WORDS) || has("timestamp epoch unix") || is_count(heading) {
        Rank::Numeric
    } else if is_statistic(heading) {
        Rank::Statistic
    } else if has("held haltezeit") || words.iter().any(is_hold) {
        Rank::Hold
    } else if has(DURATION) || (has(TIME_PREFIX_WORDS) && has("time")) {
        Rank::Duration
    } else if has_unit && !has("per") && !heading.contains('/') {
        Rank::Unit
    } else {
        Rank::Numeric
    }
}

/// Whether a reader would take a column of this name for durations. [`rank`] is more generous, and
/// takes any word with `hold` in it.
pub(super) fn suggests_duration(heading: &str) -> bool {
    let words = words(heading);
    let is_hold = |word: &String| word.trim_start_matches("lock").starts_with("hold");
    let is_timed = |word: &String| is_in("held haltezeit time", word) || is_in(DURATION, word);
    match rank(heading) {
        Rank::Hold => {
            words.iter().any(|it| is_hold(it) || is_timed(it)) || unit(heading) != UnitHint::Absent
        }
        rank => rank > Rank::Numeric,
    }
}

pub(super) fn unit(heading: &str) -> UnitHint {
    if has_damaged_unit(heading) {
        return UnitHint::Unclear;
    }
    let words = words(heading);
    let lowercase = heading.to_lowercase();
    let mut hint = UnitHint::Absent;
    for (index, word) in words.iter().enumerate() {
        let before = index.checked_sub(1).map_or("", |before| &words[before]);
        let after = words.get(index + 1).map(|after| after.trim_end_matches(char::is_numeric));
        let Some(unit) = Unit::parse(word.trim_start_matches(char::is_numeric)) else {
            let is_scaled = ["millise", "microse", "mikrose", "nanose"].map(|it| word.contains(it));
            if is_in(UNSUPPORTED, word) || (is_scaled.contains(&true) && !word.contains("serv")) {
                return UnitHint::Unclear;
            }
            continue;
        };
        if word == "us" && after.is_some_and(|after| is_in(REGIONS, after)) {
            continue;
        }
        let is_marked = before == "in"
            || [format!("({word})"), format!("[{word}]")].iter().any(|it| lowercase.contains(it));
        // `second_hold` has no unit, but `hold_us_p99` has.
        let is_a_word = is_in("s m h us second hour", word) && after.is_some();
        let is_multiple = word.starts_with(char::is_numeric) || before.parse::<u64>().is_ok();
        let is_unclear = (is_multiple || is_a_word || word == "min") && !is_marked;
        if is_unclear || ![UnitHint::Absent, UnitHint::Clear(unit)].contains(&hint) {
            return UnitHint::Unclear;
        }
        hint = UnitHint::Clear(unit);
    }
    if hint == UnitHint::Absent && has_unknown_unit(heading) { UnitHint::Unclear } else { hint }
}

/// Selects what `--column` names, or else the only candidate of the highest rank. `noun` is what
/// messages call the candidates.
pub(super) fn select(
    candidates: &[(&str, Rank)],
    requested: Option<&str>,
    noun: &str,
) -> Result<usize, String> {
    let filter = |keep: &dyn Fn(&str, Rank) -> bool| -> Vec<usize> {
        (0..candidates.len()).filter(|it| keep(candidates[*it].0, candidates[*it].1)).collect()
    };
    let best = candidates.iter().map(|(_, rank)| *rank).max();
    let found = match requested.map(str::trim) {
        Some(requested) => {
            let number = requested.parse().ok().filter(|it| (1..=candidates.len()).contains(it));
            let matches = [
                filter(&|name, _| name == requested),
                filter(&|name, _| name.to_lowercase() == requested.to_lowercase()),
                number.into_iter().map(|number: usize| number - 1).collect(),
            ];
            matches.into_iter().find(|found| !found.is_empty()).unwrap_or_default()
        }
        None if candidates.len() == 1 => vec![0],
        None if best <= Some(Rank::Label) => Vec::new(),
        // The caller rejects it, and says why.
        None if best == Some(Rank::Statistic) => {
            filter(&|_, rank| Some(rank) == best)[..1].to_vec()
        }
        None if best == Some(Rank::Numeric) => filter(&|_, rank| rank >= Rank::Label),
        None => filter(&|_, rank| Some(rank) == best),
    };
    let problem = match (&found[..], requested) {
        ([index], _) => return Ok(*index),
        ([], Some(name)) => format!("the file has no {noun} {}. The {noun}s are", quote(name)),
        ([], None) => format!("no {noun} seems to contain hold times. The {noun}s are"),
        _ => format!("several {noun}s could contain the hold times"),
    };
    let listed = if found.is_empty() { (0..candidates.len()).collect() } else { found };
    let name = |index: &usize| match candidates[*index].0 {
        "" => (index + 1).to_string(),
        name => format!("{} {}", index + 1, quote(name)),
    };
    let names = listed.iter().take(20).map(name).collect::<Vec<_>>().join(", ");
    let more = if listed.len() > 20 { ", …" } else { "" };
    Err(format!("{problem}: {names}{more}. Select a {noun} with --column NAME or --column NUMBER"))
}
