//! The JSON routes that also have a page, or describe the server. The others are in [`locklab_api`].

pub(super) mod activity;
pub(super) mod bottleneck;
pub(super) mod latency;
pub(super) mod lock_holders;
pub(super) mod status;
