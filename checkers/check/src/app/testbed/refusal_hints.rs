//! What the user is told about the connections that isolation has refused.

use std::{collections::BTreeSet, net::SocketAddr};

use crate::{
    app::{project::settings::Project, testbed::app_ports},
    engine::isolation,
};

const REDIS_PORT: u16 = 6379;
const SQL_PORTS: [u16; 2] = [3306, 5432];

/// Whether a command is known to use the test database. If not, the host that it has looked up may
/// be the user's real database, so no hint may turn isolation off.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Login {
    Seen,
    Unknown,
}

/// The connections that were refused to any command, and what to do about them.
pub(crate) fn refusals(project: &Project) -> Option<String> {
    let refused = of_commands(isolation::refused())?;
    let has_any = |ports: &[u16]| refused.iter().any(|it| ports.contains(&it.port()));
    let advice = if has_any(&[REDIS_PORT]) {
        format!(", or pass --redis-port {REDIS_PORT}, so that Locklab's Redis answers there")
    } else if has_any(&SQL_PORTS) && project.db.is_sql() {
        ": DATABASE_URL, or DB_HOST and DB_PORT".to_owned()
    } else {
        ", such as DATABASE_URL. If the server is a local Redis, pass --redis-port".to_owned()
    };
    let mut replaced = vec![REDIS_PORT];
    replaced.extend(SQL_PORTS.iter().filter(|_| project.db.is_sql()));
    let allow = isolation::allow_hint(&refused, &replaced, "neither your database nor your Redis");
    Some(format!(
        "a connection to {}. Point it at Locklab's variables{advice}{}",
        isolation::address_list(&refused),
        allow.map(|hint| format!(". {hint}")).unwrap_or_default()
    ))
}

/// Why the check cannot pass, if a command was kept from a service of this machine.
pub(crate) fn blocked_services() -> Option<String> {
    of_commands(isolation::blocked_services()).as_ref().map(isolation::blocked_reason)
}

/// Without the ports of the applications, which Locklab itself polls. `None` if no other is left.
fn of_commands(mut addresses: BTreeSet<SocketAddr>) -> Option<BTreeSet<SocketAddr>> {
    addresses.retain(|address| !app_ports::is_reserved(address.port()));
    (!addresses.is_empty()).then_some(addresses)
}

pub(super) fn lookup(login: Login) -> String {
    let hint = "Your commands are isolated, so they cannot look up host names. Point them at \
        DATABASE_URL, REDIS_URL and STUB_URL, and download what they need before the check";
    match login {
        Login::Seen => format!("{hint}. Otherwise, {}", isolation::OPT_OUT),
        Login::Unknown => hint.to_owned(),
    }
}
