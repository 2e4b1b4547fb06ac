//! The Redis health probe and ACL check, run at startup, periodically and after a denial. They
//! check the server's role and version, that it accepts writes, and that the required commands are
//! allowed.

use std::{collections::HashMap, sync::LazyLock};

use redis::{ErrorKind, InfoDict, RedisError, Script, ServerErrorKind, Value};

use super::{
    cluster::Role,
    connector::{Connector, RedisConnection},
    errors::{self, ServerErrorClass},
    handshake::ConnectError,
    timed_connection::TimedConnection,
};
use crate::clients::{metrics::Replication, status::ServerStatus};

/// The oldest supported major version. In older ones, a script may not write after it calls TIME.
const VERSION_MIN: u32 = 5;

/// The memory usage above which a Redis with an eviction policy counts as unhealthy.
const EVICTION_THRESHOLD: f64 = 0.9;
const EVICTION_RISK: &str = "memory is almost full, and eviction could delete a held lock. Set \
    maxmemory-policy noeviction, or raise maxmemory";

/// The role of a KeyDB replica that also accepts writes.
const ACTIVE_REPLICA_ROLE: &str = "active-replica";
const WRITABLE_REPLICA: &str = "this replica accepts writes (active-replica), so it could grant a lock \
    that its primary has already granted. Set `active-replica no`, and connect to the primary";

/// The INFO fields of an Active-Active database, which accepts writes in several regions.
const CRDT_FIELDS: [&str; 2] = ["crdt_config_version", "crdt_replid"];
const ACTIVE_ACTIVE: &str = "this is an Active-Active database, so two regions could grant the \
                             same lock at once. Use a single-region database";

/// A no-op write, rejected whenever a real write would be. KEYS: a key that is never set and,
/// outside a cluster, a second one in another slot.
static WRITE_PROBE: LazyLock<Script> =
    LazyLock::new(|| Script::new("return redis.call('SET', KEYS[1], '', 'XX')"));

pub(super) struct ProbeResult {
    pub(super) status: ServerStatus,
    /// Whether to keep using this server. Even if it is unhealthy, reads may work, and no other
    /// server has its data.
    pub(super) keep_connection: bool,
    /// The eviction policy. `None` if the server rejects writes when full, or does not report it.
    pub(super) policy: Option<String>,
    /// How many keys the server has evicted since it started. `None` if that is not reported.
    pub(super) evicted: Option<u64>,
    /// How full the server's memory is, from 0 to 1. `None` if there is no known limit.
    pub(super) fullness: Option<f64>,
    /// The replication state. `None` if it is not reported, or this is not the primary.
    pub(super) replication: Option<Replication>,
}

/// Checks the server's role, that it would accept a write to an unused key, and that it has enough
/// replicas.
pub(super) async fn probe(
    link: &RedisConnection,
    role: &Role,
    probe_key: &str,
    replicas: u32,
) -> ProbeResult {
    let mut info_conn = link.connection.clone();
    let mut write = link.connection.clone();
    let mut write_probe = WRITE_PROBE.key(probe_key);
    if let Role::Standalone = role {
        write_probe.key(format!("{probe_key}/"));
    }
    let (info, write_probe) =
        tokio::join!(server_info(&mut info_conn), write_probe.invoke_async::<Value>(&mut write));
    let policy = info.get::<String>("maxmemory_policy").filter(|policy| policy != "noeviction");
    let evicted = info.get("evicted_keys");
    let fullness = fullness(&info);
    let unusable_reason = unusable_reason(&info, role);
    let replication = replication(&info).filter(|_| unusable_reason.is_none());
    let (status, keep_connection) = match (unusable_reason, write_probe) {
        (Some(reason), _) => (ServerStatus::Unfit(reason.into()), false),
        (None, Ok(_)) if fullness.is_some_and(|it| it > EVICTION_THRESHOLD) && policy.is_some() => {
            (ServerStatus::Unfit(EVICTION_RISK.into()), true)
        }
        (None, Ok(_)) => match replica_shortfall(replication.as_ref(), replicas) {
            Some(reason) => (ServerStatus::Unfit(reason.into()), true),
            None => (ServerStatus::Fit, true),
        },
        (None, Err(error)) => refusal(&error, role),
    };
    ProbeResult { status, keep_connection, policy, evicted, fullness, replication }
}

/// Parses a primary's replication state. Only fully synced replicas count.
fn replication(info: &InfoDict) -> Option<Replication> {
    let all = info.get::<u32>("connected_slaves")?;
    let written = info.get::<u64>("master_repl_offset").unwrap_or_default();
    let replicas = (0..all).filter_map(|number| info.get::<String>(&format!("slave{number}")));
    let online: Vec<String> = replicas.filter(|line| line.contains("state=online")).collect();
    let confirmed = online.iter().filter_map(|line| {
        line.split(',').find_map(|field| field.strip_prefix("offset=")?.parse::<u64>().ok())
    });
    Some(Replication {
        id: info.get("master_replid").unwrap_or_default(),
        before: info.get("master_replid2").unwrap_or_default(),
        replicas: online.len() as u32,
        behind: confirmed.min().map_or(0, |least| written.saturating_sub(least)),
    })
}

/// Why this many replicas cannot acknowledge a write. `None` if they can, or if the server does not
/// report its replicas.
fn replica_shortfall(known: Option<&Replication>, required: u32) -> Option<String> {
    let online = known?.replicas;
    (online < required).then(|| {
        format!(
            "too few replicas: {online} online, but {required} must acknowledge each write. Start \
             more replicas, or require fewer acknowledgements"
        )
    })
}

fn fullness(info: &InfoDict) -> Option<f64> {
    let limit = info.get::<u64>("maxmemory").filter(|limit| *limit > 0)?;
    Some(info.get::<u64>("used_memory")? as f64 / limit as f64)
}

/// Queries the server's state. A user who may not send INFO still gets the most important facts
/// from HELLO, since version 6. Anything unreported is assumed to be fine, until a write is
/// rejected.
async fn server_info(link: &mut TimedConnection) -> InfoDict {
    match redis::cmd("INFO").query_async(link).await {
        Ok(info) => info,
        Err(error) if !errors::is_server_reply(&error) => InfoDict::new(""),
        Err(_) => {
            let hello = redis::cmd("HELLO").query_async::<HashMap<String, Value>>(link).await;
            let hello = hello.unwrap_or_default().into_iter();
            let text = hello.filter_map(|(field, value)| {
                let value: String = redis::from_redis_value(value).ok()?;
                let field = if field == "mode" { "redis_mode" } else { &field };
                Some(format!("{field}:{value}\n"))
            });
            InfoDict::new(&text.collect::<String>())
        }
    }
}

/// Why this kind of server is unsupported, and the fix. `None` if it is supported.
fn unusable_reason(info: &InfoDict, role: &Role) -> Option<String> {
    let info_field = |field| info.get::<String>(field).unwrap_or_default();
    // Valkey calls the field server_mode, since its version 8.
    let mode = [info_field("redis_mode"), info_field("server_mode")].concat();
    if mode == "sentinel" {
        return Some(
            "this is a Sentinel, which stores no data. Connect to the primary, or use \
            redis+sentinel://"
                .to_owned(),
        );
    }
    let is_standalone = matches!(role, Role::Standalone);
    if is_standalone && (mode == "cluster" || info_field("cluster_enabled") == "1") {
        return Some(errors::CLUSTER.to_owned());
    }
    let version = [info_field("redis_version"), info_field("version")].concat();
    let major = version.split('.').next().and_then(|major| major.parse::<u32>().ok());
    if major.is_some_and(|major| major < VERSION_MIN) {
        return Some(format!(
            "Redis {version} is not supported. Use Redis {VERSION_MIN}.0 or later"
        ));
    }
    if info_field("role") == ACTIVE_REPLICA_ROLE {
        return Some(WRITABLE_REPLICA.to_owned());
    }
    if CRDT_FIELDS.iter().any(|field| !info_field(field).is_empty()) {
        return Some(ACTIVE_ACTIVE.to_owned());
    }
    if ["slave", "replica"].contains(&&*info_field("role")) {
        let primary = match (info_field("master_host"), info_field("master_port")) {
            (host, port) if !host.is_empty() => format!("its primary, {host}:{port}"),
            _ => "its primary".to_owned(),
        };
        return Some(match is_standalone {
            true => format!("this is a read-only replica. Connect to {primary}"),
            false => format!("this node is now a replica, and its slots are served by {primary}"),
        });
    }
    None
}

/// Classifies a rejected write, and whether this is still the right server for commands.
fn refusal(error: &RedisError, role: &Role) -> (ServerStatus, bool) {
    match (role, error.kind()) {
        // The key's slot is migrating, or just has. The node accepts writes to other slots.
        (Role::ClusterEntry(_) | Role::Primary { .. }, ErrorKind::Server(ServerErrorKind::Ask))
        | (Role::Primary { .. }, ErrorKind::Server(ServerErrorKind::Moved)) => {
            return (ServerStatus::Fit, true);
        }
        _ => {}
    }
    match errors::of_error(error) {
        Some((ServerErrorClass::WrongServer, reason)) => {
            (ServerStatus::Unfit(reason.into()), false)
        }
        Some((ServerErrorClass::Transient, reason)) => {
            (ServerStatus::Unfit(format!("writes are rejected with {reason}").into()), true)
        }
        Some((ServerErrorClass::AccessDenied, reason)) => {
            (ServerStatus::Refusing(reason.into()), false)
        }
        // The error is about this command only, so the server will answer others.
        None if errors::is_server_reply(error) => (ServerStatus::Fit, true),
        None => (ServerStatus::Away(error.to_string().into()), false),
    }
}

/// A command that the client will send, and its minimum number of arguments.
pub type RequiredCommand = (&'static str, usize);

/// Checks the permissions for these commands, in a transaction that Redis discards because its last
/// command lacks an argument. It needs a dedicated connection, or other commands would join it.
///
/// Returns the missing permission and its fix. `None` if all commands are allowed.
///
/// # Errors
/// The server did not reply, or rejected the connection.
pub(super) async fn check_acl(
    connector: &Connector,
    commands: &[RequiredCommand],
    key: &str,
) -> Result<Option<String>, ConnectError> {
    if commands.is_empty() {
        return Ok(None);
    }
    let mut link = connector.link().await?;
    // If the server rejects MULTI, it would execute all that follows.
    let mut begin = redis::pipe();
    begin.cmd("WATCH").arg(key).cmd("MULTI");
    if let Err(error) = begin.query_async::<Value>(&mut link.connection).await {
        return denied(error);
    }
    let mut pipe = redis::pipe();
    for (name, arguments) in commands {
        let mut words = name.split(' ');
        pipe.cmd(words.next().unwrap_or_default()).arg(words.collect::<Vec<_>>());
        pipe.arg(vec![key; *arguments]);
    }
    pipe.cmd("GET").cmd("EXEC");
    pipe.query_async::<Value>(&mut link.connection).await.map_or_else(denied, |_| Ok(None))
}

fn denied(error: RedisError) -> Result<Option<String>, ConnectError> {
    if !errors::is_server_reply(&error) {
        return Err(error.into());
    }
    let class =
        errors::of_error(&error).filter(|(what, _)| *what == ServerErrorClass::AccessDenied);
    // A cluster that lacks ASKING, such as a serverless one, never redirects. It is the last
    // command, so nothing else is missing.
    let is_missed =
        |reason: &String| !errors::normalize_message(reason).contains("unknown command 'asking'");
    Ok(class.map(|(_, reason)| reason).filter(is_missed))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn active_active_server_is_unusable() {
        let reason_for = |line: &str| unusable_reason(&InfoDict::new(line), &Role::Standalone);
        assert_eq!(reason_for("role:master\nredis_version:7.4.0"), None);
        let regional = reason_for("role:master\ncrdt_config_version:1").unwrap();
        assert!(regional.contains("single-region database"), "{regional}");
    }
}
