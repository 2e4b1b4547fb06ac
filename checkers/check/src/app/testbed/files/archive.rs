//! A numbered folder in the project, to which Locklab moves files instead of deleting them. No later
//! check removes it.

use std::{
    fs::{self, DirBuilder, File},
    io::{self, ErrorKind, Write},
    os::unix::fs::{DirBuilderExt, MetadataExt, lchown},
    path::{Path, PathBuf},
};

use rustix::{
    fs::{CWD, RenameFlags, renameat_with},
    io::Errno,
};

use super::disk::{self, Access};

/// The folder of all archives. It is hidden, so that test runners and compilers skip it.
pub(super) const ARCHIVES: &str = ".locklab-copies";

/// Dropping it removes its empty folders.
pub(super) struct Archive {
    pub path: PathBuf,
    home: PathBuf,
}

impl Archive {
    pub(super) fn create(parent: &Path) -> io::Result<Self> {
        let home = parent.join(ARCHIVES);
        // A file may have been protected only by its folder.
        DirBuilder::new().recursive(true).mode(0o700).create(&home).map_err(disk::at(&home))?;
        // In a container, root may check the project of another user.
        parent.metadata().and_then(|it| lchown(&home, Some(it.uid()), Some(it.gid()))).ok();
        File::create_new(home.join(".gitignore")).and_then(|mut file| file.write_all(b"*\n")).ok();
        let mut number = 1;
        loop {
            let path = home.join(number.to_string());
            match fs::create_dir(&path) {
                Ok(()) => return Ok(Self { path, home }),
                Err(error) if error.kind() == ErrorKind::AlreadyExists => number += 1,
                Err(error) => return Err(disk::at(&path)(error)),
            }
        }
    }

    /// A path in the archive whose parent exists.
    pub(super) fn prepare(&self, relative: &Path) -> io::Result<PathBuf> {
        let path = self.path.join(relative);
        path.parent().map_or(Ok(()), fs::create_dir_all).map_err(disk::at_target(&path))?;
        Ok(path)
    }

    /// Moves a folder here, and returns where its files are. If an earlier archive has them all,
    /// they are not stored again.
    pub(super) fn add_folder(&self, folder: &Path, relative: &Path) -> io::Result<PathBuf> {
        let target = self.prepare(relative)?;
        rename_new(folder, &target)?;
        let archives = fs::read_dir(&self.home).into_iter().flatten().flatten();
        let duplicate = archives.map(|archive| archive.path().join(relative)).find(|other| {
            let is_stored = |path: &Path| disk::is_equal(&target.join(path), &other.join(path));
            *other != target && all_files(&target, is_stored)
        });
        Ok(duplicate.inspect(|_| drop(disk::remove(&target))).unwrap_or(target))
    }
}

impl Drop for Archive {
    fn drop(&mut self) {
        disk::remove_empty_folders(&self.path);
        if fs::read_dir(&self.home).is_ok_and(|entries| entries.count() <= 1) {
            fs::remove_file(self.home.join(".gitignore")).ok();
            fs::remove_dir(&self.home).ok();
        }
    }
}

/// Whether a condition holds for the relative path of everything in a folder, except its folders.
pub(super) fn all_files(root: &Path, condition: impl Fn(&Path) -> bool) -> bool {
    let mut holds = true;
    let walked = disk::walk(root, Access::AsIs, &mut |path, metadata| {
        holds = holds && (metadata.is_dir() || condition(path));
        Ok(())
    });
    walked.is_ok() && holds
}

/// A rename that cannot replace a file.
pub(super) fn rename_new(from: &Path, to: &Path) -> io::Result<()> {
    match renameat_with(CWD, from, CWD, to, RenameFlags::NOREPLACE) {
        // NFS lacks the flag. But a folder can only replace an empty one, and a link replaces nothing.
        Err(Errno::INVAL) if from.symlink_metadata()?.is_dir() => fs::rename(from, to),
        Err(Errno::INVAL) => fs::hard_link(from, to).and_then(|()| fs::remove_file(from)),
        renamed => Ok(renamed?),
    }
}

/// Swaps two files. Where the file system allows, neither path is ever missing.
pub(super) fn exchange(own: &Path, other: &Path) -> io::Result<()> {
    match renameat_with(CWD, own, CWD, other, RenameFlags::EXCHANGE) {
        Err(Errno::INVAL) => {
            let spare = own.with_added_extension("original");
            rename_new(other, &spare)?;
            rename_new(own, other)?;
            rename_new(&spare, own)
        }
        exchanged => Ok(exchanged?),
    }
}
