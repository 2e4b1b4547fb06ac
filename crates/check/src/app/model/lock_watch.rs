//! What a run does to the Redis keys that may be locks, and what it sees of them.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::engine::redis_command::KeyId;

/// An index into [`LockConditions::keys`].
pub(crate) type KeyIndex = usize;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LockConditions {
    /// The keys that are read around each step.
    pub keys: Vec<KeyId>,
    /// Those that expire during the first pause.
    pub expiring: BTreeSet<KeyIndex>,
    /// Whether that pause lasts until their TTLs end. Otherwise, they are deleted.
    pub is_real_time: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub denial: Option<Denial>,
}

/// Keeps the rival from getting a lock during the first pause, which lasts while it tries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Denial {
    pub key: KeyIndex,
    pub failure: AcquireFailure,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::VariantArray)]
pub(crate) enum AcquireFailure {
    /// The lock stays taken until the rival stops waiting.
    Timeout,
    /// Each of its commands on the key gets an error reply.
    Error,
    /// Those commands lose their connection.
    Disconnect,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum KeyState {
    Absent,
    /// With its TTL in milliseconds.
    Expiring(u64),
    Persistent,
    /// It has no TTL, but its value may be a deadline.
    Timestamped,
}

impl KeyState {
    pub(crate) fn exists(self) -> bool {
        self != Self::Absent
    }

    pub(crate) fn has_ttl(self) -> bool {
        matches!(self, Self::Expiring(_))
    }
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct LockWatch {
    pub conditions: LockConditions,
    /// For each step of the trace, the state of each key before and after it.
    pub states: Vec<[Vec<KeyState>; 2]>,
}

impl LockWatch {
    pub(crate) fn is_empty(&self) -> bool {
        self.conditions.keys.is_empty()
    }
}
