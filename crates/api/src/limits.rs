//! Overload protection: admission control, per-client quotas and request coalescing.

pub mod client_quota;
pub mod in_flight;
pub mod rejection_delay;
pub mod single_flight;
