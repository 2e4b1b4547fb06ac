//! The paths that a check with `files` works on.

use std::path::{Path, PathBuf};

/// All paths are absolute.
#[derive(Default)]
pub(super) struct Scope {
    pub project: PathBuf,
    /// Those of `files`.
    pub folders: Vec<PathBuf>,
    /// Holds Locklab's copies. It is inside the project if that is a home without a repository.
    pub state: PathBuf,
}

impl Scope {
    /// Whether the check manages this path of the project itself.
    pub(super) fn is_managed(&self, relative: &Path) -> bool {
        let path = self.project.join(relative);
        self.folders.iter().chain([&self.state]).any(|folder| path.starts_with(folder))
    }
}
