//! An embedded MySQL or MariaDB server, whichever comes first in `PATH`.
//!
//! The server listens on a loopback port, which every user of this machine can reach. So clients
//! need a password, and can use only one database. `root`, who could write files, can only connect
//! through a socket in a folder that is closed to others. The settings for durability are the
//! defaults, so that measurements show what durability costs.

use std::{io, path::Path};

use sqlx::{AssertSqlSafe, Connection, Executor, MySqlConnection};

use super::{
    Embedded, EmbeddedError, SOCKET_PATH_MAX, StopMode,
    account::Account,
    folder, free_address, on_free_ports,
    programs::{self, Program},
    random_token, snapshot,
};

const MARIADB: &str = "mariadbd";
const MYSQL: &str = "mysqld";
/// The commands that initialize a data directory, in which `$1` is the server. Without the option
/// about authentication, `root` would need the system's user of that name instead of a password.
const MARIADB_INIT: &str = "mariadb-install-db --no-defaults \
     --auth-root-authentication-method=normal --skip-name-resolve --skip-test-db";
const MYSQL_INIT: &str = r#""$1" --no-defaults --initialize-insecure"#;
/// A program that `mariadb-install-db` needs. Distributions package it with the clients.
const MARIADB_HELPER: &str = "my_print_defaults";
/// MariaDB and MySQL run as root only if configured to. Their packages create this user.
const SYSTEM_USER: &str = "mysql";

const MISSING: &str = "MySQL or MariaDB is not installed. Install one (Debian, Ubuntu: apt-get \
    install mariadb-server-core mariadb-client-core; macOS: brew install mariadb)";
const NO_HELPER: &str = "MariaDB is installed without my_print_defaults, which mariadb-install-db \
    needs. Install my_print_defaults (Debian, Ubuntu: apt-get install mariadb-server-core \
    mariadb-client-core; macOS: brew install mariadb)";

/// `$0` is the data folder, `$1` the command that fills it, and the rest is the server's command.
///
/// The server carries out `init.sql` before it takes connections. The right PROCESS lets the user
/// see who waits for a row.
///
/// Filling and serving get a folder of their own for temporary tables. A MariaDB that starts
/// removes the temporary tables that it finds: in a shared folder, these may belong to another
/// server that is just being filled, and that would fail. The command that fills the folder ignores
/// signals, so on TERM the shell kills all processes below it.
///
/// Both paths are relative: `mariadb-install-db` splits the data directory at blanks, and the
/// server splits `TMPDIR` at colons.
const START: &str = r#"
cd "${0%/*}" && mkdir files && export TMPDIR=. && cat >init.sql <<SQL || exit
CREATE DATABASE locklab COLLATE utf8mb4_bin;
CREATE USER 'locklab'@'127.0.0.1' IDENTIFIED BY '$PASSWORD';
GRANT ALL ON $DATABASES.* TO 'locklab'@'127.0.0.1';
GRANT PROCESS ON *.* TO 'locklab'@'127.0.0.1';
DROP USER IF EXISTS 'root'@'127.0.0.1';
DROP USER IF EXISTS 'root'@'::1';
SQL
unset PASSWORD DATABASES
fill=$1
shift
below() { for it in $(cat /proc/$1/task/*/children); do echo $it; below $it; done; }
trap 'kill -KILL $(below $$); wait; exit 1' TERM
eval "$fill" '--datadir="./${0##*/}"' &
wait $! && exec "$@"
"#;

/// Like [`START`], for a data folder that exists.
const RESUME: &str =
    r#"cd "${0%/*}" && mkdir files && export TMPDIR=. && : >init.sql && shift && exec "$@""#;

/// Where the data of a server comes from.
#[derive(Clone, Copy)]
enum Origin<'a> {
    /// A new database, with privileges on these databases.
    Grant(&'a str),
    Snapshot(&'a Path),
}

/// Settings that keep an embedded server small and separate. MySQL and MariaDB ignore settings that
/// begin with `loose` if they do not know them.
const SETTINGS: [&str; 9] = [
    "--bind-address=127.0.0.1",
    // Otherwise MySQL opens a second, unused port.
    "--loose-mysqlx=0",
    "--skip-name-resolve",
    // Several Locklab processes, each with its pools, and the tests share one server.
    "--max-connections=500",
    // Each product is only one row, so little memory is enough.
    "--innodb-buffer-pool-size=32M",
    // The folder may be in memory. The next line is the same setting by the name that MySQL uses.
    "--loose-innodb-log-file-size=32M",
    "--loose-innodb-redo-log-capacity=32M",
    // The statistics would take more memory than all the rest.
    "--performance-schema=0",
    // There are no replicas that would read the log.
    "--skip-log-bin",
];

/// Starts a MySQL or MariaDB on a free loopback port, in a temporary folder, with an empty database
/// `locklab`. Waits until the server answers.
///
/// # Errors
/// No such server is installed, a part of it is missing, or it did not start.
pub async fn start() -> Result<Embedded, EmbeddedError> {
    start_with(&[]).await
}

/// Starts a MySQL or MariaDB with additional settings, written as on its command line.
///
/// # Errors
/// No such server is installed, a part of it is missing, or it did not start.
pub async fn start_with(settings: &[&str]) -> Result<Embedded, EmbeddedError> {
    launch(Origin::Grant("locklab"), settings).await
}

/// Like [`start_with`], with a user who has every privilege, as migrations that create databases
/// require.
///
/// # Errors
/// No such server is installed, a part of it is missing, or it did not start.
pub async fn start_with_superuser(settings: &[&str]) -> Result<Embedded, EmbeddedError> {
    launch(Origin::Grant("*"), settings).await
}

/// Starts a MySQL or MariaDB on a copy of the data that [`snapshot::save`] has saved.
///
/// # Errors
/// No such server is installed, the snapshot cannot be read, or the server did not start.
pub async fn start_from(snapshot: &Path, settings: &[&str]) -> Result<Embedded, EmbeddedError> {
    launch(Origin::Snapshot(snapshot), settings).await
}

/// The product and version of the server that would be started.
#[must_use]
pub fn installed_version() -> Option<String> {
    programs::version(&installed()?.path)
}

/// Whether a server is installed, with the programs that it needs.
#[must_use]
pub fn is_installed() -> bool {
    installed().is_some_and(|it| it.name != MARIADB || programs::is_installed(MARIADB_HELPER))
}

fn installed() -> Option<Program> {
    // MariaDB also installs itself as `mysqld`, but is initialized in another way.
    let is_alias = |server: &Program| {
        server.name == MYSQL
            && programs::version(&server.path).is_some_and(|it| it.starts_with("MariaDB"))
    };
    let found = programs::search(&[MARIADB, MYSQL], vec![programs::SBIN.into()]);
    let account = Account::unprivileged(SYSTEM_USER).unwrap_or(Account::Current);
    programs::first_executable(found.filter(|server| !is_alias(server)), &account)
}

async fn launch(origin: Origin<'_>, settings: &[&str]) -> Result<Embedded, EmbeddedError> {
    let Program { name: program, path: server } =
        installed().ok_or(EmbeddedError::NotInstalled(MISSING))?;
    let init = if program == MARIADB { MARIADB_INIT } else { MYSQL_INIT };
    if program == MARIADB && !programs::is_installed(MARIADB_HELPER) {
        return Err(EmbeddedError::NotInstalled(NO_HELPER));
    }
    on_free_ports(|| start_once(program, &server, init, origin, settings)).await
}

async fn start_once(
    program: &'static str,
    server: &str,
    init: &str,
    origin: Origin<'_>,
    settings: &[&str],
) -> Result<Embedded, EmbeddedError> {
    let failed = |source| EmbeddedError::Start { program, source };
    let address = free_address(program)?;
    let folder = folder(program)?;
    // In a container there may be no such user. Then the server runs as root.
    let account = Account::unprivileged(SYSTEM_USER);
    let as_root = if account.is_none() { vec!["--user=root".to_owned()] } else { Vec::new() };
    let account = account.unwrap_or(Account::Current);
    let home = account.folder(folder.path()).map_err(failed)?;
    let (script, password, databases) = match origin {
        Origin::Grant(databases) => (START, random_token(), databases),
        Origin::Snapshot(snapshot) => {
            snapshot::restore(snapshot, &home, &account).await.map_err(failed)?;
            (RESUME, snapshot::password(snapshot).map_err(failed)?, "")
        }
    };
    let path = |name: &str| home.join(name).display().to_string();
    // With a longer path, the server does not start. A name without a path is in its data folder.
    let socket = Some(path("socket")).filter(|path| path.len() <= SOCKET_PATH_MAX);
    let socket = socket.unwrap_or_else(|| "socket".to_owned());
    let init = [&[init.to_owned()], as_root.as_slice()].concat().join(" ");
    let mut command = account.run_as_prefix();
    command.extend(["sh", "-c", script, &path("data"), &init, server].map(str::to_owned));
    command.push("--no-defaults".to_owned());
    command.extend([
        format!("--datadir={}", path("data")),
        format!("--init-file={}", path("init.sql")),
        format!("--pid-file={}", path("pid")),
        // The only folder that SQL statements can read or write, and it is empty.
        format!("--secure-file-priv={}", path("files")),
        format!("--socket={socket}"),
        format!("--port={}", address.port()),
    ]);
    command.extend(SETTINGS.iter().chain(settings).map(|it| (*it).to_owned()));
    command.extend(as_root);
    let url = format!("mysql://locklab:{password}@{address}/locklab");
    let variables = [("PASSWORD", password), ("DATABASES", databases.to_owned())];
    let version = programs::version(server);
    let stop_mode = StopMode::KillAfterChildren;
    let server = Embedded::spawn(variables, program, address, url, stop_mode, folder, &command);
    let server = server.await?.with_version(version);
    server.wait_until_ready(async |server| is_own_server(server, &socket).await).await
}

/// Terminates every session of Locklab's user except its own.
///
/// # Errors
/// The server rejected the command, or did not respond.
pub async fn end_sessions(server: &Embedded) -> io::Result<()> {
    let result = async {
        let mut conn = MySqlConnection::connect(&server.url()).await?;
        let others = "SELECT CAST(id AS SIGNED) FROM information_schema.processlist \
                      WHERE user = 'locklab' AND id <> connection_id()";
        let others: Vec<i64> = sqlx::query_scalar(others).fetch_all(&mut conn).await?;
        for id in others {
            // An error means that the session has already ended.
            conn.execute(AssertSqlSafe(format!("KILL {id}"))).await.ok();
        }
        Ok(())
    };
    result.await.map_err(|error: sqlx::Error| io::Error::other(error))
}

/// Whether the server that answers is the one that was started: another program may have taken its
/// port. Only the right server knows our password and has this socket.
async fn is_own_server(server: &Embedded, socket: &str) -> bool {
    let query = async {
        let mut conn = MySqlConnection::connect(&server.url()).await?;
        sqlx::query_scalar::<_, String>("SELECT @@socket").fetch_one(&mut conn).await
    };
    query.await.is_ok_and(|actual| actual == socket)
}
