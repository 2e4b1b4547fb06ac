//! Without isolation, the commands write the user's folder itself, and a backup restores it. What
//! changes during a run is taken for their work. Anything else is rescued.

use std::{fs, io, mem, path::PathBuf, rc::Rc};

use super::{
    chunks::Retention,
    folder::Folder,
    messages,
    moved_files::MovedFiles,
    rescue::Rescue,
    tree::{Listing, Tree},
    validation::{self, SIZE_MAX},
    workspace::Workspace,
};

pub(super) struct InPlaceFolder {
    tree: Tree,
    original: Listing,
    /// What the last run has left. `None` during a run.
    idle_state: Option<Listing>,
    moved_files: MovedFiles,
    rescue: Rescue,
    backup: PathBuf,
    is_closed: bool,
    workspace: Workspace,
}

impl InPlaceFolder {
    pub(super) fn open(workspace: Workspace) -> io::Result<Self> {
        workspace.folder.parent().map_or(Ok(()), fs::create_dir_all)?;
        let store = workspace.chunk_store();
        let mut tree = Tree::new(&workspace.folder, &store);
        let backup = workspace.create_backup()?;
        // The bytes come from the backup, but that may lack the owners and the exact times.
        let (backed_up, original) = Tree::new(&backup, &store)
            .scan(Retention::Reference)
            .and_then(|backed_up| Ok((backed_up, tree.scan(Retention::Copy)?)))
            .inspect_err(|_| drop(workspace.discard_backup()))?;
        messages::warn(&format!(
            "Without isolation, nothing else may write to {} during the check, so stop your development server: what it writes during the setup or a run is lost. If Locklab is killed, the next check restores the folder from {}.",
            workspace.folder.display(),
            backup.display()
        ));
        let rescue = Rescue::new(&workspace);
        Ok(Self {
            moved_files: MovedFiles::new(&workspace, &original),
            tree,
            original,
            idle_state: Some(backed_up),
            rescue,
            backup,
            is_closed: false,
            workspace,
        })
    }

    fn scan_and_rescue(&mut self) -> io::Result<()> {
        // A restore would otherwise truncate files that it cannot fill again.
        if self.workspace.backup().is_none() {
            self.is_closed = true;
            return Err(io::Error::other(format!(
                "another program removed its backup {}, so it stays as the last run left it",
                self.backup.display()
            )));
        }
        validation::check_parents(&self.workspace.folder)?;
        let present = match &self.idle_state {
            Some(known) => self.rescue.save_changes(&mut self.tree, known)?,
            None => self.tree.scan(Retention::HashOnly)?,
        };
        self.moved_files.save(&self.tree.root, &present, &mut self.rescue)
    }
}

impl Folder for InPlaceFolder {
    fn begin_setup(&mut self) -> io::Result<()> {
        self.begin_run(Some(&Rc::clone(&self.original)))
    }

    fn snapshot(&mut self) -> io::Result<Listing> {
        self.tree.scan(Retention::Copy)
    }

    fn begin_run(&mut self, seed: Option<&Listing>) -> io::Result<()> {
        if self.rescue.size > SIZE_MAX {
            return Err(io::Error::other(
                "more than 4 GiB were written to it between runs. Stop the program that writes there, or pass --isolate",
            ));
        }
        self.scan_and_rescue()?;
        self.idle_state = None;
        seed.map_or(Ok(()), |seed| self.tree.restore(seed))
    }

    fn end_run(&mut self) -> io::Result<()> {
        if self.idle_state.is_none() {
            // If the scan fails, every difference from the original is rescued.
            self.idle_state = Some(Rc::clone(&self.original));
            self.idle_state = Some(self.tree.scan(Retention::HashOnly)?);
        }
        Ok(())
    }

    fn close(&mut self) -> io::Result<()> {
        if mem::replace(&mut self.is_closed, true) {
            return Ok(());
        }
        let restored = self
            .scan_and_rescue()
            .and_then(|()| self.tree.restore(&self.original))
            .and_then(|()| self.workspace.discard_backup());
        self.rescue.publish();
        restored.map_err(|error| match self.workspace.backup() {
            Some(backup) => messages::not_restored(&backup, &error),
            None => error,
        })
    }
}
