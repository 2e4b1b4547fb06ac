//! Session locks, which a database holds for as long as their connection lives. This is the code
//! shared by Postgres advisory locks and MySQL named locks.

mod acquire;
mod evict;

use std::{
    collections::HashMap,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::time::{Duration, Instant};
use tokio_util::sync::CancellationToken;

use self::acquire::Waiting;
use crate::{
    clients::{
        metrics::Op,
        sql::{Session, SqlClient, Value},
    },
    error::BackendError,
    lock::{
        Attempt, Claim, Eviction, Group, Lock, ReleaseOutcome, WaitLimit,
        holders::{Expiry, Holder, Holders, Owner},
    },
    name::Name,
    token::{OwnerToken, Tag},
    wait::{
        Waitable,
        admission::{Admission, Permit},
    },
};

/// The holder of a lock, as the database reports it.
#[derive(Debug, Clone, Copy)]
pub struct SessionHolder {
    /// The session that holds the lock.
    pub session: i64,
    /// The number of waiting sessions, if the database reports it.
    pub queue: Option<u64>,
}

/// The database-specific SQL of a session lock.
pub trait SessionLockSql: Send + Sync {
    /// The key of a lock, as this database knows it.
    type Key: Send + Sync + 'static;

    /// The key of the lock of a name.
    fn key(name: &Name) -> Self::Key;

    /// The key as the values of a statement.
    fn values(key: &Self::Key) -> Vec<Value<'_>>;

    /// Selects the session id, and a number that distinguishes its server from failover candidates.
    const SESSION: &str;
    /// Acquires the lock if it is free. Returns the session id if acquired, 0 if it is held, and
    /// NULL on failure.
    const TRY: &str;
    /// Asks whether this session is the holder: 1 if it is.
    const IS_HELD: &str;
    /// Releases the lock: 1 if this session was the holder.
    const RELEASE: &str;

    /// The ids of the sessions that hold the lock. There are several if other programs share it.
    ///
    /// # Errors
    /// The database did not say which sessions hold the lock.
    fn holders(
        session: &mut Session,
        key: &Self::Key,
    ) -> impl Future<Output = Result<Vec<i64>, BackendError>> + Send;

    /// The server's uptime, in whole seconds. Not needed if the server's number changes on restart.
    ///
    /// # Errors
    /// The database did not say.
    fn uptime(
        _session: &mut Session,
    ) -> impl Future<Output = Result<Duration, BackendError>> + Send {
        async { Ok(Duration::MAX) }
    }

    /// The lock's name in the database, for display.
    fn called(key: &Self::Key) -> String;

    /// A shell command that ends this session if it holds the lock.
    fn clear_command(_key: &Self::Key, _session: i64) -> Option<String> {
        None
    }

    /// Who holds each of these locks, in their order.
    ///
    /// # Errors
    /// The database did not say.
    fn look(
        session: &mut Session,
        keys: &[Self::Key],
    ) -> impl Future<Output = Result<Vec<Option<SessionHolder>>, BackendError>> + Send;

    /// Terminates a session, if it holds the lock or waits for it.
    ///
    /// # Errors
    /// The database did not confirm the request.
    fn end(
        session: &mut Session,
        key: &Self::Key,
        id: i64,
    ) -> impl Future<Output = Result<(), BackendError>> + Send;

    /// Waits for the lock in the database's own queue, at most for `wait`. Answers like
    /// [`Self::TRY`].
    ///
    /// # Errors
    /// [`BackendError::Contended`]: the wait was too long. After any error, the session may hold
    /// the lock all the same, so its connection has to be closed.
    fn queue(
        session: &mut Session,
        key: &Self::Key,
        wait: Duration,
    ) -> impl Future<Output = Result<Option<i64>, BackendError>> + Send;

    /// Runs [`Self::TRY`], or with `wait` [`Self::queue`]. The same round trip lets the server
    /// end the session after a silence longer than `ttl`, and tags it if the lock is granted.
    #[doc(hidden)]
    fn acquire(
        session: &mut Session,
        key: &Self::Key,
        _tag: Option<Tag>,
        _ttl: Duration,
        wait: Option<Duration>,
    ) -> impl Future<Output = Result<Option<i64>, BackendError>> + Send {
        async move {
            match wait {
                Some(wait) => Self::queue(session, key, wait).await,
                None => number(session, Op::Acquire, Self::TRY, &Self::values(key)).await,
            }
        }
    }

    /// Whether this session, which was granted the lock, still holds it.
    #[doc(hidden)]
    fn confirm(
        session: &mut Session,
        op: Op,
        key: &Self::Key,
    ) -> impl Future<Output = Result<bool, BackendError>> + Send {
        async move { Ok(number(session, op, Self::IS_HELD, &Self::values(key)).await? == Some(1)) }
    }

    /// Undoes [`Self::acquire`]. Returns whether the session held the lock, and whether a reset had
    /// the [`Self::guard`] just after the release.
    #[doc(hidden)]
    fn release(
        session: &mut Session,
        key: &Self::Key,
        _tag: Option<Tag>,
    ) -> impl Future<Output = Result<(bool, bool), BackendError>> + Send {
        async move {
            let reply = number(session, Op::Release, Self::RELEASE, &Self::values(key)).await?;
            Ok((reply == Some(1), false))
        }
    }

    /// Tries to take the lock that announces a reset of this key, until the session ends.
    #[doc(hidden)]
    fn guard(
        _session: &mut Session,
        _key: &Self::Key,
    ) -> impl Future<Output = Result<bool, BackendError>> + Send {
        async { Ok(true) }
    }

    /// The [`Self::holders`] that a reset of the resource with this tag may end. The session has
    /// the [`Self::guard`].
    #[doc(hidden)]
    fn evictable(
        session: &mut Session,
        key: &Self::Key,
        _tag: Tag,
    ) -> impl Future<Output = Result<Vec<i64>, BackendError>> + Send {
        Self::holders(session, key)
    }
}

/// The session that holds a claim's lock.
#[derive(Clone)]
struct Pinned {
    id: i64,
    shared: Arc<SharedSession>,
}

/// A session that holds one lock, or all locks of a [`Group`].
struct SharedSession {
    /// `None`: the connection was closed, which freed all its locks.
    open: tokio::sync::Mutex<Option<OpenSession>>,
    /// Whether the session waits in the database's queue, and so cannot run other statements.
    is_queued: AtomicBool,
    /// Cancelled to end that wait, and the session with it.
    interrupt: CancellationToken,
}

struct OpenSession {
    session: Session,
    /// How many locks the session holds.
    locks: u32,
    /// The longest ttl of its claims.
    ttl: Duration,
    /// Whether a reset may be about to end the session, so that it must not go back to the pool.
    is_eviction_pending: bool,
    _permit: Option<Permit>,
}

impl OpenSession {
    /// Releases a claim's lock. Returns whether the session held it.
    async fn release<W: SessionLockSql>(&mut self, claim: &Claim) -> Result<bool, BackendError> {
        let key = W::key(&claim.name);
        let (was_held, is_guarded) = W::release(&mut self.session, &key, tag(claim)).await?;
        self.is_eviction_pending |= is_guarded;
        Ok(was_held)
    }

    /// Lets the connection go back to the pool on drop, if that is safe. Otherwise it is closed.
    fn settle(&mut self) {
        self.session.holds(self.locks > 0 || self.is_eviction_pending);
    }
}

fn tag(claim: &Claim) -> Option<Tag> {
    Tag::from_token_suffix(claim.token.as_str())
}

/// A lock that a database session holds.
pub struct SessionLock<W> {
    client: Arc<SqlClient>,
    admission: Admission,
    /// The sessions that hold a lock, by the claim's token.
    held: Mutex<HashMap<String, Pinned>>,
    /// The sessions that wait in the database's queue, by the claim's token. The database may
    /// notice late that their connection has gone.
    waiting: Mutex<HashMap<String, Waiting>>,
    /// Lookups of holders take turns, because each needs a connection that purchases need too.
    lookup: tokio::sync::Mutex<()>,
    dialect: std::marker::PhantomData<fn() -> W>,
}

impl<W: SessionLockSql + 'static> SessionLock<W> {
    /// Creates the lock over this client, whose pool should have no other use.
    #[must_use]
    pub fn new(client: Arc<SqlClient>) -> Self {
        Self {
            admission: Admission::new(client.pool_size()),
            client,
            held: Mutex::default(),
            waiting: Mutex::default(),
            lookup: tokio::sync::Mutex::default(),
            dialect: std::marker::PhantomData,
        }
    }

    fn pinned(&self, token: &OwnerToken) -> Option<Pinned> {
        self.held.lock().get(token.as_str()).cloned()
    }

    /// Stops keeping a claim's session, and returns it.
    fn unpin(&self, claim: &Claim) -> Option<Pinned> {
        self.held.lock().remove(claim.token.as_str())
    }

    /// Checks on the claim's own session that it holds the lock. If not confirmed, the connection
    /// is closed as soon as no other claim uses it.
    async fn is_held(&self, claim: &Claim, op: Op) -> bool {
        let Some(pinned) = self.pinned(&claim.token) else { return false };
        let key = W::key(&claim.name);
        // Spawned, because a query that is cancelled halfway would close the session and free the
        // lock.
        let task = tokio::spawn(async move {
            match pinned.shared.open.lock().await.as_mut() {
                Some(open) => W::confirm(&mut open.session, op, &key).await,
                None => Ok(false),
            }
        });
        let is_held = matches!(task.await, Ok(Ok(true)));
        if !is_held {
            self.unpin(claim);
        }
        is_held
    }
}

/// The number in the only row of an answer.
async fn number(
    session: &mut Session,
    op: Op,
    sql: &str,
    values: &[Value<'_>],
) -> Result<Option<i64>, BackendError> {
    let rows: Vec<(Option<i64>,)> = session.rows(op, sql, values).await?;
    Ok(rows.into_iter().next().and_then(|(number,)| number))
}

/// No notifications are needed: waiters use the database's queue, see [`Lock::queue`].
impl<W: SessionLockSql + 'static> Waitable for SessionLock<W> {}

#[async_trait]
impl<W: SessionLockSql + 'static> Lock for SessionLock<W> {
    fn outlives_ttl(&self) -> bool {
        true
    }

    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        self.acquire(claim, None, None, &|| ()).await
    }

    fn has_queue(&self) -> bool {
        true
    }

    async fn queue(&self, claim: &Claim, limit: WaitLimit<'_>) -> Result<Attempt, BackendError> {
        self.acquire(claim, None, Some(limit), &|| ()).await
    }

    fn shares_sessions(&self) -> bool {
        true
    }

    async fn attempt_in(
        &self,
        claim: &Claim,
        group: &Group,
        limit: Option<WaitLimit<'_>>,
    ) -> Result<Attempt, BackendError> {
        self.acquire(claim, Some(group), limit, &|| ()).await
    }

    fn attempt_observed<'a>(
        &'a self,
        claim: &'a Claim,
        group: Option<&'a Group>,
        limit: Option<WaitLimit<'a>>,
        on_connected: &'a (dyn Fn() + Sync),
    ) -> BoxFuture<'a, Result<Attempt, BackendError>> {
        Box::pin(self.acquire(claim, group, limit, on_connected))
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        let since = Instant::now();
        let is_held = match self.pinned(&claim.token) {
            // The session is waiting for the next lock of its group, so another one checks.
            Some(Pinned { id, shared }) if shared.is_queued.load(Ordering::Acquire) => {
                let mut other = self.client.admin_session().await?;
                W::holders(&mut other, &W::key(&claim.name)).await?.contains(&id)
            }
            _ => self.is_held(claim, Op::Renew).await,
        };
        Ok(is_held.then_some(since + claim.ttl))
    }

    async fn confirm(&self, claim: &Claim) -> bool {
        self.is_held(claim, Op::Renew).await
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        let Some(Pinned { shared, .. }) = self.unpin(claim) else {
            return Ok(ReleaseOutcome::Expired);
        };
        // A forced release must not wait for the next lock of the group.
        let is_interrupted = shared.is_queued.load(Ordering::Acquire);
        if is_interrupted {
            shared.interrupt.cancel();
        }
        let mut open = shared.open.lock().await;
        let Some(open) = open.as_mut() else {
            return Ok(if is_interrupted {
                ReleaseOutcome::Released
            } else {
                ReleaseOutcome::Expired
            });
        };
        let was_held = open.release::<W>(claim).await?;
        // If the session was not the holder, its state is in doubt, and its connection is closed.
        open.locks -= u32::from(was_held);
        open.settle();
        Ok(if was_held { ReleaseOutcome::Released } else { ReleaseOutcome::Expired })
    }

    /// Ends the session that waits for this claim, if there is one, and releases the lock.
    async fn undo(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        let waiting = self.waiting.lock().get(claim.token.as_str()).copied();
        if let Some(waiting) = waiting {
            self.end(claim, waiting).await?;
            self.waiting.lock().remove(claim.token.as_str());
        }
        self.release(claim).await
    }

    /// Closes the connection, as the death of its process would.
    fn crash(&self, claim: &Claim) {
        drop(self.unpin(claim));
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        self.terminate_holders(name, None).await
    }

    async fn evict(&self, name: &Name, eviction: Eviction<'_>) -> Result<(), BackendError> {
        self.terminate_holders(name, Some(eviction)).await
    }

    fn holders(&self) -> Option<&dyn Holders> {
        Some(self)
    }
}

#[async_trait]
impl<W: SessionLockSql + 'static> Holders for SessionLock<W> {
    fn called(&self, name: &Name) -> String {
        W::called(&W::key(name))
    }

    fn owner(&self, token: &OwnerToken) -> Option<Owner> {
        self.held.lock().get(token.as_str()).map(|pinned| Owner::Session(pinned.id))
    }

    async fn held(&self, names: &[Name]) -> Result<Vec<Option<Holder>>, BackendError> {
        let keys: Vec<W::Key> = names.iter().map(W::key).collect();
        let _turn = self.lookup.lock().await;
        let mut session = self.client.admin_session().await?;
        let found = W::look(&mut session, &keys).await?;
        let holder = |found: Option<SessionHolder>| {
            let SessionHolder { session, queue } = found?;
            Some(Holder { owner: Owner::Session(session), ends: Expiry::WithHolder, queue })
        };
        Ok(found.into_iter().map(holder).collect())
    }

    async fn clear_command(
        &self,
        name: &Name,
        owner: &Owner,
    ) -> Result<Option<String>, BackendError> {
        let Owner::Session(id) = owner else { return Ok(None) };
        Ok(W::clear_command(&W::key(name), *id))
    }
}
