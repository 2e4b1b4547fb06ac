//! What each client asked for and held, and the invariants on that history.

use std::{fmt, ops::Range};

/// The longest that a waiter may leave a free lock unused: a retry delay and some round trips.
const WAKEUP_MS: u64 = 200;
/// The longest that a writer may take to block new readers.
const INTENT_MS: u64 = 60;

/// What a client asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// One of this many permits.
    Permit(u32),
    Reader,
    Writer,
    /// A reentrant lock, for this owner.
    Owner(u64),
}

impl Role {
    /// The specification: whether this role may be granted beside these holders.
    pub(super) fn is_compatible_with(self, holders: &[Self]) -> bool {
        match self {
            Self::Permit(permits) => holders.len() < permits as usize,
            Self::Writer => holders.is_empty(),
            Self::Reader | Self::Owner(_) => holders.iter().all(|holder| *holder == self),
        }
    }
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Permit(permits) => write!(f, "1 permit of {permits}"),
            Self::Reader => f.write_str("reader"),
            Self::Writer => f.write_str("writer"),
            Self::Owner(owner) => write!(f, "owner {}", owner + 1),
        }
    }
}

/// One client's operation. Times are in ms.
#[derive(Debug)]
pub(super) struct Operation {
    pub(super) number: usize,
    pub(super) role: Role,
    pub(super) waited: Range<u64>,
    /// `None` if it got no lease.
    pub(super) held: Option<Range<u64>>,
    pub(super) fencing_token: Option<u64>,
    /// How it ended, in words.
    pub(super) outcome: String,
}

/// Checks that every writer has a higher fencing token than the one before.
pub(super) fn fencing_violation(history: &[Operation]) -> Option<String> {
    let writers = history.iter().filter(|it| it.role == Role::Writer && it.held.is_some());
    let mut writers: Vec<_> = writers.collect();
    writers.sort_by_key(|writer| writer.waited.end);
    let mut last = 0;
    for writer in writers {
        let token = writer.fencing_token.unwrap_or_default();
        if token <= last {
            return Some(format!(
                "client {} got fencing token {token} after {last}",
                writer.number
            ));
        }
        last = token;
    }
    None
}

/// Checks that no client waits without a reason, and that no new reader overtakes a writer.
pub(super) fn progress_violation(history: &[Operation]) -> Option<String> {
    history.iter().filter(|it| it.held.is_some()).find_map(|client| {
        let Operation { number, role, waited, .. } = client;
        let others = || history.iter().filter(|other| other.number != *number);
        let writers = || others().filter(|it| *role == Role::Reader && it.role == Role::Writer);
        let is_overtaken = |writer: &&Operation| {
            writer.waited.start + INTENT_MS < waited.start && waited.end < writer.waited.end
        };
        if let Some(writer) = writers().find(is_overtaken) {
            let writer = writer.number;
            return Some(format!(
                "client {number}, a new reader, overtook waiting writer {writer}"
            ));
        }
        let since = waited.end.checked_sub(WAKEUP_MS).filter(|since| *since > waited.start)?;
        let overlaps = |span: &Range<u64>| span.start <= waited.end && since <= span.end;
        let holders = others().filter(|other| other.held.as_ref().is_some_and(overlaps));
        let holders: Vec<Role> = holders.map(|holder| holder.role).collect();
        let was_free =
            role.is_compatible_with(&holders) && !writers().any(|writer| overlaps(&writer.waited));
        // A waiter is not notified when its owner acquires the lock elsewhere.
        let follows_owner = matches!(role, Role::Owner(_)) && !holders.is_empty();
        (was_free && !follows_owner)
            .then(|| format!("client {number} waited for over {WAKEUP_MS} ms without a reason"))
    })
}
