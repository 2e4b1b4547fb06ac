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

use self::subscriptions::{Phase, Table};
use super::{
    connector::in_time,
    errors,
    handshake::ConnectError,
    pool::{ConnectionManager, MOVED},
};
use crate::{
    clients::{client_state::refused_pauses, subscription::Subscription},
    error::BackendError,
};

const PROBE_INTERVAL: Duration = Duration::from_secs(1);
/// Initial reconnect backoff; doubles after each failure, up to [`PAUSE_MAX`].
const PAUSE_MIN: Duration = Duration::from_millis(20);
const PAUSE_MAX: Duration = Duration::from_millis(200);

/// The shared pub/sub subscriber, which wakes waiters. Dropping it stops its task.
pub struct Subscriber {
    manager: ConnectionManager,
    table: Arc<Table>,
    _task: AbortOnDropHandle<()>,
}

impl Subscriber {
    /// Connects when there is a first subscriber.
    pub(super) fn new(manager: ConnectionManager) -> Self {
        let table = Arc::<Table>::default();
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
        if self.table.rests.load(Ordering::Relaxed) || self.table.denial(channel).is_some() {
            return Err(self.unavailable(channel));
        }
        let failed = self.table.failure.change();
        let (subscription, phase) = Table::join(&self.table, channel);
        let is_answered = |phase: &Phase| [Phase::Confirmed, Phase::Denied].contains(phase);
        let confirmed = async {
            tokio::select! {
                biased;
                answer = phase.until(is_answered) => answer == Phase::Confirmed,
                () = failed => false,
            }
        };
        if time::timeout(self.manager.connector.timeout, confirmed).await == Ok(true) {
            return Ok(subscription);
        }
        Err(self.unavailable(channel))
    }

    fn unavailable(&self, channel: &str) -> BackendError {
        let denial = self.table.denial(channel).map(|why| why.to_string());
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
    table: Arc<Table>,
}

impl Listener {
    async fn run(self) {
        let (mut pause, mut refusals) = (PAUSE_MIN, 0);
        loop {
            self.table.wanted().await;
            self.manager.opened().await;
            let mut was_live = false;
            let Err(error) = self.listen(&mut was_live).await;
            self.table.lost();
            if let ConnectError::Refused(_) = error {
                refusals += 1;
                self.tell(&error);
                self.table.rests.store(true, Ordering::Relaxed);
                time::sleep(refused_pauses(refusals).1).await;
                self.table.rests.store(false, Ordering::Relaxed);
                continue;
            }
            refusals = 0;
            if was_live {
                pause = PAUSE_MIN;
                tracing::debug!(%error, "redis pub/sub connection lost");
            } else {
                self.tell(&error);
            }
            time::sleep(pause).await;
            pause = (pause * 2).min(PAUSE_MAX);
        }
    }

    /// Notifies waiters that there will be no wake-ups, and logs that on a change.
    fn tell(&self, error: &ConnectError) {
        if self.table.failure.set(Some(error.to_string())).is_none() {
            tracing::warn!(%error, "redis pub/sub is unavailable; waiters fall back to polling");
        }
    }

    /// Connects, and listens until the connection breaks. Sets `was_live` once Redis has answered a
    /// command on it.
    async fn listen(&self, was_live: &mut bool) -> Result<Infallible, ConnectError> {
        let linked = self.manager.pass(self.manager.connector.pubsub(), |(_, server)| server);
        let (pubsub, server) = linked.await?;
        let (sink, stream) = pubsub.split();
        tokio::select! {
            biased;
            ended = self.subscribe(sink, was_live) => ended,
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
            let (wanted, unwanted) = self.table.changes();
            if !wanted.is_empty() {
                self.ask(&mut sink, wanted).await?;
            }
            if !unwanted.is_empty() {
                in_time(timeout, sink.unsubscribe(names(&unwanted)).map_err(refused)).await?;
            }
            if time::timeout(PROBE_INTERVAL, self.table.changed.notified()).await.is_err() {
                // A half-open connection would be silent forever.
                in_time(timeout, sink.ping::<redis::Value>().map_err(refused)).await?;
            }
            *was_live = true;
        }
    }

    /// Subscribes to channels. If Redis denies us one of them, it has subscribed us to none: then
    /// each half is retried separately, until only the denied one is left out.
    async fn ask(&self, sink: &mut PubSubSink, wanted: Vec<Arc<str>>) -> Result<(), ConnectError> {
        let mut left = vec![wanted];
        while let Some(mut channels) = left.pop() {
            let asked = sink.subscribe(names(&channels)).map_err(refused);
            let answer = in_time(self.manager.connector.timeout, asked).await;
            match answer {
                Err(ConnectError::Refused(why)) if is_denial(&why) => {
                    if channels.len() > 1 {
                        let half = channels.split_off(channels.len() / 2);
                        left.extend([half, channels]);
                    } else {
                        self.deny(&channels, &why);
                    }
                }
                answer => {
                    answer?;
                    self.table.confirm(&channels);
                }
            }
        }
        Ok(())
    }

    fn deny(&self, channels: &[Arc<str>], why: &Arc<str>) {
        for channel in channels {
            if self.table.deny(channel, Arc::clone(why)) {
                tracing::warn!(%channel, %why, "redis denied a channel; its waiters will poll");
            }
        }
    }
}

/// Whether Redis lets this user subscribe, but not to one of the requested channels.
fn is_denial(why: &str) -> bool {
    why.contains("NOPERM") && why.contains(" channel")
}

/// Classifies a failed command. An error reply would repeat on a new connection, so it causes a
/// backoff.
fn refused(error: RedisError) -> ConnectError {
    let is_answer = errors::is_answer(&error);
    match ConnectError::from(error) {
        ConnectError::Away(why) | ConnectError::Unfit(why) if is_answer => {
            ConnectError::Refused(why)
        }
        why => why,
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
    fn every_answer_that_is_an_error_is_a_refusal() {
        for reply in ["-ERR this proxy has no messages\r\n", "-BUSY Redis is busy\r\n"] {
            let reply = redis::parse_redis_value(reply.as_bytes()).unwrap();
            let error = reply.extract_error().unwrap_err();
            assert!(matches!(refused(error), ConnectError::Refused(_)));
        }
        let lost = io::Error::from(io::ErrorKind::ConnectionReset);
        assert!(matches!(refused(lost.into()), ConnectError::Away(_)));
    }
}
