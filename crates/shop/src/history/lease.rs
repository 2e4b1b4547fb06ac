//! Reconstructs the leases of a history: until when each was certainly valid, and until when its
//! holder relied on it.

use crate::{
    history::{
        Event, EventKind,
        store_clock::StoreClock,
        trace::{Origin, Trace, TracedEvent, Traces},
    },
    mistake::Mistake,
    strategy::{Expected, StrategyId},
};

/// In a recorded token, separates the owner id from the name of a mistake. Older versions only
/// compare tokens, so they still read such a history.
pub(crate) const MISTAKE_SEPARATOR: char = '+';
/// The release outcome of a revoked lease.
pub const FORCED: &str = "forced";
/// How a lease ended that its holder passed on to the next waiter in the same process.
pub(crate) const HANDED_OVER: &str = "handed_over";
/// How a lease ended whose release was not confirmed.
pub(crate) const UNKNOWN: &str = "unknown";

/// A lease, for as long as one order had it.
#[derive(Debug, Clone, Copy)]
pub struct HeldLease<'a> {
    pub origin: Origin<'a>,
    /// How the clock compared to that of the store meanwhile, if that is known.
    pub store_clock: Option<StoreClock>,
    /// The first digits of the owner id.
    pub token: &'a str,
    pub fencing_token: Option<u64>,
    /// When the lease was requested.
    pub since_ns: u64,
    /// When the reply that granted the lease arrived.
    pub at_ns: u64,
    /// When the lease ends at the latest, including the renewals that were recorded.
    pub until_ns: Option<u64>,
    /// Whether the lock promised mutual exclusion.
    pub exclusive: bool,
    pub released: Option<Released<'a>>,
    /// When the lease's revocation began. Its holder was not notified.
    pub forced_ns: Option<u64>,
    /// When the order requested its next lease: from then on, it no longer uses this one.
    next_ns: Option<u64>,
    /// When the order last read or wrote under the lease.
    used_ns: u64,
    /// When the order last wrote under the lease, or else its grant.
    written_ns: u64,
    /// The last event of the order under this lease.
    last_ns: u64,
}

/// How a lease ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Released<'a> {
    /// When the release was sent.
    pub since_ns: u64,
    /// When the reply to the release arrived.
    pub at_ns: u64,
    /// What the lock service answered.
    pub how: &'a str,
}

impl<'a> Traces<'a> {
    /// The leases whose lock promised mutual exclusion.
    pub fn exclusive_leases(&self) -> impl Iterator<Item = HeldLease<'a>> {
        self.iter().flat_map(Trace::leases).filter(|lease| lease.exclusive)
    }
}

impl<'a> Trace<'a> {
    /// The leases that the order had.
    pub fn leases(&self) -> impl Iterator<Item = HeldLease<'a>> {
        self.lanes().flat_map(|lane| {
            lane.iter().enumerate().filter_map(|(at, traced)| lease(traced, &lane[at + 1..]))
        })
    }
}

/// The lease that an event granted, if it granted one. `rest` is what the same server recorded of
/// the order afterwards.
fn lease<'a>(traced: &TracedEvent<'a>, rest: &[TracedEvent<'a>]) -> Option<HeldLease<'a>> {
    let EventKind::Granted { since_ns, token, fencing_token, until_ns, exclusive } =
        &traced.event.kind
    else {
        return None;
    };
    let mut lease = HeldLease {
        origin: traced.origin,
        store_clock: traced.store_clock,
        token,
        fencing_token: *fencing_token,
        since_ns: *since_ns,
        at_ns: traced.event.at_ns,
        until_ns: *until_ns,
        exclusive: *exclusive,
        released: None,
        forced_ns: None,
        next_ns: None,
        used_ns: traced.event.at_ns,
        written_ns: traced.event.at_ns,
        last_ns: traced.event.at_ns,
    };
    for TracedEvent { event: Event { at_ns, kind }, store_clock, .. } in rest {
        match kind {
            EventKind::Granted { since_ns, .. } => {
                lease.next_ns = Some(*since_ns);
                break;
            }
            EventKind::Released { since_ns, how, .. } if how == FORCED => {
                lease.forced_ns.get_or_insert(*since_ns);
                // It says nothing of what the holder did.
                continue;
            }
            EventKind::Released { since_ns, until_ns, how } if lease.released.is_none() => {
                let since_ns = *since_ns;
                let at_ns = *at_ns;
                lease.released = Some(Released { since_ns, at_ns, how });
                lease.until_ns = until_ns.or(lease.until_ns);
            }
            EventKind::Read { .. } => lease.used_ns = *at_ns,
            EventKind::Written { .. } => (lease.used_ns, lease.written_ns) = (*at_ns, *at_ns),
            _ => {}
        }
        lease.store_clock = lease.store_clock.zip(*store_clock).map(|(one, next)| one.or(next));
        lease.last_ns = *at_ns;
    }
    Some(lease)
}

impl HeldLease<'_> {
    /// The mistake that the purchase made when this lease began, if any.
    #[must_use]
    pub fn mistake(&self) -> Option<Mistake> {
        self.token.split_once(MISTAKE_SEPARATOR)?.1.parse().ok()
    }

    /// Until when the lease was certainly valid, by what the lock service promised. If it does not
    /// expire and its release was not recorded, that is the last read or write under it: a process
    /// that dies may lose the lease before it records how its order ended.
    #[must_use]
    pub fn stood_until(&self) -> u64 {
        let released = self.released.map(|released| released.since_ns);
        let lock = self.origin.lock.parse::<StrategyId>();
        let is_session_lock =
            lock.is_ok_and(|id| id.definition().expected == Expected::ExactWhileConnected);
        let until = match self.released.map(|released| released.how) {
            _ if !is_session_lock => self.until_ns,
            // A connection that was there to release the lock has held it until then.
            Some("released") => None,
            Some(HANDED_OVER) => self.until_ns,
            // Any other may have ended unnoticed, as when a reset ends the session of a cart. If
            // its holder still wrote, as after a failover, the database has lost a lock in use.
            _ => Some(self.written_ns.min(self.until_ns.unwrap_or(u64::MAX))),
        };
        let ends = [released, until, self.next_ns, self.forced_ns];
        ends.into_iter().flatten().min().unwrap_or(self.used_ns)
    }

    /// Until when its holder assumed that it held the lock, whatever the lock service knew: until
    /// it sent the release, or else until its last recorded event.
    #[must_use]
    pub fn believed_until(&self) -> u64 {
        let released = self.released.map(|released| released.since_ns);
        released.into_iter().chain(self.next_ns).min().unwrap_or(self.last_ns)
    }

    /// Whether the lock service lost the lease: its holder found it gone before it could expire.
    #[must_use]
    pub fn was_lost(&self) -> bool {
        self.released.is_some_and(|released| {
            let gone = matches!(released.how, "expired" | "stolen");
            let is_early = self.until_ns.is_none_or(|until| released.at_ns < until);
            gone && is_early && self.forced_ns.is_none()
        })
    }
}
