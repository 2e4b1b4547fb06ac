//! Explains a race's outcome in a sentence or two, from the events that its timeline recorded.

use super::Raced;
use crate::{
    LockOutcome,
    timeline::{EXPIRY, KILLED, PAUSED, Shade},
};
use locklab_locks::step::Step;
use locklab_shop::strategy::{Family, StrategyId};

/// The scenarios whose only faults are on the timeline. Others also break backends or the network,
/// so their timelines do not show the cause.
const EXPLAINED: [&str; 4] = ["oversell", "crash", "pause", "deadlock"];

pub fn of(raced: &Raced<'_>, outcome: LockOutcome) -> &'static str {
    let cause = match outcome {
        _ if !EXPLAINED.contains(&raced.scenario) => None,
        LockOutcome::SoldTwice | LockOutcome::LostUpdates => failure(raced),
        LockOutcome::RefusedLateWrite if raced.strategy.row().has_fencing_token() => Some(
            "The next holder got a higher fencing token after the first holder's lock expired. \
             The store therefore rejected the first holder's late write.",
        ),
        LockOutcome::SoldExactly => Some(success(raced)),
        LockOutcome::RefusedLateWrite | LockOutcome::SoldWrongly => None,
    };
    cause.unwrap_or(match outcome {
        LockOutcome::SoldTwice => "More units were sold than were in stock.",
        LockOutcome::LostUpdates => "One write overwrote another, so the stock is too high.",
        LockOutcome::SoldWrongly => "The audit cannot account for every sale.",
        LockOutcome::RefusedLateWrite => "The store rejected a stale holder's write.",
        LockOutcome::SoldExactly => "No unit was sold more than once.",
    })
}

fn failure(raced: &Raced<'_>) -> Option<&'static str> {
    let row = raced.strategy.row();
    Some(match raced.strategy {
        StrategyId::None => {
            "Buyers read the same stock before any of them had written, so their writes \
             overwrote each other."
        }
        StrategyId::Mutex if raced.run.is_some_and(|run| run.processes > 1) => {
            "Each process has its own mutex, so buyers in different processes read the same \
             stock and overwrote each other's writes."
        }
        _ if has(raced, PAUSED) && row.renews_leases => {
            "The pause stopped the renewals too, so the lock expired and another buyer took the \
             unit. Nothing rejected the stale holder's write."
        }
        _ if has(raced, PAUSED) => {
            "The lock expired during the pause, and another buyer took the unit. Nothing \
             rejected the stale holder's write."
        }
        _ if has(raced, EXPIRY) => {
            "The lock expired while its holder was still working, so the next buyer acquired it \
             and read the same stock. Both writes were accepted."
        }
        _ => return None,
    })
}

fn success(raced: &Raced<'_>) -> &'static str {
    let row = raced.strategy.row();
    let is_shared = row.has_lock() && raced.strategy != StrategyId::Mutex;
    let mut spans = raced.timelines.iter().flat_map(|it| &it.lanes).flat_map(|lane| &lane.spans);
    if row.steps.contains(&Step::Take) {
        return "The store checks and decrements the stock in one atomic step, so there is no \
                gap between read and write, and no lock to wait for.";
    }
    if row.steps.contains(&Step::Enqueue) {
        return "One consumer at a time serves the queue, and the store rejects writes from a \
            replaced consumer.";
    }
    if has(raced, KILLED) {
        return if has(raced, EXPIRY) {
            "The killed holder never released its lock, so the next buyer had to wait for the \
             TTL to expire."
        } else if is_shared || row.locks_rows() {
            "The next buyer waited until the backend dropped the killed holder's lock, when its \
             connection, session or lease ended."
        } else {
            "The killed process held no lock that other processes wait for."
        };
    }
    if raced.scenario == "deadlock" && has(raced, EXPIRY) {
        return "Each buyer held one lock and waited for another, until a TTL expired. A buyer \
                whose lock expires starts over after a random backoff of up to one TTL. \
                To prevent the deadlock, always acquire locks in the same order.";
    }
    if raced.gave_up() > 0 {
        return "Buyers found the lock held and gave up, so some stock was left unsold.";
    }
    if row.locks_rows() {
        return "`SELECT … FOR UPDATE` locks the row until the commit, so each buyer read what \
                the previous one had written.";
    }
    if row.family == Family::LockFree {
        return "A write succeeds only if the stock has not changed since it was read.";
    }
    if spans.any(|span| span.shade == Shade::Overlap) {
        return "Buyers overlapped, but no write overwrote a sale in this run.";
    }
    if !row.has_lock() {
        return "No two buyers happened to overlap in this run. Without a lock, they can overlap \
            in the next.";
    }
    "Only one buyer held the lock at a time, so each read the stock that the previous one had \
     written."
}

/// Whether the timeline has a mark with this letter.
fn has(raced: &Raced<'_>, letter: char) -> bool {
    let lanes = raced.timelines.iter().flat_map(|timeline| &timeline.lanes);
    lanes.flat_map(|lane| &lane.marks).any(|mark| mark.letter == letter)
}
