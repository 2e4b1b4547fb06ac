//! Locklab's own connection to the embedded Redis: restores and reads its keys, and sees what
//! waits or expires.

mod values;

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::SocketAddr,
};

use futures_util::{FutureExt, StreamExt};
use locklab_embedded::Embedded;
use redis::{
    AsyncConnectionConfig, InfoDict,
    aio::{MultiplexedConnection, PubSubStream},
    cmd,
};
use tokio::time::{self, Duration, Instant};

use crate::{
    app::{
        model::{clock, word_lists},
        testbed::{
            redis_dump::{DumpedValue, RedisDump},
            redis_events::KeyEvents,
        },
        waits,
    },
    engine::{
        inconclusive::{Fallible, inconclusive},
        redis_command::KeyId,
        redis_link::REPLY_TIMEOUT,
    },
};

const SEED_MAX: usize = 256 << 20;
const DATABASES: u8 = 16;

/// The key prefixes of RQ and BullMQ. Outside their delay queues, a future score is an expiry.
const QUEUE_PREFIXES: [&str; 2] = ["rq:", "bull:"];
/// The units of a score that is a time: seconds, milliseconds, and BullMQ's.
const SCORES_PER_SECOND: [f64; 3] = [1.0, 1e3, 4_096e3];

/// How many keys are read at once.
const BATCH: usize = 100;

/// From this many keys on, only the changed ones are read and restored.
const TRACKED_MIN: usize = 500;
/// The others then get their TTL back this often.
const TTL_REFRESH: Duration = Duration::from_secs(60);

pub(crate) struct RedisSeed {
    connection: MultiplexedConnection,
    expirations: PubSubStream,
    client: redis::Client,
    seed: RedisDump,
    /// Present if the seed is large.
    events: Option<KeyEvents>,
    /// The keys that differ from the seed, beside those of the next events. `None` if they are unknown.
    stray_keys: Option<BTreeSet<KeyId>>,
    /// When every key last had the TTL of the seed.
    refreshed_at: Instant,
    has_worker: bool,
    /// The server's counts of writes and of expired keys, after the last restore.
    counts: (u64, u64),
    /// The delayed jobs of the seed, such as recurring ones.
    seeded_delays: BTreeMap<String, u64>,
}

impl RedisSeed {
    pub(crate) async fn connect(server: &Embedded, has_worker: bool) -> Fallible<Self> {
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(Some(REPLY_TIMEOUT))
            .set_response_timeout(Some(REPLY_TIMEOUT));
        let client = redis::Client::open(server.url())?;
        let mut connection = client.get_multiplexed_async_connection_with_config(&config).await?;
        cmd("CONFIG")
            .arg(&["SET", "notify-keyspace-events", "Ex"])
            .exec_async(&mut connection)
            .await?;
        let mut subscriber = client.get_async_pubsub().await?;
        subscriber.psubscribe("__keyevent@*__:expired").await?;
        let expirations = subscriber.into_on_message();
        Ok(Self {
            connection,
            expirations,
            client,
            seed: RedisDump::default(),
            events: None,
            stray_keys: None,
            refreshed_at: Instant::now(),
            has_worker,
            counts: (0, 0),
            seeded_delays: BTreeMap::new(),
        })
    }

    /// Makes the present keys the seed, and returns them.
    pub(super) async fn dump(&mut self) -> Fallible<RedisDump> {
        let counts = self.read_counts().await?;
        if mem::replace(&mut self.counts, counts) == counts {
            return Ok(self.seed.clone());
        }
        let keys = Vec::from_iter(self.candidate_keys().await?);
        self.stray_keys = Some(BTreeSet::new());
        for keys in batches(&keys) {
            for (key, value) in keys.iter().zip(self.dump_batch(keys).await?) {
                self.seed.set(key, value);
            }
            if self.seed.size() > SEED_MAX {
                return inconclusive("Redis holds more than 256 MiB. Store less");
            }
        }
        Ok(self.seed.clone())
    }

    /// The keys must be in one database.
    async fn dump_batch(&mut self, keys: &[KeyId]) -> Fallible<Vec<Option<DumpedValue>>> {
        let mut read = redis::pipe();
        read.cmd("SELECT").arg(keys[0].0).ignore();
        for (_, key) in keys {
            read.cmd("PTTL").arg(key).cmd("DUMP").arg(key);
        }
        let values: Vec<(i64, Option<Vec<u8>>)> = read.query_async(&mut self.connection).await?;
        let dumped =
            |(ttl, bytes): (i64, Option<_>)| Some(DumpedValue { ttl: ttl.max(0), bytes: bytes? });
        Ok(values.into_iter().map(dumped).collect())
    }

    /// The keys that may differ from the seed.
    async fn candidate_keys(&mut self) -> Fallible<BTreeSet<KeyId>> {
        match self.changed_keys(DumpedValue::may_be_stream).await? {
            Some(keys) => Ok(keys),
            None => self.all_keys().await,
        }
    }

    /// Those of the server and of the seed. If they are many, their changes are tracked from now on.
    async fn all_keys(&mut self) -> Fallible<BTreeSet<KeyId>> {
        let mut count = 0;
        for database in self.used_databases().await? {
            self.select(database).await?;
            count += cmd("DBSIZE").query_async::<usize>(&mut self.connection).await?;
        }
        self.track(count).await?;
        let mut keys = BTreeSet::from_iter(self.seed.iter().map(|(key, _)| key.clone()));
        for database in self.used_databases().await? {
            self.select(database).await?;
            let names: Vec<Vec<u8>> =
                cmd("KEYS").arg("*").query_async(&mut self.connection).await?;
            keys.extend(names.into_iter().map(|name| (database, name)));
        }
        Ok(keys)
    }

    async fn track(&mut self, count: usize) -> Fallible<()> {
        self.events = None;
        if count >= TRACKED_MIN {
            self.events = Some(KeyEvents::subscribe(&self.client, self.connection.clone()).await?);
        }
        Ok(())
    }

    /// The keys that may differ from the seed, if they are known. `is_volatile` adds those that change
    /// without a notification, as the consumer groups of a stream do.
    async fn changed_keys(
        &mut self,
        is_volatile: fn(&DumpedValue) -> bool,
    ) -> Fallible<Option<BTreeSet<KeyId>>> {
        let Some(events) = &mut self.events else { return Ok(None) };
        let keys = events.take_after(&mut redis::pipe()).await?.zip(self.stray_keys.take());
        let volatile =
            self.seed.iter().filter(|(_, value)| is_volatile(value)).map(|(key, _)| key.clone());
        Ok(keys.map(|(keys, strays)| keys.into_iter().chain(strays).chain(volatile).collect()))
    }

    /// Makes the present keys the seed of the runs.
    pub(super) async fn save(&mut self) -> Fallible<()> {
        self.dump().await?;
        self.seeded_delays = self.count_delayed_jobs().await?;
        Ok(())
    }

    /// `None` before Redis 7, which has no functions.
    pub(super) async fn dump_functions(&mut self) -> Option<Vec<u8>> {
        cmd("FUNCTION").arg("DUMP").query_async(&mut self.connection).await.ok()
    }

    pub(super) async fn load_functions(&mut self, dump: Option<&[u8]>) -> Fallible<()> {
        let Some(dump) = dump else { return Ok(()) };
        Ok(cmd("FUNCTION").arg("RESTORE").arg(dump).exec_async(&mut self.connection).await?)
    }

    /// Makes these keys the seed, and the present contents.
    pub(super) async fn load(&mut self, dump: &RedisDump) -> Fallible<()> {
        if let Some(strays) = &mut self.stray_keys {
            strays.extend(
                dump.beyond(&self.seed).chain(self.seed.beyond(dump)).map(|(key, _)| key.clone()),
            );
        }
        self.seed = dump.clone();
        self.write_seed().await?;
        self.seeded_delays = self.count_delayed_jobs().await?;
        Ok(())
    }

    pub(super) async fn restore(&mut self) -> Fallible<()> {
        if self.read_counts().await? != self.counts {
            self.write_seed().await?;
        }
        while self.expirations.next().now_or_never().flatten().is_some() {}
        Ok(())
    }

    async fn write_seed(&mut self) -> Fallible<()> {
        let is_volatile = |value: &DumpedValue| {
            value.may_be_stream() || (1..2 * TTL_REFRESH.as_millis() as i64).contains(&value.ttl)
        };
        let changed = self
            .changed_keys(is_volatile)
            .await?
            .filter(|_| self.refreshed_at.elapsed() < TTL_REFRESH);
        let is_whole = changed.is_none();
        let keys =
            changed.unwrap_or_else(|| self.seed.iter().map(|(key, _)| key.clone()).collect());
        // In a transaction, so that a consumer in `XREADGROUP` never finds its stream missing.
        let mut write = redis::pipe();
        write.atomic();
        if is_whole {
            self.track(keys.len()).await?;
            self.refreshed_at = Instant::now();
            write.cmd("FLUSHALL").ignore();
        }
        let mut selected = None;
        for id @ (database, key) in &keys {
            if selected.replace(database) != Some(database) {
                write.cmd("SELECT").arg(database).ignore();
            }
            match self.seed.get(id) {
                Some(value) => write
                    .cmd("RESTORE")
                    .arg(key)
                    .arg(value.ttl)
                    .arg(&value.bytes)
                    .arg("REPLACE")
                    .ignore(),
                None => write.cmd("DEL").arg(key).ignore(),
            };
        }
        match &mut self.events {
            Some(events) => {
                let written = events.take_after(&mut write).await?;
                self.stray_keys = if is_whole {
                    Some(BTreeSet::new())
                } else {
                    written.map(|written| &written - &keys)
                };
            }
            None => write.exec_async(&mut self.connection).await?,
        }
        self.counts = self.read_counts().await?;
        Ok(())
    }

    async fn used_databases(&mut self) -> Fallible<Vec<u8>> {
        let info: InfoDict = cmd("INFO").arg("keyspace").query_async(&mut self.connection).await?;
        Ok((0..DATABASES)
            .filter(|number| info.contains_key(&format!("db{number}").as_str()))
            .collect())
    }

    /// The names of the keys that have expired since the last restore.
    pub(crate) async fn expired_keys(&mut self) -> Fallible<BTreeSet<Vec<u8>>> {
        let mut keys = BTreeSet::new();
        for _ in self.counts.1..self.read_counts().await?.1 {
            let Ok(Some(notice)) =
                time::timeout(waits::EXPIRY_NOTICE, self.expirations.next()).await
            else {
                break;
            };
            keys.insert(notice.get_payload_bytes().to_vec());
        }
        Ok(keys)
    }

    /// The keys in which more jobs wait for their time than in the seed.
    pub(crate) async fn delay_queues(&mut self) -> Fallible<BTreeSet<String>> {
        let counts = self.count_delayed_jobs().await?.into_iter();
        let grown = counts.filter(|(key, count)| {
            *count > self.seeded_delays.get(key).copied().unwrap_or_default()
        });
        Ok(grown.map(|(key, _)| key).collect())
    }

    /// Queues keep delayed jobs in a sorted set, scored by their time. Dramatiq has a hash.
    async fn count_delayed_jobs(&mut self) -> Fallible<BTreeMap<String, u64>> {
        let now = clock::unix_now();
        let mut counts = BTreeMap::new();
        if !self.has_worker {
            return Ok(counts);
        }
        for database in self.used_databases().await? {
            self.select(database).await?;
            for key in self.scan(["TYPE", "zset"]).await? {
                let name = String::from_utf8_lossy(&key).into_owned();

                let mut count = redis::pipe();
                if word_lists::DELAY_QUEUES.has_word_of(&name) {
                    count.cmd("ZCARD").arg(&key);
                } else if QUEUE_PREFIXES.iter().any(|prefix| name.starts_with(prefix)) {
                    continue;
                } else {
                    for unit in SCORES_PER_SECOND {
                        count.cmd("ZCOUNT").arg(&key).arg(now * unit).arg(2.0 * now * unit);
                    }
                }
                let count: Vec<u64> = count.query_async(&mut self.connection).await?;
                counts.insert(name, count.iter().sum());
            }
            for key in self.scan(["MATCH", "*.DQ.msgs"]).await? {
                let count = cmd("HLEN").arg(&key).query_async(&mut self.connection).await?;
                counts.insert(String::from_utf8_lossy(&key).into_owned(), count);
            }
        }
        Ok(counts)
    }

    async fn scan(&mut self, filter: [&str; 2]) -> Fallible<Vec<Vec<u8>>> {
        let mut keys = Vec::new();
        let mut cursor = 0;
        loop {
            let (next, found): (u64, Vec<Vec<u8>>) = cmd("SCAN")
                .arg(cursor)
                .arg(&filter)
                .arg(&["COUNT", "10000"])
                .query_async(&mut self.connection)
                .await?;
            keys.extend(found);
            cursor = next;
            if cursor == 0 {
                return Ok(keys);
            }
        }
    }

    /// How long a key has left, if it exists and has a TTL.
    pub(crate) async fn ttl(&mut self, (database, key): &KeyId) -> Fallible<Option<Duration>> {
        self.select(*database).await?;
        let ttl: i64 = cmd("PTTL").arg(key).query_async(&mut self.connection).await?;
        Ok(u64::try_from(ttl).ok().map(Duration::from_millis))
    }

    pub(crate) async fn set_ttl(&mut self, (database, key): &KeyId, ttl: Duration) -> Fallible<()> {
        self.select(*database).await?;
        Ok(cmd("EXPIRE").arg((key, ttl.as_secs())).exec_async(&mut self.connection).await?)
    }

    pub(crate) async fn delete(&mut self, (database, key): &KeyId) -> Fallible<()> {
        self.select(*database).await?;
        Ok(cmd("DEL").arg(key).exec_async(&mut self.connection).await?)
    }

    async fn select(&mut self, database: u8) -> Fallible<()> {
        Ok(cmd("SELECT").arg(database.min(DATABASES - 1)).exec_async(&mut self.connection).await?)
    }

    async fn read_counts(&mut self) -> Fallible<(u64, u64)> {
        let info: InfoDict = cmd("INFO").query_async(&mut self.connection).await?;
        let count = |name| info.get(name).unwrap_or_default();
        Ok((count("rdb_changes_since_last_save"), count("expired_keys")))
    }

    /// Ends a client's blocking command, as its timeout would.
    pub(crate) async fn unblock(&mut self, client: SocketAddr) -> Fallible<()> {
        let clients: String = cmd("CLIENT").arg("LIST").query_async(&mut self.connection).await?;
        let address = format!(" addr={client} ");
        for (id, _) in clients.lines().filter_map(|it| it.strip_prefix("id=")?.split_once(&address))
        {
            cmd("CLIENT").arg(("UNBLOCK", id)).exec_async(&mut self.connection).await?;
        }
        Ok(())
    }

    /// Whether the server reports that this client is blocked, as in `BLPOP`.
    pub(crate) async fn is_waiting(&mut self, client: SocketAddr) -> Fallible<bool> {
        let clients: String = cmd("CLIENT").arg("LIST").query_async(&mut self.connection).await?;
        let address = format!(" addr={client} ");
        let mut fields =
            clients.lines().filter(|it| it.contains(&address)).flat_map(|it| it.split(' '));
        Ok(fields.any(|field| field.strip_prefix("flags=").is_some_and(|it| it.contains('b'))))
    }
}

fn batches(keys: &[KeyId]) -> impl Iterator<Item = &[KeyId]> {
    keys.chunk_by(|one, other| one.0 == other.0).flat_map(|keys| keys.chunks(BATCH))
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn send(redis: &mut RedisSeed, line: &str) -> String {
        let reply = redis::Cmd::new()
            .arg(Vec::from_iter(line.split(' ')))
            .query_async::<redis::Value>(&mut redis.connection)
            .await;
        format!("{:?}", reply.unwrap())
    }

    #[tokio::test]
    async fn only_the_changed_keys_of_a_large_seed_are_read_and_restored() {
        let server = locklab_embedded::redis::start().await.unwrap();
        let redis = &mut RedisSeed::connect(&server, false).await.unwrap();
        let mut observer = RedisSeed::connect(&server, false).await.unwrap();
        let keys = String::from_iter((0..TRACKED_MIN).map(|number| format!(" key{number} 1")));
        for line in [
            &format!("MSET{keys}"),
            "XADD jobs 1 a b",
            "XGROUP CREATE jobs all 0",
            "XGROUP CREATECONSUMER jobs all one",
        ] {
            send(redis, line).await;
        }
        let first = redis.dump().await.unwrap();
        for line in [
            "CONFIG RESETSTAT",
            "INCR key1",
            "MOVE key2 3",
            "XREADGROUP GROUP all one STREAMS jobs >",
        ] {
            send(redis, line).await;
        }
        assert_eq!(redis.dump().await.unwrap().beyond(&first).count(), 3);
        redis.load(&first).await.unwrap();
        let statistics = send(redis, "INFO commandstats").await;
        assert!(
            statistics.contains("dump:calls=4,") && statistics.contains("restore:calls=3,"),
            "{statistics}"
        );
        for damage in ["SET new 1", "FLUSHALL", "DEL key7", "SWAPDB 0 1"] {
            send(redis, damage).await;
            redis.restore().await.unwrap();
            observer.events = None;
            let present = observer.dump().await.unwrap();
            assert_eq!(present.beyond(&first).chain(first.beyond(&present)).count(), 0, "{damage}");
        }
    }
}
