//! The whole `locklab` program, with a lock (`lock=lease-key`) and a lock-free strategy
//! (`lock=one-script`) that are written from scratch.

use std::{process::ExitCode, sync::Arc, time::Duration};

use async_trait::async_trait;
use locklab::registry::{self, Definition, RegisterError};
use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{RedisClient, ScriptCall},
    },
    error::BackendError,
    lock::{
        Attempt, Claim, Grant, Lock, ReleaseOutcome,
        holders::{Expiry, Holder, Holders, Owner},
    },
    name::Name,
    step::Step,
    wait::Waitable,
};
use locklab_shop::{
    history::recorder::OrderRecorder,
    lock_free::{LockFreeStrategy, note_sales},
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
    },
    outcome::Outcome,
    product::Item,
    stock::{
        Stock, WriteOutcome,
        ledger::{Generation, Sold},
        redis::{ledger_key, stock_key},
    },
    strategy::StrategyId,
};
use redis::Script;
use tokio::time::Instant;

fn main() -> Result<ExitCode, RegisterError> {
    let lock = Definition::lock("lease-key", StrategyId::Safe, |backends| {
        Ok(Arc::new(LeaseKey { redis: Arc::clone(&backends.redis) }))
    });
    let lock_free = Definition::lock_free("one-script", StrategyId::Atomic, |backends| {
        Ok(Arc::new(OneScript { redis: Arc::clone(&backends.redis) }))
    });
    registry::register([lock.title("Lock under its own key"), lock_free.title("One Lua script")])?;
    Ok(locklab::program::run())
}

/// A lock under the key `lease:PRODUCT`. Locklab reads, works and writes while it is held.
struct LeaseKey {
    redis: Arc<RedisClient>,
}

const RELEASE: &str = "
    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
    return redis.call('DEL', KEYS[1])";

#[async_trait]
impl Lock for LeaseKey {
    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        // The TTL may start as soon as the command is sent.
        let deadline = Instant::now() + claim.ttl;
        let mut set = redis::cmd("SET");
        set.arg(self.called(&claim.name)).arg(claim.token.as_str());
        set.arg("NX").arg("PX").arg(claim.ttl_ms());
        let is_granted = self.redis.command(Op::Acquire, &set).await?;
        Ok(if is_granted { Attempt::Granted(Grant::until(deadline)) } else { Attempt::Busy })
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        let script = Script::new(RELEASE);
        let mut call = ScriptCall::of(&script, 1);
        call.arg(self.called(&claim.name)).arg(claim.token.as_str());
        let is_released = self.redis.script(Op::Release, &call).await?;
        Ok(if is_released { ReleaseOutcome::Released } else { ReleaseOutcome::Expired })
    }

    /// Frees the lock for a reset, regardless of its holder.
    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        self.redis.command(Op::Clear, redis::cmd("DEL").arg(self.called(name))).await
    }

    fn holders(&self) -> Option<&dyn Holders> {
        Some(self)
    }
}

/// Without release notifications, waiters poll.
impl Waitable for LeaseKey {}

/// Optional: `/locks`, the detection of stuck locks and `locklab pitfalls` need it.
#[async_trait]
impl Holders for LeaseKey {
    fn called(&self, name: &Name) -> String {
        // `key` adds the key prefix, and in a cluster the hash tag.
        self.redis.key("lease:", name).to_string()
    }

    async fn held(&self, names: &[Name]) -> Result<Vec<Option<Holder>>, BackendError> {
        let mut holders = Vec::new();
        for key in names.iter().map(|name| self.called(name)) {
            let mut read = redis::pipe();
            read.atomic().get(&key).pttl(&key);
            let (token, ms): (Option<String>, i64) = self.redis.pipeline(Op::Look, &read).await?;
            let ends = u64::try_from(ms).map(Duration::from_millis);
            let ends = ends.map_or(Expiry::Never, Expiry::After);
            holders.push(token.map(|it| Holder { owner: Owner::Token(it), ends, queue: None }));
        }
        Ok(holders)
    }
}

/// Runs the whole purchase itself: it takes the units, and then does the work.
struct OneScript {
    redis: Arc<RedisClient>,
}

/// KEYS: stock, ledger. ARGV: quantity. The audit counts sales by the ledger, so the step that
/// reduces the stock also adds to the ledger's field `sold`.
const TAKE: &str = "
    local stock = tonumber(redis.call('GET', KEYS[1]))
    local generation, initial = unpack(redis.call('HMGET', KEYS[2], 'generation', 'initial'))
    if not stock or not generation then return {'absent', 0, 0, 0, ''} end
    if generation == '' then return {'reset', 0, 0, 0, ''} end
    if stock < tonumber(ARGV[1]) then return {'sold-out', stock, 0, 0, ''} end
    redis.call('DECRBY', KEYS[1], ARGV[1])
    return {'sold', stock, redis.call('HINCRBY', KEYS[2], 'sold', ARGV[1]), initial, generation}";

#[async_trait]
impl LockFreeStrategy for OneScript {
    async fn sell(
        &self,
        order: &Order,
        stock: &dyn Stock,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
    ) {
        if let Err(failure) = self.try_sell(order, stock, receipt, recorder).await {
            receipt.fail(failure);
        }
    }
}

impl OneScript {
    async fn try_sell(
        &self,
        order: &Order,
        stock: &dyn Stock,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
    ) -> Result<(), Failure> {
        // Faults strike only at the steps of the base that this code announces.
        let reach = async |step| order.faults.inject(step).await.map_err(failed_at(step));
        reach(Step::Take).await?;
        let since_ns = recorder.now();
        let taken = match &order.items[..] {
            [item] if order.key.is_none() => self.take(item).await,
            // The store's own operation also sells carts, and stores the result under an
            // idempotency key.
            items => stock.take(&order.id, items, order.key.as_ref()).await,
        };
        let taken = order.faults.reply(Step::Take, taken).map_err(failed_at(Step::Take))?;
        receipt.settle(taken, order);
        note_sales(receipt, recorder, since_ns);
        reach(Step::AfterTake).await?;
        if receipt.outcome == Outcome::Sold {
            reach(Step::Work).await?;
            let started = Instant::now();
            Receipt::work(order.delay).await;
            receipt.work = started.elapsed();
        }
        Ok(())
    }

    async fn take(&self, item: &Item) -> Result<WriteOutcome, BackendError> {
        let Item { product, quantity } = item;
        let script = Script::new(TAKE);
        let mut call = ScriptCall::of(&script, 2);
        call.arg(stock_key(&self.redis, product)).arg(ledger_key(&self.redis, product));
        call.arg(quantity);
        let (result, found, sold, initial, generation): (String, i64, i64, i64, String) =
            self.redis.script(Op::Write, &call).await?;
        Ok(match result.as_str() {
            "absent" => WriteOutcome::Absent { item: 0 },
            "reset" => WriteOutcome::Reset,
            "sold-out" => WriteOutcome::SoldOut { item: 0, stock: found },
            _ => WriteOutcome::Sold(vec![Sold {
                generation: Generation(generation),
                quantity: *quantity,
                read: found,
                found,
                stock: found - i64::from(*quantity),
                sold,
                initial,
            }]),
        })
    }
}
