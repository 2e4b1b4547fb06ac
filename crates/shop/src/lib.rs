//! Sells units of a product under any strategy, and audits the recorded history for overselling.
//!
//! Large futures that other packages await are boxed. Otherwise, each of those packages would
//! compile their bodies again.

pub mod audit;
pub mod backends;
mod compat;
pub mod history;
pub mod lock_free;
pub mod measure;
pub mod metrics;
pub use locklab_parsers::number;
pub mod order;
pub mod outcome;
pub mod product;
pub mod registry;
pub mod run_id;
pub mod shop;
pub mod stock;
pub mod strategy;
#[doc(hidden)]
pub mod strategy_key;

#[doc(hidden)]
pub use self::compat::{run, sell, verdict};
