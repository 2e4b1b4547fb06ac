//! The folders of `files`. They may hold a user's real uploads, so each is moved aside, and the
//! application works on a copy.

#![expect(clippy::disallowed_types, reason = "the times of files are those of the wall clock")]

mod aside;
mod tree;

use std::{
    io,
    path::{Path, PathBuf},
};

use self::{
    aside::Aside,
    tree::{Listing, Tree},
};

use crate::engine::inconclusive::{Inconclusive, Measured};

/// What each folder held at one time.
#[derive(Clone, Default)]
pub(crate) struct FileSnapshot(Vec<Listing>);

/// Dropping it puts the originals back.
#[derive(Default)]
pub(crate) struct Files {
    folders: Vec<(Tree, Aside)>,
    original: FileSnapshot,
}

impl Files {
    /// `notify` is told of a folder that a killed check has left aside.
    pub(crate) fn open(folders: &[PathBuf], notify: &dyn Fn(&str)) -> Measured<Self> {
        let mut files = Self::default();
        let mut paths = Vec::new();
        for folder in folders {
            let path = aside::resolve(folder).map_err(|cause| refusal(folder, &cause))?;
            if !paths.iter().any(|(other, _): &(PathBuf, _)| path.starts_with(other)) {
                paths.retain(|(other, _)| !other.starts_with(&path));
                paths.push((path, folder));
            }
        }
        for (path, folder) in paths {
            let open = || {
                let aside = Aside::open(&path, notify)?;
                let original = tree::list_original(&path, &aside.original())?;
                aside.move_original()?;
                io::Result::Ok((Tree::new(path.clone(), aside.contents()), aside, original))
            };
            let (tree, aside, original) =
                open().map_err(|error| refusal(folder, &error.to_string()))?;
            files.folders.push((tree, aside));
            files.original.0.push(original);
        }
        Ok(files)
    }

    pub(super) fn snapshot(&mut self) -> Measured<FileSnapshot> {
        let listings = self.folders.iter_mut().map(|(tree, aside)| {
            aside.mark_use();
            tree.snapshot().map_err(|error| refusal(&tree.root, &error.to_string()))
        });
        Ok(FileSnapshot(listings.collect::<Measured<_>>()?))
    }

    pub(super) fn restore(&mut self, snapshot: &FileSnapshot) -> Measured<()> {
        for ((tree, aside), listing) in self.folders.iter_mut().zip(&snapshot.0) {
            aside.mark_use();
            tree.restore(listing).map_err(|error| refusal(&tree.root, &error.to_string()))?;
        }
        Ok(())
    }

    /// Makes each copy equal to its original.
    pub(super) fn restore_original(&mut self) -> Measured<()> {
        self.restore(&self.original.clone())
    }
}

fn refusal(folder: &Path, cause: &str) -> Inconclusive {
    Inconclusive(format!("cannot use {} in `files`: {cause}", folder.display()))
}

#[cfg(test)]
mod tests;
