//! The PostgreSQL baseline: the textbook statements of three strategies, and nothing else.
//!
//! Each statement is prepared once per connection, and takes one round trip. A sale is as durable
//! as Locklab's: it updates the stock and inserts an order in one transaction.

use parking_lot::Mutex;
use serde_json::{Value, json};
use sqlx::{Connection, PgConnection, query, query_scalar, raw_sql};
use tokio::sync::Semaphore;

use crate::Failure;

/// Locklab's default pool size, which is also sqlx's.
const CONNECTIONS: usize = 10;

const SCHEMA: &str = "
CREATE TABLE IF NOT EXISTS twin_products (
    product TEXT PRIMARY KEY, stock BIGINT NOT NULL CHECK (stock >= 0));
CREATE TABLE IF NOT EXISTS twin_orders (
    order_id TEXT PRIMARY KEY, product TEXT NOT NULL, sold_at TIMESTAMPTZ NOT NULL DEFAULT now())";
const RESET: &str = "
INSERT INTO twin_products VALUES ($1, $2) ON CONFLICT (product) DO UPDATE SET stock = $2";
const LOCK: &str = "SELECT pg_advisory_lock(hashtextextended($1, 0))";
const UNLOCK: &str = "SELECT pg_advisory_unlock(hashtextextended($1, 0))";
const READ: &str = "SELECT stock FROM twin_products WHERE product = $1";
const READ_FOR_UPDATE: &str = "SELECT stock FROM twin_products WHERE product = $1 FOR UPDATE";
const WRITE: &str = "
WITH sale AS (UPDATE twin_products SET stock = $3 WHERE product = $1 RETURNING product)
INSERT INTO twin_orders (order_id, product) SELECT $2, product FROM sale";
const DECREMENT: &str = "
WITH sale AS (
    UPDATE twin_products SET stock = stock - 1 WHERE product = $1 AND stock >= 1 RETURNING product)
INSERT INTO twin_orders (order_id, product) SELECT $2, product FROM sale";

/// A pool of connections. sqlx's own pool would add a ping to every purchase, and would reuse a
/// connection that still holds the advisory lock of a cancelled request.
pub struct Database {
    url: String,
    permits: Semaphore,
    idle: Mutex<Vec<PgConnection>>,
}

impl Database {
    /// Connects, and creates the tables.
    pub async fn open(url: String) -> Result<Self, Failure> {
        let mut connection = PgConnection::connect(&url).await?;
        raw_sql(SCHEMA).execute(&mut connection).await?;
        Ok(Self { url, permits: Semaphore::new(CONNECTIONS), idle: Mutex::new(vec![connection]) })
    }

    pub async fn reset(&self, product: &str, stock: u64) -> Result<Value, Failure> {
        let _permit = self.permits.acquire().await?;
        let mut connection = self.check_out().await?;
        query(RESET).bind(product).bind(i64::try_from(stock)?).execute(&mut connection).await?;
        self.check_in(connection);
        Ok(json!({ "stock": stock }))
    }

    /// After an error or a cancellation, the connection is closed, which releases its locks.
    pub async fn buy(&self, product: &str, strategy: &str) -> Result<Value, Failure> {
        let _permit = self.permits.acquire().await?;
        let mut connection = self.check_out().await?;
        let order = format!("{:032x}", rand::random::<u128>());
        let is_sold = match strategy {
            "postgres-advisory" => {
                query(LOCK).bind(product).execute(&mut connection).await?;
                let is_sold = read_and_write(&mut connection, READ, product, &order).await?;
                query(UNLOCK).bind(product).execute(&mut connection).await?;
                is_sold
            }
            "postgres-row" => {
                let mut transaction = connection.begin().await?;
                let is_sold =
                    read_and_write(&mut transaction, READ_FOR_UPDATE, product, &order).await?;
                transaction.commit().await?;
                is_sold
            }
            "postgres-atomic" => {
                let sale = query(DECREMENT).bind(product).bind(&order);
                sale.execute(&mut connection).await?.rows_affected() > 0
            }
            _ => return Err(format!("there is no baseline for `{strategy}`").into()),
        };
        self.check_in(connection);
        Ok(json!({ "outcome": if is_sold { "sold" } else { "sold_out" }, "order_id": order }))
    }

    async fn check_out(&self) -> sqlx::Result<PgConnection> {
        let idle = self.idle.lock().pop();
        match idle {
            Some(connection) => Ok(connection),
            None => PgConnection::connect(&self.url).await,
        }
    }

    fn check_in(&self, connection: PgConnection) {
        self.idle.lock().push(connection);
    }
}

/// The critical section. Returns whether a unit was sold.
async fn read_and_write(
    connection: &mut PgConnection,
    read: &'static str,
    product: &str,
    order: &str,
) -> sqlx::Result<bool> {
    let stock: i64 = query_scalar(read).bind(product).fetch_one(&mut *connection).await?;
    if stock > 0 {
        query(WRITE).bind(product).bind(order).bind(stock - 1).execute(connection).await?;
    }
    Ok(stock > 0)
}
