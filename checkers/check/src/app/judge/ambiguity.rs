//! Finds the runs whose steps a broken and a correct program can both have. The report asks the
//! user which program it is.

use crate::app::{
    judge::{
        baseline::Baseline,
        cache_fill::{self, KeyUse},
        outcome::Run,
        refusal,
    },
    model::{exchange::Exchange, ids::Role},
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Ambiguity {
    /// Both operations missed this Redis key and wrote it. Case: `possible-guard`.
    GuardOrCache {
        key: Vec<u8>,
        /// Whether a response has the stored value, as that of a cache mostly does.
        is_in_response: bool,
    },
    /// Each did a part of the work: a shared batch, or half a booking. Case: `possible-booking`.
    SplitWork {
        /// Whether a status shows that a second operation is refused, and not just a word in a body.
        has_error_status: bool,
    },
    /// A side effect occurred more often than in any serial run. Case: `duplicate-push`.
    RepeatedEffect {
        /// Whether only its copies with the same values did.
        is_identical: bool,
    },
}

impl Ambiguity {
    /// Whether the signs point to the broken program, so that the check cannot pass without an answer.
    pub(crate) fn needs_answer(&self) -> bool {
        match self {
            Self::GuardOrCache { is_in_response, .. } => !is_in_response,
            Self::SplitWork { has_error_status } => *has_error_status,
            Self::RepeatedEffect { .. } => true,
        }
    }
}

pub(super) fn guard_or_cache(run: &Run, baseline: &Baseline<'_>) -> Option<Ambiguity> {
    let ignored = &baseline.observer.ignored;
    let written = Role::OPERATIONS.map(|role| refusal::key_uses(run, role, ignored));
    // Only a serial run has a hit to compare the miss with.
    let candidates = Role::OPERATIONS.into_iter().flat_map(|first| {
        let serial = baseline.starting_with(first);
        let mut uses = refusal::key_uses(serial, first, ignored);
        uses.retain(|key, usage| {
            *usage == KeyUse::FillOrGuard && written.iter().all(|keys| keys.contains_key(key))
        });
        uses.into_keys().map(move |key| Ambiguity::GuardOrCache {
            key: key.clone(),
            is_in_response: cache_fill::is_in_response(serial, first, key),
        })
    });
    candidates.min_by_key(|it| !it.needs_answer())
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
