//! Turns an order into a request to another Locklab process.

use locklab_locks::wait::RetryOptions;
use locklab_shop::{order::Order, strategy::StrategyId};

/// The path that buys one unit of the order's first product, with the order's settings.
pub fn path(lock: StrategyId, order: &Order) -> String {
    let RetryOptions { policy, base, cap, max_retries, wait, .. } = order.patience;
    let durations =
        [("delay", order.delay), ("ttl", order.ttl), ("base", base), ("cap", cap), ("wait", wait)];
    let durations = durations.map(|(name, it)| format!("{name}={}us", it.as_micros())).join("&");
    format!(
        "/purchase?product={}&lock={}&retry={}&max_retries={max_retries}&{durations}",
        order.items[0].product,
        lock.name(),
        policy.name()
    )
}
