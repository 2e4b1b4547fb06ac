//! The exported record of one purchase in a race.

use serde::{Deserialize, Serialize};

use locklab_shop::{
    measure::clock::millis,
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    reason::Reason,
    strategy::StrategyId,
};

/// One purchase of a race. Users' scripts read these fields from the export.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct RunEntry {
    /// The buyer's name, such as `proc_0`.
    pub process_id: String,
    /// Whether the lock was granted; true for strategies that need no lock.
    pub lock_acquired: bool,
    /// The stock that the buyer read; −1 if it read none, and for a cart.
    pub stock_before: i64,
    /// The stock after the purchase; −1 if it is not known, and for a cart.
    pub stock_after: i64,
    /// The time for the whole purchase, including the release of the lock.
    pub duration_ms: f64,
    /// Whether the units were sold.
    pub success: bool,
    /// Why nothing was sold; null if units were sold.
    pub error: Option<String>,
    /// The number of the buyer.
    pub buyer: u32,
    /// The products that it wanted, numbered from 0. Absent if the race has only one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub products: Vec<usize>,
    /// The operating system's process id.
    pub pid: u32,
    /// The strategy of the purchase.
    pub lock: StrategyId,
    /// How the purchase ended.
    pub outcome: Outcome,
    /// Why it failed; null if it bought, or found too little stock.
    pub reason: Option<Reason>,
    /// The id of the order in the history.
    pub order_id: String,
    /// The number of retries.
    pub retries: u32,
    /// How long the buyer waited for the lock, until it got it or gave up.
    pub wait_ms: f64,
    /// How long the work between read and write took.
    pub work_ms: f64,
    /// From the grant of the lock to the end of its release; 0 if no lock was held.
    pub hold_ms: f64,
    /// The fencing token of the lease; null for strategies without such tokens, and for a cart.
    pub fencing_token: Option<u64>,
    /// Whether a lease expired before the purchase finished.
    pub ttl_violated: bool,
    /// Why the purchase ran without its lock, if it did.
    pub degraded: Option<String>,
    /// When the purchase began, in nanoseconds by the machine's clock.
    pub began_ns: u64,
    /// When the purchase ended, in nanoseconds by the machine's clock.
    pub ended_ns: u64,
}

impl RunEntry {
    /// The name of the buyer in reports, which count from 1.
    #[must_use]
    pub fn name(&self) -> String {
        format!("buyer {}", self.buyer + 1)
    }

    /// Builds the entry from an order and its receipt.
    #[must_use]
    pub fn new(buyer: u32, order: &Order, receipt: &Receipt, began_ns: u64, ended_ns: u64) -> Self {
        let line = receipt.line();
        let (stock_before, stock_after) = line.told();
        Self {
            process_id: format!("proc_{buyer}"),
            lock_acquired: receipt.lock_acquired,
            stock_before,
            stock_after,
            duration_ms: millis(receipt.duration),
            success: receipt.outcome == Outcome::Sold,
            error: receipt.error(),
            buyer,
            products: Vec::new(),
            pid: std::process::id(),
            lock: order.strategy,
            outcome: receipt.outcome,
            reason: receipt.reason,
            order_id: order.id.as_str().to_owned(),
            retries: receipt.retries,
            wait_ms: millis(receipt.wait),
            work_ms: millis(receipt.work),
            hold_ms: millis(receipt.hold),
            fencing_token: line.fencing_token,
            ttl_violated: receipt.violation.is_some(),
            degraded: receipt.degraded.clone(),
            began_ns,
            ended_ns,
        }
    }
}
