//! What a report says about each Redis lock.

use std::{collections::BTreeSet, iter, time::Duration};

use serde::Serialize;

use super::{FindingContent, origin};
use crate::{
    app::{diagnosis::source_files::SourceLine, model::verdict::LockFault},
    engine::flags::seconds,
};

#[derive(Debug, Serialize)]
pub(in crate::app::report) struct LockContent {
    pub key: String,
    pub ttl_ms: Option<u64>,
    /// The line that acquires it.
    pub source: Vec<SourceLine>,
    pub faults: Vec<LockFault>,
    pub not_checked: Vec<LockFault>,
    pub checks: Vec<CheckContent>,
    #[serde(skip)]
    pub is_confirmed: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, strum::Display)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "lowercase")]
pub(in crate::app::report) enum Status {
    #[strum(to_string = "FAULT")]
    Fault,
    #[strum(to_string = "not checked")]
    NotChecked,
    Unclear,
    Ok,
    #[strum(to_string = "n/a")]
    NotApplicable,
}

#[derive(Debug, Serialize)]
pub(in crate::app::report) struct CheckContent {
    pub id: LockFault,
    pub status: Status,
    /// The named operations with this status.
    pub operations: BTreeSet<String>,
    pub text: String,
    pub source: Vec<SourceLine>,
    pub fix: Option<String>,
    /// Further operations with this status, if their line or text differs.
    pub others: Vec<CheckContent>,
    /// Whether a fault is a finding too.
    #[serde(skip)]
    pub is_finding: bool,
    /// Its steps.
    #[serde(skip)]
    pub finding: Option<FindingContent>,
}

impl LockContent {
    /// For example, "TTL 3 s, acquired at shop.py:12".
    pub(in crate::app::report) fn description(&self) -> String {
        let ttl = match self.ttl_ms {
            Some(ttl) => format!("TTL {}", seconds(Duration::from_millis(ttl))),
            None if self.is_confirmed => "no TTL".to_owned(),
            None => "which may be a lock".to_owned(),
        };
        let origin = origin(&self.source).map(|it| format!(", acquired at {it}"));
        ttl + &origin.unwrap_or_default()
    }
}

impl CheckContent {
    /// This one, and the others.
    pub(in crate::app::report) fn occurrences(&self) -> impl Iterator<Item = &Self> {
        iter::once(self).chain(&self.others)
    }

    /// The source line of the blamed step, or else its statement.
    pub(in crate::app::report) fn place(&self) -> Option<String> {
        let line = self.finding.as_ref()?.culprit()?;
        Some(line.origin().unwrap_or_else(|| line.outline(70).to_owned()))
    }
}
