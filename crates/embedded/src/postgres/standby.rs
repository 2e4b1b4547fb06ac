//! An embedded PostgreSQL standby, which replicates a primary and can be promoted.

use std::{io, net::SocketAddr, process::Stdio};

use sqlx::{Connection, PgConnection};
use tokio::process::Command;

use super::{DATA, HBA_RULE, Origin, installed, launch, path, start_with};
use crate::{Embedded, EmbeddedError, clean_env};

/// The program that copies the data folder of a running server.
const BASEBACKUP: &str = "pg_basebackup";
/// The program that makes a standby the primary.
const PG_CTL: &str = "pg_ctl";

/// Who may follow a primary, as a line of `pg_hba.conf`.
const REPLICATION_ACCESS: &str = "host replication locklab 127.0.0.1/32 scram-sha-256";

/// See [`Origin::script`]. The password is in the environment, because every user can read the
/// arguments of a program. The copy remembers it, and where the primary is.
const STANDBY_SCRIPT: &str = r#"
cd "${0%/*}" && copier=$1 && shift || exit
trap 'kill $! && wait $!; exit 1' TERM
"$copier" --pgdata="$0" --write-recovery-conf --checkpoint=fast --no-sync &
wait $! && unset PGHOST PGPORT PGUSER PGPASSWORD && exec "$@"
"#;

/// Starts a primary that others may follow. If it `waits`, a transaction is confirmed only after
/// one of them has it on its disk: so none is before there is one.
///
/// # Errors
/// PostgreSQL is not installed, or did not start.
pub async fn start_primary(waits: bool) -> Result<Embedded, EmbeddedError> {
    let settings: &[&str] = if waits { &["synchronous_standby_names=*"] } else { &[] };
    start_with(&format!("{HBA_RULE}\n{REPLICATION_ACCESS}"), settings).await
}

/// Starts a standby with the data of a primary, which it reaches at this address. It has the same
/// users and passwords.
///
/// # Errors
/// PostgreSQL is not installed, or did not start.
pub async fn follow(primary: &Embedded, address: SocketAddr) -> Result<Embedded, EmbeddedError> {
    let password = primary.password();
    let variables = vec![
        ("PGHOST", address.ip().to_string()),
        ("PGPORT", address.port().to_string()),
        ("PGUSER", "locklab".to_owned()),
        ("PGPASSWORD", password.to_owned()),
    ];
    launch(&Origin {
        script: STANDBY_SCRIPT,
        creator: BASEBACKUP,
        variables,
        password,
        settings: &[],
        snapshot: None,
    })
    .await
}

/// Whether a standby has everything that its primary has written until now.
///
/// # Errors
/// One of them rejected the command, or did not respond.
pub async fn has_all(standby: &Embedded, primary: &Embedded) -> io::Result<bool> {
    let query = async {
        let mut primary = PgConnection::connect(&primary.url()).await?;
        let written = sqlx::query_scalar::<_, String>("SELECT pg_current_wal_lsn()::text");
        let written = written.fetch_one(&mut primary).await?;
        let mut standby = PgConnection::connect(&standby.url()).await?;
        let has = "SELECT coalesce(pg_last_wal_replay_lsn() >= $1::pg_lsn, false)";
        sqlx::query_scalar(has).bind(written).fetch_one(&mut standby).await
    };
    query.await.map_err(|error: sqlx::Error| io::Error::other(error))
}

/// Makes a standby the primary, and waits until it is.
///
/// # Errors
/// The server rejected the command, or did not become the primary in time.
pub async fn promote(standby: &Embedded) -> io::Result<()> {
    let (programs, account) = installed().map_err(io::Error::other)?;
    let data = standby.folder.path().join("home").join(DATA).display().to_string();
    let mut args = account.run_as_prefix();
    args.extend([path(&programs, PG_CTL), "promote".to_owned(), "--pgdata".to_owned(), data]);
    let mut command = Command::from(clean_env::command(&args[0]));
    // The account may not be allowed into the folder in which Locklab was started.
    let command = command.args(&args[1..]).current_dir("/").stdin(Stdio::null());
    let output = command.output().await?;
    match output.status.success() {
        true => Ok(()),
        false => Err(io::Error::other(String::from_utf8_lossy(&output.stderr).into_owned())),
    }
}
