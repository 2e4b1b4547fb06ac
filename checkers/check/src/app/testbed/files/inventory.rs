//! The names and metadata of the project's files at one time, outside the folders of `files`.

use std::{
    collections::{BTreeMap, HashMap, VecDeque},
    ffi::OsString,
    fs::{self, Metadata},
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
};

use super::scope::Scope;

/// The limit of an inventory that is meant to be complete.
pub(super) const ENTRIES_MAX: usize = 1_000_000;
/// Every check with `files` reads this many entries of the project, so the limit is low.
pub(super) const BASELINE_MAX: usize = 20_000;

/// Changes whenever a file is edited or replaced.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Stamp {
    pub is_folder: bool,
    pub mode: u32,
    pub length: u64,
    inode: u64,
    modified_at: (i64, i64),
    /// `None` for a hard link, whose `ctime` changes with any of its names.
    changed_at: Option<(i64, i64)>,
}

impl Stamp {
    pub(super) fn at(path: &Path) -> Option<Self> {
        path.symlink_metadata().ok().as_ref().map(Self::of)
    }

    fn of(metadata: &Metadata) -> Self {
        Self {
            is_folder: metadata.is_dir(),
            mode: metadata.mode(),
            length: metadata.len(),
            inode: metadata.ino(),
            modified_at: (metadata.mtime(), metadata.mtime_nsec()),
            changed_at: (metadata.nlink() == 1).then(|| (metadata.ctime(), metadata.ctime_nsec())),
        }
    }

    /// The part that a rename preserves.
    pub(super) fn without_ctime(self) -> Self {
        Self { changed_at: None, ..self }
    }
}

/// The entries of each folder that was read. Paths are relative to the project.
#[derive(Default)]
pub(super) struct Inventory(HashMap<PathBuf, BTreeMap<OsString, Stamp>>);

impl Inventory {
    /// Reads the folders that are nearest to the root, until it has `limit` entries.
    pub(super) fn read(scope: &Scope, limit: usize) -> Self {
        let mut folders = HashMap::new();
        let mut pending = VecDeque::from([PathBuf::new()]);
        let mut count = 0;
        while let Some(folder) = pending.pop_front().filter(|_| count < limit) {
            let entries = read_folder(scope, &folder);
            count += entries.len();
            let subfolders = entries.iter().filter(|(_, stamp)| stamp.is_folder);
            pending.extend(subfolders.map(|(name, _)| folder.join(name)));
            folders.insert(folder, entries);
        }
        Self(folders)
    }

    pub(super) fn get(&self, path: &Path) -> Option<Stamp> {
        self.0.get(path.parent()?)?.get(path.file_name()?).copied()
    }

    pub(super) fn children(&self, folder: &Path) -> impl Iterator<Item = (PathBuf, Stamp)> {
        self.0.get(folder).into_iter().flatten().map(|(name, stamp)| (folder.join(name), *stamp))
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (PathBuf, Stamp)> {
        self.0.keys().flat_map(|folder| self.children(folder))
    }
}

pub(super) fn read_folder(scope: &Scope, folder: &Path) -> BTreeMap<OsString, Stamp> {
    let entries = fs::read_dir(scope.project.join(folder)).into_iter().flatten().flatten();
    entries
        .filter_map(|entry| Some((entry.file_name(), Stamp::of(&entry.metadata().ok()?))))
        .filter(|(name, stamp)| !(stamp.is_folder && scope.is_managed(&folder.join(name))))
        .collect()
}
