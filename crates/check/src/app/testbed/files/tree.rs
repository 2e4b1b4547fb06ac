//! Lists a folder, and makes it equal to an earlier listing. Links are never followed.

use std::{
    collections::BTreeMap,
    fs::{self, File, Metadata, Permissions},
    io,
    os::unix::fs::{MetadataExt, PermissionsExt, lchown, symlink},
    path::{Path, PathBuf},
    rc::Rc,
    time::SystemTime,
};

/// The most files of a folder, and the most bytes of its original.
const FILES_MAX: usize = 20_000;
const SIZE_MAX: u64 = 4 << 30;

enum Content {
    Folder,
    /// Where its bytes are kept.
    File(PathBuf),
    Link(PathBuf),
}

/// One version of a file, a folder or a link.
pub(super) struct Version {
    /// Relative to the root.
    path: PathBuf,
    content: Content,
    mode: u32,
    owner: (u32, u32),
    modified: SystemTime,
}

/// A folder comes before what it holds.
pub(super) type Listing = Rc<[Rc<Version>]>;

/// Changes whenever a file does.
type Stamp = (u32, Option<(u64, u64, i64, i64, i64)>);

pub(super) struct Tree {
    pub root: PathBuf,
    contents: PathBuf,
    /// The version that each path had when it was last seen.
    present: BTreeMap<PathBuf, (Stamp, Rc<Version>)>,
    versions: usize,
}

impl Tree {
    pub(super) fn new(root: PathBuf, contents: PathBuf) -> Self {
        Self { root, contents, present: BTreeMap::new(), versions: 0 }
    }

    pub(super) fn snapshot(&mut self) -> io::Result<Listing> {
        let mut known = std::mem::take(&mut self.present);
        for (path, metadata) in walk(&self.root)? {
            let version = match known.remove(&path).filter(|(old, _)| *old == stamp(&metadata)) {
                Some((_, version)) => version,
                None => {
                    self.versions += 1;
                    let kept = self.contents.join(self.versions.to_string());
                    let copy = if metadata.is_file() {
                        fs::copy(self.root.join(&path), &kept).map(drop)
                    } else {
                        Ok(())
                    };
                    match copy.and_then(|()| version(&self.root, &path, &metadata, kept)) {
                        Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
                        version => version?,
                    }
                }
            };
            self.present.insert(path, (stamp(&metadata), version));
        }
        Ok(self.present.values().map(|(_, version)| Rc::clone(version)).collect())
    }

    pub(super) fn restore(&mut self, listing: &Listing) -> io::Result<()> {
        let wanted: BTreeMap<&PathBuf, &Rc<Version>> =
            listing.iter().map(|version| (&version.path, version)).collect();
        let mut known = std::mem::take(&mut self.present);
        for (path, metadata) in walk(&self.root)? {
            let is_wanted = |(old, version): &(Stamp, Rc<Version>)| {
                *old == stamp(&metadata)
                    && wanted.get(&path).is_some_and(|own| Rc::ptr_eq(own, version))
            };
            let is_folder = metadata.is_dir()
                && wanted.get(&path).is_some_and(|own| matches!(own.content, Content::Folder));
            match known.remove(&path).filter(is_wanted) {
                Some(unchanged) => drop(self.present.insert(path, unchanged)),
                None if is_folder => {}
                None => remove(&self.root.join(path))?,
            }
        }
        for version in listing.iter() {
            if !self.present.contains_key(&version.path) {
                let path = self.root.join(&version.path);
                create(&path, version)?;
                self.present.insert(
                    version.path.clone(),
                    (stamp(&fs::symlink_metadata(path)?), Rc::clone(version)),
                );
            }
        }
        Ok(())
    }
}

/// Lists a folder that is about to move to `aside`, where its files then stay.
pub(super) fn list_original(root: &Path, aside: &Path) -> io::Result<Listing> {
    let entries = walk(root)?;
    if entries.iter().map(|(_, metadata)| metadata.len()).sum::<u64>() > SIZE_MAX {
        return Err(io::Error::other(
            "it is larger than 4 GiB. Point the application at an empty folder",
        ));
    }
    let version = |(path, metadata): &(PathBuf, Metadata)| {
        if metadata.is_symlink()
            && !fs::canonicalize(root.join(path)).is_ok_and(|target| target.starts_with(root))
        {
            return Err(io::Error::other(format!(
                "the link {} leads outside of it, where nothing is restored. Remove the link, or name a folder without one",
                path.display()
            )));
        }
        version(root, path, metadata, aside.join(path))
    };
    entries.iter().map(version).collect()
}

pub(super) fn newest_change(root: &Path) -> io::Result<Option<SystemTime>> {
    Ok(walk(root)?.iter().filter_map(|(_, metadata)| metadata.modified().ok()).max())
}

/// Succeeds if there is nothing at this path.
pub(super) fn remove(path: &Path) -> io::Result<()> {
    // Without a trailing slash, which would follow a link.
    let path = path.components().as_path();
    let removed = fs::symlink_metadata(path).and_then(|metadata| {
        if metadata.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) }
    });
    removed
        .or_else(|error| if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) })
}

fn stamp(metadata: &Metadata) -> Stamp {
    let content = (
        metadata.ino(),
        metadata.len(),
        metadata.mtime(),
        metadata.mtime_nsec(),
        metadata.ctime_nsec(),
    );
    (metadata.mode(), (!metadata.is_dir()).then_some(content))
}

fn version(
    root: &Path,
    path: &Path,
    metadata: &Metadata,
    kept: PathBuf,
) -> io::Result<Rc<Version>> {
    let content = match metadata.file_type() {
        kind if kind.is_dir() => Content::Folder,
        kind if kind.is_symlink() => Content::Link(fs::read_link(root.join(path))?),
        _ => Content::File(kept),
    };
    let owner = (metadata.uid(), metadata.gid());
    Ok(Rc::new(Version {
        path: path.to_owned(),
        content,
        mode: metadata.mode(),
        owner,
        modified: metadata.modified()?,
    }))
}

fn create(path: &Path, version: &Version) -> io::Result<()> {
    match &version.content {
        Content::Link(target) => return symlink(target, path),
        Content::Folder => fs::create_dir_all(path)?,
        Content::File(kept) => {
            let mut file = File::create_new(path)?;
            io::copy(&mut File::open(kept)?, &mut file)?;
            file.set_modified(version.modified)?;
        }
    }
    // Only root can, and needs to, give a file away.
    lchown(path, Some(version.owner.0), Some(version.owner.1)).ok();
    fs::set_permissions(path, Permissions::from_mode(version.mode))
}

/// The root and everything in it, in order, except for sockets, pipes and devices.
fn walk(root: &Path) -> io::Result<Vec<(PathBuf, Metadata)>> {
    let mut found = Vec::new();
    let mut pending = vec![PathBuf::new()];
    while let Some(path) = pending.pop() {
        // The application may delete a file at any time.
        let Ok(metadata) = fs::symlink_metadata(root.join(&path).components().as_path()) else {
            continue;
        };
        if metadata.is_dir() {
            match fs::read_dir(root.join(&path)) {
                Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
                entries => {
                    pending.extend(entries?.flatten().map(|entry| path.join(entry.file_name())));
                }
            }
        }
        if metadata.is_dir() || metadata.is_file() || metadata.is_symlink() {
            found.push((path, metadata));
        }
        if found.len() > FILES_MAX {
            return Err(io::Error::other(format!(
                "it has more than {FILES_MAX} files. Point the application at an empty folder"
            )));
        }
    }
    found.sort_by(|(one, _), (other, _)| one.cmp(other));
    Ok(found)
}
