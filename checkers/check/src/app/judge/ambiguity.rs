//! Finds the runs whose steps a broken and a correct program can both have. Such a run is a warning,
//! and the report asks the user which program it is.

use crate::app::{
    judge::{baseline::Baseline, cache_fill::KeyUse, outcome::Run, refusal},
    model::{exchange::Exchange, ids::Role},
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Ambiguity {
    /// Both operations missed this Redis key and wrote it. Case: `possible-guard`.
    GuardOrCache(Vec<u8>),
    /// Each did a part of the work: a shared batch, or half a booking. Case: `possible-booking`.
    SplitWork {
        /// Whether a status shows that a second operation is refused, and not just a word in a body.
        has_error_status: bool,
    },
}

pub(super) fn guard_or_cache(run: &Run, baseline: &Baseline<'_>) -> Option<Ambiguity> {
    let ignored = &baseline.observer.ignored;
    let written = Role::OPERATIONS.map(|role| refusal::key_uses(run, role, ignored));
    // Only a serial run has a hit to compare the miss with.
    let mut serial = Role::OPERATIONS
        .into_iter()
        .flat_map(|first| refusal::key_uses(baseline.starting_with(first), first, ignored));
    let (key, _) = serial.find(|(key, usage)| {
        *usage == KeyUse::FillOrGuard && written.iter().all(|keys| keys.contains_key(key))
    })?;
    Some(Ambiguity::GuardOrCache(key.clone()))
}

/// `None` unless an operation reports a failure only when it runs second. A second buyer does, but
/// a job that finds nothing to do mostly does not.
pub(super) fn split_work(baseline: &Baseline<'_>) -> Option<Ambiguity> {
    let only_second = |is_failure: fn(&Exchange) -> bool| {
        let fails = |role, first| baseline.starting_with(first).exchanges_of(role).any(is_failure);
        Role::OPERATIONS.into_iter().any(|role| fails(role, role.other()) && !fails(role, role))
    };
    let may_be_failure = |response: &Exchange| {
        let body = String::from_utf8_lossy(&response.body);
        !response.is_ok() || body.contains("false") || body.contains("error")
    };
    let has_error_status = only_second(|response| !response.is_ok());
    only_second(may_be_failure).then_some(Ambiguity::SplitWork { has_error_status })
}
