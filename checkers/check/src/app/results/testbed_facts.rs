//! What a report says about the servers and the application's processes.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct TestbedFacts {
    /// Of the database, and of Redis if it is installed.
    pub versions: Vec<String>,
    pub restart_reason: Option<String>,
    pub copy_reason: Option<String>,
    pub is_seed_reused: bool,
    /// How many statements the idle application repeats.
    pub background_statements: usize,
    /// The tables of those statements.
    #[serde(default)]
    pub background_tables: BTreeSet<String>,
    /// The tables that the idle workers write.
    pub heartbeats: BTreeSet<String>,
    pub is_isolated: bool,
    /// If the time was up, what would make the search faster.
    pub bottleneck: Option<String>,
    /// The connections that isolation has refused, and how to allow them.
    pub refusals: Option<String>,
    /// Why the check cannot pass, if a service listens at one of those addresses.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked_services: Option<String>,
}
