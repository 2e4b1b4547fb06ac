//! Puts back the original of a folder after a killed check. Each step can be repeated, in case this
//! check is killed too.

use std::{fs, io, path::Path};

use super::{
    chunks::Retention,
    disk, messages,
    moved_files::MovedFiles,
    rescue::Rescue,
    tree::{Listing, Tree},
    workspace::{self, Workspace},
};

pub(super) fn restore_backup(abandoned: &Workspace) -> io::Result<()> {
    if let Some(backup) = abandoned.backup() {
        rescue_differences(abandoned, &backup)
            .and_then(|(tree, original)| tree.restore(&original))
            .map_err(|error| messages::not_restored(&backup, &error))?;
        abandoned.discard_backup()?;
        announce(&abandoned.folder);
    }
    if abandoned.working_copy().exists() {
        discard_working_copy(abandoned)
            .map_err(|error| messages::not_rescued(&abandoned.working_copy(), &error))?;
    }
    Rescue::new(abandoned).publish();
    Ok(())
}

fn discard_working_copy(abandoned: &Workspace) -> io::Result<()> {
    let copy = abandoned.working_copy();
    let scan = |root: &Path| Tree::new(root, &abandoned.chunk_store()).scan(Retention::HashOnly);
    let original = scan(&abandoned.original())?;
    MovedFiles::without_baseline(abandoned, &original).save(
        &copy,
        &scan(&copy)?,
        &mut Rescue::new(abandoned),
    )?;
    let mut files = original.iter().filter(|version| version.metadata.is_file());
    let is_intact = |path: &Path| {
        disk::is_equal(&abandoned.original().join(path), &abandoned.folder.join(path))
    };
    if !files.all(|file| is_intact(&file.path)) {
        abandoned.keep_original()?;
    }
    if original.is_empty() {
        // It was created as a mount point.
        fs::remove_dir(&abandoned.folder).ok();
    }
    disk::remove(&copy)
}

/// Earlier versions moved the original to `.NAME.locklab/original`, or created `absent` there.
pub(super) fn restore_moved_original(workspace: &Workspace) -> io::Result<()> {
    let folder = &workspace.folder;
    let name = folder.file_name().unwrap_or_default().to_string_lossy();
    let home = folder.with_file_name(format!(".{name}.locklab"));
    if !home.symlink_metadata().is_ok_and(|metadata| metadata.is_dir()) {
        return Ok(());
    }
    let _lock = workspace::lock(&home)?;
    disk::remove(&home.join("contents"))?;
    let moved = home.join("original");
    if (moved.exists() || home.join("absent").exists()) && !home.join("restored").exists() {
        let move_back = || {
            let (mut tree, original) = rescue_differences(workspace, &moved)?;
            if tree.restore(&Listing::default()).and_then(|()| fs::rename(&moved, folder)).is_err()
            {
                // An overlay or a volume allows no rename.
                Rescue::new(workspace).save_changes(&mut tree, &original)?;
                tree.restore(&original)?;
                fs::write(home.join("restored"), "")?;
            }
            Ok(())
        };
        move_back().map_err(|error| messages::not_restored(&moved, &error))?;
        announce(folder);
        Rescue::new(workspace).publish();
    }
    for name in ["original", "absent", "restored", ".gitignore", "lock"] {
        disk::remove(&home.join(name))?;
    }
    fs::remove_dir(home).ok();
    Ok(())
}

/// What the killed check wrote cannot be told from what the user has written since.
fn rescue_differences(workspace: &Workspace, original: &Path) -> io::Result<(Tree, Listing)> {
    let store = workspace.chunk_store();
    let original = Tree::new(original, &store).scan(Retention::Reference)?;
    let mut tree = Tree::new(&workspace.folder, &store);
    Rescue::new(workspace).save_changes(&mut tree, &original)?;
    Ok((tree, original))
}

fn announce(folder: &Path) {
    messages::warn(&format!(
        "An earlier check had not restored the original of {}. Locklab has put it back.",
        folder.display()
    ));
}
