//! Frees a session lock by ending the session that holds it.
//!
//! Between the lookup of a holder and its end, the holder could release the lock, return to its
//! pool and take the lock of another name. To prevent that, the caller first takes a guard lock.
//! Every release checks the guard, and a session that finds it taken is closed instead of reused.

use tokio::time::{self, Duration, Instant};

use super::{SessionLock, SessionLockSql};
use crate::{error::BackendError, lock::Eviction, name::Name};

/// The interval at which the guard is retried, and ended sessions are polled.
const POLL: Duration = Duration::from_millis(5);

impl<W: SessionLockSql + 'static> SessionLock<W> {
    /// Ends the holders that `eviction` allows, or all without one, and waits until they are gone.
    pub(super) async fn terminate_holders(
        &self,
        name: &Name,
        eviction: Option<Eviction<'_>>,
    ) -> Result<(), BackendError> {
        let key = W::key(name);
        let mut session = self.client.admin_session().await?;
        if W::holders(&mut session, &key).await?.is_empty() {
            return Ok(());
        }
        // The connection is closed however this function ends, which releases the guard.
        session.holds(true);
        let until = Instant::now() + self.client.timeout();
        while !W::guard(&mut session, &key).await? {
            self.pause(until, "another reset of this lock is still in progress").await?;
        }
        let ended = match eviction {
            None => W::holders(&mut session, &key).await?,
            Some(Eviction { tag, is_closed }) => {
                let ids = W::evictable(&mut session, &key, tag).await?;
                // A concurrent reset may have reopened the resource. The holder's write could then
                // succeed after it has lost the other locks of its group.
                if ids.is_empty() || !is_closed().await? {
                    return Ok(());
                }
                ids
            }
        };
        for id in &ended {
            W::end(&mut session, &key, *id).await?;
        }
        // The sessions were told to end. Until they have ended, they hold the lock.
        let until = Instant::now() + self.client.timeout();
        while W::holders(&mut session, &key).await?.iter().any(|id| ended.contains(id)) {
            self.pause(until, "the session that holds the lock was killed, but has not ended yet")
                .await?;
        }
        Ok(())
    }

    /// Sleeps until the next poll, or fails with `cause` once `until` has passed.
    async fn pause(&self, until: Instant, cause: &'static str) -> Result<(), BackendError> {
        if Instant::now() >= until {
            let backend = self.client.name();
            let cause = cause.into();
            return Err(BackendError::Unavailable { backend, cause });
        }
        time::sleep(POLL).await;
        Ok(())
    }
}
