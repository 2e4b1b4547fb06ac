//! The upper layer of an overlay, which has what the commands have written. A file of theirs is
//! deleted from it only if the project has an equal one.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs::{self, File, Metadata},
    io,
    os::unix::fs::{FileTypeExt, MetadataExt},
    path::{Path, PathBuf},
    rc::Rc,
};

use nix::{
    mount::{MntFlags, MsFlags, mount, umount2},
    unistd::geteuid,
};
use rustix::fs::lgetxattr;

use super::{
    archive::ARCHIVES,
    disk::{self, Access},
    inventory::Inventory,
    messages,
    scope::Scope,
    workspace,
};

/// The commands' `TMPDIR`, from which they can rename a file into the project.
pub(super) const TEMP_FOLDER: &str = ".locklab-tmp";
/// A file with the project's path, until the user has been told about the layer.
const PROJECT: &str = "project";
const UPPER: &str = "changes";
const WORK: &str = "work";
const PROBE: &str = "probe";

/// What the commands have done outside `files`. Paths are relative to the project.
#[derive(Default)]
pub(super) struct Changes {
    /// Files, links and folders.
    pub written: BTreeMap<PathBuf, Metadata>,
    /// Also has the files that became folders, and the reverse.
    pub removed: BTreeSet<PathBuf>,
}

/// Dropping it tells the user about the files that it keeps.
pub(super) struct UpperLayer {
    pub root: PathBuf,
    home: PathBuf,
    scope: Rc<Scope>,
    /// False until the overlay has ended in order. After a kill, the project may have half a
    /// write-back, and the folders of `files` a file of the user's.
    pub may_discard: bool,
    _lock: File,
}

impl UpperLayer {
    pub(super) fn create(scope: &Rc<Scope>) -> io::Result<Self> {
        let home = scope.state.join(format!("overlay-{:016x}", rand::random::<u64>()));
        fs::create_dir(&home).map_err(disk::at(&scope.state))?;
        let layer = Self::open(scope, home)?;
        fs::write(layer.home.join(PROJECT), scope.project.as_os_str().as_encoded_bytes())
            .map_err(disk::at(&scope.state))?;
        Ok(layer)
    }

    fn open(scope: &Rc<Scope>, home: PathBuf) -> io::Result<Self> {
        Ok(Self {
            _lock: workspace::lock(&home)?,
            root: home.join(UPPER),
            home,
            scope: Rc::clone(scope),
            may_discard: false,
        })
    }

    /// Names the layers that killed checks of this project have left, once.
    pub(super) fn report_abandoned(scope: &Rc<Scope>) {
        for entry in fs::read_dir(&scope.state).into_iter().flatten().flatten() {
            let project = fs::read(entry.path().join(PROJECT)).unwrap_or_default();
            if project == scope.project.as_os_str().as_encoded_bytes()
                && let Ok(layer) = Self::open(scope, entry.path())
            {
                messages::warn(&messages::killed_in_overlay(&scope.project.join(ARCHIVES)));
                drop(layer);
            }
        }
    }

    /// Mounts an overlay of the working directory.
    pub(super) fn mount(&mut self, target: &Path) -> io::Result<()> {
        match self.mount_in_place(target) {
            Err(error) if error.kind() != io::ErrorKind::StorageFull => {
                // In a container, the state folder is on an overlay itself, which can be no upper layer.
                disk::remove(&self.root)?;
                let memory = self.memory();
                fs::create_dir(&memory)?;
                mount(Some("tmpfs"), &memory, Some("tmpfs"), MsFlags::empty(), Some("mode=700"))?;
                self.root = memory.join(UPPER);
                self.mount_in_place(target)
            }
            mounted => mounted,
        }
    }

    /// Mounts it out of the commands' sight, and unmounts it.
    pub(super) fn probe(mut self) -> io::Result<()> {
        let target = self.home.join(PROBE);
        fs::create_dir(&target)?;
        self.mount(&target)?;
        Ok(umount2(&target, MntFlags::MNT_DETACH)?)
    }

    fn memory(&self) -> PathBuf {
        self.home.join("memory")
    }

    fn mount_in_place(&self, target: &Path) -> io::Result<()> {
        let work = self.root.with_file_name(WORK);
        [&self.root, &work].into_iter().try_for_each(fs::create_dir)?;
        // The overlay's root shows the owner and the mode of this folder.
        disk::set_metadata(&self.root, &self.scope.project.metadata()?);
        let [upper, work] = [&self.root, &work]
            .map(|path| path.to_string_lossy().replace('\\', "\\\\").replace(',', "\\,"));
        // Either way, the upper layer has whole files, which can be copied back.
        let features =
            if geteuid().is_root() { "redirect_dir=nofollow,metacopy=off" } else { "userxattr" };
        let options = format!("lowerdir=.,upperdir={upper},workdir={work},index=off,{features}");
        Ok(mount(Some("overlay"), target, Some("overlay"), MsFlags::empty(), Some(&*options))?)
    }

    /// `before` is the project as it was when the overlay was mounted. Nothing else counts as removed.
    pub(super) fn changes(&self, before: &Inventory) -> io::Result<Changes> {
        let mut changes = Changes::default();
        let mut covered = Vec::new();
        disk::walk(&self.root, Access::Forced, &mut |path, metadata| {
            if self.is_scratch(path) || path.starts_with(ARCHIVES) || path.parent().is_none() {
                return Ok(());
            }
            let old = before.get(path);
            let covers_old = if metadata.is_dir() {
                old.is_some_and(|old| !old.is_folder) || is_opaque(&self.root.join(path))
            } else {
                is_whiteout(metadata) || has_content(metadata)
            };
            covered.extend(old.filter(|_| covers_old).map(|old| (path.to_owned(), old)));
            if metadata.is_dir() || has_content(metadata) {
                changes.written.insert(path.to_owned(), metadata.clone());
            }
            Ok(())
        })?;
        while let Some((path, old)) = covered.pop() {
            covered.extend(before.children(&path));
            if changes.written.get(&path).is_none_or(|new| new.is_dir() != old.is_folder) {
                changes.removed.insert(path);
            }
        }
        Ok(changes)
    }

    fn is_scratch(&self, path: &Path) -> bool {
        self.scope.is_managed(path) || path.starts_with(TEMP_FOLDER)
    }

    /// Leaves only the files that the project lacks, on disk.
    fn prune(&self) -> io::Result<()> {
        let is_disposable = |path: &Path| {
            self.is_scratch(path)
                || disk::is_equal(&self.root.join(path), &self.scope.project.join(path))
        };
        disk::walk(&self.root, Access::Forced, &mut |path, metadata| {
            if !has_content(metadata) || self.may_discard && is_disposable(path) {
                fs::remove_file(self.root.join(path)).ok();
            }
            Ok(())
        })?;
        if self.root.starts_with(self.memory()) {
            disk::copy(&self.root, &self.home.join(UPPER), Access::Forced)?;
        }
        Ok(())
    }
}

impl Drop for UpperLayer {
    fn drop(&mut self) {
        if let Err(error) = self.prune() {
            messages::warn(&messages::not_written_back(&error));
        }
        umount2(&self.memory(), MntFlags::MNT_DETACH).ok();
        disk::remove(&self.home.join(WORK)).ok();
        let kept = self.home.join(UPPER);
        disk::remove_empty_folders(&kept);
        if kept.exists() {
            messages::warn(&messages::kept(&kept));
        }
        for name in [PROJECT, workspace::LOCK] {
            fs::remove_file(self.home.join(name)).ok();
        }
        for folder in [self.memory(), self.home.join(PROBE), self.home.clone()] {
            fs::remove_dir(folder).ok();
        }
    }
}

fn is_whiteout(metadata: &Metadata) -> bool {
    metadata.file_type().is_char_device() && metadata.rdev() == 0
}

fn has_content(metadata: &Metadata) -> bool {
    metadata.is_file() || metadata.is_symlink()
}

/// Whether the commands have removed this folder, and created it again.
fn is_opaque(folder: &Path) -> bool {
    let name = if geteuid().is_root() { "trusted.overlay.opaque" } else { "user.overlay.opaque" };
    let mut value = [0];
    lgetxattr(folder, name, &mut value).is_ok() && value == *b"y"
}
