//! Locklab's own connection to the private database: what a run has changed, how to undo that,
//! and which sessions wait for a lock.
//!
//! Triggers record each changed row in an undo log, inside the application's transaction. So
//! comparing and restoring cost what a run has changed, whatever the size of the seed.

mod connection;
mod mysql;
mod postgres;

use std::collections::{BTreeMap, BTreeSet};

use self::connection::{Connection, ROWS_MAX};
use crate::{
    app::{args::Dialect, statement::Catalog},
    engine::inconclusive::{Inconclusive, Measured, inconclusive},
};
use locklab_embedded::Embedded;

pub(crate) use self::connection::Row;

const LOG: &str = "locklab_undo.changes";
/// A background job may write while the seed is restored.
const RESTORES_MAX: usize = 3;
/// How many statements or log entries are sent at once.
const BATCH: usize = 500;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Column {
    pub name: String,
    pub is_key: bool,
    /// Only MySQL needs it.
    data_type: String,
    is_generated: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Table {
    /// For display: without quotes, and without the default schema.
    pub name: String,
    pub columns: Vec<Column>,
    /// For SQL.
    quoted: String,
}

impl Table {
    /// The name as a word of a statement.
    pub(crate) fn word(&self) -> String {
        self.name.rsplit('.').next().unwrap_or_default().to_lowercase()
    }

    #[cfg(test)]
    pub(crate) fn with_key(name: &str, columns: &[&str]) -> Self {
        let column = |(index, name): (usize, &&str)| Column {
            name: (*name).to_owned(),
            is_key: index == 0,
            data_type: String::new(),
            is_generated: false,
        };
        let columns = columns.iter().enumerate().map(column).collect();
        Self { name: name.to_owned(), columns, quoted: String::new() }
    }
}

/// A row that the database has more or less often than the seed.
#[derive(Debug, Clone)]
pub(crate) struct Change {
    /// An index into [`Database::tables`].
    pub table: usize,
    pub row: Row,
    /// Negative for a row of the seed that was updated or deleted.
    pub count: i64,
}

pub(crate) struct Database {
    pub tables: Vec<Table>,
    connection: Connection,
    /// `None` for PostgreSQL.
    mysql: Option<mysql::Schema>,
}

/// Starts a private server. Durability is off, because nothing outlives the check.
pub(crate) async fn start_server(dialect: Dialect) -> Measured<Embedded> {
    Ok(match dialect {
        Dialect::Postgres => {
            locklab_embedded::postgres::start_with_superuser(&postgres::SETTINGS).await?
        }
        Dialect::Mysql => locklab_embedded::mysql::start_with_superuser(&mysql::SETTINGS).await?,
    })
}

impl Database {
    /// Makes the present rows the seed, and returns the names that the setup has created.
    pub(crate) async fn track(server: &Embedded, dialect: Dialect) -> Measured<(Self, Catalog)> {
        let connection = Connection::open(&server.url(), dialect).await?;
        let mysql = (dialect == Dialect::Mysql).then(mysql::Schema::default);
        let mut database = Self { tables: Vec::new(), connection, mysql };
        let session = if database.mysql.is_some() { mysql::SESSION } else { postgres::SESSION };
        database.connection.query(session).await?;
        database.tables = database.list_tables().await?;
        let Self { tables, connection, mysql } = &mut database;
        let indirect = match mysql {
            Some(schema) => {
                *schema = mysql::track(connection, tables).await?;
                connection.texts(mysql::INDIRECT).await?
            }
            None => {
                postgres::track(connection, tables).await?;
                connection.texts(postgres::INDIRECT).await?
            }
        };
        let mut catalog =
            Catalog { tables: tables.iter().map(Table::word).collect(), ..Catalog::default() };
        for [name, may_write] in indirect {
            catalog.routines.extend((may_write == "1").then(|| name.to_lowercase()));
            catalog.indirect.insert(name.to_lowercase());
        }
        Ok((database, catalog))
    }

    async fn list_tables(&mut self) -> Measured<Vec<Table>> {
        let sql = if self.mysql.is_some() { mysql::COLUMNS } else { postgres::COLUMNS };
        let mut tables: Vec<Table> = Vec::new();
        for [table, quoted, name, data_type, is_key, is_generated] in
            self.connection.texts(sql).await?
        {
            let column = Column {
                name,
                data_type,
                is_key: is_key == "1",
                is_generated: is_generated == "1",
            };
            match tables.last_mut().filter(|last| last.quoted == quoted) {
                Some(last) => last.columns.push(column),
                None => tables.push(Table { name: table, columns: vec![column], quoted }),
            }
        }
        Ok(tables)
    }

    /// Rejects an application that changes the schema, because the undo log would miss its rows.
    pub(crate) async fn check_schema(&mut self) -> Measured<()> {
        let now = self.list_tables().await?;
        let created = now.iter().find(|table| !self.tables.contains(table));
        match created.or_else(|| self.tables.iter().find(|table| !now.contains(table))) {
            Some(table) => inconclusive(format!(
                "the command creates, alters or drops the table {}, which Locklab cannot undo. \
                 Change the schema in --setup",
                table.name
            )),
            None => Ok(()),
        }
    }

    /// How the committed rows differ from the seed.
    pub(crate) async fn changes(&mut self) -> Measured<Vec<Change>> {
        let images = self.compact_log().await?;
        Ok(images.into_iter().map(|(change, _)| change).collect())
    }

    /// Deletes the log entries that cancel out, and returns the others with their images.
    async fn compact_log(&mut self) -> Measured<Vec<(Change, String)>> {
        if let Some(schema) = &self.mysql {
            schema.log_untriggered_changes(&mut self.connection, &self.tables).await?;
        }
        let id = if self.mysql.is_some() { "id" } else { "ctid" };
        let sql = format!("SELECT {id}, relation, delta, image FROM {LOG} WHERE relation >= 0");
        let entries = self.connection.texts(&sql).await?;
        if entries.len() == ROWS_MAX {
            return inconclusive(format!(
                "one run changed more than {} rows. Check a smaller operation",
                ROWS_MAX / 4
            ));
        }
        let mut groups: BTreeMap<(usize, String), (i64, Vec<String>)> = BTreeMap::new();
        for [id, table, delta, image] in entries {
            let (count, ids) = groups.entry((table.parse()?, image)).or_default();
            *count += delta.parse::<i64>()?;
            ids.push(format!("'{id}'"));
        }
        let mut cancelled = Vec::new();
        let mut changes = Vec::new();
        for ((table, image), (count, ids)) in groups {
            if count == 0 {
                cancelled.extend(ids);
                continue;
            }
            let mut row = match self.mysql {
                Some(_) => mysql::parse_image(&self.tables[table], &image),
                None => postgres::parse_image(&image),
            };
            row.resize(self.tables[table].columns.len(), None);
            changes.push((Change { table, row, count }, image));
        }
        for ids in cancelled.chunks(BATCH) {
            let sql = format!("DELETE FROM {LOG} WHERE {id} IN ({})", ids.join(","));
            self.connection.query(&sql).await?;
        }
        Ok(changes)
    }

    /// Restores the seed. The undo log records that too, so it proves that nothing is left, except
    /// in the `ignored` tables. Sequences are not reset, because clients cache their values.
    pub(crate) async fn restore(&mut self, ignored: &BTreeSet<usize>) -> Measured<()> {
        for attempt in 0.. {
            let mut changes = self.compact_log().await?;
            match changes.iter().find(|(change, _)| !ignored.contains(&change.table)) {
                None if attempt > 0 || changes.is_empty() => break,
                Some((change, _)) if attempt == RESTORES_MAX => {
                    let table = &self.tables[change.table].name;
                    return inconclusive(format!(
                        "the table {table} changes again whenever Locklab restores it. Stop the \
                         job that writes it, or pass --ignore {table}"
                    ));
                }
                _ => {}
            }
            // Deleting first frees the unique keys.
            changes.sort_by_key(|(change, _)| change.count < 0);
            self.undo(&changes).await.map_err(|Inconclusive(reason)| {
                Inconclusive(format!(
                    "the seed cannot be restored: {reason}. Check that the application ends its \
                     transactions"
                ))
            })?;
        }
        Ok(())
    }

    async fn undo(&mut self, changes: &[(Change, String)]) -> Measured<()> {
        let undo = if self.mysql.is_some() { mysql::undo } else { postgres::undo };
        let statements = changes.iter().flat_map(|(it, image)| {
            let statement = undo(&self.tables[it.table], it, image);
            std::iter::repeat_n(statement, it.count.unsigned_abs() as usize)
        });
        let statements: Vec<String> = statements.collect();
        let tables = changes.iter().map(|(change, _)| change.table).collect();
        let (before, after) = self.mysql.as_ref().map(|it| it.suspend(&tables)).unwrap_or_default();
        let batches = statements.chunks(BATCH).map(|batch| batch.join(";"));
        let transaction =
            ["BEGIN".to_owned()].into_iter().chain(batches).chain(["COMMIT".to_owned()]);
        for sql in before.into_iter().chain(transaction).chain(after) {
            self.connection.query(&sql).await?;
        }
        Ok(())
    }

    /// The rows that a query of the user's returns. It cannot write.
    pub(crate) async fn read(&mut self, sql: &str) -> Measured<Vec<Row>> {
        self.connection.query("START TRANSACTION READ ONLY").await?;
        let rows = self.connection.query(sql).await?;
        self.connection.query("ROLLBACK").await?;
        Ok(rows)
    }

    /// Whether the server reports that a session waits for a lock.
    pub(crate) async fn is_waiting(&mut self, session: u32) -> Measured<bool> {
        match self.mysql {
            Some(_) => mysql::is_waiting(&mut self.connection, session).await,
            None => postgres::is_waiting(&mut self.connection, session).await,
        }
    }

    /// Whether one of these sessions still exists, and so may hold locks.
    pub(crate) async fn has_any(&mut self, sessions: &[u32]) -> Measured<bool> {
        let sql = match self.mysql {
            Some(_) => "SELECT id FROM information_schema.processlist",
            None => "SELECT pid FROM pg_stat_activity",
        };
        let ids = self.connection.texts(sql).await?;
        Ok(ids.iter().any(|[id]| id.parse().is_ok_and(|id| sessions.contains(&id))))
    }
}

/// The condition that selects a row by its primary key, if its table has one.
fn key_condition(
    table: &Table,
    row: &Row,
    equals: impl Fn(&Column, &Option<String>) -> String,
) -> Option<String> {
    let keys = table.columns.iter().zip(row).filter(|(column, _)| column.is_key);
    let conditions: Vec<String> = keys.map(|(column, value)| equals(column, value)).collect();
    (!conditions.is_empty()).then(|| conditions.join(" AND "))
}

/// The columns that can be inserted, and their values, as two SQL lists.
fn insert_lists(
    table: &Table,
    row: &Row,
    identifier: fn(&str) -> String,
    literal: fn(&Column, &Option<String>) -> String,
) -> (String, String) {
    let stored = table.columns.iter().zip(row).filter(|(column, _)| !column.is_generated);
    let (names, values): (Vec<String>, Vec<String>) =
        stored.map(|(column, value)| (identifier(&column.name), literal(column, value))).unzip();
    (names.join(","), values.join(","))
}
