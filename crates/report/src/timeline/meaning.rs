//! What the shades and letters of a timeline stand for.

use std::fmt::{self, Display};

use serde::Serialize;

/// The texts of a shade or a letter. The JSON has only the label.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(transparent)]
pub struct Meaning {
    /// For the chart and its legend.
    pub label: &'static str,
    #[serde(skip)]
    pub(super) log_entry: LogEntry,
}

/// How the event log describes a span or a mark.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LogEntry {
    Label,
    Event(&'static str),
    Mistake(&'static str),
}

impl Meaning {
    /// The start of a wait for the lock.
    pub const WAITING: Self = Self::event("waiting", "{who} starts waiting for the lock{on}");
    /// The expiry of a lock.
    pub const EXPIRY: Self = Self::event("TTL expires", "{who}'s lock{on} expires");
    /// SIGKILL.
    pub const KILLED: Self = Self::event("killed", "{who} is killed");
    /// SIGSTOP.
    pub const PAUSED: Self = Self::event("paused", "{who} is paused");
    /// SIGCONT.
    pub const RESUMES: Self = Self::event("resumes", "{who} resumes");
    /// The start of a network partition.
    pub const PARTITIONED: Self = Self::event("partitioned", "{who} is partitioned");

    /// A meaning whose label the event log quotes.
    #[must_use]
    pub const fn label(label: &'static str) -> Self {
        Self { label, log_entry: LogEntry::Label }
    }

    /// A meaning with a sentence for the event log. `{who}` in it is the lane. For an item of a
    /// cart, `{on}` and `{of}` become " on item A" and " of item A".
    #[must_use]
    pub const fn event(label: &'static str, sentence: &'static str) -> Self {
        Self { label, log_entry: LogEntry::Event(sentence) }
    }

    /// The meaning of a mark at the start of a purchase that misuses its lock. The event log has
    /// `predicate` in place of "acquires the lock".
    #[must_use]
    pub const fn mistake(label: &'static str, predicate: &'static str) -> Self {
        Self { label, log_entry: LogEntry::Mistake(predicate) }
    }
}

impl Display for Meaning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.label)
    }
}
