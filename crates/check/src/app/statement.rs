//! An SQL statement or a Redis command, as far as the search needs to understand it, and its reply.

use std::collections::BTreeSet;

use crate::{
    app::{args::Dialect, sql_text::Sql},
    engine::{redis_command::Command, resp::shorten},
};

/// Statements that neither read nor write rows.
const SESSION_COMMANDS: [&str; 12] = [
    "deallocate",
    "desc",
    "describe",
    "discard",
    "listen",
    "prepare",
    "release",
    "reset",
    "savepoint",
    "set",
    "show",
    "use",
];
const WRITES: [&str; 6] = ["insert", "update", "delete", "merge", "replace", "truncate"];
/// The most characters of a value that are displayed.
const VALUE_MAX: usize = 40;

/// The lower-case names that the setup has created.
#[derive(Debug, Default)]
pub(crate) struct Catalog {
    pub tables: BTreeSet<String>,
    /// Views, partitioned tables and stored routines: their names hide the tables that they use.
    pub indirect: BTreeSet<String>,
    /// The stored routines that may write.
    pub routines: BTreeSet<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// A setting, a ping, a savepoint or a catalog query. It is never held.
    Incidental,
    /// Opens a transaction, which has no effect before its first statement.
    Begin,
    /// Ends a transaction, or a part of it.
    End,
    Read,
    /// Writes or locks, or may do so.
    Write,
    Redis,
}

#[derive(Debug, Clone)]
pub(crate) struct Statement {
    pub kind: Kind,
    /// The same in every run.
    pub normalized: String,
    /// For display.
    pub text: String,
    pub tables: BTreeSet<String>,
    /// Whether it may use more than `tables`.
    pub is_opaque: bool,
    /// Whether it reads and then writes, so that two copies can race before either commits.
    pub can_race_itself: bool,
}

impl Statement {
    /// Statements that a client sends at once, each with the values of its parameters.
    pub(crate) fn sql(
        batch: &[(String, Vec<String>)],
        dialect: Dialect,
        catalog: &Catalog,
    ) -> Self {
        let parsed: Vec<Sql<'_>> =
            batch.iter().map(|(text, _)| Sql::parse(text, dialect)).collect();
        let parts: Vec<Vec<String>> = parsed.iter().flat_map(Sql::words).collect();
        let words = || parts.iter().flatten();
        let has_any = |names: &[&str]| words().any(|word| names.contains(&word.as_str()));
        let kind = parts.iter().map(|it| classify(it, catalog)).max().unwrap_or(Kind::Incidental);
        let texts: Vec<String> =
            parsed.iter().zip(batch).map(|(sql, it)| sql.display(&it.1)).collect();
        let calls_routine = words().any(|word| catalog.routines.contains(word));
        let writes = words().next().is_some_and(|it| it == "with" || WRITES.contains(&it.as_str()));
        Self {
            kind,
            normalized: parsed.iter().map(Sql::normalized).collect::<Vec<_>>().join(" ; "),
            text: texts.join("; "),
            tables: words().filter(|word| catalog.tables.contains(*word)).cloned().collect(),
            is_opaque: words().any(|it| catalog.indirect.contains(it) || is_lock_function(it)),
            // A procedure may end transactions itself, so it cannot run inside one.
            can_race_itself: parts.len() == 1
                && kind == Kind::Write
                && !words()
                    .next()
                    .is_some_and(|it| ["call", "do", "create", "drop"].contains(&it.as_str()))
                && (calls_routine || writes && has_any(&["select"])),
        }
    }

    /// The commit of a statement that ran outside a transaction.
    pub(crate) fn implicit_commit() -> Self {
        Self::plain(Kind::End, "implicit commit".to_owned(), "COMMIT (implicit)".to_owned())
    }

    pub(crate) fn redis(command: &Command) -> Self {
        let is_script = command.name.starts_with("EVAL") || command.name.starts_with("FCALL");
        let key = command.arguments.get(if is_script { 2 } else { 0 });
        let key = String::from_utf8_lossy(key.map_or(&[][..], Vec::as_slice));
        let key = key.split(|it: char| !it.is_alphanumeric());
        let key: Vec<&str> = key.filter(|word| !word.contains(char::is_numeric)).collect();
        let normalized = format!("redis {} {}", command.label(&[]), key.join(":"));
        Self::plain(Kind::Redis, normalized, format!("redis: {}", command.text))
    }

    fn plain(kind: Kind, normalized: String, text: String) -> Self {
        let tables = BTreeSet::new();
        Self { kind, normalized, text, tables, is_opaque: false, can_race_itself: false }
    }

    /// Whether the normalized text has these words in a row.
    pub(crate) fn has(&self, words: &str) -> bool {
        format!(" {} ", self.normalized).contains(&format!(" {words} "))
    }

    /// FNV-1a of the normalized text. It must never change, because `--replay` values contain it.
    pub(crate) fn label(&self) -> u32 {
        let add = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        self.normalized.bytes().fold(0x811c_9dc5, add)
    }
}

fn is_lock_function(word: &str) -> bool {
    word.starts_with("pg_") && word.contains("advisory")
        || ["get_lock", "release_lock", "release_all_locks", "is_free_lock", "is_used_lock"]
            .contains(&word)
}

fn classify(words: &[String], catalog: &Catalog) -> Kind {
    let has = |word: &str| words.iter().any(|it| it == word);
    let is_indirect = |it: &String| catalog.indirect.contains(it) || is_lock_function(it);
    let source = words.iter().skip_while(|it| *it != "from").nth(1);
    let reads_catalog = source.is_some_and(|it| {
        (it.starts_with("pg_") || it == "information_schema") && !catalog.tables.contains(it)
    });
    match words.first().map_or("", String::as_str) {
        "start" if has("snapshot") => Kind::Write,
        "begin" | "start" if !has("atomic") => Kind::Begin,
        "set" if has("isolation") && !has("session") => Kind::Begin,
        "commit" | "end" | "rollback" | "abort" => Kind::End,
        // In MySQL, enabling autocommit commits.
        "set" if has("autocommit") => Kind::End,
        "set" if words.iter().any(is_indirect) || has("from") || has("statement") => Kind::Write,
        first if SESSION_COMMANDS.contains(&first) => Kind::Incidental,
        "select" | "with" => {
            let may_write = |it: &String| is_lock_function(it) || catalog.routines.contains(it);
            if words.iter().any(|it| is_lock_function(it)) {
                Kind::Write
            } else if reads_catalog {
                Kind::Incidental
            } else if words.iter().any(may_write) || WRITES.into_iter().any(has) || has("share") {
                Kind::Write
            } else if source.is_some() || words.iter().any(is_indirect) {
                Kind::Read
            } else {
                Kind::Incidental
            }
        }
        _ => Kind::Write,
    }
}

/// An error by which a database resolves a conflict.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
pub(crate) enum Conflict {
    #[strum(to_string = "a deadlock")]
    Deadlock,
    #[strum(to_string = "a serialization failure")]
    Serialization,
    #[strum(to_string = "a constraint violation")]
    Constraint,
    #[strum(to_string = "a lock timeout")]
    LockTimeout,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Reply {
    /// For display, such as `(1, 5)`, `2 rows` or an error. Empty if there is nothing to say.
    pub summary: String,
    /// How many rows the statement wrote.
    pub written: Option<u64>,
    pub is_error: bool,
    pub conflict: Option<Conflict>,
}

impl Reply {
    pub(crate) fn rows(first: Option<&[String]>, count: usize) -> Self {
        let summary = match (first.map(|it| shorten(&it.join(", "), VALUE_MAX)), count) {
            (None, _) => "no rows".to_owned(),
            (Some(first), 1) => format!("({first})"),
            (Some(first), _) => format!("({first}) and {} more", count - 1),
        };
        Self { summary, ..Self::default() }
    }

    pub(crate) fn written(count: u64) -> Self {
        let summary = format!("{count} row{}", if count == 1 { "" } else { "s" });
        Self { summary, written: Some(count), ..Self::default() }
    }

    pub(crate) fn error(message: &str, conflict: Option<Conflict>) -> Self {
        let summary = format!("ERROR {}", shorten(message, 80));
        Self { summary, written: None, is_error: true, conflict }
    }
}

/// A value of the wire protocols as a short SQL literal.
pub(crate) fn literal(bytes: &[u8]) -> String {
    match str::from_utf8(bytes) {
        Ok(text) if text.len() <= VALUE_MAX && text.parse::<f64>().is_ok() => text.to_owned(),
        Ok(text) if !text.contains('\0') => format!("'{}'", shorten(text, VALUE_MAX)),
        _ => {
            let digits: String = bytes.iter().take(8).map(|byte| format!("{byte:02x}")).collect();
            format!("0x{digits}{}", if bytes.len() > 8 { "…" } else { "" })
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn statement(text: &str) -> Statement {
        let names = |names: &[&str]| names.iter().map(|it| (*it).to_owned()).collect();
        let catalog = Catalog {
            tables: names(&["products", "type"]),
            indirect: names(&["buy", "offers"]),
            routines: names(&["buy"]),
        };
        Statement::sql(&[(text.to_owned(), Vec::new())], Dialect::Postgres, &catalog)
    }

    #[test]
    fn only_statements_that_cannot_touch_rows_are_incidental() {
        for (text, kind) in [
            ("", Kind::Incidental),
            ("SET TIME ZONE 'UTC'; SELECT 1 + 1 AS result", Kind::Incidental),
            ("SELECT t.type FROM pg_catalog.pg_type t", Kind::Incidental),
            ("RELEASE SAVEPOINT a", Kind::Incidental),
            ("BEGIN ISOLATION LEVEL SERIALIZABLE", Kind::Begin),
            ("ROLLBACK TO SAVEPOINT a", Kind::End),
            ("SELECT pg_catalog.now(), stock FROM products", Kind::Read),
            ("SELECT * FROM created_later", Kind::Read),
            ("SET x = 1; SELECT * FROM offers", Kind::Read),
            ("SET @a = (SELECT stock FROM products)", Kind::Write),
            ("SELECT * FROM products FOR UPDATE", Kind::Write),
            ("SELECT pg_catalog.pg_advisory_lock(1)", Kind::Write),
            ("SELECT buy(1)", Kind::Write),
            ("EXECUTE purchase(1)", Kind::Write),
            ("BEGIN; DELETE FROM products; COMMIT", Kind::Write),
        ] {
            assert_eq!(statement(text).kind, kind, "{text}");
        }
    }

    #[test]
    fn a_statement_that_reads_and_writes_can_race_itself() {
        for (text, expected) in [
            ("INSERT INTO products SELECT 1 WHERE NOT EXISTS (SELECT FROM products)", true),
            ("SELECT buy(1)", true),
            ("CALL buy(1)", false),
            ("UPDATE products SET stock = stock - 1", false),
            ("SELECT * FROM products FOR UPDATE", false),
            ("BEGIN; SELECT buy(1); COMMIT", false),
        ] {
            assert_eq!(statement(text).can_race_itself, expected, "{text}");
        }
    }

    #[test]
    fn labels_stay_valid_for_replay() {
        assert_eq!(
            Statement::plain(Kind::Read, "a".to_owned(), String::new()).label(),
            0xe40c_292c
        );
        assert_eq!(
            statement("SELECT * FROM \"t\" WHERE a=1").normalized,
            "select * from t where a = ?"
        );
    }
}
