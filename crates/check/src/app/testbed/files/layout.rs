//! Chooses how isolated commands see the folders of `files`.
//!
//! A mount over each folder leaves the rest of the project as it is, but cannot be removed, and no
//! rename crosses it. An overlay allows both, but holds back the commands' other writes until the
//! end. So a check begins with mounts, and starts over with an overlay if a command fails.

use std::{fs, io, mem, path::PathBuf};

use super::{Files, messages, overlay::Overlay};
use crate::engine::inconclusive::{Fallible, Inconclusive, inconclusive};

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Layout {
    #[default]
    Mounts,
    /// A mount point must exist, but `cp -r fixtures uploads` relies on a folder being missing.
    OverlayForSetup,
    Overlay,
}

/// Whether the check may start over with another layout, which it does once at most.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Retry {
    #[default]
    Unavailable,
    AfterSetupBegins,
    Available,
}

impl Files {
    /// Begins a run from the originals.
    pub(crate) fn begin_setup(&mut self) -> Fallible<()> {
        if self.retry == Retry::AfterSetupBegins {
            self.retry = Retry::Available;
        }
        if self.layout != Layout::Mounts && self.overlay.is_none() {
            self.enter_overlay()?;
        }
        self.for_each(|_, folder| folder.begin_run(Some(&folder.original()))).map(drop)
    }

    pub(crate) fn end_setup(&mut self) -> Fallible<()> {
        if self.overlay.is_some() {
            self.for_each(|_, folder| fs::create_dir_all(&folder.workspace().folder))?;
        }
        if self.layout == Layout::OverlayForSetup {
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
        self.overlay.as_ref().filter(|_| self.layout == Layout::Overlay).map(Overlay::temp_folder)
    }

    /// Stays with the mounts if the system has no overlay.
    fn enter_overlay(&mut self) -> Fallible<()> {
        let workspaces = Vec::from_iter(self.folders.iter().map(|(_, folder)| folder.workspace()));
        let paths = Vec::from_iter(workspaces.iter().map(|workspace| workspace.folder.clone()));
        let entered =
            Overlay::mount(&self.project, &paths, &workspaces[0].overlay()).and_then(|overlay| {
                self.overlay = Some(overlay);
                self.folders.iter_mut().try_for_each(|(_, folder)| folder.set_overlaid(true))
            });
        if let Err(error) = entered {
            if mem::take(&mut self.layout) == Layout::Overlay {
                messages::warn(&messages::no_overlay(&error));
            }
            self.leave_overlay()?;
        }
        Ok(())
    }

    pub(super) fn leave_overlay(&mut self) -> Fallible<()> {
        let Some(overlay) = self.overlay.take() else { return Ok(()) };
        let left: io::Result<()> =
            self.folders.iter_mut().try_for_each(|(_, folder)| folder.set_overlaid(false));
        left.and(overlay.close()).map_err(|error| {
            Inconclusive::new(self.failure.insert(messages::not_written_back(&error)).clone())
        })
    }

    /// Ends this attempt at the check, if the next one could have another layout.
    pub(crate) fn suspect_layout(&self) -> Fallible<()> {
        match self.may_change_layout() {
            true => inconclusive("a command failed, perhaps at a mount point"),
            false => Ok(()),
        }
    }

    /// Likewise, if a program's output has an error that a mount point causes.
    pub(crate) fn check_outputs(
        &self,
        outputs: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Fallible<()> {
        let has_error = self.may_change_layout()
            && outputs.into_iter().any(|output| messages::has_mount_error(output.as_ref()));
        if has_error { self.suspect_layout() } else { Ok(()) }
    }

    pub(crate) fn may_change_layout(&self) -> bool {
        self.retry == Retry::Available && self.failure.is_none()
    }

    /// The commands have shown that they work.
    pub(crate) fn keep_layout(&mut self) {
        self.retry = Retry::Unavailable;
    }

    /// Selects the other layout after a failed attempt, and returns its description.
    pub(crate) fn change_layout(&mut self) -> Fallible<&'static str> {
        self.keep_layout();
        if self.overlay.is_some() {
            self.layout = Layout::Mounts;
            self.leave_overlay()?;
            return Ok("an empty folder for each missing one of `files`");
        }
        self.layout = Layout::Overlay;
        Ok("an overlay of the project, in which the folders of `files` are no mount points")
    }
}
