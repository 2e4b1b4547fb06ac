//! Purchases that misuse a correct lock (`mistake=`).
//!
//! Each calls the steps of [`LockedPurchase::sell`] in a wrong way, so that it reads like the bug,
//! and the history records what really happened.

mod get_then_set;

use std::sync::Arc;

use tokio::time::{Duration, Instant};
use tracing::Instrument;

use self::get_then_set::GetThenSet;
use super::{
    attempt::{NewLease, open_generation},
    critical_section::Locks,
    locked_purchase::{ItemLock, LockedPurchase},
};
use crate::{
    mistake::Mistake,
    order::{
        Order,
        receipt::{Failure, LOCK_WAS_BUSY, failed_at},
        span,
    },
    product::Item,
    stock::ledger::Generation,
};
use locklab_locks::{
    lease::{Acquired, manager::LeaseOptions},
    lock::{Group, none::NoLock},
    name::Name,
    step::Step,
    wait::RetryPolicy,
};

/// The least time that a buyer's lock may wait for a connection. A purchase that polls for its lock
/// gets one even with `wait=0`.
const POOL_WAIT_MIN: Duration = Duration::from_secs(1);

impl<'a> LockedPurchase<'a> {
    /// Like [`Self::sell`], but with a mistake.
    ///
    /// # Cancellation
    /// As for [`Self::sell`].
    pub async fn sell_with(&mut self, mistake: Mistake) {
        self.shop.metrics.count_mistake(self.order.strategy, mistake);
        let result = match mistake {
            Mistake::FailOpen => self.fail_open().await,
            Mistake::ReadBeforeLock => self.read_before_lock().await,
            Mistake::EarlyRelease => self.early_release().await,
            Mistake::WrongKey => self.wrong_key().await,
            Mistake::GetThenSet => return self.get_then_set().await,
        };
        if let Err(failure) = result {
            self.receipt.fail(failure);
        }
    }

    /// Continues without the lock if it is busy, the wait times out, or the acquire fails.
    async fn fail_open(&mut self) -> Result<(), Failure> {
        let mut locks = match self.lock().await {
            Some(locks) => locks,
            None if self.ignore_failed_acquire() => {
                let generations = self.generations().await?;
                self.without_lock(generations, Mistake::FailOpen).await?
            }
            None => return Ok(()),
        };
        let result = self.critical_section(&mut locks.held).await;
        self.finish(locks, result).await;
        Ok(())
    }

    /// Read, lock, work, write, unlock: the stock can change while the purchase waits for the lock.
    async fn read_before_lock(&mut self) -> Result<(), Failure> {
        let generations = self.generations().await?;
        let access = self.read(&[]).await;
        self.receipt.paused = self.order.faults.paused();
        let Some(access) = access? else { return Ok(()) };
        let Some(mut locks) = self.lock().await else {
            access.close().await;
            return Ok(());
        };
        self.recorder.note_mistake(Mistake::ReadBeforeLock);
        let result = async {
            // A stock from before a reset must not be written after it.
            if generations_of(&locks) != generations {
                return Err(Failure::Reset);
            }
            let _inside = self.enter(&locks.held).await?;
            self.work(&locks.held).await?;
            self.write(access, &mut locks.held).await
        }
        .await;
        self.finish(locks, result).await;
        Ok(())
    }

    /// Lock, read, unlock, work, write. The work stands for a slow commit.
    async fn early_release(&mut self) -> Result<(), Failure> {
        let Some(mut locks) = self.lock().await else { return Ok(()) };
        let result = async {
            let _inside = self.enter(&locks.held).await?;
            let Some(access) = self.read(&[]).await? else { return Ok(()) };
            let generations = generations_of(&locks);
            self.unlock(&mut locks).await;
            if self.receipt.has_crashed() {
                return Ok(());
            }
            locks = self.without_lock(generations, Mistake::EarlyRelease).await?;
            self.work(&locks.held).await?;
            self.write(access, &mut locks.held).await
        }
        .await;
        self.finish(locks, result).await;
        Ok(())
    }

    /// Locks the buyer, so two buyers of one product do not exclude each other.
    async fn wrong_key(&mut self) -> Result<(), Failure> {
        let generations = self.generations().await?;
        let buyer = self.shop.buyer_locks.assign(self.order);
        let Some(mut locks) = self.lock_buyer(&buyer.name, generations).await? else {
            return Ok(());
        };
        self.recorder.note_mistake(Mistake::WrongKey);
        let result = async {
            // The fencing token belongs to the buyer too, so the product never sees it.
            let _inside = self.enter(&[]).await?;
            let Some(access) = self.read(&[]).await? else { return Ok(()) };
            self.work(&locks.held).await?;
            self.write(access, &mut locks.held).await
        }
        .await;
        self.finish(locks, result).await;
        if self.receipt.outcome.is_decided() {
            buyer.released();
        }
        Ok(())
    }

    /// The right steps, under a lock whose acquire is not atomic.
    async fn get_then_set(&mut self) {
        let Self { order, manager, shop, stock, rows, metrics, observer, .. } = *self;
        let lock = GetThenSet::new(
            Arc::clone(manager.lock()),
            Arc::clone(&shop.backends.redis),
            order.strategy.definition(),
            order,
        );
        let manager = &manager.with_lock(Arc::new(lock));
        let Self { receipt, recorder, .. } = self;
        let mut purchase = LockedPurchase {
            order,
            manager,
            shop,
            stock,
            rows,
            metrics,
            observer,
            receipt,
            recorder,
        };
        let Some(mut locks) = purchase.lock().await else { return };
        purchase.recorder.note_mistake(Mistake::GetThenSet);
        let result = purchase.critical_section(&mut locks.held).await;
        purchase.finish(locks, result).await;
    }

    /// Replaces the failure of an acquire with a note on the receipt. Returns false if something
    /// else has ended the purchase, such as a crash, a reset or a disconnect.
    fn ignore_failed_acquire(&mut self) -> bool {
        let reason = match &self.receipt.failure {
            _ if self.order.patience.gone.is_cancelled() => return false,
            None => LOCK_WAS_BUSY.to_owned(),
            Some(Failure::Backend { step: Step::Acquire, error }) if !error.is_crash() => {
                error.to_string()
            }
            Some(_) => return false,
        };
        self.receipt.failure = None;
        self.receipt.degraded = Some(reason);
        true
    }

    /// Acquires the lock of a buyer, in place of those of all items.
    async fn lock_buyer(
        &mut self,
        buyer: &Name,
        generations: Vec<Generation>,
    ) -> Result<Option<Locks>, Failure> {
        let Self { manager, shop, stock, rows, metrics, observer, .. } = *self;
        let (order, group) = self.buyer_request();
        let started = Instant::now();
        let acquire = async {
            let Self { receipt, recorder, .. } = self;
            let order = &order;
            let mut purchase = LockedPurchase {
                order,
                manager,
                shop,
                stock,
                rows,
                metrics,
                observer,
                receipt,
                recorder,
            };
            let until = started + order.patience.wait;
            let mut acquisition = purchase.contend(0, buyer, until, group.as_ref()).await;
            self.diagnose(&mut acquisition).await;
            let lease = self.conclude(acquisition, started)?;
            Some(vec![self.register_substitute(0, lease)])
        };
        let acquired = acquire.instrument(span::acquire(buyer)).await;
        let Some(mut locks) = self.end_wait(started, acquired) else { return Ok(None) };
        for (item, generation) in generations.into_iter().enumerate().skip(1) {
            locks.held.push(self.placeholder(item, generation).await?);
        }
        Ok(Some(locks))
    }

    /// How to request a buyer's lock. A database lock keeps a connection during the work, so the
    /// request waits for its products' share of the pool, as the waiters for their locks do.
    fn buyer_request(&self) -> (Order, Option<Group>) {
        let mut order = self.order.clone();
        if !self.manager.lock().shares_sessions() {
            return (order, None);
        }
        let retry_options = &mut order.patience;
        if !matches!(retry_options.policy, RetryPolicy::Notify | RetryPolicy::Fifo) {
            retry_options.policy = RetryPolicy::Notify;
            retry_options.wait = retry_options.wait.max(POOL_WAIT_MIN);
        }
        let products = order.items.iter().map(|item| item.product.clone()).collect();
        (order, Some(Group::new(products, None)))
    }

    /// Records that the purchase now runs without a lock, and returns placeholders for its steps.
    async fn without_lock(
        &mut self,
        generations: Vec<Generation>,
        mistake: Mistake,
    ) -> Result<Locks, Failure> {
        let mut held = Vec::new();
        for (item, generation) in generations.into_iter().enumerate() {
            held.push(self.placeholder(item, generation).await?);
        }
        self.recorder.note_mistake(mistake);
        Ok(Locks { held, granted_at: Instant::now(), paused_before: self.order.faults.paused() })
    }

    /// A lease as `lock=none` grants it, which excludes no other purchase.
    async fn placeholder(
        &mut self,
        item: usize,
        generation: Generation,
    ) -> Result<ItemLock, Failure> {
        let manager = self.manager.with_lock(Arc::new(NoLock));
        let options = LeaseOptions::with_ttl(self.order.ttl);
        let acquired = manager.attempt(&self.order.items[item].product, &options, None).await;
        let Acquired::Lease(lease) = acquired.map_err(failed_at(Step::Acquire))? else {
            unreachable!("NoLock is never busy");
        };
        Ok(self.register_substitute(item, NewLease::new(lease, generation, Instant::now())))
    }

    /// Records a lease that takes the place of the product's, but does not hold its lock.
    fn register_substitute(&mut self, item: usize, lease: NewLease) -> ItemLock {
        let lock = self.register(item, lease, None);
        lock.owner_guard.unregister();
        lock
    }

    /// Reads the generation of every item, which an ordinary purchase does as it locks them.
    async fn generations(&mut self) -> Result<Vec<Generation>, Failure> {
        let mut generations = Vec::new();
        for (item, Item { product, .. }) in self.order.items.iter().enumerate() {
            let generation = open_generation(product, self.stock.generation(product).await)?;
            self.recorder.learn(item, &generation);
            generations.push(generation);
        }
        Ok(generations)
    }

    /// Records the result, and releases the locks that are real. A placeholder must not count as a
    /// release in the lock's metrics.
    async fn finish(&mut self, mut locks: Locks, result: Result<(), Failure>) {
        if let Err(failure) = result {
            self.receipt.fail(failure);
        }
        if locks.held.is_empty() {
            return;
        }
        locks.held.retain(|lock| !is_placeholder(lock));
        match locks.held.is_empty() {
            true => self.receipt.paused += self.order.faults.paused() - locks.paused_before,
            false => self.unlock(&mut locks).await,
        }
    }
}

fn is_placeholder(lock: &ItemLock) -> bool {
    let lease = &lock.lease;
    lease.excludes_nobody() && lease.degraded_reason().is_none()
}

fn generations_of(locks: &Locks) -> Vec<Generation> {
    locks.held.iter().map(|lock| lock.lease.generation.clone()).collect()
}
