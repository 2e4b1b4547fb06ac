//! Explains a race's outcome in a sentence or two, from its counts and its timeline's events.

use super::StrategyRace;
use crate::Run;
use locklab_locks::{step::Step, wait::RetryPolicy};
use locklab_report::{
    LockOutcome, counted,
    timeline::{EXPIRY, KILLED, PAUSED, Shade},
};
use locklab_shop::{
    mistake::Mistake,
    outcome::Outcome,
    strategy::{Expected, Family},
};

/// The scenarios whose only faults are on the timeline. Others also break backends or the network,
/// so their timelines do not show the cause.
const EXPLAINED: [&str; 4] = ["oversell", "crash", "pause", "deadlock"];

pub fn stuck(raced: &StrategyRace<'_>) -> &'static str {
    if raced.strategy.definition().is_custom {
        return "The killed buyer's lock has no TTL, and still blocked the next buyer.";
    }
    "The first buyer was killed between `SETNX` and `PEXPIRE`. Its lock has no TTL, and blocks every \
     buyer until someone deletes it."
}

pub fn of(raced: &StrategyRace<'_>, outcome: LockOutcome) -> String {
    let cause = match outcome {
        // The causes below describe the commands of built-in strategies.
        _ if raced.strategy.definition().is_custom => None,
        _ if raced.report.scenario == "pitfalls" && raced.part.is_met() => {
            Some(pitfall(raced).to_owned())
        }
        _ if !EXPLAINED.contains(&raced.report.scenario) => None,
        LockOutcome::Oversold | LockOutcome::LostUpdates => failure(raced),
        _ if outcome.is_right() && raced.is_deadlocked() => Some(deadlock(raced).to_owned()),
        LockOutcome::NoOversell => Some(sentences([Some(success(raced)), sales(raced)])),
        LockOutcome::StaleWriteRejected | LockOutcome::Inconsistent => None,
    };
    cause.unwrap_or_else(|| result(raced, outcome))
}

pub fn of_mistake(raced: &StrategyRace<'_>, mistake: Mistake, outcome: LockOutcome) -> String {
    let result = match outcome {
        _ if !outcome.is_right() => result(raced, outcome),
        _ if raced.strategy.definition().locks_rows() => {
            "The row lock kept the stock correct.".to_owned()
        }
        LockOutcome::StaleWriteRejected => rejections(raced),
        _ => {
            "No sale was overwritten in this run, which does not make the mistake safe.".to_owned()
        }
    };
    format!("Each buyer {}. {result}", mistake.description())
}

/// What happened, without its cause.
fn result(raced: &StrategyRace<'_>, outcome: LockOutcome) -> String {
    match outcome {
        LockOutcome::Oversold => stale_reads(raced)
            .unwrap_or_else(|| "More units were sold than were in stock.".to_owned()),
        LockOutcome::LostUpdates => {
            sentences([stale_reads(raced), Some("The stock count is too high.".to_owned())])
        }
        LockOutcome::Inconsistent => "The audit cannot account for every sale.".to_owned(),
        LockOutcome::StaleWriteRejected => sentences([expiries(raced), Some(rejections(raced))]),
        LockOutcome::NoOversell => {
            sentences([Some("No unit was sold more than once.".to_owned()), sales(raced)])
        }
    }
}

fn sentences<const N: usize>(all: [Option<String>; N]) -> String {
    Vec::from_iter(all.into_iter().flatten()).join(" ")
}

/// "3 of 5 buyers". `None` if there are none.
fn buyers(raced: &StrategyRace<'_>, count: impl Fn(&Run) -> usize) -> Option<String> {
    let run = raced.run?;
    let all = counted(run.entries.len() as u64, "buyer", "buyers");
    Some(count(run)).filter(|count| *count > 0).map(|count| format!("{count} of {all}"))
}

fn sales(raced: &StrategyRace<'_>) -> Option<String> {
    let bought = buyers(raced, |run| run.successes)?;
    Some(match raced.run?.count(Outcome::SoldOut) {
        0 => format!("{bought} bought."),
        late => format!("{bought} bought, and {late} found the product sold out."),
    })
}

fn stale_reads(raced: &StrategyRace<'_>) -> Option<String> {
    let count = |run: &Run| run.audit["overlaps"]["effects"].as_u64().unwrap_or(0) as usize;
    let buyers = buyers(raced, count)?;
    Some(format!("{buyers} wrote from a stale read of the stock, and overwrote another sale."))
}

fn expiries(raced: &StrategyRace<'_>) -> Option<String> {
    let buyers = buyers(raced, |run| run.entries.iter().filter(|it| it.ttl_violated).count())?;
    Some(format!("For {buyers}, the lock expired before the purchase ended."))
}

fn rejections(raced: &StrategyRace<'_>) -> String {
    let writes = match raced.run.map(|run| run.count(Outcome::Fenced)) {
        Some(count @ 1..) => counted(count as u64, "stale write", "stale writes"),
        _ => "a stale write".to_owned(),
    };
    match raced.strategy.definition().has_fencing_token() {
        true => format!("The data store had seen a higher fencing token, so it rejected {writes}."),
        false => format!("The data store rejected {writes}."),
    }
}

fn pitfall(raced: &StrategyRace<'_>) -> &'static str {
    if has_mark(raced, KILLED) {
        "One command created the lock together with its TTL. The killed buyer's lock expired, and \
         the next buyer was served."
    } else if raced.has_condition("lock_deleted") {
        "The first buyer's `DEL` freed the second buyer's lock. The third buyer got in, and both \
         bought the last unit."
    } else {
        "The first buyer's release found another buyer's token, and deleted nothing. The third \
         buyer stayed out."
    }
}

fn failure(raced: &StrategyRace<'_>) -> Option<String> {
    let definition = raced.strategy.definition();
    let cause = match definition.expected {
        _ if raced.skips_row_lock() => {
            "A plain `SELECT` locks nothing, even in a transaction.".to_owned()
        }
        Expected::Oversells => "Nothing kept the buyers apart.".to_owned(),
        Expected::ExactOnOneServer => {
            let processes = raced.run.map(|run| run.processes).filter(|count| *count > 1)?;
            format!("Each of the {processes} processes has its own mutex.")
        }
        _ if has_mark(raced, PAUSED) => {
            let cause = match definition.renews_leases {
                true => "The paused buyer could not renew its lock, so the second buyer took over.",
                false => "The lock expired during the pause, and the second buyer bought the unit.",
            };
            return Some(format!("{cause} Nothing rejected the paused buyer's late write."));
        }
        _ => expiries(raced)?,
    };
    Some(sentences([Some(cause), stale_reads(raced)]))
}

fn deadlock(raced: &StrategyRace<'_>) -> &'static str {
    if raced.has_shown("deadlock-detected") {
        "Each buyer locked one row and waited for the other's row. The database detected the \
         deadlock, and rolled back one transaction. To prevent that, always lock rows in the same \
         order."
    } else if has_mark(raced, EXPIRY) {
        "Each buyer held one lock and waited for a second lock, until a lock expired. To prevent the \
         deadlock, always acquire locks in the same order."
    } else {
        "Each buyer held one lock and waited for a second lock. No lock expired, so the deadlock \
         lasted until a buyer gave up. To prevent it, always acquire locks in the same order."
    }
}

fn retry_policy(raced: &StrategyRace<'_>) -> Option<&'static str> {
    match raced.compared_retry? {
        RetryPolicy::Fixed => Some(
            "Buyers who fail together also retry together, as a thundering herd. One gets the \
             lock, which then stays idle until the next round.",
        ),
        RetryPolicy::Jitter => Some(
            "Each buyer waits for a random time, up to a limit that doubles. That spreads the \
             retries out.",
        ),
        _ => None,
    }
}

/// Why nothing was oversold. A lock that expired has not kept the buyers apart.
fn success(raced: &StrategyRace<'_>) -> String {
    let Some(expiries) = expiries(raced).filter(|_| !raced.strategy.definition().locks_rows())
    else {
        return retry_policy(raced).unwrap_or_else(|| mechanism(raced)).to_owned();
    };
    match raced.run.map_or(0, |run| run.count(Outcome::Lost)) {
        0 => format!("{expiries} No sale was overwritten in this run."),
        lost => format!("{expiries} {lost} noticed that in time, and wrote nothing."),
    }
}

fn mechanism(raced: &StrategyRace<'_>) -> &'static str {
    let definition = raced.strategy.definition();
    let is_shared = definition.has_lock() && definition.expected != Expected::ExactOnOneServer;
    let mut spans = raced.timelines.iter().flat_map(|it| &it.lanes).flat_map(|lane| &lane.spans);
    if definition.steps.contains(&Step::Take) && has_mark(raced, KILLED) {
        return "The first buyer was killed just before its one atomic operation. It held no lock, \
            so nothing blocked the next buyer.";
    }
    if definition.steps.contains(&Step::Take) {
        return "One atomic operation checks and decrements the stock. No other buyer can write in \
            between, so no lock is needed.";
    }
    if definition.steps.contains(&Step::Enqueue) {
        return "Only one consumer at a time takes orders from the queue. If a new consumer takes \
            over, Redis rejects writes from the old consumer.";
    }
    if has_mark(raced, KILLED) {
        return if has_mark(raced, EXPIRY) {
            "The first buyer was killed and never released its lock. The next buyer had to wait \
             for the TTL to expire."
        } else if is_shared || definition.locks_rows() {
            "The next buyer waited until the killed buyer's connection, session or lease ended. \
             The backend then released the lock."
        } else {
            "The killed process held no shared lock, so it blocked no other buyer."
        };
    }
    if raced.is_sorted() && (is_shared || definition.locks_rows()) {
        return "All buyers acquired their locks in the same order, so no circular wait could form.";
    }
    let has_renewed_ttl =
        definition.renews_leases && definition.expected != Expected::ExactWhileConnected;
    if raced.report.scenario == "crash" && has_renewed_ttl && !has_mark(raced, EXPIRY) {
        return "This strategy renews its lock during long work. The lock did not expire.";
    }
    if raced.skips_row_lock() {
        return "By chance, no sale was overwritten in this run. Without a row lock, the next run \
            can oversell.";
    }
    if definition.locks_units() {
        return "Each unit has a row. With `SKIP LOCKED`, each buyer locked a different one, so \
            the buyers could work at the same time.";
    }
    if definition.locks_rows() {
        return "`SELECT … FOR UPDATE` locks the row until the commit. Each buyer therefore read \
            the stock that the previous buyer had written.";
    }
    if definition.family() == Family::LockFree {
        return "A write succeeds only if the stock has not changed since it was read.";
    }
    if spans.any(|span| span.shade == Shade::Overlap) {
        return "Some purchases ran at the same time, but no sale was overwritten in this run.";
    }
    if !definition.has_lock() {
        return "By chance, no two purchases overlapped in this run. Without a lock, they can \
            overlap in the next run.";
    }
    "Only one buyer held the lock at a time, so each read the stock that the previous one had \
     written."
}

/// Whether the timeline has a mark with this letter.
fn has_mark(raced: &StrategyRace<'_>, letter: char) -> bool {
    let lanes = raced.timelines.iter().flat_map(|timeline| &timeline.lanes);
    lanes.flat_map(|lane| &lane.marks).any(|mark| mark.letter == letter)
}
