//! Decides whether a folder may be in `files`.

use std::{
    fs, io,
    path::{Component, Path, PathBuf},
    process::{Command, Stdio},
};

use super::disk;

/// The most files of a folder.
const FILES_MAX: usize = 20_000;
/// The most bytes of a folder, of its stored versions, and of the files that are rescued from it.
pub(super) const SIZE_MAX: u64 = 4 << 30;
/// Files that only keep an empty folder in Git.
const PLACEHOLDERS: [&str; 3] = [".gitignore", ".gitkeep", ".keep"];

/// The absolute path of a folder. The error is the cause and its fix.
pub(super) fn resolve(folder: &Path, project: &Path) -> Result<PathBuf, String> {
    let mut path = project.to_owned();
    for component in folder.components() {
        match component {
            Component::ParentDir => drop(path.pop()),
            _ => path.push(component),
        }
        path = fs::canonicalize(&path).unwrap_or(path);
    }
    if project.starts_with(&path) {
        return Err(
            "it contains the whole project. Name only the folders that the application writes"
                .to_owned(),
        );
    }
    if !path.starts_with(project) {
        return Err("it is outside the project, or a link that leads there. Let the application write to a folder inside the project".to_owned());
    }
    if fs::symlink_metadata(&path).is_ok_and(|metadata| !metadata.is_dir())
        || path.components().any(|part| part.as_os_str() == ".git")
    {
        return Err(
            "it is no folder of the application. Name the folder in which that stores its files"
                .to_owned(),
        );
    }
    let mut git = Command::new("git");
    git.args(["--literal-pathspecs", "ls-files", "-z", "--"])
        .arg(&path)
        .current_dir(project)
        .stdin(Stdio::null());
    let tracked = git
        .output()
        .map(|output| String::from_utf8_lossy(&output.stdout).into_owned())
        .unwrap_or_default();
    match tracked
        .split_terminator('\0')
        .find(|file| !PLACEHOLDERS.contains(&file.rsplit('/').next().unwrap_or_default()))
    {
        Some(file) => Err(format!(
            "Git tracks {file}. Name a folder that has only what the application writes"
        )),
        None => Ok(path),
    }
}

/// Runs before anything is copied.
pub(super) fn check_contents(folder: &Path) -> io::Result<()> {
    let mut count = 0;
    let mut size = 0;
    disk::walk(folder, disk::Access::AsIs, &mut |path, metadata| {
        count += 1;
        size += metadata.len();
        if size > SIZE_MAX {
            return Err(io::Error::other(
                "it is larger than 4 GiB. Point the application at an empty folder",
            ));
        }
        if metadata.is_symlink()
            && !fs::canonicalize(folder.join(path)).is_ok_and(|target| target.starts_with(folder))
        {
            return Err(io::Error::other(format!(
                "the link {} leads outside of it, where nothing is restored. Remove the link, or name a folder without one",
                path.display()
            )));
        }
        check_count(count)
    })
}

pub(super) fn check_count(count: usize) -> io::Result<()> {
    if count > FILES_MAX {
        return Err(io::Error::other(format!(
            "it has more than {FILES_MAX} files. Point the application at an empty folder"
        )));
    }
    Ok(())
}

/// A link could lead a restore to other files.
pub(super) fn check_parents(folder: &Path) -> io::Result<()> {
    if folder.ancestors().skip(1).any(Path::is_symlink) {
        return Err(io::Error::other(
            "a command replaced its parent with a link. Remove the link, or name its target in `files`",
        ));
    }
    Ok(())
}
