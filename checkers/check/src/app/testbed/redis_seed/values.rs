//! Reads the values of keys, and how they differ from the seed.

use std::collections::{BTreeMap, BTreeSet};

use redis::cmd;
use serde_json::{Value, json};

use super::{RedisSeed, batches};
use crate::{
    app::{
        model::{
            encoding,
            redis_key::{self, KeyChange},
        },
        project::ignored_data::Ignored,
        testbed::redis_dump::DumpedValue,
    },
    engine::{
        inconclusive::{Fallible, inconclusive},
        redis_command::KeyId,
    },
};

/// Holds a value of the seed while that is read.
const SCRATCH_KEY: &[u8] = b"locklab:seed-value";
/// The most keys that one run may change, and their dumped bytes.
const CHANGES_MAX: usize = 10_000;
const CHANGED_BYTES_MAX: usize = 16 << 20;

impl RedisSeed {
    /// The keys whose values differ from the seed.
    pub(crate) async fn changes(&mut self, ignored: &Ignored) -> Fallible<Vec<KeyChange>> {
        let candidates = self.candidate_keys().await?;
        let keys =
            Vec::from_iter(candidates.iter().filter(|(_, key)| !ignored.has_key(key)).cloned());
        self.stray_keys = Some(candidates);

        let mut changes = Vec::new();
        let mut size = 0;
        for keys in batches(&keys) {
            for (key, present) in keys.iter().zip(self.dump_batch(keys).await?) {
                let seeded = self.seed.get(key).cloned();
                let versions = [seeded.as_deref(), present.as_ref()];
                if versions[0].map(|it| &it.bytes) == versions[1].map(|it| &it.bytes) {
                    continue;
                }
                size += versions.iter().flatten().map(|it| it.bytes.len()).sum::<usize>();
                if size > CHANGED_BYTES_MAX || changes.len() == CHANGES_MAX {
                    return inconclusive(format!(
                        "one run changed more than {CHANGES_MAX} Redis keys, or {} MiB of them. \
                         Use less data, or pass --ignore '{}', which also hides their races",
                        CHANGED_BYTES_MAX >> 20,
                        redis_key::pattern(&key.1)
                    ));
                }

                let old = match &seeded {
                    Some(value) => self.read_dumped(value).await?,
                    None => None,
                };
                let new = self.read(key).await?;
                let has_ttl = versions.iter().flatten().any(|it| it.ttl > 0);
                // Equal values may have different dumps.
                if old != new {
                    changes.push(KeyChange { key: key.clone(), old, new, has_ttl });
                }
            }
        }
        Ok(changes)
    }

    async fn read_dumped(&mut self, value: &DumpedValue) -> Fallible<Option<Value>> {
        let scratch = (0, SCRATCH_KEY.to_vec());
        self.select(scratch.0).await?;
        cmd("RESTORE")
            .arg((SCRATCH_KEY, 0, &value.bytes, "REPLACE"))
            .exec_async(&mut self.connection)
            .await?;
        let value = self.read(&scratch).await?;
        self.delete(&scratch).await?;
        Ok(value)
    }

    /// `None` if the key does not exist.
    pub(crate) async fn read(&mut self, (database, key): &KeyId) -> Fallible<Option<Value>> {
        self.select(*database).await?;
        let kind: String = cmd("TYPE").arg(key).query_async(&mut self.connection).await?;

        let (name, arguments): (_, &[&str]) = match kind.as_str() {
            "string" => ("MGET", &[]),
            "hash" => ("HGETALL", &[]),
            "set" => ("SMEMBERS", &[]),
            "list" => ("LRANGE", &["0", "-1"]),
            "zset" => ("ZRANGE", &["0", "-1", "WITHSCORES"]),
            "stream" => return self.read_stream(key).await.map(Some),
            "ReJSON-RL" => ("JSON.MGET", &["."]),
            _ => {
                let dump: Option<Vec<u8>> =
                    cmd("DUMP").arg(key).query_async(&mut self.connection).await?;
                return Ok(dump.map(|bytes| encoding::text(&bytes).into()));
            }
        };
        let elements: Vec<Option<Vec<u8>>> =
            cmd(name).arg(key).arg(arguments).query_async(&mut self.connection).await?;
        let texts = elements.iter().flatten().map(|it| encoding::text(it));
        let mut texts: Vec<String> = texts.collect();
        Ok(match kind.as_str() {
            "string" | "ReJSON-RL" => texts.pop().map(Value::String),
            "hash" | "zset" => {
                let pairs = texts.as_chunks().0.iter().map(|[name, value]| (name, value));
                Some(json!(pairs.collect::<BTreeMap<_, _>>()))
            }
            "set" => Some(json!(BTreeSet::from_iter(texts))),
            _ => Some(json!(texts)),
        })
    }

    /// Its entries without their ids, which are times.
    async fn read_stream(&mut self, key: &[u8]) -> Fallible<Value> {
        type Entry = (String, BTreeMap<Vec<u8>, Vec<u8>>);
        let entries: Vec<redis::Value> =
            cmd("XRANGE").arg((key, "-", "+")).query_async(&mut self.connection).await?;
        let entry = |entry| {
            let (_, fields): Entry = redis::from_redis_value(entry)?;
            Ok(Value::from_iter(
                fields.iter().map(|(name, it)| (encoding::text(name), encoding::text(it))),
            ))
        };
        entries.into_iter().map(entry).collect()
    }
}
