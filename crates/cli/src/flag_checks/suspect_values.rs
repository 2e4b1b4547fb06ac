//! Values that parse, but contradict another flag or are ambiguous. Each problem follows "--flag".

use clap::Arg;

use super::workload::Workload;
use crate::Scenario;
use locklab_locks::duration;

/// In a list such as `50,500`, a rate is at most this many times the one before it.
const RATE_STEP_MAX: u32 = 20;

/// `None` if the value is clear.
pub(super) fn problem(flag: &Arg, run: &Workload<'_>) -> Option<String> {
    let id = flag.get_id().as_str();
    let values = run.matches.get_raw(id)?.map(|it| it.to_string_lossy());
    let text = Vec::from_iter(values).join(",");
    let items = Vec::from_iter(text.split(',').map(str::trim));
    let split = |is_one: &dyn Fn(&str, &str) -> bool| {
        let pair = items.windows(2).find(|pair| {
            let is_adjacent = pair[0].ends_with(|it: char| it.is_ascii_digit())
                && pair[1].starts_with(|it: char| it.is_ascii_digit());
            is_adjacent && (has_leading_zero(pair[1]) || is_one(pair[0], pair[1]))
        })?;
        Some((pair[0], pair[1]))
    };
    let decimal = |(whole, fraction): (&str, &str)| {
        format!(
            "is a list, so {whole},{fraction} means {whole} and {fraction}. Write a decimal with \
             a point, as in {whole}.{fraction}"
        )
    };
    match id {
        "cap" => cap_below_base(run),
        "rate" if run.command == "compare" => split(&is_thousands).map(|(one, other)| {
            format!(
                "is a list, so {one},{other} is ambiguous. For one rate, write {one}{other}. For \
                 two, write {one}/s,{other}"
            )
        }),
        "work" | "ttl" | "base" => split(&|_, _| false).map(decimal),
        "latency" => {
            // An item without a name applies to the backends that no other item names.
            let is_idle = run.backends().all(|it| run.config.latency.names(it));
            split(&|_, _| is_idle).map(decimal)
        }
        _ => None,
    }
}

/// A default `--base` has given way to a typed `--cap` by now.
fn cap_below_base(run: &Workload<'_>) -> Option<String> {
    let (base, cap) = match run.scenario? {
        Scenario::Retry(args) => (args.base, args.cap),
        Scenario::Compare(args) => (args.base(), args.cap),
        _ => return None,
    };
    (cap < base).then(|| {
        let base = duration::format(base);
        format!("is below --base ({base}), so no retry would wait that long. Raise or remove --cap")
    })
}

/// An item such as `050` is the rest of a number that has a comma.
fn has_leading_zero(item: &str) -> bool {
    matches!(item.as_bytes(), [b'0', b'0'..=b'9', ..])
}

/// Whether two rates look more like one with a thousands separator, as `1,500` and `12,500` do.
fn is_thousands(one: &str, other: &str) -> bool {
    let digits = other.split(['.', '/']).next().filter(|it| it.len() == 3);
    match (one.parse::<u32>(), digits.map(str::parse::<u32>)) {
        (Ok(one), Some(Ok(other))) => one < 10 || other > one.saturating_mul(RATE_STEP_MAX),
        _ => false,
    }
}
