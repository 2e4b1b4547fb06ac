//! Predicts whether a lock is busy, so that an uncontended acquire can skip its preliminary read.
//!
//! At etcd and ZooKeeper, a failed attempt costs several quorum writes, which a read beforehand
//! avoids. That read is wasted if the lock is free. A wrong hint affects only the cost.

use std::{
    hash::{BuildHasher, RandomState},
    sync::atomic::{AtomicBool, Ordering},
};

use crate::name::Name;

/// Names share this many flags, which bounds memory.
const FLAGS: usize = 4_096;

/// For each name, whether this process has attempted its lock since it last released it.
pub(super) struct BusyHints {
    flags: Box<[AtomicBool]>,
    hasher: RandomState,
}

impl BusyHints {
    pub(super) fn new() -> Self {
        let flags = (0..FLAGS).map(|_| AtomicBool::new(false)).collect();
        Self { flags, hasher: RandomState::new() }
    }

    /// Records an attempt, and returns whether the lock is probably busy: an earlier attempt has
    /// acquired it, or has found it held.
    pub(super) fn record_attempt(&self, name: &Name) -> bool {
        self.flag(name).swap(true, Ordering::Relaxed)
    }

    pub(super) fn record_release(&self, name: &Name) {
        self.flag(name).store(false, Ordering::Relaxed);
    }

    fn flag(&self, name: &Name) -> &AtomicBool {
        &self.flags[self.hasher.hash_one(name) as usize % FLAGS]
    }
}
