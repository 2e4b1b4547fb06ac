//! What the user is told about the connections that isolation has refused to a worker.

use std::{collections::BTreeSet, net::SocketAddr};

use crate::engine::{
    inconclusive::{Fallible, inconclusive},
    isolation,
};

const REDIS_PORT: u16 = 6379;

/// Fails if a worker was kept from a service of this machine, even if it ignored the error.
pub(super) fn require_no_blocked_service() -> Fallible<()> {
    let blocked = isolation::blocked_services();
    if blocked.is_empty() {
        return Ok(());
    }
    inconclusive(format!("{}. {}", isolation::blocked_reason(&blocked), advice(&blocked)))
}

/// What may explain why a worker has failed.
pub(super) fn refusals() -> Option<String> {
    let refused = isolation::refused();
    if !refused.is_empty() {
        let addresses = isolation::address_list(&refused);
        return Some(format!(
            "Isolation refused a connection to {addresses}. {}.",
            advice(&refused)
        ));
    }
    let lookup = "Your program is isolated, so it cannot look up host names. Point it at REDIS_URL, \
        and download what it needs before the check.";
    isolation::has_refused_datagram().then(|| lookup.to_owned())
}

fn advice(refused: &BTreeSet<SocketAddr>) -> String {
    let allow = isolation::allow_hint(refused, &[REDIS_PORT], "not your lock's Redis");
    format!(
        "Make your program reach Redis only through REDIS_URL{}",
        allow.map(|hint| format!(". {hint}")).unwrap_or_default()
    )
}
