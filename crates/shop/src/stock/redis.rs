//! The Redis store: stock, ledger and history.
//!
//! - `inventory:{product}` is the stock, a plain number.
//! - `ledger:{product}` is a hash. `initial` and `sold` count units. `generation` changes with
//!   every reset, and is empty during one. `lost:{strategy}` counts units that lost updates have
//!   put back, and that are not oversold yet. `fencing.lua` lists the fields for tokens.
//! - `history:{product}` is a list of records, and `recorded:{product}` counts them. The count is
//!   not in the ledger, because a client that watches the ledger would mistake a new record for a
//!   sale.
//! - `locklab:histories` is a sorted set of the histories, by the time at which each was last added to.
//!
//! Another application may use the same names as a product's keys. No script changes them unless
//! the ledger has a `generation`, or `ownership.rs` knows the product.
//!
//! In a cluster, the product is in braces, so that one script can use all of its keys. The sorted set
//! may be at another node there, and has the names of the products instead.

mod foreign_key;
mod histories;
mod idempotency;
mod ownership;
mod reply;
mod scripts;

use std::{collections::HashMap, sync::Arc};

use async_trait::async_trait;
use foldhash::fast::RandomState;
use parking_lot::Mutex;
use tokio::time::{Duration, Instant};

pub use self::foreign_key::ForeignKey;
pub(crate) use self::idempotency::{ServiceTimes, TimedResult};
pub use self::idempotency::{answer_key, decode, encode, refused, ttl_ms};
use self::{histories::HISTORIES_KEY, reply::Reply};
use crate::{
    measure::clock,
    product::{Item, Product},
    stock::{
        AuditInput, PendingRecord, Stock, StoreTime, WriteOutcome,
        generations::GenerationCache,
        idempotency::IdempotencyRecord,
        ledger::{Generation, Sale, Sold, StockSnapshot, Tally},
    },
    strategy::{StrategyId, server::Store},
};
use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{RedisClient, RedisKey, ScriptCall, short_command},
    },
    error::BackendError,
    token::OwnerToken,
};

/// How many products have their expiry prolonged by one pipeline.
const EXPIRE_BATCH: usize = 250;

/// The products in one Redis.
pub struct RedisStock {
    redis: Arc<RedisClient>,
    /// How many records are kept of each product.
    records_max: u32,
    /// The idle expiry of products; none with [`Duration::MAX`].
    keep: Duration,
    /// The generations of products that have no history slot, and when that was detected.
    without_history_slot: Mutex<HashMap<String, Instant, RandomState>>,
    /// The shop's id, once Redis was asked for it.
    shop_id: Mutex<Option<String>>,
    generations: GenerationCache,
}

impl RedisStock {
    /// The products in this Redis, with at most `records_max` records of each.
    #[must_use]
    pub fn new(redis: Arc<RedisClient>, records_max: u32) -> Self {
        Self {
            redis,
            records_max,
            keep: Duration::MAX,
            without_history_slot: Mutex::default(),
            shop_id: Mutex::default(),
            generations: GenerationCache::default(),
        }
    }

    /// Sets the default idle expiry of products, which a reset can override.
    #[must_use]
    pub fn keeping(self, keep: Duration) -> Self {
        Self { keep, ..self }
    }

    fn stock<'a>(&'a self, product: &'a Product) -> RedisKey<'a, &'a Product> {
        stock_key(&self.redis, product)
    }

    fn ledger<'a>(&'a self, product: &'a Product) -> RedisKey<'a, &'a Product> {
        ledger_key(&self.redis, product)
    }

    fn history<'a>(&'a self, product: &'a Product) -> RedisKey<'a, &'a Product> {
        self.redis.key("history:", product)
    }

    fn recorded<'a>(&'a self, product: &'a Product) -> RedisKey<'a, &'a Product> {
        self.redis.key("recorded:", product)
    }

    /// Puts a product on sale. The script adds the mark of the server to the `generation`.
    async fn write_stock(
        &self,
        product: &Product,
        stock: u64,
        condition: &str,
        generation: Generation,
        keep: Option<Duration>,
    ) -> Result<bool, BackendError> {
        let generation = generation.in_shop(&self.shop_id().await);
        let reset = |entry: &str| {
            // In a cluster, this key is never set, and the script relies on that.
            let histories = self.redis.key_beside(product.as_str(), HISTORIES_KEY, "");
            let mut reset = ScriptCall::of(&scripts::RESET, 5);
            reset.arg(self.stock(product)).arg(self.ledger(product)).arg(self.history(product));
            reset.arg(self.recorded(product)).arg(histories);
            reset.arg(entry).arg(stock).arg(&generation.0).arg(condition).arg(self.keep_ms());
            reset.arg(keep.map(|keep| keep.as_millis() as u64));
            reset
        };
        let (is_opened, ttl_ms) = self.on_own_keys(product, reset).await?;
        self.register(Op::Reset, &[(product, ttl_ms)]).await;
        Ok(is_opened)
    }

    /// Like [`Stock::write`]. The result of an order with a `key` is stored with `times`.
    pub(crate) async fn write_sales(
        &self,
        strategy: Option<StrategyId>,
        sales: &[Sale<'_>],
        key: Option<&IdempotencyRecord>,
        times: Option<&ServiceTimes>,
    ) -> Result<WriteOutcome, BackendError> {
        let mut write =
            ScriptCall::of(&scripts::WRITE, 2 * sales.len() + usize::from(key.is_some()));
        for sale in sales {
            write.arg(self.stock(sale.product)).arg(self.ledger(sale.product));
        }
        write.arg(key.map(|key| answer_key(&self.redis, key)));
        for sale in sales {
            let token = sale.fencing_token.map_or_else(String::new, |token| token.to_string());
            write.arg(&sale.generation.0).arg(sale.left()).arg(sale.quantity).arg(token);
        }
        if let Some(key) = key {
            let result = key.sold(sales.iter().map(Sale::line).collect());
            write.arg(TimedResult { result, times: times.copied() }.encode()?).arg(ttl_ms(key));
        }
        write.arg(strategy.map_or("", |it| it.definition().lock_place()));
        write.arg(strategy.map_or("", |it| it.name()));
        let reply = self.redis.acked_script(Op::Write, &write, Reply::is_sale).await?;
        reply
            .into_outcome(sales.iter().map(|sale| (sale.quantity, Some(sale.read))))
            .map_err(refused)
    }

    /// The default idle expiry of a product, in ms. 0: never.
    fn keep_ms(&self) -> u64 {
        if self.keep == Duration::MAX { 0 } else { self.keep.as_millis().max(1) as u64 }
    }

    /// Reads stock, ledger and generation at one instant.
    async fn read_tally(
        &self,
        op: Op,
        product: &Product,
    ) -> Result<Option<(Tally, Generation)>, BackendError> {
        let mut call = ScriptCall::of(&scripts::READ_TALLY, 2);
        call.arg(self.stock(product)).arg(self.ledger(product));
        let reply: Option<String> = self.redis.script(op, &call).await?;
        reply.as_deref().map(parse_tally).transpose()
    }
}

/// The key of a product's stock.
#[must_use]
pub fn stock_key<'a>(redis: &'a RedisClient, product: &'a Product) -> RedisKey<'a, &'a Product> {
    redis.key("inventory:", product)
}

/// The key of a product's ledger.
#[must_use]
pub fn ledger_key<'a>(redis: &'a RedisClient, product: &'a Product) -> RedisKey<'a, &'a Product> {
    redis.key("ledger:", product)
}

#[async_trait]
impl Stock for RedisStock {
    fn fit(&self, items: &[Item]) -> Result<(), BackendError> {
        items.iter().try_for_each(|item| self.redis.ensure_healthy(item.product.as_str()))
    }

    fn generations(&self) -> &GenerationCache {
        &self.generations
    }

    async fn generation(&self, product: &Product) -> Result<Option<Generation>, BackendError> {
        let mut hget = short_command("HGET");
        hget.arg(self.ledger(product)).arg("generation");
        let generation: Option<String> = self.redis.command(Op::Generation, &hget).await?;
        let generation = generation.map(Generation);
        self.generations.update(product, generation.as_ref());
        Ok(generation)
    }

    async fn read(
        &self,
        product: &Product,
    ) -> Result<Option<(StockSnapshot, Generation)>, BackendError> {
        let read = self.read_tally(Op::Read, product).await?;
        Ok(read.map(|(Tally { stock, sold, .. }, generation)| {
            (StockSnapshot { stock, sold }, generation)
        }))
    }

    async fn write(
        &self,
        _: &OwnerToken,
        sales: &[Sale<'_>],
        key: Option<&IdempotencyRecord>,
    ) -> Result<WriteOutcome, BackendError> {
        self.write_sales(None, sales, key, None).await
    }

    async fn write_under(
        &self,
        strategy: StrategyId,
        _: &OwnerToken,
        sales: &[Sale<'_>],
        key: Option<&IdempotencyRecord>,
    ) -> Result<WriteOutcome, BackendError> {
        self.write_sales(Some(strategy), sales, key, None).await
    }

    async fn register_fencing_token(
        &self,
        strategy: StrategyId,
        product: &Product,
        generation: &Generation,
        token: u64,
    ) -> Result<bool, BackendError> {
        let mut call = ScriptCall::of(&scripts::REGISTER_FENCING_TOKEN, 1);
        call.arg(self.ledger(product))
            .arg(token)
            .arg(&generation.0)
            .arg(strategy.definition().lock_place());
        self.redis.acked_script(Op::RaiseBar, &call, |is_accepted| *is_accepted).await
    }

    async fn attribute_oversell(
        &self,
        seller: StrategyId,
        product: &Product,
        sale: &Sold,
    ) -> Result<Vec<(StrategyId, u64)>, BackendError> {
        let mut attribute = ScriptCall::of(&scripts::ATTRIBUTE, 1);
        attribute.arg(self.ledger(product)).arg(&sale.generation.0).arg(sale.oversold());
        attribute.arg(seller.name());
        for other in
            StrategyId::all().filter(|id| *id != seller && id.definition().store == Store::Redis)
        {
            attribute.arg(other.name());
        }
        let shares: Vec<(String, u64)> = self.redis.script(Op::Tally, &attribute).await?;
        Ok(shares.iter().filter_map(|(name, units)| Some((name.parse().ok()?, *units))).collect())
    }

    async fn take(
        &self,
        _: &OwnerToken,
        items: &[Item],
        key: Option<&IdempotencyRecord>,
    ) -> Result<WriteOutcome, BackendError> {
        let mut take = ScriptCall::of(&scripts::TAKE, 2 * items.len() + usize::from(key.is_some()));
        for item in items {
            take.arg(self.stock(&item.product)).arg(self.ledger(&item.product));
        }
        take.arg(key.map(|key| answer_key(&self.redis, key)));
        for item in items {
            take.arg(item.quantity);
        }
        if let Some(key) = key {
            take.arg(encode(&key.sold(Vec::new()))?).arg(ttl_ms(key));
            take.arg(key.item + 1).arg(&key.generation.0);
        }
        let reply = self.redis.acked_script(Op::Take, &take, Reply::is_sale).await?;
        reply.into_outcome(items.iter().map(|item| (item.quantity, None))).map_err(refused)
    }

    async fn close(&self, product: &Product) -> Result<(), BackendError> {
        let close = |entry: &str| {
            let mut close = ScriptCall::of(&scripts::CLOSE, 4);
            close.arg(self.stock(product)).arg(self.ledger(product));
            close.arg(self.history(product)).arg(self.recorded(product)).arg(entry);
            close
        };
        let before: Option<String> = self.on_own_keys(product, close).await?;
        match before {
            Some(generation) => self.delete_idempotency_keys(product, &generation).await,
            None => Ok(()),
        }
    }

    async fn shop_id_of(&self, product: &Product) -> Result<String, BackendError> {
        self.shop_id_in_ledger(product).await
    }

    async fn reset(&self, product: &Product, stock: u64) -> Result<(), BackendError> {
        self.write_stock(product, stock, "always", Generation::begun_at(""), None).await.map(|_| ())
    }

    async fn reset_for(
        &self,
        product: &Product,
        stock: u64,
        keep: Duration,
    ) -> Result<(), BackendError> {
        self.write_stock(product, stock, "always", Generation::begun_at(""), Some(keep))
            .await
            .map(|_| ())
    }

    async fn open(&self, product: &Product, stock: u64) -> Result<bool, BackendError> {
        self.write_stock(product, stock, "if absent", Generation::begun_at(""), None).await
    }

    async fn open_again(&self, product: &Product, stock: u64) -> Result<bool, BackendError> {
        self.write_stock(product, stock, "if absent", Generation::begun_again_at(""), None).await
    }

    async fn tally(&self, product: &Product) -> Result<Option<Tally>, BackendError> {
        Ok(self.read_tally(Op::Tally, product).await?.map(|(tally, _)| tally))
    }

    async fn evidence(&self, product: &Product) -> Result<Option<AuditInput>, BackendError> {
        self.read_evidence(product).await
    }

    async fn keep(&self, products: &[Product]) -> Result<(), BackendError> {
        // In a cluster, a node that is down must not block the expiry refresh on other nodes.
        let batch_size = if self.redis.is_cluster() { 1 } else { EXPIRE_BATCH };
        let mut result = Ok(());
        let mut ttls = Vec::new();
        for batch in products.chunks(batch_size) {
            let mut call = ScriptCall::of(&scripts::EXTEND_EXPIRY, 4 * batch.len());
            for product in batch {
                let stock = self.stock(product);
                let ledger = self.ledger(product);
                call.arg(ledger).arg(stock).arg(self.history(product)).arg(self.recorded(product));
            }
            call.arg(self.keep_ms());
            match self.redis.script::<Vec<Option<i64>>>(Op::Record, &call).await {
                Ok(reply) => {
                    ttls.extend(batch.iter().zip(reply).filter_map(|(it, ttl)| Some((it, ttl?))));
                }
                Err(error) => result = result.and(Err(error)),
            }
        }
        for batch in ttls.chunks(EXPIRE_BATCH) {
            self.register(Op::Record, batch).await;
        }
        self.agree_on_shop_id(Op::Record).await;
        result
    }

    async fn time(&self) -> Result<StoreTime, BackendError> {
        let sent_ns = clock::now_ns();
        let (seconds, us): (i64, i64) = self.redis.command(Op::Time, &redis::cmd("TIME")).await?;
        let store_us = seconds.saturating_mul(1_000_000).saturating_add(us);
        Ok(StoreTime { sent_ns, store_us, got_ns: clock::now_ns() })
    }

    fn fails_in_parts(&self) -> bool {
        self.redis.is_cluster()
    }

    async fn record(&self, records: &[PendingRecord]) -> Result<(), BackendError> {
        self.add(records).await
    }
}

/// Parses the reply of [`scripts::READ_TALLY`].
fn parse_tally(reply: &str) -> Result<(Tally, Generation), BackendError> {
    let mut words = reply.splitn(4, ' ');
    let [initial, sold, generation, stock] = [(); 4].map(|()| words.next().unwrap_or_default());
    let (Ok(initial), Ok(sold)) = (initial.parse(), sold.parse()) else {
        return Err(refused(format!("the ledger's counts are not numbers: {reply:?}")));
    };
    Ok((Tally { initial, stock: number(stock)?, sold }, Generation(generation.to_owned())))
}

fn tally(
    stock: Option<String>,
    initial: Option<i64>,
    sold: Option<i64>,
) -> Result<Option<Tally>, BackendError> {
    let (Some(stock), Some(initial), Some(sold)) = (stock, initial, sold) else {
        return Ok(None);
    };
    Ok(Some(Tally { initial, stock: number(&stock)?, sold }))
}

/// Parses the stock.
///
/// # Errors
/// [`BackendError::Refused`]: the text is no integer. Any client of Redis can write to the key of
/// the stock.
pub fn number(text: &str) -> Result<i64, BackendError> {
    // "007" is rejected as well: Redis cannot increment it.
    let digits = text.trim_prefix('-');
    let is_plain = text == "0" || digits.starts_with(|first: char| ('1'..='9').contains(&first));
    let parsed = text.parse().ok().filter(|_| is_plain);
    parsed.ok_or_else(|| refused(format!("the stock is not a number: {text:?}")))
}
