//! The list of Locklab's added strategies. CONTRIBUTING.md explains how to add one.

mod safe_mysql;
mod safe_postgres;

use super::definition::Definition;

/// In display order.
pub(super) const BUNDLED: &[fn() -> Definition] =
    &[safe_postgres::definition, safe_mysql::definition];
