//! Multiplexes all watches on one member over a single gRPC stream. A proxy may limit a connection
//! to about 100 streams: with one per waiter, the lock holder could not renew its lease.

use std::collections::HashMap;

use etcd_client::{Client, WatchFilterType, WatchOptions, WatchStream};
use parking_lot::Mutex;
use tokio::sync::{
    mpsc::{self, UnboundedReceiver, UnboundedSender, error::SendError},
    oneshot,
};

/// How many abandoned watches each new watch cancels. With more than one, they cannot pile up.
const CANCEL_BATCH: usize = 2;

/// A waiter's watch request.
struct WatchRequest {
    key: String,
    /// Only a deletion after this revision counts.
    after: i64,
    notify: oneshot::Sender<()>,
}

/// The waiters, by watch id.
type Waiting = HashMap<i64, oneshot::Sender<()>>;

pub(super) struct Watches {
    client: Client,
    /// The channel to the task that owns the stream. It stays short: each waiter has one request.
    requests: Mutex<UnboundedSender<WatchRequest>>,
}

impl Watches {
    /// Creates the multiplexer for a member. The stream is opened on first use.
    pub(super) fn of(client: &Client) -> Self {
        let (closed, _) = mpsc::unbounded_channel();
        Self { client: client.clone(), requests: Mutex::new(closed) }
    }

    /// Waits until a key is deleted after a revision. `None`: the watch ended before that.
    ///
    /// # Cancellation
    /// Safe: the watch is cancelled when another one begins.
    pub(super) async fn until_deleted(&self, key: &str, after: i64) -> Option<()> {
        let (notify, deleted) = oneshot::channel();
        self.submit(WatchRequest { key: key.to_owned(), after, notify });
        deleted.await.ok()
    }

    fn submit(&self, request: WatchRequest) {
        let mut requests = self.requests.lock();
        if let Err(SendError(request)) = requests.send(request) {
            // There was no stream yet, or it has failed.
            let (sender, receiver) = mpsc::unbounded_channel();
            sender.send(request).ok();
            tokio::spawn(serve(self.client.clone(), receiver));
            *requests = sender;
        }
    }
}

/// Opens a stream, and notifies waiters of deletions until it fails or the client is dropped.
/// Remaining waiters then see their channel close.
async fn serve(mut client: Client, mut requests: UnboundedReceiver<WatchRequest>) -> Option<()> {
    let WatchRequest { key, after, notify } = requests.recv().await?;
    let mut stream = client.watch(key, Some(deletion(after))).await.ok()?;
    // The member assigns watch ids. Only one watch is requested at a time: etcd's own proxy may
    // reorder replies.
    let mut awaiting_id = Some(notify);
    let mut waiting = Waiting::new();
    loop {
        tokio::select! {
            request = requests.recv(), if awaiting_id.is_none() => {
                let WatchRequest { key, after, notify } = request?;
                if notify.is_closed() {
                    continue;
                }
                cancel_abandoned(&mut stream, &mut waiting).await?;
                stream.watch(key, Some(deletion(after))).await.ok()?;
                awaiting_id = Some(notify);
            }
            response = stream.message() => {
                let response = response.ok()??;
                let id = response.watch_id();
                if response.canceled() {
                    if response.created() || waiting.contains_key(&id) {
                        // The login of this stream may have expired. The next stream has a new one.
                        return None;
                    }
                    // We have ended this watch ourselves.
                    continue;
                }
                if response.created() {
                    waiting.extend(awaiting_id.take().map(|notify| (id, notify)));
                }
                if !response.events().is_empty()
                    && let Some(notify) = waiting.remove(&id)
                {
                    notify.send(()).ok();
                    stream.cancel(id).await.ok()?;
                }
            }
        }
    }
}

/// Cancels watches whose waiters have gone. `None`: the stream has failed.
async fn cancel_abandoned(stream: &mut WatchStream, waiting: &mut Waiting) -> Option<()> {
    let abandoned = waiting.iter().filter(|(_, notify)| notify.is_closed()).map(|(id, _)| *id);
    let abandoned: Vec<i64> = abandoned.take(CANCEL_BATCH).collect();
    for id in abandoned {
        waiting.remove(&id);
        stream.cancel(id).await.ok()?;
    }
    Some(())
}

fn deletion(after: i64) -> WatchOptions {
    WatchOptions::new().with_start_revision(after + 1).with_filters([WatchFilterType::NoPut])
}
