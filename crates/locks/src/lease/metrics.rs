//! Lease metrics per lock: ambiguous acquires, renewals and orphaned claims.

use enum_map::{Enum, EnumMap};
use metrics::{Counter, NoopRecorder};
use strum::IntoStaticStr;

use super::release::OrphanCause;
use crate::{
    definitions,
    metrics::{Kind, Registry},
};

definitions! {
    LOCK_AMBIGUOUS_ACQUIRES: "locklab_lock_ambiguous_acquires_total", Kind::Counter,
        "Counts lock attempts with an unknown result. Either the reply was lost, or the caller \
         stopped waiting for it.";
    LOCK_RENEWALS: "locklab_lock_renewals_total", Kind::Counter,
        "Counts attempts to renew a lock, by outcome. The label value `unknown` means that the \
         lock service did not reply, or too few of its nodes replied.";
    LOCK_ORPHANS: "locklab_lock_orphans_total", Kind::Counter,
        "Counts locks that a purchase failed to release, by cause. A background task releases \
         these locks, except after a crash.";
}

/// How a renewal ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[doc(hidden)]
pub enum Renewal {
    /// The lease was extended.
    Renewed,
    /// The lock is free or has another holder: the lease is lost.
    Lost,
    /// No reply, or no quorum. The lease remains valid until its deadline.
    Unknown,
}

/// The metrics of one lock's leases.
pub struct LeaseMetrics {
    pub(super) ambiguous: Counter,
    pub(super) orphans: EnumMap<OrphanCause, Counter>,
    pub(super) renewals: EnumMap<Renewal, Counter>,
}

impl LeaseMetrics {
    /// Registers all series of the lock of this name, which start at 0.
    #[must_use]
    pub fn new(registry: &Registry, lock: &'static str) -> Self {
        let lock = [("lock", lock)];
        Self {
            ambiguous: LOCK_AMBIGUOUS_ACQUIRES.counter(registry, &lock),
            orphans: LOCK_ORPHANS.counters(registry, &lock, "cause"),
            renewals: LOCK_RENEWALS.counters(registry, &lock, "outcome"),
        }
    }

    /// Metrics that are not recorded.
    #[must_use]
    pub fn noop() -> Self {
        Self::new(&NoopRecorder, "")
    }
}
