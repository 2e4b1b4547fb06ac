//! One pub/sub connection, shared by all waiters in this process.
//!
//! It is opened on first use. A subscribed connection accepts no other commands, so it cannot be
//! pooled.
//!
//! One task owns the connection. Waiters register their channels in a table, and the task
//! reconciles the subscriptions with it, one command at a time, so the order in which waiters come
//! and go does not matter. A message wakes one waiter of its channel. After a reconnect, the task
//! resubscribes and wakes one waiter per channel, because a message may have been missed.
//!
//! Unlike keys, channels are shared by all databases of a server, so a wake-up may be spurious. The
//! waiter then checks the lock and keeps waiting.

mod subscriptions;

use std::{
    convert::Infallible,
    fmt,
    sync::{Arc, atomic::Ordering},
};

use futures_util::{StreamExt, TryFutureExt};
use redis::{
    RedisError,
    aio::{PubSubSink, PubSubStream},
};
use tokio::time::{self, Duration};
use tokio_util::task::AbortOnDropHandle;

use self::subscriptions::{Phase, SubscriptionTable};
use super::{
    connector::with_timeout,
    errors,
    handshake::ConnectError,
    pool::{ConnectionManager, MOVED},
};
use crate::{
    clients::{
        backend_timeout::backend_timeout, client_state::denied_backoff, subscription::Subscription,
    },
    error::BackendError,
};

const PROBE_INTERVAL: Duration = Duration::from_secs(1);
/// Initial reconnect backoff; doubles after each failure, up to [`BACKOFF_MAX`].
const BACKOFF_MIN: Duration = Duration::from_millis(20);
const BACKOFF_MAX: Duration = Duration::from_millis(200);

/// The shared pub/sub subscriber, which wakes waiters. Dropping it stops its task.
pub struct Subscriber {
    manager: ConnectionManager,
    table: Arc<SubscriptionTable>,
    _task: AbortOnDropHandle<()>,
}

impl Subscriber {
    /// Connects when there is a first subscriber.
    pub(super) fn new(manager: ConnectionManager) -> Self {
        let table = Arc::<SubscriptionTable>::default();
        let listener = Listener { manager: manager.clone(), table: Arc::clone(&table) };
        Self { manager, table, _task: AbortOnDropHandle::new(tokio::spawn(listener.run())) }
    }

    /// Subscribes to a channel. When this returns, Redis has confirmed the subscription, so every
    /// message that is published afterwards wakes a subscriber of this process. All subscribers of
    /// a channel share one subscription, which ends in the background when the last of them is
    /// dropped.
    ///
    /// # Errors
    /// [`BackendError::Unavailable`]: Redis did not confirm the subscription within the command
    /// timeout, or denies us this channel.
    ///
    /// # Cancellation
    /// Dropping the future ends the subscription.
    pub async fn subscribe(&self, channel: &str) -> Result<Subscription, BackendError> {
        if self.table.is_backing_off.load(Ordering::Relaxed) || self.table.denial(channel).is_some()
        {
            return Err(self.unavailable(channel));
        }
        let failed = self.table.failure.change();
        let (subscription, phase) = SubscriptionTable::join(&self.table, channel);
        let is_answered = |phase: &Phase| [Phase::Confirmed, Phase::Denied].contains(phase);
        let confirmed = async {
            tokio::select! {
                biased;
                result = phase.until(is_answered) => result == Phase::Confirmed,
                () = failed => false,
            }
        };
        if backend_timeout(self.manager.connector.timeout, confirmed).await == Ok(true) {
            return Ok(subscription);
        }
        Err(self.unavailable(channel))
    }

    fn unavailable(&self, channel: &str) -> BackendError {
        let denial = self.table.denial(channel).map(|reason| reason.to_string());
        let failure = denial.or_else(|| self.table.failure.read().clone());
        let client_state = &self.manager.client_state;
        client_state.unavailable(failure.unwrap_or_else(|| client_state.reason().to_string()))
    }
}

impl fmt::Debug for Subscriber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Subscriber").field("channels", &self.table.len()).finish_non_exhaustive()
    }
}

struct Listener {
    manager: ConnectionManager,
    table: Arc<SubscriptionTable>,
}

impl Listener {
    async fn run(self) {
        let mut backoff = BACKOFF_MIN;
        let mut refusals = 0;
        loop {
            self.table.wait_for_subscriber().await;
            self.manager.opened().await;
            let mut was_live = false;
            let Err(error) = self.listen(&mut was_live).await;
            self.table.lost();
            if let ConnectError::Refused(_) = error {
                refusals += 1;
                self.report_failure(&error);
                self.table.is_backing_off.store(true, Ordering::Relaxed);
                time::sleep(denied_backoff(refusals).1).await;
                self.table.is_backing_off.store(false, Ordering::Relaxed);
                continue;
            }
            refusals = 0;
            if was_live {
                backoff = BACKOFF_MIN;
                tracing::debug!(%error, "redis pub/sub connection lost");
            } else {
                self.report_failure(&error);
            }
            time::sleep(backoff).await;
            backoff = (backoff * 2).min(BACKOFF_MAX);
        }
    }

    /// Notifies waiters that there will be no wake-ups, and logs that on a change.
    fn report_failure(&self, error: &ConnectError) {
        if self.table.failure.set(Some(error.to_string())).is_none() {
            tracing::warn!(%error, "redis pub/sub is unavailable; waiters fall back to polling");
        }
    }

    /// Connects, and listens until the connection breaks. Sets `was_live` once Redis has answered a
    /// command on it.
    async fn listen(&self, was_live: &mut bool) -> Result<Infallible, ConnectError> {
        let connecting =
            self.manager.open_checked(self.manager.connector.pubsub(), |(_, server)| server);
        let (pubsub, server) = connecting.await?;
        let (sink, stream) = pubsub.split();
        tokio::select! {
            biased;
            result = self.subscribe(sink, was_live) => result,
            () = self.wake(stream) => Err(ConnectError::Away("the connection was closed".into())),
            () = self.manager.left(&server) => Err(ConnectError::Away(MOVED.into())),
        }
    }

    async fn wake(&self, mut stream: PubSubStream) {
        while let Some(message) = stream.next().await {
            self.table.wake(message.get_channel_name());
        }
    }

    /// Keeps the subscriptions in sync with the table. Returns at the first failure: the server's
    /// subscription state is then unknown, and only a new connection resets it.
    async fn subscribe(
        &self,
        mut sink: PubSubSink,
        was_live: &mut bool,
    ) -> Result<Infallible, ConnectError> {
        let timeout = self.manager.connector.timeout;
        loop {
            let (to_subscribe, to_unsubscribe) = self.table.changes();
            if !to_subscribe.is_empty() {
                self.subscribe_channels(&mut sink, to_subscribe).await?;
            }
            if !to_unsubscribe.is_empty() {
                with_timeout(timeout, sink.unsubscribe(names(&to_unsubscribe)).map_err(refused))
                    .await?;
            }
            if time::timeout(PROBE_INTERVAL, self.table.changed.notified()).await.is_err() {
                // A half-open connection would be silent forever.
                with_timeout(timeout, sink.ping::<redis::Value>().map_err(refused)).await?;
            }
            *was_live = true;
        }
    }

    /// Subscribes to channels. If Redis denies us one of them, it has subscribed us to none: then
    /// each half is retried separately, until only the denied one is left out.
    async fn subscribe_channels(
        &self,
        sink: &mut PubSubSink,
        to_subscribe: Vec<Arc<str>>,
    ) -> Result<(), ConnectError> {
        let mut batches = vec![to_subscribe];
        while let Some(mut channels) = batches.pop() {
            let request = sink.subscribe(names(&channels)).map_err(refused);
            let result = with_timeout(self.manager.connector.timeout, request).await;
            match result {
                Err(ConnectError::Refused(reason)) if is_denial(&reason) => {
                    if channels.len() > 1 {
                        let half = channels.split_off(channels.len() / 2);
                        batches.extend([half, channels]);
                    } else {
                        self.deny(&channels, &reason);
                    }
                }
                result => {
                    result?;
                    self.table.confirm(&channels);
                }
            }
        }
        Ok(())
    }

    fn deny(&self, channels: &[Arc<str>], reason: &Arc<str>) {
        for channel in channels {
            if self.table.deny(channel, Arc::clone(reason)) {
                tracing::warn!(%channel, why = %reason, "redis denied a channel; its waiters will poll");
            }
        }
    }
}

/// Whether Redis lets this user subscribe, but not to one of the requested channels.
fn is_denial(reason: &str) -> bool {
    reason.contains("NOPERM") && reason.contains(" channel")
}

/// Classifies a failed command. An error reply would repeat on a new connection, so it causes a
/// backoff.
fn refused(error: RedisError) -> ConnectError {
    let is_server_reply = errors::is_server_reply(&error);
    match ConnectError::from(error) {
        ConnectError::Away(reason) | ConnectError::Unfit(reason) if is_server_reply => {
            ConnectError::Refused(reason)
        }
        reason => reason,
    }
}

fn names(channels: &[Arc<str>]) -> Vec<&str> {
    channels.iter().map(|channel| &**channel).collect()
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[test]
    fn error_replies_are_refusals() {
        for reply in ["-ERR this proxy has no messages\r\n", "-BUSY Redis is busy\r\n"] {
            let reply = redis::parse_redis_value(reply.as_bytes()).unwrap();
            let error = reply.extract_error().unwrap_err();
            assert!(matches!(refused(error), ConnectError::Refused(_)));
        }
        let lost = io::Error::from(io::ErrorKind::ConnectionReset);
        assert!(matches!(refused(lost.into()), ConnectError::Away(_)));
    }
}
