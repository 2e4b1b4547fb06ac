//! A copy-on-write view of the whole project, for this process and its children only. In it, a
//! folder of `files` is no mount point, so a command can remove it, or rename a file into it.
//!
//! It covers the mounted copies, which go on shielding the user's folders underneath.

use std::{env, fs, io, os::unix::fs::MetadataExt, path::PathBuf, rc::Rc};

use nix::mount::{MntFlags, MsFlags, mount, umount2};

use super::{
    inventory::{ENTRIES_MAX, Inventory},
    scope::Scope,
    upper_layer::{TEMP_FOLDER, UpperLayer},
    write_back,
};

pub(super) struct Overlay {
    scope: Rc<Scope>,
    layer: UpperLayer,
    /// The files that the write-back may replace or remove, unless they change.
    before: Inventory,
}

impl Overlay {
    /// Fails if the project cannot have an overlay.
    pub(super) fn probe(scope: &Rc<Scope>) -> io::Result<()> {
        volumes(scope)?;
        UpperLayer::create(scope)?.probe()
    }

    pub(super) fn mount(scope: &Rc<Scope>) -> io::Result<Self> {
        let volumes = volumes(scope)?;
        let before = Inventory::read(scope, ENTRIES_MAX);
        let mut layer = UpperLayer::create(scope)?;
        layer.mount(&scope.project)?;
        let overlay = Self { scope: Rc::clone(scope), layer, before };
        overlay.enter(&volumes).inspect_err(|_| drop(overlay.detach()))?;
        Ok(overlay)
    }

    fn enter(&self, volumes: &[PathBuf]) -> io::Result<()> {
        // The working directory is still the real project, so a relative path leads to the volume.
        for volume in volumes {
            let flags = MsFlags::MS_BIND | MsFlags::MS_REC;
            mount(
                Some(volume),
                &self.scope.project.join(volume),
                None::<&str>,
                flags,
                None::<&str>,
            )?;
        }
        fs::create_dir_all(self.temp_folder())?;
        env::set_current_dir(&self.scope.project)
    }

    pub(super) fn temp_folder(&self) -> PathBuf {
        self.scope.project.join(TEMP_FOLDER)
    }

    /// The kernel detaches a mount if a process outside removes its mount point.
    pub(super) fn verify(&self) -> io::Result<()> {
        if self.scope.project.metadata()?.dev() == fs::metadata(".")?.dev() {
            return Ok(());
        }
        Err(io::Error::other("another program replaced the project's folder. Run the check again"))
    }

    fn detach(&self) -> io::Result<()> {
        umount2(&self.scope.project, MntFlags::MNT_DETACH)?;
        env::set_current_dir(&self.scope.project)
    }

    /// `is_rescued` says that the folders of `files` have nothing of the user's left.
    pub(super) fn unmount(&mut self, is_rescued: bool) -> io::Result<()> {
        self.verify()?;
        self.detach()?;
        self.layer.may_discard = is_rescued;
        Ok(())
    }

    /// Applies what the commands have written outside `files`. The overlay must be unmounted.
    pub(super) fn write_back(&self) -> io::Result<()> {
        write_back::apply(&self.scope, &self.layer, &self.before)
    }
}

/// The relative paths of the other mount points in the project, which an overlay would hide.
fn volumes(Scope { project, folders, .. }: &Scope) -> io::Result<Vec<PathBuf>> {
    let mut volumes = Vec::new();
    for path in locklab_proc::mount_points()? {
        let Ok(relative) = path.strip_prefix(project) else { continue };
        if path == *project || folders.iter().any(|folder| path.starts_with(folder)) {
            continue;
        }
        if folders.iter().any(|folder| folder.starts_with(&path)) {
            return Err(io::Error::other(format!("{} is a volume", relative.display())));
        }
        volumes.push(relative.to_owned());
    }
    Ok(volumes)
}
