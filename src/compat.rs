//! Items that exist only so that programs written against earlier releases compile.

pub use locklab_cli as cli;
pub use locklab_embedded as embedded;
pub use locklab_lab::http_client as client;
pub use locklab_locks::{
    clients as wires, duration, error, fault, lease, lock, name, step, token, wait,
};
pub use locklab_report as report;
pub use locklab_shop::{
    audit as verdict, backends, history, lock_free as sell, measure, order, outcome, product,
    run_id as run, shop, stock, strategy,
};
