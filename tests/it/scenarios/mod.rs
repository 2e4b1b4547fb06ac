//! The commands that demonstrate or measure a lock.

mod advise;
mod anomaly;
mod charge;
mod choose_ttl;
mod compare;
mod compare_bottlenecks;
mod compare_review;
mod compare_support;
mod compare_sweeps;
mod failover;
mod flash_sale;
mod leader;
mod nemesis;
mod partition;
mod pitfalls;
mod race_scenarios;
mod report_text;
mod settings;
mod stall;
