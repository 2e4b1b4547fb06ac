//! A closed-loop workload: buyers purchase until the product is sold out, and every attempt is
//! recorded.

use std::sync::Arc;

use tokio::{
    sync::{Semaphore, watch},
    task::JoinSet,
    time::{self, Duration, Instant},
};

use crate::{AGAIN, STEP_TIMEOUT, ScenarioError, harness::settings};
use locklab_cli::PartitionArgs;
use locklab_locks::{lock::Votes, wait::RetryOptions};
use locklab_shop::{
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::Product,
    shop::Shop,
    strategy::StrategyId,
};

/// The work per purchase: long enough for faults to hit purchases in flight.
const WORK: Duration = Duration::from_millis(10);
/// How many purchases are observed when each of them must fail.
const OBSERVED_ATTEMPTS: usize = 20;
/// The backoff after a failed purchase, so that buyers do not flood a server that is down.
const PAUSE: Duration = Duration::from_millis(20);

/// One purchase, and how it ended.
#[derive(Debug, Clone)]
pub struct Attempt {
    pub began: Instant,
    pub ended: Instant,
    pub outcome: Outcome,
    /// The nodes' votes in the last attempt, for a quorum lock.
    pub votes: Option<Votes>,
    pub failure: Option<String>,
}

/// All buyers of the default product.
pub struct Clients {
    attempts: watch::Receiver<Vec<Attempt>>,
    /// One permit for each unit that may be sold before the fault. Closed afterwards.
    early_units: Arc<Semaphore>,
    /// Aborted on drop.
    _buyers: JoinSet<()>,
}

impl Clients {
    /// Starts buyers, spread evenly over these shops, and waits until they have bought a sixth of
    /// the units. They buy at most half of them before [`Self::fault_injected`]. Each purchase gets
    /// fresh retry options.
    pub async fn send(
        shops: &[Arc<Shop>],
        args: &PartitionArgs,
        lock: StrategyId,
        retry: fn() -> RetryOptions,
    ) -> Result<Self, ScenarioError> {
        let (sender, attempts) = watch::channel(Vec::new());
        let mut buyers = JoinSet::new();
        let ttl = args.ttl;
        let order = move || {
            let order = Order::of(lock, Product::default());
            Order { delay: WORK, ttl, patience: retry(), ..order }
        };
        settings::note(0, &order());
        let early_units = Arc::new(Semaphore::new(args.purchases as usize / 2));
        for (_, shop) in (0..args.concurrency).zip(shops.iter().cycle()) {
            let shop = Arc::clone(shop);
            let sender = sender.clone();
            let early_units = Arc::clone(&early_units);
            buyers.spawn(async move {
                loop {
                    let permit = early_units.acquire().await.ok();
                    let order = order();
                    let began = Instant::now();
                    let Receipt { outcome, votes, failure, .. } = shop.purchase(&order).await;
                    let ended = Instant::now();
                    let failure = failure.map(|it| it.to_string());
                    let attempt = Attempt { began, ended, outcome, votes, failure };
                    sender.send_modify(|attempts| attempts.push(attempt));
                    match (outcome, permit) {
                        (Outcome::Sold, Some(permit)) => permit.forget(),
                        (Outcome::Sold, None) => {}
                        (Outcome::SoldOut, _) => return,
                        _ => time::sleep(PAUSE).await,
                    }
                }
            });
        }
        // Only the buyers hold the sender, so that the channel closes when all have finished.
        drop(sender);
        let mut clients = Self { attempts, early_units, _buyers: buyers };
        let some = args.purchases / 6;
        let have_bought = |all: &[Attempt]| (sold(all).count() as u64 >= some).then_some(());
        clients.until("the first units are sold", have_bought).await?;
        Ok(clients)
    }

    /// Releases the rest of the stock, and returns the time from which purchases meet the fault.
    pub fn fault_injected(&self) -> Instant {
        let now = Instant::now();
        self.early_units.close();
        now
    }

    /// Waits until `probe` returns a value for the completed purchases.
    pub async fn until<T>(
        &mut self,
        what: &str,
        probe: impl Fn(&[Attempt]) -> Option<T>,
    ) -> Result<T, ScenarioError> {
        let mut found = None;
        let wait = self.attempts.wait_for(|attempts| {
            found = probe(attempts);
            found.is_some()
        });
        let is_sold_out = time::timeout(STEP_TIMEOUT, wait).await.is_ok_and(|it| it.is_err());
        if is_sold_out {
            let text = format!("the product sold out while Locklab waited until {what}; {AGAIN}");
            return Err(ScenarioError::NotMeasured(text));
        }
        found.ok_or_else(|| self.timeout_error(what))
    }

    /// Waits for [`OBSERVED_ATTEMPTS`] completed purchases that began after `failed_at`, and
    /// returns them.
    pub async fn attempts_since(
        &mut self,
        failed_at: Instant,
    ) -> Result<Vec<Attempt>, ScenarioError> {
        let attempts = |all: &[Attempt]| {
            let since: Vec<_> = all.iter().filter(|it| it.began >= failed_at).cloned().collect();
            (since.len() >= OBSERVED_ATTEMPTS).then_some(since)
        };
        self.until("enough purchases have completed", attempts).await
    }

    /// Waits until the product is sold out, and returns all purchases. Many units take long, so
    /// only the time without a sale is limited.
    pub async fn until_sold_out(&mut self) -> Result<Vec<Attempt>, ScenarioError> {
        let mut count = 0;
        loop {
            let more = self.attempts.wait_for(|all| sold(all).count() > count);
            let more = time::timeout(STEP_TIMEOUT, more).await;
            match more.map(|found| found.map(|all| sold(&all).count())) {
                Ok(Ok(now)) => count = now,
                // All buyers have finished.
                Ok(Err(_)) => return Ok(self.attempts.borrow().clone()),
                Err(_) => return Err(self.timeout_error("the product is sold out")),
            }
        }
    }

    /// The timeout error.
    fn timeout_error(&self, what: &str) -> ScenarioError {
        let attempts = self.attempts.borrow();
        let last = attempts
            .last()
            .map_or("none", |last| last.failure.as_deref().unwrap_or(<&str>::from(last.outcome)));
        let text = format!("({} purchases, last result: {last}); {AGAIN}", attempts.len());
        ScenarioError::NotMeasured(format!("timed out waiting until {what} {text}"))
    }
}

pub fn sold(attempts: &[Attempt]) -> impl Iterator<Item = &Attempt> {
    attempts.iter().filter(|it| it.outcome == Outcome::Sold)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A single client that gets a unit after each of these pauses, in seconds.
    fn clients(pauses: &'static [u64]) -> Clients {
        let (sender, attempts) = watch::channel(Vec::new());
        let mut buyers = JoinSet::new();
        buyers.spawn(async move {
            for pause in pauses {
                time::sleep(Duration::from_secs(*pause)).await;
                let outcome = Outcome::Sold;
                let now = Instant::now();
                let sale = Attempt { began: now, ended: now, outcome, votes: None, failure: None };
                sender.send_modify(|attempts| attempts.push(sale));
            }
        });
        Clients { attempts, early_units: Arc::new(Semaphore::new(0)), _buyers: buyers }
    }

    #[tokio::test(start_paused = true)]
    async fn selling_out_is_not_a_timeout() {
        let sold_out = clients(&[1]).attempts_since(Instant::now()).await;
        assert!(sold_out.unwrap_err().to_string().contains("sold out"));
        let stuck = clients(&[70]).attempts_since(Instant::now()).await;
        assert!(stuck.unwrap_err().to_string().contains("timed out"));
    }

    #[tokio::test(start_paused = true)]
    async fn units_are_waited_for_while_some_are_sold() {
        let slow = clients(&[40; 5]).until_sold_out().await;
        assert_eq!(slow.unwrap().len(), 5);
        let stuck = clients(&[1, 70]).until_sold_out().await;
        assert!(stuck.unwrap_err().to_string().contains("1 purchases"));
    }
}
