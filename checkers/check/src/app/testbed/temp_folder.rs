//! A temporary folder that is removed even if Locklab is killed.

use std::{io, path::Path, process::Stdio};

use locklab_embedded::clean_env;
use tempfile::TempDir;
use tokio::process::{Child, Command};

/// Its input ends when Locklab exits in any way.
const GUARD: &str = r#"trap "" HUP INT TERM; read -r _; rm -rf -- "$0""#;

/// Dropping it removes its files.
pub(crate) struct TempFolder {
    folder: TempDir,
    _guard: Child,
}

impl TempFolder {
    pub(super) fn new(folder: TempDir) -> io::Result<Self> {
        let guard = Command::from(clean_env::command("/bin/sh"))
            .args(["-c", GUARD])
            .arg(folder.path())
            // A CI job's timeout may kill Locklab's whole group.
            .process_group(0)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()?;
        Ok(Self { folder, _guard: guard })
    }

    pub(super) fn path(&self) -> &Path {
        self.folder.path()
    }
}
