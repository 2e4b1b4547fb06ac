//! The faults that a run injects into locks, and the states of the Redis keys that may be locks.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize, Serializer};

use crate::{app::model::statement::parsed::Label, engine::redis_command::KeyId};

/// An index into [`LockConditions::keys`].
pub(crate) type KeyIndex = usize;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LockConditions {
    /// The keys that are read around each step.
    pub keys: Vec<KeyId>,
    /// The keys that expire during the first pause.
    pub expiring: BTreeSet<KeyIndex>,
    /// Whether that pause lasts until their TTLs end. Otherwise, they are deleted.
    pub is_real_time: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub denial: Option<Denial>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sql_denial: Option<SqlDenial>,
}

/// Makes the second request's acquire fail. The first request stays paused until it has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Denial {
    pub key: KeyIndex,
    pub failure: AcquireFailure,
}

/// The same for a lock in the database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SqlDenial {
    pub acquire: Label,
    pub failure: AcquireFailure,
}

#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::VariantArray,
)]
pub(crate) enum AcquireFailure {
    /// The lock stays taken until the second request stops waiting.
    Timeout,
    /// Each command of that request on the key gets an error reply.
    Error,
    /// Those commands lose their connection.
    Disconnect,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum KeyState {
    Absent,
    /// The key has this TTL, in milliseconds.
    Expiring(u64),
    Persistent,
    /// The key has no TTL, but its value may be a deadline.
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

/// The state of each key around one step, by [`KeyIndex`].
#[derive(Debug, Clone, Deserialize)]
pub(crate) struct KeyTransition {
    pub before: Vec<KeyState>,
    pub after: Vec<KeyState>,
}

/// Saved runs store it as a pair, which the derived `Deserialize` also reads.
impl Serialize for KeyTransition {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        (&self.before, &self.after).serialize(serializer)
    }
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct LockWatch {
    pub conditions: LockConditions,
    /// One entry for each step of the trace.
    pub states: Vec<KeyTransition>,
}

impl LockWatch {
    pub(crate) fn is_empty(&self) -> bool {
        self.conditions.keys.is_empty() && self.conditions.sql_denial.is_none()
    }
}
