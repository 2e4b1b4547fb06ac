//! The undo log and the lock waits of MySQL and MariaDB. A row's image is a list of its values in
//! hexadecimal.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter,
    net::SocketAddr,
    sync::Arc,
};

use async_trait::async_trait;

use crate::{
    app::{
        model::{
            login::Login,
            statement::dialect::Dialect,
            table::{Column, Row, Table},
        },
        testbed::database::{
            connection::Connection,
            driver::{BATCH, Database, Definition, Queries, transaction},
            mysql_dump::{self, identifier},
            sequences::Positions,
            undo_rows::{LogEntry, insert_lists, key_condition},
        },
    },
    engine::inconclusive::Fallible,
};

pub(super) const SETTINGS: [&str; 7] = [
    "--character-set-server=utf8mb4",
    // As in MySQL, and in MariaDB before 11.6.2. With it, a lost update is an error instead.
    "--loose-innodb-snapshot-isolation=OFF",
    "--local-infile=1",
    "--innodb-flush-log-at-trx-commit=0",
    "--loose-innodb-doublewrite=0",
    "--loose-innodb-use-native-aio=0",
    "--max-allowed-packet=256M",
];

pub(super) const SQL_MODE: &str = "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO'";
const SESSION: &str = "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO', foreign_key_checks = 0, \
    time_zone = '+00:00', lock_wait_timeout = 5, innodb_lock_wait_timeout = 20 \
    /*!80000 , information_schema_stats_expiry = 0 */; \
    SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED";

/// In a query, stands for the condition that a database belongs to the check.
macro_rules! in_scope {
    () => {
        " IN SCOPE "
    };
}
const NOT_SYSTEM: &str =
    " NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'locklab_undo') ";
macro_rules! quoted_table {
    () => {
        "CONCAT('`', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`')"
    };
}

const QUERIES: Queries = Queries {
    columns: concat!(
        "SELECT IF(table_schema = DATABASE(), table_name, CONCAT(table_schema, '.', table_name)), ",
        quoted_table!(),
        ", 0, column_name, LOWER(data_type), column_key = 'PRI',
           extra LIKE '%VIRTUAL GENERATED%' OR extra LIKE '%STORED GENERATED%'
         FROM information_schema.columns WHERE table_schema",
        in_scope!(),
        "AND (table_schema, table_name) IN (
           SELECT table_schema, table_name FROM information_schema.tables
           WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED'))
         ORDER BY CAST(table_schema AS BINARY), CAST(table_name AS BINARY), ordinal_position"
    ),
    catalog: concat!(
        "SELECT 'indirect', table_name, '' FROM information_schema.views WHERE table_schema",
        in_scope!(),
        "; SELECT property, routine_name, '' FROM information_schema.routines,
           (SELECT 'indirect' AS property UNION SELECT 'routine') AS properties WHERE routine_schema",
        in_scope!(),
        "; SELECT 'committing', routine_name, '' FROM information_schema.routines
         WHERE LOWER(routine_definition) REGEXP 'insert|update|delete|replace|call|execute'
           AND routine_schema",
        in_scope!(),
        "; SELECT 'compound', routine_name, '' FROM information_schema.routines
        WHERE LOWER(routine_definition) REGEXP '(?s)(update|delete) .*(update|delete) '
          AND routine_schema",
        in_scope!(),
        "; SELECT 'unique', table_name, GROUP_CONCAT(c.ordinal_position, ':', column_name)
         FROM information_schema.statistics
         JOIN information_schema.columns c USING (table_schema, table_name, column_name)
         WHERE non_unique = 0 AND table_schema",
        in_scope!(),
        " GROUP BY table_schema, table_name, index_name",
        "; SELECT 'triggered', event_object_table, '' FROM information_schema.triggers
         WHERE trigger_name NOT LIKE 'locklab_undo%';
         SELECT 'neighbour', referenced_table_name, table_name
         FROM information_schema.referential_constraints;
         SELECT 'cascading', referenced_table_name, '' FROM information_schema.referential_constraints
         WHERE delete_rule NOT IN ('RESTRICT', 'NO ACTION') OR update_rule NOT IN ('RESTRICT', 'NO ACTION')"
    ),
    schema: concat!(
        "SELECT CONCAT('column ', table_schema, '.', table_name, '.', column_name),
           CONCAT(column_type, IF(is_nullable = 'NO', ' NOT NULL', ''),
                  IFNULL(CONCAT(' DEFAULT ', NULLIF(column_default, 'NULL')), ''))
         FROM information_schema.columns WHERE table_schema",
        in_scope!(),
        "; SELECT CONCAT('index ', table_schema, '.', table_name, '.', index_name, '.', seq_in_index),
           CONCAT(IF(non_unique, '', 'UNIQUE '), IFNULL(column_name, ''))
         FROM information_schema.statistics WHERE table_schema",
        in_scope!(),
        "; SELECT CONCAT('trigger ', trigger_schema, '.', trigger_name), event_object_table
        FROM information_schema.triggers WHERE trigger_schema",
        in_scope!(),
        "; SELECT CONCAT('constraint ', table_schema, '.', table_name, '.', constraint_name), constraint_type
         FROM information_schema.table_constraints
         WHERE constraint_type IN ('FOREIGN KEY', 'CHECK') AND table_schema",
        in_scope!(),
        "; SELECT CONCAT('view ', table_schema, '.', table_name), view_definition
         FROM information_schema.views WHERE table_schema",
        in_scope!(),
        "; SELECT CONCAT('routine ', routine_schema, '.', routine_name), routine_definition
         FROM information_schema.routines WHERE routine_schema",
        in_scope!()
    ),
    large_objects: None,
    unlogged_routines: concat!(
        "SELECT routine_name FROM information_schema.routines
         WHERE LOWER(routine_definition) LIKE '%truncate %' AND routine_schema",
        in_scope!()
    ),
    sequences: concat!(
        "SELECT ",
        quoted_table!(),
        ", IFNULL(auto_increment, 1) FROM information_schema.tables WHERE table_schema",
        in_scope!()
    ),
    used_sequences: concat!(
        "SELECT ",
        quoted_table!(),
        ", auto_increment, 1 FROM information_schema.tables WHERE auto_increment > 1 AND table_schema",
        in_scope!()
    ),
    // Those of MariaDB. The name omits the main database, which may differ between jobs.
    sequence_queries: Some(concat!(
        "SELECT CONCAT('SELECT ', QUOTE(name), ', next_not_cached_value, increment >= 0 FROM ', name)
         FROM (SELECT IF(table_schema = DATABASE(), CONCAT('`', REPLACE(table_name, '`', '``'), '`'), ",
        quoted_table!(),
        ") AS name FROM information_schema.tables WHERE table_type = 'SEQUENCE' AND table_schema",
        in_scope!(),
        ") AS sequences"
    )),
    // A trigger cannot truncate.
    callers: concat!(
        "SELECT routine_name, routine_definition FROM information_schema.routines WHERE routine_schema",
        in_scope!()
    ),
    checksum: "CRC32",
    begin_snapshot: "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; BEGIN",
    sessions: "SELECT id FROM information_schema.processlist",
    log_id: "id",
};

/// The child table, the parent table, and a referenced column.
const CASCADES: &str = "
SELECT k.table_schema, k.table_name, k.referenced_table_schema, k.referenced_table_name,
       k.referenced_column_name
FROM information_schema.key_column_usage k
JOIN information_schema.referential_constraints r
  ON r.constraint_schema = k.constraint_schema AND r.constraint_name = k.constraint_name
  AND r.table_name = k.table_name
WHERE r.delete_rule NOT IN ('RESTRICT', 'NO ACTION') OR r.update_rule NOT IN ('RESTRICT', 'NO ACTION')";
const NOT_TRANSACTIONAL: &str =
    "SELECT table_schema, table_name FROM information_schema.tables WHERE engine <> 'InnoDB'";
const SELF_UPDATING: &str = "SELECT table_schema, table_name, column_name \
    FROM information_schema.columns WHERE LOWER(extra) LIKE '%on update%'";
const TRIGGERS: &str = "SELECT event_object_schema, event_object_table, trigger_name \
    FROM information_schema.triggers ORDER BY action_order";

/// In the log, marks a change that a foreign key may have cascaded.
const CASCADE_MARK: i32 = -1;
/// In the log, marks an update that may not have happened. Its `delta` is the table's number.
const DOUBT_MARK: i32 = -2;

/// The errors of the log's triggers that must not fail the user's statement. A migration may have
/// dropped or renamed a column (1054), and `LOCK TABLES` may put the log out of reach (1100, 1442).
/// After either, Locklab does not rely on the log.
const TOLERATED_ERRORS: &str = "1054, 1100, 1442";

const NUMBER_TYPES: [&str; 9] =
    ["tinyint", "smallint", "mediumint", "int", "bigint", "decimal", "float", "double", "year"];
const BINARY_TYPES: [&str; 9] =
    ["binary", "blob", "bit", "vector", "geometry", "point", "linestring", "polygon", "collection"];

/// One connection covers every database of the check.
pub(super) struct Mysql {
    connection: Connection,
    /// Without a database, because a client may have dropped that.
    server_url: String,
    /// The main database. The log is in another one, whose name is this with `_undo`.
    name: String,
    /// The condition on the names of the databases that are compared.
    scope: String,
    schema: Schema,
}

pub(super) async fn open(login: &Login, address: SocketAddr) -> Fallible<Mysql> {
    let connection = connect(&login.url("mysql", address, &login.database)).await?;
    Ok(Mysql {
        connection,
        server_url: login.url("mysql", address, ""),
        name: login.database.clone(),
        scope: scope(login),
        schema: Schema::default(),
    })
}

pub(super) async fn connect(url: &str) -> Fallible<Connection> {
    let mut connection = Connection::open(url, Dialect::Mysql).await?;
    connection.query(SESSION).await?;
    Ok(connection)
}

#[async_trait(?Send)]
impl Database for Mysql {
    fn connection(&mut self) -> &mut Connection {
        &mut self.connection
    }

    fn queries(&self) -> &'static Queries {
        &QUERIES
    }

    fn scoped(&self, query: &str) -> String {
        query.replace(in_scope!(), &self.scope)
    }

    fn log(&self) -> String {
        format!("{}_undo.changes", self.name)
    }

    async fn start_log(&mut self, tables: &[Arc<Table>]) -> Fallible<()> {
        self.schema = track(&mut self.connection, &self.name, tables).await?;
        self.reload_seed(tables, &self.schema.copied.clone()).await?;
        self.connection.query(&format!("DELETE FROM {}", self.log())).await.map(drop)
    }

    async fn stop_log(&mut self) -> Fallible<()> {
        let triggers = self.scoped(concat!(
            "SELECT trigger_schema, trigger_name FROM information_schema.triggers
             WHERE trigger_name LIKE 'locklab_undo%' AND trigger_schema",
            in_scope!()
        ));
        for names in self.connection.texts::<2>(&triggers).await? {
            let name = names.map(|name| identifier(&name)).join(".");
            self.connection.query(&format!("DROP TRIGGER {name}")).await?;
        }
        self.connection
            .query(&format!("DROP DATABASE IF EXISTS {}_undo", self.name))
            .await
            .map(drop)
    }

    /// An idle connection does not keep MySQL from dropping its database.
    fn release(&mut self) {}

    async fn reconnect(&mut self) -> Fallible<()> {
        if self.connection.query("DO 0").await.is_err() {
            self.connection = connect(&self.server_url).await?;
        }
        let enter = format!("USE {}", self.name);
        if self.connection.query(&enter).await.is_err() {
            self.connection.query(&format!("CREATE DATABASE {}; {enter}", self.name)).await?;
        }
        Ok(())
    }

    async fn dump_schema(&mut self) -> Fallible<Vec<Definition>> {
        let scope = self.scoped(in_scope!());
        let dump = mysql_dump::dump(&mut self.connection, &self.name, &scope).await;
        self.reconnect().await.and(dump)
    }

    async fn load_schema(&mut self, dump: &[Definition]) -> Fallible<()> {
        let scope = self.scoped(in_scope!());
        let loaded = mysql_dump::load(&mut self.connection, &self.name, &scope, dump).await;
        self.connection.query(SQL_MODE).await?;
        self.reconnect().await.and(loaded)
    }

    fn write_rows(
        &self,
        relation: usize,
        table: &Table,
        images: &[&str],
        is_insert: bool,
    ) -> Vec<String> {
        let name = &table.quoted;
        let is_listed =
            |column: &Column| if is_insert { !column.is_generated } else { column.is_key };
        let columns = table.columns.iter().filter(|column| is_listed(column));
        let columns = Vec::from_iter(columns.map(|column| identifier(&column.name))).join(",");
        let tuple = |image: &&str| {
            let values = table
                .columns
                .iter()
                .zip(parse_image(table, image))
                .filter(|(column, _)| is_listed(column));
            format!(
                "({})",
                Vec::from_iter(values.map(|(column, value)| literal(column, &value))).join(",")
            )
        };
        let lists =
            images.chunks(BATCH).map(|images| Vec::from_iter(images.iter().map(tuple)).join(","));
        let statements: Vec<String> = if is_insert {
            lists.map(|rows| format!("INSERT INTO {name} ({columns}) VALUES {rows}")).collect()
        } else if columns.is_empty() {
            let own = image(table, name);
            images
                .iter()
                .map(|image| format!("DELETE FROM {name} WHERE {own} = '{image}' LIMIT 1"))
                .collect()
        } else {
            lists.map(|keys| format!("DELETE FROM {name} WHERE ({columns}) IN ({keys})")).collect()
        };
        let (before, after) = self.schema.suspend(&BTreeSet::from([relation]));
        [before, transaction(&statements), after].concat()
    }

    async fn reload_seed(
        &mut self,
        tables: &[Arc<Table>],
        relations: &BTreeSet<usize>,
    ) -> Fallible<()> {
        let seed = format!("{}_undo.seed", self.name);
        for index in relations & &self.schema.copied {
            let table = &tables[index];
            let rows = format!("SELECT {index}, {} FROM {} t", image(table, "t"), table.quoted);
            self.connection
                .query(&format!(
                    "DELETE FROM {seed} WHERE relation = {index}; INSERT INTO {seed} {rows}"
                ))
                .await?;
        }
        Ok(())
    }

    async fn complete_log(&mut self, tables: &[Arc<Table>]) -> Fallible<()> {
        self.schema.log_untriggered_changes(&mut self.connection, tables).await
    }

    fn undo(&mut self, entries: &[LogEntry]) -> Vec<String> {
        let repeated =
            |it: &LogEntry| iter::repeat_n(undo(it), it.change.count.unsigned_abs() as usize);
        let statements: Vec<String> = entries.iter().flat_map(repeated).collect();
        let (before, after) = self.schema.suspend(&entries.iter().map(|it| it.relation).collect());
        [before, transaction(&statements), after].concat()
    }

    /// Until InnoDB purges a deleted row, a search for it locks that record instead of the gap.
    fn purge(&self, table: &Table) -> Option<String> {
        Some(format!("ALTER TABLE {} FORCE", table.quoted))
    }

    fn shift_seed(&mut self, relation: usize, image: &str, count: i64) -> Vec<String> {
        let undo = format!("{}_undo", self.name);
        let mut statements = vec![format!(
            "INSERT INTO {undo}.changes VALUES (UUID(), {relation}, {}, '{image}')",
            -count
        )];
        if self.schema.copied.contains(&relation) {
            let statement = match count {
                1.. => format!("INSERT INTO {undo}.seed VALUES ({relation}, '{image}')"),
                _ => format!(
                    "DELETE FROM {undo}.seed WHERE relation = {relation} AND image = '{image}' LIMIT 1"
                ),
            };
            statements.extend(iter::repeat_n(statement, count.unsigned_abs() as usize));
        }
        statements
    }

    /// InnoDB already keeps rows in the order of their key.
    async fn order_rows(&mut self, _: &[Arc<Table>], _: &BTreeSet<usize>) -> Fallible<()> {
        Ok(())
    }

    fn select_images(&self, table: &Table) -> String {
        format!("SELECT {} FROM {} t", image(table, "t"), table.quoted)
    }

    fn parse_image(&self, table: &Table, image: &str) -> Row {
        parse_image(table, image)
    }

    fn advance_sequence(&self, tables: &[Arc<Table>], name: &str, position: i64) -> Option<String> {
        let Some(table) = tables.iter().find(|table| table.quoted == name) else {
            return name.starts_with('`').then(|| format!("DO SETVAL({name}, {position}, 0)"));
        };
        let is_wide = |it: &Column| it.is_key && ["int", "bigint"].contains(&it.data_type.as_str());
        let statement = format!("ALTER TABLE {name} AUTO_INCREMENT = {position}");
        table.columns.iter().any(is_wide).then_some(statement)
    }

    fn advance_on_creation(&self, _: &Positions) -> Option<String> {
        None
    }

    fn unique_index(&self, table: &Table, columns: &[&str]) -> [String; 2] {
        let name = &table.quoted;
        let columns = columns.iter().map(|it| identifier(it)).collect::<Vec<_>>().join(", ");
        [
            format!("CREATE UNIQUE INDEX locklab_fix ON {name} ({columns})"),
            format!("DROP INDEX locklab_fix ON {name}"),
        ]
    }

    async fn is_waiting(&mut self, session: u32) -> Fallible<bool> {
        is_waiting(&mut self.connection, session).await
    }
}

/// What the triggers of the undo log cannot handle alone.
#[derive(Default)]
struct Schema {
    /// The name of the main database.
    main: String,
    /// A cascading foreign key changes these tables without firing their triggers.
    children: BTreeSet<usize>,
    /// A rollback does not undo changes to these tables, but it removes their log entries.
    not_transactional: BTreeSet<usize>,
    /// The tables whose seed has a copy, to which they can be compared.
    copied: BTreeSet<usize>,
    triggers: Vec<Trigger>,
}

/// One of the application's triggers, which must not fire while the seed is restored.
struct Trigger {
    table: usize,
    database: String,
    name: String,
    sql_mode: String,
    definition: String,
}

async fn track(connection: &mut Connection, main: &str, tables: &[Arc<Table>]) -> Fallible<Schema> {
    let find = |database: &str, table: &str| {
        let quoted = format!("{}.{}", identifier(database), identifier(table));
        tables.iter().position(|it| it.quoted == quoted)
    };
    let undo = format!("{main}_undo");
    let mut schema = Schema { main: main.to_owned(), ..Schema::default() };
    let mut referenced: BTreeMap<Option<usize>, BTreeSet<String>> = BTreeMap::new();
    for [database, child, parent_database, parent, column] in connection.texts(CASCADES).await? {
        schema.children.extend(find(&database, &child));
        referenced.entry(find(&parent_database, &parent)).or_default().insert(identifier(&column));
    }
    for [database, table] in connection.texts(NOT_TRANSACTIONAL).await? {
        schema.not_transactional.extend(find(&database, &table));
    }
    let mut self_updating: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
    for [database, table, column] in connection.texts(SELF_UPDATING).await? {
        let Some(table) = find(&database, &table) else { continue };
        self_updating.entry(table).or_default().insert(column);
    }
    for [database, table, name] in connection.texts(TRIGGERS).await? {
        let Some(table) = find(&database, &table) else { continue };
        let database = identifier(&database);
        let name = format!("{database}.{}", identifier(&name));
        let shown = connection.texts(&format!("SHOW CREATE TRIGGER {name}")).await?;
        if let Some([_, sql_mode, definition]) = shown.into_iter().next() {
            schema.triggers.push(Trigger { table, database, name, sql_mode, definition });
        }
    }
    // `AUTO_INCREMENT` would take locks that the application does not.
    let create = format!(
        "CREATE DATABASE {undo} CHARACTER SET ascii COLLATE ascii_bin; \
         CREATE TABLE {undo}.changes (id char(36) PRIMARY KEY, relation int, delta int, image longtext); \
         CREATE TABLE {undo}.changes_canary (id int PRIMARY KEY); \
         INSERT INTO {undo}.changes_canary VALUES (1); \
         CREATE TABLE {undo}.seed (relation int, image longtext, KEY (relation))"
    );
    connection.query(&create).await?;
    for (index, table) in tables.iter().enumerate() {
        let referenced = referenced.get(&Some(index));
        for sql in log_triggers(&undo, index, table, referenced, self_updating.get(&index)) {
            connection.query(&sql).await?;
        }
    }
    schema.copied =
        &(&schema.children | &schema.not_transactional) | &self_updating.into_keys().collect();
    Ok(schema)
}

/// The triggers of one table. Cascading foreign keys refer to its `referenced` columns, and the
/// `self_updating` ones have `ON UPDATE CURRENT_TIMESTAMP`.
fn log_triggers(
    undo: &str,
    index: usize,
    table: &Table,
    referenced: Option<&BTreeSet<String>>,
    self_updating: Option<&BTreeSet<String>>,
) -> [String; 3] {
    let log = |row, delta| {
        format!(
            "INSERT INTO {undo}.changes VALUES (UUID(), {index}, {delta}, {});",
            image(table, row)
        )
    };
    let mark = |condition: &str| match referenced {
        Some(_) => format!(
            "IF @@foreign_key_checks AND ({condition}) THEN \
             INSERT INTO {undo}.changes VALUES (UUID(), {CASCADE_MARK}, 0, ''); END IF;"
        ),
        None => String::new(),
    };
    let changed = referenced.into_iter().flatten().map(|it| format!("NOT (OLD.{it} <=> NEW.{it})"));
    let changed = changed.collect::<Vec<_>>().join(" OR ");
    // If an update changes nothing, the row keeps its time, but the trigger may see a new one.
    let doubt = self_updating.map_or_else(String::new, |names| {
        let mut others = table.clone();
        others.columns.retain(|column| !names.contains(&column.name) && !column.is_generated);
        let is_same = |table: &Table| match table.columns[..] {
            [] => "TRUE".to_owned(),
            _ => format!("{} = {}", image(table, "OLD"), image(table, "NEW")),
        };
        format!(
            "IF {} AND NOT ({}) THEN \
             INSERT INTO {undo}.changes VALUES (UUID(), {DOUBT_MARK}, {index}, ''); END IF;",
            is_same(&others),
            is_same(table)
        )
    });
    let database = table.quoted.split_once("`.`").map_or("", |(database, _)| database);
    let bodies = [
        ("insert", log("NEW", 1)),
        ("update", log("OLD", -1) + &log("NEW", 1) + &mark(&changed) + &doubt),
        ("delete", log("OLD", -1) + &mark("TRUE")),
    ];
    bodies.map(|(event, body)| {
        format!(
            "CREATE TRIGGER {database}`.locklab_undo_{event}_{index} AFTER {event} ON {} \
             FOR EACH ROW BEGIN DECLARE CONTINUE HANDLER FOR {TOLERATED_ERRORS} BEGIN END; {body} END",
            table.quoted
        )
    })
}

impl Schema {
    /// Compares the tables whose triggers may have misreported a change with their copy of the seed,
    /// and replaces their log entries.
    async fn log_untriggered_changes(
        &self,
        connection: &mut Connection,
        tables: &[Arc<Table>],
    ) -> Fallible<()> {
        let undo = format!("{}_undo", self.main);
        let marks = format!("FROM {undo}.changes WHERE relation < 0");
        let mut scanned = self.not_transactional.clone();
        let found = connection.texts(&format!("SELECT DISTINCT relation, delta {marks}")).await?;
        if !found.is_empty() {
            connection.query(&format!("DELETE {marks}")).await?;
        }
        for [mark, table] in found {
            match mark.parse()? {
                CASCADE_MARK => scanned.extend(&self.children),
                _ => scanned.extend([table.parse::<usize>()?]),
            }
        }
        for index in scanned {
            let table = &tables[index];
            let sql = format!(
                "DELETE FROM {undo}.changes WHERE relation = {index}; \
                 INSERT INTO {undo}.changes SELECT UUID(), {index}, SUM(delta), MIN(image) FROM ( \
                   SELECT -1 AS delta, image FROM {undo}.seed WHERE relation = {index} \
                   UNION ALL SELECT 1, CONVERT({} USING ascii) COLLATE ascii_bin FROM {} t \
                 ) AS images GROUP BY SHA2(image, 256) HAVING SUM(delta) <> 0",
                image(table, "t"),
                table.quoted
            );
            connection.query(&sql).await?;
        }
        Ok(())
    }

    /// The statements that drop the application's triggers on these tables, and those that create
    /// them again. MySQL cannot disable a trigger.
    fn suspend(&self, tables: &BTreeSet<usize>) -> (Vec<String>, Vec<String>) {
        let mut drops = Vec::new();
        let mut creates = Vec::new();
        for trigger in self.triggers.iter().filter(|it| tables.contains(&it.table)) {
            let Trigger { database, name, sql_mode, definition, .. } = trigger;
            drops.push(format!("DROP TRIGGER {name}"));
            creates.push(format!("USE {database}; SET sql_mode = '{sql_mode}'"));
            creates.push(definition.clone());
            creates.push(format!("USE {}; {SQL_MODE}", self.main));
        }
        (drops, creates)
    }
}

async fn is_waiting(connection: &mut Connection, session: u32) -> Fallible<bool> {
    let state = format!("SELECT state FROM information_schema.processlist WHERE id = {session}");
    let is_lock = |state: &str| {
        state == "User lock" || state.starts_with("Waiting for") && state.ends_with(" lock")
    };
    if connection.texts(&state).await?.iter().any(|[state]| is_lock(state)) {
        return Ok(true);
    }
    // `information_schema.innodb_trx` is a cache that fast polling never refreshes.
    let status = connection.texts("SHOW ENGINE INNODB STATUS").await?;
    Ok(status.iter().any(|[_, _, status]| has_lock_wait(status, session)))
}

/// Looks only at the header of each transaction, because its statement follows.
fn has_lock_wait(status: &str, session: u32) -> bool {
    let transactions = status.split_once("\nLIST OF TRANSACTIONS").map_or("", |(_, list)| list);
    transactions.split("\n---TRANSACTION").any(|transaction| {
        transaction.split_once(" thread id ").is_some_and(|(header, rest)| {
            header.contains("\nLOCK WAIT") && rest.starts_with(&format!("{session},"))
        })
    })
}

/// The expression for the image of `row`. It does not depend on the session's settings.
fn image(table: &Table, row: &str) -> String {
    let field = |column: &Column| {
        let value = format!("{row}.{}", identifier(&column.name));
        let bytes = match column.data_type.as_str() {
            _ if is_binary(column) => format!("CAST({value} AS BINARY)"),
            // Its own text has only six digits.
            "float" => format!("CONVERT({value} + 0E0 USING utf8mb4)"),
            "timestamp" => format!(
                "CONVERT(IFNULL(CONVERT_TZ({value}, @@time_zone, '+00:00'), {value}) USING utf8mb4)"
            ),
            _ => format!("CONVERT({value} USING utf8mb4)"),
        };
        format!("IFNULL(HEX({bytes}), 'N')")
    };
    format!("CONCAT_WS(',', {})", table.columns.iter().map(field).collect::<Vec<_>>().join(", "))
}

fn parse_image(table: &Table, image: &str) -> Row {
    let value = |(column, digits): (&Column, &str)| match digits {
        "N" => None,
        _ if is_binary(column) => Some(format!("0x{digits}")),
        _ => Some(String::from_utf8_lossy(&hex::decode(digits).ok()?).into_owned()),
    };
    table.columns.iter().zip(image.split(',')).map(value).collect()
}

/// The statement that undoes a change once.
fn undo(LogEntry { change, image: row_image, .. }: &LogEntry) -> String {
    let table = &change.table;
    let name = &table.quoted;
    if change.count < 0 {
        let (columns, values) = insert_lists(table, &change.row, identifier, literal);
        return format!("INSERT INTO {name} ({columns}) VALUES ({values})");
    }
    let equals =
        |it: &Column, value: &_| format!("{} = {}", identifier(&it.name), literal(it, value));
    let condition = key_condition(table, &change.row, equals)
        .unwrap_or_else(|| format!("{} = '{row_image}'", image(table, name)));
    format!("DELETE FROM {name} WHERE {condition} LIMIT 1")
}

fn is_binary(column: &Column) -> bool {
    BINARY_TYPES.iter().any(|it| column.data_type.ends_with(it))
}

fn literal(column: &Column, value: &Option<String>) -> String {
    match value {
        None => "NULL".to_owned(),
        Some(digits) if is_binary(column) => format!("X'{}'", digits.trim_start_matches("0x")),
        Some(number) if NUMBER_TYPES.contains(&column.data_type.as_str()) => number.clone(),
        Some(text) => {
            let digits = hex::encode_upper(text);
            format!("_utf8mb4 X'{digits}'")
        }
    }
}

pub(super) fn scope(login: &Login) -> String {
    if !login.is_external {
        return NOT_SYSTEM.to_owned();
    }
    let created = login.created.iter().map(|name| format!(", _utf8mb4 X'{}'", hex::encode(name)));
    format!(" IN ('{}'{}) ", login.database, String::from_iter(created))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_current_wait_of_the_session_counts() {
        let status = "LATEST DETECTED DEADLOCK\nLOCK WAIT 2\nMariaDB thread id 5, OS\n\
            LIST OF TRANSACTIONS FOR EACH SESSION:\n\
            ---TRANSACTION 1\nLOCK WAIT 2\nMySQL thread id 71, OS\nSELECT ' thread id 6,'\n\
            ---TRANSACTION 2\n2 lock struct(s)\nMySQL thread id 8, OS\nSELECT '\nLOCK WAIT'";
        let waiting: Vec<u32> = (0..100).filter(|it| has_lock_wait(status, *it)).collect();
        assert_eq!(waiting, [71]);
    }
}
