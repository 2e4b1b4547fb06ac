//! The expected result of a race, and the check of the actual result against it.

use super::{
    load::Load,
    race::{RACES_MAX, Race},
};
use crate::{FinalState, Harness, ScenarioError};
use locklab_lab_report::{Run, RunEntry};
use locklab_locks::wait::RetryPolicy;
use locklab_report::{Check, CheckResult, Claim, LockOutcome, Part, counted};
use locklab_shop::{
    mistake::Mistake, registry::Definition, stock::ledger::Tally, strategy::Expected,
};

/// Why a run is inconclusive if a strategy that is known to oversell did not.
pub const NO_RACE: &str = "The expected race condition did not occur. Raise --work";

const NO_SALE: &str = "A run without a sale does not test the lock";

/// Why a check failed, if every run that failed it had a TTL violation.
pub const EXPIRED: &str = "Locks expired before their purchases ended. Raise --ttl";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Guarantee {
    /// No oversell, in every run.
    Exact,
    /// No oversell in any run, as long as no lease expires early.
    ExactWithinTtl,
    /// An oversell, in at least one run.
    Oversell,
}

impl Guarantee {
    /// What the strategy of a race promises under its conditions.
    pub fn listed(race: &Race) -> Self {
        if race.mistake.is_some_and(|mistake| !survives(race.lock.definition(), mistake)) {
            return Self::Oversell;
        }
        // Buyers come after a lease has expired if they retry or keep coming, but not from one FIFO
        // queue.
        let Load { work, ttl, duration, processes, .. } = race.load;
        let comes_late = race.retry.policy != RetryPolicy::None || duration > ttl;
        let outlasts = work > ttl && comes_late && !race.is_fifo_queued();
        match race.lock.definition().expected {
            Expected::Oversells => Self::Oversell,
            Expected::OversellsOrSticks | Expected::ExactWithinTtl if outlasts => Self::Oversell,
            Expected::OversellsOrSticks | Expected::ExactWithinTtl => Self::ExactWithinTtl,
            Expected::ExactOnOneServer if processes > 1 => Self::Oversell,
            Expected::ExactOnOneServer
            | Expected::ExactWhileRenewed
            | Expected::ExactWhileConnected
            | Expected::Exact
            | Expected::ExactAlways
            | Expected::ExactInLayers => Self::Exact,
        }
    }

    /// What a benchmark demands. It demonstrates no failure, so only an unsafe baseline may
    /// oversell in it.
    pub fn in_benchmark(self, strategy: &Definition) -> Self {
        match self {
            Self::Oversell if strategy.is_safe_on_many() => Self::ExactWithinTtl,
            listed => listed,
        }
    }

    /// Whether a race is conclusive. It is not if nothing was sold, as after a split Redlock vote,
    /// or if an expected race condition did not occur.
    pub fn is_conclusive(self, tally: &Tally) -> bool {
        match self {
            Self::Exact | Self::ExactWithinTtl => tally.sold > 0,
            Self::Oversell => tally.oversold() > 0 || tally.lost_updates() > 0,
        }
    }

    pub fn claim(self) -> Claim {
        match self {
            Self::Exact | Self::ExactWithinTtl => {
                Claim::new("no-oversell", "nothing is oversold, and every sale is accounted for")
            }
            Self::Oversell => Claim::new(
                "oversell-detected",
                "the product is oversold, and the audit detects the oversell",
            ),
        }
    }
}

/// Whether the data store keeps the stock correct, as in the table of `docs/mistakes.md`.
fn survives(strategy: &Definition, mistake: Mistake) -> bool {
    let writes_with_old_token = matches!(mistake, Mistake::EarlyRelease | Mistake::GetThenSet);
    strategy.locks_rows() || (strategy.has_fencing_token() && writes_with_old_token)
}

/// Calls `run` with the race number until a race is conclusive, at most [`RACES_MAX`] times. It
/// returns the purchases, whether they contended, and the final state. This function returns the
/// number of races, and the results of the last that finished. `None`: the scenario was stopped
/// before any had.
pub async fn run_until_conclusive(
    harness: &Harness,
    race: &Race,
    guarantee: Guarantee,
    mut run: impl AsyncFnMut(u32) -> Result<(Vec<RunEntry>, bool, FinalState), ScenarioError>,
) -> Option<Result<(u32, Vec<RunEntry>, bool, FinalState), ScenarioError>> {
    let mut last = None;
    for races in 1..=RACES_MAX {
        harness.announce_race(race.lock, races);
        let (entries, is_contended, final_state) = match harness.until_stopped(run(races)).await {
            Some(Ok(raced)) => raced,
            Some(Err(error)) => return Some(Err(error)),
            None => break,
        };
        let lacks_contention =
            !is_contended && final_state.verdict.ok && race.no_contention_reason().is_none();
        // Another race must not hide an inconsistency.
        let is_conclusive = race.has_stock_for_all()
            || guarantee.is_conclusive(&final_state.tally)
            || final_state.outcome() == Some(LockOutcome::Inconsistent);
        last = Some(Ok((races, entries, is_contended, final_state)));
        // Only a burst is short enough to repeat.
        if is_conclusive && !lacks_contention || !race.load.duration.is_zero() {
            break;
        }
    }
    last
}

/// Withdraws the pass that [`judge`] gave, if a broken lock would have passed too.
pub fn require_test(part: &mut Part, race: &Race, is_contended: bool) {
    let reason = match Guarantee::listed(race) {
        Guarantee::Oversell => "The strategy can oversell under these conditions, but did not",
        _ if is_contended => return,
        _ => "No purchase found the lock held, so the lock was not tested",
    };
    let is_pass = |check: &&mut Check| {
        check.claim.id == Guarantee::Exact.claim().id && check.result == CheckResult::Passed
    };
    for check in part.checks.iter_mut().filter(is_pass) {
        check.result = CheckResult::Inconclusive;
        check.seen += &format!(". {reason}. Raise --work or --concurrency");
    }
}

/// The retry policy that stresses a lock most. With most policies, buyers also arrive after a lease
/// has expired; in a single process's FIFO queue, they never contend.
pub fn most_demanding_policy(
    policies: impl IntoIterator<Item = RetryPolicy>,
    processes: u32,
) -> RetryPolicy {
    let hardness = |policy: &RetryPolicy| match policy {
        RetryPolicy::Fifo if processes <= 1 => 0,
        RetryPolicy::None => 1,
        _ => 2,
    };
    policies.into_iter().max_by_key(hardness).unwrap_or_default()
}

/// Says how many sales the ledger lacks, given each run's confirmed purchases and its ledger's
/// count. `None` if it has them all.
pub fn missing_sales(runs: impl Iterator<Item = (usize, i64)>) -> Option<String> {
    let missing: i64 = runs.map(|(confirmed, sold)| (confirmed as i64 - sold).max(0)).sum();
    (missing > 0).then(|| {
        let purchases = counted(missing as u64, "confirmed purchase", "confirmed purchases");
        format!(
            "The ledger lacks {purchases}, so it cannot rule out an oversell. If the strategy is \
             your own, it must add each sale to the ledger"
        )
    })
}

fn format_runs(runs: &[Run]) -> String {
    let range = |number: fn(&Run) -> i64| {
        let numbers = || runs.iter().map(number);
        match (numbers().min().unwrap_or_default(), numbers().max().unwrap_or_default()) {
            (min, max) if min == max => max.to_string(),
            (min, max) => format!("{min} to {max}"),
        }
    };
    let count = match runs.len() {
        1 => String::new(),
        all => format!("in each of {all} runs, "),
    };
    let sold = range(|run| run.sold);
    let initial = range(|run| run.initial_stock);
    let units = if sold == "1" { "unit was" } else { "units were" };
    let missing = missing_sales(runs.iter().map(|run| (run.successes, run.sold)));
    let verb = if missing.is_some() { "recorded as sold" } else { "sold" };
    let oversold = match runs.iter().any(|run| run.oversold) {
        true => format!("The product was oversold by {}", range(|run| run.units_oversold)),
        false => missing.unwrap_or_else(|| "Nothing was oversold".to_owned()),
    };
    // An oversell implies lost updates, so they are not reported separately.
    let lost = match runs.iter().any(|run| !run.oversold && run.lost_updates > 0) {
        true => format!(". The number of lost updates was {}", range(|run| run.lost_updates)),
        false => String::new(),
    };
    let audit = match runs.iter().filter(|run| run.audit["ok"] != true).count() {
        0 => "The audit passed".to_owned(),
        bad if bad == runs.len() => "The audit failed".to_owned(),
        bad => format!("The audit failed in {bad} of the runs"),
    };
    let races = match runs.iter().map(|run| run.races).max() {
        Some(races) if races > 1 => format!(". Locklab ran the race {races} times for this result"),
        _ => String::new(),
    };
    let sales = format!("{count}{sold} {units} {verb} from a stock of {initial}");
    format!("{sales}. {oversold}{lost}. {audit}{races}")
}

pub fn judge(part: &mut Part, guarantee: Guarantee, race: &Race, runs: &[Run]) {
    let claim = guarantee.claim();
    let observed = format_runs(runs);
    let is_exact = |run: &Run| run.audit["ok"] == true && !run.oversold;
    let has_ttl_violation = |run: &Run| run.entries.iter().any(|entry| entry.ttl_violated);
    let all_are_exact = runs.iter().all(is_exact);
    let any_is_detected = runs.iter().any(|run| run.oversold && run.audit["ok"] == false);
    let no_contention = race.no_contention_reason();
    match guarantee {
        _ if no_contention.is_some() && all_are_exact => {
            part.unknown(claim, format!("{observed}. {}", no_contention.unwrap_or_default()));
        }
        _ if all_are_exact
            && runs.iter().all(|run| run.sold == 0)
            && Guarantee::listed(race) == Guarantee::Oversell =>
        {
            part.unknown(claim, format!("{observed}. {NO_SALE}"));
        }
        _ if race.mistake.is_some()
            && all_are_exact
            && Guarantee::listed(race) == Guarantee::Oversell =>
        {
            let reason = "This mistake can oversell, but needs another order of events. Raise --work, \
                or try another --retry";
            part.unknown(claim, format!("{observed}. {reason}"));
        }
        Guarantee::Exact | Guarantee::ExactWithinTtl if all_are_exact => {
            if runs.iter().any(|run| run.sold == 0) {
                part.unknown(claim, format!("{observed}. {NO_SALE}"));
            } else {
                part.check(claim, observed, true);
            }
        }
        Guarantee::ExactWithinTtl
            if runs.iter().all(|run| is_exact(run) || has_ttl_violation(run)) =>
        {
            part.check(claim, format!("{observed}. {EXPIRED}"), false);
        }
        // The user may have asked for more than the lock promises.
        Guarantee::Exact if Guarantee::listed(race) == Guarantee::Oversell => {
            let name = race.lock.name();
            let hint = match race.mistake {
                Some(mistake) => format!("Each purchase {}", mistake.description()),
                None if race.lock.definition().is_custom => {
                    format!("The guarantee that `{name}` declares does not cover these conditions")
                }
                None => format!("`{name}` is known to oversell under these conditions"),
            };
            part.check(claim, format!("{observed}. {hint}"), false);
        }
        Guarantee::Exact | Guarantee::ExactWithinTtl => part.check(claim, observed, false),
        Guarantee::Oversell if race.has_stock_for_all() => {
            part.unknown(
                claim,
                "there is a unit for every buyer, so an oversell is impossible. Lower --stock",
            );
        }
        // For a safe strategy, `--expect=oversell` is an assertion of the user, which has failed.
        Guarantee::Oversell if all_are_exact && Guarantee::listed(race) == Guarantee::Oversell => {
            part.unknown(claim, format!("{observed}. {NO_RACE}"));
        }
        // Buyers gave up before they had bought the units that were put back.
        Guarantee::Oversell
            if runs.iter().all(|run| !run.oversold)
                && runs.iter().any(|run| run.lost_updates > 0 && !is_exact(run)) =>
        {
            let expected = "a sale is overwritten, and the audit detects the lost update";
            part.check(Claim::new("lost-update-detected", expected), observed, true);
        }
        Guarantee::Oversell => part.check(claim, observed, any_is_detected),
    }
    let entries = runs.iter().flat_map(|run| &run.entries);
    let undecided = entries.filter(|entry| !entry.outcome.is_decided());
    let first = undecided.clone().find_map(|entry| entry.error.as_deref());
    record_undecided(part, undecided.count(), first);
}

/// Adds an inconclusive check if any purchases ended in an error.
pub fn record_undecided(part: &mut Part, count: usize, first: Option<&str>) {
    if count > 0 {
        let observed = format!(
            "{count} of the purchases ended in an error. The first error was: {}",
            first.unwrap_or_default()
        );
        part.unknown(Claim::new("purchases-complete", "every purchase completes"), observed);
    }
}

#[cfg(test)]
mod tests {
    use locklab_locks::wait::RetryOptions;
    use serde_json::json;
    use tokio::time::Duration;

    use super::*;
    use crate::harness::race::client::Purchases;
    use locklab_shop::strategy::StrategyId;

    const LOAD: Load = Load { stock: Some(1), buyers: 50, ..Load::DEFAULT };

    fn with(load: Load) -> Race {
        Race::new("test", StrategyId::Safe, RetryPolicy::None, &load)
    }

    fn race() -> Race {
        with(LOAD)
    }

    #[test]
    fn a_pass_needs_a_race_that_a_broken_lock_would_fail() {
        for (name, processes, contended, result) in [
            ("safe", 1, 1, CheckResult::Passed),
            ("safe", 1, 0, CheckResult::Inconclusive),
            ("optimistic", 1, 0, CheckResult::Inconclusive),
            ("mutex", 1, 1, CheckResult::Passed),
            ("mutex", 2, 1, CheckResult::Inconclusive),
            ("none", 1, 0, CheckResult::Inconclusive),
            ("atomic", 1, 0, CheckResult::Passed),
        ] {
            let race = Race { lock: name.parse().unwrap(), ..with(Load { processes, ..LOAD }) };
            let mut part = Part::new("test", name);
            part.check(Guarantee::Exact.claim(), "nothing was oversold", true);
            let purchases = Purchases { contended, ..Purchases::default() };
            require_test(&mut part, &race, race.is_contended(&purchases));
            assert_eq!(part.checks[0].result, result, "{name} {processes} {contended}");
        }
    }

    #[test]
    fn guarantee_depends_on_the_workload() {
        let spread = with(Load { processes: 2, ..LOAD });
        let alone = with(Load { work: Duration::from_secs(6), ..LOAD });
        let retry = RetryOptions { policy: RetryPolicy::Fixed, ..RetryOptions::default() };
        let late = Race { retry, ..alone };
        for (name, in_calm, when_spread, when_late) in [
            ("none", Guarantee::Oversell, Guarantee::Oversell, Guarantee::Oversell),
            ("mutex", Guarantee::Exact, Guarantee::Oversell, Guarantee::Exact),
            ("safe", Guarantee::ExactWithinTtl, Guarantee::ExactWithinTtl, Guarantee::Oversell),
            ("naive", Guarantee::ExactWithinTtl, Guarantee::ExactWithinTtl, Guarantee::Oversell),
            ("watchdog", Guarantee::Exact, Guarantee::Exact, Guarantee::Exact),
            ("fenced", Guarantee::Exact, Guarantee::Exact, Guarantee::Exact),
            ("atomic", Guarantee::Exact, Guarantee::Exact, Guarantee::Exact),
        ] {
            let lock: StrategyId = name.parse().unwrap();
            let promises = [&race(), &spread, &late]
                .map(|race| Guarantee::listed(&Race { lock, ..race.clone() }));
            assert_eq!(promises, [in_calm, when_spread, when_late], "{name}");
        }
        // Without retries, or in a FIFO queue, no buyer arrives after the lease has expired.
        assert_eq!(Guarantee::listed(&alone), Guarantee::ExactWithinTtl);
        let guarantee = |processes| {
            Guarantee::listed(&Race { load: Load { processes, ..late.load }, ..in_line(&late) })
        };
        assert_eq!((guarantee(1), guarantee(2)), (Guarantee::ExactWithinTtl, Guarantee::Oversell));
    }

    /// The same race with `retry=fifo`.
    fn in_line(race: &Race) -> Race {
        let retry = RetryOptions { policy: RetryPolicy::Fifo, ..RetryOptions::default() };
        Race { retry, ..race.clone() }
    }

    #[test]
    fn most_demanding_policy_has_late_arrivals() {
        assert_eq!(
            most_demanding_policy([RetryPolicy::None, RetryPolicy::Jitter, RetryPolicy::Fifo], 1),
            RetryPolicy::Jitter
        );
        assert_eq!(
            most_demanding_policy([RetryPolicy::None, RetryPolicy::Fifo], 1),
            RetryPolicy::None
        );
        assert_eq!(
            most_demanding_policy([RetryPolicy::None, RetryPolicy::Fifo], 2),
            RetryPolicy::Fifo
        );
        assert_eq!(most_demanding_policy([RetryPolicy::Fifo], 1), RetryPolicy::Fifo);
    }

    fn run(sold: i64, ok: bool) -> Run {
        let tally = Tally { initial: 1, stock: 0, sold };
        Run::new("none", &tally, json!({ "ok": ok }), Vec::new())
    }

    fn result(guarantee: Guarantee, race: &Race, runs: &[Run]) -> CheckResult {
        let mut part = Part::new("test", "a race");
        judge(&mut part, guarantee, race, runs);
        part.checks.iter().map(|check| check.result).max().unwrap()
    }

    #[test]
    fn correctness_needs_every_run_and_oversell_needs_one() {
        let at = race();
        for guarantee in [Guarantee::Exact, Guarantee::ExactWithinTtl] {
            let result = |runs: &[Run]| result(guarantee, &at, runs);
            assert_eq!(result(&[run(1, true), run(1, true)]), CheckResult::Passed);
            assert_eq!(result(&[run(1, true), run(0, true)]), CheckResult::Inconclusive);
            assert_eq!(result(&[run(2, false), run(0, true)]), CheckResult::Failed);
            assert_eq!(result(&[run(1, true), run(2, false)]), CheckResult::Failed);
        }
        assert_eq!(
            result(Guarantee::Exact, &at, &[run(1, false)]),
            CheckResult::Failed,
            "an update was lost"
        );
        assert_eq!(
            result(Guarantee::Exact, &at, &[run(0, true)]),
            CheckResult::Inconclusive,
            "nothing was sold"
        );
        assert_eq!(
            result(Guarantee::Oversell, &at, &[run(1, true), run(2, false)]),
            CheckResult::Passed
        );
        assert_eq!(
            result(Guarantee::Oversell, &at, &[run(1, true)]),
            CheckResult::Failed,
            "not caught"
        );
        assert_eq!(
            result(Guarantee::Oversell, &at, &[run(2, true)]),
            CheckResult::Failed,
            "the audit missed it"
        );
        // With a FIFO queue, a lock's defects cannot show.
        for guarantee in [Guarantee::Exact, Guarantee::ExactWithinTtl, Guarantee::Oversell] {
            assert_eq!(
                result(guarantee, &in_line(&at), &[run(1, true)]),
                CheckResult::Inconclusive
            );
        }
        assert_eq!(
            result(Guarantee::Oversell, &in_line(&at), &[run(2, false)]),
            CheckResult::Passed
        );
        // Nor can a single buyer show it.
        let alone = with(Load { buyers: 1, ..LOAD });
        assert_eq!(result(Guarantee::Exact, &alone, &[run(1, true)]), CheckResult::Inconclusive);
        assert_eq!(result(Guarantee::Exact, &alone, &[run(1, false)]), CheckResult::Failed);
        let serial = with(Load { threads: Some(1), ..LOAD });
        assert_eq!(result(Guarantee::Exact, &serial, &[run(1, true)]), CheckResult::Inconclusive);
        let enough = with(Load { stock: Some(50), ..LOAD });
        assert_eq!(
            result(Guarantee::Oversell, &enough, &[run(1, true)]),
            CheckResult::Inconclusive
        );
    }

    #[test]
    fn unsafe_strategy_without_an_oversell_is_unknown() {
        let unlocked = Race { lock: StrategyId::None, ..race() };
        let result = |run| result(Guarantee::Oversell, &unlocked, &[run]);
        assert_eq!(result(run(1, true)), CheckResult::Inconclusive);
        assert_eq!(result(run(2, true)), CheckResult::Failed, "the audit missed it");
    }

    #[test]
    fn a_lost_update_is_a_result() {
        let tally = Tally { initial: 3, stock: 2, sold: 2 };
        assert!(Guarantee::Oversell.is_conclusive(&tally));
        let unlocked = Race { lock: StrategyId::None, ..race() };
        for (ok, expected) in [(false, CheckResult::Passed), (true, CheckResult::Inconclusive)] {
            let run = Run::new("none", &tally, json!({ "ok": ok }), Vec::new());
            assert_eq!(result(Guarantee::Oversell, &unlocked, &[run]), expected);
        }
        // `--skip-row-lock` breaks a strategy that is listed as safe.
        let row_lock = Race { lock: StrategyId::PostgresRow, ..race() };
        let run = Run::new("postgres-row", &tally, json!({ "ok": false }), Vec::new());
        assert_eq!(result(Guarantee::Oversell, &row_lock, &[run]), CheckResult::Passed);
    }

    #[test]
    fn several_runs_are_reported_as_ranges() {
        let once = "1 unit was sold from a stock of 1. Nothing was oversold. The audit passed";
        assert_eq!(format_runs(&[run(1, true)]), once);
        let several = "in each of 3 runs, 0 to 3 units were sold from a stock of 1. The product \
            was oversold by 0 to 2. The audit failed in 1 of the runs";
        assert_eq!(format_runs(&[run(1, true), run(3, false), run(0, true)]), several);
        let late = "2 units were sold from a stock of 1. The product was oversold by 1. The audit \
            failed. Locklab ran the race 3 times for this result";
        assert_eq!(format_runs(&[Run { races: 3, ..run(2, false) }]), late);
    }

    #[test]
    fn race_without_a_sale_does_not_advise_more_work() {
        let unlocked = Race { lock: StrategyId::None, ..race() };
        let mut part = Part::new("test", "a race");
        judge(&mut part, Guarantee::Oversell, &unlocked, &[run(0, true)]);
        assert_eq!(part.checks[0].result, CheckResult::Inconclusive);
        assert!(part.checks[0].seen.ends_with(NO_SALE));
    }
}
