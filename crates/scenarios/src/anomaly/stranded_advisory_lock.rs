//! The anomaly `stranded-advisory-lock`. In transaction pooling mode, a pooler runs each
//! transaction in any of its server sessions, and keeps them when clients disconnect. The unlock of
//! a session lock can thus reach another session and do nothing, so the lock leaks (authentik
//! 23876, DistributedLock 168, pgbouncer 102).

use std::sync::Arc;

use serde::Serialize;
use serde_json::json;

use super::databases::Databases;
use crate::{AGAIN, ScenarioError, poll};
use locklab_embedded::{
    Embedded,
    pgbouncer::{self, PoolMode},
};
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{Dialect, Session, SqlClient},
    },
    error::BackendError,
};
use locklab_report::{Claim, Part};

/// A boolean query result, and the PostgreSQL session that returned it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
struct LockReply {
    session: i64,
    yes: bool,
}

/// What happened to a lock, and who held it.
#[derive(Debug, Serialize)]
struct LockAttempts {
    /// A client takes the lock. It disconnects later.
    taken: LockReply,
    /// The client releases the lock, if it does.
    released: Option<LockReply>,
    /// Another client tries to take the lock while it is held, if one does.
    meanwhile: Option<LockReply>,
    /// The next client tries to take it after the first has disconnected.
    next: LockReply,
    /// A client tries to take it in the session in which it was first taken, if there is one.
    same: Option<LockReply>,
    /// The sessions that hold the lock at the end according to `pg_locks`, with their states.
    holders: Vec<(i64, String)>,
}

/// The pooler's number of server connections.
const POOLER_SESSIONS: u32 = 2;

/// An embedded PostgreSQL behind PgBouncer.
struct Pooled {
    /// The pooler, which gives each transaction any of its sessions.
    pooler: Embedded,
    /// A client that connects through the pooler.
    pooler_client: Arc<SqlClient>,
    /// A client that connects to Postgres itself.
    direct: Arc<SqlClient>,
}

/// Takes a session lock through the pooler. For comparison, takes locks that end with their client
/// or their transaction.
pub async fn reproduce(databases: &Databases, part: &mut Part) -> Result<(), ScenarioError> {
    let server = databases.private_postgres().await?;
    let pooler = pgbouncer::start(server, POOLER_SESSIONS, PoolMode::Transaction).await?;
    let pooler_client = databases.connect(Dialect::Postgres, pooler.url()).await?;
    let direct = databases.connect(Dialect::Postgres, server.url()).await?;
    let pooled = Pooled { pooler, pooler_client, direct };
    judge_stranded(part, &leak_lock(&pooled).await?);
    let claim = Claim::control(
        "control-direct",
        "without PgBouncer, the lock is released when its client disconnects",
    );
    judge_free(part, claim, &acquire_and_release(&pooled, LockScope::Session).await?);
    let claim = Claim::control(
        "control-transaction-lock",
        "behind PgBouncer, a lock taken with pg_advisory_xact_lock is released at commit",
    );
    judge_free(part, claim, &acquire_and_release(&pooled, LockScope::Transaction).await?);
    pooled.pooler.stop().await;
    Ok(())
}

/// Takes a lock through the pooler, releases it in another session, and disconnects.
async fn leak_lock(pooled: &Pooled) -> Result<LockAttempts, ScenarioError> {
    let (key, try_lock) = lock("pg_try_advisory_lock");
    let mut client = open_session(&pooled.pooler_client).await?;
    let taken = query_bool(&mut client, &try_lock).await?;
    // Two other clients begin transactions, so that the pooler has to give one of them the session
    // in which the lock was taken.
    let mut others =
        [open_session(&pooled.pooler_client).await?, open_session(&pooled.pooler_client).await?];
    let mut sessions = Vec::new();
    for other in &mut others {
        other.run(Op::Begin, "BEGIN").await?;
        sessions.push(query_bool(other, "SELECT true").await?.session);
    }
    let [one, other] = others;
    let (mut same, mut next) =
        if sessions[0] == taken.session { (one, other) } else { (other, one) };
    if !sessions.contains(&taken.session) {
        let text = format!(
            "PgBouncer assigned sessions {sessions:?} instead of session {}; {AGAIN}",
            taken.session
        );
        return Err(ScenarioError::NotMeasured(text));
    }
    next.run(Op::Rollback, "ROLLBACK").await?;
    let release = format!("SELECT pg_advisory_unlock({key})");
    let released = query_bool(&mut client, &release).await?;
    let clients = pgbouncer::clients(&pooled.pooler).await?;
    drop(client);
    poll("PgBouncer detects the disconnect", async || {
        Ok((pgbouncer::clients(&pooled.pooler).await? < clients).then_some(()))
    })
    .await?;
    let next = query_bool(&mut next, &try_lock).await?;
    let granted = query_bool(&mut same, &try_lock).await?;
    if granted.yes {
        // A session lock counts how often it was taken. This client releases what it took itself.
        query_bool(&mut same, &release).await?;
    }
    same.run(Op::Rollback, "ROLLBACK").await?;
    let released = Some(released);
    let same = Some(granted);
    let holders = holders(pooled, key).await?;
    Ok(LockAttempts { taken, released, meanwhile: None, next, same, holders })
}

/// The lock's scope in the controls.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LockScope {
    /// The lock ends with the session of a client that is connected to Postgres itself.
    Session,
    /// The lock ends with its transaction, through the pooler.
    Transaction,
}

/// Takes a lock, which another client then cannot take, and ends its session or transaction.
async fn acquire_and_release(
    pooled: &Pooled,
    scope: LockScope,
) -> Result<LockAttempts, ScenarioError> {
    let (clients, function) = match scope {
        LockScope::Session => (&pooled.direct, "pg_try_advisory_lock"),
        LockScope::Transaction => (&pooled.pooler_client, "pg_try_advisory_xact_lock"),
    };
    let (key, try_lock) = lock(function);
    let mut client = open_session(clients).await?;
    if scope == LockScope::Transaction {
        client.run(Op::Begin, "BEGIN").await?;
    }
    let taken = query_bool(&mut client, &try_lock).await?;
    let mut next = open_session(clients).await?;
    let meanwhile = Some(query_bool(&mut next, &try_lock).await?);
    if scope == LockScope::Transaction {
        client.run(Op::Commit, "COMMIT").await?;
    } else {
        drop(client);
        // Postgres ends the session as soon as it notices that the client has disconnected.
        let is_free = async || Ok(holders(pooled, key).await?.is_empty().then_some(()));
        poll("the lock is released", is_free).await?;
    }
    let holders = holders(pooled, key).await?;
    let next = query_bool(&mut next, &try_lock).await?;
    Ok(LockAttempts { taken, released: None, meanwhile, next, same: None, holders })
}

/// Opens a client session whose connection closes on drop.
async fn open_session(client: &Arc<SqlClient>) -> Result<Session, BackendError> {
    let mut session = client.session_soon().await?;
    session.holds(true);
    Ok(session)
}

/// A random key, and the statement that tries to take its lock.
fn lock(function: &str) -> (u32, String) {
    let key = rand::random::<u32>();
    (key, format!("SELECT {function}({key})"))
}

/// Runs a boolean query, and also returns the session that ran it.
async fn query_bool(client: &mut Session, query: &str) -> Result<LockReply, BackendError> {
    let sql = format!("{query}, CAST(pg_backend_pid() AS BIGINT)");
    let rows: Vec<(bool, i64)> = client.rows(Op::LockRow, &sql, &[]).await?;
    let (yes, session) = rows.into_iter().next().unwrap_or_default();
    Ok(LockReply { session, yes })
}

/// The sessions that hold the lock of a key, according to Postgres.
async fn holders(pooled: &Pooled, key: u32) -> Result<Vec<(i64, String)>, BackendError> {
    let sql = "SELECT CAST(pid AS BIGINT), COALESCE(state, 'unknown') \
               FROM pg_locks JOIN pg_stat_activity USING (pid) \
               WHERE locktype = 'advisory' AND classid = 0 AND CAST(objid AS BIGINT) = ? \
               AND granted";
    pooled.direct.session_soon().await?.rows(Op::Read, sql, &[key.into()]).await
}

fn judge_stranded(part: &mut Part, attempts: &LockAttempts) {
    let LockAttempts { taken, released, holders, next, same, .. } = attempts;
    let owner = taken.session;
    let is_by = |reply: &LockReply, yes, same| reply.yes == yes && (reply.session == owner) == same;
    part.check(
        Claim::new(
            "unlock-misrouted",
            "PgBouncer sends the unlock to a different server session, so the lock is not released",
        ),
        format!(
            "the lock was acquired in session {owner}. Then pg_advisory_unlock {}",
            format_reply(released.as_ref())
        ),
        taken.yes && released.as_ref().is_some_and(|released| is_by(released, false, false)),
    );
    part.check(
        Claim::new(
            "next-client-blocked",
            "after the holder disconnects, the next client cannot acquire the lock",
        ),
        format!("pg_try_advisory_lock {}", format_reply(Some(next))),
        is_by(next, false, false),
    );
    part.check(
        Claim::new(
            "lock-inherited",
            "if PgBouncer gives another client the holder's server session, that client acquires \
             the lock immediately",
        ),
        format!("pg_try_advisory_lock {}", format_reply(same.as_ref())),
        same.as_ref().is_some_and(|same| is_by(same, true, true)),
    );
    part.check(
        Claim::new("lock-stranded", "the lock is still held after all clients have finished"),
        format!("the lock is held by {}", format_holders(holders)),
        matches!(holders.as_slice(), [(holder, _)] if *holder == owner),
    );
    part.evidence.push(json!(attempts));
}

fn judge_free(part: &mut Part, claim: Claim, attempts: &LockAttempts) {
    let LockAttempts { taken, meanwhile, holders, next, .. } = attempts;
    let observed = format!(
        "the lock was acquired in session {}. While it was held, another client's attempt {}. \
         Afterwards, the lock was held by {}. The next attempt {}",
        taken.session,
        format_reply(meanwhile.as_ref()),
        format_holders(holders),
        format_reply(Some(next))
    );
    let was_held = taken.yes && meanwhile.is_some_and(|meanwhile| !meanwhile.yes);
    part.check(claim, observed, was_held && holders.is_empty() && next.yes);
    part.evidence.push(json!(attempts));
}

fn format_reply(reply: Option<&LockReply>) -> String {
    reply.map_or("did not run".to_owned(), |LockReply { session, yes }| {
        format!("returned {yes} in session {session}")
    })
}

fn format_holders(holders: &[(i64, String)]) -> String {
    if holders.is_empty() {
        return "no session".to_owned();
    }
    let holders = holders.iter().map(|(session, state)| format!("session {session} ({state})"));
    holders.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_report::CheckResult;

    fn attempts() -> LockAttempts {
        let reply = |session, yes| LockReply { session, yes };
        LockAttempts {
            taken: reply(1, true),
            released: Some(reply(2, false)),
            meanwhile: Some(reply(2, false)),
            holders: vec![(1, "idle".to_owned())],
            next: reply(2, false),
            same: Some(reply(1, true)),
        }
    }

    fn result(judge: impl Fn(&mut Part, &LockAttempts), attempts: &LockAttempts) -> Vec<bool> {
        let mut part = Part::new("test", "a lock");
        judge(&mut part, attempts);
        part.checks.iter().map(|check| check.result == CheckResult::Passed).collect()
    }

    #[test]
    fn stranded_lock_checks() {
        let result = |attempts: LockAttempts| result(judge_stranded, &attempts);
        let yes = |session| LockReply { session, yes: true };
        assert_eq!(result(attempts()), [true, true, true, true]);
        assert_eq!(
            result(LockAttempts { released: Some(yes(2)), ..attempts() }),
            [false, true, true, true]
        );
        assert_eq!(
            result(LockAttempts { released: None, ..attempts() }),
            [false, true, true, true]
        );
        assert_eq!(result(LockAttempts { next: yes(2), ..attempts() }), [true, false, true, true]);
        assert_eq!(
            result(LockAttempts { same: Some(yes(2)), ..attempts() }),
            [true, true, false, true]
        );
        assert_eq!(
            result(LockAttempts { holders: Vec::new(), ..attempts() }),
            [true, true, true, false]
        );
    }

    #[test]
    fn control_lock_must_be_held_then_released() {
        let result = |attempts: LockAttempts| {
            result(
                |part, attempts| judge_free(part, Claim::new("free", "it is free"), attempts),
                &attempts,
            )
        };
        let next = LockReply { session: 2, yes: true };
        let free = || LockAttempts { holders: Vec::new(), next, ..attempts() };
        assert_eq!(result(free()), [true]);
        assert_eq!(result(attempts()), [false], "stranded");
        assert_eq!(
            result(LockAttempts { meanwhile: Some(next), ..free() }),
            [false],
            "never exclusive"
        );
        assert_eq!(result(LockAttempts { meanwhile: None, ..free() }), [false]);
    }
}
