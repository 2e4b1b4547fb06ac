//! With isolation, a copy is mounted over the folder, for this process and its children only.
//! Locklab writes only through the copy's own path, or through an overlay, so
//! it cannot reach the user's files.

use std::{
    fs, io,
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
    rc::Rc,
};

use nix::mount::{MntFlags, MsFlags, mount, umount2};

use super::{
    chunks::Retention,
    disk,
    folder::Folder,
    tree::{Listing, Tree},
    workspace::Workspace,
};

pub(super) struct MountedFolder {
    copy: Tree,
    original: Listing,
    /// The folders that exist only to be the mount point, the innermost first.
    created: Vec<PathBuf>,
    workspace: Workspace,
}

impl MountedFolder {
    pub(super) fn open(workspace: Workspace) -> io::Result<Self> {
        let store = workspace.chunk_store();
        let missing = workspace.folder.ancestors().take_while(|path| !path.exists());
        let mut mounted = Self {
            copy: Tree::new(&workspace.working_copy(), &store),
            original: Listing::default(),
            created: missing.map(Path::to_owned).collect(),
            workspace,
        };
        let folder = &mounted.workspace.folder;
        fs::create_dir_all(folder)?;
        mounted.original =
            Tree::new(&mounted.workspace.copy_original()?, &store).scan(Retention::Reference)?;
        let copy = &mounted.copy.root;
        fs::create_dir(copy).map_err(disk::at(copy))?;
        mount(Some(copy), folder, None::<&str>, MsFlags::MS_BIND, None::<&str>).map_err(
            |error| {
                io::Error::other(format!(
                    "a copy cannot be mounted over it ({error}). Pass --no-isolate"
                ))
            },
        )?;
        Ok(mounted)
    }

    fn is_overlaid(&self) -> bool {
        self.copy.root == self.workspace.folder
    }

    /// The kernel detaches a mount if a process outside removes its mount point.
    fn verify_mount(&self) -> io::Result<()> {
        if self.is_overlaid() {
            // A link could lead a restore out of the overlay.
            return match self.copy.root.ancestors().skip(1).any(Path::is_symlink) {
                true => Err(io::Error::other(
                    "a command replaced its parent with a link. Name the link's target in `files`",
                )),
                false => Ok(()),
            };
        }
        let id =
            |path: &Path| path.metadata().ok().map(|metadata| (metadata.dev(), metadata.ino()));
        if id(&self.copy.root).is_some_and(|copy| id(&self.workspace.folder) == Some(copy)) {
            return Ok(());
        }
        Err(io::Error::other(
            "another program removed or replaced it, so your commands no longer see its copy. Run the check again",
        ))
    }
}

impl Folder for MountedFolder {
    fn workspace(&self) -> &Workspace {
        &self.workspace
    }

    fn was_missing(&self) -> bool {
        !self.created.is_empty()
    }

    fn set_overlaid(&mut self, is_overlaid: bool) -> io::Result<()> {
        if !is_overlaid {
            self.copy.set_root(&self.workspace.working_copy());
            return Ok(());
        }
        self.copy.set_root(&self.workspace.folder);
        self.verify_mount()?;
        // Once it is created again, nothing of the real folder shows through.
        disk::remove(&self.copy.root)
    }

    fn original(&self) -> Listing {
        if self.is_overlaid() && self.was_missing() {
            Listing::default()
        } else {
            Rc::clone(&self.original)
        }
    }

    fn snapshot(&mut self) -> io::Result<Listing> {
        self.copy.scan(Retention::Copy)
    }

    fn begin_run(&mut self, seed: Option<&Listing>) -> io::Result<()> {
        if let Some(seed) = seed {
            self.verify_mount()?;
            self.copy.scan(Retention::HashOnly)?;
            self.copy.restore(seed)?;
        }
        self.verify_mount()
    }

    fn end_run(&mut self) -> io::Result<()> {
        self.verify_mount()
    }
}

impl Drop for MountedFolder {
    fn drop(&mut self) {
        if self.verify_mount().is_ok() {
            umount2(&self.workspace.folder, MntFlags::MNT_DETACH).ok();
        }
        for folder in &self.created {
            // This fails, as it should, if another program has stored something there.
            fs::remove_dir(folder).ok();
        }
    }
}
