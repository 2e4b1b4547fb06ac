//! What differs between PostgreSQL and MySQL.

use std::{collections::BTreeSet, sync::Arc};

use async_trait::async_trait;

use crate::{
    app::{
        model::table::{Row, Table},
        testbed::database::{connection::Connection, sequences::Positions, undo_rows::LogEntry},
    },
    engine::inconclusive::Fallible,
};

/// How many statements or log entries are sent at once.
pub(super) const BATCH: usize = 500;

/// A request with this many bytes gets no further statement.
pub(super) const REQUEST_MAX: usize = 4 << 20;

/// The queries of a database's catalog.
pub(super) struct Queries {
    /// The table's name for display and for SQL, whether it is a view, the column, its type, and
    /// whether it is a key and is generated.
    pub columns: &'static str,
    /// The rows of [`Catalog::add`](crate::app::statement::catalog::Catalog::add).
    pub catalog: &'static str,
    /// Each object of the schema, and its definition.
    pub schema: &'static str,
    /// The rows that are in no table, each with a name and its content.
    pub large_objects: Option<&'static str>,
    /// The stored routines that do what the undo log would miss.
    pub unlogged_routines: &'static str,
    /// Each routine with its body, and each table with what a write to it runs or changes.
    pub callers: &'static str,
    /// Each sequence, and its position.
    pub sequences: &'static str,
    /// Each sequence that has been used, whatever its step, with its position and its direction.
    pub used_sequences: &'static str,
    /// For each sequence that the catalog has no position of, a query like `used_sequences`.
    pub sequence_queries: Option<&'static str>,
    /// The function that hashes a text to a number.
    pub checksum: &'static str,
    /// Opens a transaction whose reads all see the same state.
    pub begin_snapshot: &'static str,
    pub sessions: &'static str,
    /// The column that identifies an entry of the undo log.
    pub log_id: &'static str,
}

/// A part of a schema's dump.
#[derive(Clone, Default)]
pub(super) struct Definition {
    /// In MySQL, its database if that is not the main one, and its SQL mode.
    pub database: Option<String>,
    pub sql_mode: String,
    pub is_trigger: bool,
    pub sql: String,
}

/// A row's *image* is a text that is the same in every session.
#[async_trait(?Send)]
pub(super) trait Database {
    fn connection(&mut self) -> &mut Connection;

    fn queries(&self) -> &'static Queries;

    /// One of the queries, limited to the databases that belong to the check.
    fn scoped(&self, query: &str) -> String;

    /// The table in which triggers record each changed row, inside the application's transaction.
    fn log(&self) -> String;

    /// Creates the undo log, in which the index of a table is its number.
    async fn start_log(&mut self, tables: &[Arc<Table>]) -> Fallible<()>;

    /// Removes what a migration has left of the undo log.
    async fn stop_log(&mut self) -> Fallible<()>;

    /// Lets another session drop the database, until [`Self::reconnect`].
    fn release(&mut self);

    /// Creates the database if it was dropped.
    async fn reconnect(&mut self) -> Fallible<()>;

    async fn dump_schema(&mut self) -> Fallible<Vec<Definition>>;

    /// Replaces every object with those of a dump, perhaps of another testbed.
    async fn load_schema(&mut self, dump: &[Definition]) -> Fallible<()>;

    /// The requests that insert or delete many rows, without the application's triggers.
    fn write_rows(
        &self,
        relation: usize,
        table: &Table,
        images: &[&str],
        is_insert: bool,
    ) -> Vec<String>;

    /// Notes that the present rows of these tables are the seed, after a change of many.
    async fn reload_seed(
        &mut self,
        tables: &[Arc<Table>],
        relations: &BTreeSet<usize>,
    ) -> Fallible<()>;

    /// Logs the changes that fire no trigger.
    async fn complete_log(&mut self, tables: &[Arc<Table>]) -> Fallible<()>;

    /// The requests that undo these changes. Inserted rows come first.
    fn undo(&mut self, entries: &[LogEntry]) -> Vec<String>;

    /// The statement that removes the remains of deleted rows, if they would change the locks.
    fn purge(&self, table: &Table) -> Option<String>;

    /// The statements that make the seed have a row `count` more times, without changing its table.
    /// The log then has the opposite change.
    fn shift_seed(&mut self, relation: usize, image: &str, count: i64) -> Vec<String>;

    /// Gives the rows of these tables an order that depends only on their values, and makes every
    /// restore keep it.
    async fn order_rows(
        &mut self,
        tables: &[Arc<Table>],
        relations: &BTreeSet<usize>,
    ) -> Fallible<()>;

    /// The query for the image of each row.
    fn select_images(&self, table: &Table) -> String;

    fn parse_image(&self, table: &Table, image: &str) -> Row;

    /// The statement that moves a sequence forward, unless its column is too small for that.
    fn advance_sequence(&self, tables: &[Arc<Table>], name: &str, position: i64) -> Option<String>;

    /// The statements that make the server advance these sequences as soon as they are created.
    /// `None` if a new one is visible to Locklab before any statement can use it.
    fn advance_on_creation(&self, positions: &Positions) -> Option<String>;

    /// The statements that create a unique index, and drop it.
    fn unique_index(&self, table: &Table, columns: &[&str]) -> [String; 2];

    /// Whether the server reports that a session waits for a lock.
    async fn is_waiting(&mut self, session: u32) -> Fallible<bool>;
}

/// Statements as the requests of one transaction.
pub(super) fn transaction(statements: &[String]) -> Vec<String> {
    let mut requests = vec!["BEGIN".to_owned()];
    for (number, statement) in statements.iter().enumerate() {
        match requests.last_mut().filter(|last| number % BATCH != 0 && last.len() < REQUEST_MAX) {
            Some(last) => last.extend([";", statement]),
            None => requests.push(statement.clone()),
        }
    }
    requests.push("COMMIT".to_owned());
    requests
}
