//! The `locklab` program: [`program`] runs each subcommand. The handler of `/purchase` is in
//! `crates/api`, and the pages are in `crates/server`.
//!
//! Locklab sells limited stock under the lock that each request specifies, and detects overselling
//! from recorded evidence. `docs/architecture.md` has the map of the packages, the path of a
//! request, and the invariants.

pub mod program;

pub use locklab_server::{http, lab, scenario, server, signals, telemetry};
pub use locklab_shop::registry;

// Former names, kept for compatibility. Do not use them in new code.
#[doc(hidden)]
pub use locklab_cli as cli;
#[doc(hidden)]
pub use locklab_embedded as embedded;
#[doc(hidden)]
pub use locklab_lab::http_client as client;
#[doc(hidden)]
pub use locklab_locks::{
    clients as wires, duration, error, fault, lease, lock, name, step, token, wait,
};
#[doc(hidden)]
pub use locklab_report as report;
#[doc(hidden)]
pub use locklab_shop::{
    audit as verdict, backends, history, lock_free as sell, measure, order, outcome, product,
    run_id as run, shop, stock, strategy,
};
