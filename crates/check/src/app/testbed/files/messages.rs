//! What the user is told about their files.

use std::{
    io::{self, ErrorKind, IsTerminal, Write},
    path::Path,
};

pub(super) fn no_overlay(error: &io::Error) -> String {
    format!(
        "The project cannot have an overlay ({error}), so each folder of `files` stays a mount point. \
         A rename or a hard link across it fails with EXDEV, and removing it fails with EBUSY. Keep \
         temporary files inside it, name a parent folder in `files`, or pass --no-isolate."
    )
}

pub(super) fn not_written_back(error: &io::Error) -> String {
    format!("cannot save what your commands wrote outside `files`: {}", with_fix(error, ""))
}

/// Whether a program's output has the name or the system's text of an error at a mount point.
pub(super) fn has_mount_error(output: &str) -> bool {
    ["EXDEV", "ross-device link", "EBUSY", "esource busy"].iter().any(|text| output.contains(text))
}

/// Unlike a notice, this is also printed with `--quiet`, and while a check is being dropped.
pub(super) fn warn(text: &str) {
    let clear_progress = if io::stderr().is_terminal() { "\r\x1b[K" } else { "" };
    writeln!(io::stderr(), "{clear_progress}locklab: warning: {text}").ok();
}

pub(super) fn failure(folder: &Path, error: &io::Error) -> String {
    format!(
        "cannot use {} in `files`: {}",
        folder.display(),
        with_fix(error, ", or set XDG_STATE_HOME to a folder on a larger one")
    )
}

pub(super) fn not_restored(backup: &Path, error: &io::Error) -> io::Error {
    // With another state folder, the next check would not find the backup.
    let cause = with_fix(error, "");
    io::Error::other(format!(
        "it could not be restored: {cause}. The original is in {}, and the next check puts it back",
        backup.display()
    ))
}

fn with_fix(error: &io::Error, alternative: &str) -> String {
    match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => {
            format!("{error}. Free some space on that disk{alternative}")
        }
        ErrorKind::PermissionDenied => format!("{error}. Give your user access to it"),
        _ => error.to_string(),
    }
}
