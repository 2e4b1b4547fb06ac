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
use locklab_report::Part;

/// A boolean query result, and the PostgreSQL session that returned it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
struct Answered {
    session: i64,
    yes: bool,
}

/// What happened to a lock, and who held it.
#[derive(Debug, Serialize)]
struct LockTries {
    /// A client takes the lock. It disconnects later.
    taken: Answered,
    /// The client releases the lock, if it does.
    released: Option<Answered>,
    /// Another client tries to take the lock while it is held, if one does.
    meanwhile: Option<Answered>,
    /// The next client tries to take it after the first has disconnected.
    next: Answered,
    /// A client tries to take it in the session in which it was first taken, if there is one.
    same: Option<Answered>,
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
    through: Arc<SqlClient>,
    /// A client that connects to Postgres itself.
    direct: Arc<SqlClient>,
}

/// Takes a session lock through the pooler. For comparison, takes locks that end with their client
/// or their transaction.
pub async fn show(databases: &Databases, part: &mut Part) -> Result<(), ScenarioError> {
    let server = databases.private_postgres().await?;
    let pooler = pgbouncer::start(server, POOLER_SESSIONS, PoolMode::Transaction).await?;
    let through = databases.connect(Dialect::Postgres, pooler.url()).await?;
    let direct = databases.connect(Dialect::Postgres, server.url()).await?;
    let pooled = Pooled { pooler, through, direct };
    judge_stranded(part, &strand(&pooled).await?);
    let claim = "control: without PgBouncer, the lock is released when its client disconnects";
    judge_free(part, claim, &let_go(&pooled, LockScope::Session).await?);
    let claim =
        "control: behind PgBouncer, a lock taken with pg_advisory_xact_lock is released at commit";
    judge_free(part, claim, &let_go(&pooled, LockScope::Transaction).await?);
    pooled.pooler.stop().await;
    Ok(())
}

/// Takes a lock through the pooler, releases it in another session, and disconnects.
async fn strand(pooled: &Pooled) -> Result<LockTries, ScenarioError> {
    let (key, try_it) = lock("pg_try_advisory_lock");
    let mut client = enter(&pooled.through).await?;
    let taken = ask(&mut client, &try_it).await?;
    // Two other clients begin transactions, so that the pooler has to give one of them the session
    // in which the lock was taken.
    let mut others = [enter(&pooled.through).await?, enter(&pooled.through).await?];
    let mut sessions = Vec::new();
    for other in &mut others {
        other.run(Op::Begin, "BEGIN").await?;
        sessions.push(ask(other, "SELECT true").await?.session);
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
    let released = ask(&mut client, &release).await?;
    let clients = pgbouncer::clients(&pooled.pooler).await?;
    drop(client);
    poll("PgBouncer detects the disconnect", async || {
        Ok((pgbouncer::clients(&pooled.pooler).await? < clients).then_some(()))
    })
    .await?;
    let next = ask(&mut next, &try_it).await?;
    let granted = ask(&mut same, &try_it).await?;
    if granted.yes {
        // A session lock counts how often it was taken. This client releases what it took itself.
        ask(&mut same, &release).await?;
    }
    same.run(Op::Rollback, "ROLLBACK").await?;
    let (released, same) = (Some(released), Some(granted));
    let holders = holders(pooled, key).await?;
    Ok(LockTries { taken, released, meanwhile: None, next, same, holders })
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
async fn let_go(pooled: &Pooled, ends: LockScope) -> Result<LockTries, ScenarioError> {
    let (clients, function) = match ends {
        LockScope::Session => (&pooled.direct, "pg_try_advisory_lock"),
        LockScope::Transaction => (&pooled.through, "pg_try_advisory_xact_lock"),
    };
    let (key, try_it) = lock(function);
    let mut client = enter(clients).await?;
    if ends == LockScope::Transaction {
        client.run(Op::Begin, "BEGIN").await?;
    }
    let taken = ask(&mut client, &try_it).await?;
    let mut next = enter(clients).await?;
    let meanwhile = Some(ask(&mut next, &try_it).await?);
    if ends == LockScope::Transaction {
        client.run(Op::Commit, "COMMIT").await?;
    } else {
        drop(client);
        // Postgres ends the session as soon as it notices that the client has disconnected.
        let is_free = async || Ok(holders(pooled, key).await?.is_empty().then_some(()));
        poll("the lock is released", is_free).await?;
    }
    let holders = holders(pooled, key).await?;
    let next = ask(&mut next, &try_it).await?;
    Ok(LockTries { taken, released: None, meanwhile, next, same: None, holders })
}

/// Opens a client session whose connection closes on drop.
async fn enter(client: &Arc<SqlClient>) -> Result<Session, BackendError> {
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
async fn ask(client: &mut Session, question: &str) -> Result<Answered, BackendError> {
    let sql = format!("{question}, CAST(pg_backend_pid() AS BIGINT)");
    let rows: Vec<(bool, i64)> = client.rows(Op::LockRow, &sql, &[]).await?;
    let (yes, session) = rows.into_iter().next().unwrap_or_default();
    Ok(Answered { session, yes })
}

/// The sessions that hold the lock of a key, according to Postgres.
async fn holders(pooled: &Pooled, key: u32) -> Result<Vec<(i64, String)>, BackendError> {
    let sql = "SELECT CAST(pid AS BIGINT), COALESCE(state, 'unknown') \
               FROM pg_locks JOIN pg_stat_activity USING (pid) \
               WHERE locktype = 'advisory' AND classid = 0 AND CAST(objid AS BIGINT) = ? \
               AND granted";
    pooled.direct.session_soon().await?.rows(Op::Read, sql, &[key.into()]).await
}

fn judge_stranded(part: &mut Part, tries: &LockTries) {
    let LockTries { taken, released, holders, next, same, .. } = tries;
    let took = taken.session;
    let is_by =
        |answered: &Answered, yes, same| answered.yes == yes && (answered.session == took) == same;
    part.check(
        "PgBouncer sends the unlock to a different server session, so the lock is not released",
        format!(
            "the lock was acquired in session {took}. Then pg_advisory_unlock {}",
            told(released.as_ref())
        ),
        taken.yes && released.as_ref().is_some_and(|released| is_by(released, false, false)),
    );
    part.check(
        "after the holder disconnects, the next client cannot acquire the lock",
        format!("pg_try_advisory_lock {}", told(Some(next))),
        is_by(next, false, false),
    );
    part.check(
        "if PgBouncer gives another client the holder's server session, that client acquires the \
         lock immediately",
        format!("pg_try_advisory_lock {}", told(same.as_ref())),
        same.as_ref().is_some_and(|same| is_by(same, true, true)),
    );
    part.check(
        "the lock is still held after all clients have finished",
        format!("the lock is held by {}", named(holders)),
        matches!(holders.as_slice(), [(holder, _)] if *holder == took),
    );
    part.evidence.push(json!(tries));
}

fn judge_free(part: &mut Part, claim: &str, tries: &LockTries) {
    let LockTries { taken, meanwhile, holders, next, .. } = tries;
    let seen = format!(
        "the lock was acquired in session {}. While it was held, another client's attempt {}. \
         Afterwards, the lock was held by {}. The next attempt {}",
        taken.session,
        told(meanwhile.as_ref()),
        named(holders),
        told(Some(next))
    );
    let was_held = taken.yes && meanwhile.is_some_and(|meanwhile| !meanwhile.yes);
    part.check(claim, seen, was_held && holders.is_empty() && next.yes);
    part.evidence.push(json!(tries));
}

fn told(answered: Option<&Answered>) -> String {
    answered.map_or("did not run".to_owned(), |Answered { session, yes }| {
        format!("returned {yes} in session {session}")
    })
}

fn named(holders: &[(i64, String)]) -> String {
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

    fn tries() -> LockTries {
        let answered = |session, yes| Answered { session, yes };
        LockTries {
            taken: answered(1, true),
            released: Some(answered(2, false)),
            meanwhile: Some(answered(2, false)),
            holders: vec![(1, "idle".to_owned())],
            next: answered(2, false),
            same: Some(answered(1, true)),
        }
    }

    fn met(judge: impl Fn(&mut Part, &LockTries), tries: &LockTries) -> Vec<bool> {
        let mut part = Part::new("a lock");
        judge(&mut part, tries);
        part.checks.iter().map(|check| check.met == CheckResult::Yes).collect()
    }

    #[test]
    fn a_lock_is_stranded_or_it_is_not() {
        let met = |tries: LockTries| met(judge_stranded, &tries);
        let yes = |session| Answered { session, yes: true };
        assert_eq!(met(tries()), [true, true, true, true]);
        assert_eq!(met(LockTries { released: Some(yes(2)), ..tries() }), [false, true, true, true]);
        assert_eq!(met(LockTries { released: None, ..tries() }), [false, true, true, true]);
        assert_eq!(met(LockTries { next: yes(2), ..tries() }), [true, false, true, true]);
        assert_eq!(met(LockTries { same: Some(yes(2)), ..tries() }), [true, true, false, true]);
        assert_eq!(met(LockTries { holders: Vec::new(), ..tries() }), [true, true, true, false]);
    }

    #[test]
    fn a_control_has_to_be_held_and_then_free() {
        let met =
            |tries: LockTries| met(|part, tries| judge_free(part, "it is free", tries), &tries);
        let next = Answered { session: 2, yes: true };
        let free = || LockTries { holders: Vec::new(), next, ..tries() };
        assert_eq!(met(free()), [true]);
        assert_eq!(met(tries()), [false], "stranded");
        assert_eq!(met(LockTries { meanwhile: Some(next), ..free() }), [false], "never exclusive");
        assert_eq!(met(LockTries { meanwhile: None, ..free() }), [false]);
    }
}
