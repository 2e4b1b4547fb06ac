//! Decides from the other buyers' outcomes whether a killed holder's lock was freed on time.

use super::ReleasedBy;
use locklab_shop::outcome::Outcome;

/// One buyer's purchase. Times are in nanoseconds by the machine's clock.
#[derive(Debug, Clone, Copy)]
pub struct Attempt {
    pub outcome: Outcome,
    /// The latest time at which it can have got the lock, if it did.
    pub granted_by_ns: u64,
}

impl Attempt {
    fn is_served(self) -> bool {
        self.outcome == Outcome::Sold
    }

    /// Whether it got the lock, even if it then lost its lease.
    fn is_granted(self) -> bool {
        matches!(self.outcome, Outcome::Sold | Outcome::Lost | Outcome::Fenced)
    }
}

/// What happened around the kill.
#[derive(Debug, Clone, Copy)]
pub struct Crash {
    /// When the holder began its purchase. Its lease lasts at least one TTL from then.
    pub began_ns: u64,
    pub killed_ns: u64,
    pub ttl_ns: u64,
    /// A single attempt before the kill.
    pub before: Attempt,
    /// A single attempt right after the kill.
    pub at_once: Attempt,
    /// A buyer that then retries until it gets the lock.
    pub next: Attempt,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    Met,
    Failed,
    /// Not met, for a reason that a stall or a short TTL can explain.
    TtlTooShort(&'static str),
}

const ARRIVED_LATE: Verdict =
    Verdict::TtlTooShort("The lock may have expired before the other buyers arrived");
const CLOSED_LATE: Verdict =
    Verdict::TtlTooShort("The TTL may have expired before the connection closed");
const NEXT_EXPIRED: Verdict = Verdict::TtlTooShort("The next buyer lost its own lock");

pub fn decide(released_by: ReleasedBy, crash: &Crash) -> Verdict {
    let Crash { began_ns, killed_ns, ttl_ns, before, at_once, next } = *crash;
    let expiry_ns = began_ns + ttl_ns;
    let to_block = match released_by {
        ReleasedBy::NotHeld if [before, at_once, next].into_iter().all(Attempt::is_served) => {
            return Verdict::Met;
        }
        ReleasedBy::NotHeld => return Verdict::Failed,
        ReleasedBy::Connection => &[before][..],
        ReleasedBy::Session | ReleasedBy::Ttl => &[before, at_once][..],
    };
    // No delay explains a grant during the holder's lease, so this is decided first.
    let is_early = |it: &Attempt| it.is_granted() && it.granted_by_ns < expiry_ns;
    if to_block.iter().any(is_early) || released_by == ReleasedBy::Ttl && is_early(&next) {
        return Verdict::Failed;
    }
    if to_block.iter().any(|it| it.is_granted()) {
        return ARRIVED_LATE;
    }
    if !next.is_granted() {
        return Verdict::Failed;
    }
    if released_by == ReleasedBy::Connection {
        // The first grant shows the release, whatever happens to that buyer's own lease.
        let first = if at_once.is_granted() { at_once } else { next };
        return if first.granted_by_ns < killed_ns + ttl_ns { Verdict::Met } else { CLOSED_LATE };
    }
    if next.is_served() { Verdict::Met } else { NEXT_EXPIRED }
}

#[cfg(test)]
mod tests {
    use super::{
        Outcome::{Busy, Fenced, Lost, Sold},
        ReleasedBy::{Connection, NotHeld, Session, Ttl},
        Verdict::{Failed, Met},
        *,
    };

    /// The holder's lease lasts from 0 to 100, and it is killed at 20.
    #[test]
    fn verdict_follows_from_the_grants() {
        for (released_by, attempts, expected) in [
            (NotHeld, [(Sold, 10), (Sold, 30), (Sold, 40)], Met),
            (NotHeld, [(Busy, 10), (Sold, 30), (Sold, 40)], Failed),
            (Ttl, [(Busy, 10), (Busy, 30), (Sold, 105)], Met),
            (Ttl, [(Busy, 10), (Busy, 30), (Busy, 900)], Failed),
            (Ttl, [(Busy, 10), (Busy, 30), (Sold, 50)], Failed),
            // An early grant fails, even if that buyer then loses its lease.
            (Ttl, [(Busy, 10), (Busy, 30), (Lost, 50)], Failed),
            (Ttl, [(Lost, 10), (Busy, 30), (Sold, 105)], Failed),
            (Ttl, [(Busy, 10), (Fenced, 30), (Sold, 105)], Failed),
            (Ttl, [(Sold, 10), (Sold, 110), (Sold, 120)], Failed),
            (Ttl, [(Busy, 10), (Sold, 110), (Sold, 120)], ARRIVED_LATE),
            (Ttl, [(Busy, 10), (Busy, 30), (Lost, 105)], NEXT_EXPIRED),
            // A session may be shorter than the TTL.
            (Session, [(Busy, 10), (Busy, 30), (Sold, 50)], Met),
            (Session, [(Busy, 10), (Sold, 30), (Sold, 50)], Failed),
            (Connection, [(Busy, 10), (Busy, 30), (Sold, 40)], Met),
            (Connection, [(Busy, 10), (Sold, 30), (Sold, 500)], Met),
            (Connection, [(Busy, 10), (Sold, 30), (Lost, 40)], Met),
            (Connection, [(Sold, 10), (Sold, 30), (Sold, 40)], Failed),
            (Connection, [(Busy, 10), (Busy, 30), (Busy, 900)], Failed),
            (Connection, [(Busy, 10), (Busy, 30), (Sold, 130)], CLOSED_LATE),
            // A holder gives up a connection's lock if a liveness check takes a whole TTL.
            (Connection, [(Sold, 110), (Sold, 115), (Sold, 118)], ARRIVED_LATE),
        ] {
            let [before, at_once, next] =
                attempts.map(|(outcome, granted_by_ns)| Attempt { outcome, granted_by_ns });
            let crash = Crash { began_ns: 0, killed_ns: 20, ttl_ns: 100, before, at_once, next };
            assert_eq!(decide(released_by, &crash), expected, "{released_by:?}: {attempts:?}");
        }
    }
}
