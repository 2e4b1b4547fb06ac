//! The keys of Redis at one time. The dumps of a recording share what has not changed, so copying
//! and comparing them costs about as much as their difference.

use std::{
    collections::BTreeMap,
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
    rc::Rc,
};

use serde::{Deserialize, Serialize};

use crate::engine::redis_command::KeyId;

const SHARDS: u64 = 1_024;

#[derive(PartialEq, Eq)]
pub(super) struct DumpedValue {
    /// In ms, or 0 if it has none.
    pub ttl: i64,
    /// The reply of `DUMP`.
    pub bytes: Vec<u8>,
}

impl DumpedValue {
    /// By its RDB type. One that is newer than those of Redis 7.4 may be a stream too.
    pub(super) fn may_be_stream(&self) -> bool {
        matches!(self.bytes.first(), Some(15 | 19 | 21 | 26..))
    }
}

/// As a cached seed stores it.
type StoredKey = (KeyId, i64, Vec<u8>);
type Shard = BTreeMap<KeyId, Rc<DumpedValue>>;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(from = "Vec<StoredKey>", into = "Vec<StoredKey>")]
pub(crate) struct RedisDump {
    shards: BTreeMap<u64, Rc<Shard>>,
    size: usize,
}

impl From<Vec<StoredKey>> for RedisDump {
    fn from(keys: Vec<StoredKey>) -> Self {
        let mut dump = Self::default();
        for (key, ttl, bytes) in keys {
            dump.set(&key, Some(DumpedValue { ttl, bytes }));
        }
        dump
    }
}

impl From<RedisDump> for Vec<StoredKey> {
    fn from(dump: RedisDump) -> Self {
        dump.iter().map(|(key, value)| (key.clone(), value.ttl, value.bytes.clone())).collect()
    }
}

fn shard_of(key: &KeyId) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(key) % SHARDS
}

impl RedisDump {
    pub(super) fn iter(&self) -> impl Iterator<Item = (&KeyId, &Rc<DumpedValue>)> {
        self.shards.values().flat_map(|shard| shard.iter())
    }

    pub(super) fn get(&self, key: &KeyId) -> Option<&Rc<DumpedValue>> {
        self.shards.get(&shard_of(key))?.get(key)
    }

    /// A key whose value is unchanged keeps its longer TTL.
    pub(super) fn set(&mut self, key: &KeyId, value: Option<DumpedValue>) {
        let shard = self.shards.entry(shard_of(key)).or_default();
        let is_same = |(old, new): (&Rc<DumpedValue>, &DumpedValue)| {
            old.bytes == new.bytes && old.ttl >= new.ttl && (old.ttl == 0) == (new.ttl == 0)
        };
        if shard.get(key).zip(value.as_ref()).is_some_and(is_same) {
            return;
        }
        let size = |value: &DumpedValue| key.1.len() + value.bytes.len();
        self.size += value.as_ref().map_or(0, size);
        let old = match value {
            Some(value) => Rc::make_mut(shard).insert(key.clone(), Rc::new(value)),
            None => Rc::make_mut(shard).remove(key),
        };
        self.size -= old.as_deref().map_or(0, size);
    }

    /// The bytes of its keys and values.
    pub(super) fn size(&self) -> usize {
        self.size
    }

    /// Its keys that another dump lacks, or has with another value.
    pub(super) fn beyond<'a>(
        &'a self,
        other: &'a Self,
    ) -> impl Iterator<Item = (&'a KeyId, &'a Rc<DumpedValue>)> {
        let unshared = self.shards.iter().filter(|(number, shard)| {
            other.shards.get(number).is_none_or(|other| !Rc::ptr_eq(shard, other))
        });
        unshared
            .flat_map(|(_, shard)| shard.iter())
            .filter(|(key, value)| other.get(key) != Some(value))
    }

    /// The bytes that it does not share with an earlier dump.
    pub(super) fn size_beyond(&self, earlier: &Self) -> usize {
        self.beyond(earlier).map(|(key, value)| key.1.len() + value.bytes.len()).sum()
    }
}
