//! Middleware: security checks and request metrics.

pub mod metrics;
pub mod security;
