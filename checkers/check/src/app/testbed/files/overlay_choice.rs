//! Whether isolated commands see the folders of `files` as mounts, or in an overlay.
//!
//! A mount over each folder leaves the rest of the project as it is, but cannot be removed, and no
//! rename crosses it. An overlay allows both, but holds back the commands' other writes until the end.
//!
//! The choice is made before the setup, which runs only once. So a command that fails at a mount
//! point ends the check, and a marker makes the next check begin in an overlay.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::{Files, messages, overlay::Overlay, scope::Scope};
use crate::{
    app::project::settings::Project,
    engine::{
        inconclusive::{Fallible, inconclusive},
        isolation,
    },
};

#[derive(Default)]
pub(super) enum OverlayChoice {
    #[default]
    Off,
    /// Mounts, unless a command fails at one. Each of these two has the path of the marker.
    Undecided(PathBuf),
    Remembered(PathBuf),
    On,
}

#[derive(Serialize, Deserialize)]
struct Marker {
    has_overlay: bool,
}

impl OverlayChoice {
    pub(super) fn of(settings: &Project, scope: &Scope) -> Self {
        let marker = marker_path(settings, scope);
        match settings.overlay {
            _ if !isolation::is_active() => Self::Off,
            Some(false) => Self::Off,
            Some(true) => Self::On,
            None if is_marked(&marker) => Self::Remembered(marker),
            None => Self::Undecided(marker),
        }
    }

    pub(super) fn has_overlay(&self) -> bool {
        matches!(self, Self::On | Self::Remembered(_))
    }

    /// Makes the next check begin with mounts, unless the user has chosen.
    pub(super) fn forget(&self) {
        if let Self::Remembered(marker) = self {
            fs::remove_file(marker).ok();
        }
    }
}

/// Other commands may need no overlay, so the name depends on them.
fn marker_path(settings: &Project, scope: &Scope) -> PathBuf {
    let paths = scope.folders.iter().chain([&scope.project]).map(|path| path.as_os_str());
    let commands = settings.setup.iter().chain(&settings.serve).map(AsRef::as_ref);
    let mut key = Sha256::new();
    paths.chain(commands).for_each(|text| key.update(Sha256::digest(text.as_encoded_bytes())));
    scope.state.join(format!("layout-{}", hex::encode(&key.finalize()[..8])))
}

fn is_marked(path: &Path) -> bool {
    let marker = serde_json::from_slice(&fs::read(path).unwrap_or_default());
    marker.is_ok_and(|Marker { has_overlay }| has_overlay)
}

impl Files {
    /// The notice about an overlay that the user has not asked for.
    pub(crate) fn overlay_notice(&self) -> Option<String> {
        let OverlayChoice::Remembered(marker) = &self.choice else { return None };
        Some(messages::remembered_overlay(marker))
    }

    /// Ends the check if a program's output has an error that a mount point causes.
    pub(crate) fn check_outputs(
        &mut self,
        outputs: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Fallible<()> {
        let OverlayChoice::Undecided(marker) = &self.choice else { return Ok(()) };
        let has_error = |output: &str| messages::has_mount_error(output, &self.scope.folders);
        if !outputs.into_iter().any(|it| has_error(it.as_ref())) {
            return Ok(());
        }
        if let Err(error) = Overlay::probe(&self.scope) {
            messages::warn(&messages::no_overlay(&error));
            self.choice = OverlayChoice::Off;
            return Ok(());
        }
        let is_remembered =
            fs::write(marker, serde_json::to_vec(&Marker { has_overlay: true })?).is_ok();
        inconclusive(&*self.failure.insert(messages::mount_error(is_remembered)))
    }

    /// Follows an error of the check, which the overlay itself may have caused.
    pub(super) fn reconsider_overlay(&self, error: &str) {
        if self.choice.has_overlay() && messages::has_mount_error(error, &self.scope.folders) {
            self.choice.forget();
            messages::warn(&messages::overlay_limits());
        }
    }
}
