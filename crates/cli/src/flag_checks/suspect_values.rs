//! Values that are valid, but probably not what the user meant. Each problem follows "--flag".

use clap::Arg;
use tokio::time::Duration;

use super::{is_typed, workload::Workload};
use crate::{CompareArgs, RetryArgs, Scenario};
use locklab_locks::duration;

/// `None` if the value is plausible.
pub(super) fn problem(flag: &Arg, run: &Workload<'_>) -> Option<String> {
    let id = flag.get_id().as_str();
    let values = run.matches.get_raw(id)?.map(|it| it.to_string_lossy());
    let text = Vec::from_iter(values).join(",");
    match id {
        "cap" => cap_below_base(run),
        "duration" => duration_without_unit(&text, run),
        "latency" => split_number(&text).or_else(|| idle_latency(&text, run)),
        // Inherited lists hold URLs, which may have passwords.
        _ if flag.get_value_delimiter().is_some() && !flag.is_global_set() => split_number(&text),
        _ => None,
    }
}

fn cap_below_base(run: &Workload<'_>) -> Option<String> {
    let (Scenario::Retry(RetryArgs { base, cap, .. })
    | Scenario::Compare(CompareArgs { base, cap, .. })) = run.scenario?
    else {
        return None;
    };
    (cap < base).then(|| {
        let [base, cap] = [*base, *cap].map(duration::format);
        format!("is below --base ({base}), so no retry waits longer than {cap}")
    })
}

/// A load or fault duration below one second is probably a mistake.
fn duration_without_unit(text: &str, run: &Workload<'_>) -> Option<String> {
    let is_long_run = run.command == "nemesis" || is_typed(run.matches, "rate");
    let is_short = run.values("duration").any(|it: Duration| it < Duration::from_secs(1));
    (is_long_run && is_short && text.parse::<f64>().is_ok())
        .then(|| format!("has no unit, so it means {text} ms. For seconds, write {text}s"))
}

/// A list with an item such as `050`, which is the rest of a number that has a comma.
fn split_number(list: &str) -> Option<String> {
    let items = Vec::from_iter(list.split(','));
    let is_split = |pair: &&[&str]| {
        pair[0].ends_with(|it: char| it.is_ascii_digit())
            && matches!(pair[1].as_bytes(), [b'0', b'0'..=b'9', ..])
    };
    let pair = items.windows(2).find(is_split)?;
    Some(format!(
        "is a list, so {0},{1} means {0} and {1}. Write a number without a comma",
        pair[0], pair[1]
    ))
}

/// An item of `--latency` that applies to no backend in use.
fn idle_latency(list: &str, run: &Workload<'_>) -> Option<String> {
    let is_idle = |item: &&str| match item.split_once('=') {
        Some((name, _)) => run.backends().all(|it| <&str>::from(it) != name.trim()),
        None => run.backends().all(|it| run.config.latency.names(it)),
    };
    let item = list.split(',').map(str::trim).filter(|it| !it.is_empty()).find(is_idle)?;
    let hint = if item.contains('=') { "" } else { ". Write a decimal with a point, as in 0.5ms" };
    Some(format!("has the item {item}, which applies to no backend that this run uses{hint}"))
}
