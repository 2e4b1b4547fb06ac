//! Applies the upper layer of an overlay to the real project, except for the folders of `files`.
//! What another program has changed meanwhile is neither overwritten nor deleted.

use std::{
    collections::BTreeSet,
    ffi::OsString,
    fs::{self, Metadata},
    io,
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
    time::{Duration, SystemTime},
};

use super::{
    disk::{self, Access},
    messages,
};

pub(super) struct WriteBack {
    project: PathBuf,
    upper: PathBuf,
    /// The paths that must stay as they are.
    private: Vec<PathBuf>,
    since: SystemTime,
}

/// A file, a link or a folder that the commands have written.
pub(super) struct Change {
    /// Relative to the project.
    path: PathBuf,
    metadata: Metadata,
    /// The names that the commands have left in a folder.
    entries: BTreeSet<OsString>,
}

impl WriteBack {
    pub(super) fn new(project: &Path, upper: PathBuf, private: Vec<PathBuf>) -> Self {
        Self { project: project.to_owned(), upper, private, since: SystemTime::now() }
    }

    /// The overlay must still be mounted. A folder comes before its contents.
    pub(super) fn changes(&self) -> io::Result<Vec<Change>> {
        let mut changes = Vec::new();
        disk::walk(&self.upper, Access::Forced, &mut |path, metadata| {
            let seen = disk::join(&self.project, path);
            // Anything else is a socket, or the mark of a deleted file.
            let has_content = metadata.is_dir() || metadata.is_file() || metadata.is_symlink();
            if !has_content || self.is_private(&seen) {
                return Ok(());
            }
            let entries = match metadata.is_dir() {
                true => fs::read_dir(seen)?
                    .map(|entry| Ok(entry?.file_name()))
                    .collect::<io::Result<_>>()?,
                false => BTreeSet::new(),
            };
            changes.push(Change { path: path.to_owned(), metadata: metadata.clone(), entries });
            Ok(())
        })?;
        Ok(changes)
    }

    /// The overlay must be unmounted.
    pub(super) fn apply(&self, changes: &[Change]) -> io::Result<()> {
        let mut skipped: Vec<&Path> = Vec::new();
        for change in changes {
            let is_skipped = skipped.iter().any(|folder| change.path.starts_with(folder));
            if !is_skipped && !self.apply_one(change).map_err(disk::at(&change.path))? {
                messages::warn(&format!(
                    "Another program changed {} during the check, so the version of your commands was dropped.",
                    change.path.display()
                ));
                skipped.push(&change.path);
            }
        }
        Ok(())
    }

    /// Returns false if another program's file is in the way.
    fn apply_one(&self, Change { path, metadata, entries }: &Change) -> io::Result<bool> {
        let target = disk::join(&self.project, path);
        match fs::symlink_metadata(&target) {
            Ok(present) if present.is_dir() && metadata.is_dir() => {
                for entry in fs::read_dir(&target)? {
                    let entry = entry?;
                    if !entries.contains(&entry.file_name()) {
                        self.remove_unchanged(&entry.path())?;
                    }
                }
                return Ok(true);
            }
            Ok(present) if present.is_dir() || metadata.is_dir() => {
                let is_gone = self.remove_unchanged(&target)?;
                if !is_gone {
                    return Ok(false);
                }
            }
            Ok(present) if self.has_changed(&present) => return Ok(false),
            _ => {}
        }

        if metadata.is_dir() {
            fs::create_dir(&target)?;
            disk::set_metadata(&target, metadata);
            disk::grant(&target, metadata, 0o700);
            return Ok(true);
        }
        // A rename, so that a full disk leaves the old version whole.
        let staged = target.with_file_name(format!(".locklab-{:016x}", rand::random::<u64>()));
        disk::copy(&self.upper.join(path), &staged, Access::Forced)
            .and_then(|()| fs::rename(&staged, &target))
            .inspect_err(|_| drop(fs::remove_file(&staged)))?;
        Ok(true)
    }

    /// Returns whether nothing is left at this path.
    fn remove_unchanged(&self, root: &Path) -> io::Result<bool> {
        let mut unchanged = Vec::new();
        disk::walk(root, Access::AsIs, &mut |path, metadata| {
            let path = disk::join(root, path);
            if !self.is_private(&path) && !self.has_changed(metadata) {
                unchanged.push(path);
            }
            Ok(())
        })?;
        for path in unchanged.iter().rev() {
            // This fails, as it should, for a folder that has kept something.
            fs::remove_file(path).or_else(|_| fs::remove_dir(path)).ok();
        }
        Ok(fs::symlink_metadata(root).is_err())
    }

    fn is_private(&self, path: &Path) -> bool {
        self.private.iter().any(|folder| path.starts_with(folder))
    }

    fn has_changed(&self, metadata: &Metadata) -> bool {
        let changed_at =
            Duration::new(metadata.ctime().max(0) as u64, metadata.ctime_nsec() as u32);
        SystemTime::UNIX_EPOCH + changed_at > self.since
    }
}
