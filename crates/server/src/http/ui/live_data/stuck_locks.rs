//! Describes a stuck lock for its alert.

use crate::http::lock_listing::{EndsKind, LockReply};
use locklab_shop::shop::lock_holders::HolderKind;

/// Names the product, the lock, its holder and why it is stuck. Backticks mark code.
pub fn describe(lock: &LockReply) -> String {
    let LockReply { product_id, name, .. } = lock;
    let id = lock.holder_id();
    let order = lock.order_id.as_ref().and_then(|id| id.get(..8));
    let holder = match (lock.holder, order, lock.lock) {
        (HolderKind::Foreign, ..) => {
            format!("Another instance or program ({id}) holds `{name}`")
        }
        (_, Some(order), Some(strategy)) => {
            format!("Order {order}… with `lock={}` left `{name}` behind", strategy.name())
        }
        _ => format!("This server ({id}) failed to release `{name}`"),
    };
    let cause = match lock.ends {
        EndsKind::Never => "It has no TTL",
        EndsKind::Ttl | EndsKind::Connection => "It has been held for over a minute",
    };
    format!("A stuck lock blocks purchases of `{product_id}`. {holder}. {cause}")
}

/// What to know before clearing the lock.
pub fn fix(lock: &LockReply) -> &'static str {
    match lock.order_id {
        Some(_) => "Its order has ended, so nothing uses the lock.",
        None => "Stop its holder first.",
    }
}
