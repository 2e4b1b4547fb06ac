//! What the user is told about their files.

use std::{
    collections::BTreeSet,
    io::{self, ErrorKind, IsTerminal, Write},
    path::{Path, PathBuf},
};

use crate::engine::{isolation::OPT_OUT, text::list};

pub(super) fn overlay_limits() -> String {
    format!(
        "In an overlay, renaming an existing folder fails with EXDEV, and so does a rename from a \
         volume or from outside the project. Use `mv`, which then copies. {}.",
        without_isolation()
    )
}

pub(super) fn without_isolation() -> String {
    format!("To work on the real folder instead, stop your development server and {OPT_OUT}")
}

pub(super) fn mount_error(is_remembered: bool) -> String {
    let next = " On this machine, the next check uses the overlay even without that.";
    format!(
        "a command cannot remove a folder of `files`, or rename across it, because it is a mount \
         point. Locklab does not repeat the setup, nor undo its changes outside `files`, so review \
         those. Then set `overlay = true` in locklab.toml, or pass --overlay, and run the check \
         again.{}",
        if is_remembered { next } else { "" }
    )
}

pub(super) fn remembered_overlay(marker: &Path) -> String {
    format!(
        "Using an overlay of the project, which an earlier check needed. To try without it, remove {}.",
        marker.display()
    )
}

pub(super) fn setup_lacked_folder(folder: &Path) -> String {
    format!("{} does not exist. If the setup needs it, create that folder.", folder.display())
}

pub(super) fn overlay_failed(error: &io::Error) -> String {
    format!(
        "the project cannot have an overlay ({error}). Remove `overlay = true` and --overlay, keep \
         temporary files inside the folders of `files`, and run the check again. {}",
        without_isolation()
    )
}

pub(super) fn created_folder(folder: &Path, moved: &io::Result<PathBuf>) -> String {
    let result = match moved {
        Ok(place) => {
            format!("Your commands now use a copy, and its files are in {}", place.display())
        }
        Err(error) => format!("It stays in the project: {}", with_fix(error, "")),
    };
    format!("{} was created during the setup. {result}.", folder.display())
}

pub(super) fn left_alone(paths: &BTreeSet<PathBuf>) -> String {
    format!(
        "Your commands' changes to these paths were not applied: {}. Each, or a file beside it, may be \
         open in another program, or was changed outside the overlay.",
        list(paths.iter().map(|path| path.display().to_string()).collect())
    )
}

pub(super) fn archived(archive: &Path) -> String {
    format!(
        "The files that your commands replaced or removed are in {}. Delete that folder if you do not need them.",
        archive.display()
    )
}

pub(super) fn kept(layer: &Path) -> String {
    format!(
        "Files that your commands wrote in the overlay, and that the project may lack, are in {}. Delete that folder if you do not need them.",
        layer.display()
    )
}

pub(super) fn original_kept(folder: &Path, copy: &Path) -> String {
    format!(
        "The files in {} differ from the copy that Locklab had made of them. That copy is in {}. Move back anything that you miss, and then delete it.",
        folder.display(),
        copy.display()
    )
}

pub(super) fn killed_in_overlay(archives: &Path) -> String {
    let mut text =
        "An earlier check was killed before it had applied your commands' changes.".to_owned();
    if archives.exists() {
        text += &format!(" Any file that it had replaced or removed is in {}.", archives.display());
    }
    text
}

pub(super) fn no_overlay(error: &io::Error) -> String {
    format!(
        "The project cannot have an overlay ({error}), so each folder of `files` stays a mount point. \
         A rename or a hard link across it fails with EXDEV, and removing it fails with EBUSY. Keep \
         temporary files inside it, or name a parent folder in `files`. {}.",
        without_isolation()
    )
}

pub(super) fn not_written_back(error: &io::Error) -> String {
    format!("cannot save what your commands wrote outside `files`: {}", with_fix(error, ""))
}

/// Whether a program's output has the name or the system's text of an error at a mount point.
pub(super) fn has_mount_error(output: &str, folders: &[PathBuf]) -> bool {
    output.lines().any(|line| {
        let has_any = |texts: [&str; 2]| texts.iter().any(|text| line.contains(text));
        let mut names = folders.iter().filter_map(|folder| folder.file_name()?.to_str());
        // Many other things can be busy.
        has_any(["EXDEV", "ross-device link"])
            || has_any(["EBUSY", "esource busy"]) && names.any(|name| line.contains(name))
    })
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

pub(super) fn not_rescued(copy: &Path, error: &io::Error) -> io::Error {
    io::Error::other(format!(
        "the files that were moved into it could not be saved: {}. They are in {}",
        with_fix(error, ""),
        copy.display()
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
