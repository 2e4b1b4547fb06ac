//! Walks, copies and removes folders that may change meanwhile. Links are never followed.

use std::{
    fs::{self, File, Metadata, Permissions},
    io::{self, ErrorKind, Read},
    os::unix::fs::{MetadataExt, PermissionsExt, lchown, symlink},
    path::{Path, PathBuf},
};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Access {
    AsIs,
    /// Lends the owner the permission to read, where that is missing.
    Forced,
}

type Visitor<'a> = dyn FnMut(&Path, &Metadata) -> io::Result<()> + 'a;

/// Visits the root and everything in it by its relative path, a folder before its contents.
pub(super) fn walk(root: &Path, access: Access, visit: &mut Visitor<'_>) -> io::Result<()> {
    let mut pending = vec![PathBuf::new()];
    let mut lent = Vec::new();
    let mut result = Ok(());
    while let Some(relative) = pending.pop().filter(|_| result.is_ok()) {
        let path = join(root, &relative);
        let visited = fs::symlink_metadata(&path).and_then(|metadata| {
            let read = if metadata.is_dir() { 0o500 } else { 0o400 };
            if access == Access::Forced && grant(&path, &metadata, read) {
                lent.push((path.clone(), metadata.permissions()));
            }
            visit(&relative, &metadata)?;
            if metadata.is_dir() && !is_inaccessible(&path) {
                for entry in fs::read_dir(&path)? {
                    pending.push(relative.join(entry?.file_name()));
                }
            }
            Ok(())
        });
        result = unless_vanished(&path, visited);
    }
    for (path, permissions) in lent.into_iter().rev() {
        fs::set_permissions(path, permissions).ok();
    }
    result
}

/// A folder that this user cannot enter, such as a volume's `lost+found`, is out of the commands'
/// reach too, and counts as empty.
fn is_inaccessible(folder: &Path) -> bool {
    fs::metadata(folder.join(".")).is_err_and(|error| error.kind() == ErrorKind::PermissionDenied)
}

/// A file may be deleted at any time, which is no error.
pub(super) fn unless_vanished(path: &Path, result: io::Result<()>) -> io::Result<()> {
    let is_missing =
        |error: &io::Error| matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory);
    match result {
        Err(error) if is_missing(&error) => Ok(()),
        result => result.map_err(at(path)),
    }
}

/// Adds the path to an error of the system.
pub(super) fn at(path: &Path) -> impl Fn(io::Error) -> io::Error {
    move |error| match error.raw_os_error() {
        Some(_) => io::Error::new(error.kind(), format!("{}: {error}", path.display())),
        None => error,
    }
}

/// Like [`at`], for the target of a copy, whose absence must not pass for a vanished source.
pub(super) fn at_target(path: &Path) -> impl Fn(io::Error) -> io::Error {
    move |error| match error.kind() {
        ErrorKind::NotFound | ErrorKind::NotADirectory => io::Error::other(at(path)(error)),
        _ => at(path)(error),
    }
}

/// Without a trailing slash, which would follow a link.
pub(super) fn join(root: &Path, relative: &Path) -> PathBuf {
    root.components().chain(relative.components()).collect()
}

/// Adds permission bits. Returns whether that has changed the mode.
pub(super) fn grant(path: &Path, metadata: &Metadata, bits: u32) -> bool {
    !metadata.is_symlink()
        && metadata.mode() & bits != bits
        && fs::set_permissions(path, Permissions::from_mode(metadata.mode() | bits)).is_ok()
}

/// Sets the owner, the time and the mode where they differ, as far as this user may.
pub(super) fn set_metadata(path: &Path, wanted: &Metadata) {
    let Ok(present) = fs::symlink_metadata(path) else { return };
    if present.file_type() != wanted.file_type() {
        return;
    }
    if (present.uid(), present.gid()) != (wanted.uid(), wanted.gid()) {
        lchown(path, None, Some(wanted.gid())).ok();
        lchown(path, Some(wanted.uid()), None).ok();
    }
    if present.is_dir() || present.is_file() {
        if present.mode() != wanted.mode() {
            fs::set_permissions(path, wanted.permissions()).ok();
        }
        if present.modified().ok() != wanted.modified().ok() {
            File::open(path).and_then(|file| file.set_modified(wanted.modified()?)).ok();
        }
    }
}

/// Copies a file, a link or a whole folder to a new path, except for sockets, pipes and devices.
pub(super) fn copy(from: &Path, to: &Path, access: Access) -> io::Result<()> {
    let mut copies = Vec::new();
    walk(from, access, &mut |path, metadata| {
        let source = join(from, path);
        let target = join(to, path);
        let copied = if metadata.is_dir() {
            fs::create_dir(&target)
        } else if metadata.is_symlink() {
            symlink(fs::read_link(source)?, &target)
        } else if metadata.is_file() {
            let mut source = File::open(source)?;
            File::create_new(&target)
                .and_then(|mut file| io::copy(&mut source, &mut file))
                .map(drop)
        } else {
            return Ok(());
        };
        copied.map_err(at_target(&target))?;
        copies.push((target, metadata.clone()));
        Ok(())
    })?;
    // A folder comes last, because it may be read-only.
    copies.iter().rev().for_each(|(path, metadata)| set_metadata(path, metadata));
    Ok(())
}

/// Also removes read-only folders, and succeeds if there is nothing at this path.
pub(super) fn remove(root: &Path) -> io::Result<()> {
    walk(root, Access::AsIs, &mut |path, metadata| {
        if !metadata.is_dir() {
            return fs::remove_file(join(root, path));
        }
        grant(&join(root, path), metadata, 0o700);
        Ok(())
    })?;
    unless_vanished(root, fs::remove_dir_all(root))
}

/// Also removes the root, if that leaves it empty.
pub(super) fn remove_empty_folders(root: &Path) {
    let mut folders = Vec::new();
    walk(root, Access::AsIs, &mut |path, metadata| {
        folders.extend(metadata.is_dir().then(|| join(root, path)));
        Ok(())
    })
    .ok();
    folders.iter().rev().for_each(|folder| drop(fs::remove_dir(folder)));
}

/// Whether these are files with the same bytes, or links with the same target.
pub(super) fn is_equal(one: &Path, other: &Path) -> bool {
    const BLOCK_SIZE: u64 = 128 << 10;
    let length = |path: &Path| Some(path.symlink_metadata().ok().filter(Metadata::is_file)?.len());
    let read_block = |file: &File| {
        let mut block = Vec::new();
        file.take(BLOCK_SIZE).read_to_end(&mut block).map(|_| block)
    };
    let compare = || -> io::Result<bool> {
        if length(one).is_none() || length(one) != length(other) {
            return Ok(fs::read_link(one)? == fs::read_link(other)?);
        }
        let files = [File::open(one)?, File::open(other)?];
        loop {
            let block = read_block(&files[0])?;
            let is_same = block == read_block(&files[1])?;
            if !is_same || block.is_empty() {
                return Ok(is_same);
            }
        }
    };
    compare().unwrap_or(false)
}
