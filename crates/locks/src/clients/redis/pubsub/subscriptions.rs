//! The subscription table: waiters register channels in it, and the pub/sub task subscribes to
//! them.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    mem,
    sync::{Arc, atomic::AtomicBool},
};

use parking_lot::Mutex;
use tokio::{
    sync::Notify,
    time::{Duration, Instant},
};

use crate::clients::{
    ordered_watch::OrderedWatch,
    subscription::{Subscription, Watch},
};

/// The backoff before retrying a channel that Redis denied.
const DENIAL_TTL: Duration = Duration::from_secs(5);

/// The error message, and the end of the backoff.
type Denial = (Arc<str>, Instant);

#[derive(Default)]
pub(super) struct SubscriptionTable {
    rows: Mutex<Channels>,
    /// The channels that Redis has denied us lately.
    denied: Mutex<HashMap<Arc<str>, Denial>>,
    /// Wakes the task to update its subscriptions in Redis.
    pub(super) changed: Notify,
    /// Why there is no connection. This changes each time that a connection could not be made.
    pub(super) failure: OrderedWatch<Option<String>>,
    /// Whether the task is backing off after the server denied access.
    pub(super) is_backing_off: AtomicBool,
}

#[derive(Default)]
struct Channels {
    /// A channel without subscribers keeps its row until it is unsubscribed.
    channels: BTreeMap<Arc<str>, ChannelState>,
    /// The channels to subscribe or unsubscribe. Sorted, for deterministic simulation.
    changed: BTreeSet<Arc<str>>,
}

struct ChannelState {
    subscribers: usize,
    /// Whether the subscription was requested on the current connection.
    is_requested: bool,
    wakeup: Arc<Notify>,
    watch: Arc<Watch>,
    phase: OrderedWatch<Phase>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    New,
    Confirmed,
    /// Redis does not let us subscribe.
    Denied,
    /// The subscription has ended, or Redis has denied it, and must be retried.
    Lost,
}

/// Counts its owner as a subscriber, until dropped.
struct Membership {
    table: Arc<SubscriptionTable>,
    channel: Arc<str>,
}

impl Drop for Membership {
    fn drop(&mut self) {
        self.table.leave(&self.channel);
    }
}

impl SubscriptionTable {
    /// Counts one more subscriber of a channel, until the subscription is dropped.
    pub(super) fn join(table: &Arc<Self>, name: &str) -> (Subscription, OrderedWatch<Phase>) {
        let mut guard = table.rows.lock();
        let rows = &mut *guard;
        let known = rows.channels.get_key_value(name);
        let channel: Arc<str> =
            known.map_or_else(|| name.into(), |(channel, _)| Arc::clone(channel));
        let row = rows.channels.entry(Arc::clone(&channel)).or_insert_with(|| ChannelState {
            subscribers: 0,
            is_requested: false,
            wakeup: Arc::default(),
            watch: Arc::default(),
            phase: OrderedWatch::new(Phase::New),
        });
        row.subscribers += 1;
        if !row.is_requested {
            row.reset_phase();
            rows.changed.insert(Arc::clone(&channel));
            table.changed.notify_one();
        }
        let membership = Membership { table: Arc::clone(table), channel };
        let subscription = Subscription::new(Arc::clone(&row.wakeup), membership);
        (subscription.with_watch(Arc::clone(&row.watch)), row.phase.clone())
    }

    fn leave(&self, channel: &Arc<str>) {
        let mut guard = self.rows.lock();
        let rows = &mut *guard;
        let Some(row) = rows.channels.get_mut(channel) else { return };
        row.subscribers -= 1;
        if row.subscribers > 0 {
            return;
        }
        if row.is_requested {
            rows.changed.insert(Arc::clone(channel));
            self.changed.notify_one();
        } else {
            rows.channels.remove(channel);
            rows.changed.remove(channel);
        }
    }

    pub(super) fn len(&self) -> usize {
        self.rows.lock().channels.len()
    }

    pub(super) async fn wait_for_subscriber(&self) {
        while self.rows.lock().channels.is_empty() {
            self.changed.notified().await;
        }
    }

    /// Returns what to subscribe to and what to unsubscribe from. A channel that was dropped and
    /// wanted again meanwhile keeps its subscription.
    pub(super) fn changes(&self) -> (Vec<Arc<str>>, Vec<Arc<str>>) {
        let mut guard = self.rows.lock();
        let rows = &mut *guard;
        let mut to_subscribe = Vec::new();
        let mut to_unsubscribe = Vec::new();
        for channel in mem::take(&mut rows.changed) {
            let Some(row) = rows.channels.get_mut(&channel) else { continue };
            if row.subscribers == 0 {
                rows.channels.remove(&channel);
                to_unsubscribe.push(channel);
            } else if !row.is_requested {
                row.is_requested = true;
                to_subscribe.push(channel);
            }
        }
        (to_subscribe, to_unsubscribe)
    }

    pub(super) fn confirm(&self, channels: &[Arc<str>]) {
        // No notification: waiters would mistake the change for a failure.
        self.failure.set_quietly(None);
        let rows = self.rows.lock();
        for channel in channels {
            if let Some(row) = rows.channels.get(channel) {
                row.confirm();
            }
        }
    }

    /// Records that Redis denied access to a channel, and notifies its subscribers and those that
    /// subscribe soon. Returns whether there was no other recent denial.
    pub(super) fn deny(&self, channel: &Arc<str>, reason: Arc<str>) -> bool {
        let mut denied = self.denied.lock();
        let now = Instant::now();
        denied.retain(|_, (_, until)| *until > now);
        let is_first = denied.is_empty();
        denied.insert(Arc::clone(channel), (reason, now + DENIAL_TTL));
        drop(denied);
        if let Some(row) = self.rows.lock().channels.get_mut(channel) {
            row.is_requested = false;
            row.enter(Phase::Denied);
        }
        is_first
    }

    /// Why Redis has denied us a channel lately.
    pub(super) fn denial(&self, channel: &str) -> Option<Arc<str>> {
        let denied = self.denied.lock();
        let (reason, until) = denied.get(channel)?;
        (*until > Instant::now()).then(|| Arc::clone(reason))
    }

    pub(super) fn wake(&self, channel: &str) {
        if let Some(row) = self.rows.lock().channels.get(channel) {
            row.wakeup.notify_one();
        }
    }

    /// Records that the connection was lost, and all subscriptions with it.
    pub(super) fn lost(&self) {
        let mut guard = self.rows.lock();
        let rows = &mut *guard;
        rows.channels.retain(|_, row| row.subscribers > 0);
        rows.changed = rows.channels.keys().cloned().collect();
        for row in rows.channels.values_mut() {
            row.is_requested = false;
            row.reset_phase();
        }
    }
}

impl ChannelState {
    /// Clears Redis's reply, if any, because the subscription is being retried.
    fn reset_phase(&self) {
        let is_answered = [Phase::Confirmed, Phase::Denied].contains(&*self.phase.read());
        if is_answered {
            self.enter(Phase::Lost);
        }
    }

    /// Records that Redis has confirmed the subscription. If it was lost before, a message may have
    /// been missed.
    fn confirm(&self) {
        if self.enter(Phase::Confirmed) == Phase::Lost {
            self.wakeup.notify_one();
        }
    }

    /// Notifies the subscribers of a new phase, and returns the previous one.
    fn enter(&self, phase: Phase) -> Phase {
        self.watch.set_connected(phase == Phase::Confirmed);
        self.phase.set(phase)
    }
}
