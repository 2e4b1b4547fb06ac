//! Finds the user's files that a command has moved into a folder of `files`, as with
//! `mv photo.jpg uploads/`. A restore would destroy their only copy.
//!
//! `mv` keeps the file's time. A copy and a delete, as in PHP's `rename` across a mount, gives it a
//! new one, and shows only in that a project file of the same length has gone or changed.
//!
//! A file with either sign is saved, unless the project has a copy of it. After a kill, the next
//! check saves new files without those signs too.

use std::{
    collections::{HashMap, HashSet},
    fs::Metadata,
    io,
    path::{Path, PathBuf},
    rc::Rc,
    time::SystemTime,
};

use super::{
    chunks::{self, Hash},
    disk,
    inventory::{BASELINE_MAX, ENTRIES_MAX, Inventory, Stamp},
    rescue::Rescue,
    scope::Scope,
    tree::Listing,
    workspace::Workspace,
};

type FilesByLength = HashMap<u64, Vec<ProjectFile>>;

#[derive(Clone)]
struct ProjectFile {
    path: PathBuf,
    stamp: Stamp,
}

impl ProjectFile {
    fn is_unchanged(&self) -> bool {
        Stamp::at(&self.path) == Some(self.stamp)
    }
}

pub(super) struct MovedFiles {
    scope: Rc<Scope>,
    /// A file that was last modified before this is not the work of the commands.
    started_at: SystemTime,
    /// The project's files at that time. `None` after a kill, when any file may be the user's.
    baseline: Option<FilesByLength>,
    /// The contents that the original folder has, or that are already saved.
    known: HashSet<Vec<Hash>>,
    /// The contents that are safe for as long as this project file has them.
    sources: HashMap<Vec<Hash>, ProjectFile>,
}

impl MovedFiles {
    pub(super) fn new(workspace: &Workspace, original: &Listing) -> Self {
        let baseline = Some(project_files(&workspace.scope, BASELINE_MAX));
        Self { baseline, ..Self::without_baseline(workspace, original) }
    }

    pub(super) fn without_baseline(workspace: &Workspace, original: &Listing) -> Self {
        let contents = original.iter().map(|version| chunks::hashes(version.chunks()));
        Self {
            scope: Rc::clone(&workspace.scope),
            started_at: workspace.created_at(),
            baseline: None,
            known: contents.chain([Vec::new()]).collect(),
            sources: HashMap::new(),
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
            if self.known.contains(&content)
                || self.sources.get(&content).is_some_and(ProjectFile::is_unchanged)
                || !self.may_be_moved(&version.metadata)?
            {
                continue;
            }
            // `cp -p` keeps the time too, but leaves its source in the project.
            let file = root.join(&version.path);
            let sources = by_length.get_or_insert_with(|| project_files(&self.scope, ENTRIES_MAX));
            let mut sources = sources.get(&version.metadata.len()).into_iter().flatten();
            if let Some(source) = sources.find(|source| disk::is_equal(&source.path, &file)) {
                self.sources.insert(content, source.clone());
            } else {
                disk::unless_vanished(&file, rescue.save(root, version, None))?;
                self.known.insert(content);
            }
        }
        Ok(())
    }

    fn may_be_moved(&self, file: &Metadata) -> io::Result<bool> {
        let Some(baseline) = &self.baseline else { return Ok(true) };
        let mut same_length = baseline.get(&file.len()).into_iter().flatten();
        Ok(file.modified()? < self.started_at || !same_length.all(ProjectFile::is_unchanged))
    }
}

fn project_files(scope: &Scope, limit: usize) -> FilesByLength {
    let mut by_length = FilesByLength::new();
    for (path, stamp) in Inventory::read(scope, limit).iter().filter(|(_, it)| !it.is_folder) {
        let file = ProjectFile { path: scope.project.join(path), stamp };
        by_length.entry(stamp.length).or_default().push(file);
    }
    by_length
}
