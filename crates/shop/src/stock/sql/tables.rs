//! The SQL schema for products. The files in `migrations/` create it, and run in order if anything
//! is missing. A released migration is never changed.

use locklab_locks::clients::sql::{Dialect, Table, Tables};

const CHECKS: &[&str] = &["locklab_stock_not_negative"];

const TABLES: &[Table] = &[
    Table {
        name: "locklab_products",
        columns: "version, product, generation, initial, stock, sold, bar",
        keys: 1,
    },
    Table {
        name: "locklab_orders",
        columns: "order_id, product, quantity, sold, stock_after, fencing_token, sold_at",
        keys: 2,
    },
    Table {
        name: "locklab_answers",
        columns: "generation, name, claim, answer, until_ms",
        keys: 1,
    },
    Table {
        name: "locklab_histories",
        columns: "product, generation, recorded, added_ms",
        keys: 1,
    },
    Table { name: "locklab_records", columns: "product, generation, place, batch", keys: 1 },
    Table { name: "locklab_units", columns: "product, reserve, unit", keys: 1 },
];

/// The tables for one kind of database.
#[must_use]
pub fn of(dialect: Dialect) -> &'static Tables {
    match dialect {
        Dialect::Postgres => &Tables {
            files: &[
                include_str!("../../../migrations/postgres/1_shop.sql"),
                include_str!("../../../migrations/postgres/2_units.sql"),
            ],
            tables: TABLES,
            checks: CHECKS,
        },
        Dialect::MySql => &Tables {
            files: &[
                include_str!("../../../migrations/mysql/1_shop.sql"),
                include_str!("../../../migrations/mysql/2_units.sql"),
            ],
            tables: TABLES,
            checks: CHECKS,
        },
    }
}
