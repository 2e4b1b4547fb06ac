//! What a server process knows beyond its metrics, which name no product and no run. A supervisor
//! gathers it from all its servers.

use std::{cmp::Reverse, collections::HashMap};

use serde::{Deserialize, Serialize};
use tokio::time::Duration;
use utoipa::ToSchema;

use crate::http::{
    lock_listing::{self, LockReply},
    multi_process::{Fleet, LOCAL_SERVER, SCRAPE_TIMEOUT},
};
use locklab_shop::{
    bottleneck::Totals,
    product::Product,
    shop::{Shop, recent_products::ListedProduct, recent_runs::RunTotal},
    strategy::StrategyId,
};

/// The number of a server, and the id of its process, which counts from 0 when it starts.
pub type ProcessKey = (u16, i32);

/// What one process has recently served.
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct Activity {
    /// The products that were most recently requested or reset, newest first.
    pub products: Vec<RecentProduct>,
    /// The most recent runs. A run is the purchases with the same settings.
    pub runs: Vec<RunTotal>,
    /// Each strategy with the sums that `/bottleneck` uses. Their format may change.
    #[schema(value_type = Vec<Vec<serde_json::Value>>)]
    pub totals: Vec<(StrategyId, Totals)>,
    /// The locks that are never released.
    pub stuck_locks: Vec<LockReply>,
}

/// A product that was recently requested or reset.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct RecentProduct {
    /// The product.
    #[serde(rename = "product_id")]
    #[schema(value_type = String)]
    pub product: Product,
    /// The time since the last request, in milliseconds.
    pub age_ms: u64,
    /// The strategy of the last purchase; null if the product was only reset.
    #[schema(value_type = Option<String>)]
    pub lock: Option<StrategyId>,
}

impl RecentProduct {
    pub fn age(&self) -> Duration {
        Duration::from_millis(self.age_ms)
    }
}

impl Activity {
    pub fn of(shop: &Shop) -> Self {
        let recent = |ListedProduct { product, at, strategy }| RecentProduct {
            product,
            age_ms: at.elapsed().as_millis() as u64,
            lock: strategy,
        };
        Self {
            products: shop.list_products().into_iter().map(recent).collect(),
            runs: shop.list_runs(),
            totals: shop.totals(),
            stuck_locks: shop.list_stuck_locks().iter().map(LockReply::from).collect(),
        }
    }
}

/// The activity of this process, and of the servers that it supervises.
#[derive(Default)]
pub struct FleetActivity {
    pub processes: Vec<(ProcessKey, Activity)>,
    /// The numbers of the servers that did not respond.
    pub silent: Vec<u16>,
    pub has_members: bool,
}

impl FleetActivity {
    pub async fn gather(shop: &Shop, fleet: &Fleet) -> Self {
        let mut all = Self { has_members: fleet.supervisor().is_some(), ..Self::default() };
        for (member, activity) in fleet.gather("/activity", SCRAPE_TIMEOUT).await {
            match member.pid.zip(activity) {
                Some((pid, it)) => all.processes.push(((member.number, pid.as_raw()), it)),
                None => all.silent.push(member.number),
            }
        }
        all.processes.push(((LOCAL_SERVER, 0), Activity::of(shop)));
        all
    }

    /// The recent products of all processes, each once, newest first.
    pub fn products(&self) -> Vec<RecentProduct> {
        let mut all = Vec::from_iter(self.processes.iter().flat_map(|(_, it)| &it.products));
        all.sort_by_key(|recent| Reverse(recent.age_ms));
        let mut newest: HashMap<&Product, RecentProduct> = HashMap::new();
        for recent in all {
            // A reset does not hide the strategy of an earlier purchase.
            let lock = recent.lock.or_else(|| newest.get(&recent.product)?.lock);
            newest.insert(&recent.product, RecentProduct { lock, ..recent.clone() });
        }
        let mut newest = Vec::from_iter(newest.into_values());
        newest
            .sort_by(|one, other| (one.age_ms, &one.product).cmp(&(other.age_ms, &other.product)));
        newest
    }

    /// The stuck locks of all processes, each once.
    pub fn stuck_locks(&self) -> Vec<LockReply> {
        lock_listing::merged(self.processes.iter().flat_map(|((number, _), activity)| {
            let server = self.has_members.then_some(*number);
            activity.stuck_locks.iter().map(move |lock| lock.clone().seen_by(server))
        }))
    }
}
