//! How isolated commands see the folders of `files`.
//!
//! A mount over each folder leaves the rest of the project as it is, but cannot be removed, and no
//! rename crosses it. An overlay allows both, but holds back the commands' other writes until the end.

use std::{
    ffi::OsStr,
    fs,
    path::{Path, PathBuf},
};

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::scope::Scope;

#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Layout {
    pub has_overlay: bool,
    /// `cp logo.png uploads/` needs that, but `cp -r fixtures uploads` relies on a missing folder.
    pub creates_missing_folders: bool,
}

impl Layout {
    /// The file that remembers which layout these commands need.
    pub(super) fn file<'a>(scope: &'a Scope, commands: impl Iterator<Item = &'a OsStr>) -> PathBuf {
        let paths = scope.folders.iter().chain([&scope.project]).map(|path| path.as_os_str());
        let mut key = Sha256::new();
        paths.chain(commands).for_each(|text| key.update(Sha256::digest(text.as_encoded_bytes())));
        scope.state.join(format!("layout-{}", hex::encode(&key.finalize()[..8])))
    }

    pub(super) fn load(file: &Path) -> Option<Self> {
        serde_json::from_slice(&fs::read(file).ok()?).ok()
    }

    /// If this fails, the next check finds the layout again.
    pub(super) fn save(self, file: &Path) {
        serde_json::to_vec(&self).map(|text| fs::write(file, text)).ok();
    }

    pub(super) fn description(self) -> &'static str {
        match (self.has_overlay, self.creates_missing_folders) {
            (true, false) => "an overlay of the project",
            (true, true) => {
                "an overlay of the project, in which the missing folders of `files` exist"
            }
            (false, _) => "an empty folder for each missing one of `files`",
        }
    }
}
