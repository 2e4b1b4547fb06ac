//! The folders of `files`, which are restored for each run. They may hold a user's real uploads, so
//! Locklab deletes or overwrites only what it has a copy of, or what its commands have written.

#![expect(clippy::disallowed_types, reason = "the times of files are those of the wall clock")]

#[cfg(target_os = "linux")]
mod archive;
mod chunks;
mod disk;
mod folder;
mod in_place;
mod inventory;
mod messages;
#[cfg(target_os = "linux")]
mod mounted;
mod moved_files;
#[cfg_attr(not(target_os = "linux"), path = "files/no_overlay.rs")]
mod overlay;
mod overlay_choice;
mod recovery;
mod rescue;
mod scope;
mod setup;
mod tree;
#[cfg(target_os = "linux")]
mod upper_layer;
mod validation;
mod workspace;
#[cfg(target_os = "linux")]
mod write_back;

use std::{
    collections::VecDeque,
    fs, io,
    path::{Path, PathBuf},
    rc::Rc,
    time::SystemTime,
};

use self::{
    folder::Folder, in_place::InPlaceFolder, overlay::Overlay, overlay_choice::OverlayChoice,
    scope::Scope, tree::Listing, workspace::Workspace,
};
use crate::{
    app::project::settings::Project,
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive},
        isolation,
    },
};

/// What each folder held at one time.
#[derive(Clone, Default)]
pub(crate) struct FileSnapshot(Vec<Listing>);

/// Dropping it restores the originals.
#[derive(Default)]
pub(crate) struct Files {
    /// Each with the name that the user gave.
    folders: Vec<(PathBuf, Box<dyn Folder>)>,
    /// After a failure, no further run may begin.
    failure: Option<String>,
    scope: Rc<Scope>,
    choice: OverlayChoice,
    overlay: Option<Overlay>,
    recorded_since: Option<SystemTime>,
}

impl Files {
    /// First undoes what a killed check has left in these folders.
    pub(crate) fn open(settings: &Project) -> Fallible<Self> {
        let mut files = Self::default();
        let project = fs::canonicalize(".")?;
        let mut named: Vec<(PathBuf, &PathBuf)> = Vec::new();
        for name in &settings.files {
            let path = validation::resolve(name, &project).map_err(|cause| {
                Inconclusive::new(messages::failure(name, &io::Error::other(cause)))
            })?;
            if !named.iter().any(|(other, _)| path.starts_with(other)) {
                named.retain(|(other, _)| !other.starts_with(&path));
                named.push((path, name));
            }
        }
        let Some((_, first_name)) = named.first() else { return Ok(files) };
        let folders = Vec::from_iter(named.iter().map(|(path, _)| path.clone()));
        let state = workspace::state_folder(&project, &folders)
            .map_err(|error| Inconclusive::new(messages::failure(first_name, &error)))?;
        files.scope = Rc::new(Scope { project, folders, state });
        #[cfg(target_os = "linux")]
        upper_layer::UpperLayer::report_abandoned(&files.scope);
        for (path, name) in &named {
            let folder = open_folder(&files.scope, path)
                .map_err(|error| Inconclusive::new(messages::failure(name, &error)))?;
            // They close in reverse, because the first may have created the parent of the others.
            files.folders.insert(0, (PathBuf::clone(name), folder));
        }
        files.choice = OverlayChoice::of(settings, &files.scope);
        Ok(files)
    }

    pub(super) fn begin_recording(&mut self) {
        self.recorded_since = Some(SystemTime::now());
    }

    /// Whether a file has been added to the project, or removed, outside these folders since the recording
    /// began. It looks at the folders that are nearest to the project's root.
    pub(crate) fn has_unnamed_changes(&self) -> bool {
        const FOLDERS_MAX: usize = 5_000;
        let mut waiting = VecDeque::from([PathBuf::from(".")]);
        for _ in 0..FOLDERS_MAX {
            let Some(folder) = waiting.pop_front() else { break };
            if folder.ends_with("__pycache__")
                || self.folders.iter().any(|(name, _)| folder.ends_with(name))
            {
                continue;
            }
            if folder.metadata().and_then(|metadata| metadata.modified()).ok() > self.recorded_since
            {
                return true;
            }
            let entries = fs::read_dir(folder).into_iter().flatten().flatten();
            waiting.extend(
                entries
                    .filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()))
                    .map(|entry| entry.path()),
            );
        }
        false
    }

    pub(super) fn snapshot(&mut self) -> Fallible<FileSnapshot> {
        self.for_each(|_, folder| folder.snapshot()).map(FileSnapshot)
    }

    /// Restores `seed`, if there is one. Until [`Self::end_run`], changes count as the commands' own.
    pub(crate) fn begin_run(&mut self, seed: Option<&FileSnapshot>) -> Fallible<()> {
        self.for_each(|index, folder| folder.begin_run(seed.and_then(|seed| seed.0.get(index))))
            .map(drop)
    }

    pub(crate) fn end_run(&mut self) -> Fallible<()> {
        self.for_each(|_, folder| folder.end_run()).map(drop)
    }

    fn for_each<T>(
        &mut self,
        action: impl Fn(usize, &mut dyn Folder) -> io::Result<T>,
    ) -> Fallible<Vec<T>> {
        if let Some(failure) = &self.failure {
            return inconclusive(failure);
        }
        let results = self.folders.iter_mut().enumerate().map(|(index, (name, folder))| {
            self.overlay
                .iter()
                .try_for_each(Overlay::verify)
                .and_then(|()| action(index, folder.as_mut()))
                .map_err(|error| messages::failure(name, &error))
        });
        results.collect::<Result<_, _>>().map_err(|failure| {
            for (_, folder) in &mut self.folders {
                folder.end_run().ok();
            }
            Inconclusive::new(self.failure.insert(failure).clone())
        })
    }

    /// Restores the originals. A failure to do so replaces the check's result, and is also printed,
    /// because an interrupted check shows no error.
    pub(crate) fn close<T>(&mut self, mut result: Fallible<T>) -> Fallible<T> {
        if let Err(error) = &result {
            self.reconsider_overlay(&error.reason);
        }
        if let Err(Inconclusive { reason: failure, .. }) = self.leave_overlay() {
            messages::warn(&failure);
            result = inconclusive(failure);
        }
        for (name, folder) in &mut self.folders {
            if let Err(error) = folder.close() {
                let failure = messages::failure(name, &error);
                messages::warn(&failure);
                result = inconclusive(failure);
            }
        }
        result
    }
}

impl Drop for Files {
    fn drop(&mut self) {
        self.close(Ok(())).ok();
    }
}

fn open_folder(scope: &Rc<Scope>, path: &Path) -> io::Result<Box<dyn Folder>> {
    let (workspace, abandoned) = Workspace::create(scope, path)?;
    abandoned.into_iter().try_for_each(|workspace| recovery::restore_backup(&workspace))?;
    recovery::restore_moved_original(&workspace)?;
    validation::check_contents(path)?;
    #[cfg(target_os = "linux")]
    if isolation::is_active() {
        return Ok(Box::new(mounted::MountedFolder::open(workspace)?));
    }
    Ok(Box::new(InPlaceFolder::open(workspace)?))
}

#[cfg(test)]
mod tests;
