//! Copies of the data directory of PostgreSQL or MySQL, from which further servers start.

use std::{
    ffi::OsStr,
    fs::{self, DirBuilder},
    io,
    os::unix::fs::DirBuilderExt,
    path::Path,
};

use nix::sys::signal::{self, Signal};
use tokio::{process::Command, time};

use super::{Embedded, START_TIMEOUT, account::Account, clean_env};

const DATA: &str = "data";
const PASSWORD: &str = "password";

/// Shuts a database server down cleanly, and copies its data into the new folder `snapshot`.
///
/// # Errors
/// The server did not shut down, or the copy failed.
pub async fn save(server: Embedded, snapshot: &Path) -> io::Result<()> {
    // On SIGTERM, PostgreSQL would wait for its clients to disconnect.
    let shutdown = if server.program == "postgres" { Signal::SIGINT } else { Signal::SIGTERM };
    signal::kill(server.server, shutdown)?;
    time::timeout(START_TIMEOUT, server.ended()).await?;
    DirBuilder::new().mode(0o700).create(snapshot)?;
    fs::write(snapshot.join(PASSWORD), server.password())?;
    let data = server.folder.path().join("home").join(DATA);
    run("cp", &["-R".as_ref(), data.as_ref(), snapshot.as_ref()]).await
}

pub(super) fn password(snapshot: &Path) -> io::Result<String> {
    fs::read_to_string(snapshot.join(PASSWORD))
}

/// Copies the data of a snapshot into `home`, the folder of `account`.
pub(super) async fn restore(snapshot: &Path, home: &Path, account: &Account) -> io::Result<()> {
    run("cp", &["-R".as_ref(), snapshot.join(DATA).as_ref(), home.as_ref()]).await?;
    let Account::System(user) = account else { return Ok(()) };
    let owner = format!("{}:{}", user.uid, user.gid);
    run("chown", &["-R".as_ref(), owner.as_ref(), home.as_ref()]).await
}

async fn run(program: &str, arguments: &[&OsStr]) -> io::Result<()> {
    let mut command = Command::from(clean_env::command(program));
    let output = command.args(arguments).kill_on_drop(true).output().await?;
    if output.status.success() {
        return Ok(());
    }
    Err(io::Error::other(String::from_utf8_lossy(&output.stderr).trim().to_owned()))
}
