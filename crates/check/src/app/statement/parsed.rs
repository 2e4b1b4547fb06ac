//! An SQL statement, a Redis command or an outside call, as far as the search needs to understand it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::{
    app::statement::{
        catalog::Catalog,
        dialect::Dialect,
        footprint::Footprint,
        sql_text::{Clauses, Sql},
    },
    engine::{
        redis_command::{self, Command},
        redis_link,
        text::{elide, shorten},
    },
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
/// Redis commands that do not write.
const REDIS_READS: &str = "DBSIZE EXISTS GET GETBIT GETRANGE HEXISTS HGET HGETALL HKEYS HLEN HMGET \
    HVALS KEYS LINDEX LLEN LPOS LRANGE MGET PFCOUNT PTTL SCAN SCARD SISMEMBER SMEMBERS SMISMEMBER \
    STRLEN TIME TTL TYPE UNWATCH WATCH XLEN XRANGE ZCARD ZCOUNT ZRANGE ZRANGEBYSCORE ZRANK \
    ZREVRANGE ZREVRANGEBYSCORE ZSCORE";
/// All of Redis is one resource, because a script may use any key.
const REDIS: &str = "Redis keys";
const STUB: &str = "outside calls";

/// The most characters of a statement in a message.
const TEXT_MAX: usize = 158;
const SOURCE_MAX: usize = 64 << 10;

/// Identifies a statement in every run, whatever its values.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Label(pub u32);

/// The text of a statement, and the values of its parameters.
pub(crate) type Query = (String, Vec<String>);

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

/// What a client sent. Everything else about a statement is derived from it.
#[derive(Debug, Clone, Serialize, Deserialize)]
enum Source {
    Sql(Vec<Query>),
    /// One statement of a batch, with the label that it has there.
    Part(Box<Self>, Label),
    ImplicitCommit(Interior),
    Redis(Command),
    Call {
        name: String,
        text: String,
    },
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(into = "Option<Source>", from = "Option<Source>")]
pub(crate) struct Statement {
    /// Missing if it is too long to keep.
    source: Option<Source>,
    pub kind: Kind,
    /// The same in every run.
    pub normalized: String,
    /// Replaces the hash of `normalized`.
    label: Option<Label>,
    /// For display: in a message, without long lists of columns, and whole.
    pub text: String,
    pub compact_text: String,
    pub full_text: String,
    pub comment: Option<String>,
    pub tables: BTreeSet<String>,
    /// The table that it changes.
    pub target: Option<String>,
    pub clauses: Clauses,
    /// The Redis commands that it runs, each with its first key.
    pub commands: Vec<(String, Vec<u8>)>,
    pub script_hash: Option<String>,
    pub footprint: Footprint,
    pub interior: Interior,
    /// Whether the undo log would miss it, or change what it does.
    pub defeats_undo_log: bool,
}

impl From<Statement> for Option<Source> {
    fn from(statement: Statement) -> Self {
        statement.source
    }
}

/// The facts are missing until [`Statement::parsed_again`], which needs the catalog.
impl From<Option<Source>> for Statement {
    fn from(source: Option<Source>) -> Self {
        Self { source, ..Self::default() }
    }
}

impl Statement {
    pub(crate) fn parsed_again(&self, dialect: Dialect, catalog: &Catalog) -> Self {
        match &self.source {
            None => self.clone(),
            Some(Source::Sql(batch)) => Self::sql(batch, dialect, catalog),
            Some(Source::Part(source, label)) => {
                Self::from(Some(*source.clone())).parsed_again(dialect, catalog).labelled(*label)
            }
            Some(Source::ImplicitCommit(interior)) => Self::implicit_commit(*interior),
            Some(Source::Redis(command)) => Self::redis(command),
            Some(Source::Call { name, text }) => Self::call(name, text.clone()),
        }
    }

    /// Statements that a client sends at once.
    pub(crate) fn sql(batch: &[Query], dialect: Dialect, catalog: &Catalog) -> Self {
        let parsed: Vec<Sql<'_>> =
            batch.iter().map(|(text, _)| Sql::parse(text, dialect)).collect();
        let parts: Vec<Vec<String>> = parsed.iter().flat_map(Sql::words).collect();
        let kinds = || parts.iter().map(|words| classify(words, catalog));
        let display = |is_short| {
            let texts = parsed.iter().zip(batch).map(|(sql, it)| sql.display(&it.1, is_short));
            texts.collect::<Vec<_>>().join("; ")
        };
        let main = parsed.iter().zip(batch).rfind(|(sql, _)| {
            sql.words().iter().any(|words| classify(words, catalog) >= Kind::Read)
        });
        let words = || parts.iter().flatten();
        let compact_text = display(true);
        let length: usize = batch.iter().map(|(text, _)| text.len()).sum();
        let mut statement = Self {
            source: (length <= SOURCE_MAX).then(|| Source::Sql(batch.to_vec())),
            kind: kinds().max().unwrap_or_default(),
            normalized: parsed.iter().map(Sql::normalized).collect::<Vec<_>>().join(" ; "),
            text: elide(&compact_text, TEXT_MAX),
            compact_text,
            full_text: display(false),
            comment: parsed.iter().find_map(|it| it.comment).map(|it| shorten(it, 200)),
            tables: words().filter(|word| catalog.tables.contains(*word)).cloned().collect(),
            target: parts.iter().find_map(|words| target(words, catalog)).cloned(),
            clauses: main.map(|(sql, it)| sql.clauses(&it.1)).unwrap_or_default(),
            defeats_undo_log: parts.iter().any(|it| defeats_undo_log(it, dialect, catalog)),
            ..Self::default()
        };
        let mut effective = parts.iter().zip(kinds()).filter(|(_, kind)| *kind >= Kind::Read);
        statement.interior = match (effective.next(), effective.next()) {
            (Some((words, Kind::Write)), None) if parts.len() == 1 => {
                interior(words, &parsed[0], dialect, catalog)
            }
            (Some(_), _) if parts.len() > 1 && statement.kind == Kind::Write => Interior::Closed,
            _ => Interior::Atomic,
        };
        statement.footprint = statement.sql_footprint(&parts, catalog);
        statement.footprint.is_unknown |= parsed.iter().any(|it| it.is_truncated);
        statement
    }

    fn sql_footprint(&self, parts: &[Vec<String>], catalog: &Catalog) -> Footprint {
        let mut footprint = Footprint::default();
        let filter: BTreeSet<String> = self.clauses.filter_values.iter().cloned().collect();
        let values: BTreeSet<String> = self.clauses.values.iter().cloned().collect();
        let is_unfiltered = filter.is_empty() && !self.normalized.starts_with("insert ");
        // A foreign key check decides nothing that the application sees, so it matches no key.
        let no_key = BTreeSet::from([String::new()]);
        for table in &self.tables {
            if self.has("select") || self.kind == Kind::Read {
                footprint.reads.insert(table, &filter);
            }
            if self.kind == Kind::Write {
                footprint.writes.insert(table, if is_unfiltered { &filter } else { &values });
                let neighbours = catalog.neighbours.get(table).into_iter().flatten();
                neighbours.for_each(|neighbour| footprint.reads.insert(neighbour, &no_key));
            }
        }
        let is_hidden = |it: &String| catalog.indirect.contains(it) || is_lock_function(it);
        let is_in = |tables: &BTreeSet<String>| !self.tables.is_disjoint(tables);
        let may_cascade = !self.normalized.starts_with("insert ") && is_in(&catalog.cascading);
        let is_plain = |words: &Vec<String>| {
            classify(words, catalog) < Kind::Write
                || WRITES.iter().chain(&["select", "with"]).any(|it| words[0] == *it)
        };
        footprint.is_unknown = self.kind >= Kind::Read
            && (self.tables.is_empty()
                || parts.iter().flatten().any(is_hidden)
                || !parts.iter().filter(|words| !words.is_empty()).all(is_plain)
                || self.target.is_some() && (may_cascade || is_in(&catalog.triggered)));
        footprint
    }

    /// The commit of a statement that ran outside a transaction.
    pub(crate) fn implicit_commit(interior: Interior) -> Self {
        let label =
            if interior == Interior::CheckedWrite { "implicit commit" } else { "held commit" };
        Self::plain(
            Source::ImplicitCommit(interior),
            Kind::End,
            label.to_owned(),
            "COMMIT (implicit)".to_owned(),
        )
    }

    /// This statement as one of `batch`. The first that is a step has the label of the whole batch,
    /// and the others have new ones, so that older values of `--replay` stay valid.
    pub(crate) fn in_batch(self, batch: &mut Option<Self>) -> Self {
        let whole = batch.take_if(|_| self.kind >= Kind::Read);
        let label = whole.map_or_else(|| format!("batch {}", self.normalized), |it| it.normalized);
        self.labelled(hash(&label))
    }

    fn labelled(self, label: Label) -> Self {
        let source = self.source.map(|source| Source::Part(Box::new(source), label));
        Self { source, label: Some(label), ..self }
    }

    pub(crate) fn redis(command: &Command) -> Self {
        let is_script = redis_command::is_script(&command.name);
        let key = command.arguments.get(if is_script { 2 } else { 0 });
        let key = String::from_utf8_lossy(key.map_or(&[][..], Vec::as_slice));
        let key = key.split(|it: char| !it.is_alphanumeric());
        let key: Vec<&str> = key.filter(|word| !word.contains(char::is_numeric)).collect();
        let normalized = format!("redis {} {}", command.label(&[]), key.join(":"));
        let mut statement = Self::plain(
            Source::Redis(command.clone()),
            Kind::Redis,
            normalized,
            format!("redis: {}", command.text),
        );
        for (name, key) in &command.keys {
            let footprint = &mut statement.footprint;
            let is_read = is_redis_read(name);
            let set = if is_read { &mut footprint.reads } else { &mut footprint.writes };
            set.insert(REDIS, &BTreeSet::from([String::from_utf8_lossy(key).into_owned()]));
        }
        statement.commands.clone_from(&command.keys);
        statement.script_hash.clone_from(&command.script_hash);
        let values = command.arguments.iter().map(|it| String::from_utf8_lossy(it).into_owned());
        statement.clauses.values = values.collect();
        statement
    }

    /// `name` is the same in every run, such as `POST /v1/charges`.
    pub(crate) fn call(name: &str, text: String) -> Self {
        let source = Source::Call { name: name.to_owned(), text: text.clone() };
        let mut statement = Self::plain(source, Kind::Call, format!("call {name}"), text);
        statement.footprint.writes.insert(STUB, &BTreeSet::new());
        statement
    }

    fn plain(source: Source, kind: Kind, normalized: String, text: String) -> Self {
        Self {
            source: Some(source),
            kind,
            normalized,
            full_text: text.clone(),
            compact_text: text.clone(),
            text,
            ..Self::default()
        }
    }

    /// Whether the normalized text has these words in a row.
    pub(crate) fn has(&self, words: &str) -> bool {
        format!(" {} ", self.normalized).contains(&format!(" {words} "))
    }

    pub(crate) fn label(&self) -> Label {
        self.label.unwrap_or_else(|| hash(&self.normalized))
    }

    /// Whether it may change rows, keys or the outside world, as opposed to reading or locking.
    pub(crate) fn may_change(&self) -> bool {
        match self.kind {
            Kind::Write => self.target.is_some() || self.footprint.is_unknown && !self.is_locking(),
            Kind::Redis => !self.footprint.writes.is_empty(),
            kind => kind == Kind::Call,
        }
    }

    /// Whether it acquires or releases an SQL lock, and does nothing else.
    pub(crate) fn is_locking(&self) -> bool {
        let clauses = ["for update", "for no key update", "for share", "in share mode"];
        self.target.is_none()
            && (self.normalized.split(' ').any(is_lock_function)
                || ["lock ", "unlock "].iter().any(|it| self.normalized.starts_with(it))
                || clauses.iter().any(|clause| self.has(clause)))
    }

    /// Whether it acquires a Redis key that is free, as a lock does.
    pub(crate) fn is_redis_claim(&self) -> bool {
        let has_nx = self.clauses.values.iter().skip(2).any(|it| it.eq_ignore_ascii_case("NX"));
        self.commands.iter().any(|(name, _)| name.ends_with("SETNX") || name == "SET" && has_nx)
    }

    pub(crate) fn is_script(&self) -> bool {
        self.commands.iter().any(|(name, _)| redis_command::is_script(name))
    }

    /// Whether it is `BEGIN` or `START TRANSACTION`.
    pub(crate) fn opens_transaction(&self) -> bool {
        self.kind == Kind::Begin && !self.normalized.starts_with("set ")
    }

    /// Whether it ends a whole transaction, and not a savepoint.
    pub(crate) fn ends_transaction(&self) -> bool {
        self.kind == Kind::End && !self.has("to")
    }

    /// Whether Redis may delay its reply until there is a job.
    pub(crate) fn is_blocking(&self) -> bool {
        matches!(&self.commands[..], [(name, _)] if redis_link::is_blocking(name))
    }
}

pub(crate) fn is_redis_read(name: &str) -> bool {
    REDIS_READS.split(' ').any(|it| it == name)
}

/// FNV-1a. It must never change, because `--replay` values contain it.
fn hash(text: &str) -> Label {
    let add = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    Label(text.bytes().fold(0x811c_9dc5, add))
}

/// The first table after a verb that writes. `FOR UPDATE` is none.
fn target<'a>(words: &'a [String], catalog: &Catalog) -> Option<&'a String> {
    let is_clause = |at: usize| at > 0 && ["for", "key"].contains(&words[at - 1].as_str());
    let verb =
        (0..words.len()).find(|at| WRITES.contains(&words[*at].as_str()) && !is_clause(*at))?;
    words[verb..].iter().find(|it| catalog.tables.contains(*it) || catalog.indirect.contains(*it))
}

fn interior(words: &[String], sql: &Sql<'_>, dialect: Dialect, catalog: &Catalog) -> Interior {
    let has_any = |names: &BTreeSet<String>| words.iter().any(|word| names.contains(word));
    let word = |at: usize| words.get(at).map_or("", String::as_str);
    let writes = word(0) == "with" || WRITES.contains(&word(0));
    let is_postgres = dialect == Dialect::Postgres;
    let body_commits = || ["commit", "rollback"].iter().any(|it| sql.mentions(it));
    match word(0) {
        "call" if has_any(&catalog.committing) => Interior::Closed,
        "do" if is_postgres && body_commits() => Interior::Closed,
        "call" | "do" if is_postgres => Interior::HiddenCheck,
        "create" if is_postgres && ["table", "schema", "type", "extension"].contains(&word(1)) => {
            Interior::HiddenCheck
        }
        "call" | "do" | "create" | "drop" | "truncate" => Interior::Atomic,
        _ if has_any(&catalog.routines) || writes && words.iter().any(|it| it == "select") => {
            Interior::CheckedWrite
        }
        _ if writes && (has_any(&catalog.triggered) || has_any(&catalog.indirect)) => {
            Interior::HiddenCheck
        }
        // It reads the other tables from a snapshot.
        "update" | "delete" | "merge"
            if words.iter().any(|it| ["join", "using"].contains(&it.as_str()))
                || word(0) == "update" && words.iter().any(|it| it == "from") =>
        {
            Interior::HiddenCheck
        }
        _ => Interior::Atomic,
    }
}

fn defeats_undo_log(words: &[String], dialect: Dialect, catalog: &Catalog) -> bool {
    let has_table = words.iter().any(|word| catalog.tables.contains(word));
    match (dialect, words.first().map_or("", String::as_str)) {
        // `LOCK TABLES` would also lock the log, or forbid the triggers to write it.
        (Dialect::Mysql, first) => ["truncate", "lock"].contains(&first) && has_table,
        (Dialect::Postgres, first) => {
            first == "refresh" || words.iter().any(|it| is_large_object_function(it))
        }
    }
}

fn is_lock_function(word: &str) -> bool {
    word.starts_with("pg_") && word.contains("advisory")
        || ["get_lock", "release_lock", "release_all_locks", "is_free_lock", "is_used_lock"]
            .contains(&word)
}

fn is_large_object_function(word: &str) -> bool {
    let names = ["creat", "create", "from_bytea", "get", "import", "open", "put", "unlink"];
    word.strip_prefix("lo_").is_some_and(|name| names.contains(&name))
}

fn classify(words: &[String], catalog: &Catalog) -> Kind {
    let has = |word: &str| words.iter().any(|it| it == word);
    let is_indirect = |it: &String| catalog.indirect.contains(it) || is_lock_function(it);
    let source = words.iter().skip_while(|it| *it != "from").nth(1);
    let is_catalog = |it: &String| {
        (it.starts_with("pg_") || it == "information_schema") && !catalog.tables.contains(it)
    };
    // The first source may be a subquery.
    let sources = || words.windows(2).filter(|it| it[0] == "from").map(|it| &it[1]);
    let reads_catalog = source.is_some_and(is_catalog)
        || sources().any(is_catalog) && !words.iter().any(|it| catalog.tables.contains(it));
    match words.first().map_or("", String::as_str) {
        "start" if has("snapshot") => Kind::Write,
        "begin" | "start" if !has("atomic") => Kind::Begin,
        "set" if has("isolation") && !has("session") => Kind::Begin,
        "commit" | "end" | "rollback" | "abort" => Kind::End,
        // In MySQL, enabling autocommit commits.
        "set" if has("autocommit") => Kind::End,
        "set" if words.iter().any(is_indirect) || has("from") || has("statement") => Kind::Write,
        "show" | "desc" | "describe" if catalog.is_mutable => Kind::Read,
        first if SESSION_COMMANDS.contains(&first) => Kind::Incidental,
        "select" | "with" => {
            let may_write = |it: &String| is_lock_function(it) || catalog.routines.contains(it);
            if words.iter().any(|it| is_lock_function(it) || is_large_object_function(it)) {
                Kind::Write
            } else if reads_catalog && !catalog.is_mutable {
                Kind::Incidental
            } else if words.iter().any(may_write) || WRITES.into_iter().any(has) || has("share") {
                Kind::Write
            } else if source.is_some() || words.iter().any(is_indirect) || has("to_regclass") {
                Kind::Read
            } else {
                Kind::Incidental
            }
        }
        _ => Kind::Write,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn statement(text: &str) -> Statement {
        let names = |names: &[&str]| names.iter().map(|it| (*it).to_owned()).collect();
        let catalog = Catalog {
            tables: names(&["products", "type", "bookings", "users", "orders"]),
            indirect: names(&["buy", "offers"]),
            routines: names(&["buy"]),
            committing: names(&["settle"]),
            triggered: names(&["bookings"]),
            cascading: names(&["users"]),
            neighbours: [("orders".to_owned(), names(&["products"]))].into(),
            is_mutable: false,
        };
        Statement::sql(&[(text.to_owned(), Vec::new())], Dialect::Postgres, &catalog)
    }

    #[test]
    fn only_statements_that_cannot_touch_rows_are_incidental() {
        for (text, kind) in [
            ("", Kind::Incidental),
            ("SET TIME ZONE 'UTC'; SELECT 1 + 1 AS result", Kind::Incidental),
            ("SELECT t.type FROM pg_catalog.pg_type t", Kind::Incidental),
            ("SELECT a FROM (SELECT indkey FROM pg_index) i JOIN pg_attribute", Kind::Incidental),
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
    fn a_round_trip_that_checks_and_writes_can_race_itself() {
        for (text, expected) in [
            ("INSERT INTO products SELECT 1 WHERE NOT EXISTS (TABLE t)", Interior::CheckedWrite),
            ("SELECT buy(1)", Interior::CheckedWrite),
            ("CALL buy(1)", Interior::HiddenCheck),
            ("INSERT INTO bookings VALUES (1)", Interior::HiddenCheck),
            ("UPDATE products SET a = 1 FROM users WHERE b", Interior::HiddenCheck),
            ("CALL settle(1)", Interior::Closed),
            ("DO $$ BEGIN DELETE FROM products; COMMIT; END $$", Interior::Closed),
            ("BEGIN; SELECT buy(1); COMMIT", Interior::Closed),
            ("UPDATE products SET stock = stock - 1", Interior::Atomic),
            ("SELECT * FROM products FOR UPDATE", Interior::Atomic),
        ] {
            assert_eq!(statement(text).interior, expected, "{text}");
        }
    }

    #[test]
    fn what_is_unknown_conflicts_with_everything() {
        let other = statement("DELETE FROM products WHERE id = 1").footprint;
        for (text, conflicts) in [
            ("SELECT * FROM users", false),
            ("INSERT INTO users VALUES (1)", false),
            ("SELECT * FROM products WHERE id = 2", true),
            ("INSERT INTO orders VALUES (1)", true),
            ("DELETE FROM users", true),
            ("INSERT INTO bookings VALUES (1)", true),
            ("SELECT * FROM offers", true),
            ("SELECT last_value FROM a_sequence", true),
            ("SELECT pg_advisory_lock(1) FROM users", true),
            ("LOCK users", true),
        ] {
            assert_eq!(statement(text).footprint.conflicts_with(&other), conflicts, "{text}");
        }
    }

    #[test]
    fn the_first_step_of_a_batch_keeps_its_label() {
        let whole = statement("BEGIN; DELETE FROM users; DELETE FROM users");
        let label = whole.label();
        let mut batch = Some(whole);
        let parts = ["BEGIN", "DELETE FROM users", "DELETE FROM users"];
        let labels = parts.map(|text| statement(text).in_batch(&mut batch).label());
        assert_eq!(labels.map(|it| it == label), [false, true, false]);
        assert_ne!(labels[2], statement(parts[2]).label());
    }

    #[test]
    fn labels_stay_valid_for_replay() {
        assert_eq!(hash("a"), Label(0xe40c_292c));
        assert_eq!(
            statement("SELECT * FROM \"t\" WHERE a=1").normalized,
            "select * from t where a = ?"
        );
    }
}
