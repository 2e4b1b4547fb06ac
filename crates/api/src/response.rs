//! Response bodies: JSON, and problem details (RFC 9457) for errors.

pub mod json;
pub mod problem;
