//! What a recording's client does in the database itself, and what the undo log may have missed.

use tokio::time::Instant;

use crate::app::model::statement::{parsed::Statement, sql_facts::Kind};

/// How far statements may have bypassed the undo log.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Bypass {
    #[default]
    None,
    /// They may have changed the schema.
    Schema,
    /// They may also have changed rows, or set a sequence back.
    Rows,
    /// They are known to defeat the log.
    Certain,
}

impl Bypass {
    /// The client's statements are rare, so any of them with hidden effects is worth a scan.
    pub(super) fn of(statement: &Statement, is_client: bool) -> Self {
        let facts = &statement.facts;
        let is_opaque = statement.kind == Kind::Write
            && statement.footprint.is_unknown
            && !statement.is_pool_reset;
        if statement.defeats_undo_log {
            Self::Certain
        } else if facts.resets || facts.sets_sequence || is_client && is_opaque {
            Self::Rows
        } else if facts.is_definition
            || is_opaque && statement.target.is_none() && facts.lock.is_none()
        {
            Self::Schema
        } else {
            Self::None
        }
    }
}

/// The client's statements take turns with its requests, so that no request is credited with their rows.
#[derive(Default)]
pub(crate) struct DirectAccess {
    /// Whether a request has its turn.
    pub is_held: bool,
    /// How many of the client's statements wait or run.
    pub pending: usize,
    /// When the last of them ended, and the last that may have bypassed the log.
    pub active_at: Option<Instant>,
    pub bypassed_at: Option<Instant>,
    /// That of any program, since the testbed last accounted for it.
    pub bypass: Bypass,
    /// Whether a statement drops or copies a database, which Locklab's own connection would prevent.
    pub needs_exclusive_database: bool,
}
