//! The idempotency store in Redis. The key `answer:{generation}:{key}` includes the generation, so
//! that a reset invalidates the stored result.

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use tokio::time::Duration;

use super::{RedisStock, scripts};
use crate::{
    product::Product,
    stock::idempotency::{IdempotencyRecord, IdempotencyState, IdempotencyStore, StoredResult},
};
use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{RedisClient, RedisKey, ScriptCall},
    },
    error::{BackendError, Cause},
};

/// The Redis key of a result.
pub fn answer_key<'a>(
    redis: &'a RedisClient,
    key: &'a IdempotencyRecord,
) -> RedisKey<'a, &'a IdempotencyRecord> {
    redis.key_beside(key.product.as_str(), "answer:", key)
}

/// How long the result is kept, in ms.
pub fn ttl_ms(key: &IdempotencyRecord) -> u64 {
    key.ttl.as_millis() as u64
}

/// How many results one pipeline deletes at a reset.
const DELETE_BATCH: usize = 500;

/// The in-flight marker, stored while a request executes the order. Unlike a result, it does not
/// begin with a brace.
fn in_progress_marker(key: &IdempotencyRecord) -> String {
    format!("under way: {}", key.claim.as_str())
}

/// Writes a result as JSON.
///
/// # Errors
/// None is known to happen.
pub fn encode(answer: &StoredResult) -> Result<String, BackendError> {
    serde_json::to_string(answer).map_err(refused)
}

/// Reads a result from JSON.
///
/// # Errors
/// [`BackendError::Refused`]: the text is not a stored result, so another program wrote it.
pub fn decode(text: &str) -> Result<StoredResult, BackendError> {
    serde_json::from_str(text).map_err(refused)
}

/// What the consumer of a queue has measured for an order.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct ServiceTimes {
    /// When it began to serve the order, by the clock of Redis.
    pub started_us: u64,
    pub work_us: u64,
}

/// A result as it is stored. A reader that expects only the result ignores the times.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct TimedResult {
    #[serde(flatten)]
    pub result: StoredResult,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<ServiceTimes>,
}

impl TimedResult {
    pub(super) fn encode(&self) -> Result<String, BackendError> {
        serde_json::to_string(self).map_err(refused)
    }
}

/// The error for a rejection by Redis. Malformed data or replies count as one.
pub fn refused(cause: impl Into<Cause>) -> BackendError {
    BackendError::Refused { backend: "redis", cause: cause.into() }
}

impl RedisStock {
    /// Stores a result, unless there is one. Returns the one that counts.
    pub(crate) async fn conclude_timed(
        &self,
        key: &IdempotencyRecord,
        result: &TimedResult,
    ) -> Result<StoredResult, BackendError> {
        let mut conclude = ScriptCall::of(&scripts::CONCLUDE_ORDER, 1);
        conclude.arg(answer_key(&self.redis, key)).arg(result.encode()?).arg(ttl_ms(key));
        let stored: String = self.redis.script(Op::Answer, &conclude).await?;
        decode(&stored)
    }

    /// The key of the list that names the results of a product.
    fn result_index_key<'a>(&'a self, product: &'a Product) -> RedisKey<'a, &'a Product> {
        self.redis.key("locklab:answers:", product)
    }

    /// Deletes all results of one generation of a product, in several pipelines: there may be many,
    /// and Redis serves others in between.
    pub(super) async fn delete_idempotency_keys(
        &self,
        product: &Product,
        generation: &str,
    ) -> Result<(), BackendError> {
        let mut list = redis::cmd("LRANGE");
        list.arg(self.result_index_key(product)).arg(0).arg(DELETE_BATCH - 1);
        loop {
            let listed: Vec<String> = self.redis.command(Op::Reset, &list).await?;
            if listed.is_empty() {
                return Ok(());
            }
            let mut pipeline = redis::pipe();
            let delete = pipeline.cmd("DEL").ignore();
            for (_, name) in listed.iter().filter_map(|listed| listed.split_once(' ')) {
                let answer = format!("{generation}:{name}");
                delete.arg(self.redis.key_beside(product.as_str(), "answer:", answer));
            }
            pipeline.ltrim(self.result_index_key(product), DELETE_BATCH as isize, -1).ignore();
            let () = self.redis.pipeline(Op::Reset, &pipeline).await?;
        }
    }
}

#[async_trait]
impl IdempotencyStore for RedisStock {
    async fn begin(
        &self,
        key: &IdempotencyRecord,
        ttl: Duration,
    ) -> Result<IdempotencyState, BackendError> {
        let mut begin = ScriptCall::of(&scripts::BEGIN_ORDER, 2);
        begin.arg(answer_key(&self.redis, key)).arg(self.result_index_key(&key.product));
        begin.arg(in_progress_marker(key)).arg(ttl.as_millis().max(1) as u64);
        begin.arg(key.name.as_str()).arg(ttl_ms(key));
        // This replays a sale whose original request may have got no response.
        let is_answered = |stored: &String| stored.starts_with('{');
        let stored = self.redis.acked_script(Op::Answer, &begin, is_answered).await?;
        Ok(match stored.as_bytes().first() {
            None => IdempotencyState::First,
            Some(b'{') => IdempotencyState::Answered(decode(&stored)?),
            Some(_) => IdempotencyState::UnderWay,
        })
    }

    async fn conclude(
        &self,
        key: &IdempotencyRecord,
        answer: StoredResult,
    ) -> Result<StoredResult, BackendError> {
        self.conclude_timed(key, &TimedResult { result: answer, times: None }).await
    }

    async fn abandon(&self, key: &IdempotencyRecord) -> Result<(), BackendError> {
        let mut abandon = ScriptCall::of(&scripts::ABANDON_ORDER, 1);
        abandon.arg(answer_key(&self.redis, key)).arg(in_progress_marker(key));
        self.redis.script::<i64>(Op::Answer, &abandon).await.map(|_| ())
    }
}
