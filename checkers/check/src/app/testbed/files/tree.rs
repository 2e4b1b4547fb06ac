//! Lists a folder, and makes it equal to an earlier listing.

use std::{
    collections::HashMap,
    fs::{self, File, Metadata},
    io::{self, ErrorKind},
    os::unix::fs::{FileExt, MetadataExt, OpenOptionsExt, symlink},
    path::{Path, PathBuf},
    rc::Rc,
    time::{Duration, SystemTime},
};

use nix::libc;

use super::{
    chunks::{self, CHUNK_SIZE, Chunk, ChunkStore, Retention},
    disk::{self, Access},
    validation,
};

#[derive(PartialEq)]
pub(super) enum Content {
    Folder,
    File(Vec<Rc<Chunk>>),
    Link(PathBuf),
    /// A socket, a pipe or a device. It is never created, and removed only if it is in the way.
    Special,
}

/// One version of a file, a folder or a link.
pub(super) struct Version {
    /// Relative to the root.
    pub path: PathBuf,
    pub content: Content,
    pub metadata: Metadata,
    /// It was read so soon after a change that the next change may have the same timestamp.
    is_racy: bool,
}

/// A folder comes before its contents.
pub(super) type Listing = Rc<[Rc<Version>]>;

pub(super) fn by_path(listing: &Listing) -> HashMap<&Path, &Rc<Version>> {
    listing.iter().map(|version| (version.path.as_path(), version)).collect()
}

pub(super) struct Tree {
    pub root: PathBuf,
    store: Rc<ChunkStore>,
    last_scan: Listing,
}

impl Tree {
    pub(super) fn new(root: &Path, store: &Rc<ChunkStore>) -> Self {
        Self { root: root.to_owned(), store: Rc::clone(store), last_scan: Listing::default() }
    }

    pub(super) fn set_root(&mut self, root: &Path) {
        *self = Self::new(root, &self.store);
    }

    /// Reads only the files that have changed since the last scan.
    pub(super) fn scan(&mut self, retention: Retention) -> io::Result<Listing> {
        let known = by_path(&self.last_scan);
        let mut versions = Vec::new();
        disk::walk(&self.root, Access::Forced, &mut |path, metadata| {
            let unchanged = known.get(path).filter(|version| {
                !version.is_racy
                    && stamp(&version.metadata) == stamp(metadata)
                    && (retention == Retention::HashOnly
                        || version.chunks().iter().all(|chunk| chunk.is_stored()))
            });
            versions.push(match unchanged {
                Some(version) => Rc::clone(version),
                None => Rc::new(self.read(path, metadata, retention)?),
            });
            // No limit may keep an original from being restored.
            if retention == Retention::Copy {
                validation::check_count(versions.len())
            } else {
                Ok(())
            }
        })?;
        self.last_scan = versions.into();
        Ok(Rc::clone(&self.last_scan))
    }

    fn read(&self, path: &Path, metadata: &Metadata, retention: Retention) -> io::Result<Version> {
        let is_racy = is_recent(metadata);
        let file = disk::join(&self.root, path);
        let content = match metadata.file_type() {
            kind if kind.is_dir() => Content::Folder,
            kind if kind.is_symlink() => Content::Link(fs::read_link(file)?),
            kind if kind.is_file() => {
                Content::File(self.store.add(&file, metadata.len(), retention)?)
            }
            _ => Content::Special,
        };
        Ok(Version { path: path.to_owned(), content, metadata: metadata.clone(), is_racy })
    }

    /// Undoes the differences between the last scan and `listing`, so a file that has appeared since
    /// that scan stays. Whatever frees space comes first, because the disk may be full.
    pub(super) fn restore(&self, listing: &Listing) -> io::Result<()> {
        let wanted = by_path(listing);
        let mut kept = HashMap::new();
        let path_of = |version: &Version| disk::join(&self.root, &version.path);
        for folder in self.last_scan.iter().filter(|version| version.metadata.is_dir()) {
            disk::grant(&path_of(folder), &folder.metadata, 0o700);
        }
        for present in self.last_scan.iter().rev() {
            let is_kept = match wanted.get(present.path.as_path()) {
                Some(version) => present.can_become(version),
                None => {
                    let parent = present.path.parent().and_then(|parent| wanted.get(parent));
                    present.content == Content::Special
                        && parent.is_some_and(|parent| parent.metadata.is_dir())
                }
            };
            if is_kept {
                kept.insert(present.path.as_path(), present);
            } else {
                remove_entry(&path_of(present), &present.metadata)?;
            }
        }
        let mut changes: Vec<_> = listing
            .iter()
            .map(|version| (version, kept.get(version.path.as_path()).map(|present| &***present)))
            .filter(|(version, present)| {
                present.is_none_or(|present| present.content != version.content)
            })
            .collect();
        changes.sort_by_key(|(version, present)| {
            present.is_none_or(|present| present.metadata.len() <= version.metadata.len())
        });
        for (version, present) in changes {
            let path = path_of(version);
            write_entry(&path, version, present).map_err(disk::at(&path))?;
        }
        for version in listing.iter().rev() {
            let is_untouched = kept
                .get(version.path.as_path())
                .is_some_and(|present| Rc::ptr_eq(present, version));
            if version.metadata.is_dir() || !is_untouched {
                disk::set_metadata(&path_of(version), &version.metadata);
            }
        }
        Ok(())
    }
}

impl Version {
    pub(super) fn chunks(&self) -> &[Rc<Chunk>] {
        match &self.content {
            Content::File(chunks) => chunks,
            _ => &[],
        }
    }

    /// A file is rewritten in place, because a process may have it open. That must not reach another
    /// file through a new hard link.
    fn can_become(&self, wanted: &Self) -> bool {
        let has_old_links =
            wanted.metadata.nlink() > 1 && self.metadata.ino() == wanted.metadata.ino();
        self.content == wanted.content
            || self.metadata.is_file()
                && wanted.metadata.is_file()
                && (self.metadata.nlink() == 1 || has_old_links)
    }
}

/// Changes whenever a file does.
fn stamp(metadata: &Metadata) -> impl PartialEq + use<> {
    let times = [metadata.mtime(), metadata.mtime_nsec(), metadata.ctime(), metadata.ctime_nsec()];
    (metadata.mode(), metadata.ino(), metadata.len(), times)
}

/// Whether the file system's clock may not have ticked since the last change.
fn is_recent(metadata: &Metadata) -> bool {
    let tick = Duration::from_millis(if metadata.ctime_nsec() == 0 { 2_000 } else { 20 });
    let changed_at = Duration::new(metadata.ctime().max(0) as u64, metadata.ctime_nsec() as u32);
    SystemTime::UNIX_EPOCH.elapsed().is_ok_and(|now| now.abs_diff(changed_at) < tick)
}

fn remove_entry(path: &Path, metadata: &Metadata) -> io::Result<()> {
    match if metadata.is_dir() { fs::remove_dir(path) } else { fs::remove_file(path) } {
        Err(error) if error.kind() == ErrorKind::DirectoryNotEmpty => Ok(()),
        removed => disk::unless_vanished(path, removed),
    }
}

fn write_entry(path: &Path, version: &Version, present: Option<&Version>) -> io::Result<()> {
    let wanted = match &version.content {
        Content::Folder => return fs::create_dir_all(path),
        Content::Link(target) => return symlink(target, path),
        Content::Special => return Ok(()),
        Content::File(chunks) => chunks,
    };
    let mut options = File::options();
    options.write(true).mode(0o600).custom_flags(libc::O_NOFOLLOW);
    let opened = present.and_then(|present| {
        disk::grant(path, &present.metadata, 0o200);
        Some((options.open(path).ok()?, present.chunks()))
    });
    let (file, old) = match opened {
        Some(opened) => opened,
        // A running program, or another user's file, can only be replaced.
        None => {
            remove_entry(path, &version.metadata)?;
            (options.create_new(true).open(path)?, &[][..])
        }
    };
    file.set_len(chunks::length(wanted))?;
    for (index, chunk) in wanted.iter().enumerate() {
        if old.get(index) != Some(chunk) {
            file.write_all_at(&chunk.read()?, index as u64 * CHUNK_SIZE)?;
        }
    }
    Ok(())
}
