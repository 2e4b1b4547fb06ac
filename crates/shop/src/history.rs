//! The history: a timestamped event log of every purchase of a product.
//!
//! Timestamps are nanoseconds on the machine's monotonic clock, which all its processes share and
//! which keeps running during suspend. `clock` identifies the machine and its boot. Timestamps from
//! different clocks are compared through the store's clock, as far as the offsets are known.
//! Ordering reads and writes at the store needs no clock: each carries the ledger's count of units
//! sold, which every sale increases.

pub mod clock_offset;
pub mod collisions;
pub mod edn;
pub mod examples;
pub mod lease;
#[cfg(test)]
pub(crate) mod model;
#[cfg(test)]
pub(crate) mod out_of_order;
pub mod recorder;
pub mod store_clock;
pub mod trace;
pub mod writer;

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use utoipa::ToSchema;

use crate::{history::store_clock::StoreClock, mistake::Mistake, outcome::Outcome, run_id::RunId};
use locklab_locks::{step::Step, wait::RetryPolicy};

/// One instance's events for one order. A long order has several records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// The id of the order, in every record of it, whichever server wrote the record.
    pub order_id: String,
    /// The id of the server process that wrote the record.
    pub server: Cow<'static, str>,
    /// The name of the clock that the times are from.
    pub clock: Cow<'static, str>,
    /// How that clock compared to the one of the store, if that is known for all of these events.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub store_clock: Option<StoreClock>,
    /// The name of the strategy.
    pub lock: Cow<'static, str>,
    /// The load test that the order belongs to, if its client named one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub run_id: Option<RunId>,
    /// The order's retry policy, unless that is `none`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retry: Option<RetryPolicy>,
    /// How the order was told to misuse its lock, whether or not it came to that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mistake: Option<Mistake>,
    /// Whether a fault made the order read its rows without `FOR UPDATE`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub skips_row_lock: bool,
    /// Whether the order found a lock held, or waited behind another. Only its last record says so,
    /// and only under a strategy that has waiters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contended: Option<bool>,
    /// Whether the process had by then seen purchases under this strategy collide while there was
    /// stock. Each later order repeats that, so that it outlives their records.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub follows_collision: bool,
    /// What happened, in the order of time.
    pub events: Vec<Event>,
}

/// An event in a purchase.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct Event {
    /// When the event was observed. For a backend request, this is when the reply arrived.
    pub at_ns: u64,
    /// What happened.
    #[serde(flatten)]
    pub kind: EventKind,
}

/// The event types, in purchase order. A request takes effect between `since_ns` and `at_ns`.
#[derive(
    Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr, ToSchema,
)]
#[serde(tag = "type", rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[schema(as = Kind)]
pub enum EventKind {
    /// The purchase started.
    Invoke {
        /// The requested quantity.
        quantity: u32,
    },
    /// The lock was granted.
    Granted {
        /// When the lock was requested.
        since_ns: u64,
        /// The first digits of the owner id. A lease that is handed over keeps its id. If the
        /// purchase misused its lock, a `+` and the name of the mistake follow.
        token: String,
        /// The fencing token of the lease, if the lock issues one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        fencing_token: Option<u64>,
        /// When the lease expires unless it is renewed; absent if it never expires.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        until_ns: Option<u64>,
        /// Whether the lock guarantees mutual exclusion. False if the purchase runs without the
        /// product's lock.
        exclusive: bool,
    },
    /// The stock was read.
    Read {
        /// When the read was sent.
        since_ns: u64,
        /// Units in stock.
        stock: i64,
        /// Units sold at that instant, according to the ledger.
        sold: i64,
    },
    /// The store recorded a sale.
    Written {
        /// When the write was sent.
        since_ns: u64,
        /// The stock after the write.
        stock: i64,
        /// How many units were sold.
        quantity: u32,
        /// The ledger's count of units sold since the last reset, including this sale.
        sold: i64,
        /// The fencing token of the write, if it had one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        fencing_token: Option<u64>,
    },
    /// The lease was released, or found to have expired.
    Released {
        /// When the release was sent.
        since_ns: u64,
        /// The latest possible expiry, including renewals; absent if the lease never expires.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        until_ns: Option<u64>,
        /// How the lease ended: `released`, `expired`, `stolen`, `unknown`, `handed_over` or
        /// `forced`. `forced` means that the lease was revoked without notifying its holder.
        how: String,
    },
    /// The units were sold.
    Ok,
    /// The purchase definitely sold nothing.
    Fail {
        /// How the purchase ended.
        outcome: Outcome,
    },
    /// The outcome is unknown: a reply was lost, or the purchase was aborted.
    Unknown {
        /// The step at which the reply was lost or the purchase was aborted.
        step: Step,
    },
}
