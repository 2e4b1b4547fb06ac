//! `optimistic`: optimistic locking with WATCH. No lock is held during the work, and the purchase
//! retries if the stock has changed since it was read.
//!
//! - Algorithm: WATCH, read, work, MULTI/EXEC: EXEC does nothing if a watched key was written since
//!   (Redis documentation, "Transactions", "Optimistic locking using check-and-set").
//! - Guarantees: never oversells. A key that was changed and changed back counts as written.
//! - Does not guarantee: progress for any client but the fastest. The work of the others is wasted,
//!   and with N clients retrying at once, the wasted work grows as N².
//! - Clock: none.
//! - Cancellation: nothing is held. An EXEC that has been sent is not recalled.
//! - Commands sent: UNWATCH, WATCH, GET, HMGET; MULTI, BLPOP, DECRBY, HINCRBY, EXEC (and PSETEX of
//!   the stored result, with an idempotency key). Each buyer has a dedicated connection, because a
//!   watch belongs to a connection. The pool sends PING whenever it hands out a connection.

use std::sync::Arc;

use async_trait::async_trait;
use parking_lot::Mutex;
use redis::Pipeline;
use tokio::time::Instant;
use tracing::Instrument;

use crate::{
    history::recorder::OrderRecorder,
    lock_free::{
        LockFreeStrategy,
        attempts::{AttemptResult, Attempts, work},
    },
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
        span,
    },
    product::Item,
    stock::{
        Stock, WriteOutcome,
        idempotency::IdempotencyRecord,
        ledger::{Generation, ItemResult, Sold, StockSnapshot},
        redis::{answer_key, decode, encode, ledger_key, number, refused, stock_key, ttl_ms},
    },
};
use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{DedicatedConnection, RedisClient},
    },
    error::BackendError,
    step::Step,
    wait,
};

/// The strategy `optimistic`.
pub struct Optimistic {
    redis: Arc<RedisClient>,
}

impl Optimistic {
    /// Sells the products in this Redis.
    #[must_use]
    pub fn new(redis: Arc<RedisClient>) -> Self {
        Self { redis }
    }
}

/// A product as it was when it was watched.
struct WatchedStock {
    seen: StockSnapshot,
    initial: i64,
    generation: Generation,
}

#[async_trait]
impl LockFreeStrategy for Optimistic {
    async fn sell(
        &self,
        order: &Order,
        _: &dyn Stock,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
    ) {
        let until = order.patience.until();
        let attempts = Attempts::begin(receipt, recorder);
        let attempt = || async {
            let started = Instant::now();
            let result = self.attempt(order, until, &attempts).await;
            attempts.lock().spent += started.elapsed();
            result
        };
        let result = wait::retry(&order.patience, &mut order.patience.rng(), attempt).await;
        attempts.into_inner().end(order, result).await;
    }
}

impl Optimistic {
    /// Waits for a dedicated connection until `until`, or until the client disconnects.
    async fn connection(
        &self,
        order: &Order,
        until: Instant,
    ) -> Result<DedicatedConnection<'_>, Failure> {
        loop {
            let may_wait = || Instant::now() < until && !order.patience.gone.is_cancelled();
            match self.redis.exclusive(order.items[0].product.as_str()).await {
                Err(error) if error.is_no_capacity() && may_wait() => {}
                checked_out => return checked_out.map_err(failed_at(Step::Read)),
            }
        }
    }

    /// Makes one attempt. Returns the write's outcome and when it was sent, or `None` on a
    /// conflict.
    async fn attempt(
        &self,
        order: &Order,
        until: Instant,
        attempts: &Mutex<Attempts<'_>>,
    ) -> AttemptResult {
        let Order { items, key, faults, .. } = order;
        faults.inject(Step::Read).await.map_err(failed_at(Step::Read))?;
        let mut conn = self.connection(order, until).await?;
        let since_ns = attempts.lock().recorder.now();
        let mut read = watch(&self.redis, &mut conn, order).instrument(span::read()).await;
        if conn.has_moved() {
            // Another node of the cluster has the products now, and nothing is watched yet.
            conn = self.connection(order, until).await?;
            read = watch(&self.redis, &mut conn, order).instrument(span::read()).await;
        }
        let watched = match read.map_err(failed_at(Step::Read))? {
            Ok(watched) => watched,
            Err(rejection) => return Ok(Some((rejection, since_ns))),
        };
        for (item, WatchedStock { seen: snapshot, generation, .. }) in watched.iter().enumerate() {
            attempts.lock().record_read(item, generation, *snapshot, since_ns);
        }
        let is_insufficient =
            |(item, watched): (&Item, &WatchedStock)| watched.seen.stock < i64::from(item.quantity);
        if let Some(item) = items.iter().zip(&watched).position(is_insufficient) {
            let stock = watched[item].seen.stock;
            return Ok(Some((WriteOutcome::SoldOut { item, stock }, since_ns)));
        }
        let is_closed = watched.iter().any(|watched| watched.generation.is_closed());
        let is_other_generation =
            |key: &IdempotencyRecord| key.generation != watched[key.item].generation;
        if is_closed || key.as_ref().is_some_and(is_other_generation) {
            return Ok(Some((WriteOutcome::Reset, since_ns)));
        }
        let since_ns = work(order, attempts).await?;
        let exec = exec(&self.redis, order, &watched).map_err(failed_at(Step::Write))?;
        let sold = conn.pipeline::<Option<Vec<i64>>>(Op::Write, &exec);
        let sold = sold.instrument(span::write()).await;
        let sold = faults.reply(Step::Write, sold).map_err(failed_at(Step::Write))?;
        let Some(sold) = sold else { return Ok(None) };
        conn.acked().await.map_err(failed_at(Step::Write))?;
        let sale = |((item, watched), sold): ((&Item, WatchedStock), i64)| {
            let WatchedStock { seen: StockSnapshot { stock: read, .. }, initial, generation } =
                watched;
            let quantity = item.quantity;
            // EXEC succeeded, so the stock was still the one that was read.
            let found = read;
            let stock = read - i64::from(quantity);
            Sold { generation, quantity, read, found, stock, sold, initial }
        };
        let sales = items.iter().zip(watched).zip(sold).map(sale).collect();
        Ok(Some((WriteOutcome::Sold(sales), since_ns)))
    }
}

/// The transaction that sells all items and stores the result.
fn exec(
    redis: &RedisClient,
    order: &Order,
    watched: &[WatchedStock],
) -> Result<Pipeline, BackendError> {
    let mut exec = redis::pipe();
    exec.atomic();
    // If Redis rejected MULTI, it would execute the commands after it one by one, without checking
    // the watch. BLPOP prevents that: outside of a transaction it waits forever, and within one it
    // returns immediately.
    let routing_key = order.items[0].product.as_str();
    exec.cmd("BLPOP").arg(redis.key_beside(routing_key, "lock:", "")).arg(0).ignore();
    let mut lines = Vec::with_capacity(watched.len());
    for (item, watched) in order.items.iter().zip(watched) {
        let left = watched.seen.stock - i64::from(item.quantity);
        // The watch makes sure that this comes to `left`. SET would make the stock last forever.
        exec.decr(stock_key(redis, &item.product), item.quantity).ignore();
        exec.hincr(ledger_key(redis, &item.product), "sold", item.quantity);
        lines.push(ItemResult {
            stock_before: Some(watched.seen.stock),
            stock_after: Some(left),
            fencing_token: None,
        });
    }
    if let Some(key) = &order.key {
        exec.pset_ex(answer_key(redis, key), encode(&key.sold(lines))?, ttl_ms(key)).ignore();
    }
    Ok(exec)
}

/// Watches the keys of all products and of the stored result, and then reads them. The inner error
/// says why there is nothing to sell.
async fn watch(
    redis: &RedisClient,
    conn: &mut DedicatedConnection<'_>,
    order: &Order,
) -> Result<Result<Vec<WatchedStock>, WriteOutcome>, BackendError> {
    let mut read = Pipeline::new();
    // If the last request on this connection was dropped before its EXEC, its watch is still
    // active.
    read.cmd("UNWATCH").ignore();
    let watch = read.cmd("WATCH").ignore();
    let answer = order.key.as_ref().map(|key| answer_key(redis, key));
    for item in &order.items {
        watch.arg(stock_key(redis, &item.product)).arg(ledger_key(redis, &item.product));
    }
    watch.arg(answer);
    for item in &order.items {
        read.get(stock_key(redis, &item.product));
        read.hmget(ledger_key(redis, &item.product), &["initial", "sold", "generation"]);
    }
    if let Some(answer) = &answer {
        read.get(answer);
    }
    let mut values = conn.pipeline::<Vec<redis::Value>>(Op::Read, &read).await?.into_iter();
    let mut watched = Vec::with_capacity(order.items.len());
    for item in 0..order.items.len() {
        let stock: Option<String> = next(&mut values)?;
        let fields: (Option<i64>, Option<i64>, Option<String>) = next(&mut values)?;
        let (Some(stock), (Some(initial), Some(sold), Some(generation))) = (stock, fields) else {
            return Ok(Err(WriteOutcome::Absent { item }));
        };
        let snapshot = StockSnapshot { stock: number(&stock)?, sold };
        watched.push(WatchedStock { seen: snapshot, initial, generation: Generation(generation) });
    }
    let answer: Option<String> = next(&mut values)?;
    Ok(match answer.filter(|answer| answer.starts_with('{')) {
        Some(answer) => Err(WriteOutcome::Repeated(decode(&answer)?)),
        None => Ok(watched),
    })
}

fn next<T: redis::FromRedisValue>(
    values: &mut impl Iterator<Item = redis::Value>,
) -> Result<T, BackendError> {
    let value = values.next().unwrap_or(redis::Value::Nil);
    T::from_redis_value(value).map_err(refused)
}
