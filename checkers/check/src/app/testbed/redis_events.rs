//! Which keys of Redis have changed, from its keyspace notifications.

use std::{collections::BTreeSet, mem};

use futures_util::StreamExt;
use redis::{
    aio::{MultiplexedConnection, PubSubStream},
    cmd,
};
use tokio::time;

use crate::engine::{inconclusive::Fallible, redis_command::KeyId, redis_link::REPLY_TIMEOUT};

const SETTING: &str = "notify-keyspace-events";
/// Locklab's own message on this channel follows every earlier notification.
const BARRIER: &str = "__keyevent@locklab__:barrier";

pub(super) struct KeyEvents {
    connection: MultiplexedConnection,
    messages: PubSubStream,
    /// The statistics of the commands that change keys without a notification.
    silent_calls: Vec<String>,
}

impl KeyEvents {
    pub(super) async fn subscribe(
        client: &redis::Client,
        mut connection: MultiplexedConnection,
    ) -> Fallible<Self> {
        let (_, flags): (String, String) =
            cmd("CONFIG").arg(&["GET", SETTING]).query_async(&mut connection).await?;
        for setting in
            [[SETTING, &format!("{flags}EA")], ["client-output-buffer-limit", "pubsub 0 0 0"]]
        {
            cmd("CONFIG").arg("SET").arg(&setting).exec_async(&mut connection).await?;
        }
        let mut subscriber = client.get_async_pubsub().await?;
        subscriber.psubscribe("__keyevent@*").await?;
        let mut events =
            Self { connection, messages: subscriber.into_on_message(), silent_calls: Vec::new() };
        events.take_after(&mut redis::pipe()).await?;
        Ok(events)
    }

    /// Runs these commands in a transaction, and returns the keys that have changed from the last call
    /// to its end. `None` if any may have, as after `FLUSHDB`.
    pub(super) async fn take_after(
        &mut self,
        commands: &mut redis::Pipeline,
    ) -> Fallible<Option<BTreeSet<KeyId>>> {
        // A call that was cancelled has left its own barrier behind.
        let token = rand::random::<u64>().to_string();
        commands.atomic().cmd("PUBLISH").arg(&[BARRIER, &token]).ignore();
        commands.cmd("INFO").arg("commandstats").cmd("CONFIG").arg(&["GET", SETTING]);
        let (statistics, (_, flags)): (String, (String, String)) =
            commands.query_async(&mut self.connection).await?;
        let is_silent =
            |line: &&str| line.starts_with("cmdstat_flush") || line.starts_with("cmdstat_swapdb");
        let calls = Vec::from_iter(statistics.lines().filter(is_silent).map(str::to_owned));
        let is_complete = mem::replace(&mut self.silent_calls, calls) == self.silent_calls
            && flags.contains('A')
            && flags.contains('E');
        let mut keys = BTreeSet::new();
        while let Ok(Some(message)) = time::timeout(REPLY_TIMEOUT, self.messages.next()).await {
            let channel = message.get_channel_name();
            if channel == BARRIER && message.get_payload_bytes() == token.as_bytes() {
                return Ok(is_complete.then_some(keys));
            }
            let database = channel.split(['@', '_']).find_map(|part| part.parse().ok());
            keys.extend(database.map(|database| (database, message.get_payload_bytes().to_vec())));
        }
        Ok(None)
    }
}
