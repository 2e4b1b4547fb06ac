//! Puts the layout in place around the setup, and removes the overlay afterwards.
//!
//! If the setup creates a folder of `files`, that folder moves to the archive, and a copy is
//! mounted. The folder stays in place if a program has one of its files open, or if Locklab is
//! killed during the setup.

use std::path::PathBuf;

use super::{Files, attempts::Attempt, messages, outcomes::Task, overlay::Overlay};
use crate::engine::inconclusive::{Fallible, Inconclusive, inconclusive};

impl Files {
    /// Begins a run from the originals.
    pub(crate) fn begin_setup(&mut self) -> Fallible<()> {
        self.attempt.begin_setup(&self.scope);
        if self.layout.has_overlay && self.overlay.is_none() {
            self.enter_overlay()?;
        }
        let creates_missing = self.layout.creates_missing_folders;
        self.for_each(|_, folder| folder.begin_setup(creates_missing)).map(drop)
    }

    /// `result` is that of the setup.
    pub(crate) fn end_setup(&mut self, result: Fallible<()>) -> Fallible<()> {
        self.setup_lacked_folder =
            result.is_err() && self.scope.folders.iter().any(|folder| !folder.exists());
        let ended = self.for_each(|_, folder| folder.end_setup());
        let noted = self.note_outcome(Task::Setup, result.is_ok());
        result.and(ended).and(noted)?;
        // The overlay has served only to repeat the setup safely.
        if self.overlay.is_some() && !self.layout.has_overlay {
            let contents = self.snapshot()?;
            self.leave_overlay()?;
            self.begin_run(Some(&contents))?;
        }
        Ok(())
    }

    /// Lets the commands see the user's edits of the project, which an overlay may have cached.
    pub(crate) fn reload_project(&mut self) -> Fallible<()> {
        if self.overlay.is_some() {
            self.leave_overlay()?;
            self.enter_overlay()?;
        }
        Ok(())
    }

    /// The commands' `TMPDIR`, if they need another one.
    pub(crate) fn temp_folder(&self) -> Option<PathBuf> {
        self.overlay.as_ref().map(Overlay::temp_folder)
    }

    /// Stays with the mounts if the system has no overlay, unless that would repeat a setup there.
    fn enter_overlay(&mut self) -> Fallible<()> {
        let mounted = Overlay::mount(&self.scope, self.attempt.baseline(), !self.shows_new_paths);
        let entered = mounted.and_then(|overlay| {
            self.overlay = Some(overlay);
            self.folders.iter_mut().try_for_each(|(_, folder)| folder.set_overlaid(true))
        });
        let Err(error) = entered else { return Ok(()) };
        self.leave_overlay()?;
        if matches!(self.attempt, Attempt::Second(_)) {
            return inconclusive(messages::no_overlay(&error));
        }
        messages::warn(&messages::no_overlay(&error));
        self.layout.has_overlay = false;
        Ok(())
    }

    /// A second attempt that has not proved itself is not written back.
    pub(super) fn leave_overlay(&mut self) -> Fallible<()> {
        let Some(mut overlay) = self.overlay.take() else { return Ok(()) };
        let mut left = Ok(());
        for (_, folder) in &mut self.folders {
            left = left.and(folder.set_overlaid(false));
        }
        let closed = overlay.unmount(left.is_ok()).and_then(|()| match self.attempt {
            Attempt::Second(_) => Ok(()),
            _ => overlay.write_back(),
        });
        left.and(closed).map_err(|error| {
            Inconclusive::new(self.failure.insert(messages::not_written_back(&error)).clone())
        })
    }
}
