//! Reads the ledger of an SQL product directly from its database. `/audit` reads only the counter
//! in the product's row, so it cannot notice a sale that lacks its order.

use sqlx::{MySqlPool, PgPool, pool::PoolOptions};
use tokio::time::{self, Duration};

use crate::{ScenarioError, poll};
use locklab_shop::{
    product::Product,
    strategy::server::{Backend, Store},
};

/// The timeout of one query, including its connection.
const QUERY_TIMEOUT: Duration = Duration::from_secs(5);

const POSTGRES: &str = "SELECT \
    sold - (SELECT COUNT(*) FROM locklab_units u WHERE u.product = p.product), \
    (SELECT CAST(COALESCE(SUM(quantity), 0) AS BIGINT) \
    FROM locklab_orders o WHERE o.product = p.product) FROM locklab_products p WHERE product = $1";
const MYSQL: &str = "SELECT \
    sold - (SELECT COUNT(*) FROM locklab_units u WHERE u.product = p.product), \
    (SELECT CAST(COALESCE(SUM(quantity), 0) AS SIGNED) \
    FROM locklab_orders o WHERE o.product = p.product) FROM locklab_products p WHERE product = ?";

/// The units that a product has sold according to its tables, at one instant.
#[derive(Debug, Clone, Copy)]
pub struct UnitsSold {
    /// The counter `locklab_products.sold`, without the units that wait in `locklab_units`.
    pub counter: i64,
    /// The sum of the quantities in `locklab_orders`.
    pub orders: i64,
}

/// Connections to the databases of a run, which bypass the fault proxies.
#[derive(Default)]
pub struct LedgerRows {
    postgres: Option<PgPool>,
    mysql: Option<MySqlPool>,
}

impl LedgerRows {
    /// Adds a backend, if it is a database. Connects on first use.
    pub fn add(&mut self, backend: Backend, url: &str) -> Result<(), ScenarioError> {
        let added = match backend {
            Backend::Postgres => pool(url).map(|pool| self.postgres = Some(pool)),
            Backend::MySql => pool(url).map(|pool| self.mysql = Some(pool)),
            _ => Ok(()),
        };
        added.map_err(|error| std::io::Error::other(error).into())
    }

    /// `None` if the store is not a database, or does not have the product.
    pub async fn read(
        &self,
        store: Store,
        product: &Product,
    ) -> Result<Option<UnitsSold>, ScenarioError> {
        let name = product.as_str();
        let query = async || match (store, &self.postgres, &self.mysql) {
            (Store::Postgres, Some(pool), _) => {
                sqlx::query_as(POSTGRES).bind(name).fetch_optional(pool).await
            }
            (Store::MySql, _, Some(pool)) => {
                sqlx::query_as(MYSQL).bind(name).fetch_optional(pool).await
            }
            _ => Ok(None),
        };
        // The database may still be recovering from a fault.
        let condition = format!("the orders of {product} can be read");
        let row = poll(&condition, async || {
            Ok(time::timeout(QUERY_TIMEOUT, query()).await.ok().and_then(Result::ok))
        });
        Ok(row.await?.map(|(counter, orders)| UnitsSold { counter, orders }))
    }
}

fn pool<Database: sqlx::Database>(url: &str) -> Result<sqlx::Pool<Database>, sqlx::Error> {
    PoolOptions::new().max_connections(1).connect_lazy(url)
}
