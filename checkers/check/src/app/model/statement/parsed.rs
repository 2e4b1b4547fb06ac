//! An SQL statement, a Redis command or an outside call, as far as the search needs to understand it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::{
    app::model::{
        key_forms::KeyForms,
        redis_key,
        statement::{
            catalog::Catalog,
            dialect::Dialect,
            footprint::Footprint,
            sql_facts::{
                Interior, Kind, Lock, SqlFacts, Verb, classify, defeats_undo_log,
                has_hidden_access, interior, keyword, main_table, may_define_dynamic_sql,
                releases_all_locks, tables, target,
            },
            sql_tokenizer::{Clauses, Sql, Word, map_quoted},
        },
        table,
    },
    engine::{
        redis_command::{self, Command},
        redis_link,
        text::{elide, shorten},
    },
};

pub(crate) const PLAIN_SETS: [&str; 11] = [
    "GETSET", "HMSET", "HSET", "HSETNX", "LSET", "MSET", "PSETEX", "SET", "SETEX", "SETRANGE",
    "ZADD",
];

/// Redis commands whose effect adds up, or that only another program receives.
pub(crate) const MESSAGE_COMMANDS: [&str; 12] = [
    "APPEND", "DECR", "DECRBY", "HINCRBY", "INCR", "INCRBY", "LPUSH", "PUBLISH", "RPUSH",
    "SPUBLISH", "XADD", "ZINCRBY",
];

/// Redis commands that do not write, after `ACL CAT read`. `XREAD` counts as taking a job.
const REDIS_READS: &str = "BITCOUNT BITFIELD_RO BITPOS DBSIZE DUMP EXISTS EXPIRETIME GEODIST \
    GEOHASH GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETEX GETRANGE HEXISTS \
    HEXPIRETIME HGET HGETALL HKEYS HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN HTTL \
    HVALS KEYS LCS LINDEX LLEN LPOS LRANGE MGET PEXPIRETIME PFCOUNT PTTL RANDOMKEY SCAN SCARD \
    SDIFF SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO SRANDMEMBER SSCAN STRLEN SUBSTR \
    SUNION TIME TOUCH TTL TYPE UNWATCH WATCH XLEN XPENDING XRANGE XREVRANGE ZCARD ZCOUNT ZDIFF \
    ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK \
    ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION";
/// All of Redis is one resource, because a script may use any key.
const REDIS: &str = "Redis keys";
const STUB: &str = "outside calls";

/// The most characters of a statement in a message.
const TEXT_MAX: usize = 158;
const SOURCE_MAX: usize = 64 << 10;

/// Identifies a statement in every run, whatever its values.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Label(pub u32);

/// The text of a statement, and the values of its parameters.
pub(crate) type Query = (String, Vec<String>);

/// What a client sent. Everything else about a statement is derived from it.
#[derive(Debug, Clone, Serialize, Deserialize)]
enum Source {
    Sql(Vec<Query>),
    /// A statement whose label depends on earlier ones, as in a batch.
    Part(Box<Self>, Label),
    ImplicitCommit(Interior),
    DeferredTriggers,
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
    pub facts: SqlFacts,
    label: Label,
    /// The label in which a table with a digit in its name counts as a value. Older values of
    /// `--replay` have it.
    pub former_label: Label,
    /// Both labels, if it is a later statement of a batch.
    labels_in_batch: [Label; 2],
    /// For display: in a message, without long lists of columns, and whole.
    pub text: String,
    pub compact_text: String,
    pub full_text: String,
    pub comment: Option<String>,
    pub tables: BTreeSet<String>,
    /// The same with the columns that have the name of a table. Stored accepted entries list these.
    pub table_like_names: BTreeSet<String>,
    /// The first table after `FROM`, to which any others are joined.
    pub main_table: Option<String>,
    /// The table that it changes.
    pub target: Option<String>,
    pub clauses: Clauses,
    /// Whether its conditions cover a unique index of its main table.
    pub is_by_unique_key: bool,
    /// If it inserts several rows: for each unique index, the key of each row.
    pub inserted_keys: BTreeMap<String, Vec<Vec<String>>>,
    /// The Redis commands that it runs, each with its first key.
    pub commands: Vec<(String, Vec<u8>)>,
    /// Every Redis key that its first arguments name.
    pub keys: BTreeSet<Vec<u8>>,
    pub script_hash: Option<String>,
    pub footprint: Footprint,
    pub interior: Interior,
    /// Whether it calls a stored routine that takes several locks, between which it cannot be paused.
    pub calls_compound_routine: bool,
    /// Whether it inserts what it selects, and reads only other tables.
    pub is_copy: bool,
    /// Whether it only clears its session's settings and advisory locks, as a pool does with a
    /// connection that it gets back.
    pub is_pool_reset: bool,
    /// Whether a trigger or a routine may send a notification for it.
    pub may_notify: bool,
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
            Some(Source::DeferredTriggers) => Self::deferred_triggers(),
            Some(Source::Redis(command)) => Self::redis(command),
            Some(Source::Call { name, text }) => Self::call(name, text.clone()),
        }
    }

    /// Its SQL, unless that was too long to keep.
    pub(crate) fn queries(&self) -> Option<&[Query]> {
        if let Source::Sql(batch) = self.sent()? { Some(batch) } else { None }
    }

    fn sent(&self) -> Option<&Source> {
        match self.source.as_ref()? {
            Source::Part(whole, _) => Some(whole),
            source => Some(source),
        }
    }

    /// Replaces the literals and the parameters in its texts for display, before those are shortened.
    /// Returns false if it has no SQL to do that with.
    pub(crate) fn map_displayed_values(
        &mut self,
        dialect: Dialect,
        map: impl Fn(&str) -> String,
    ) -> bool {
        let Some(batch) = self.queries() else { return false };
        let mapped = batch.iter().map(|(text, values)| {
            let values = values.iter().map(|value| map_quoted(value, &map));
            (Sql::parse(text, dialect).map_literals(&map), values.collect())
        });
        let mapped: Vec<Query> = mapped.collect();
        if mapped != *batch {
            let shown = Self::sql(&mapped, dialect, &Catalog::default());
            self.source = shown.source;
            self.text = shown.text;
            self.compact_text = shown.compact_text;
            self.full_text = shown.full_text;
        }
        true
    }

    /// Statements that a client sends at once.
    pub(crate) fn sql(batch: &[Query], dialect: Dialect, catalog: &Catalog) -> Self {
        let parsed: Vec<Sql<'_>> =
            batch.iter().map(|(text, _)| Sql::parse(text, dialect)).collect();
        let parts: Vec<Vec<Word>> = parsed.iter().flat_map(Sql::words).collect();
        let kinds: Vec<Kind> = parts.iter().map(|words| classify(words, catalog)).collect();
        let kinds = || kinds.iter().copied();
        let display = |is_short| {
            let texts = parsed.iter().zip(batch).map(|(sql, it)| sql.display(&it.1, is_short));
            texts.collect::<Vec<_>>().join("; ")
        };
        let main = parsed.iter().zip(batch).rfind(|(sql, _)| match batch {
            [_] => kinds().any(|kind| kind >= Kind::Read),
            _ => sql.words().iter().any(|words| classify(words, catalog) >= Kind::Read),
        });
        let names = parts.iter().flatten().map(|word| &word.name);
        let normalized = [&catalog.tables, &BTreeSet::new()].map(|tables| {
            parsed.iter().map(|sql| sql.normalized(tables)).collect::<Vec<_>>().join(" ; ")
        });
        let compact_text = display(true);
        let length: usize = batch.iter().map(|(text, _)| text.len()).sum();
        let mut statement = Self {
            source: (length <= SOURCE_MAX).then(|| Source::Sql(batch.to_vec())),
            kind: kinds().max().unwrap_or_default(),
            facts: SqlFacts::of(&parts, parsed.iter().any(Sql::has_star)),
            label: hash(&normalized[0]),
            former_label: hash(&normalized[1]),
            labels_in_batch: normalized.map(|text| hash(&format!("batch {text}"))),
            text: elide(&compact_text, TEXT_MAX),
            compact_text,
            full_text: display(false),
            comment: parsed.iter().find_map(|it| it.comment).map(|it| shorten(it, 200)),
            tables: parts.iter().flat_map(|words| tables(words, catalog)).cloned().collect(),
            table_like_names: names
                .filter(|name| catalog.tables.contains(*name))
                .cloned()
                .collect(),
            main_table: parts.iter().find_map(|words| main_table(words, catalog)).cloned(),
            target: parts.iter().find_map(|words| target(words, catalog)).cloned(),
            clauses: main.map(|(sql, it)| sql.clauses(&it.1)).unwrap_or_default(),
            calls_compound_routine: parts
                .iter()
                .flatten()
                .any(|word| word.is_call && catalog.compound.contains(&word.name)),
            defeats_undo_log: parts.iter().any(|it| defeats_undo_log(it, dialect, catalog)),
            ..Self::default()
        };
        statement.facts.resets |= parts.iter().any(|words| keyword(words, 0) == "do")
            && parsed.iter().any(|sql| sql.mentions("truncate "));
        // `EXECUTE` hides its text, so the statement that has the text stands for it.
        if dialect == Dialect::Mysql
            && parts.iter().any(|words| may_define_dynamic_sql(words))
            && parsed.iter().any(|sql| sql.mentions("truncate "))
        {
            statement.kind = Kind::Write;
            statement.defeats_undo_log = true;
        }
        let mut effective = parts.iter().zip(kinds()).filter(|(_, kind)| *kind >= Kind::Read);
        let mut held = parts.iter().zip(kinds()).filter(|(_, kind)| *kind != Kind::Incidental);
        statement.is_pool_reset =
            statement.kind == Kind::Write && held.all(|(words, _)| releases_all_locks(words));
        statement.interior = match (effective.next(), effective.next()) {
            _ if statement.is_pool_reset => Interior::Atomic,
            (Some((words, Kind::Write)), None) if parts.len() == 1 => {
                interior(words, &parsed[0], dialect, catalog)
            }
            (Some(_), _) if parts.len() > 1 && statement.kind == Kind::Write => Interior::Closed,
            _ => Interior::Atomic,
        };
        let calls = parts.iter().flatten().filter(|word| word.is_call).map(|word| &word.name);
        let may_notify =
            calls.chain(&statement.target).any(|name| catalog.notifying.contains(name));
        statement.may_notify = may_notify;
        let indexes = statement.target.as_ref().and_then(|table| catalog.unique.get(table));
        if let Some(((sql, (_, parameters)), indexes)) =
            main.zip(indexes).filter(|_| statement.is_insert())
        {
            let keys =
                indexes.iter().map(|index| (index.clone(), sql.inserted_keys(index, parameters)));
            statement.inserted_keys = keys.filter(|(_, keys)| keys.len() > 1).collect();
        }
        let is_covered = |index: &String| {
            let mut columns = index.split(',').filter_map(|column| column.split_once(':'));
            columns.all(|(_, name)| statement.clauses.equalities.contains(&name.to_lowercase()))
        };
        let indexes = statement.main_table.as_ref().and_then(|table| catalog.unique.get(table));
        statement.is_by_unique_key = indexes.into_iter().flatten().any(is_covered);
        statement.footprint = statement.sql_footprint(&parts, catalog);
        statement.footprint.is_unknown |= parsed.iter().any(|it| it.is_truncated);
        let is_target = |word: &&Word| statement.target.as_ref() == Some(&word.name);
        statement.is_copy = statement.is_insert()
            && statement.interior == Interior::CheckedWrite
            && !statement.footprint.is_unknown
            && parts.iter().flatten().filter(is_target).count() == 1;
        statement
    }

    fn sql_footprint(&self, parts: &[Vec<Word>], catalog: &Catalog) -> Footprint {
        let mut footprint = Footprint::default();
        let filter: BTreeSet<String> = self.clauses.filter_values.iter().cloned().collect();
        let values: BTreeSet<String> = self.clauses.values.iter().cloned().collect();
        let is_unfiltered = filter.is_empty() && !self.is_insert();
        // A foreign key check decides nothing that the application sees, so it matches no key.
        let no_key = BTreeSet::from([String::new()]);
        for table in &self.tables {
            if self.facts.has_select || self.kind == Kind::Read {
                footprint.reads.insert(table, &filter);
            }
            if self.kind == Kind::Write {
                footprint.writes.insert(table, if is_unfiltered { &filter } else { &values });
                let neighbours = catalog.neighbours.get(table).into_iter().flatten();
                neighbours.for_each(|neighbour| footprint.reads.insert(neighbour, &no_key));
            }
        }

        let is_in = |tables: &BTreeSet<String>| !self.tables.is_disjoint(tables);
        let may_cascade = !self.is_insert() && is_in(&catalog.cascading);

        footprint.is_unknown = self.kind >= Kind::Read
            && (self.tables.is_empty()
                || parts
                    .iter()
                    .any(|words| !words.is_empty() && has_hidden_access(words, catalog))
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
            label,
            "COMMIT (implicit)".to_owned(),
        )
    }

    /// The checks that a commit would begin with, as a step of their own.
    pub(crate) fn deferred_triggers() -> Self {
        let text = "COMMIT begins: deferred triggers run".to_owned();
        let mut statement =
            Self::plain(Source::DeferredTriggers, Kind::Read, "deferred triggers", text);
        statement.footprint.is_unknown = true;
        statement
    }

    /// This statement as one of `batch`. The first that is a step has the label of the whole batch,
    /// and the others have new ones, so that older values of `--replay` stay valid.
    pub(crate) fn in_batch(self, batch: &mut Option<Self>) -> Self {
        let [label, former_label] = match batch.take_if(|_| self.kind >= Kind::Read) {
            Some(whole) => [whole.label, whole.former_label],
            None => self.labels_in_batch,
        };
        Self { former_label, ..self.labelled(label) }
    }

    /// This statement with a label that is the same whichever random word its key is named after:
    /// one of these members, or one of the application's.
    pub(crate) fn after_draws<'a>(
        self,
        members: impl Iterator<Item = &'a str>,
        forms: &KeyForms,
    ) -> Self {
        let Some(Source::Redis(command)) = &self.source else { return self };
        let label = hash(&redis_label(command, &Vec::from_iter(members), forms));
        if label == self.label { self } else { self.labelled(label) }
    }

    /// Whether these forms would give its key another label than it has.
    pub(crate) fn is_relabelled_by(&self, forms: &KeyForms) -> bool {
        let Some(Source::Redis(command)) = &self.source else { return false };
        hash(&redis_label(command, &[], forms)) != self.label
    }

    fn labelled(self, label: Label) -> Self {
        let source = self.source.map(|source| Source::Part(Box::new(source), label));
        Self { source, label, ..self }
    }

    pub(crate) fn redis(command: &Command) -> Self {
        let mut statement = Self::plain(
            Source::Redis(command.clone()),
            Kind::Redis,
            &redis_label(command, &[], &KeyForms::default()),
            format!("redis: {}", command.text),
        );
        for (name, key) in &command.keys {
            let footprint = &mut statement.footprint;
            let is_read = is_redis_read(name);
            let set = if is_read { &mut footprint.reads } else { &mut footprint.writes };
            set.insert(REDIS, &BTreeSet::from([String::from_utf8_lossy(key).into_owned()]));
        }
        statement.commands.clone_from(&command.keys);
        statement.keys = command.named_keys().cloned().collect();
        statement.script_hash.clone_from(&command.script_hash);
        let values = command.arguments.iter().map(|it| String::from_utf8_lossy(it).into_owned());
        statement.clauses.values = values.collect();
        statement
    }

    /// `name` is the same in every run, such as `POST /v1/charges`.
    pub(crate) fn call(name: &str, text: String) -> Self {
        let source = Source::Call { name: name.to_owned(), text: text.clone() };
        let mut statement = Self::plain(source, Kind::Call, &format!("call {name}"), text);
        statement.footprint.writes.insert(STUB, &BTreeSet::new());
        statement
    }

    fn plain(source: Source, kind: Kind, normalized: &str, text: String) -> Self {
        Self {
            source: Some(source),
            kind,
            label: hash(normalized),
            former_label: hash(normalized),
            full_text: text.clone(),
            compact_text: text.clone(),
            text,
            ..Self::default()
        }
    }

    /// Whether it changes the table that reports call `name`.
    pub(crate) fn writes_table(&self, name: &str) -> bool {
        self.target.as_ref().is_some_and(|word| table::is_called(name, word))
    }

    /// Whether it names the table that reports call `name`.
    pub(crate) fn uses_table(&self, name: &str) -> bool {
        self.tables.iter().any(|word| table::is_called(name, word))
    }

    pub(crate) fn is_insert(&self) -> bool {
        self.facts.verb == Verb::Insert
    }

    /// Whether both insert two of the same keys, each in another order.
    pub(crate) fn has_opposite_keys(&self, other: &Self) -> bool {
        self.target == other.target
            && self.inserted_keys.iter().any(|(index, own)| {
                let keys = other.inserted_keys.get(index).into_iter().flatten();
                let positions: BTreeMap<_, usize> = keys.zip(0..).collect();
                !own.iter().filter_map(|key| positions.get(key)).is_sorted()
            })
    }

    /// The name of an outside call, as `--ignore` takes it.
    pub(crate) fn call_name(&self) -> Option<&str> {
        match &self.source {
            Some(Source::Call { name, .. }) => Some(name),
            _ => None,
        }
    }

    /// The first function or procedure that an SQL statement without a table calls.
    pub(crate) fn routine(&self) -> Option<&str> {
        let is_call = self.tables.is_empty() && matches!(self.kind, Kind::Read | Kind::Write);
        let (head, _) =
            self.text.split_once('(').filter(|(head, _)| is_call && !head.contains('\''))?;
        head.rsplit([' ', '.']).next().filter(|name| !name.is_empty())
    }

    pub(crate) fn label(&self) -> Label {
        self.label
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
        self.target.is_none() && self.facts.lock.is_some()
    }

    pub(crate) fn is_advisory_lock(&self) -> bool {
        matches!(self.facts.lock, Some(Lock::SessionAdvisory | Lock::TransactionAdvisory))
    }

    /// Whether it acquires a Redis key that is free, as a lock does.
    pub(crate) fn is_redis_claim(&self) -> bool {
        let has_nx = self.clauses.values.iter().skip(2).any(|it| it.eq_ignore_ascii_case("NX"));
        self.commands.iter().any(|(name, _)| name.ends_with("SETNX") || name == "SET" && has_nx)
    }

    pub(crate) fn only_sets_ttl(&self) -> bool {
        matches!(&self.commands[..], [(name, _)] if name.contains("EXPIRE") && !is_redis_read(name))
    }

    pub(crate) fn is_script(&self) -> bool {
        self.commands.iter().any(|(name, _)| redis_command::is_script(name))
    }

    pub(crate) fn lists_keys(&self) -> bool {
        self.commands.iter().any(|(name, _)| name == "KEYS" || name == "SCAN")
    }

    pub(crate) fn is_redis_transaction(&self) -> bool {
        matches!(self.sent(), Some(Source::Redis(command)) if command.name == "EXEC")
    }

    /// Whether it deletes a Redis key, or is a script that may.
    pub(crate) fn may_delete_key(&self) -> bool {
        self.is_script() || self.commands.iter().any(|(name, _)| redis_command::is_delete(name))
    }

    /// Whether it is `BEGIN` or `START TRANSACTION`.
    pub(crate) fn opens_transaction(&self) -> bool {
        self.kind == Kind::Begin && self.facts.verb != Verb::Set
    }

    pub(crate) fn is_deferred_triggers(&self) -> bool {
        matches!(self.source, Some(Source::DeferredTriggers))
    }

    pub(crate) fn is_commit(&self) -> bool {
        self.kind == Kind::End && !self.facts.is_rollback
    }

    /// Whether it ends a whole transaction, and not a savepoint.
    pub(crate) fn ends_transaction(&self) -> bool {
        self.kind == Kind::End && !self.facts.has_savepoint
    }

    /// Whether Redis may delay its reply until there is a job.
    pub(crate) fn is_blocking(&self) -> bool {
        matches!(&self.commands[..], [(name, _)] if redis_link::is_blocking(name))
    }
}

/// A command with the words of its key that are the same in every run.
fn redis_label(command: &Command, random_members: &[&str], forms: &KeyForms) -> String {
    let key = command.arguments.get(if redis_command::is_script(&command.name) { 2 } else { 0 });
    let key = forms.with_id(key.map_or(&[][..], Vec::as_slice));
    let key = redis_key::without_members(&key, random_members);
    let key = String::from_utf8_lossy(&key);
    let key = key.split(|it: char| !it.is_alphanumeric());
    let key: Vec<&str> = key.filter(|word| !word.contains(char::is_numeric)).collect();
    format!("redis {} {}", command.label(&[]), key.join(":"))
}

pub(crate) fn is_redis_read(name: &str) -> bool {
    REDIS_READS.split(' ').any(|it| it == name)
}

/// Whether a Redis command decides what its key holds. Those that add to a key, take a job from it,
/// delete it or only change its lifetime do not, and what a script does is unknown.
pub(crate) fn is_redis_update(name: &str) -> bool {
    !(is_redis_read(name)
        || MESSAGE_COMMANDS.contains(&name)
        || redis_command::is_script(name)
        || name.starts_with('X')
        || redis_command::is_delete(name)
        || ["LTRIM", "PERSIST"].contains(&name)
        || ["EXPIRE", "POP", "LMOVE", "SUBSCRIBE"].iter().any(|part| name.contains(part)))
}

/// FNV-1a. It must never change, because `--replay` values contain it.
fn hash(text: &str) -> Label {
    let add = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    Label(text.bytes().fold(0x811c_9dc5, add))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::statement::sql_facts::IfLocked;

    fn statement(text: &str) -> Statement {
        let names = |names: &[&str]| names.iter().map(|it| (*it).to_owned()).collect();
        let catalog = Catalog {
            tables: names(&["products", "type", "bookings", "users", "orders", "oauth2_tokens"]),
            indirect: names(&["buy", "offers"]),
            routines: names(&["buy"]),
            committing: names(&["settle"]),
            triggered: names(&["bookings"]),
            cascading: names(&["users"]),
            neighbours: [("orders".to_owned(), names(&["products"]))].into(),
            ..Catalog::default()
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
            ("SELECT (SELECT 1 FROM pg_timezone_names), (SELECT 1 FROM bookings)", Kind::Read),
            ("SELECT last_value FROM pg_sequences", Kind::Read),
            ("RELEASE SAVEPOINT a", Kind::Incidental),
            ("BEGIN ISOLATION LEVEL SERIALIZABLE", Kind::Begin),
            ("ROLLBACK TO SAVEPOINT a", Kind::End),
            ("SELECT pg_catalog.now(), stock FROM products", Kind::Read),
            ("SELECT * FROM created_later", Kind::Read),
            ("SELECT replace(name, 'a', 'b'), truncate(price, 1) FROM products", Kind::Read),
            (r#"SELECT "share", share, "update", p.delete FROM products p"#, Kind::Read),
            ("SELECT * FROM products FOR KEY SHARE", Kind::Write),
            ("WITH gone AS (DELETE FROM products RETURNING id) TABLE gone", Kind::Write),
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
    fn only_unique_keys_are_in_opposite_order() {
        let mut catalog = Catalog { tables: ["tags".to_owned()].into(), ..Catalog::default() };
        catalog.add("unique", "tags", "2:name,3:site");
        let insert = |rest: &str| {
            let query = (format!("INSERT INTO tags {rest}"), vec!["'b'".to_owned()]);
            Statement::sql(&[query], Dialect::Postgres, &catalog)
        };
        let first = insert(
            "VALUES (1, 'a', 7), (2, 'b', 7), (3, 'a', 7) ON CONFLICT (name, site) DO NOTHING",
        );
        for (rest, expected) in [
            ("VALUES (f(1, 2), 'b', 7), (DEFAULT, 'c', 7), (3, 'a', 7)", true),
            ("AS t (\"site\", name) VALUES (7, $1::text), (7, 'a') RETURNING id", true),
            ("VALUES (2, 'a', 7), (1, 'b', 7)", false),
            ("VALUES (1, 'b', 8), (2, 'a', 8)", false),
            ("(name) VALUES ('b'), ('a')", false),
        ] {
            assert_eq!(first.has_opposite_keys(&insert(rest)), expected, "{rest}");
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
            ("SELECT pg_advisory_unlock_all(); CLOSE ALL; UNLISTEN *; RESET ALL", Interior::Atomic),
            ("SELECT pg_advisory_unlock_all(); DELETE FROM products", Interior::Closed),
        ] {
            assert_eq!(statement(text).interior, expected, "{text}");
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
        let tokens = statement("SELECT * FROM \"oauth2_tokens\" WHERE a=1");
        assert_eq!(tokens.label(), hash("select * from oauth2_tokens where a = ?"));
        assert_eq!(tokens.former_label, hash("select * from ? where a = ?"));
    }

    #[test]
    fn a_lock_has_its_kind_and_its_behaviour_under_contention() {
        for (text, lock, if_locked) in [
            ("SELECT * FROM users FOR UPDATE SKIP LOCKED", Some(Lock::Rows), IfLocked::SkipRows),
            ("LOCK users NOWAIT", Some(Lock::Tables), IfLocked::Fail),
            (
                "SELECT pg_try_advisory_xact_lock(1)",
                Some(Lock::TransactionAdvisory),
                IfLocked::Refuse,
            ),
            ("SELECT pg_advisory_lock(1)", Some(Lock::SessionAdvisory), IfLocked::Wait),
            ("SELECT RELEASE_LOCK('a')", Some(Lock::Release), IfLocked::Wait),
            (r#"SELECT get_lock, "nowait" FROM users"#, None, IfLocked::Wait),
        ] {
            let facts = statement(text).facts;
            assert_eq!((facts.lock, facts.if_locked), (lock, if_locked), "{text}");
        }
    }

    #[test]
    fn a_column_with_the_name_of_a_table_is_no_table() {
        let catalog =
            Catalog { tables: ["likes", "posts"].map(str::to_owned).into(), ..Catalog::default() };
        for (sql, count) in [
            ("SELECT likes FROM posts WHERE likes > 1", 1),
            ("UPDATE posts SET likes = 1", 1),
            ("UPDATE posts SET n = 1 FROM likes", 2),
            ("SELECT 1 FROM (SELECT 1 FROM posts WHERE id = 1) p, likes", 2),
        ] {
            let statement =
                Statement::sql(&[(sql.to_owned(), Vec::new())], Dialect::Postgres, &catalog);
            assert_eq!(
                (statement.tables.len(), statement.table_like_names.len()),
                (count, 2),
                "{sql}"
            );
        }
    }
}
