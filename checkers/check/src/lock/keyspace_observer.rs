//! Observes the keys of an embedded Redis, so that a command is judged by its effect and no script
//! has to be interpreted.
//!
//! *Pinning* extends every lease to an hour, and *expiring* deletes every key that has a TTL.
//! Together they let a case decide when a lease ends, however slow the machine is. While a command
//! runs, each lease has a TTL close to its real one again, because the command may read it.

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{DefaultHasher, Hash, Hasher},
    net::SocketAddr,
    ops::Range,
    sync::LazyLock,
};

use redis::{AsyncConnectionConfig, Script, aio::MultiplexedConnection};
use tokio::time::{Duration, Instant};

use crate::engine::{
    inconclusive::{Fallible, inconclusive},
    redis_command::KeyId,
    timestamps,
};
use locklab_embedded::Embedded;

static SNAPSHOT: LazyLock<Script> = LazyLock::new(|| Script::new(include_str!("keyspace.lua")));
const TIMEOUT: Option<Duration> = Some(Duration::from_secs(10));
/// Expiry times that differ by less are the same, in ms: before Redis 7.0, they are estimates.
const JITTER: i64 = 20;
/// A command that takes this share of a TTL to execute and observe may outlast the lease that it
/// creates.
const STALL: f64 = 0.9;
/// The range of TTLs that are pinned, as in `keyspace.lua`.
pub(crate) const PINNED: Range<Duration> = Duration::from_millis(100)..Duration::from_secs(1_800);
/// The length to which `keyspace.lua` cuts the names of keys.
const NAME_MAX: usize = 200;
/// How many entries of a key are tracked.
const ENTRIES_MAX: usize = 256;

type Row = (u8, Vec<u8>, String, String, Vec<u8>, i64, i64, i64, Vec<Vec<u8>>);

/// The hash of a member, field or value of a key. In a semaphore, it is one holder's permit.
pub(crate) type Entry = u64;

#[derive(Debug, Clone)]
pub(crate) struct Key {
    /// Its type, such as `string`.
    pub kind: String,
    pub digest: String,
    /// The start of its value, or of its items.
    pub content: String,
    /// The TTL that a worker last set.
    pub ttl: Option<Duration>,
    ttl_set_at: Instant,
    /// By the clock of Redis, in ms.
    expires_at: Option<i64>,
    entries: BTreeSet<Entry>,
}

/// What a command did.
#[derive(Debug, Clone, Default)]
pub(crate) struct Changes {
    pub effects: Vec<(KeyId, Effect)>,
    pub added: Vec<(KeyId, Vec<Entry>)>,
    pub removed: Vec<(KeyId, Vec<Entry>)>,
    /// The keys that got a TTL which is too short to be pinned, so that they expire in real time.
    pub cut: Vec<KeyId>,
    /// The start of each overwritten key's content, before and after.
    pub contents: Vec<(KeyId, [String; 2])>,
}

impl Changes {
    fn compare(&mut self, id: &KeyId, old: &BTreeSet<Entry>, new: &BTreeSet<Entry>) {
        for (list, entries) in [(&mut self.added, new - old), (&mut self.removed, old - new)] {
            list.extend((!entries.is_empty()).then(|| (id.clone(), Vec::from_iter(entries))));
        }
    }
}

/// What a command did to a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effect {
    Created,
    Overwritten,
    Deleted,
    /// Its expiry was moved.
    TtlChanged,
    /// It had no TTL and got one, or the reverse.
    TtlToggled,
}

impl Effect {
    pub(crate) fn is_store(self) -> bool {
        matches!(self, Self::Created | Self::Overwritten)
    }

    pub(crate) fn changes_value(self) -> bool {
        self.is_store() || self == Self::Deleted
    }
}

pub(crate) struct Keyspace {
    pub address: SocketAddr,
    /// As of the last snapshot.
    pub keys: BTreeMap<KeyId, Key>,
    /// The TTL that was set last on any key, even one that has expired since.
    pub last_ttl: Option<Duration>,
    /// Whether any key has held something like a clock reading.
    pub has_timestamps: bool,
    /// Whether such a reading counted whole seconds.
    pub has_whole_seconds: bool,
    /// Whether a worker has sent `WATCH`. From then on, a lease is pinned only once, because each
    /// change of its TTL would abort the transaction.
    pub is_watched: bool,
    /// Whether Locklab has stalled for so long that an unpinned lease may have expired.
    pub has_stalled: bool,
    /// What could not be observed, for the report.
    pub gaps: BTreeSet<&'static str>,
    /// While this key is parked, each command runs in its last millisecond.
    pub expiring: Option<KeyId>,
    /// When the first lease that is not pinned now expires.
    unpinned_until: Option<Instant>,
    is_pinned: bool,
    /// The TTL of the lock.
    lease: Duration,
    pub connection: MultiplexedConnection,
}

impl Keyspace {
    pub(crate) async fn connect(
        server: &Embedded,
        lease: Duration,
        is_pinned: bool,
    ) -> Fallible<Self> {
        let config = AsyncConnectionConfig::new()
            .set_connection_timeout(TIMEOUT)
            .set_response_timeout(TIMEOUT);
        let client = redis::Client::open(server.url())?;
        let connection = client.get_multiplexed_async_connection_with_config(&config).await?;
        Ok(Self {
            address: server.address(),
            keys: BTreeMap::new(),
            last_ttl: None,
            has_timestamps: false,
            has_whole_seconds: false,
            is_watched: false,
            has_stalled: false,
            gaps: BTreeSet::new(),
            expiring: None,
            unpinned_until: None,
            is_pinned,
            lease,
            connection,
        })
    }

    /// Gives each pinned lease a realistic TTL until the next [`Self::observe`]: what would be left
    /// of it, but enough for one command, and less than a renewal would set.
    pub(crate) async fn unpin(&mut self) -> Fallible<()> {
        if !self.is_pinned || self.is_watched {
            return Ok(());
        }
        for ((db, name), key) in &mut self.keys {
            let Some(ttl) = key.ttl.filter(|ttl| PINNED.contains(ttl)) else { continue };
            if key.kind == "hash with field TTLs" {
                continue;
            }
            let left = ttl.saturating_sub(key.ttl_set_at.elapsed());
            let left = left.clamp(ttl.mul_f64(0.6), ttl.mul_f64(0.9));
            let until = Instant::now() + left;
            let expires_at = (timestamps::since_epoch() + left).as_millis() as i64;
            let mut pipeline = redis::pipe();
            pipeline.cmd("SELECT").arg(*db).ignore().cmd("PEXPIREAT").arg(name).arg(expires_at);
            let (exists,): (bool,) = pipeline.query_async(&mut self.connection).await?;
            if exists {
                key.expires_at = Some(expires_at);
                self.unpinned_until = Some(self.unpinned_until.map_or(until, |it| it.min(until)));
            }
        }
        Ok(())
    }

    /// Takes a snapshot, and returns the effects of the command that was sent at `sent`.
    pub(crate) async fn observe(&mut self, sent: Instant) -> Fallible<Changes> {
        let effects = self.snapshot(if self.is_pinned { "pin" } else { "look" }, sent).await;
        self.has_stalled |= self.unpinned_until.take().is_some_and(|until| until <= Instant::now())
            || self.is_pinned && sent.elapsed() >= self.lease.mul_f64(STALL);
        effects
    }

    /// Ends every lease now.
    pub(crate) async fn expire(&mut self) -> Fallible<()> {
        self.snapshot("expire", Instant::now()).await.map(drop)
    }

    /// Returns the server to the state in which it started.
    pub(crate) async fn reset(&mut self) -> Fallible<()> {
        let mut pipeline = redis::pipe();
        // First, so that no command of a killed worker arrives afterwards.
        pipeline.cmd("CLIENT").arg(&["KILL", "TYPE", "normal"]).cmd("FLUSHALL");
        pipeline.cmd("SCRIPT").arg("FLUSH").exec_async(&mut self.connection).await?;
        // Servers before Redis 7.0 have no functions.
        redis::cmd("FUNCTION").arg("FLUSH").exec_async(&mut self.connection).await.ok();
        Ok(())
    }

    async fn snapshot(&mut self, action: &str, sent: Instant) -> Fallible<Changes> {
        let mut call = SNAPSHOT.prepare_invoke();
        call.arg(action);
        let snapshot: Option<(i64, Vec<Row>)> = call.invoke_async(&mut self.connection).await?;
        let Some((now, rows)) = snapshot else {
            return inconclusive("the worker created more than 1,000 keys");
        };
        let mut before = std::mem::take(&mut self.keys);
        let is_live = |key: &Key| key.expires_at.is_none_or(|at| at > now);
        let mut changes = Changes::default();
        for (db, name, kind, digest, content, left, expiry, pinned_expiry, items) in rows {
            if name.len() >= NAME_MAX {
                self.gaps.insert("keys were tracked by only the first 200 bytes of their names");
            }
            let id = (db, name);
            let expiry = (expiry >= 0).then_some(expiry);
            // An unchanged key may have expired between being listed and the end of the script.
            let old = before.remove(&id).filter(|old| is_live(old) || old.digest == digest);
            let ttl_effect = match (old.as_ref().and_then(|old| old.expires_at), expiry) {
                (Some(old), Some(new)) if (new - old).abs() > JITTER => Some(Effect::TtlChanged),
                (Some(_), None) | (None, Some(_)) => Some(Effect::TtlToggled),
                _ => None,
            };
            let effect = match &old {
                None => Some(Effect::Created),
                Some(old) if old.digest != digest => Some(Effect::Overwritten),
                Some(_) => ttl_effect,
            };
            if items.len() > ENTRIES_MAX {
                self.gaps.insert("only some entries of a large key were tracked");
            }
            let entries = items.iter().take(ENTRIES_MAX).map(|item| entry(&id, item)).collect();
            changes.compare(&id, old.as_ref().map_or(&BTreeSet::new(), |it| &it.entries), &entries);
            let content = String::from_utf8_lossy(&content).into_owned();
            if let Some(old) = old.as_ref().filter(|_| effect == Some(Effect::Overwritten)) {
                changes.contents.push((id.clone(), [old.content.clone(), content.clone()]));
            }
            let (mut ttl, mut ttl_set_at) =
                old.map_or((None, sent), |old| (old.ttl, old.ttl_set_at));
            if ttl_effect.is_some() {
                ttl_set_at = sent;
                ttl = u64::try_from(left).ok().map(|left| requested_ttl(left, sent.elapsed()));
                self.last_ttl = ttl.or(self.last_ttl);
                changes.cut.extend(ttl.is_some_and(|ttl| ttl < PINNED.start).then(|| id.clone()));
            }
            changes.effects.extend(effect.map(|effect| (id.clone(), effect)));
            let expires_at = (pinned_expiry >= 0).then_some(pinned_expiry);
            self.has_timestamps |= timestamps::may_contain(&content);
            self.has_whole_seconds |=
                timestamps::find(&content).iter().any(|it| it.has_second_resolution);
            self.keys
                .insert(id, Key { kind, digest, content, ttl, ttl_set_at, expires_at, entries });
        }
        for (id, key) in before.into_iter().filter(|(_, key)| is_live(key)) {
            changes.compare(&id, &key.entries, &BTreeSet::new());
            changes.effects.push((id, Effect::Deleted));
        }
        Ok(changes)
    }
}

fn entry(key: &KeyId, item: &[u8]) -> Entry {
    let mut hasher = DefaultHasher::new();
    (key, item).hash(&mut hasher);
    hasher.finish()
}

/// The roundest TTL that has `left` ms remaining after at most `elapsed`.
fn requested_ttl(left: u64, elapsed: Duration) -> Duration {
    let max = left.saturating_add(elapsed.as_millis() as u64 + 2);
    let rounded = [1_000, 100, 10].map(|unit| left.div_ceil(unit).saturating_mul(unit));
    Duration::from_millis(rounded.into_iter().find(|ttl| *ttl <= max).unwrap_or(left))
}
