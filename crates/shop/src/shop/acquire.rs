//! Lease acquisition and release for an order: it contends for each lock or waits in a FIFO queue,
//! and afterwards releases the lease or hands it over to the next waiter.

use std::{pin::pin, sync::Arc};

use parking_lot::Mutex;
use rand::RngExt;
use tokio::time::{self, Duration, Instant};
use tracing::{Instrument, Span};

use super::{
    fifo::{HAND_OVERS_MAX, LeaseRequirements, LockTurn, TransferableLease},
    lock_scope,
    locked_purchase::LockedPurchase,
};
use crate::{
    history::{
        EventKind,
        lease::{HANDED_OVER, UNKNOWN},
    },
    lock_free::note_grant,
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
        span,
    },
    outcome::{Outcome, Violation},
    product::{Item, Product},
    shop::{locked_purchase::ItemLock, metrics::Attempted},
    stock::ledger::Generation,
};
use locklab_locks::{
    error::BackendError,
    lease::{Acquired, release::OrphanCause},
    lock::{Group, ReleaseOutcome, Votes},
    step::Step,
    wait::{RetryOptions, RetryOutcome, RetryPolicy, Waitable, fifo::FifoPermit},
};

/// The longest time that a lock is left free for a request on another instance.
const YIELD_MAX: Duration = Duration::from_millis(100);
/// How often to poll whether the lock has been acquired.
const YIELD_STEP: Duration = Duration::from_millis(2);

impl LockedPurchase<'_> {
    /// Acquires the lock of every item, in turn, within the order's wait timeout. If one lock is
    /// not acquired, all are released, and the result is `None`.
    pub async fn acquire_all(&mut self) -> Option<Vec<ItemLock>> {
        let Order { items, patience: retry_options, ttl, .. } = self.order;
        let deadline = Instant::now() + retry_options.wait;
        let mut rng = retry_options.rng();
        loop {
            let mut held = Vec::with_capacity(items.len());
            for (item, Item { product, .. }) in items.iter().enumerate() {
                // Wait for the next lock no longer than the leases that are already held will last.
                let until = earliest_expiry(&held).map_or(deadline, |expiry| deadline.min(expiry));
                let span = span::acquire(product);
                let group = self.group(&held);
                // Pinned, so that it is not copied into the span.
                let acquired = pin!(self.acquire(item, until, group.as_deref()));
                match acquired.instrument(span).await {
                    Some(lease) => held.push(lease),
                    None => break,
                }
            }
            if held.len() == items.len() && self.leases_outlast_work(&held) {
                return Some(held);
            }
            // The database has resolved a deadlock at this cart's expense, or ended its session.
            let is_rolled_back = matches!(
                self.receipt.failure,
                Some(Failure::Backend { step: Step::Acquire, error: BackendError::Undone { .. } })
            );
            if self.receipt.failure.is_some() && !is_rolled_back {
                self.release_all(held).await;
                return None;
            }
            let is_expired = is_past_deadline(&held);
            if is_expired {
                // A lease expired while waiting for the next lock, so the items are no longer
                // guarded together. This is how a deadlock between two orders ends.
                self.violate(Violation::Acquire);
            }
            let is_complete = held.len() == items.len();
            self.release_all(held).await;
            self.receipt.outcome = Outcome::Busy;
            let may_retry = retry_options.policy != RetryPolicy::None
                && self.receipt.retries < retry_options.max_retries
                && Instant::now() < deadline
                && !retry_options.gone.is_cancelled();
            if !may_retry || !(is_expired || is_complete || is_rolled_back) {
                return None;
            }
            self.receipt.failure = None;
            self.receipt.retries += 1;
            // The order that waited for our locks retries too. Jitter keeps the two from colliding
            // again.
            let backoff = rng.random_range(
                Duration::ZERO..=if is_rolled_back { retry_options.base } else { *ttl },
            );
            let backoff = backoff.min(deadline.saturating_duration_since(Instant::now()));
            retry_options.gone.run_until_cancelled(time::sleep(backoff)).await;
        }
    }

    /// Whether this order is a cart whose locks share one database session.
    fn shares_session(&self) -> bool {
        self.order.items.len() > 1 && self.manager.lock().shares_sessions()
    }

    /// The locks of such a cart. Boxed, so that other purchases need no room for them.
    fn group(&self, held: &[ItemLock]) -> Option<Box<Group>> {
        self.shares_session().then(|| {
            let names = self.order.items.iter().map(|item| item.product.clone()).collect();
            Box::new(Group::new(names, held.first().map(|held| held.leased.lease.token().clone())))
        })
    }

    /// Whether all leases will last until the work is done. Waiting for the later locks has used up
    /// time of the first lease. An order whose work takes longer than its TTL is let through: no
    /// lease could last for it.
    fn leases_outlast_work(&self, held: &[ItemLock]) -> bool {
        let Order { delay, ttl, .. } = *self.order;
        let work = if held.len() > 1 && delay < ttl { delay } else { Duration::ZERO };
        let is_lost = held.iter().any(|held| held.leased.lease.is_lost());
        !is_lost && earliest_expiry(held).is_none_or(|expiry| Instant::now() + work < expiry)
    }

    /// Acquires one item's lock with the order's retry policy, and gives up at `until`.
    async fn acquire(
        &mut self,
        item: usize,
        until: Instant,
        group: Option<&Group>,
    ) -> Option<ItemLock> {
        let Self { order, metrics, shop, .. } = *self;
        let retry_options = &order.patience;
        let started = Instant::now();
        let waiter_guard = shop.metrics.presence.wait(order.strategy, &order.items[item].product);
        let mut turn = None;
        let mut busy_failure = None;
        let mut outcome = RetryOutcome { result: Ok(None), retries: 0 };
        // A cart that has a session must not wait behind a request that still needs one.
        let has_session = group.is_some_and(|group| group.held.is_some());
        let is_fifo = retry_options.policy == RetryPolicy::Fifo
            && order.strategy.row().has_lock()
            && !has_session;
        if is_fifo {
            turn = self.turn(item, until).await;
            let handed_over = turn.as_mut().and_then(FifoPermit::take);
            let live = handed_over.filter(|leased| !leased.lease.is_past_deadline());
            outcome.result = Ok(live.map(|mut leased| {
                leased.hand_overs += 1;
                (leased, Instant::now())
            }));
        }
        let lock = self.manager.lock();
        let has_timed_out = is_fifo && turn.is_none() && !retry_options.gone.is_cancelled();
        if has_timed_out
            && !lock.is_dispensable()
            && let Err(error) = lock.time_left(&order.items[item].product).await
            && error.is_outage()
        {
            // If the lock service does not respond, the wait was not caused by contention.
            outcome.result = Err(failed_at(Step::Acquire)(error));
        }
        if matches!(outcome.result, Ok(None)) && turn.is_some() == is_fifo {
            let wait = until.saturating_duration_since(Instant::now());
            let retry_options = RetryOptions { wait, ..retry_options.clone() };
            let last_attempt = Mutex::default();
            outcome = self.acquire_with_retry(item, group, &retry_options, &last_attempt).await;
            (self.receipt.votes, busy_failure) = last_attempt.into_inner();
        }
        self.receipt.retries += outcome.retries;
        let (grant, attempt_result) = match outcome.result {
            Ok(Some(grant)) => {
                waiter_guard.granted();
                (Some(grant), Attempted::Acquired)
            }
            Ok(None) => {
                (self.receipt.outcome, self.receipt.failure) = (Outcome::Busy, busy_failure);
                (None, Attempted::Contended)
            }
            Err(failure) => {
                let attempt_result = match &failure {
                    Failure::Backend { error, .. } => Attempted::of_error(error),
                    _ => Attempted::Error,
                };
                self.receipt.fail(failure);
                (None, attempt_result)
            }
        };
        metrics.acquisitions[attempt_result].increment(1);
        let waited = started.elapsed();
        metrics.wait[attempt_result].record(waited);
        if order.strategy.row().has_lock() {
            shop.metrics.record_wait(retry_options.policy, attempt_result, waited);
        }
        metrics.retries[retry_options.policy].record(f64::from(outcome.retries));
        Span::current().record("retries", i64::from(outcome.retries));
        let (leased, sent_at) = grant?;
        self.recorder.learn(item, &leased.generation);
        let sent_ns = self.recorder.ns(sent_at);
        note_grant(self.recorder, item, &leased.lease, sent_ns);
        let product = &order.items[item].product;
        let token = leased.lease.token();
        let owner_guard = self.shop.recorder.lease_owners().enter(
            order.strategy,
            product,
            token,
            Some(&order.id),
        );
        Some(ItemLock { leased, turn, owner_guard })
    }

    /// Waits in the FIFO queue until this request may compete for the lock. `None`: timed out.
    async fn turn(&self, item: usize, until: Instant) -> Option<LockTurn> {
        let Order { strategy, items, ttl, delay, patience: retry_options, .. } = self.order;
        let needs_own = self.order.needs_own_leases();
        // The TTL that the lock would grant, which may be less than the order asks for.
        let requirements = LeaseRequirements {
            ttl: self.manager.lock().lease_ttl(*ttl),
            delay: *delay,
            needs_own,
        };
        let key = (*strategy, items[item].product.clone());
        self.shop.lines.turn(key, requirements, until, &retry_options.gone).await
    }

    /// Competes for the lock at the lock service. Returns the lease, and when it was requested.
    ///
    /// `last_attempt` receives what the last attempt found, if the lock service can tell: the votes
    /// of its nodes, and what kept it busy if that was not the lock itself.
    async fn acquire_with_retry(
        &self,
        item: usize,
        group: Option<&Group>,
        retry_options: &RetryOptions,
        last_attempt: &Mutex<(Option<Votes>, Option<Failure>)>,
    ) -> RetryOutcome<(TransferableLease, Instant), Failure> {
        let Self { order, manager, stock, metrics, .. } = *self;
        let product = &order.items[item].product;
        let options = order.lease_options();
        let options = &options;
        let attempt = |limit| async move {
            // Read before the lease is requested, at each attempt: see `Generation`.
            let generation = match stock.generation(product).await {
                // A reset is under way, and is about to free the lock for everybody.
                Ok(Some(generation)) if generation.is_closed() => return Err(Failure::Reset),
                Ok(Some(generation)) => generation,
                Ok(None) => return Err(Failure::Absent(product.clone())),
                Err(error) => return Err(failed_at(Step::Read)(error)),
            };
            let sent_at = Instant::now();
            let scoped = lock_scope::scoped(manager, order.strategy, generation.lineage());
            let manager = scoped.as_deref().unwrap_or(manager);
            let acquired = manager.attempt_in(product, options, group, limit).await;
            metrics.attempts[attempt_outcome(&acquired)].increment(1);
            match acquired {
                Ok(Acquired::Lease(lease)) => {
                    *last_attempt.lock() = (lease.votes(), None);
                    let granted = Instant::now();
                    let leased = TransferableLease { generation, lease, granted, hand_overs: 0 };
                    Ok(Some((leased, sent_at)))
                }
                Ok(Acquired::Outvoted { votes: node_votes, .. }) => {
                    *last_attempt.lock() = (Some(node_votes), None);
                    Ok(None)
                }
                // Not for a cart, where a failure would rule out the retry of all its locks.
                Ok(Acquired::Late) if order.items.len() == 1 => {
                    let backend = order.strategy.row().backend.into();
                    let cause = "the lease expired before it was granted. Send a longer ttl".into();
                    let error = BackendError::Contended { backend, cause };
                    *last_attempt.lock() = (None, Some(failed_at(Step::Acquire)(error)));
                    Ok(None)
                }
                Ok(Acquired::Busy | Acquired::Late) => {
                    *last_attempt.lock() = (None, None);
                    Ok(None)
                }
                Err(error @ BackendError::Contended { .. }) => {
                    *last_attempt.lock() = (None, Some(failed_at(Step::Acquire)(error)));
                    Ok(None)
                }
                Err(error) => Err(failed_at(Step::Acquire)(error)),
            }
        };
        manager.retry_until_acquired(product, retry_options, attempt).await
    }

    /// Ends all leases in reverse order: hands each over to the next waiter, or releases it.
    pub async fn release_all(&mut self, held: Vec<ItemLock>) {
        let has_crashed = self.receipt.has_crashed();
        for (item, ItemLock { leased, turn, owner_guard }) in held.into_iter().enumerate().rev() {
            let is_expired = leased.lease.is_past_deadline();
            self.receipt.renewals += leased.lease.renewals();
            let strategy = self.order.strategy;
            let product = &self.order.items[item].product;
            if has_crashed {
                leased.lease.crash();
                continue;
            }
            if self.receipt.outcome == Outcome::Unavailable {
                // The backend has just failed, so the request leaves the lease to the release task.
                let mut lease = leased.lease;
                let since_ns = self.recorder.now();
                lease.release_in_background(OrphanCause::BackendDown);
                let how = UNKNOWN.to_owned();
                self.recorder.note(item, EventKind::Released { since_ns, until_ns: None, how });
                continue;
            }
            if is_expired {
                self.violate(Violation::Release);
            }
            if !leased.lease.excludes_nobody() {
                self.shop.metrics.presence.free(strategy, product);
            }
            let may_hand_over = turn.is_some()
                && self.may_hand_over()
                && self.is_current_generation(item, &leased).await
                && !owner_guard.was_forced();
            let ttl = leased.lease.fixed_deadline().map(|_| leased.lease.ttl());
            let now = Instant::now();
            let since = owner_guard.since;
            let age = now - leased.granted;
            let since_ns = self.recorder.ns(now);
            let until_ns = leased.lease.deadline().map(|deadline| self.recorder.ns(deadline));
            let (leased, turn) = match turn {
                Some(turn) if may_hand_over => match turn.hand_over(leased) {
                    Ok(()) => {
                        owner_guard.end();
                        self.metrics.hand_overs.increment(1);
                        self.metrics.hold.record(since.elapsed());
                        let how = HANDED_OVER.to_owned();
                        self.recorder.note(item, EventKind::Released { since_ns, until_ns, how });
                        continue;
                    }
                    Err((turn, leased)) => (leased, Some(turn)),
                },
                turn => (leased, turn),
            };
            // If the lock service has a queue, other instances' waiters are ahead of our next
            // waiter anyway.
            let is_hand_over_limit =
                leased.hand_overs >= HAND_OVERS_MAX && !self.manager.lock().has_queue();
            let released = pin!(leased.lease.release());
            let release = released.instrument(span::release(product)).await;
            if release != ReleaseOutcome::Unknown {
                owner_guard.end();
            }
            if let Some(turn) = turn {
                // The turn is passed on only after the release: before, the next waiter would find
                // the lock taken.
                let lock = Arc::clone(self.manager.lock());
                let product = product.clone();
                tokio::spawn(async move {
                    if is_hand_over_limit {
                        yield_to_others(&*lock, &product).await;
                    }
                    drop(turn);
                });
            }
            self.metrics.releases[release].increment(1);
            self.metrics.hold.record(since.elapsed());
            if let Some(ttl) = ttl {
                self.metrics.hold_ttl_ratio.record(age.as_secs_f64() / ttl.as_secs_f64());
            }
            let how = <&str>::from(release).to_owned();
            self.recorder.note(item, EventKind::Released { since_ns, until_ns, how });
        }
    }

    /// Whether the next waiter can use the leases as if they were new: every command under them was
    /// answered, and none has expired or belongs to another order.
    fn may_hand_over(&self) -> bool {
        let Receipt { outcome, repeated, violation, degraded, .. } = &*self.receipt;
        let is_clean = matches!(outcome, Outcome::Sold | Outcome::SoldOut) && !repeated;
        let is_lease_intact = violation.is_none() && degraded.is_none();
        is_clean && is_lease_intact && !self.order.needs_own_leases() && !self.shares_session()
    }

    /// Whether the product was not reset since the lease was requested. Otherwise the next waiter,
    /// which may have come after the reset, could sell nothing under it. A sale has just shown
    /// this. Where no unit was left, the store is not queried: the whole queue would wait for the
    /// replies.
    async fn is_current_generation(&self, item: usize, leased: &TransferableLease) -> bool {
        let is_same = |now: Option<Generation>| now.as_ref() == Some(&leased.generation);
        self.receipt.outcome == Outcome::Sold
            || self.receipt.lines[item].stock_before <= Some(0)
            || self.stock.generation(&self.order.items[item].product).await.is_ok_and(is_same)
    }
}

/// When the first lease expires, among those that are not renewed.
fn earliest_expiry(held: &[ItemLock]) -> Option<Instant> {
    held.iter().filter_map(|held| held.leased.lease.fixed_deadline()).min()
}

/// Whether a lease has passed its deadline.
#[must_use]
pub fn is_past_deadline(held: &[ItemLock]) -> bool {
    held.iter().any(|held| held.leased.lease.is_past_deadline())
}

/// If requests on other instances wait for the lock, leaves it free until one of them has it, for
/// [`YIELD_MAX`] at most. Otherwise the next request on this instance would take the lock before
/// the others learn that it is free.
async fn yield_to_others(lock: &dyn Waitable, product: &Product) {
    let deadline = Instant::now() + YIELD_MAX;
    let mut has_waiters = lock.waiters(product).await.is_ok_and(|waiters| waiters > 0);
    while has_waiters && Instant::now() < deadline {
        time::sleep(YIELD_STEP).await;
        // Resolves when the lock is held, or the lock service cannot tell.
        has_waiters =
            lock.time_left(product).await.is_ok_and(|remaining| remaining == Some(Duration::ZERO));
    }
}

fn attempt_outcome(acquired: &Result<Acquired, BackendError>) -> Attempted {
    match acquired {
        Ok(Acquired::Lease(lease)) if lease.degraded_reason().is_some() => Attempted::Error,
        Ok(Acquired::Lease(_)) => Attempted::Acquired,
        Ok(Acquired::Outvoted { is_split: true, .. }) => Attempted::Split,
        Ok(Acquired::Busy | Acquired::Outvoted { .. }) => Attempted::Contended,
        Ok(Acquired::Late) => Attempted::Late,
        Err(error) => Attempted::of_error(error),
    }
}

#[cfg(test)]
mod tests;
