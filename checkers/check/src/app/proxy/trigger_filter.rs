//! Hides the triggers of the undo log from `mysqldump`, so that a suite can load its own dump.

/// How the dump tools of MySQL and of MariaDB begin their query for the triggers of a table, and
/// what replaces that.
const QUERIES: [(&str, &str); 2] = [
    (
        "SHOW TRIGGERS LIKE ",
        "SHOW TRIGGERS WHERE `Trigger` NOT LIKE 'locklab_undo%' AND `Table` LIKE ",
    ),
    (
        "SELECT TRIGGER_NAME FROM INFORMATION_SCHEMA.TRIGGERS WHERE ",
        "SELECT TRIGGER_NAME FROM INFORMATION_SCHEMA.TRIGGERS \
         WHERE TRIGGER_NAME NOT LIKE 'locklab_undo%' AND ",
    ),
];

pub(super) fn filtered(query: &[u8]) -> Option<String> {
    QUERIES.iter().find_map(|(start, replacement)| {
        let rest = str::from_utf8(query.strip_prefix(start.as_bytes())?).ok()?;
        Some(format!("{replacement}{rest}"))
    })
}
