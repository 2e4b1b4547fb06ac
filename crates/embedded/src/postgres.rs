//! An embedded PostgreSQL server, from `PATH` or a distribution package.
//!
//! The server listens on a loopback port, which every user of this machine can reach. So clients
//! need a password, and can use only one database. A superuser, who could run programs, can connect
//! only after [`start_with_superuser`]. The settings for durability are the defaults, so that
//! measurements show what durability costs.

pub mod standby;

use std::{
    fs, io,
    path::{Path, PathBuf},
    process::Stdio,
};

use nix::sys::signal::{self, Signal};
use sqlx::{Connection, Executor, PgConnection};
use tokio::process::Command;

use super::{
    Embedded, EmbeddedError, StopMode,
    account::Account,
    clean_env, folder, free_address, on_free_ports,
    programs::{self, Program},
    random_token, snapshot,
};
use locklab_proc as proc;

const PROGRAM: &str = "postgres";
/// The name of the data folder, in the folder of the server's account.
const DATA: &str = "data";
/// The program that creates the data folder.
const INITDB: &str = "initdb";
/// The folders in which packages keep a folder for each version, and how the names of those begin.
/// The packages are Debian's, those of PostgreSQL itself for Red Hat, and Homebrew's, which has
/// another place on each kind of processor. Their programs are not in the `PATH`.
const VERSIONS: [(&str, &str); 4] = [
    ("/usr/lib/postgresql", ""),
    ("/usr", "pgsql-"),
    ("/opt/homebrew/opt", "postgresql@"),
    ("/usr/local/opt", "postgresql@"),
];
/// PostgreSQL refuses to run as root. Its package creates this user.
const SYSTEM_USER: &str = "postgres";

const MISSING: &str = "PostgreSQL is not installed. Install it (Debian, Ubuntu: apt-get install \
    postgresql; macOS: brew install postgresql)";
const NO_USER: &str = "PostgreSQL cannot run as root, and there is no postgres user to run it. Run \
    locklab as another user";

/// `$0` is the data folder, `$1` the program that creates it, and the rest the server's command.
///
/// Until the server runs, its data need not survive a crash, so nothing waits for the disk. On
/// TERM, the shell ends the running program, which then cleans up; if it were killed, it would
/// leave shared memory behind. The user is created in single-user mode, when no client can connect
/// yet. It may replicate, but `ACCESS` denies replication connections unless there is to be a
/// standby. The locale C is the only one that every system has.
const START: &str = r#"
cd "${0%/*}" && initdb=$1 && shift || exit
trap 'kill $! && wait $!; exit 1' TERM
"$initdb" --pgdata="$0" --username=postgres --auth=reject --encoding=UTF8 \
  --locale=C --no-sync &
wait $! && printf '%s\n' "$ACCESS" >"$0/pg_hba.conf" || exit
"$1" --single -F -c password_encryption=scram-sha-256 -D "$0" postgres <<SQL &
CREATE ROLE locklab LOGIN $RIGHTS PASSWORD '$PASSWORD'
CREATE DATABASE locklab OWNER locklab
SQL
wait $! && unset ACCESS PASSWORD RIGHTS && exec "$@"
"#;

/// Like [`START`], for a data folder that exists.
const RESUME: &str = r#"cd "${0%/*}" && shift && exec "$@""#;

/// Who may connect, as a line of `pg_hba.conf`.
const HBA_RULE: &str = "host locklab locklab 127.0.0.1/32 scram-sha-256";

/// Settings that keep an embedded server small and separate.
const SETTINGS: [&str; 7] = [
    "listen_addresses=127.0.0.1",
    // No Unix sockets: by default, they would be outside of the server's folder.
    "unix_socket_directories=",
    // Several Locklab processes, each with its pools, and the tests share one server.
    "max_connections=500",
    // Each product is only one row, so little memory is enough.
    "shared_buffers=32MB",
    // The folder may be in memory.
    "max_wal_size=256MB",
    // With the other types, a killed server leaves its shared memory behind.
    "dynamic_shared_memory_type=mmap",
    // Clients receive their errors. Logging each with its statement would grow the log for as long
    // as row lock waits time out.
    "log_min_messages=log",
];

/// Starts a PostgreSQL on a free loopback port, in a temporary folder, with an empty database
/// `locklab`. Waits until the server answers.
///
/// # Errors
/// PostgreSQL is not installed, or did not start.
pub async fn start() -> Result<Embedded, EmbeddedError> {
    start_with(HBA_RULE, &[]).await
}

/// The directory of the server: the first in `PATH`, or else the newest of a package.
fn directory(account: &Account) -> Option<PathBuf> {
    let parent = |server: &Program| Path::new(&server.path).parent().map(Path::to_owned);
    let servers = programs::search(&[PROGRAM], versions(&VERSIONS)).filter(|server| {
        parent(server).is_some_and(|directory| programs::is_installed(&path(&directory, INITDB)))
    });
    parent(&programs::first_executable(servers, account)?)
}

/// The folders of programs at places such as [`VERSIONS`], the newest version first.
fn versions(places: &[(&str, &str)]) -> Vec<PathBuf> {
    let mut found: Vec<(Vec<u32>, PathBuf)> = Vec::new();
    for (place, prefix) in places {
        for entry in fs::read_dir(place).into_iter().flatten().flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            let version = name.strip_prefix(prefix).unwrap_or_default();
            let version: Result<Vec<u32>, _> = version.split('.').map(str::parse).collect();
            if let Ok(version) = version {
                found.push((version, entry.path().join("bin")));
            }
        }
    }
    found.sort();
    found.into_iter().rev().map(|(_, folder)| folder).collect()
}

/// The command for a program: the one beside the server, which has the same version, or else the
/// one in `PATH`.
fn path(folder: &Path, program: &str) -> String {
    let beside = folder.join(program);
    if beside.exists() { beside.display().to_string() } else { program.to_owned() }
}

/// How the data folder of a server is made, and what is told to those who make it.
struct Origin<'a> {
    /// The script that makes it and then becomes the server. `$0` is the folder, `$1` the program
    /// that makes it, and the rest the server's command.
    script: &'a str,
    creator: &'a str,
    variables: Vec<(&'static str, String)>,
    password: &'a str,
    /// Settings beside [`SETTINGS`].
    settings: &'a [&'a str],
    /// Is copied to the data folder before the script runs.
    snapshot: Option<&'a Path>,
}

/// Starts a PostgreSQL with additional settings, which lets in whom `access` names, in lines of
/// `pg_hba.conf`.
///
/// # Errors
/// PostgreSQL is not installed, or did not start.
pub async fn start_with(access: &str, settings: &[&str]) -> Result<Embedded, EmbeddedError> {
    start_with_rights(access, "REPLICATION", settings).await
}

/// Starts a PostgreSQL with additional settings, whose user is a superuser, as migrations that
/// create extensions or databases require.
///
/// # Errors
/// PostgreSQL is not installed, or did not start.
pub async fn start_with_superuser(settings: &[&str]) -> Result<Embedded, EmbeddedError> {
    start_with_rights("host all all 127.0.0.1/32 scram-sha-256", "SUPERUSER", settings).await
}

async fn start_with_rights(
    access: &str,
    rights: &str,
    settings: &[&str],
) -> Result<Embedded, EmbeddedError> {
    let password = &*random_token();
    let variables = [("ACCESS", access), ("PASSWORD", password), ("RIGHTS", rights)];
    let variables = variables.map(|(name, value)| (name, value.to_owned())).to_vec();
    let snapshot = None;
    launch(&Origin { script: START, creator: INITDB, variables, password, settings, snapshot })
        .await
}

/// Starts a PostgreSQL on a copy of the data that [`snapshot::save`] has saved.
///
/// # Errors
/// PostgreSQL is not installed, the snapshot cannot be read, or the server did not start.
pub async fn start_from(snapshot: &Path, settings: &[&str]) -> Result<Embedded, EmbeddedError> {
    let failed = |source| EmbeddedError::Start { program: PROGRAM, source };
    launch(&Origin {
        script: RESUME,
        creator: INITDB,
        variables: Vec::new(),
        password: &snapshot::password(snapshot).map_err(failed)?,
        settings,
        snapshot: Some(snapshot),
    })
    .await
}

/// The product and version of the server that would be started.
#[must_use]
pub fn installed_version() -> Option<String> {
    programs::version(&path(&installed().ok()?.0, PROGRAM))
}

/// Whether the programs of a server are installed.
#[must_use]
pub fn is_installed() -> bool {
    directory(&Account::Current).is_some()
}

async fn launch(origin: &Origin<'_>) -> Result<Embedded, EmbeddedError> {
    let (programs, account) = installed()?;
    on_free_ports(|| launch_once(&programs, &account, origin)).await
}

/// The folder of the programs, and the account under which they run.
fn installed() -> Result<(PathBuf, Account), EmbeddedError> {
    let account = Account::unprivileged(SYSTEM_USER);
    let programs = directory(account.as_ref().unwrap_or(&Account::Current));
    let programs = programs.ok_or(EmbeddedError::NotInstalled(MISSING))?;
    Ok((programs, account.ok_or(EmbeddedError::NotInstalled(NO_USER))?))
}

async fn launch_once(
    programs: &Path,
    account: &Account,
    origin: &Origin<'_>,
) -> Result<Embedded, EmbeddedError> {
    let failed = |source| EmbeddedError::Start { program: PROGRAM, source };
    let address = free_address(PROGRAM)?;
    let folder = folder(PROGRAM)?;
    let home = account.folder(folder.path()).map_err(failed)?;
    if let Some(snapshot) = origin.snapshot {
        snapshot::restore(snapshot, &home, account).await.map_err(failed)?;
    }
    let data = home.join(DATA);
    let lock_file = data.join("postmaster.pid");
    let data = data.display().to_string();
    let port = format!("port={}", address.port());
    let mut command = account.run_as_prefix();
    command.extend(["sh", "-c", origin.script, &data].map(str::to_owned));
    command.extend([origin.creator, PROGRAM].map(|program| path(programs, program)));
    command.extend(["-D".to_owned(), data]);
    for setting in SETTINGS.iter().chain(origin.settings).chain([&port.as_str()]) {
        command.extend(["-c", *setting].map(str::to_owned));
    }
    let url = format!("postgres://locklab:{}@{address}/locklab", origin.password);
    let variables = origin.variables.iter().cloned();
    let server =
        Embedded::spawn(variables, PROGRAM, address, url, StopMode::Quit, folder, &command);
    // As in `pg_ctl --wait`, the lock file has the server's process id first and its state eighth.
    // A server whose port another program has taken exits before it is ready.
    let is_ready = async |server: &Embedded| {
        let file = fs::read_to_string(&lock_file).unwrap_or_default();
        file.lines().next() == Some(server.server.to_string().as_str())
            && file.lines().nth(7).is_some_and(|state| state.trim() == "ready")
    };
    let version = programs::version(&path(programs, PROGRAM));
    let server = server.await?.with_version(version).wait_until_ready(is_ready).await?;
    remove_shared_memory(&fs::read_to_string(&lock_file).map_err(failed)?).await;
    Ok(server)
}

/// Terminates every session of Locklab's user except its own.
///
/// # Errors
/// The server rejected the command, or did not respond.
pub async fn end_sessions(server: &Embedded) -> io::Result<()> {
    let result = async {
        let mut conn = PgConnection::connect(&server.url()).await?;
        let others = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity \
                      WHERE usename = current_user AND pid <> pg_backend_pid()";
        conn.execute(others).await
    };
    result.await.map(drop).map_err(io::Error::other)
}

/// Kills one process of the server, which then ends all others and recovers from its log.
///
/// # Errors
/// The server has no other processes, because it is still starting.
pub fn crash(server: &Embedded) -> io::Result<()> {
    let process = proc::children(server.server).into_iter().next();
    Ok(signal::kill(process.ok_or(io::ErrorKind::NotFound)?, Signal::SIGKILL)?)
}

/// PostgreSQL notices a second server on its data by a segment of shared memory. Makes the kernel
/// remove that segment when the last process that uses it ends. Otherwise the segment, of 56 bytes,
/// would remain after the server is killed.
async fn remove_shared_memory(lock_file: &str) {
    let segment = lock_file.lines().nth(6).and_then(|line| line.split_whitespace().nth(1));
    let Some(segment) = segment else { return };
    let mut remove = Command::from(clean_env::command("ipcrm"));
    let remove = remove.args(["-m", segment]).stdout(Stdio::null()).stderr(Stdio::null());
    remove.status().await.ok();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_version_comes_first_wherever_it_is() {
        let root = tempfile::tempdir().unwrap();
        let root = root.path().to_str().unwrap();
        for name in ["pgsql-9.6", "pgsql-16", "pgsql-old", "postgresql@17", "postgresql", "18"] {
            fs::create_dir(format!("{root}/{name}")).unwrap();
        }
        let found = versions(&[(root, "pgsql-"), (root, "postgresql@"), ("/nowhere", "")]);
        let newest = ["postgresql@17", "pgsql-16", "pgsql-9.6"];
        assert_eq!(found, newest.map(|name| Path::new(root).join(name).join("bin")));
    }
}
