//! The undo log and the lock waits of MySQL and MariaDB. A row's image is a list of its values in
//! hexadecimal.

use std::collections::{BTreeMap, BTreeSet};

use super::{Change, Column, Connection, LOG, Row, Table, insert_lists, key_condition};
use crate::engine::inconclusive::Measured;

pub(super) const SETTINGS: [&str; 5] = [
    "--character-set-server=utf8mb4",
    "--innodb-flush-log-at-trx-commit=0",
    "--loose-innodb-doublewrite=0",
    "--loose-innodb-use-native-aio=0",
    "--max-allowed-packet=256M",
];

const SQL_MODE: &str = "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO'";
pub(super) const SESSION: &str = "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO', foreign_key_checks = 0, \
    time_zone = '+00:00', lock_wait_timeout = 20, innodb_lock_wait_timeout = 20; \
    SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED";

pub(super) const COLUMNS: &str = "
SELECT IF(table_schema = DATABASE(), table_name, CONCAT(table_schema, '.', table_name)),
       CONCAT('`', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`'),
       column_name, LOWER(data_type), column_key = 'PRI',
       extra LIKE '%VIRTUAL GENERATED%' OR extra LIKE '%STORED GENERATED%'
FROM information_schema.columns
WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'locklab_undo')
  AND (table_schema, table_name) IN (
    SELECT table_schema, table_name FROM information_schema.tables
    WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED'))
ORDER BY CAST(table_schema AS BINARY), CAST(table_name AS BINARY), ordinal_position";

/// Each name, and whether it may write.
pub(super) const INDIRECT: &str = "
SELECT table_name, 0 FROM information_schema.views WHERE table_schema NOT IN ('mysql', 'sys')
UNION ALL
SELECT routine_name, 1 FROM information_schema.routines WHERE routine_schema NOT IN ('mysql', 'sys')";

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
const TRIGGERS: &str = "SELECT event_object_schema, event_object_table, trigger_name \
    FROM information_schema.triggers ORDER BY action_order";

/// `AUTO_INCREMENT` would take locks that the application does not.
const CREATE_LOG: &str = "
CREATE DATABASE locklab_undo CHARACTER SET ascii COLLATE ascii_bin;
CREATE TABLE locklab_undo.changes (id char(36) PRIMARY KEY, relation int, delta int, image longtext);
CREATE TABLE locklab_undo.seed (relation int, image longtext, KEY (relation))";
/// In the log, marks a change that a foreign key may have cascaded.
const CASCADE_MARK: i32 = -1;

const NUMBER_TYPES: [&str; 9] =
    ["tinyint", "smallint", "mediumint", "int", "bigint", "decimal", "float", "double", "year"];
const BINARY_TYPES: [&str; 9] =
    ["binary", "blob", "bit", "vector", "geometry", "point", "linestring", "polygon", "collection"];

/// What the triggers of the undo log cannot handle alone.
#[derive(Default)]
pub(super) struct Schema {
    /// A cascading foreign key changes these tables without firing their triggers.
    children: BTreeSet<usize>,
    /// A rollback does not undo changes to these tables, but it removes their log entries.
    not_transactional: BTreeSet<usize>,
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

pub(super) async fn track(connection: &mut Connection, tables: &[Table]) -> Measured<Schema> {
    let find = |database: &str, table: &str| {
        let quoted = format!("{}.{}", identifier(database), identifier(table));
        tables.iter().position(|it| it.quoted == quoted)
    };
    let mut schema = Schema::default();
    let mut referenced: BTreeMap<Option<usize>, BTreeSet<String>> = BTreeMap::new();
    for [database, child, parent_database, parent, column] in connection.texts(CASCADES).await? {
        schema.children.extend(find(&database, &child));
        referenced.entry(find(&parent_database, &parent)).or_default().insert(identifier(&column));
    }
    for [database, table] in connection.texts(NOT_TRANSACTIONAL).await? {
        schema.not_transactional.extend(find(&database, &table));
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
    connection.query(CREATE_LOG).await?;
    for (index, table) in tables.iter().enumerate() {
        for sql in log_triggers(index, table, referenced.get(&Some(index))) {
            connection.query(&sql).await?;
        }
    }
    for &index in schema.children.union(&schema.not_transactional) {
        let table = &tables[index];
        let rows = format!("SELECT {index}, {} FROM {} t", image(table, "t"), table.quoted);
        connection.query(&format!("INSERT INTO locklab_undo.seed {rows}")).await?;
    }
    connection.query(&format!("DELETE FROM {LOG}")).await?;
    Ok(schema)
}

/// The triggers of one table. Cascading foreign keys refer to its `referenced` columns.
fn log_triggers(index: usize, table: &Table, referenced: Option<&BTreeSet<String>>) -> [String; 3] {
    let log = |row, delta| {
        format!("INSERT INTO {LOG} VALUES (UUID(), {index}, {delta}, {});", image(table, row))
    };
    let mark = |condition: &str| match referenced {
        Some(_) => format!(
            "IF @@foreign_key_checks AND ({condition}) THEN \
             INSERT INTO {LOG} VALUES (UUID(), {CASCADE_MARK}, 0, ''); END IF;"
        ),
        None => String::new(),
    };
    let changed = referenced.into_iter().flatten().map(|it| format!("NOT (OLD.{it} <=> NEW.{it})"));
    let changed = changed.collect::<Vec<_>>().join(" OR ");
    let database = table.quoted.split_once("`.`").map_or("", |(database, _)| database);
    let bodies = [
        ("insert", log("NEW", 1)),
        ("update", log("OLD", -1) + &log("NEW", 1) + &mark(&changed)),
        ("delete", log("OLD", -1) + &mark("TRUE")),
    ];
    bodies.map(|(event, body)| {
        format!(
            "CREATE TRIGGER {database}`.locklab_undo_{event}_{index} AFTER {event} ON {} \
             FOR EACH ROW BEGIN {body} END",
            table.quoted
        )
    })
}

impl Schema {
    /// Compares the tables whose triggers may have missed a change with their copy of the seed,
    /// and replaces their log entries.
    pub(super) async fn log_untriggered_changes(
        &self,
        connection: &mut Connection,
        tables: &[Table],
    ) -> Measured<()> {
        let marks = format!("FROM {LOG} WHERE relation = {CASCADE_MARK}");
        let mut scanned = self.not_transactional.clone();
        if !self.children.is_empty()
            && !connection.query(&format!("SELECT 1 {marks} LIMIT 1")).await?.is_empty()
        {
            connection.query(&format!("DELETE {marks}")).await?;
            scanned.extend(&self.children);
        }
        for index in scanned {
            let table = &tables[index];
            let sql = format!(
                "DELETE FROM {LOG} WHERE relation = {index}; \
                 INSERT INTO {LOG} SELECT UUID(), {index}, SUM(delta), MIN(image) FROM ( \
                   SELECT -1 AS delta, image FROM locklab_undo.seed WHERE relation = {index} \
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
    pub(super) fn suspend(&self, tables: &BTreeSet<usize>) -> (Vec<String>, Vec<String>) {
        let mut drops = Vec::new();
        let mut creates = Vec::new();
        for trigger in self.triggers.iter().filter(|it| tables.contains(&it.table)) {
            let Trigger { database, name, sql_mode, definition, .. } = trigger;
            drops.push(format!("DROP TRIGGER {name}"));
            creates.push(format!("USE {database}; SET sql_mode = '{sql_mode}'"));
            creates.push(definition.clone());
            creates.push(format!("USE locklab; {SQL_MODE}"));
        }
        (drops, creates)
    }
}

pub(super) async fn is_waiting(connection: &mut Connection, session: u32) -> Measured<bool> {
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

pub(super) fn parse_image(table: &Table, image: &str) -> Row {
    let value = |(column, digits): (&Column, &str)| match digits {
        "N" => None,
        _ if is_binary(column) => Some(format!("0x{digits}")),
        _ => {
            let byte = |pair| u8::from_str_radix(str::from_utf8(pair).ok()?, 16).ok();
            let bytes: Vec<u8> = digits.as_bytes().chunks(2).filter_map(byte).collect();
            Some(String::from_utf8_lossy(&bytes).into_owned())
        }
    };
    table.columns.iter().zip(image.split(',')).map(value).collect()
}

/// The statement that undoes a change once.
pub(super) fn undo(table: &Table, change: &Change, row_image: &str) -> String {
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

fn identifier(name: &str) -> String {
    format!("`{}`", name.replace('`', "``"))
}

fn literal(column: &Column, value: &Option<String>) -> String {
    match value {
        None => "NULL".to_owned(),
        Some(digits) if is_binary(column) => format!("X'{}'", digits.trim_start_matches("0x")),
        Some(number) if NUMBER_TYPES.contains(&column.data_type.as_str()) => number.clone(),
        Some(text) => {
            let digits: String = text.bytes().map(|byte| format!("{byte:02X}")).collect();
            format!("_utf8mb4 X'{digits}'")
        }
    }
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
