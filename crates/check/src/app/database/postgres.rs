//! The undo log and the lock waits of PostgreSQL. A row's image is the text of its record.

use std::mem;

use super::{Change, Column, Connection, Row, Table, insert_lists, key_condition};
use crate::engine::inconclusive::Measured;

pub(super) const SETTINGS: [&str; 6] = [
    "fsync=off",
    "full_page_writes=off",
    "autovacuum=off",
    "jit=off",
    "deadlock_timeout=10ms",
    // Not the zone of this machine, so that results do not depend on it.
    "timezone=UTC",
];

/// As a replica, the session fires no foreign keys, and none of the application's triggers.
pub(super) const SESSION: &str = "SET session_replication_role = replica; SET lock_timeout = '20s'; \
    SET statement_timeout = 0; SET standard_conforming_strings = on; SET DateStyle = 'ISO, MDY'; \
    SET IntervalStyle = postgres; SET TimeZone = 'UTC'; SET bytea_output = hex; \
    SET extra_float_digits = 3; SET default_transaction_isolation = 'read committed'";

pub(super) const COLUMNS: &str = "
SELECT CASE nspname WHEN 'public' THEN '' ELSE nspname || '.' END || relname,
       format('%I.%I', nspname, relname), attname, '',
       EXISTS (SELECT FROM pg_constraint
               WHERE conrelid = c.oid AND contype = 'p' AND attnum = ANY (conkey))::int,
       (attgenerated <> '')::int
FROM pg_class c
JOIN pg_namespace n ON n.oid = relnamespace
JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
WHERE relkind = 'r' AND nspname !~ '^(pg_|information_schema$|locklab_undo$)'
ORDER BY 2, attnum";

/// Each name, and whether it may write. An immutable function reads no table.
pub(super) const INDIRECT: &str = "
SELECT name, may_write::int FROM (
  SELECT relname, relnamespace, false FROM pg_class WHERE relkind IN ('v', 'p') OR relhassubclass
  UNION SELECT proname, pronamespace, provolatile = 'v' FROM pg_proc WHERE provolatile <> 'i'
) AS names (name, namespace, may_write)
JOIN pg_namespace n ON n.oid = namespace
WHERE nspname !~ '^(pg_|information_schema$|locklab_undo$)'";

/// The log has no sequence, which would change the application's `lastval()`. The function has
/// Locklab's own settings, so that a row has the same image in every session.
const CREATE_LOG: &str = "
CREATE SCHEMA locklab_undo;
CREATE UNLOGGED TABLE locklab_undo.changes (relation int, delta int, image text);
CREATE FUNCTION locklab_undo.record_change() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
SET DateStyle FROM CURRENT SET IntervalStyle FROM CURRENT SET TimeZone FROM CURRENT
SET bytea_output FROM CURRENT SET extra_float_digits FROM CURRENT AS $$
BEGIN
  IF TG_OP = 'TRUNCATE' THEN
    EXECUTE format('INSERT INTO locklab_undo.changes SELECT %s, -1, ROW(t.*)::text FROM ONLY %s t',
                   TG_ARGV[0], TG_RELID::regclass);
  END IF;
  IF TG_OP IN ('UPDATE', 'DELETE') THEN
    INSERT INTO locklab_undo.changes VALUES (TG_ARGV[0]::int, -1, OLD::text);
  END IF;
  IF TG_OP IN ('UPDATE', 'INSERT') THEN
    INSERT INTO locklab_undo.changes VALUES (TG_ARGV[0]::int, 1, NEW::text);
  END IF;
  RETURN NULL;
END $$";

pub(super) async fn track(connection: &mut Connection, tables: &[Table]) -> Measured<()> {
    connection.query(CREATE_LOG).await?;
    for (index, Table { quoted, .. }) in tables.iter().enumerate() {
        let record = format!("EXECUTE FUNCTION locklab_undo.record_change({index})");
        let sql = format!(
            "CREATE TRIGGER locklab_undo AFTER INSERT OR UPDATE OR DELETE ON {quoted} \
             FOR EACH ROW {record}; \
             CREATE TRIGGER locklab_undo_truncate BEFORE TRUNCATE ON {quoted} {record}; \
             ALTER TABLE ONLY {quoted} ENABLE ALWAYS TRIGGER locklab_undo, \
             ENABLE ALWAYS TRIGGER locklab_undo_truncate"
        );
        connection.query(&sql).await?;
    }
    Ok(())
}

pub(super) async fn is_waiting(connection: &mut Connection, session: u32) -> Measured<bool> {
    let blockers =
        format!("pg_blocking_pids({session}) || pg_safe_snapshot_blocking_pids({session})");
    Ok(!connection.query(&format!("SELECT unnest({blockers})")).await?.is_empty())
}

/// The values of a record, such as `(1,,"a ""b""")`.
pub(super) fn parse_image(image: &str) -> Row {
    let fields = image.strip_prefix('(').and_then(|it| it.strip_suffix(')')).unwrap_or_default();
    let mut row = Row::new();
    let mut value: Option<String> = None;
    let mut is_quoted = false;
    let mut characters = fields.chars().peekable();
    while let Some(character) = characters.next() {
        if character == ',' && !is_quoted {
            row.push(mem::take(&mut value));
            continue;
        }
        let text = value.get_or_insert_default();
        match character {
            '\\' => text.extend(characters.next()),
            '"' if is_quoted && characters.peek() == Some(&'"') => text.extend(characters.next()),
            '"' => is_quoted = !is_quoted,
            _ => text.push(character),
        }
    }
    row.push(value);
    row
}

/// The statement that undoes a change once.
pub(super) fn undo(table: &Table, change: &Change, image: &str) -> String {
    let name = &table.quoted;
    if change.count < 0 {
        let (columns, values) = insert_lists(table, &change.row, identifier, literal);
        return format!("INSERT INTO {name} ({columns}) OVERRIDING SYSTEM VALUE VALUES ({values})");
    }
    let equals =
        |it: &Column, value: &_| format!("{} = {}", identifier(&it.name), literal(it, value));
    let condition = key_condition(table, &change.row, equals).unwrap_or_else(|| {
        let image = quote(image);
        format!("ctid = (SELECT ctid FROM ONLY {name} t WHERE ROW(t.*)::text = {image} LIMIT 1)")
    });
    format!("DELETE FROM ONLY {name} WHERE {condition}")
}

fn identifier(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

fn literal(_: &Column, value: &Option<String>) -> String {
    value.as_deref().map_or_else(|| "NULL".to_owned(), quote)
}

fn quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_tells_null_from_empty_text() {
        let expected = [Some("1"), None, Some(""), Some(r#"a,"b"\"#), None];
        assert_eq!(
            parse_image(r#"(1,,"","a,""b""\\",)"#),
            expected.map(|it| it.map(str::to_owned))
        );
    }
}
