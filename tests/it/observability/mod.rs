//! Metrics, logs, traces, alerts and dashboards.

mod alert_rules;
mod contention;
mod dashboard_queries;
mod dashboard_totals;
mod dashboards_show_data;
mod experiment_commands;
mod logs;
mod metrics;
mod stuck_locks;
mod traces;
