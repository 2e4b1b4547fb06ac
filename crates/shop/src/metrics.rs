//! The definitions of the metrics, and their export to Prometheus.

pub mod definitions;
pub mod exporter;
pub mod runtime;
