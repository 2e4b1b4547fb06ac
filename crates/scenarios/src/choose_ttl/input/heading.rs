//! Interprets column headings: which column has the hold times, and in which unit.

use super::{quote, unit::Unit};

const HOLD: [&str; 4] = ["hold", "holds", "held", "holding"];
const DURATION: [&str; 7] =
    ["duration", "durations", "elapsed", "latency", "took", "dur", "runtime"];
/// Words for numbers that are not measured durations.
const OTHER: [&str; 27] = [
    "id",
    "index",
    "row",
    "status",
    "code",
    "count",
    "bytes",
    "size",
    "port",
    "pid",
    "thread",
    "threads",
    "timestamp",
    "epoch",
    "unix",
    "date",
    "year",
    "start",
    "end",
    "at",
    "since",
    "until",
    "threshold",
    "ttl",
    "limit",
    "timeout",
    "retries",
];
/// Units that are not supported, and must not be taken for milliseconds.
const UNSUPPORTED: [&str; 11] =
    ["ps", "cs", "ds", "tick", "ticks", "cycles", "jiffies", "d", "day", "days", "weeks"];

/// How likely it is that a column has the hold times.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Excluded,
    Unknown,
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

/// The lowercase words of `hold_ms`, `Hold (ms)`, `holdMs` or `holdms`.
pub(super) fn words(heading: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut previous = ' ';
    // The `s` of a possessive is not a unit.
    for c in heading.replace("'s", "").chars().take(200) {
        if c.is_uppercase() && previous.is_lowercase() && !spaced.ends_with(" m") && previous != 'µ'
        {
            spaced.push(' ');
        }
        spaced.push(if c.is_alphanumeric() { c } else { ' ' });
        previous = c;
    }
    let mut words = Vec::new();
    for word in spaced.to_lowercase().split_whitespace() {
        let mut stems = ["holdtime", "hold", "duration", "elapsed", "latency", "time"].into_iter();
        let split = stems.find_map(|stem| {
            let rest = word.strip_prefix(stem)?;
            let is_unit = rest != "s" && Unit::parse(rest).is_some();
            let stem = if stem == "holdtime" { "hold" } else { stem };
            (is_unit || rest.is_empty()).then_some([stem, rest])
        });
        let parts = split.unwrap_or([word, ""]).into_iter();
        words.extend(parts.filter(|part| !part.is_empty()).map(str::to_owned));
    }
    words
}

pub(super) fn rank(heading: &str) -> Rank {
    let words = words(heading);
    let has = |list: &[&str]| words.iter().any(|word| list.contains(&word.as_str()));
    if has(&OTHER) {
        Rank::Excluded
    } else if has(&HOLD) {
        Rank::Hold
    } else if has(&DURATION) || (has(&["response", "execution"]) && has(&["time"])) {
        Rank::Duration
    } else {
        Rank::Unknown
    }
}

pub(super) fn unit(heading: &str) -> UnitHint {
    let words = words(heading);
    let mut hint = UnitHint::Absent;
    for (index, word) in words.iter().enumerate() {
        let before = index.checked_sub(1).map_or("", |before| &words[before]);
        let Some(unit) = Unit::parse(word.trim_start_matches(char::is_numeric)) else {
            let is_scaled = ["milli", "micro", "mikro", "nano"]
                .iter()
                .any(|prefix| word.starts_with(prefix) && word.contains("se"));
            if UNSUPPORTED.contains(&word.as_str()) || (is_scaled && !word.contains("serv")) {
                return UnitHint::Unclear;
            }
            continue;
        };
        let lowercase = heading.to_lowercase();
        let is_marked = before == "in"
            || [format!("({word})"), format!("[{word}]")].iter().any(|it| lowercase.contains(it));
        // `latency_us_east` and `second_hold` have no unit, but `hold_us_p99` has.
        let is_a_word = matches!(word.as_str(), "s" | "m" | "h" | "us" | "second" | "hour");
        let is_multiple = word.starts_with(char::is_numeric) || before.parse::<u64>().is_ok();
        let is_unclear = is_multiple || word == "min" || (is_a_word && index + 1 < words.len());
        if (is_unclear && !is_marked) || ![UnitHint::Absent, UnitHint::Clear(unit)].contains(&hint)
        {
            return UnitHint::Unclear;
        }
        hint = UnitHint::Clear(unit);
    }
    hint
}

/// A column or a metric that may have the hold times.
pub(super) struct Candidate<'a> {
    pub name: &'a str,
    pub rank: Rank,
}

/// Selects what `--column` names, or else the only candidate of the highest rank. `noun` is what
/// messages call the candidates.
pub(super) fn select(
    candidates: &[Candidate<'_>],
    requested: Option<&str>,
    noun: &str,
) -> Result<usize, String> {
    let filter = |keep: &dyn Fn(&Candidate<'_>) -> bool| -> Vec<usize> {
        (0..candidates.len()).filter(|index| keep(&candidates[*index])).collect()
    };
    let list = |indexes: &[usize]| {
        let name = |index: &usize| match candidates[*index].name {
            "" => (index + 1).to_string(),
            name => format!("{} {}", index + 1, quote(name)),
        };
        let names: Vec<String> = indexes.iter().take(20).map(name).collect();
        names.join(", ") + if indexes.len() > 20 { ", …" } else { "" }
    };
    let found = match requested.map(str::trim) {
        Some(requested) => {
            let numbered = requested.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
            let matches = [
                filter(&|it| it.name == requested),
                filter(&|it| it.name.to_lowercase() == requested.to_lowercase()),
                numbered.into_iter().filter(|index| *index < candidates.len()).collect(),
            ];
            matches.into_iter().find(|found| !found.is_empty()).unwrap_or_default()
        }
        None if candidates.len() == 1 => vec![0],
        None => {
            let best = candidates.iter().map(|it| it.rank).max();
            filter(&|it| Some(it.rank) == best && it.rank != Rank::Excluded)
        }
    };
    let all = || list(&filter(&|_| true));
    let problem = match (&found[..], requested) {
        ([index], _) => return Ok(*index),
        ([], Some(requested)) => {
            format!("the file has no {noun} {}. The {noun}s are: {}", quote(requested), all())
        }
        ([], None) => format!("no {noun} seems to contain hold times. The {noun}s are: {}", all()),
        (several, _) => format!("several {noun}s could contain the hold times: {}", list(several)),
    };
    Err(format!("{problem}. Select a {noun} with --column NAME or --column NUMBER"))
}
