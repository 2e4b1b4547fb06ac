//! The checks and report of `locklab choose-ttl`: hold time percentiles, the risk of each TTL, and
//! predicted against observed TTL violations.

use serde_json::json;
use tokio::time::Duration;

use super::{
    confidence_intervals::{ALPHA, Proportion, samples_for},
    workloads::{TimedPurchase, TtlTrial, millis},
};
use locklab_cli::ChooseTtlArgs;
use locklab_report::{
    Claim, Part, Picture,
    picture::{Curve, Curves, Group},
};
use locklab_shop::{outcome::Outcome, strategy::StrategyId};

/// The TTLs that are listed, as multiples of the 99th percentile of hold times.
const MULTIPLES: [f64; 8] = [0.5, 0.75, 1.0, 1.5, 2.0, 3.0, 5.0, 10.0];
/// The further multiples in each power of ten, for a tail that reaches beyond those.
const TAIL_STEPS: [f64; 5] = [1.5, 2.0, 3.0, 5.0, 10.0];
/// A result contradicts the prediction if its probability is below this.
const STRICT_ALPHA: f64 = 1e-4;
/// The label of the recommended TTL among the candidates.
pub const RECOMMENDED: &str = "recommended";
/// The id of the shortest candidate. The other ids are also the labels.
pub const HALF_P50: &str = "half-p50";
/// The floating-point error tolerated in a percentage, in units of the last displayed digit.
const NOISE: f64 = 1e-6;
/// A risk that the samples cannot show.
const CAVEAT: &str = "This estimate ignores pauses that are longer than any sample. Garbage \
    collection, SIGSTOP or a network stall can cause such a pause. A long TTL makes expiries rare, \
    but only fencing makes them harmless";

/// Imported work is capped at this length in TTL tests, which does not affect shorter TTLs.
pub const WORK_CAP: Duration = Duration::from_secs(1);

pub struct Samples {
    pub lock: StrategyId,
    /// All hold times in ms, the shortest first.
    pub holds: Vec<f64>,
    /// The work from which more can be drawn, in ms, the shortest first.
    pub works: Vec<f64>,
    /// Whether hold times were measured elsewhere. Then work is drawn from these samples, and not
    /// from a distribution.
    pub are_given: bool,
    /// The fraction of purchases that may exceed the TTL.
    pub risk: f64,
}

impl Samples {
    /// Hold times and work are in ms, the shortest first.
    pub fn new(args: &ChooseTtlArgs, lock: StrategyId, holds: Vec<f64>, works: Vec<f64>) -> Self {
        Self { lock, holds, works, are_given: args.holds.is_some(), risk: args.risk }
    }

    /// A quantile of the hold times, in ms.
    pub fn quantile(&self, q: f64) -> f64 {
        // The nearest rank, without sorting the samples again.
        let rank = (q * self.holds.len() as f64).ceil() as usize;
        let at = |index: usize| self.holds.get(index).copied().unwrap_or(f64::NAN);
        let nearest = at(rank.saturating_sub(1));
        // The p50 is the median that the report states elsewhere.
        if q == 0.5 { nearest.midpoint(at(self.holds.len() / 2)) } else { nearest }
    }

    /// The longest hold time that does not exceed a TTL, in ms.
    pub fn limit(&self, ttl: Duration) -> f64 {
        millis(self.lock.definition().validity(ttl))
    }
}

/// A TTL in whole milliseconds, because lock services take no fractions.
pub fn ttl(ms: f64) -> Duration {
    Duration::from_millis((ms.ceil() as u64).max(1))
}

/// A candidate TTL: its label, its length and its result (`None` if too long to test).
type Candidate = (&'static str, Duration, Option<TtlTrial>);

/// Checks that the purchases whose hold times were measured did not disturb each other.
pub fn undisturbed(part: &mut Part, purchases: &[TimedPurchase], planned: usize) {
    let is_good = |it: &&TimedPurchase| it.outcome == Outcome::Sold && !it.violated;
    let good = purchases.iter().filter(is_good).count();
    let claim = Claim::new(
        "no-expiry",
        "with a very long TTL, every purchase succeeds and no lock expires",
    );
    part.check(
        claim,
        format!("{good} of {planned} purchases succeeded with a valid lock"),
        good == planned,
    );
}

/// Adds the quantiles of the hold times to a part.
pub fn quantiles(samples: &Samples, part: &mut Part) {
    let n = samples.holds.len();
    let row = |(name, q): (&str, f64)| {
        let needed = samples_for(q);
        let is_enough = q >= 1.0 || n >= needed;
        let note = format!("unreliable: needs {needed} samples, has {n}");
        let note = if is_enough { String::new() } else { note };
        vec![name.to_owned(), format!("{:.1}", samples.quantile(q)), note]
    };
    let rows = [("p50", 0.5), ("p90", 0.9), ("p99", 0.99), ("p99.9", 0.999), ("max", 1.0)].map(row);
    part.table(
        "quantiles",
        format!("Hold times (samples: {n})"),
        &[("quantile", "quantile"), ("hold-ms", "ms"), ("note", "")],
        rows.to_vec(),
    );
    let mut groups = vec![Group::new("hold time", samples.holds.clone())];
    if !samples.are_given {
        groups.push(Group::new("work", samples.works.clone()));
    }
    part.pictures.push(Picture::distribution("Hold time distribution", "ms", groups));
}

/// A TTL in the list of risks.
struct TtlRisk {
    multiple: f64,
    ttl: Duration,
    /// How many hold times were longer.
    longer: Proportion,
    /// The confidence interval of the probability that a hold time is longer.
    bounds: (f64, f64),
}

impl TtlRisk {
    fn new(samples: &Samples, multiple: f64) -> Self {
        let ttl = ttl(multiple * samples.quantile(0.99));
        let longer = Proportion::above(&samples.holds, samples.limit(ttl));
        Self { multiple, ttl, longer, bounds: longer.interval(ALPHA) }
    }

    fn row(&self) -> Vec<String> {
        let Self { multiple, ttl, longer, bounds } = self;
        vec![
            format!("{multiple} × p99"),
            format!("{ttl:?}"),
            format!("{} of {}", longer.k, longer.n),
            percent(longer.ratio()),
            range(*bounds),
            format!("{:.0} (at most {:.0})", longer.ratio() * 1e6, (bounds.1 * 1e6).ceil()),
        ]
    }
}

/// The TTLs to list, shortest first. No sample exceeds the last one.
fn candidates(samples: &Samples) -> Vec<TtlRisk> {
    let mut all = Vec::from(MULTIPLES.map(|multiple| TtlRisk::new(samples, multiple)));
    let tail =
        (1..=f64::DIGITS as i32).flat_map(|power| TAIL_STEPS.map(|it| it * 10_f64.powi(power)));
    for multiple in tail {
        if all.last().is_some_and(|it| it.longer.k == 0) {
            break;
        }
        all.push(TtlRisk::new(samples, multiple));
    }
    all
}

/// Lists how often each TTL would be exceeded, and chooses the shortest within the risk. Returns
/// the conclusion, and the TTL if there is one.
pub fn risks(samples: &Samples) -> (Part, String, Option<Duration>) {
    let mut part = Part::new("risk", "Risk and cost of each TTL");
    let ttl_risk = candidates(samples);
    let longest = &ttl_risk[ttl_risk.len() - 1];
    let columns = [
        ("ttl", "TTL"),
        ("lockout", "lockout after a crash"),
        ("samples-over", "samples over TTL"),
        ("probability", "probability"),
        ("confidence-interval", "95% CI"),
        ("violations-per-million", "violations per million"),
    ];
    let title = "Probability that the lock expires mid-work, with Clopper-Pearson intervals. If \
        none of n samples exceeds the TTL, the one-sided bound is about 3/n";
    part.table("risk", title, &columns, ttl_risk.iter().map(TtlRisk::row).collect());
    part.pictures.push(Picture::Lines(lines(samples, longest.multiple)));
    let claim = Claim::new(
        "risk-met",
        format!("at most {} of purchases exceed the recommended TTL", percent(samples.risk)),
    );
    let n = samples.holds.len();
    let needed = samples_for(1.0 - samples.risk);
    let chosen = ttl_risk.iter().find(|ttl_risk| ttl_risk.bounds.1 <= samples.risk);
    if let Some(TtlRisk { multiple, ttl, longer: Proportion { k, n }, bounds: (_, high) }) = chosen
    {
        let max = format_upper_bound(*high);
        let observed = format!(
            "the recommended TTL is {ttl:?} ({multiple} × p99). {k} of {n} samples exceeded it, so \
             the risk is at most {max}"
        );
        part.check(claim, format!("{observed}. {CAVEAT}"), true);
        let answer = format!(
            "Recommended TTL: {ttl:?}. Based on the measured hold times, at most {max} of \
             purchases exceed it."
        );
        return (part, answer, Some(*ttl));
    }
    let reason = if n < needed {
        format!("Too few samples ({n}). Collect at least {needed}, or increase --risk")
    } else {
        let max = longest.ttl;
        format!(
            "No TTL up to {max:?} meets the risk target. Hold the lock for less time, renew it, \
             or collect more samples"
        )
    };
    part.unknown(claim, format!("{reason}. {CAVEAT}"));
    (part, format!("Cannot recommend a TTL. {reason}."), None)
}

/// The probability that each TTL is exceeded, with its bounds, up to `max` times the p99.
fn lines(samples: &Samples, max: f64) -> Curves {
    let names = ["measured", "lower bound (95%)", "upper bound (95%)"];
    let mut lines = names.map(|name| Curve::new(name, Vec::new()));
    for step in 1..=40 {
        let TtlRisk { multiple, longer, bounds: (low, high), .. } =
            TtlRisk::new(samples, max * f64::from(step) / 40.0);
        for (line, y) in lines.iter_mut().zip([longer.ratio(), low, high]) {
            line.points.push((multiple, y));
        }
    }
    Curves {
        title: "Probability of exceeding the TTL".to_owned(),
        x: "TTL, as a multiple of p99 hold time",
        in_ratios: false,
        y: "probability",
        lines: lines.into(),
    }
}

/// A caveat, if the recommended TTL was exceeded far more often than the imported hold times
/// predict.
pub fn caveat(samples: &Samples, candidates: &[Candidate]) -> Option<String> {
    let (_, ttl, trial) = candidates.iter().find(|(id, ..)| *id == RECOMMENDED)?;
    let trial = trial.as_ref().filter(|_| samples.are_given)?;
    let outlasted = Proportion { k: trial.violated() as u64, n: trial.purchases.len() as u64 };
    let is_more = outlasted.n > 0 && outlasted.interval(ALPHA).0 > samples.risk;
    is_more.then(|| {
        let Proportion { k, n } = outlasted;
        format!(
            " However, {k} of {n} test purchases exceeded {ttl:?}. That is more than your samples \
             predict. Use a longer TTL."
        )
    })
}

/// Reports what happened under the TTLs that were tried out, beside what was predicted.
pub fn trials(samples: &Samples, candidates: &[Candidate], part: &mut Part) {
    let rows = candidates.iter().map(|candidate| compare(samples, candidate, part)).collect();
    let done = candidates.iter().filter_map(|(_, ttl, trial)| Some((*ttl, trial.as_ref()?)));
    let purchases = done.flat_map(|(ttl, trial)| trial.purchases.iter().map(move |it| (ttl, it)));
    let all = purchases.clone().count();
    let wrong = purchases.filter(|(ttl, purchase)| is_wrong(samples, *ttl, purchase)).count();
    let claim = Claim::new(
        "violations-recorded",
        "a TTL violation is recorded if and only if the purchase exceeds its TTL",
    );
    if all > 0 {
        part.check(claim, format!("{wrong} of {all} purchases were misreported"), wrong == 0);
    }
    control(samples, part, candidates.first());
    let from = if samples.are_given {
        format!("your hold times, minus purchase overhead and capped at {WORK_CAP:?}")
    } else {
        "the same distribution".to_owned()
    };
    let title = format!("Predicted and observed TTL violations, with work sampled from {from}");
    let columns = [
        ("ttl", "TTL"),
        ("predicted", "predicted"),
        ("expected-range", "expected range"),
        ("observed", "observed"),
        ("sold", "sold"),
        ("oversold", "oversold"),
    ];
    part.table("validation", title, &columns, rows);
}

/// Checks the result of one ttl against its prediction, and returns its row of the table.
fn compare(samples: &Samples, (id, ttl, trial): &Candidate, part: &mut Part) -> Vec<String> {
    let label = if *id == HALF_P50 { "half of p50" } else { id };
    let predicted = percent(Proportion::above(&samples.holds, samples.limit(*ttl)).ratio());
    let mut row = vec![format!("{ttl:?}, {label}"), predicted.clone()];
    let Some(trial) = trial else {
        let reason = format!("not tested: work is capped at {WORK_CAP:?}");
        row.extend([String::new(), reason, String::new(), String::new()]);
        return row;
    };
    let violated = trial.violated();
    let final_state = Proportion { k: violated as u64, n: trial.purchases.len() as u64 };
    let allowed = allowed(samples, *ttl, &trial.purchases);
    let (min, max) = Proportion::plausible(final_state.n, allowed, STRICT_ALPHA);
    let range = range((min, max));
    let observed = format!("{violated} of {}", final_state.n);
    part.check(
        Claim::new(
            format!("as-predicted.{id}"),
            format!("a TTL of {ttl:?} ({label}) is violated as often as predicted"),
        ),
        format!(
            "the predicted violation rate was {predicted}. With backend latency and sampling \
             error, the expected range was {range}. {observed} purchases ({}) exceeded the TTL. \
             Units oversold: {}",
            percent(final_state.ratio()),
            trial.oversold
        ),
        (min..=max).contains(&final_state.ratio()),
    );
    part.evidence.push(json!(trial));
    let sold = format!("{} of {}", trial.sold, trial.units);
    row.extend([range, observed, sold, trial.oversold.to_string()]);
    row
}

/// The control: a TTL that is too short must be seen to be exceeded. It tests Locklab, and not the
/// user's samples, so it is left out where their hold times are too long or too short for it.
fn control(samples: &Samples, part: &mut Part, candidate: Option<&Candidate>) {
    let claim = Claim::control(
        "control-violations",
        "a TTL below the p50 hold time causes TTL violations, and Locklab detects them",
    );
    let Some((_, ttl, Some(trial))) = candidate else { return };
    if millis(*ttl) >= samples.quantile(0.5) {
        return;
    }
    let violated = trial.violated();
    let observed =
        format!("{violated} of {} purchases exceeded a TTL of {ttl:?}", trial.purchases.len());
    match violated {
        0 => part.unknown(claim, format!("{observed}. Raise --purchases")),
        _ => part.check(claim, observed, true),
    }
}

/// The range of probabilities with which a TTL may be exceeded here. At least, the work alone takes
/// longer than the TTL; at most, the work and all that the servers add to it do, acquire and
/// release included. Both bounds allow for the uncertainty of the samples.
fn allowed(samples: &Samples, ttl: Duration, purchases: &[TimedPurchase]) -> (f64, f64) {
    let alone = Proportion::above(&samples.works, millis(ttl));
    let limit = samples.limit(ttl);
    let longer = purchases.iter().map(|purchase| {
        let added = purchase.held_ms - purchase.work_ms;
        Proportion::above(&samples.works, limit - added).ratio()
    });
    let max = longer.sum::<f64>() / purchases.len().max(1) as f64;
    if samples.are_given {
        return (alone.ratio(), max);
    }
    let n = alone.n;
    let max = Proportion { k: (max * n as f64).round() as u64, n };
    (alone.interval(STRICT_ALPHA).0, max.interval(STRICT_ALPHA).1)
}

/// Whether the record of a purchase contradicts its times.
fn is_wrong(samples: &Samples, ttl: Duration, purchase: &TimedPurchase) -> bool {
    let TimedPurchase { work_ms, held_ms, violated, .. } = *purchase;
    if violated { held_ms < samples.limit(ttl) } else { work_ms > millis(ttl) }
}

/// Formats a fraction as a percentage, with more digits if it is small.
fn percent(ratio: f64) -> String {
    rounded(ratio, f64::round)
}

/// Formats an upper bound, rounded up so that it stays a bound.
fn format_upper_bound(ratio: f64) -> String {
    rounded(ratio, |shown| (shown - NOISE).ceil())
}

/// Formats an interval, rounded outward.
fn range((low, high): (f64, f64)) -> String {
    format!("{} to {}", rounded(low, |shown| (shown + NOISE).floor()), format_upper_bound(high))
}

/// A percentage whose last shown digit was rounded to a whole number by `round`.
fn rounded(ratio: f64, round: fn(f64) -> f64) -> String {
    let percent = ratio * 100.0;
    let (digits, scale) = match percent {
        0.0 => return "0%".to_owned(),
        0.0..0.01 => (4, 1e4),
        0.01..1.0 => (2, 1e2),
        _ => (1, 1e1),
    };
    format!("{:.digits$}%", round(percent * scale) / scale)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Half of the work exceeds the TTL, so a small test may see anything around 50%.
    #[test]
    fn the_printed_range_decides_the_check() {
        let works = vec![1.0, 9.0];
        let lock = StrategyId::default();
        let samples = Samples { lock, holds: works.clone(), works, are_given: true, risk: 0.01 };
        for violations in 0..=20 {
            let purchase = |index| TimedPurchase {
                work_ms: 1.0,
                held_ms: 1.0,
                outcome: Outcome::Sold,
                violated: index < violations,
            };
            let trial =
                TtlTrial { purchases: (0..20).map(purchase).collect(), ..TtlTrial::default() };
            let mut part = Part::new("test", "a test");
            let row = compare(&samples, &("p50", ttl(5.0), Some(trial)), &mut part);
            assert_eq!(row[2], "10.0% to 90.0%");
            let is_met = part.checks[0].result == locklab_report::CheckResult::Passed;
            assert_eq!(is_met, (2..=18).contains(&violations), "{violations}");
        }
    }

    #[test]
    fn candidates_reach_beyond_a_rare_slow_hold() {
        for (slow, expected) in [(400.0, 500), (1_000.0, 1_000), (1_001.0, 1_500), (9e4, 100_000)] {
            let holds = [vec![50.0; 4_960], vec![slow; 40]].concat();
            let lock = StrategyId::default();
            let samples = Samples { lock, works: Vec::new(), holds, are_given: true, risk: 0.001 };
            assert_eq!(risks(&samples).2, Some(Duration::from_millis(expected)), "{slow}");
        }
    }

    #[test]
    fn bounds_are_rounded_outward() {
        let shown = [0.0, 0.000_001_2, 0.009_936, 0.07, 0.5, 0.912_34, 1.0].map(format_upper_bound);
        let min = ["0%", "0.0002%", "1.00%", "7.0%", "50.0%", "91.3%", "100.0%"];
        assert_eq!(shown, min);
        assert_eq!(range((0.034_99, 0.034_01)), "3.4% to 3.5%");
        assert_eq!(percent(0.009_936), "0.99%");
    }
}
