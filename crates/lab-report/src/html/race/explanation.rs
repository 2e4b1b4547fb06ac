//! Explains a race's outcome in a sentence or two, from the events that its timeline recorded.

use super::StrategyRace;
use locklab_locks::{step::Step, wait::RetryPolicy};
use locklab_report::{
    LockOutcome,
    timeline::{EXPIRY, KILLED, PAUSED, Shade},
};
use locklab_shop::{
    mistake::Mistake,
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

pub fn of(raced: &StrategyRace<'_>, outcome: LockOutcome) -> &'static str {
    let cause = match outcome {
        // The causes below describe the commands of built-in strategies.
        _ if raced.strategy.definition().is_custom => None,
        _ if raced.report.scenario == "pitfalls" && raced.part.is_met() => Some(pitfall(raced)),
        _ if !EXPLAINED.contains(&raced.report.scenario) => None,
        LockOutcome::Oversold | LockOutcome::LostUpdates => failure(raced),
        _ if outcome.is_right() && raced.is_deadlocked() => Some(deadlock(raced)),
        LockOutcome::StaleWriteRejected if raced.strategy.definition().has_fencing_token() => Some(
            "One buyer's lock expired, and the next buyer got a higher fencing token. The late \
             write had the older token, so it was rejected.",
        ),
        LockOutcome::NoOversell => retry_policy(raced).or_else(|| Some(success(raced))),
        LockOutcome::StaleWriteRejected | LockOutcome::Inconsistent => None,
    };
    cause.unwrap_or(match outcome {
        LockOutcome::Oversold => "More units were sold than were in stock.",
        LockOutcome::LostUpdates => {
            "One buyer overwrote another buyer's sale, so the stock count is too high."
        }
        LockOutcome::Inconsistent => "The audit cannot account for every sale.",
        LockOutcome::StaleWriteRejected => {
            "A buyer wrote after it had lost the lock, and that write was rejected."
        }
        LockOutcome::NoOversell => "No unit was sold more than once.",
    })
}

pub fn of_mistake(raced: &StrategyRace<'_>, mistake: Mistake, outcome: LockOutcome) -> String {
    let result = match outcome {
        LockOutcome::Oversold | LockOutcome::LostUpdates => {
            "Several buyers read the same stock, and overwrote each other's sales."
        }
        LockOutcome::Inconsistent => "The audit cannot account for every sale.",
        _ if raced.strategy.definition().locks_rows() => "The row lock kept the stock correct.",
        LockOutcome::StaleWriteRejected if raced.part.is_met() => {
            "The data store rejected the writes with an old fencing token."
        }
        _ => "No sale was overwritten in this run, which does not make the mistake safe.",
    };
    format!("Each buyer {}. {result}", mistake.description())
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

fn failure(raced: &StrategyRace<'_>) -> Option<&'static str> {
    let definition = raced.strategy.definition();
    Some(match definition.expected {
        _ if raced.skips_row_lock() => {
            "A plain `SELECT` locks nothing, even in a transaction. Several buyers read the same \
             stock, and the database committed all their writes."
        }
        Expected::Oversells => {
            "Several buyers read the same stock before any sale was saved. Their writes then \
             overwrote each other."
        }
        Expected::ExactOnOneServer if raced.run.is_some_and(|run| run.processes > 1) => {
            "Each process has its own mutex. Buyers in different processes read the same stock and \
             overwrote each other's writes."
        }
        _ if has_mark(raced, PAUSED) && definition.renews_leases => {
            "The paused buyer could not renew its lock, so the second buyer took over. Nothing \
             rejected the paused buyer's late write."
        }
        _ if has_mark(raced, PAUSED) => {
            "The lock expired during the pause, and the second buyer bought the unit. Nothing \
             rejected the paused buyer's late write."
        }
        _ if has_mark(raced, EXPIRY) => {
            "The lock expired while its holder was still working. The next buyer got the lock and \
             read the same stock. Both writes were accepted."
        }
        _ => return None,
    })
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
            "Each buyer waits for a random time, up to a limit that doubles. The retries spread \
             out, so fewer of them collide.",
        ),
        _ => None,
    }
}

fn success(raced: &StrategyRace<'_>) -> &'static str {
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
        return "This strategy renews its lock during long work. The lock did not expire, and the \
            next buyer found the product sold out.";
    }
    if raced.gave_up() > 0 {
        return "Some buyers ran out of retries or of time, and stock was left unsold.";
    }
    if raced.skips_row_lock() {
        return "By chance, no sale was overwritten in this run. Without a row lock, the next run \
            can oversell.";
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
    "Only one buyer held the lock at a time. Each buyer read the stock that the previous buyer had \
     written."
}

/// Whether the timeline has a mark with this letter.
fn has_mark(raced: &StrategyRace<'_>, letter: char) -> bool {
    let lanes = raced.timelines.iter().flat_map(|timeline| &timeline.lanes);
    lanes.flat_map(|lane| &lane.marks).any(|mark| mark.letter == letter)
}
