//! Prepares the folders and any overlay for the setup, and removes the overlay after the check.
//!
//! If the setup creates a folder of `files`, that folder moves to the archive, and a copy is
//! mounted. The folder stays in place if a program has one of its files open, or if Locklab is
//! killed during the setup.

use std::path::PathBuf;

use super::{Files, messages, overlay::Overlay};
use crate::engine::inconclusive::{Fallible, Inconclusive, inconclusive};

impl Files {
    /// Begins a run from the originals.
    pub(crate) fn begin_setup(&mut self) -> Fallible<()> {
        if self.choice.has_overlay() {
            self.enter_overlay()?;
        }
        self.for_each(|_, folder| folder.begin_setup()).map(drop)
    }

    /// `result` is that of the setup.
    pub(crate) fn end_setup(&mut self, result: Fallible<()>) -> Fallible<()> {
        let missing = self.scope.folders.iter().find(|folder| !folder.exists());
        if let Some(folder) = missing.filter(|_| result.is_err()) {
            messages::warn(&messages::setup_lacked_folder(folder));
        }
        let ended = self.for_each(|_, folder| folder.end_setup());
        result.and(ended).map(drop)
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

    fn enter_overlay(&mut self) -> Fallible<()> {
        let mounted = Overlay::mount(&self.scope);
        let entered = mounted.and_then(|overlay| {
            self.overlay = Some(overlay);
            self.folders.iter_mut().try_for_each(|(_, folder)| folder.set_overlaid(true))
        });
        let Err(error) = entered else { return Ok(()) };
        self.leave_overlay()?;
        self.choice.forget();
        inconclusive(messages::overlay_failed(&error))
    }

    pub(super) fn leave_overlay(&mut self) -> Fallible<()> {
        let Some(mut overlay) = self.overlay.take() else { return Ok(()) };
        let mut left = Ok(());
        for (_, folder) in &mut self.folders {
            left = left.and(folder.set_overlaid(false));
        }
        let closed = overlay.unmount(left.is_ok()).and_then(|()| overlay.write_back());
        left.and(closed).map_err(|error| {
            Inconclusive::new(self.failure.insert(messages::not_written_back(&error)).clone())
        })
    }
}
