//! Where a check keeps its copies of one folder: in the user's state folder, out of the reach of
//! `git clean`.

use std::{
    env,
    ffi::OsString,
    fs::{self, DirBuilder, File, TryLockError},
    io::{self, ErrorKind},
    os::unix::{
        ffi::OsStringExt,
        fs::{DirBuilderExt, MetadataExt},
    },
    path::{Path, PathBuf},
    rc::Rc,
    time::SystemTime,
};

use nix::unistd::geteuid;

use super::{
    chunks::ChunkStore,
    disk::{self, Access},
    messages,
    scope::Scope,
    validation::SIZE_MAX,
};
use crate::app::testbed::environment;

pub(super) const LOCK: &str = "lock";
/// A file with the path of the user's folder.
const PATH: &str = "path";
/// Holds a copy of the original that is never put back.
const SCRATCH: &str = "scratch";
/// The name of that copy for as long as the user's folder may differ from it.
const BACKUP: &str = "backup";

/// The folder of all workspaces. A container's user often has no home, or has it in the repository.
pub(super) fn state_folder(project: &Path, folders: &[PathBuf]) -> io::Result<PathBuf> {
    let private_name = format!("locklab-files-{}", geteuid());
    let candidates = [
        environment::absolute_path("XDG_STATE_HOME").map(|state| state.join("locklab/files")),
        environment::absolute_path("HOME").map(|home| home.join(".local/state/locklab/files")),
        Some(Path::new("/var/tmp").join(&private_name)),
        Some(env::temp_dir().join(&private_name)),
    ];
    let repository = project.ancestors().find(|folder| folder.join(".git").exists());
    for path in candidates.into_iter().flatten() {
        let existing =
            path.ancestors().find_map(|path| path.canonicalize().ok()).unwrap_or_default();
        if folders
            .iter()
            .map(PathBuf::as_path)
            .chain(repository)
            .any(|folder| path.starts_with(folder) || existing.starts_with(folder))
        {
            continue;
        }
        let created = DirBuilder::new().recursive(true).mode(0o700).create(&path);
        match created.and_then(|()| fs::symlink_metadata(&path)) {
            Ok(metadata) if metadata.uid() == geteuid().as_raw() => return Ok(path),
            Err(error) if error.kind() == ErrorKind::StorageFull => {
                return Err(disk::at(&path)(error));
            }
            _ => {}
        }
    }
    Err(io::Error::other(
        "there is no place for its copy. Set XDG_STATE_HOME to a writable folder outside the repository",
    ))
}

/// Dropping it removes it, unless it may hold files of the user's.
pub(super) struct Workspace {
    /// The user's folder.
    pub folder: PathBuf,
    pub scope: Rc<Scope>,
    home: PathBuf,
    _lock: File,
}

impl Workspace {
    /// Returns a new workspace, and those that killed checks have left for overlapping folders.
    pub(super) fn create(scope: &Rc<Scope>, folder: &Path) -> io::Result<(Self, Vec<Self>)> {
        let state = &scope.state;
        let registry = open_lock(state)?;
        registry.lock()?;
        let mut abandoned = Vec::new();
        for entry in fs::read_dir(state)? {
            let home = entry?.path();
            let Ok(path) = fs::read(home.join(PATH)) else { continue };
            let other = PathBuf::from(OsString::from_vec(path));
            let overlaps =
                other.is_absolute() && (other.starts_with(folder) || folder.starts_with(&other));
            let workspace = lock(&home).map(|_lock| Self {
                folder: other,
                scope: Rc::clone(scope),
                home,
                _lock,
            });
            // The others are dropped, which frees their space.
            if overlaps {
                abandoned.extend(Some(workspace?).filter(Self::has_user_files));
            }
        }
        let home = state.join(format!("{:016x}", rand::random::<u64>()));
        DirBuilder::new().mode(0o700).create(&home).map_err(disk::at(state))?;
        let workspace =
            Self { folder: folder.to_owned(), scope: Rc::clone(scope), _lock: lock(&home)?, home };
        fs::write(workspace.home.join(PATH), folder.as_os_str().as_encoded_bytes())
            .map_err(disk::at(state))?;
        Ok((workspace, abandoned))
    }

    pub(super) fn chunk_store(&self) -> Rc<ChunkStore> {
        ChunkStore::new(self.home.join("chunks"), SIZE_MAX)
    }

    pub(super) fn working_copy(&self) -> PathBuf {
        self.home.join("copy")
    }

    pub(super) fn created_at(&self) -> SystemTime {
        let modified = self.home.join(PATH).metadata().and_then(|metadata| metadata.modified());
        modified.unwrap_or_else(|_| SystemTime::now())
    }

    /// The path that [`Self::copy_original`] returns.
    pub(super) fn original(&self) -> PathBuf {
        self.original_in(SCRATCH)
    }

    pub(super) fn rescued(&self) -> PathBuf {
        self.home.join("rescued")
    }

    /// Returns the path of the copy, where there is nothing if the folder does not exist.
    pub(super) fn copy_original(&self) -> io::Result<PathBuf> {
        fs::create_dir(self.home.join(SCRATCH)).map_err(disk::at(&self.home))?;
        let copy = self.original();
        disk::copy(&self.folder, &copy, Access::AsIs)?;
        Ok(copy)
    }

    /// Moves that copy to a folder that no check removes, and tells the user. A setup that has
    /// rotated the folder's parent may delete the real files the next time that it runs.
    pub(super) fn keep_original(&self) -> io::Result<()> {
        let kept = self.home.with_extension("original");
        fs::rename(self.home.join(SCRATCH), &kept).map_err(disk::at(&kept))?;
        messages::warn(&messages::original_kept(&self.folder, &kept));
        Ok(())
    }

    /// A backup appears and disappears by a rename, so no kill leaves a partial one.
    pub(super) fn create_backup(&self) -> io::Result<PathBuf> {
        self.copy_original()?;
        fs::rename(self.home.join(SCRATCH), self.home.join(BACKUP))?;
        Ok(self.original_in(BACKUP))
    }

    pub(super) fn discard_backup(&self) -> io::Result<()> {
        fs::rename(self.home.join(BACKUP), self.home.join(SCRATCH))?;
        disk::remove(&self.home.join(SCRATCH))
    }

    pub(super) fn backup(&self) -> Option<PathBuf> {
        self.home.join(BACKUP).exists().then(|| self.original_in(BACKUP))
    }

    fn original_in(&self, parent: &str) -> PathBuf {
        self.home.join(parent).join(self.folder.file_name().unwrap_or_default())
    }

    fn has_user_files(&self) -> bool {
        [self.home.join(BACKUP), self.rescued(), self.working_copy()]
            .iter()
            .any(|path| path.try_exists().unwrap_or(true))
    }
}

impl Drop for Workspace {
    fn drop(&mut self) {
        // The large parts go first: without its `path`, no later check would finish the removal.
        disk::remove(&self.home.join("chunks")).ok();
        // The recovery compares a working copy with the original.
        if !self.working_copy().exists() {
            disk::remove(&self.home.join(SCRATCH)).ok();
        }
        if !self.has_user_files() {
            disk::remove(&self.home).ok();
        }
    }
}

/// Locks a folder of Locklab's until the file is closed.
pub(super) fn lock(home: &Path) -> io::Result<File> {
    let file = open_lock(home)?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::WouldBlock) => {
            Err(io::Error::other("another check is using it. Wait until that has ended"))
        }
        Err(TryLockError::Error(error)) => Err(disk::at(home)(error)),
    }
}

fn open_lock(home: &Path) -> io::Result<File> {
    File::options().create(true).append(true).open(home.join(LOCK)).map_err(disk::at(home))
}
