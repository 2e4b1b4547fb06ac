//! With isolation, a copy is mounted over the folder, for this process and its children only.
//! Locklab writes only through the copy's own path, or through an overlay, so
//! it cannot reach the user's files.

use std::{
    fs, io, mem,
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
    rc::Rc,
};

use locklab_proc::may_be_open;
use nix::mount::{MntFlags, MsFlags, mount, umount2};

use super::{
    archive::{self, Archive},
    chunks::Retention,
    disk::{self, Access},
    folder::Folder,
    messages,
    moved_files::MovedFiles,
    rescue::Rescue,
    tree::{Listing, Tree},
    validation,
    workspace::Workspace,
};

/// What the commands find at the folder's path.
#[derive(Clone, Copy, PartialEq, Eq)]
enum View {
    Copy,
    Overlay,
    /// The real project, in which the folder was missing when the setup began.
    Missing,
    Closed,
}

pub(super) struct MountedFolder {
    copy: Tree,
    /// An empty folder, if there was none.
    original: Listing,
    view: View,
    /// The folders that exist only to be the mount point, the innermost first.
    created: Vec<PathBuf>,
    moved_files: MovedFiles,
    rescue: Rescue,
    workspace: Workspace,
}

impl MountedFolder {
    pub(super) fn open(workspace: Workspace) -> io::Result<Self> {
        let store = workspace.chunk_store();
        let missing = workspace.folder.ancestors().take_while(|path| !path.exists());
        let created = missing.map(Path::to_owned).collect();
        let mut original =
            Tree::new(&workspace.copy_original()?, &store).scan(Retention::Reference)?;
        let mut copy = Tree::new(&workspace.working_copy(), &store);
        fs::create_dir(&copy.root).map_err(disk::at(&copy.root))?;
        if original.is_empty() {
            original = copy.scan(Retention::HashOnly)?;
        }
        let mut mounted = Self {
            moved_files: MovedFiles::new(&workspace, &original),
            rescue: Rescue::new(&workspace),
            copy,
            original,
            view: View::Copy,
            created,
            workspace,
        };
        mounted.mount().inspect_err(|_| drop(mounted.close()))?;
        Ok(mounted)
    }

    fn mount(&self) -> io::Result<()> {
        let folder = &self.workspace.folder;
        fs::create_dir_all(folder)?;
        mount(Some(&self.copy.root), folder, None::<&str>, MsFlags::MS_BIND, None::<&str>).map_err(
            |error| {
                io::Error::other(format!(
                    "a copy cannot be mounted over it ({error}). {}",
                    messages::without_isolation()
                ))
            },
        )
    }

    fn unmount(&self) {
        if self.is_mounted() {
            umount2(&self.workspace.folder, MntFlags::MNT_DETACH).ok();
        }
        for folder in &self.created {
            // This fails, as it should, if another program has stored something there.
            fs::remove_dir(folder).ok();
        }
    }

    fn is_mounted(&self) -> bool {
        let id =
            |path: &Path| path.metadata().ok().map(|metadata| (metadata.dev(), metadata.ino()));
        id(&self.workspace.working_copy())
            .is_some_and(|copy| id(&self.workspace.folder) == Some(copy))
    }

    /// The kernel detaches a mount if a process outside removes its mount point. If a parent is
    /// renamed, the mount moves along.
    fn verify_mount(&self) -> io::Result<()> {
        if self.view == View::Overlay {
            return validation::check_parents(&self.workspace.folder);
        }
        if self.is_mounted() {
            return Ok(());
        }
        Err(io::Error::other(
            "another program removed or replaced it, or a command moved its parent, so your commands no longer see its copy. Check that it still has your files. If the setup moves the parent, name the parent in `files`",
        ))
    }

    fn has_lost_files(&self) -> bool {
        let original = self.workspace.original();
        !archive::all_files(&original, |path| {
            disk::is_equal(&original.join(path), &self.workspace.folder.join(path))
        })
    }

    fn scan_and_rescue(&mut self) -> io::Result<()> {
        let present = self.copy.scan(Retention::HashOnly)?;
        self.moved_files.save(&self.copy.root, &present, &mut self.rescue)
    }

    /// Moves away the folder that the setup has created. Another program may have written there too.
    fn archive(&self) {
        let folder = &self.workspace.folder;
        if !folder.is_dir() || folder.ancestors().any(Path::is_symlink) {
            return;
        }
        if archive::all_files(folder, |_| false) {
            return disk::remove_empty_folders(folder);
        }
        let move_below = |parent: &Path| {
            let relative = folder.strip_prefix(parent).map_err(io::Error::other)?;
            Archive::create(parent)?.add_folder(folder, relative)
        };
        let moved = match archive::all_files(folder, |path| !may_be_open(&folder.join(path))) {
            // No rename leaves a volume.
            true => move_below(&self.workspace.scope.project)
                .or_else(|error| folder.parent().map_or(Err(error), move_below)),
            false => Err(io::Error::other("another program may have one of its files open")),
        };
        messages::warn(&messages::created_folder(folder, &moved));
    }
}

impl Folder for MountedFolder {
    fn set_overlaid(&mut self, is_overlaid: bool) -> io::Result<()> {
        if !is_overlaid {
            let rescued = self.scan_and_rescue();
            self.view = View::Copy;
            self.copy.set_root(&self.workspace.working_copy());
            return rescued;
        }
        self.view = View::Overlay;
        self.copy.set_root(&self.workspace.folder);
        self.verify_mount()?;
        // Once it is created again, nothing of the real folder shows through.
        disk::remove(&self.copy.root)
    }

    fn begin_setup(&mut self) -> io::Result<()> {
        self.begin_run(Some(&Rc::clone(&self.original)))?;
        if self.created.is_empty() {
            return Ok(());
        }
        self.unmount();
        match self.view {
            View::Copy if self.workspace.folder.exists() => self.mount()?,
            View::Copy => self.view = View::Missing,
            _ => {}
        }
        Ok(())
    }

    fn end_setup(&mut self) -> io::Result<()> {
        let folder = &self.workspace.folder;
        if self.view == View::Copy {
            return Ok(());
        }
        validation::check_parents(folder)?;
        fs::create_dir_all(folder)?;
        if self.view == View::Overlay {
            return Ok(());
        }
        if folder.is_symlink() {
            return Err(io::Error::other(
                "the setup has created it as a link. Name the link's target in `files`",
            ));
        }
        disk::remove(&self.copy.root)?;
        disk::copy(folder, &self.copy.root, Access::Forced)?;
        self.archive();
        self.view = View::Copy;
        self.mount()
    }

    fn snapshot(&mut self) -> io::Result<Listing> {
        self.copy.scan(Retention::Copy)
    }

    fn begin_run(&mut self, seed: Option<&Listing>) -> io::Result<()> {
        if let Some(seed) = seed {
            self.verify_mount()?;
            self.scan_and_rescue()?;
            self.copy.restore(seed)?;
        }
        self.verify_mount()
    }

    fn end_run(&mut self) -> io::Result<()> {
        self.verify_mount()
    }

    fn close(&mut self) -> io::Result<()> {
        match mem::replace(&mut self.view, View::Closed) {
            View::Closed => return Ok(()),
            View::Missing => self.archive(),
            _ if !self.is_mounted() && self.has_lost_files() => self.workspace.keep_original()?,
            _ => {}
        }
        self.unmount();
        let rescued = self.scan_and_rescue();
        self.rescue.publish();
        rescued.map_err(|error| messages::not_rescued(&self.copy.root, &error))?;
        disk::remove(&self.copy.root).ok();
        Ok(())
    }
}
