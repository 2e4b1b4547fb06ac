//! Reads the JSON report of `locklab compare`, and writes its input.

use std::fs;

use serde_json::Value;
use tempfile::NamedTempFile;

use crate::support::binary::list;

/// The cells of one column, by the ids of its table and itself.
pub fn column<'a>(report: &'a Value, table: &str, column: &str) -> Vec<&'a str> {
    let tables = list(list(report, "parts").last().unwrap(), "tables");
    let table = tables.iter().find(|it| it["id"] == table).unwrap();
    let index = list(table, "column_ids").iter().position(|it| it == column).unwrap();
    list(table, "rows").iter().map(|row| row[index].as_str().unwrap()).collect()
}

pub fn answer(report: &Value) -> &str {
    report["answer"].as_str().unwrap()
}

pub fn holds(content: &str) -> NamedTempFile {
    let file = NamedTempFile::new().unwrap();
    fs::write(&file, content).unwrap();
    file
}
