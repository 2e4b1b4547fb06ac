//! Finds out whether the commands need another layout.
//!
//! A check begins with mounts. If something fails, a second attempt runs in an overlay, so no setup
//! is repeated on the real project. The failure decides what happens:
//!
//! - A command prints EXDEV or EBUSY, the errors of a mount point. The second attempt starts at
//!   once, and its result is reported.
//! - The setup fails, and a folder of `files` does not exist. The setup runs again with an empty
//!   folder. Where no overlay is possible, the first attempt already gets one.
//! - After any other error, the second attempt counts only if what failed now succeeds. An unrelated
//!   500 does not make a user record again in the browser.
//!
//! For a clean start, the overlay hides the files that the first attempt added, and shows renamed
//! files under their old names. This covers the 20,000 paths nearest to the project's root. An
//! incremental build may fail without the hidden files, so one more try can leave them visible.

use std::{fs, mem};

use super::{
    Files,
    inventory::{BASELINE_MAX, Inventory},
    layout::Layout,
    messages,
    outcomes::{Outcomes, Task},
    overlay::Overlay,
    scope::Scope,
};
use crate::engine::inconclusive::{Fallible, inconclusive};

const MOUNT_ERROR: &str = "a command failed because a folder of `files` is a mount point";

#[derive(Default)]
pub(super) enum Attempt {
    /// The layout stays.
    #[default]
    Final,
    First(FirstAttempt),
    /// It becomes final once it has done better than the first.
    Second(SecondAttempt),
}

#[derive(Default)]
pub(super) struct FirstAttempt {
    /// The project before the setup. `None` until that begins.
    baseline: Option<Inventory>,
    outcomes: Outcomes,
    /// Whether the output has shown that a mount point is in the way, which ends the attempt.
    has_mount_error: bool,
}

pub(super) struct SecondAttempt {
    first: FirstAttempt,
    outcomes: Outcomes,
    /// The layout from the moment that this attempt succeeds, also for later checks.
    next_layout: Layout,
}

impl Attempt {
    pub(super) fn begin_setup(&mut self, scope: &Scope) {
        if let Self::First(first) = self {
            first.baseline.get_or_insert_with(|| Inventory::read(scope, BASELINE_MAX));
        }
    }

    /// The project before the first attempt, if this is the second.
    pub(super) fn baseline(&self) -> Option<&Inventory> {
        match self {
            Self::Second(second) => second.first.baseline.as_ref(),
            _ => None,
        }
    }
}

impl Files {
    /// Takes the layout that an earlier check has needed, and returns the notice about it.
    pub(crate) fn begin_first_attempt(&mut self) -> Option<String> {
        let file = self.layout_file.as_ref()?;
        let is_any_missing = self.folders.iter().any(|(_, folder)| folder.was_missing());
        let saved = Layout::load(file).filter(|layout| {
            layout.has_overlay || layout.creates_missing_folders && is_any_missing
        });
        self.layout = saved.unwrap_or_default();
        // A setup that needs the folder would get no second attempt.
        self.layout.creates_missing_folders |=
            is_any_missing && Overlay::probe(&self.scope).is_err();
        if !self.layout.has_overlay {
            self.attempt = Attempt::First(FirstAttempt::default());
        }
        saved.map(|layout| messages::saved_layout(layout.description(), file))
    }

    /// The attempt starts over, for a reason other than the layout.
    pub(crate) fn forget_outcomes(&mut self) {
        if let Attempt::First(FirstAttempt { outcomes, .. })
        | Attempt::Second(SecondAttempt { outcomes, .. }) = &mut self.attempt
        {
            *outcomes = Outcomes::default();
        }
    }

    /// Fails if the attempt should end here.
    pub(crate) fn note_outcome(&mut self, task: Task, has_succeeded: bool) -> Fallible<()> {
        match &mut self.attempt {
            Attempt::First(first) if !first.outcomes.is_complete() => {
                first.outcomes.add(task, has_succeeded && !first.has_mount_error);
                if first.has_mount_error { inconclusive(MOUNT_ERROR) } else { Ok(()) }
            }
            Attempt::Second(SecondAttempt { first, outcomes, next_layout }) => {
                outcomes.add(task, has_succeeded);
                let is_better = match first.has_mount_error {
                    true => Some(!outcomes.has_failure()),
                    false => outcomes.improves_on(&first.outcomes),
                };
                if is_better == Some(false) {
                    return inconclusive("the second attempt has failed too");
                }
                if is_better == Some(true) {
                    self.layout_file.iter().for_each(|file| next_layout.save(file));
                    self.layout = *next_layout;
                    self.attempt = Attempt::Final;
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Ends the first attempt if a program's output has an error that a mount point causes.
    pub(crate) fn check_outputs(
        &mut self,
        outputs: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Fallible<()> {
        let Attempt::First(first) = &mut self.attempt else { return Ok(()) };
        let has_error = |output: &str| messages::has_mount_error(output, &self.scope.folders);
        if first.outcomes.is_complete() || !outputs.into_iter().any(|it| has_error(it.as_ref())) {
            return Ok(());
        }
        if let Err(error) = Overlay::probe(&self.scope) {
            messages::warn(&messages::no_overlay(&error));
            self.attempt = Attempt::Final;
            return Ok(());
        }
        first.has_mount_error = true;
        inconclusive(MOUNT_ERROR)
    }

    /// Whether a second attempt may replace the result of this one.
    pub(crate) fn needs_second_attempt(&self) -> bool {
        let Attempt::First(first) = &self.attempt else { return false };
        first.baseline.is_some() && first.outcomes.has_failure() && self.failure.is_none()
    }

    /// Returns the notice about it, or `None` if there is no second attempt.
    pub(crate) fn begin_second_attempt(&mut self) -> Option<String> {
        let is_needed = self.needs_second_attempt();
        let (Attempt::First(first), true) = (mem::take(&mut self.attempt), is_needed) else {
            return None;
        };
        let has_setup_failed = first.outcomes.has_failed(&Task::Setup);
        let may_need_folder = self.setup_lacked_folder && !first.has_mount_error;
        // The setup may have gained a `mkdir` since an earlier check.
        let may_create_folder =
            has_setup_failed && self.layout.creates_missing_folders && !first.has_mount_error;
        if has_setup_failed {
            messages::warn(&messages::setup_stopped(may_need_folder));
        }
        if let Err(error) = Overlay::probe(&self.scope) {
            messages::warn(&messages::no_overlay(&error));
            return None;
        }
        self.layout.has_overlay = true;
        self.layout.creates_missing_folders ^= may_need_folder || may_create_folder;
        let next_layout =
            Layout { has_overlay: !may_need_folder && !may_create_folder, ..self.layout };
        // Half a setup may keep this attempt from succeeding, but the cause is known.
        if first.has_mount_error {
            self.layout_file.iter().for_each(|file| next_layout.save(file));
        }
        let notice = messages::second_attempt(first.has_mount_error, self.layout.description());
        self.attempt =
            Attempt::Second(SecondAttempt { first, outcomes: Outcomes::default(), next_layout });
        Some(notice)
    }

    /// Follows an error of the second attempt, and returns whether to repeat it. An incremental build
    /// does not recreate a hidden output, because its stamp file is up to date.
    pub(crate) fn show_new_paths(&mut self) -> Fallible<bool> {
        let is_overlay_needed = match &self.attempt {
            Attempt::Second(second) => second.first.has_mount_error,
            _ => true,
        };
        self.shows_new_paths = is_overlay_needed
            && self.failure.is_none()
            && self.overlay.as_ref().is_some_and(Overlay::hides_paths);
        if self.shows_new_paths {
            self.leave_overlay()?;
            self.forget_outcomes();
        }
        Ok(self.shows_new_paths)
    }

    /// Returns whether its result replaces that of the first, which has none after a mount error.
    pub(crate) fn end_second_attempt(&mut self) -> Fallible<bool> {
        let Attempt::Second(second) = &self.attempt else { return Ok(true) };
        let replaces_first = second.first.has_mount_error;
        self.leave_overlay()?;
        Ok(replaces_first)
    }

    /// If the overlay itself has caused the check's error, the next check begins without one.
    pub(super) fn reconsider_overlay(&self, error: &str) {
        if self.layout.has_overlay
            && messages::has_mount_error(error, &self.scope.folders)
            && self.layout_file.as_ref().is_some_and(|file| fs::remove_file(file).is_ok())
        {
            messages::warn(&messages::overlay_limits());
        }
    }
}
