//! What an SQL statement does, read once from its words.

use std::{collections::BTreeSet, sync::Arc};

use serde::{Deserialize, Serialize};

use crate::app::model::statement::{
    catalog::Catalog,
    dialect::Dialect,
    sql_tokenizer::{Sql, Word},
};

/// Statements that neither read nor write rows.
const SESSION_COMMANDS: [&str; 14] = [
    "close",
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
    "unlisten",
    "use",
];
/// Functions that use shared state without a table. Sequences are not compared, but their order counts.
const READ_FUNCTIONS: [&str; 3] = ["nextval", "setval", "to_regclass"];
const WRITES: [&str; 6] = ["insert", "update", "delete", "merge", "replace", "truncate"];

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// A setting, a ping, a savepoint or a catalog query. It is never held.
    #[default]
    Incidental,
    /// Opens a transaction, which has no effect before its first statement.
    Begin,
    /// Ends a transaction, or a part of it.
    End,
    Read,
    /// Writes or locks, or may do so.
    Write,
    Redis,
    /// A request to the stub, or an email.
    Call,
}

/// How two copies of one round trip outside a transaction can race each other.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Interior {
    #[default]
    Atomic,
    /// It reads and then writes, so its commit is held.
    CheckedWrite,
    /// A trigger or a procedure may do so. Its commit is held too, under a label of its own, which
    /// keeps older values of `--replay` valid.
    HiddenCheck,
    /// It commits on its own, so no pause can be made inside it.
    Closed,
}

/// The first word of a statement, where that decides something.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Verb {
    Insert,
    Delete,
    Create,
    Set,
    Lock,
    Unlock,
    #[default]
    Other,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Aggregate {
    Avg,
    Count,
    Max,
    Min,
    Sum,
}

/// What a statement locks or unlocks explicitly.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Lock {
    /// As with `FOR UPDATE`.
    Rows,
    Tables,
    /// A named lock that ends with the transaction.
    TransactionAdvisory,
    /// A named lock that ends with a release, or with the session.
    SessionAdvisory,
    /// It releases tables or a named lock.
    Release,
}

/// What a statement does if another session has its lock.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum IfLocked {
    #[default]
    Wait,
    /// It says so in its result, as `pg_try_advisory_lock` does.
    Refuse,
    SkipRows,
    /// With `NOWAIT`.
    Fail,
}

/// Those of a Redis command or an outside call are the defaults.
#[derive(Debug, Clone, Default)]
pub(crate) struct SqlFacts {
    pub verb: Verb,
    /// Whether it has a `SELECT`, perhaps as a subquery.
    pub has_select: bool,
    pub aggregates: BTreeSet<Aggregate>,
    pub lock: Option<Lock>,
    pub is_shared_lock: bool,
    pub if_locked: IfLocked,
    /// Whether it sends a PostgreSQL notification.
    pub notifies: bool,
    /// Whether it moves a sequence, with `setval`.
    pub sets_sequence: bool,
    /// Whether it truncates a table, or restarts a sequence.
    pub resets: bool,
    /// Whether it is a `DELETE` of every row.
    pub deletes_all: bool,

    /// Whether it asks MySQL how many rows the previous statement changed.
    pub reads_row_count: bool,
    pub is_rollback: bool,
    /// Whether it is a `ROLLBACK TO`.
    pub has_savepoint: bool,
    /// Whether it creates, alters, drops or renames something.
    pub is_definition: bool,
    /// The names in it, such as its columns. `*` stands for all. Copies share them, because an ORM
    /// sends hundreds.
    names: Arc<BTreeSet<String>>,
}

impl SqlFacts {
    /// `parts` are the statements of one round trip.
    pub(super) fn of(parts: &[Vec<Word>], has_star: bool) -> Self {
        let words = || parts.iter().flatten();
        let has = |phrase: &str| parts.iter().any(|words| has_phrase(words, phrase));
        let has_any = |phrases: &[&str]| phrases.iter().any(|phrase| has(phrase));
        let begins = |verbs: &[&str]| parts.iter().any(|words| verbs.contains(&keyword(words, 0)));
        let verb =
            parts.first().and_then(|words| keyword(words, 0).parse().ok()).unwrap_or_default();
        let function = words().find(|word| is_lock_function(word)).map(|word| word.name.as_str());
        let is_shared_row = has_any(&["for share", "for key share", "in share mode"]);
        let lock = match (verb, function) {
            (Verb::Lock, _) => Some(Lock::Tables),
            (Verb::Unlock, _) => Some(Lock::Release),
            (_, Some(name)) if name.contains("unlock") || name.starts_with("release") => {
                Some(Lock::Release)
            }
            (_, Some(name)) if name.contains("_xact_") => Some(Lock::TransactionAdvisory),
            (_, Some(_)) => Some(Lock::SessionAdvisory),
            _ => (is_shared_row || has_any(&["for update", "for no key update"]))
                .then_some(Lock::Rows),
        };
        let if_locked = match function {
            Some(name) if name.starts_with("pg_try_") || name == "get_lock" => IfLocked::Refuse,
            _ if has("skip locked") => IfLocked::SkipRows,
            _ if has("nowait") => IfLocked::Fail,
            _ => IfLocked::Wait,
        };
        let has_select = has("select");
        let names = words()
            .filter(|word| !word.name.starts_with(char::is_numeric))
            .map(|word| word.name.clone());
        Self {
            verb,
            has_select,
            aggregates: words()
                .filter(|word| word.is_call)
                .filter_map(|word| word.name.parse().ok())
                .collect(),
            lock,
            is_shared_lock: is_shared_row || function.is_some_and(|name| name.ends_with("_shared")),
            if_locked,
            notifies: begins(&["notify"]) || words().any(is_notify_function),
            sets_sequence: words().any(|word| word.is_call && word.name == "setval"),
            resets: begins(&["truncate"]) || begins(&["alter"]) && has("restart"),
            deletes_all: begins(&["delete"]) && !has_any(&["where", "limit", "join"]),

            reads_row_count: has("row_count"),
            is_rollback: begins(&["rollback", "abort"]),
            has_savepoint: begins(&["rollback"]) && has("to"),
            is_definition: begins(&["create", "alter", "drop", "rename"]),
            names: Arc::new(names.chain(has_star.then(|| "*".to_owned())).collect()),
        }
    }

    /// Whether it has this lower-case name.
    pub(crate) fn mentions(&self, name: &str) -> bool {
        self.names.contains(name)
    }

    /// Whether it may read the column with this lower-case name.
    pub(crate) fn may_read(&self, column: &str) -> bool {
        self.mentions(column) || self.mentions("*")
    }
}

/// The word at this index, or the empty text if that cannot be a keyword.
pub(super) fn keyword(words: &[Word], index: usize) -> &str {
    words.get(index).filter(|word| word.may_be_keyword).map_or("", |word| &word.name)
}

/// Whether these keywords occur in a row.
fn has_phrase(words: &[Word], phrase: &str) -> bool {
    let is_at = |start: usize| {
        (start..).zip(phrase.split(' ')).all(|(index, expected)| keyword(words, index) == expected)
    };
    let first = phrase.split(' ').next().unwrap_or_default();
    words.iter().enumerate().any(|(start, word)| word.name == first && is_at(start))
}

fn names_any(words: &[Word], names: &BTreeSet<String>) -> bool {
    words.iter().any(|word| names.contains(&word.name))
}

/// The index of the first verb that writes. `FOR UPDATE` is none, and neither is `replace(…)`.
fn write_verb(words: &[Word]) -> Option<usize> {
    (0..words.len()).find(|&index| match keyword(words, index) {
        verb if index == 0 => WRITES.contains(&verb),
        "update" => !["for", "key"].contains(&keyword(words, index - 1)),
        "insert" | "delete" => !words[index].is_call,
        "merge" | "replace" => keyword(words, index + 1) == "into",
        _ => false,
    })
}

/// The table that a statement changes.
pub(super) fn target<'a>(words: &'a [Word], catalog: &Catalog) -> Option<&'a String> {
    let mut names = words[write_verb(words)?..].iter().map(|word| &word.name);
    names.find(|name| catalog.tables.contains(*name) || catalog.indirect.contains(*name))
}

pub(super) fn main_table<'a>(words: &'a [Word], catalog: &Catalog) -> Option<&'a String> {
    let sources = (1..words.len()).filter(|index| keyword(words, index - 1) == "from");
    sources.map(|index| &words[index].name).find(|name| catalog.tables.contains(*name))
}

/// Whether a statement may use more than the tables that it names.
pub(super) fn has_hidden_access(words: &[Word], catalog: &Catalog) -> bool {
    let is_plain = classify(words, catalog) < Kind::Write
        || WRITES.iter().chain(&["select", "with"]).any(|verb| keyword(words, 0) == *verb);
    !is_plain || names_any(words, &catalog.indirect) || words.iter().any(is_lock_function)
}

/// Whether all that a statement does is release every advisory lock of its session.
pub(super) fn releases_all_locks(words: &[Word]) -> bool {
    let mut names =
        words.iter().map(|word| word.name.as_str()).filter(|name| *name != "pg_catalog");
    matches!(
        [names.next(), names.next(), names.next()],
        [Some("select" | "do"), Some("pg_advisory_unlock_all" | "release_all_locks"), None]
    )
}

pub(super) fn interior(
    words: &[Word],
    sql: &Sql<'_>,
    dialect: Dialect,
    catalog: &Catalog,
) -> Interior {
    let has = |phrase: &str| has_phrase(words, phrase);
    let names = |names: &BTreeSet<String>| names_any(words, names);
    let verb = keyword(words, 0);
    let writes = verb == "with" || WRITES.contains(&verb);
    let is_postgres = dialect == Dialect::Postgres;
    let body_commits = || ["commit", "rollback"].iter().any(|it| sql.mentions(it));
    match verb {
        "call" if names(&catalog.committing) => Interior::Closed,
        "do" if is_postgres && body_commits() => Interior::Closed,
        "call" | "do" if is_postgres => Interior::HiddenCheck,
        "create"
            if is_postgres
                && ["table", "schema", "type", "extension"].contains(&keyword(words, 1)) =>
        {
            Interior::HiddenCheck
        }
        "call" | "do" | "create" | "drop" | "truncate" => Interior::Atomic,
        _ if names(&catalog.routines) || writes && has("select") => Interior::CheckedWrite,
        _ if writes && (names(&catalog.triggered) || names(&catalog.indirect)) => {
            Interior::HiddenCheck
        }
        // It reads the other tables from a snapshot.
        "update" | "delete" | "merge"
            if has("join") || has("using") || verb == "update" && has("from") =>
        {
            Interior::HiddenCheck
        }
        _ => Interior::Atomic,
    }
}

pub(super) fn defeats_undo_log(words: &[Word], dialect: Dialect, catalog: &Catalog) -> bool {
    let verb = keyword(words, 0);
    let is_unlogged = |word: &Word| {
        catalog.unlogged.contains(&word.name)
            && (word.is_call
                || verb == "call"
                || write_verb(words).is_some() && !catalog.routines.contains(&word.name))
    };
    match dialect {
        _ if words.iter().any(is_unlogged) => true,
        // A table that is rebuilt loses its triggers.
        _ if ["alter", "drop", "rename"].contains(&verb) => names_any(words, &catalog.tables),
        // `LOCK TABLES` would also lock the log, or forbid the triggers to write it.
        Dialect::Mysql => ["truncate", "lock"].contains(&verb) && names_any(words, &catalog.tables),
        Dialect::Postgres => verb == "refresh" || words.iter().any(is_large_object_function),
    }
}

/// Whether a MySQL statement prepares SQL from a string, or sets a variable that may be prepared.
pub(super) fn may_define_dynamic_sql(words: &[Word]) -> bool {
    match keyword(words, 0) {
        "set" | "prepare" | "execute" => true,
        verb => verb == "select" && has_phrase(words, "into"),
    }
}

fn is_lock_function(Word { name, is_call, .. }: &Word) -> bool {
    let of_mysql =
        ["get_lock", "release_lock", "release_all_locks", "is_free_lock", "is_used_lock"];
    *is_call
        && (name.starts_with("pg_") && name.contains("advisory")
            || of_mysql.contains(&name.as_str()))
}

fn is_notify_function(word: &Word) -> bool {
    word.is_call && word.name == "pg_notify"
}

fn is_large_object_function(word: &Word) -> bool {
    let names = ["creat", "create", "from_bytea", "get", "import", "open", "put", "unlink"];
    word.is_call && word.name.strip_prefix("lo_").is_some_and(|name| names.contains(&name))
}

pub(super) fn classify(words: &[Word], catalog: &Catalog) -> Kind {
    let has = |phrase: &str| has_phrase(words, phrase);
    let is_indirect = names_any(words, &catalog.indirect) || words.iter().any(is_lock_function);
    let is_catalog = |Word { name, .. }: &Word| {
        (name.starts_with("pg_") || name == "information_schema") && !catalog.tables.contains(name)
    };
    let sources = || {
        (1..words.len())
            .filter(|index| ["from", "join"].contains(&keyword(words, index - 1)))
            .map(|index| &words[index])
    };
    // The first source may be a subquery.
    let has_catalog = sources().next().is_some_and(is_catalog)
        || sources().any(is_catalog) && !names_any(words, &catalog.tables);
    let reads_catalog = has_catalog
        && !sources()
            .any(|source| catalog.tables.contains(&source.name) || source.name == "pg_sequences");
    match keyword(words, 0) {
        "start" if has("snapshot") => Kind::Write,
        "begin" | "start" if !has("atomic") => Kind::Begin,
        "set" if has("isolation") && !has("session") => Kind::Begin,
        "commit" | "end" | "rollback" | "abort" => Kind::End,
        // In MySQL, enabling autocommit commits.
        "set" if words.iter().any(|word| word.name == "autocommit") => Kind::End,
        "set" if is_indirect || has("from") || has("statement") => Kind::Write,
        "show" | "desc" | "describe" if catalog.is_mutable => Kind::Read,
        first if SESSION_COMMANDS.contains(&first) => Kind::Incidental,
        "fetch" => Kind::Read,
        // A cursor takes its snapshot when it is declared.
        "select" | "with" | "declare" => {
            let locks_rows = ["for update", "key update", "for share", "key share", "share mode"];
            if words.iter().any(|word| {
                is_lock_function(word) || is_large_object_function(word) || is_notify_function(word)
            }) {
                Kind::Write
            } else if reads_catalog && !catalog.is_mutable {
                Kind::Incidental
            } else if names_any(words, &catalog.routines)
                || write_verb(words).is_some()
                || locks_rows.into_iter().any(has)
            {
                Kind::Write
            } else if has("from")
                || is_indirect
                || words.iter().any(|word| READ_FUNCTIONS.contains(&word.name.as_str()))
            {
                Kind::Read
            } else {
                Kind::Incidental
            }
        }
        _ => Kind::Write,
    }
}

/// The tables that a statement names. In a nested one, any word may be a table, because the end
/// of a subquery is not known.
pub(super) fn tables<'a>(words: &'a [Word], catalog: &Catalog) -> Vec<&'a String> {
    let is_flat = ["select", "update", "delete"].contains(&keyword(words, 0))
        && (1..words.len()).all(|index| keyword(words, index) != "select");
    let mut is_column = false;
    let mut tables = Vec::new();
    for (index, Word { name, .. }) in words.iter().enumerate() {
        match keyword(words, index) {
            "select" | "set" | "where" => is_column = is_flat && !catalog.tables.contains(name),
            "from" | "into" | "join" | "table" | "using" => is_column = false,
            _ => {}
        }
        tables.extend((!is_column && catalog.tables.contains(name)).then_some(name));
    }
    tables
}
