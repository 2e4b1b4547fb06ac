//! The products recently requested or put on sale at this server. The expiry of requested products
//! is refreshed, and idle ones expire from the store.

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
};

use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::time::{self, Instant};

use super::Shop;
use crate::{product::Product, stock::KEEP_MIN, strategy::StrategyId};
use locklab_locks::lock::holders::NAMES_MAX;

/// The number of expiry refreshes per expiry period.
const REFRESHES_PER_EXPIRY: u32 = 8;

/// A product that was recently requested or put on sale.
pub struct ListedProduct {
    pub product: Product,
    /// When it was last requested or put on sale.
    pub at: Instant,
    /// The strategy of the last purchase. `None`: the product was only put on sale.
    pub strategy: Option<StrategyId>,
}

#[derive(Debug)]
struct Entry {
    at: Instant,
    strategy: Option<StrategyId>,
    /// Whether the product was requested since its expiry was last refreshed.
    needs_refresh: bool,
}

/// The most recent products, and all whose expiry refresh is pending.
#[derive(Debug, Default)]
pub struct RecentProducts(Mutex<HashMap<Product, Entry>>);

impl RecentProducts {
    /// Records that a product was requested under this strategy or, with `None`, put on sale.
    pub(crate) fn touch(&self, product: &Product, strategy: Option<StrategyId>) {
        let at = Instant::now();
        let needs_refresh = strategy.is_some();
        let mut latest = self.0.lock();
        if let Some(entry) = latest.get_mut(product) {
            let strategy = strategy.or(entry.strategy);
            let needs_refresh = needs_refresh || entry.needs_refresh;
            *entry = Entry { at, strategy, needs_refresh };
        } else {
            latest.insert(product.clone(), Entry { at, strategy, needs_refresh });
        }
    }

    /// The recent products, newest first. There are [`NAMES_MAX`] at most, because a lock service
    /// takes no more per query.
    pub(crate) fn list(&self) -> Vec<ListedProduct> {
        let to_recent = |(product, &Entry { at, strategy, .. }): (&Product, &Entry)| {
            ListedProduct { product: product.clone(), at, strategy }
        };
        let mut all: Vec<ListedProduct> = self.0.lock().iter().map(to_recent).collect();
        all.sort_by(|one, other| {
            other.at.cmp(&one.at).then_with(|| one.product.cmp(&other.product))
        });
        all.truncate(NAMES_MAX);
        all
    }

    /// The products requested since the last call. Evicts all but the most recent ones.
    fn take_pending(&self) -> Vec<Product> {
        let mut latest = self.0.lock();
        let mut all: Vec<(Product, Entry)> = latest.drain().collect();
        let pending_products = all.iter().filter(|(_, entry)| entry.needs_refresh);
        let pending_products = pending_products.map(|(product, _)| product.clone()).collect();
        all.sort_unstable_by_key(|(_, entry)| Reverse(entry.at));
        let last = all.into_iter().take(NAMES_MAX);
        latest.extend(
            last.map(|(product, entry)| (product, Entry { needs_refresh: false, ..entry })),
        );
        pending_products
    }
}

impl Shop {
    /// The products most recently requested or reset on this instance, newest first.
    #[must_use]
    pub fn list_products(&self) -> Vec<ListedProduct> {
        self.recent_products.list()
    }

    /// Periodically refreshes the expiry of requested products: 8 times per expiry period, or per
    /// the shortest period that a reset can specify.
    ///
    /// # Cancellation
    /// Runs until the future is dropped. From then on, idle products expire from the stores.
    pub fn refresh_expiry_loop(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let mut pending = HashSet::new();
            loop {
                time::sleep(self.keep.min(KEEP_MIN) / REFRESHES_PER_EXPIRY).await;
                // Newcomers buy the default product, so it is always kept.
                pending.extend(
                    self.recent_products.take_pending().into_iter().chain([Product::default()]),
                );
                let products: Vec<Product> = pending.iter().cloned().collect();
                let mut all_refreshed = true;
                for (_, stock) in self.stocks.all() {
                    if let Err(error) = stock.keep(&products).await {
                        tracing::debug!(%error, "could not extend the expiry of recent products");
                        all_refreshed = false;
                    }
                }
                if all_refreshed {
                    pending.clear();
                }
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::{Duration, advance};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn oldest_products_are_evicted() {
        let latest = RecentProducts::default();
        for number in 0..=NAMES_MAX {
            latest.touch(&format!("p{number}").parse().unwrap(), Some(StrategyId::default()));
            advance(Duration::from_millis(1)).await;
            latest.touch(&Product::default(), None);
        }
        let all = latest.list();
        assert_eq!((all.len(), &all[0].product), (NAMES_MAX, &Product::default()));
        assert_eq!(latest.take_pending().len(), NAMES_MAX + 1, "stores keep all that were wanted");
        assert_eq!(latest.0.lock().len(), NAMES_MAX);
        assert!(latest.take_pending().is_empty(), "they were told");
    }
}
