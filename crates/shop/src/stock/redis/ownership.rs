//! What stays known about this shop when Redis loses keys.
//!
//! - `locklab:products` is a sorted set of the products, by the time at which each expires. It shows
//!   whose keys are left when a ledger was evicted. It has no TTL, so no `volatile-*` policy evicts
//!   it.
//! - `locklab:shop` is a random id. Every generation begins with it, and claims at other lock
//!   services are tagged with it. Each process remembers it, and restores it after a flush.
//!
//! In a cluster, these keys may be at another node than a product. So a failure to reach them fails
//! no reset.

use redis::FromRedisValue;

use super::{ForeignKey, RedisStock, ledger_key, scripts};
use crate::{
    product::Product,
    stock::ledger::{Generation, SHOP_ID_DIGITS},
};
use locklab_locks::{
    clients::{metrics::Op, redis::ScriptCall},
    error::BackendError,
};

const PRODUCTS_KEY: &str = "locklab:products";
const SHOP_KEY: &str = "locklab:shop";
/// The most entries of the set. Beyond that, those that expire first are removed.
const ENTRIES_MAX: u32 = 100_000;
/// The score of a product that never expires.
const NEVER: u64 = 1 << 40;

impl RedisStock {
    /// Runs a script that changes a product's keys only if they are Locklab's. `call` gets the
    /// product's entry, which is looked up only if the ledger is missing.
    pub(super) async fn on_own_keys<T: FromRedisValue + Send>(
        &self,
        product: &Product,
        call: impl Fn(&str) -> ScriptCall<'static>,
    ) -> Result<T, BackendError> {
        let result = ForeignKey::check(self.redis.script(Op::Reset, &call("")).await?);
        if result.is_ok() {
            return result;
        }
        let mut read = ScriptCall::of(&scripts::READ_ENTRY, 1);
        read.arg(self.redis.key(PRODUCTS_KEY, "")).arg(product.as_str()).arg(NEVER);
        let entry: String = self.redis.script(Op::Reset, &read).await?;
        if entry.is_empty() {
            return result;
        }
        ForeignKey::check(self.redis.script(Op::Reset, &call(&entry)).await?)
    }

    /// Records that these products are Locklab's, each for its TTL in ms, or with -1 for ever.
    pub(super) async fn register(&self, op: Op, products: &[(&Product, i64)]) {
        let mut write = ScriptCall::of(&scripts::WRITE_ENTRIES, 1);
        write.arg(self.redis.key(PRODUCTS_KEY, "")).arg(ENTRIES_MAX).arg(NEVER);
        for (product, ttl_ms) in products {
            write.arg(product.as_str()).arg(*ttl_ms);
        }
        if let Err(error) = self.redis.script::<()>(op, &write).await {
            tracing::debug!(%error, "could not update the set of products");
        }
    }

    /// The shop's id, as this process last saw it.
    pub(super) async fn shop_id(&self) -> String {
        let known = self.shop_id.lock().clone();
        match known {
            Some(id) => id,
            None => self.agree_on_shop_id(Op::Reset).await,
        }
    }

    /// Adopts the id that Redis has. If it has none, stores that of this process.
    pub(super) async fn agree_on_shop_id(&self, op: Op) -> String {
        let known = self.shop_id.lock().clone();
        let own = known.unwrap_or_else(|| Generation::begun_at("").shop_id().to_owned());
        let mut agree = ScriptCall::of(&scripts::AGREE_ON_ID, 1);
        agree.arg(self.redis.key(SHOP_KEY, "")).arg(&own);
        let stored = self.redis.script::<String>(op, &agree).await.ok();
        let is_id =
            |id: &String| id.len() == SHOP_ID_DIGITS && id.bytes().all(|it| it.is_ascii_hexdigit());
        let id = stored.filter(is_id).unwrap_or(own);
        self.shop_id.lock().insert(id).clone()
    }

    /// The id in a product's last generation, even while it is closed. Without a ledger, the id of
    /// the shop.
    pub(super) async fn shop_id_in_ledger(
        &self,
        product: &Product,
    ) -> Result<String, BackendError> {
        let mut hmget = redis::cmd("HMGET");
        hmget.arg(ledger_key(&self.redis, product)).arg("generation").arg("closed");
        let (open, closed): (Option<String>, Option<String>) =
            self.redis.command(Op::Reset, &hmget).await?;
        Ok(match open.filter(|open| !open.is_empty()).or(closed) {
            Some(last) => Generation(last).shop_id().to_owned(),
            None => self.shop_id().await,
        })
    }
}
