//! The undo log and the lock waits of PostgreSQL. A row's image is the text of its record.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter, mem,
    net::SocketAddr,
    sync::Arc,
};

use async_trait::async_trait;

use crate::{
    app::{
        model::{
            login::Login,
            statement::dialect::Dialect,
            table::{Column, Row, Table},
        },
        testbed::database::{
            connection::Connection,
            driver::{Database, Definition, Queries, transaction},
            pg_dump,
            sequences::Positions,
            undo_rows::{LogEntry, insert_lists, key_condition},
        },
    },
    engine::inconclusive::Fallible,
};

/// A table of up to this size gets its rows back in their original order.
const ORDERED_ROWS_MAX: usize = 1_000;
const ORDERED_BYTES_MAX: usize = 512 << 10;
/// Once a page is nearly full, PostgreSQL reuses the places of dead rows, in any order. A table is
/// compacted before that.
const HALF_PAGE: usize = 4 << 10;
const ROW_HEADER: usize = 32;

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
const SESSION: &str = "SET session_replication_role = replica; SET lock_timeout = '20s'; \
    SET statement_timeout = 0; SET standard_conforming_strings = on; SET DateStyle = 'ISO, MDY'; \
    SET IntervalStyle = postgres; SET TimeZone = 'UTC'; SET bytea_output = hex; \
    SET extra_float_digits = 3; SET default_transaction_isolation = 'read committed'";

/// A superuser bypasses row-level security, which would change what the application locks.
const DEMOTE: &str = "
ALTER ROLE locklab NOSUPERUSER NOBYPASSRLS NOINHERIT CREATEDB CREATEROLE;
DO $$ DECLARE role name; BEGIN
  FOR role IN SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_' AND NOT rolsuper
      AND NOT pg_has_role(oid, 'locklab', 'member') LOOP
    EXECUTE format('GRANT %I TO locklab', role);
  END LOOP;
END $$";

/// Whether a column has the oid of one of the application's schemas. The planner applies the range
/// first, and so skips the thousands of built-in objects: `public` is 2200, and users get 16384 and up.
macro_rules! is_own_schema {
    ($column:literal) => {
        concat!(
            "(", $column, " = 2200 OR ", $column, " >= 16384) AND ", $column,
            " IN (SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$|locklab_undo$)')"
        )
    };
}

const QUERIES: Queries = Queries {
    columns: concat!(
        "SELECT CASE nspname WHEN 'public' THEN '' ELSE nspname || '.' END || relname,
           format('%I.%I', nspname, relname), (relkind = 'm')::int, attname, '',
           EXISTS (SELECT FROM pg_constraint
                   WHERE conrelid = c.oid AND contype = 'p' AND attnum = ANY (conkey))::int,
           (attgenerated <> '')::int
         FROM pg_class c
         JOIN pg_namespace n ON n.oid = relnamespace
         JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
         WHERE relkind IN ('r', 'm') AND relispopulated AND ", is_own_schema!("relnamespace"),
        " ORDER BY 2, attnum"
    ),
    // An immutable function should read no table, but PostgreSQL does not enforce that. Without
    // `routines`, the planner would match each pattern against every built-in function.
    catalog: concat!(
        "WITH routines AS (SELECT * FROM pg_proc WHERE oid >= 16384)
         SELECT property, name, other FROM (
           SELECT 'indirect', relname, '', relnamespace FROM pg_class
           WHERE relkind IN ('v', 'm', 'p', 'f') OR relhassubclass OR relispartition OR relrowsecurity
           UNION SELECT 'indirect', proname, '', pronamespace FROM routines
           WHERE provolatile <> 'i' OR prosrc ~* '\\mfrom\\M|^$'
           UNION SELECT 'routine', proname, '', pronamespace FROM routines WHERE provolatile = 'v'
           UNION SELECT 'committing', proname, '', pronamespace FROM routines
           WHERE prokind = 'p' AND prosrc ~* '\\m(commit|rollback|call)\\M'
           UNION SELECT 'compound', proname, '', pronamespace FROM routines
              WHERE prosrc ~* '\\m(update|delete)\\M.*\\m(update|delete)\\M'
            UNION SELECT 'triggered', relname, '', relnamespace FROM pg_class c
           WHERE relkind <> 'v' AND relhasrules OR EXISTS (SELECT FROM pg_trigger
             WHERE tgrelid = c.oid AND NOT tgisinternal AND tgname !~ '^locklab_undo')
           UNION SELECT 'triggered', relname, '', relnamespace FROM pg_class c
              JOIN pg_constraint k ON conrelid = c.oid JOIN pg_depend ON objid = k.oid
              WHERE classid = 'pg_constraint'::regclass AND refclassid = 'pg_proc'::regclass
            UNION SELECT 'triggered', relname, '', relnamespace FROM pg_class c
              JOIN pg_attrdef d ON adrelid = c.oid JOIN pg_depend ON objid = d.oid
              JOIN routines p ON p.oid = refobjid JOIN pg_language l ON l.oid = prolang
              WHERE classid = 'pg_attrdef'::regclass AND refclassid = 'pg_proc'::regclass
                AND lanname <> 'c'
            UNION SELECT 'notifying', coalesce(relname, proname), '', pronamespace FROM routines p
              LEFT JOIN pg_trigger ON tgfoid = p.oid LEFT JOIN pg_class c ON c.oid = tgrelid
              WHERE prosrc ~* '\\m(pg_)?notify\\M'
            UNION SELECT 'unique', relname, string_agg(attnum || ':' || attname, ','), relnamespace
              FROM pg_index JOIN pg_class c ON c.oid = indrelid
              JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey)
              WHERE indisunique AND indexprs IS NULL GROUP BY indexrelid, relname, relnamespace
            UNION SELECT 'deferred', relname, format('%I.%I', nspname, tgname), relnamespace
              FROM pg_trigger JOIN pg_class c ON c.oid = tgrelid
              JOIN pg_namespace n ON n.oid = relnamespace WHERE tgdeferrable AND NOT tgisinternal
            UNION SELECT CASE WHEN (confdeltype::text || confupdtype::text) ~ '[cnd]' AND is_first
                             THEN 'cascading' ELSE 'neighbour' END,
                        parent.relname, child.relname::text, parent.relnamespace
           FROM pg_constraint JOIN pg_class parent ON parent.oid = confrelid
           JOIN pg_class child ON child.oid = conrelid, unnest('{t,f}'::bool[]) AS is_first
         ) AS names (property, name, other, namespace) WHERE ", is_own_schema!("namespace")
    ),
    schema: concat!(
        "SELECT object, definition FROM (
           SELECT 'schema ' || nspname, '', oid FROM pg_namespace
           UNION ALL SELECT 'column ' || c.oid::regclass || '.' || attname,
             format_type(atttypid, atttypmod) || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END,
             relnamespace
           FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
           WHERE relkind IN ('r', 'p', 'v', 'm')
           UNION ALL SELECT 'index ' || oid::regclass, pg_get_indexdef(oid), relnamespace
           FROM pg_class WHERE relkind = 'i'
           UNION ALL SELECT 'view ' || oid::regclass, pg_get_viewdef(oid), relnamespace
           FROM pg_class WHERE relkind IN ('v', 'm')
           UNION ALL SELECT 'default ' || adrelid::regclass || '.' || adnum,
             pg_get_expr(adbin, adrelid), relnamespace
           FROM pg_attrdef JOIN pg_class c ON c.oid = adrelid
           UNION ALL SELECT 'policy ' || polrelid::regclass || '.' || polname,
             concat(pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)), relnamespace
           FROM pg_policy JOIN pg_class c ON c.oid = polrelid
           UNION ALL SELECT 'sequence ' || oid::regclass, '', relnamespace
           FROM pg_class WHERE relkind = 'S'
           UNION ALL SELECT 'constraint ' || conrelid::regclass || '.' || conname,
             pg_get_constraintdef(oid), connamespace FROM pg_constraint
           UNION ALL SELECT 'trigger ' || tgrelid::regclass || '.' || tgname,
                pg_get_triggerdef(t.oid) || CASE tgenabled WHEN 'O' THEN '' ELSE ' ' || tgenabled::text END,
                relnamespace
              FROM pg_trigger t JOIN pg_class c ON c.oid = tgrelid
              WHERE NOT tgisinternal OR tgname ~ '^locklab_undo'
            UNION ALL SELECT 'routine ' || oid::regprocedure, md5(prosrc), pronamespace FROM pg_proc
           UNION ALL SELECT 'value ' || t.oid::regtype || '.' || enumlabel, '', typnamespace
           FROM pg_enum JOIN pg_type t ON t.oid = enumtypid
         ) AS objects (object, definition, namespace) WHERE ", is_own_schema!("namespace")
    ),
    large_objects: Some(
        "SELECT oid, left(encode(lo_get(oid, 0, 200), 'escape'), 200) || ' ' || md5(lo_get(oid))
         FROM pg_largeobject_metadata",
    ),
    unlogged_routines: concat!(
        "SELECT proname FROM pg_proc WHERE oid >= 16384
         AND prosrc ~* 'refresh\\s+materialized|\\mlo_(put|from_bytea|creat)|restart\\s+identity'
         AND ", is_own_schema!("pronamespace")
    ),
    callers: "SELECT proname, pg_get_functiondef(oid) FROM pg_proc WHERE oid >= 16384 AND prokind <> 'a'
        UNION ALL SELECT relname, text FROM (
          SELECT tgrelid, tgfoid::regproc::text FROM pg_trigger WHERE NOT tgisinternal
          UNION ALL SELECT adrelid, pg_get_expr(adbin, adrelid) FROM pg_attrdef
          UNION ALL SELECT ev_class, pg_get_ruledef(oid) FROM pg_rewrite WHERE oid >= 16384
          UNION ALL SELECT inhparent, inhrelid::regclass::text FROM pg_inherits
          UNION ALL SELECT confrelid, conrelid::regclass::text FROM pg_constraint
          WHERE (confdeltype::text || confupdtype::text) ~ '[cnd]'
        ) AS callers (relation, text) JOIN pg_class ON oid = relation",
    sequences: "SELECT format('%I.%I', schemaname, sequencename), coalesce(last_value, start_value - 1)
        FROM pg_sequences WHERE increment_by = 1 AND max_value >= 2147483647",
    used_sequences: "SELECT format('%I.%I', schemaname, sequencename), last_value, sign(increment_by)
        FROM pg_sequences WHERE last_value IS NOT NULL",
    sequence_queries: None,
    checksum: "hashtext",
    begin_snapshot: "BEGIN ISOLATION LEVEL REPEATABLE READ",
    sessions: "SELECT pid FROM pg_stat_activity",
    log_id: "ctid",
};

/// The log has no sequence, which would change the application's `lastval()`. The function has
/// Locklab's own settings, so that a row has the same image in every session.
fn create_log(schema: &str) -> String {
    format!(
        "
CREATE SCHEMA {schema};
CREATE UNLOGGED TABLE {schema}.changes (relation int, delta int, image text);
CREATE UNLOGGED TABLE {schema}.changes_canary AS SELECT 1 AS id;
CREATE FUNCTION {schema}.record_change() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
SET DateStyle FROM CURRENT SET IntervalStyle FROM CURRENT SET TimeZone FROM CURRENT
SET bytea_output FROM CURRENT SET extra_float_digits FROM CURRENT AS $$
BEGIN
  IF TG_OP = 'TRUNCATE' THEN
    EXECUTE format('INSERT INTO {schema}.changes SELECT %s, -1, ROW(t.*)::text FROM ONLY %s t',
                   TG_ARGV[0], TG_RELID::regclass);
  END IF;
  IF TG_OP IN ('UPDATE', 'DELETE') THEN
    INSERT INTO {schema}.changes VALUES (TG_ARGV[0]::int, -1, OLD::text);
  END IF;
  IF TG_OP IN ('UPDATE', 'INSERT') THEN
    INSERT INTO {schema}.changes VALUES (TG_ARGV[0]::int, 1, NEW::text);
  END IF;
  RETURN NULL;
END $$"
    )
}

/// `pg_dump` skips internal triggers, and schemas whose names begin with `pg_`. Only a superuser
/// can create those. Otherwise, a suite could not load its own dump.
const HIDDEN_SCHEMA: &str = "pg_locklab_undo";
const HIDE_TRIGGERS: &str =
    "UPDATE pg_trigger SET tgisinternal = true WHERE tgname ~ '^locklab_undo'";

/// Leaves the database as `CREATE DATABASE` made it, but keeps its settings.
const DROP_SCHEMAS: &str = "
DO $$ DECLARE schema name; BEGIN
  FOR schema IN SELECT nspname FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)' LOOP
    EXECUTE format('DROP SCHEMA IF EXISTS %I CASCADE', schema);
  END LOOP;
END $$;
CREATE SCHEMA public;
GRANT ALL ON SCHEMA public TO PUBLIC";

pub(super) struct Postgres {
    connection: Connection,
    login: Login,
    address: SocketAddr,
    log_schema: &'static str,
    /// The images of each small table's rows, in the order in which a scan returns them.
    ordered_seed: BTreeMap<usize, Vec<String>>,
    /// About how many bytes each of those tables has, with its dead rows.
    sizes: BTreeMap<usize, usize>,
}

/// Connects to each database of the server, the main one first. Each comes with the prefix of its
/// tables' names.
pub(super) async fn open(login: &Login, address: SocketAddr) -> Fallible<Vec<(String, Postgres)>> {
    let connect = async |database: &str| {
        Connection::open(&login.url("postgres", address, database), Dialect::Postgres).await
    };
    let mut main = connect(&login.database).await?;
    let others = "SELECT datname FROM pg_database \
        WHERE NOT datistemplate AND datname NOT IN ('postgres', current_database()) ORDER BY 1";
    let mut others = main.texts(others).await?;
    others.retain(|[name]| !login.is_external || login.created.contains(name));
    let mut connections = vec![(String::new(), main)];
    for [name] in others {
        connections.push((format!("{name}."), connect(&name).await?));
    }
    let mut has_policies = false;
    for (_, connection) in &mut connections {
        connection.query(SESSION).await?;
        let forced = connection.query("SELECT FROM pg_class WHERE relforcerowsecurity").await?;
        has_policies |= !forced.is_empty();
    }
    if has_policies && !login.is_external {
        connections[0].1.query("CREATE ROLE locklab_admin SUPERUSER").await?;
        for (_, connection) in &mut connections {
            connection.query("SET SESSION AUTHORIZATION locklab_admin").await?;
        }
        connections[0].1.query(DEMOTE).await?;
    }
    let database = |(prefix, connection): (String, Connection)| {
        let database = prefix.strip_suffix('.').unwrap_or(&login.database).to_owned();
        let login = Login { database, ..login.clone() };
        (
            prefix,
            Postgres {
                connection,
                login,
                address,
                log_schema: HIDDEN_SCHEMA,
                ordered_seed: BTreeMap::new(),
                sizes: BTreeMap::new(),
            },
        )
    };
    Ok(connections.into_iter().map(database).collect())
}

#[async_trait(?Send)]
impl Database for Postgres {
    fn connection(&mut self) -> &mut Connection {
        &mut self.connection
    }

    fn queries(&self) -> &'static Queries {
        &QUERIES
    }

    fn scoped(&self, query: &str) -> String {
        query.to_owned()
    }

    fn log(&self) -> String {
        format!("{}.changes", self.log_schema)
    }

    async fn start_log(&mut self, tables: &[Arc<Table>]) -> Fallible<()> {
        let is_hidden = self.connection.query("SET allow_system_table_mods = on").await.is_ok();
        let schema = if is_hidden { HIDDEN_SCHEMA } else { "locklab_undo" };
        self.log_schema = schema;
        self.connection.query(&create_log(schema)).await?;
        for (index, table) in tables.iter().enumerate().filter(|(_, table)| !table.is_view) {
            let quoted = &table.quoted;
            let record = format!("EXECUTE FUNCTION {schema}.record_change({index})");
            let sql = format!(
                "CREATE TRIGGER locklab_undo AFTER INSERT OR UPDATE OR DELETE ON {quoted} \
                 FOR EACH ROW {record}; \
                 CREATE TRIGGER locklab_undo_truncate BEFORE TRUNCATE ON {quoted} {record}; \
                 ALTER TABLE ONLY {quoted} ENABLE ALWAYS TRIGGER locklab_undo, \
                 ENABLE ALWAYS TRIGGER locklab_undo_truncate; \
                 {} WHERE (SELECT pg_table_size({}) <= {ORDERED_BYTES_MAX}) LIMIT {}",
                self.select_images(table),
                quote(quoted),
                ORDERED_ROWS_MAX + 1
            );
            let images = self.connection.texts(&sql).await?;
            if (2..=ORDERED_ROWS_MAX).contains(&images.len()) {
                self.ordered_seed.insert(index, images.into_iter().map(|[it]| it).collect());
            }
        }
        if is_hidden {
            self.connection
                .query(&format!("{HIDE_TRIGGERS}; RESET allow_system_table_mods"))
                .await?;
        }
        Ok(())
    }

    async fn stop_log(&mut self) -> Fallible<()> {
        self.ordered_seed.clear();
        self.sizes.clear();
        self.connection
            .query(&format!("DROP SCHEMA IF EXISTS {} CASCADE", self.log_schema))
            .await
            .map(drop)
    }

    fn release(&mut self) {
        self.connection = Connection::Closed;
    }

    async fn reconnect(&mut self) -> Fallible<()> {
        if self.connection.query("SELECT").await.is_ok() {
            return Ok(());
        }
        let name = &self.login.database;
        let [own, other] =
            [name, "postgres"].map(|name| self.login.url("postgres", self.address, name));
        self.connection = match Connection::open(&own, Dialect::Postgres).await {
            Ok(connection) => connection,
            Err(_) => {
                let create = format!("CREATE DATABASE {}", identifier(name));
                Connection::open(&other, Dialect::Postgres).await?.query(&create).await?;
                Connection::open(&own, Dialect::Postgres).await?
            }
        };
        self.connection.query(SESSION).await.map(drop)
    }

    async fn dump_schema(&mut self) -> Fallible<Vec<Definition>> {
        Ok(vec![Definition {
            sql: pg_dump::schema(&self.login, self.address).await?,
            ..Definition::default()
        }])
    }

    async fn load_schema(&mut self, dump: &[Definition]) -> Fallible<()> {
        for Definition { sql, .. } in dump {
            self.connection.query(&format!("{DROP_SCHEMAS};\n{sql}\nRESET ALL; {SESSION}")).await?;
        }
        Ok(())
    }

    fn write_rows(&self, _: usize, table: &Table, images: &[&str], is_insert: bool) -> Vec<String> {
        if is_insert {
            return vec![insert(table, images)];
        }
        let name = &table.quoted;
        // A table without a key may have more copies of a row than are to be deleted.
        vec![format!(
            "DELETE FROM ONLY {name} WHERE ctid = ANY (ARRAY(SELECT place FROM ( \
               SELECT t.ctid, gone.copies, row_number() OVER (PARTITION BY gone.image) FROM ONLY {name} t \
               JOIN (SELECT image, count(*) AS copies FROM unnest({}) image GROUP BY 1) gone \
               ON ROW(t.*)::text = gone.image) found (place, copies, copy) WHERE copy <= copies))",
            array(images)
        )]
    }

    /// Dead rows would slow every later scan of these tables, and of the log.
    async fn reload_seed(
        &mut self,
        tables: &[Arc<Table>],
        relations: &BTreeSet<usize>,
    ) -> Fallible<()> {
        self.ordered_seed.retain(|relation, _| !relations.contains(relation));
        let names = relations.iter().map(|relation| tables[*relation].quoted.clone());
        let names = Vec::from_iter(names.chain([self.log()])).join(", ");
        self.connection.query(&format!("VACUUM (SKIP_LOCKED) {names}")).await.map(drop)
    }

    async fn complete_log(&mut self, _: &[Arc<Table>]) -> Fallible<()> {
        Ok(())
    }

    /// A restored row would move to the end of its table, so a small table is written again.
    fn undo(&mut self, entries: &[LogEntry]) -> Vec<String> {
        let mut statements = Vec::new();
        let mut rewritten = BTreeSet::new();
        let mut compactions = Vec::new();
        for entry in entries {
            match self.ordered_seed.get(&entry.relation).filter(|_| entry.change.count < 0) {
                Some(images) if rewritten.insert(entry.relation) => {
                    let table = &entry.change.table;
                    statements.push(rewrite(table, images));
                    let seed: usize = images.iter().map(|it| it.len() + ROW_HEADER).sum();
                    let size = self.sizes.entry(entry.relation).or_insert(HALF_PAGE);
                    *size += 2 * seed;
                    if *size > HALF_PAGE {
                        *size = seed;
                        compactions.push(format!("VACUUM (FULL, SKIP_LOCKED) {}", table.quoted));
                    }
                }
                Some(_) => {}
                None => statements.extend(iter::repeat_n(
                    undo(entry),
                    entry.change.count.unsigned_abs() as usize,
                )),
            }
        }
        [transaction(&statements), compactions].concat()
    }

    /// PostgreSQL locks no gaps.
    fn purge(&self, _: &Table) -> Option<String> {
        None
    }

    fn shift_seed(&mut self, relation: usize, image: &str, count: i64) -> Vec<String> {
        self.ordered_seed.remove(&relation);
        vec![format!(
            "INSERT INTO {} VALUES ({relation}, {}, {})",
            self.log(),
            -count,
            quote(image)
        )]
    }

    async fn order_rows(
        &mut self,
        tables: &[Arc<Table>],
        relations: &BTreeSet<usize>,
    ) -> Fallible<()> {
        for &relation in relations {
            let table = &tables[relation];
            let keys = table
                .columns
                .iter()
                .filter(|column| column.is_key)
                .map(|column| format!("t.{}", identifier(&column.name)));
            let order = keys.chain(["1".to_owned()]).collect::<Vec<_>>().join(", ");
            let sql = format!(
                "{} WHERE (SELECT pg_table_size({}) <= {ORDERED_BYTES_MAX}) ORDER BY {order} LIMIT {}",
                self.select_images(table),
                quote(&table.quoted),
                ORDERED_ROWS_MAX + 1
            );
            let images: Vec<String> =
                self.connection.texts(&sql).await?.into_iter().map(|[image]| image).collect();
            if (2..=ORDERED_ROWS_MAX).contains(&images.len()) {
                self.connection.query(&rewrite(table, &images)).await?;
                self.sizes.remove(&relation);
                self.ordered_seed.insert(relation, images);
            }
        }
        Ok(())
    }

    fn select_images(&self, table: &Table) -> String {
        format!("SELECT ROW(t.*)::text FROM ONLY {} t", table.quoted)
    }

    fn parse_image(&self, _: &Table, image: &str) -> Row {
        parse_image(image)
    }

    fn advance_sequence(&self, _: &[Arc<Table>], name: &str, position: i64) -> Option<String> {
        Some(format!("SELECT setval({}, {position})", quote(name)))
    }

    fn advance_on_creation(&self, positions: &Positions) -> Option<String> {
        let rows =
            positions.iter().map(|(name, position)| format!("({}, {position})", quote(name)));
        let body = format!(
            "BEGIN PERFORM setval(objid::regclass, target) FROM pg_event_trigger_ddl_commands() \
             JOIN (VALUES {}) AS targets (name, target) ON object_identity = name \
             WHERE command_tag = 'CREATE SEQUENCE'; END",
            rows.collect::<Vec<_>>().join(", ")
        );
        Some(format!(
            "CREATE SCHEMA IF NOT EXISTS locklab_undo; \
             CREATE FUNCTION locklab_undo.advance() RETURNS event_trigger LANGUAGE plpgsql \
             SECURITY DEFINER AS {}; \
             CREATE EVENT TRIGGER locklab_undo ON ddl_command_end \
             EXECUTE FUNCTION locklab_undo.advance()",
            quote(&body)
        ))
    }

    fn unique_index(&self, table: &Table, columns: &[&str]) -> [String; 2] {
        let alter = format!("ALTER TABLE {}", table.quoted);
        let columns = columns.iter().map(|it| identifier(it)).collect::<Vec<_>>().join(", ");
        [
            format!("{alter} ADD CONSTRAINT locklab_fix UNIQUE ({columns})"),
            format!("{alter} DROP CONSTRAINT locklab_fix"),
        ]
    }

    async fn is_waiting(&mut self, session: u32) -> Fallible<bool> {
        let blockers =
            format!("pg_blocking_pids({session}) || pg_safe_snapshot_blocking_pids({session})");
        Ok(!self.connection.query(&format!("SELECT unnest({blockers})")).await?.is_empty())
    }
}

/// The values of a record, such as `(1,,"a ""b""")`.
fn parse_image(image: &str) -> Row {
    let fields = image.strip_circumfix('(', ')').unwrap_or_default();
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
fn undo(LogEntry { change, image, .. }: &LogEntry) -> String {
    let table = &change.table;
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

/// The statements that replace the rows of a table.
fn rewrite(table: &Table, images: &[String]) -> String {
    format!("DELETE FROM ONLY {}; {}", table.quoted, insert(table, images))
}

fn insert(table: &Table, images: &[impl AsRef<str>]) -> String {
    let name = &table.quoted;
    let (columns, _) = insert_lists(table, &vec![None; table.columns.len()], identifier, literal);
    format!(
        "INSERT INTO {name} ({columns}) OVERRIDING SYSTEM VALUE \
         SELECT {columns} FROM unnest({}::{name}[])",
        array(images)
    )
}

fn array(texts: &[impl AsRef<str>]) -> String {
    format!("ARRAY[{}]", Vec::from_iter(texts.iter().map(|text| quote(text.as_ref()))).join(","))
}

pub(super) fn identifier(name: &str) -> String {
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
