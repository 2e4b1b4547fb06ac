//! Decides why a purchase failed. No match here has a wildcard, so a new outcome or error does not
//! compile until it has a reason.

use super::attempt::is_late_grant;
use crate::{
    order::receipt::{Failure, Receipt},
    outcome::Outcome,
    reason::Reason,
    time::{Blocker, Part},
};
use locklab_locks::error::BackendError;

/// What a purchase has met, beyond what its receipt says.
#[derive(Clone, Copy)]
pub(super) struct Circumstances {
    pub is_contended: bool,
    pub has_dead_holder: bool,
    pub is_client_gone: bool,
}

/// `None` if the purchase bought, or found too little stock.
pub(super) fn reason(receipt: &Receipt, met: Circumstances) -> Option<Reason> {
    let Some(failure) = &receipt.failure else {
        return match receipt.outcome {
            Outcome::Sold | Outcome::SoldOut => None,
            Outcome::Busy => Some(of_timeout(receipt, met)),
            Outcome::Fenced | Outcome::Lost => Some(Reason::LeaseExpired),
            Outcome::Conflict => Some(Reason::Conflict),
            Outcome::Unavailable => Some(Reason::BackendError),
            Outcome::Error => Some(Reason::Internal),
        };
    };
    Some(match failure {
        Failure::Backend { error, .. } => match error {
            BackendError::Contended { .. } if is_late_grant(error) => Reason::LeaseExpired,
            BackendError::Contended { .. } => of_timeout(receipt, met),
            BackendError::Undone { .. } if error.is_deadlock() => Reason::Deadlock,
            BackendError::Undone { .. } => Reason::Conflict,
            BackendError::Unavailable { .. }
            | BackendError::Unknown { .. }
            | BackendError::Refused { .. } => Reason::BackendError,
            BackendError::Crashed { .. } => Reason::Crashed,
        },
        Failure::Conflict if met.is_client_gone => Reason::Disconnected,
        Failure::Conflict => Reason::Conflict,
        Failure::Lost => Reason::LeaseExpired,
        Failure::Fenced | Failure::StaleToken if receipt.violation.is_some() => {
            Reason::LeaseExpired
        }
        Failure::Fenced | Failure::StaleToken => Reason::StaleToken,
        Failure::Reset => Reason::Reset,
        Failure::Refused => Reason::BackendError,
        Failure::Absent(_) => Reason::NotFound,
        Failure::SoldByUnit(_) => Reason::NeedsReset,
        Failure::QueueFull(_) => Reason::QueueFull,
        Failure::KeyReused(_) | Failure::KeyInUse => Reason::IdempotencyKey,
    })
}

/// What a purchase that did not get its turn was waiting for.
fn of_timeout(receipt: &Receipt, met: Circumstances) -> Reason {
    let Receipt { time, blocked, violation, .. } = receipt;
    // An uncontended purchase queues only behind one that has no connection yet.
    let for_connection = time[Part::Pool] + time[Part::Lock];
    if met.is_client_gone {
        Reason::Disconnected
    } else if met.is_contended && met.has_dead_holder {
        Reason::DeadHolder
    } else if met.is_contended || blocked[Blocker::Row] > for_connection {
        Reason::LockBusy
    } else if violation.is_some() {
        Reason::LeaseExpired
    } else if for_connection > time[Part::Locklab] {
        Reason::Pool
    } else {
        Reason::Rejected
    }
}
