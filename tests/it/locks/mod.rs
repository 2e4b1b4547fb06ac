//! Behaviour that every lock shares: the contract, faults, cancellation, renewal and retries.

mod cancellation;
mod custom_locks;
mod holder_set;
mod idle_connections;
mod injected_faults;
mod interop;
mod known_defects;
mod layered;
mod mistakes;
mod notify;
mod redis_lock_with_sql;
mod renewal;
mod retry_policies;
mod server_side_queues;
mod strategy_contract;
