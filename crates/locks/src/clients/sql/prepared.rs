//! Binds values to prepared statements, which sqlx caches for each connection.

use std::fmt::Write;

use sqlx::{Arguments, Database, Encode, Type};

use super::literals::Value;

/// The values of a statement, in the form in which sqlx sends them.
pub(super) fn arguments<DB: Database>(values: &[Value<'_>]) -> Result<DB::Arguments, sqlx::Error>
where
    for<'a> Option<i64>: Encode<'a, DB> + Type<DB>,
    for<'a> Option<&'a str>: Encode<'a, DB> + Type<DB>,
{
    let mut arguments = DB::Arguments::default();
    for value in values {
        let added = match *value {
            Value::Number(number) => arguments.add(number),
            Value::Text(text) => arguments.add(text),
        };
        added.map_err(sqlx::Error::Encode)?;
    }
    Ok(arguments)
}

/// The statement with PostgreSQL's `$1`, `$2`, … in place of each `?`. Its comment keeps
/// Pgpool-II from sending it to a standby.
pub(super) fn numbered(sql: &str) -> String {
    let mut numbered = String::with_capacity(sql.len() + 64) + "/*NO LOAD BALANCE*/ ";
    for (number, part) in sql.split('?').enumerate() {
        if number > 0 {
            write!(numbered, "${number}").ok();
        }
        numbered.push_str(part);
    }
    numbered
}
