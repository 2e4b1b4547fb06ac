//! Acquires a session lock: on a new session, or on the one that holds the rest of its group.
//!
//! A group uses one session, so its caller never waits for the pool while it holds a lock, and the
//! database can detect deadlocks between groups.

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use tokio::time::{Duration, Instant};
use tokio_util::sync::CancellationToken;

use super::{OpenSession, Pinned, SessionLock, SessionLockSql, SharedSession, tag};
use crate::{
    clients::{metrics::Op, sql::Session},
    error::BackendError,
    lock::{Attempt, Claim, Grant, Group, WaitLimit},
};

/// A session that waits in the database's queue. If its connection is closed, the database may
/// notice that late, and let the session wait on.
#[derive(Clone, Copy)]
pub(super) struct Waiting {
    id: i64,
    server: i64,
    since: Instant,
}

impl Waiting {
    /// This session, which may be about to wait.
    async fn of<W: SessionLockSql>(session: &mut Session) -> Result<Self, BackendError> {
        let rows: Vec<(i64, i64)> = session.rows(Op::Session, W::SESSION, &[]).await?;
        let (id, server) = rows.into_iter().next().unwrap_or_default();
        Ok(Self { id, server, since: Instant::now() })
    }

    /// Ends the session, which may still wait for the lock, or hold it by now. `other` is a session
    /// at the same address.
    async fn end<W: SessionLockSql>(
        self,
        other: &mut Session,
        key: &W::Key,
    ) -> Result<(), BackendError> {
        // After a failover, the address leads to another server, where the id is another session's.
        if Self::of::<W>(other).await?.server != self.server {
            return Ok(());
        }
        // A restarted server reuses ids, and has freed all locks.
        let up = W::uptime(other).await?.saturating_add(Duration::from_secs(1));
        if up <= self.since.elapsed() {
            return Ok(());
        }
        W::end(other, key, self.id).await
    }
}

/// The id of the session if it was granted the lock, and `None` if the lock is busy.
type AcquireResult = Result<Option<i64>, BackendError>;

impl<W: SessionLockSql + 'static> SessionLock<W> {
    /// Tries once to become the holder. With `limit`, waits in the database's queue.
    pub(super) async fn acquire(
        &self,
        claim: &Claim,
        group: Option<&Group>,
        limit: Option<WaitLimit<'_>>,
        on_connected: &(dyn Fn() + Sync),
    ) -> Result<Attempt, BackendError> {
        let shared = match group.and_then(|group| group.held.as_ref()) {
            Some(held) => self.pinned(held).ok_or_else(|| self.session_lost_error())?.shared,
            None => match self.open(claim, group, limit).await? {
                Some(shared) => shared,
                None => return Ok(Attempt::Busy),
            },
        };
        on_connected();
        let mut slot = shared.open.lock().await;
        // The session may hold the lock until the database denies it. So it leaves its slot, and
        // the connection is closed if this future is dropped, or if the reply is lost.
        let mut open = slot.take().ok_or_else(|| self.session_lost_error())?;
        open.session.holds(true);
        open.ttl = open.ttl.max(claim.ttl);
        let mut since = Instant::now();
        let (open, reply) = match limit {
            None => self.try_lock(open, claim).await,
            Some(limit) => {
                shared.is_queued.store(true, Ordering::Release);
                let waited = self.wait(open, claim, limit, &shared.interrupt).await;
                shared.is_queued.store(false, Ordering::Release);
                // The wait may have taken longer than a ttl. So the deadline counts from here,
                // before the connection is asked whether it still has the lock.
                since = Instant::now();
                waited
            }
        };
        *slot = open.map(|mut open| {
            open.locks += u32::from(matches!(reply, Ok(Some(_))));
            open.settle();
            open
        });
        drop(slot);
        let Some(id) = reply? else { return Ok(Attempt::Busy) };
        self.held.lock().insert(claim.token.as_str().to_owned(), Pinned { id, shared });
        // This process may have paused since the reply, and its connection may be closed.
        if limit.is_some() && !self.is_held(claim, Op::Acquire).await {
            return Ok(Attempt::Busy);
        }
        // The database keeps the lock for as long as the connection lives. Only replies prove that
        // it does, so a holder without a reply for a TTL considers the lock lost.
        Ok(Attempt::Granted(Grant::until(since + claim.ttl)).renewed())
    }

    /// Takes a session from the pool. `None`: the caller gave up behind other waiters.
    async fn open(
        &self,
        claim: &Claim,
        group: Option<&Group>,
        limit: Option<WaitLimit<'_>>,
    ) -> Result<Option<Arc<SharedSession>>, BackendError> {
        let names = group.map_or_else(|| vec![claim.name.clone()], |group| group.names.clone());
        let (permit, session) = match limit {
            None => {
                let session = self.client.session_soon().await?;
                (self.admission.try_admit(names), session)
            }
            Some(WaitLimit { until, gone: cancel_token }) => {
                let mut permit = None;
                if self.client.has_waiter_limit() {
                    permit = self.admission.admit(names, until, cancel_token).await;
                    if permit.is_none() {
                        return Ok(None);
                    }
                }
                let session = self.client.session_unless_exhausted(until);
                let session = cancel_token.run_until_cancelled(session).await;
                let Some(session) = session else { return Ok(None) };
                (permit, session?)
            }
        };
        let locks = 0;
        let ttl = claim.ttl;
        let open = OpenSession { session, locks, ttl, is_eviction_pending: false, _permit: permit };
        Ok(Some(Arc::new(SharedSession {
            open: Some(open).into(),
            is_queued: AtomicBool::new(false),
            interrupt: CancellationToken::new(),
        })))
    }

    /// Takes the lock if it is free. Returns the session unless it had to be closed.
    async fn try_lock(
        &self,
        mut open: OpenSession,
        claim: &Claim,
    ) -> (Option<OpenSession>, AcquireResult) {
        let key = W::key(&claim.name);
        let reply = W::acquire(&mut open.session, &key, tag(claim), open.ttl, None).await;
        match reply {
            Ok(Some(id)) => (Some(open), Ok((id != 0).then_some(id))),
            Ok(None) => (None, Err(self.null_result_error())),
            // The database frees the lock of a closed connection, so this claim is not the holder.
            Err(error) => (None, Err(error.into_not_executed())),
        }
    }

    /// Waits in the database's queue. Returns the session unless it had to be closed.
    async fn wait(
        &self,
        mut open: OpenSession,
        claim: &Claim,
        WaitLimit { until, gone: cancel_token }: WaitLimit<'_>,
        interrupt: &CancellationToken,
    ) -> (Option<OpenSession>, AcquireResult) {
        let key = W::key(&claim.name);
        let has_others = open.locks > 0;
        let waiting = match Waiting::of::<W>(&mut open.session).await {
            Ok(waiting) => waiting,
            Err(_) if has_others => return (None, Err(self.session_lost_error())),
            Err(error) => return (None, Err(error)),
        };
        // If this future is dropped, the release task ends the session by its id.
        self.waiting.lock().insert(claim.token.as_str().to_owned(), waiting);
        let wait = Some(until.saturating_duration_since(Instant::now()));
        let acquired = W::acquire(&mut open.session, &key, tag(claim), open.ttl, wait);
        let reply = tokio::select! {
            biased;
            reply = acquired => Some(reply),
            () = cancel_token.cancelled() => None,
            () = interrupt.cancelled() => None,
            // An unreachable server would never reply.
            () = self.client.health().until(false) => None,
        };
        let (open, reply) = match reply {
            Some(Ok(Some(reply))) => (Some(open), Ok((reply == 1).then_some(waiting.id))),
            Some(Ok(None)) => (None, Err(self.null_result_error())),
            // Postgres may grant the lock at the very moment at which the wait is over. The session
            // then keeps the lock, although the answer is an error. So the connection is closed,
            // or, if it has other locks, releases this one.
            Some(Err(error)) if !error.is_outage() => {
                let is_kept = has_others && open.release::<W>(claim).await.is_ok();
                let is_busy = matches!(error, BackendError::Contended { .. });
                (is_kept.then_some(open), if is_busy { Ok(None) } else { Err(error) })
            }
            interrupted => {
                drop(open);
                // If this fails, the release task ends the session.
                if let Err(error) = self.end(claim, waiting).await {
                    return (None, Err(error.into_unknown()));
                }
                match interrupted {
                    Some(Err(error)) => (None, Err(error.into_not_executed())),
                    _ => (None, Ok(None)),
                }
            }
        };
        self.waiting.lock().remove(claim.token.as_str());
        if has_others && open.is_none() {
            return (None, Err(self.session_lost_error()));
        }
        (open, reply)
    }

    /// Ends a session whose connection is closed, but which may still wait for the lock, or hold it
    /// by now.
    pub(super) async fn end(&self, claim: &Claim, waiting: Waiting) -> Result<(), BackendError> {
        let key = W::key(&claim.name);
        let mut other = self.client.admin_session().await?;
        waiting.end::<W>(&mut other, &key).await
    }

    /// The error for a NULL result: the database's thread was killed, or ran out of memory.
    fn null_result_error(&self) -> BackendError {
        let cause = "the lock function returned NULL".into();
        BackendError::Unavailable { backend: self.client.name(), cause }
    }

    fn session_lost_error(&self) -> BackendError {
        let cause = "the session that held the other locks has ended".into();
        BackendError::Undone { backend: self.client.name(), cause }
    }
}
