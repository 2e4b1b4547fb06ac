//! Items that exist only so that programs written against earlier releases compile.
//!
//! They are deprecated only under Clippy, so Locklab cannot call them, and others get no warning.
#![cfg_attr(clippy, deprecated = "kept only for compatibility")]

pub use crate::reexec_with_clean_env as start_afresh;

use crate::OversellArgs;
use locklab_shop::strategy::StrategyId;

#[doc(hidden)]
impl OversellArgs {
    pub fn locks(&self) -> Vec<StrategyId> {
        StrategyId::all().filter(|id| self.all || self.lock.contains(id)).collect()
    }
}
