//! One database of the server, and how its rows differ from the seed.
//!
//! With the undo log, comparing and restoring cost what a run has changed, whatever the size of the
//! seed. Without it, every table is read after each run.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::SocketAddr,
    sync::Arc,
};

use crate::{
    app::{
        model::{
            login::Login,
            statement::{catalog::Catalog, dialect::Dialect},
            table::{Change, Column, Row, Table},
        },
        testbed::database::{
            connection::ROWS_MAX,
            driver::{BATCH, Database},
            mysql, postgres,
            sequences::{self, Positions},
            undo_rows::LogEntry,
        },
    },
    engine::inconclusive::{Fallible, inconclusive},
};

/// A background job may write while the seed is restored.
const RESTORES_MAX: usize = 3;
/// The bytes of all rows that are kept without the undo log.
const CONTENTS_MAX: usize = 128 << 20;

/// How often each row occurs.
type Contents = BTreeMap<(Arc<Table>, Row), i64>;

pub(crate) struct Store {
    pub tables: Vec<Arc<Table>>,
    /// Begins the names of the tables of any database but the main one.
    prefix: String,
    pub(super) database: Box<dyn Database>,
    pub(super) schema: Vec<[String; 2]>,
    /// The seed, if there is no undo log.
    contents: Option<Contents>,
    /// The tables whose seed has changed since their rows were ordered.
    pub(super) shifted: BTreeSet<usize>,
    /// The tables in which operations have both locked and inserted rows.
    pub gap_locked: BTreeSet<String>,
    sequences: Positions,
    /// Where the sequences that the run has yet to create should begin.
    awaited: Positions,
}

/// Where the sequences of a database should continue.
#[derive(Default)]
pub(crate) struct SequenceTargets(Positions);

/// The furthest that each sequence has been. Beyond that, its values are new in every checkpoint.
#[derive(Clone, Default)]
pub(crate) struct HighWaterMarks(Positions);

impl Store {
    /// Connects to each database of a server, the main one first.
    pub(crate) async fn open_all(
        login: &Login,
        address: SocketAddr,
        dialect: Dialect,
    ) -> Fallible<Vec<Self>> {
        let store = |prefix, database| Self {
            tables: Vec::new(),
            prefix,
            database,
            schema: Vec::new(),
            contents: None,
            shifted: BTreeSet::new(),
            gap_locked: BTreeSet::new(),
            sequences: Positions::new(),
            awaited: Positions::new(),
        };
        Ok(match dialect {
            Dialect::Postgres => {
                let databases = postgres::open(login, address).await?.into_iter();
                databases.map(|(prefix, it)| store(prefix, Box::new(it))).collect()
            }
            Dialect::Mysql => {
                vec![store(String::new(), Box::new(mysql::open(login, address).await?))]
            }
        })
    }

    /// Reads the schema, and adds it to `catalog`.
    pub(crate) async fn describe(&mut self, catalog: &mut Catalog) -> Fallible<()> {
        self.tables = self.list_tables().await?;
        catalog.tables.extend(self.tables.iter().map(|it| it.word()));
        let sql = self.database.scoped(self.database.queries().catalog);
        for [property, name, other] in self.database.connection().texts(&sql).await? {
            catalog.add(&property, &name, &other);
        }
        let routines = self.select(self.database.queries().unlogged_routines).await?;
        if !routines.is_empty() {
            catalog.unlogged.extend(routines.iter().map(|[name]| name.to_lowercase()));
            catalog.add_unlogged_callers(&self.select(self.database.queries().callers).await?);
        }
        Ok(())
    }

    /// Makes the present rows the seed, after [`Self::describe`].
    pub(crate) async fn track(&mut self, has_undo_log: bool) -> Fallible<()> {
        self.sequences = self.read_sequences().await?;
        if has_undo_log {
            self.database.start_log(&self.tables).await?;
            // With the triggers of the log, so that their loss is a change too.
            self.schema = self.read_schema().await?;
            return Ok(());
        }
        self.contents = Some(self.read_contents().await?);
        Ok(())
    }

    /// Runs one of the queries of the catalog.
    pub(super) async fn select<const N: usize>(
        &mut self,
        query: &str,
    ) -> Fallible<Vec<[String; N]>> {
        let sql = self.database.scoped(query);
        self.database.connection().texts(&sql).await
    }

    pub(super) async fn list_tables(&mut self) -> Fallible<Vec<Arc<Table>>> {
        let sql = &self.database.scoped(self.database.queries().columns);
        let mut tables: Vec<Table> = Vec::new();
        let columns = self.database.connection().texts(sql).await?;
        if columns.len() == ROWS_MAX {
            return inconclusive(format!(
                "the schema has more than {ROWS_MAX} columns. Use a smaller seed"
            ));
        }
        for [table, quoted, is_view, name, data_type, is_key, is_generated] in columns {
            let column = Column {
                name,
                data_type,
                is_key: is_key == "1",
                is_generated: is_generated == "1",
            };
            match tables.last_mut().filter(|last| last.quoted == quoted) {
                Some(last) => last.columns.push(column),
                None => tables.push(Table {
                    name: format!("{}{table}", self.prefix),
                    columns: vec![column],
                    quoted,
                    is_view: is_view == "1",
                }),
            }
        }
        Ok(tables.into_iter().map(Arc::new).collect())
    }

    async fn read_schema(&mut self) -> Fallible<Vec<[String; 2]>> {
        let sql = &self.database.scoped(self.database.queries().schema);
        let mut schema = self.database.connection().texts(sql).await?;
        schema.sort();
        Ok(schema)
    }

    /// Changes the schema on Locklab's behalf, so that no run is blamed for it.
    pub(crate) async fn alter_schema(&mut self, sql: &str) -> Fallible<()> {
        self.execute(sql).await?;
        self.schema = self.read_schema().await?;
        Ok(())
    }

    pub(crate) async fn has_changed_schema(&mut self) -> Fallible<bool> {
        Ok(self.read_schema().await? != self.schema)
    }

    /// The rows of every table. The schema and the large objects count as two more.
    async fn read_contents(&mut self) -> Fallible<Contents> {
        let mut contents = Contents::new();
        let mut size = 0;
        for table in self.list_tables().await? {
            let sql = self.database.select_images(&table);
            let images = self.database.connection().texts(&sql).await?;
            size +=
                images.iter().map(|[image]| image.len() + 64 * table.columns.len()).sum::<usize>();
            if images.len() == ROWS_MAX || size > CONTENTS_MAX {
                return inconclusive(format!(
                    "this operation needs every row to be compared after each run, and {} makes \
                     that too many. Use a smaller seed",
                    table.name
                ));
            }
            for [image] in images {
                *contents.entry((Arc::clone(&table), self.parse(&table, &image))).or_default() += 1;
            }
        }
        let queries = self.database.queries();
        for (name, columns, sql) in [
            ("schema", ["object", "definition"], Some(queries.schema)),
            ("large objects", ["oid", "content"], queries.large_objects),
        ] {
            let Some(sql) = sql.map(|it| self.database.scoped(it)) else { continue };
            let table = Arc::new(Table::with_key(&format!("{}{name}", self.prefix), &columns));
            let rows = self.database.connection().query(&sql).await?;
            contents.extend(rows.into_iter().map(|row| ((Arc::clone(&table), row), 1)));
        }
        Ok(contents)
    }

    fn parse(&self, table: &Table, image: &str) -> Row {
        let mut row = self.database.parse_image(table, image);
        row.resize(table.columns.len(), None);
        row
    }

    /// How the committed rows differ from the seed.
    pub(crate) async fn changes(&mut self) -> Fallible<Vec<Change>> {
        if self.contents.is_none() {
            return Ok(self.compact_log().await?.into_iter().map(|entry| entry.change).collect());
        }
        let mut counts = self.read_contents().await?;
        for (row, count) in self.contents.iter().flatten() {
            match counts.get_mut(row) {
                Some(now) => *now -= count,
                None => drop(counts.insert(row.clone(), -count)),
            }
        }
        let changed = counts.into_iter().filter(|(_, count)| *count != 0);
        Ok(changed.map(|((table, row), count)| Change { table, row, count }).collect())
    }

    /// Deletes the log entries that cancel out, and returns the others.
    pub(super) async fn compact_log(&mut self) -> Fallible<Vec<LogEntry>> {
        self.database.complete_log(&self.tables).await?;
        let id = self.database.queries().log_id;
        let log = self.database.log();
        let sql = format!("SELECT {id}, relation, delta, image FROM {log} WHERE relation >= 0");
        let rows = self.database.connection().texts(&sql).await?;
        if rows.len() == ROWS_MAX {
            return inconclusive(format!(
                "one run changed more than {} rows. Check a smaller operation",
                ROWS_MAX / 4
            ));
        }
        let mut groups: BTreeMap<(usize, String), (i64, Vec<String>)> = BTreeMap::new();
        for [id, relation, delta, image] in rows {
            let (count, ids) = groups.entry((relation.parse()?, image)).or_default();
            *count += delta.parse::<i64>()?;
            ids.push(format!("'{id}'"));
        }
        let mut cancelled = Vec::new();
        let mut entries = Vec::new();
        for ((relation, image), (count, ids)) in groups {
            if count == 0 {
                cancelled.extend(ids);
                continue;
            }
            let table = Arc::clone(&self.tables[relation]);
            let change = Change { row: self.parse(&table, &image), table, count };
            entries.push(LogEntry { relation, change, image });
        }
        self.delete_entries(&cancelled).await?;
        Ok(entries)
    }

    /// `ids` are literals.
    pub(super) async fn delete_entries(&mut self, ids: &[String]) -> Fallible<()> {
        let id = self.database.queries().log_id;
        for ids in ids.chunks(BATCH) {
            self.execute(&format!(
                "DELETE FROM {} WHERE {id} IN ({})",
                self.database.log(),
                ids.join(",")
            ))
            .await?;
        }
        Ok(())
    }

    /// Restores the seed. The undo log records that too, so it proves that nothing is left, except
    /// in ignored tables. Sequences are not reset, because clients cache their values.
    pub(crate) async fn restore(&mut self, is_ignored: &dyn Fn(&str) -> bool) -> Fallible<()> {
        for attempt in 0.. {
            let mut entries = self.compact_log().await?;
            match entries.iter().map(|it| &it.change.table.name).find(|name| !is_ignored(name)) {
                None if attempt > 0 || entries.is_empty() => break,
                Some(table) if attempt == RESTORES_MAX => {
                    return inconclusive(format!(
                        "the table {table} changes again whenever Locklab restores it. Stop the \
                         job that writes it, or pass --ignore {table}, which also hides its races"
                    ));
                }
                _ => {}
            }
            // Deleting first frees the unique keys.
            entries.sort_by_key(|entry| entry.change.count < 0);
            for sql in self.database.undo(&entries) {
                self.database.connection().query(&sql).await.map_err(|failure| {
                    failure.explain(|reason| format!(
                        "the seed cannot be restored: {reason}. Check that the application ends \
                         its transactions"
                    ))
                })?;
            }
            self.purge(&entries).await;
        }
        Ok(())
    }

    /// Makes the gap locks of the next run independent of the rows that were just removed.
    async fn purge(&mut self, undone: &[LogEntry]) {
        let tables: BTreeSet<&Arc<Table>> = undone.iter().map(|it| &it.change.table).collect();
        for table in tables {
            if self.gap_locked.contains(&table.word())
                && let Some(sql) = self.database.purge(table)
            {
                // If an open transaction prevents it, the server purges them by itself later.
                self.database.connection().query(&sql).await.ok();
            }
        }
    }

    async fn read_sequences(&mut self) -> Fallible<Positions> {
        let sql = &self.database.scoped(self.database.queries().sequences);
        let rows = self.database.connection().texts(sql).await?.into_iter();
        Ok(rows.filter_map(|[name, position]| Some((name, position.parse().ok()?))).collect())
    }

    /// Raises the marks to the present positions.
    pub(crate) async fn mark_sequences(&mut self, marks: &mut HighWaterMarks) -> Fallible<()> {
        let mut sequences = self.select(self.database.queries().used_sequences).await?;
        if let Some(queries) = self.database.queries().sequence_queries {
            for [query] in self.select(queries).await? {
                sequences.extend(self.database.connection().texts(&query).await?);
            }
        }
        for [name, position, direction] in sequences {
            // A sequence of MySQL is named by its table, whose database may differ between jobs.
            let table = self.tables.iter().find(|table| table.quoted == name);
            let Ok(position) = position.parse() else { continue };
            let mark =
                marks.0.entry(table.map_or(name, |table| table.name.clone())).or_insert(position);
            *mark = if direction == "1" { position.max(*mark) } else { position.min(*mark) };
        }
        Ok(())
    }

    /// Moves each sequence that is behind its mark up to it.
    pub(crate) async fn raise_sequences(&mut self, marks: &mut HighWaterMarks) -> Fallible<()> {
        let mut present = HighWaterMarks::default();
        self.mark_sequences(&mut present).await?;
        self.mark_sequences(marks).await?;
        for (name, mark) in marks.0.iter().filter(|(name, mark)| present.0.get(*name) != Some(mark))
        {
            let name = self
                .tables
                .iter()
                .find(|table| table.name == *name)
                .map_or(name, |table| &table.quoted);
            if let Some(sql) = self.database.advance_sequence(&self.tables, name, *mark) {
                // It may belong to another schema of the recording.
                self.execute(&sql).await.ok();
            }
        }
        Ok(())
    }

    /// Positions for the sequences that runs have used, which keep their values apart.
    pub(crate) async fn sequence_targets(
        &mut self,
        includes_new: bool,
    ) -> Fallible<SequenceTargets> {
        let now = self.read_sequences().await?;
        Ok(SequenceTargets(sequences::spread(&self.sequences, &now, includes_new)))
    }

    pub(crate) async fn advance_sequences(&mut self, targets: SequenceTargets) -> Fallible<()> {
        self.awaited = self.advance(&self.tables.clone(), targets.0).await?;
        if !self.awaited.is_empty()
            && let Some(sql) = self.database.advance_on_creation(&self.awaited)
        {
            // It needs a superuser. Without one, these ids are compared as they are.
            self.database.connection().query(&sql).await.ok();
            self.awaited.clear();
        }
        Ok(())
    }

    /// Advances the sequences that the run has just created.
    pub(crate) async fn advance_new_sequences(&mut self) -> Fallible<()> {
        if !self.awaited.is_empty() {
            let tables = self.list_tables().await?;
            self.awaited = self.advance(&tables, self.awaited.clone()).await?;
        }
        Ok(())
    }

    /// Returns the targets whose sequences do not exist.
    async fn advance(
        &mut self,
        tables: &[Arc<Table>],
        mut targets: Positions,
    ) -> Fallible<Positions> {
        if targets.is_empty() {
            return Ok(targets);
        }
        for (name, position) in self.read_sequences().await? {
            let Some(target) = targets.remove(&name).filter(|it| position < *it) else { continue };
            if let Some(sql) = self.database.advance_sequence(tables, &name, target) {
                // If an open transaction prevents it, ids are only compared less sharply.
                self.database.connection().query(&sql).await.ok();
            }
        }
        Ok(targets)
    }

    /// The statements that create a unique index and drop it, if this database has the columns.
    pub(crate) fn unique_index(&self, table: &str, columns: &[String]) -> Option<[String; 2]> {
        let table = self.tables.iter().find(|it| it.word() == table)?;
        let named =
            |name: &String| table.columns.iter().find(|it| it.name.eq_ignore_ascii_case(name));
        let columns: Option<Vec<&str>> = columns.iter().map(|it| Some(&*named(it)?.name)).collect();
        Some(self.database.unique_index(table, &columns?))
    }

    pub(crate) async fn execute(&mut self, sql: &str) -> Fallible<()> {
        self.database.connection().query(sql).await.map(drop)
    }

    /// The rows that a query of the user's returns. It cannot write.
    pub(crate) async fn read(&mut self, sql: &str) -> Fallible<Vec<Row>> {
        let connection = self.database.connection();
        connection.query("START TRANSACTION READ ONLY").await?;
        let rows = connection.query(sql).await?;
        connection.query("ROLLBACK").await?;
        Ok(rows)
    }

    /// Whether the server reports that a session waits for a lock.
    pub(crate) async fn is_waiting(&mut self, session: u32) -> Fallible<bool> {
        self.database.is_waiting(session).await
    }

    /// Whether one of these sessions still exists, and so may hold locks.
    pub(crate) async fn has_any(&mut self, sessions: &[u32]) -> Fallible<bool> {
        let sql = &self.database.scoped(self.database.queries().sessions);
        let ids = self.database.connection().texts(sql).await?;
        Ok(ids.iter().any(|[id]| id.parse().is_ok_and(|id| sessions.contains(&id))))
    }
}
