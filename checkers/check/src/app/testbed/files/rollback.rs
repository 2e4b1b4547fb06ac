//! What an overlay undoes of the first attempt, so that the setup finds the project as it was. None
//! of it is written back, because another program may have made those changes.

use std::{collections::HashSet, env, path::PathBuf};

use super::{inventory::Inventory, scope::Scope};

#[derive(Default)]
pub(super) struct Rollback {
    /// The paths that have appeared, and which `mkdir` could not create again.
    pub hidden: HashSet<PathBuf>,
    /// The old and the new path of each renamed file. Repeating `mv x x.bak` needs the real `x`.
    pub renamed: Vec<(PathBuf, PathBuf)>,
}

impl Rollback {
    pub(super) fn between(scope: &Scope, baseline: &Inventory, present: &Inventory) -> Self {
        let mut hidden = present.added_since(baseline);
        // The user may have made a commit, and the embedded servers have their temporary folders.
        hidden.retain(|path| {
            !path.starts_with(".git") && scope.project.join(path).parent() != Some(&env::temp_dir())
        });
        Self { hidden, renamed: present.renamed_since(baseline) }
    }
}
