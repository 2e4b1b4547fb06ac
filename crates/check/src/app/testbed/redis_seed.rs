//! Locklab's own connection to the embedded Redis: restores and reads its keys, and sees what
//! waits or expires.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::SocketAddr,
    rc::Rc,
};

use futures_util::{FutureExt, StreamExt};
use locklab_embedded::Embedded;
use redis::{
    AsyncConnectionConfig, InfoDict,
    aio::{MultiplexedConnection, PubSubStream},
    cmd,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::time::{self, Duration};

use crate::{
    app::{
        model::{clock, encoding, word_lists},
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

/// A key, its TTL in ms, and its serialized value.
type DumpedKey = (KeyId, i64, Vec<u8>);

/// The dumps of a recording share the keys that have not changed.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(from = "Vec<DumpedKey>", into = "Vec<DumpedKey>")]
pub(crate) struct RedisDump(Vec<Rc<DumpedKey>>);

impl From<Vec<DumpedKey>> for RedisDump {
    fn from(keys: Vec<DumpedKey>) -> Self {
        Self(keys.into_iter().map(Rc::new).collect())
    }
}

impl From<RedisDump> for Vec<DumpedKey> {
    fn from(dump: RedisDump) -> Self {
        dump.0.into_iter().map(Rc::unwrap_or_clone).collect()
    }
}

impl RedisDump {
    /// The bytes that it does not share with an earlier dump.
    pub(super) fn size_beyond(&self, earlier: &Self) -> usize {
        let shared: BTreeSet<*const DumpedKey> = earlier.0.iter().map(Rc::as_ptr).collect();
        let own = self.0.iter().filter(|key| !shared.contains(&Rc::as_ptr(key)));
        size_of_val(&self.0[..])
            + own.map(|dumped| dumped.0.1.len() + dumped.2.len()).sum::<usize>()
    }
}

pub(crate) struct RedisSeed {
    connection: MultiplexedConnection,
    expirations: PubSubStream,
    /// The commands that bring the seed back.
    restore: redis::Pipeline,
    /// The server's counts of writes and of expired keys, after the last restore.
    counts: (u64, u64),
    /// The delayed jobs of the seed, such as recurring ones.
    seeded_delays: BTreeMap<String, u64>,
}

impl RedisSeed {
    pub(crate) async fn connect(server: &Embedded) -> Fallible<Self> {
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
            restore: redis::pipe(),
            counts: (0, 0),
            seeded_delays: BTreeMap::new(),
        })
    }

    pub(crate) async fn dump(&mut self) -> Fallible<RedisDump> {
        let mut dump = Vec::new();
        let mut size = 0;
        for database in self.used_databases().await? {
            self.select(database).await?;
            let keys: Vec<Vec<u8>> = cmd("KEYS").arg("*").query_async(&mut self.connection).await?;
            for keys in keys.chunks(BATCH) {
                let mut read = redis::pipe();
                for key in keys {
                    read.cmd("PTTL").arg(key).cmd("DUMP").arg(key);
                }
                let values: Vec<(i64, Option<Vec<u8>>)> =
                    read.query_async(&mut self.connection).await?;
                for (key, (ttl, value)) in keys.iter().zip(values) {
                    let Some(value) = value else { continue };
                    size += key.len() + value.len();
                    if size > SEED_MAX {
                        return inconclusive("Redis holds more than 256 MiB. Store less");
                    }
                    dump.push(((database, key.clone()), ttl.max(0), value));
                }
            }
        }
        Ok(dump.into())
    }

    async fn used_databases(&mut self) -> Fallible<Vec<u8>> {
        let info: InfoDict = cmd("INFO").arg("keyspace").query_async(&mut self.connection).await?;
        Ok((0..DATABASES)
            .filter(|number| info.contains_key(&format!("db{number}").as_str()))
            .collect())
    }

    /// Brings a dump up to date. A key whose value is unchanged keeps its TTL.
    pub(super) async fn update(&mut self, dump: &mut RedisDump) -> Fallible<()> {
        let counts = self.read_counts().await?;
        if mem::replace(&mut self.counts, counts) == counts && !dump.0.is_empty() {
            return Ok(());
        }
        let earlier = mem::replace(dump, self.dump().await?);
        let earlier: BTreeMap<&KeyId, &Rc<DumpedKey>> =
            earlier.0.iter().map(|dumped| (&dumped.0, dumped)).collect();
        for dumped in &mut dump.0 {
            if let Some(same) =
                earlier.get(&dumped.0).filter(|same| same.2 == dumped.2 && same.1 >= dumped.1)
            {
                *dumped = Rc::clone(same);
            }
        }
        Ok(())
    }

    /// Makes these keys the seed, and the present contents.
    pub(crate) async fn load(&mut self, dump: &RedisDump) -> Fallible<()> {
        self.remember(dump);
        Ok(self.restore.exec_async(&mut self.connection).await?)
    }

    /// Makes the present keys the seed.
    pub(crate) async fn save(&mut self) -> Fallible<()> {
        let dump = self.dump().await?;
        self.remember(&dump);
        self.save_loaded().await
    }

    /// Notes that the seed is in place.
    pub(super) async fn save_loaded(&mut self) -> Fallible<()> {
        self.seeded_delays = self.count_delayed_jobs().await?;
        self.counts = self.read_counts().await?;
        Ok(())
    }

    fn remember(&mut self, dump: &RedisDump) {
        self.restore.clear();
        // In a transaction, so that a consumer in `XREADGROUP` never finds its stream missing.
        self.restore.atomic().cmd("FLUSHALL");
        for ((database, key), ttl, value) in dump.0.iter().map(Rc::as_ref) {
            self.restore.cmd("SELECT").arg(database);
            self.restore.cmd("RESTORE").arg(key).arg(ttl).arg(value).arg("REPLACE");
        }
    }

    pub(crate) async fn restore(&mut self) -> Fallible<()> {
        if self.read_counts().await? != self.counts {
            self.restore.exec_async(&mut self.connection).await?;
            self.counts = self.read_counts().await?;
        }
        while self.expirations.next().now_or_never().flatten().is_some() {}
        Ok(())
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

    /// `None` if the key does not exist, or is of a type that is not compared.
    pub(crate) async fn read(&mut self, (database, key): &KeyId) -> Fallible<Option<Value>> {
        self.select(*database).await?;
        let kind: String = cmd("TYPE").arg(key).query_async(&mut self.connection).await?;

        let (name, arguments): (_, &[&str]) = match kind.as_str() {
            "string" => ("MGET", &[]),
            "hash" => ("HGETALL", &[]),
            "set" => ("SMEMBERS", &[]),
            "list" => ("LRANGE", &["0", "-1"]),
            "zset" => ("ZRANGE", &["0", "-1", "WITHSCORES"]),
            _ => return Ok(None),
        };
        let elements: Vec<Option<Vec<u8>>> =
            cmd(name).arg(key).arg(arguments).query_async(&mut self.connection).await?;
        let texts = elements.iter().flatten().map(|it| encoding::text(it));
        let mut texts: Vec<String> = texts.collect();
        Ok(match kind.as_str() {
            "string" => texts.pop().map(Value::String),
            "hash" | "zset" => {
                let pairs = texts.as_chunks().0.iter().map(|[name, value]| (name, value));
                Some(json!(pairs.collect::<BTreeMap<_, _>>()))
            }
            "set" => Some(json!(BTreeSet::from_iter(texts))),
            _ => Some(json!(texts)),
        })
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

    /// Whether the server reports that this client is blocked, as in `BLPOP`.
    pub(crate) async fn is_waiting(&mut self, client: SocketAddr) -> Fallible<bool> {
        let clients: String = cmd("CLIENT").arg("LIST").query_async(&mut self.connection).await?;
        let address = format!(" addr={client} ");
        let mut fields =
            clients.lines().filter(|it| it.contains(&address)).flat_map(|it| it.split(' '));
        Ok(fields.any(|field| field.strip_prefix("flags=").is_some_and(|it| it.contains('b'))))
    }
}
