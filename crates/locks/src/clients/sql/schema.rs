//! Creates missing tables and validates existing ones, which may have been created with other
//! defaults, by hand, or for another user.

use tokio::time::{Duration, Instant};

use super::{
    Dialect,
    error::{FORBIDDEN, MISSING, Phase, has_code, server_status},
    private_tables::PrivateTables,
    probe::{Connection, step_timeout, within},
    session_settings::{Isolation, Settings},
    tables::{Table, Tables},
};
use crate::clients::status::ServerStatus;

/// How long it may take to create the tables.
const MIGRATION_TIMEOUT: Duration = Duration::from_secs(60);
/// The backoff after a refused migration. Each attempt leaves an error in the server's log.
const MIGRATION_RETRY: Duration = Duration::from_secs(10);

/// A table or a CHECK that was found: its name, what is wrong with it, and how many unique keys it
/// has.
type Row = (String, String, i64);

/// The codes of Postgres and MySQL for something that exists already: a table, a column, an index,
/// or something that another client is just making.
const ALREADY_EXISTS: &[&str] = &["42P07", "42701", "42710", "23505", "1050", "1060", "1061"];
/// What a server answers that reads a CHECK and forgets it: MySQL before 8.0.16, and MariaDB before
/// 10.2. These do not know the table `check_constraints` either.
const NO_CHECK_SUPPORT: &str = "1109";

const POSTGRES_SCHEMA_QUERY: &str = "SELECT CAST(c.relname AS TEXT), CASE \
        WHEN c.relkind NOT IN ('r', 'p') OR c.relpersistence = 't' \
            THEN 'not a permanent table' \
        WHEN c.relpersistence = 'u' THEN 'unlogged' \
        WHEN row_security_active(c.oid) THEN 'under row-level security' ELSE '' END, \
        (SELECT count(*) FROM pg_index i \
         WHERE i.indrelid = c.oid AND i.indisunique AND i.indisvalid AND i.indpred IS NULL) \
    FROM pg_class c WHERE c.relkind NOT IN ('i', 'I') AND pg_table_is_visible(c.oid) \
        AND c.relname LIKE 'locklab%' \
    UNION ALL SELECT CAST(k.conname AS TEXT), '', CAST(1 AS BIGINT) FROM pg_constraint k \
    WHERE k.contype = 'c' AND k.convalidated AND pg_table_is_visible(k.conrelid)";

/// MariaDB opens each table of the database whose name alone does not rule it out, and waits for
/// those that a client is altering. So each part has a condition on the name. MySQL opens none; its
/// table of CHECKs does not say to which tables they belong, nor whether they are enforced, which
/// in MariaDB they always are.
const MYSQL_SCHEMA_QUERY: &str = "SELECT CAST(t.table_name AS CHAR), \
        CAST(IF(t.engine = 'InnoDB', '', COALESCE(t.engine, 'a view')) AS CHAR), \
        (SELECT COUNT(DISTINCT s.index_name) FROM information_schema.statistics s \
         WHERE s.table_schema = DATABASE() AND s.table_name LIKE 'locklab%' \
             AND s.table_name = t.table_name AND s.non_unique = 0) \
    FROM information_schema.tables t \
    WHERE t.table_schema = DATABASE() AND t.table_name LIKE 'locklab%' \
    UNION ALL SELECT CAST(k.constraint_name AS CHAR), '', 1 \
    FROM information_schema.check_constraints k WHERE k.constraint_schema = DATABASE() \
        /*M!100222 AND k.table_name LIKE 'locklab%' */ \
        /*!80016 AND k.constraint_name IN (SELECT c.constraint_name \
            FROM information_schema.table_constraints c WHERE c.constraint_schema = DATABASE() \
                AND c.constraint_type = 'CHECK' AND c.enforced = 'YES') */";

/// Whether a refused migration is to be tried again.
pub(super) fn is_migration_due(settings: &Settings) -> bool {
    let refusal = settings.refused_migration.read();
    refusal.as_ref().is_some_and(|(at, _)| at.elapsed() >= MIGRATION_RETRY)
}

impl Tables {
    /// Checks that all tables exist, have the right definition, and are writable. Creates what is
    /// missing. A user who may not create or use the tables of later files keeps those of the first.
    ///
    /// # Errors
    /// The tables are unusable; the status gives the reason.
    pub(super) async fn check(
        &self,
        connection: &mut Connection,
        settings: &Settings,
        timeout: Duration,
    ) -> Result<(), ServerStatus> {
        let recent = settings.refused_migration.read().clone();
        let refusal = match recent.filter(|_| !is_migration_due(settings)) {
            Some(refusal) => refusal,
            None => match self.check_all(connection, settings, timeout).await {
                Err(ServerStatus::Refusing(reason))
                    if self.files.len() > 1 && settings.private_tables().is_none() =>
                {
                    (Instant::now(), reason)
                }
                checked => {
                    *settings.refused_migration.write() = None;
                    return checked;
                }
            },
        };
        let checked = self.of_first_file().check_all(connection, settings, timeout).await;
        *settings.refused_migration.write() = checked.is_ok().then_some(refusal);
        checked
    }

    fn of_first_file(&self) -> Self {
        let count = self.tables.iter().take_while(|it| self.files[0].contains(it.name)).count();
        Self { files: &self.files[..1], tables: &self.tables[..count], checks: self.checks }
    }

    async fn check_all(
        &self,
        connection: &mut Connection,
        settings: &Settings,
        timeout: Duration,
    ) -> Result<(), ServerStatus> {
        let limit = step_timeout(timeout);
        let Some(missing) = within(limit, self.missing(connection, settings, timeout)).await?
        else {
            return Ok(());
        };
        if let Some(private) = settings.private_tables() {
            if private.have_existed() {
                return Err(ServerStatus::Refusing(missing.into()));
            }
            // They must not be created unless they can be dropped. MySQL checks that privilege
            // even for tables that do not exist.
            within(limit, drop_tables(connection, private)).await?;
        }
        let migrated = within(MIGRATION_TIMEOUT, self.migrate(connection, settings)).await;
        if let (Err(_), Some(private)) = (&migrated, settings.private_tables()) {
            // MySQL keeps the tables that it has created before the error.
            within(limit, drop_tables(connection, private)).await.ok();
        }
        migrated?;
        match within(limit, self.missing(connection, settings, timeout)).await? {
            None => Ok(()),
            Some(missing) => Err(ServerStatus::Refusing(
                format!(
                    "{missing}, even after Locklab tried to create it. Restore it, or drop the table"
                )
                .into(),
            )),
        }
    }

    /// What is missing, if anything is. The text names it.
    async fn missing(
        &self,
        connection: &mut Connection,
        settings: &Settings,
        timeout: Duration,
    ) -> Result<Option<String>, ServerStatus> {
        let begin = settings.begin(connection.dialect(), Isolation::ReadCommitted, timeout);
        let query = match connection.dialect() {
            Dialect::Postgres => POSTGRES_SCHEMA_QUERY,
            Dialect::MySql => MYSQL_SCHEMA_QUERY,
        };
        let found: Result<Vec<Row>, _> = match connection.run(&begin).await {
            Ok(()) => connection.rows(query).await,
            Err(error) => Err(error),
        };
        let rows = match found {
            Err(error) if has_code(&error, &[NO_CHECK_SUPPORT]) => {
                let reason = "this version ignores CHECK constraints. Use MySQL 8.0.16, MariaDB \
                    10.2.22 or later";
                return Err(ServerStatus::Unfit(reason.into()));
            }
            found => found.map_err(|error| server_status(&error, Phase::Probe))?,
        };
        settings.choose_tables(rows.iter().map(|(name, ..)| name.as_str()));
        let missing = self.compare(&rows, settings)?;
        let probed = match missing {
            Some(_) => Ok(()),
            None => connection.run(&settings.with_table_names(&self.write_probe_sql())).await,
        };
        let missing = match probed {
            Err(error) if has_code(&error, MISSING) => Some(error.to_string()),
            Err(error) => return Err(connection.explain(&error, Phase::Probe).await),
            Ok(()) => missing,
        };
        if let (Some(private), None) = (settings.private_tables(), &missing) {
            private.set_have_existed();
        }
        let rollback = connection.run("ROLLBACK").await;
        rollback.map_err(|error| server_status(&error, Phase::Probe)).map(|()| missing)
    }

    /// What is missing among the tables and CHECKs that were found.
    fn compare(&self, rows: &[Row], settings: &Settings) -> Result<Option<String>, ServerStatus> {
        let find = |name: &str| {
            let name = settings.with_table_names(name);
            rows.iter().find(|(found, ..)| *found == name)
        };
        let others = self.tables.iter().filter_map(|table| find(table.name));
        let others: Vec<&Row> = others.filter(|(_, kind, _)| !kind.is_empty()).collect();
        if let Some((name, kind, _)) = others.first() {
            let (harm, _) = fix(kind);
            let each =
                |(name, kind, _): &&Row| fix(kind).1.replace("TABLE", &format!("TABLE {name}"));
            let fixes: Vec<String> = others.iter().map(each).collect();
            let reason = format!(
                "table {name} is {kind}, and {harm}. Run {} and reset your products",
                fixes.join(" ")
            );
            return Err(ServerStatus::Unfit(reason.into()));
        }
        let lacks = |table: &&Table| find(table.name).is_none_or(|(.., keys)| *keys < table.keys);
        let table = self.tables.iter().find(lacks).map(|table| match find(table.name) {
            None => format!("table {} is missing", table.name),
            Some(_) => format!("table {} lacks a unique key", table.name),
        });
        let check = self.checks.iter().find(|name| find(name).is_none());
        Ok(table.or_else(|| {
            check.map(|name| format!("the CHECK constraint {name} is missing or not enforced"))
        }))
    }

    /// A statement for every kind of change, which changes no row.
    fn write_probe_sql(&self) -> String {
        let of = |&Table { name, columns, .. }: &Table| {
            let first = columns.split(',').next().unwrap_or_default();
            format!(
                "INSERT INTO {name} ({columns}) SELECT {columns} FROM {name} WHERE 1 = 0; \
                 UPDATE {name} SET {first} = {first} WHERE 1 = 0; DELETE FROM {name} WHERE 1 = 0; "
            )
        };
        self.tables.iter().map(of).collect()
    }

    /// Creates what is missing. Safe to run concurrently: existing objects are left unchanged.
    async fn migrate(
        &self,
        connection: &mut Connection,
        settings: &Settings,
    ) -> Result<(), ServerStatus> {
        for file in self.files {
            let file = &*settings.with_table_names(file);
            // A message with several statements is one transaction in Postgres: either all of a
            // file is carried out, or nothing. MySQL commits each change of a table at once.
            let statements: Vec<String> = match connection.dialect() {
                Dialect::Postgres => {
                    vec![settings.before(Duration::ZERO, MIGRATION_TIMEOUT / 2) + file]
                }
                Dialect::MySql => file.split_inclusive(";\n").map(str::to_owned).collect(),
            };
            for statement in statements {
                match connection.run(&statement).await {
                    Err(error) if has_code(&error, ALREADY_EXISTS) => {}
                    Err(error) => return Err(connection.explain(&error, Phase::Migrate).await),
                    Ok(()) => {}
                }
            }
        }
        Ok(())
    }
}

async fn drop_tables(
    connection: &mut Connection,
    private: &PrivateTables,
) -> Result<(), ServerStatus> {
    connection.run(&private.drop_sql()).await.map_err(|error| match has_code(&error, FORBIDDEN) {
        true => ServerStatus::Refusing(
            "the database user needs DROP on the database, to remove the tables of this run. With \
             the tables that `locklab serve` creates, a race needs none of its own"
                .into(),
        ),
        false => server_status(&error, Phase::Probe),
    })
}

/// What is wrong with a table of this kind, and the statement that alters it, without its name.
fn fix(kind: &str) -> (&'static str, &'static str) {
    match kind {
        "unlogged" => ("would be empty after a crash", "ALTER TABLE SET LOGGED;"),
        "under row-level security" => {
            ("may hide rows from this user", "ALTER TABLE DISABLE ROW LEVEL SECURITY;")
        }
        "not a permanent table" => ("does not persist data", "ALTER TABLE RENAME TO another_name;"),
        "a view" => ("does not persist data", "RENAME TABLE TO another_name;"),
        _ => (
            "has no transactions, so failed writes would not roll back",
            "ALTER TABLE ENGINE=InnoDB;",
        ),
    }
}
