//! An embedded PgBouncer in front of an embedded PostgreSQL. Clients of this connection pooler
//! share database sessions, usually for one transaction at a time.

use std::{io, str::FromStr};

use sqlx::{
    Connection, PgConnection, Row,
    postgres::{PgConnectOptions, PgRow},
};
use strum::IntoStaticStr;

use super::{
    Embedded, EmbeddedError, StopMode, account::Account, folder, free_address, on_free_ports,
    programs,
};

const PROGRAM: &str = "pgbouncer";
/// PgBouncer refuses to run as root. Its package creates this user.
const SYSTEM_USER: &str = "postgres";

const MISSING: &str = "PgBouncer is not installed (Debian, Ubuntu: apt-get install pgbouncer; \
    macOS: brew install pgbouncer)";
const NO_USER: &str = "PgBouncer cannot run as root, and there is no postgres user to run it. Run \
    locklab as another user";

/// `$0` is the file for the configuration, and `$1` the program.
const START: &str = r#"
printf %s "$CONFIGURATION" >"$0" && printf %s "$USERS" >"$0.users" || exit
unset CONFIGURATION USERS && exec "$1" "$0"
"#;

/// How long a client keeps a session of the database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum PoolMode {
    /// Until the client disconnects.
    Session,
    /// Until the client's transaction ends.
    Transaction,
    /// Until the client's statement ends.
    Statement,
}

/// Starts a PgBouncer on a free loopback port, with at most `sessions` sessions to each database of
/// `postgres`. Waits until it answers. Clients find the same databases under the same names.
///
/// # Errors
/// PgBouncer is not installed, or did not start.
pub async fn start(
    postgres: &Embedded,
    sessions: u32,
    pool_mode: PoolMode,
) -> Result<Embedded, EmbeddedError> {
    let account = Account::unprivileged(SYSTEM_USER);
    let found = programs::search(&[PROGRAM], vec![programs::SBIN.into()]);
    let program = programs::first_executable(found, account.as_ref().unwrap_or(&Account::Current));
    let program = program.ok_or(EmbeddedError::NotInstalled(MISSING))?.path;
    let account = account.ok_or(EmbeddedError::NotInstalled(NO_USER))?;
    on_free_ports(|| start_once(postgres, (sessions, pool_mode), &program, &account)).await
}

async fn start_once(
    postgres: &Embedded,
    (sessions, pool_mode): (u32, PoolMode),
    program: &str,
    account: &Account,
) -> Result<Embedded, EmbeddedError> {
    let failed = |source| EmbeddedError::Start { program: PROGRAM, source };
    let address = free_address(PROGRAM)?;
    let folder = folder(PROGRAM)?;
    let file = account.folder(folder.path()).map_err(failed)?.join("pgbouncer.ini");
    let file = file.display().to_string();
    let mode: &str = pool_mode.into();
    // Clients need the user and password of the embedded PostgreSQL. Other settings are defaults.
    let password = postgres.password();
    let url = postgres.url().replace(&postgres.address().to_string(), &address.to_string());
    let configuration = format!(
        "[databases]\n\
         * = host={} port={} user=locklab password={password}\n\
         [pgbouncer]\n\
         listen_addr = {}\n\
         listen_port = {}\n\
         unix_socket_dir =\n\
         auth_type = scram-sha-256\n\
         auth_file = {file}.users\n\
         admin_users = locklab\n\
         pool_mode = {mode}\n\
         default_pool_size = {sessions}\n\
         max_client_conn = 500\n",
        postgres.address().ip(),
        postgres.address().port(),
        address.ip(),
        address.port(),
    );
    let mut command = account.run_as_prefix();
    command.extend(["sh", "-c", START, &file, program].map(str::to_owned));
    let users = format!("\"locklab\" \"{password}\"\n");
    let variables = [("CONFIGURATION", configuration), ("USERS", users)];
    let pooler =
        Embedded::spawn(variables, PROGRAM, address, url, StopMode::Kill, folder, &command);
    pooler.await?.wait_until_ready(async |pooler| is_own_server(pooler, &file).await).await
}

/// How many clients are connected, without the one that asks.
///
/// # Errors
/// PgBouncer did not answer.
pub async fn clients(pooler: &Embedded) -> io::Result<usize> {
    let rows = console(pooler, "SHOW CLIENTS").await.map_err(io::Error::other)?;
    let is_console = |row: &&PgRow| has_value(row, "database", "pgbouncer");
    Ok(rows.len() - rows.iter().filter(is_console).count())
}

/// Connects to a database, or to `pgbouncer`, the console. The client must not set the precision of
/// numbers: PgBouncer refuses that, because a shared session cannot keep such a setting.
///
/// # Errors
/// PgBouncer refused the connection, or did not respond.
pub async fn connect(pooler: &Embedded, database: &str) -> sqlx::Result<PgConnection> {
    let client = PgConnectOptions::from_str(&pooler.url)?.database(database);
    let client = client.extra_float_digits(None);
    PgConnection::connect_with(&client).await
}

/// Sends a command to the console, which only knows the simple query protocol.
async fn console(pooler: &Embedded, command: &'static str) -> sqlx::Result<Vec<PgRow>> {
    let mut conn = connect(pooler, "pgbouncer").await?;
    sqlx::raw_sql(command).fetch_all(&mut conn).await
}

fn has_value(row: &PgRow, column: &str, text: &str) -> bool {
    row.try_get::<&str, _>(column).is_ok_and(|found| found == text)
}

/// Whether the PgBouncer that answers is the one that was started: another program may have taken
/// its port. Only the right one has read our file.
async fn is_own_server(pooler: &Embedded, file: &str) -> bool {
    let is_file = |row: &PgRow| has_value(row, "key", "conffile") && has_value(row, "value", file);
    console(pooler, "SHOW CONFIG").await.is_ok_and(|rows| rows.iter().any(is_file))
}
