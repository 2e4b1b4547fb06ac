//! Inventory reservations in SQL and Redis (reserve, confirm, cancel), using the statements that
//! `docs/charging.md` shows.

use std::sync::Arc;

use async_trait::async_trait;
use redis::Script;
use tokio::time::Instant;

use crate::{STEP_TIMEOUT, ScenarioError, harness::scratch_tables};
use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{RedisClient, ScriptCall},
        sql::{Dialect, Session, SqlClient, Value},
    },
    error::BackendError,
    token::OwnerToken,
};

/// The statements for PostgreSQL and MySQL, and the scripts for Redis.
const STATEMENTS: &str = include_str!("statements.sql");
const SCRIPTS: &str = include_str!("scripts.lua");
/// The only product.
const PRODUCT: &str = "shoes";

/// How many units are left, and how many are paid for.
pub struct Count {
    pub left: i64,
    pub paid: i64,
}

/// A store with reservations. Every call is idempotent, keyed by the order id.
#[async_trait]
pub trait Inventory: Send + Sync {
    /// Reserves a unit for an order. Returns false if sold out.
    async fn reserve(&self, id: &str) -> Result<bool, BackendError>;
    /// Marks an order as paid. Returns false if its reservation was already released.
    async fn confirm(&self, id: &str) -> Result<bool, BackendError>;
    /// Releases an unpaid reservation. Returns false if the order has none.
    async fn release(&self, id: &str) -> Result<bool, BackendError>;
    /// The orders whose reservations have expired.
    async fn expired(&self) -> Result<Vec<String>, BackendError>;
    async fn count(&self) -> Result<Count, BackendError>;
    /// Deletes everything.
    async fn close(&self) -> Result<(), ScenarioError>;
}

/// The lines below a heading such as `-- Take`.
fn section(text: &str, name: &str) -> String {
    let lines = text.lines().skip_while(|line| *line != format!("-- {name}")).skip(1);
    lines.take_while(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

/// The tables of a shop in a database.
pub struct Tables {
    client: Arc<SqlClient>,
    /// The random prefix of both table names.
    prefix: String,
}

impl Tables {
    /// Creates the tables, and puts units on sale.
    pub async fn create(client: &Arc<SqlClient>, units: i64) -> Result<Self, ScenarioError> {
        let prefix = format!("locklab_charge_{}_", &OwnerToken::random().as_str()[..8]);
        let tables = Self { client: Arc::clone(client), prefix };
        let mut statements = tables.statements("Schema");
        statements.push(format!(
            "INSERT INTO {}stock (product, units) VALUES ('{PRODUCT}', {units})",
            tables.prefix
        ));
        scratch_tables::create(client, &tables.names(), &statements).await?;
        Ok(tables)
    }

    fn names(&self) -> [String; 2] {
        ["stock", "reservation"].map(|table| format!("{}{table}", self.prefix))
    }

    /// A pooled connection. All buyers arrive at once, so some have to wait.
    async fn session(&self) -> Result<Session, BackendError> {
        self.client.session(Instant::now() + STEP_TIMEOUT).await
    }

    /// The statements below a heading, for these tables. The reservation TTL is shortened.
    fn statements(&self, name: &str) -> Vec<String> {
        let text = section(STATEMENTS, name);
        let lines = text.lines().map(|line| line.split(" -- ").next().unwrap_or_default().trim());
        let mut text = lines.collect::<Vec<_>>().join(" ");
        for table in ["stock", "reservation"] {
            text = text.replace(table, &format!("{}{table}", self.prefix));
        }
        text = text.replace("'10' MINUTE", "'2' SECOND");
        if self.client.dialect() == Dialect::MySql {
            text = text.replace("TIMESTAMPTZ", "TIMESTAMP");
            // With a binary default charset, the ids would be returned as bytes.
            text = text.replace("SELECT id", "SELECT CONVERT(id USING utf8mb4)");
        }
        text.split(';').map(|it| it.trim().to_owned()).filter(|it| !it.is_empty()).collect()
    }

    /// Runs a section's statements in a transaction, rolling back if one matches no row.
    async fn run_transaction(&self, name: &str, id: &str) -> Result<bool, BackendError> {
        let mut session = self.session().await?;
        // On cancellation, the connection closes and the transaction rolls back.
        session.holds(true);
        let result = self.run_statements(&mut session, name, id).await;
        if !matches!(result, Ok(true)) {
            session.run(Op::Rollback, "ROLLBACK").await?;
        }
        session.holds(false);
        result
    }

    async fn run_statements(
        &self,
        session: &mut Session,
        name: &str,
        id: &str,
    ) -> Result<bool, BackendError> {
        for statement in self.statements(name) {
            if ["BEGIN", "COMMIT"].contains(&&*statement) {
                session.run(Op::Write, &statement).await?;
                continue;
            }
            let (sql, values) = bind_parameters(&statement, id);
            if session.change(STEP_TIMEOUT, Op::Write, &sql, &values).await? == 0 {
                return Ok(false);
            }
        }
        Ok(true)
    }

    async fn number(&self, sql: &str, values: &[Value<'_>]) -> Result<i64, BackendError> {
        let mut session = self.session().await?;
        let rows: Vec<(i64,)> = session.rows(Op::Tally, sql, values).await?;
        Ok(rows.first().map_or(0, |(number,)| *number))
    }
}

/// Replaces named parameters with `?`, and returns the values to bind.
fn bind_parameters<'a>(statement: &str, id: &'a str) -> (String, Vec<Value<'a>>) {
    let mut sql = String::new();
    let mut values = Vec::new();
    for (index, fragment) in statement.split(':').enumerate() {
        let named = [("id", id), ("product", PRODUCT)].into_iter();
        let named = named.filter(|_| index > 0).find(|(name, _)| fragment.starts_with(name));
        match named {
            Some((name, value)) => {
                values.push(value.into());
                sql += "?";
                sql += &fragment[name.len()..];
            }
            None => sql += fragment,
        }
    }
    (sql, values)
}

#[async_trait]
impl Inventory for Tables {
    async fn reserve(&self, id: &str) -> Result<bool, BackendError> {
        loop {
            match self.run_transaction("Reserve", id).await {
                // Either the order already has its unit, or this transaction was a deadlock victim.
                Err(BackendError::Undone { .. }) => {
                    let sql =
                        format!("SELECT COUNT(*) FROM {}reservation WHERE id = ?", self.prefix);
                    if self.number(&sql, &[id.into()]).await? > 0 {
                        return Ok(true);
                    }
                }
                result => return result,
            }
        }
    }

    async fn confirm(&self, id: &str) -> Result<bool, BackendError> {
        self.run_transaction("Confirm", id).await
    }

    async fn release(&self, id: &str) -> Result<bool, BackendError> {
        loop {
            match self.run_transaction("Release", id).await {
                Err(BackendError::Undone { .. }) => {}
                result => return result,
            }
        }
    }

    async fn expired(&self) -> Result<Vec<String>, BackendError> {
        let mut session = self.session().await?;
        let sql = self.statements("Expire").concat();
        let rows: Vec<(String, String)> = session.rows(Op::Read, &sql, &[]).await?;
        Ok(rows.into_iter().map(|(id, _)| id).collect())
    }

    async fn count(&self) -> Result<Count, BackendError> {
        let prefix = &self.prefix;
        let long = match self.client.dialect() {
            Dialect::Postgres => "BIGINT",
            Dialect::MySql => "SIGNED",
        };
        let left = format!("SELECT CAST(units AS {long}) FROM {prefix}stock");
        let paid = format!("SELECT COUNT(*) FROM {prefix}reservation WHERE paid");
        Ok(Count { left: self.number(&left, &[]).await?, paid: self.number(&paid, &[]).await? })
    }

    async fn close(&self) -> Result<(), ScenarioError> {
        scratch_tables::remove(&self.client, &self.names()).await
    }
}

/// The keys of a shop in Redis.
pub struct Keys {
    client: Arc<RedisClient>,
    shop: String,
}

impl Keys {
    /// Puts units on sale.
    pub async fn create(client: &Arc<RedisClient>, units: i64) -> Result<Self, ScenarioError> {
        let keys =
            Self { client: Arc::clone(client), shop: OwnerToken::random().as_str().to_owned() };
        // Selling needs none of these commands. The only write is last, so a denial leaves no key.
        let check = "redis.call('ZCOUNT', KEYS[2], 0, 0); \
                     redis.call('ZRANGEBYSCORE', KEYS[2], 0, 0); \
                     redis.call('DECR', KEYS[1]); return redis.call('DEL', KEYS[1])";
        let checked = keys.run::<i64>(check, "").await;
        checked.map_err(|error| ScenarioError::needs("+zcount +zrangebyscore +decr", error))?;
        let set = "return redis.call('SET', KEYS[1], ARGV[1], 'EX', 86400) and 1";
        keys.run::<i64>(set, &units.to_string()).await?;
        Ok(keys)
    }

    /// Runs a script with a short reservation TTL.
    async fn run<T: redis::FromRedisValue>(
        &self,
        script: &str,
        value: &str,
    ) -> Result<T, BackendError> {
        let script = Script::new(&script.replace("+ 600", "+ 2"));
        let mut call = ScriptCall::of(&script, 2);
        let units = "charge:units:";
        let reservations = "charge:reservations:";
        call.arg(self.client.key(units, &self.shop)).arg(self.client.key(reservations, &self.shop));
        self.client.script(Op::Write, call.arg(value)).await
    }

    async fn run_section(&self, name: &str, id: &str) -> Result<bool, BackendError> {
        Ok(self.run::<i64>(&section(SCRIPTS, name), id).await? == 1)
    }
}

#[async_trait]
impl Inventory for Keys {
    async fn reserve(&self, id: &str) -> Result<bool, BackendError> {
        self.run_section("Reserve", id).await
    }

    async fn confirm(&self, id: &str) -> Result<bool, BackendError> {
        self.run_section("Confirm", id).await
    }

    async fn release(&self, id: &str) -> Result<bool, BackendError> {
        self.run_section("Release", id).await
    }

    async fn expired(&self) -> Result<Vec<String>, BackendError> {
        self.run(&section(SCRIPTS, "Expire"), "").await
    }

    async fn count(&self) -> Result<Count, BackendError> {
        let count = "return {tonumber(redis.call('GET', KEYS[1])), \
                     redis.call('ZCOUNT', KEYS[2], '+inf', '+inf')}";
        let (left, paid) = self.run(count, "").await?;
        Ok(Count { left, paid })
    }

    async fn close(&self) -> Result<(), ScenarioError> {
        self.run::<i64>("return redis.call('DEL', KEYS[1], KEYS[2])", "").await?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn named_parameters_are_bound_in_order() {
        let (sql, values) = bind_parameters("SET a = 1 WHERE id = :id AND p = :product", "7");
        assert_eq!((sql.as_str(), values.len()), ("SET a = 1 WHERE id = ? AND p = ?", 2));
    }

    /// The documented statements are exactly those that run here.
    #[test]
    fn the_page_shows_these_statements() {
        let page = include_str!("../../../../docs/charging.md");
        for text in [STATEMENTS, SCRIPTS] {
            assert!(page.contains(text.trim_end()), "docs/charging.md lacks:\n{text}");
        }
    }
}
