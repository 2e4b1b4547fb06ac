//! Inlines values into PostgreSQL statements as escaped literals, instead of preparing them.
//!
//! A prepared statement belongs to one session. A transaction pooler (PgBouncer, pgcat, Supavisor,
//! RDS Proxy) may route its next use to a session that lacks it, or that has a different statement
//! of that name and runs it. Plain SQL text works in any session, and can share a message with
//! other statements.

use sqlx::{AssertSqlSafe, Executor, FromRow, PgConnection, postgres::PgRow};

/// A value for a `?` in a statement.
#[derive(Debug, Clone, Copy)]
pub enum Value<'a> {
    /// A whole number, or NULL.
    Number(Option<i64>),
    /// A text, or NULL.
    Text(Option<&'a str>),
}

impl From<i64> for Value<'_> {
    fn from(number: i64) -> Self {
        Self::Number(Some(number))
    }
}

impl From<u32> for Value<'_> {
    fn from(number: u32) -> Self {
        Self::Number(Some(number.into()))
    }
}

impl From<Option<i64>> for Value<'_> {
    fn from(number: Option<i64>) -> Self {
        Self::Number(number)
    }
}

impl<'a> From<&'a str> for Value<'a> {
    fn from(text: &'a str) -> Self {
        Self::Text(Some(text))
    }
}

/// Sends a statement as text, and reads the rows of its answer.
pub(super) async fn rows<T: for<'r> FromRow<'r, PgRow>>(
    connection: &mut PgConnection,
    sql: &str,
) -> Result<Vec<T>, sqlx::Error> {
    connection.fetch_all(AssertSqlSafe(sql)).await?.iter().map(T::from_row).collect()
}

/// The statement with a value for each `?`.
pub(super) fn filled(sql: &str, values: &[Value<'_>]) -> Result<String, sqlx::Error> {
    fill(sql, values, write)
}

/// Like [`filled`], for MySQL, which cannot prepare a message of several statements. Sessions set a
/// `sql_mode` in which a backslash escapes.
pub(super) fn filled_for_mysql(sql: &str, values: &[Value<'_>]) -> Result<String, sqlx::Error> {
    fill(sql, values, |value, sql| {
        match value {
            Value::Number(None) | Value::Text(None) => sql.push_str("NULL"),
            Value::Number(Some(number)) => sql.push_str(&number.to_string()),
            Value::Text(Some(text)) => quote(text, sql),
        }
        Ok(())
    })
}

fn fill(
    sql: &str,
    values: &[Value<'_>],
    write: impl Fn(&Value<'_>, &mut String) -> Result<(), sqlx::Error>,
) -> Result<String, sqlx::Error> {
    let mut filled = String::with_capacity(sql.len() + 48 * values.len());
    let mut values = values.iter();
    for (number, part) in sql.split('?').enumerate() {
        if number > 0 {
            let value =
                values.next().ok_or_else(|| encode_error("too few values for the statement"))?;
            write(value, &mut filled)?;
        }
        filled.push_str(part);
    }
    match values.next() {
        Some(_) => Err(encode_error("too many values for the statement")),
        None => Ok(filled),
    }
}

fn encode_error(reason: &'static str) -> sqlx::Error {
    sqlx::Error::Encode(reason.into())
}

/// Writes a value with its type, so that Postgres treats it as in a prepared statement. Quotes and
/// backslashes are doubled, which is safe whatever `standard_conforming_strings` is: libpq does the
/// same (`PQescapeLiteral`). The driver speaks UTF-8, in which neither can be a part of another
/// character.
fn write(value: &Value<'_>, sql: &mut String) -> Result<(), sqlx::Error> {
    match value {
        Value::Number(None) => sql.push_str("CAST(NULL AS BIGINT)"),
        Value::Number(Some(number)) => {
            sql.push_str("CAST('");
            sql.push_str(&number.to_string());
            sql.push_str("' AS BIGINT)");
        }
        Value::Text(None) => sql.push_str("CAST(NULL AS TEXT)"),
        // A zero byte would end the message.
        Value::Text(Some(text)) if text.contains('\0') => {
            return Err(encode_error("PostgreSQL text cannot contain a NUL byte"));
        }
        Value::Text(Some(text)) => {
            sql.push_str("CAST(E");
            quote(text, sql);
            sql.push_str(" AS TEXT)");
        }
    }
    Ok(())
}

/// Writes a string literal, with its quotes and backslashes doubled.
fn quote(text: &str, sql: &mut String) {
    sql.push('\'');
    for character in text.chars() {
        if matches!(character, '\'' | '\\') {
            sql.push(character);
        }
        sql.push(character);
    }
    sql.push('\'');
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_filled_in_order() {
        let filled = |sql, values: &[Value<'_>]| filled(sql, values).ok();
        assert_eq!(filled("SELECT 1", &[]).as_deref(), Some("SELECT 1"));
        let values = [(-7_i64).into(), "what?".into(), Value::Text(None), Value::Number(None)];
        let expected = "(CAST('-7' AS BIGINT), CAST(E'what?' AS TEXT), CAST(NULL AS TEXT), \
                        CAST(NULL AS BIGINT))";
        assert_eq!(filled("(?, ?, ?, ?)", &values).as_deref(), Some(expected));
        assert_eq!(filled("?", &[]), None);
        assert_eq!(filled("", &["one".into()]), None);
    }

    #[test]
    fn string_literals_are_escaped() {
        let filled = |text: &str| filled("?", &[text.into()]).ok();
        let expected = r"CAST(E'\\''; DROP TABLE x; --\\' AS TEXT)";
        assert_eq!(filled(r"\'; DROP TABLE x; --\").as_deref(), Some(expected));
        assert_eq!(filled("a\0b"), None);
    }
}
