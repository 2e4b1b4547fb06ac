//! Finds the user's files that a command has moved into a folder of `files`, as with
//! `mv photo.jpg uploads/`. A restore would destroy their only copy.

use std::{
    collections::{HashMap, HashSet},
    io,
    path::{Path, PathBuf},
    rc::Rc,
    time::SystemTime,
};

use super::{
    chunks::{self, Hash},
    disk,
    inventory::{ENTRIES_MAX, Inventory},
    rescue::Rescue,
    scope::Scope,
    tree::Listing,
    workspace::Workspace,
};

pub(super) struct MovedFiles {
    scope: Rc<Scope>,
    /// A file that was last modified before this is not the work of the commands.
    started_at: SystemTime,
    /// The contents that exist elsewhere.
    known: HashSet<Vec<Hash>>,
}

impl MovedFiles {
    pub(super) fn new(workspace: &Workspace, original: &Listing) -> Self {
        let contents = original.iter().map(|version| chunks::hashes(version.chunks()));
        Self {
            scope: Rc::clone(&workspace.scope),
            started_at: workspace.created_at(),
            known: contents.chain([Vec::new()]).collect(),
        }
    }

    /// `present` is a fresh listing of `root`.
    pub(super) fn save(
        &mut self,
        root: &Path,
        present: &Listing,
        rescue: &mut Rescue,
    ) -> io::Result<()> {
        let mut by_length = None;
        for version in present.iter() {
            let content = chunks::hashes(version.chunks());
            if version.metadata.modified()? >= self.started_at || self.known.contains(&content) {
                continue;
            }
            // `cp -p` keeps the time too, but leaves its source in the project.
            let file = root.join(&version.path);
            let sources = by_length.get_or_insert_with(|| self.project_files());
            let mut sources = sources.get(&version.metadata.len()).into_iter().flatten();
            if !sources.any(|source| disk::is_equal(source, &file)) {
                disk::unless_vanished(&file, rescue.save(root, version, None))?;
            }
            self.known.insert(content);
        }
        Ok(())
    }

    fn project_files(&self) -> HashMap<u64, Vec<PathBuf>> {
        let mut by_length: HashMap<u64, Vec<PathBuf>> = HashMap::new();
        for (path, stamp) in Inventory::read(&self.scope, ENTRIES_MAX).iter() {
            by_length.entry(stamp.length).or_default().push(self.scope.project.join(path));
        }
        by_length
    }
}
