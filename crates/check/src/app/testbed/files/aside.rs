//! Keeps the original of a folder safe beside it, also if Locklab is killed.

use std::{
    fs::{self, File},
    io,
    path::{Component, Path, PathBuf},
    process::{Command, Stdio},
    time::{Duration, SystemTime},
};

use super::tree;

const ORIGINAL: &str = "original";
/// Takes the place of an original that did not exist.
const ABSENT: &str = "absent";
const LOCK: &str = "lock";
/// Files that only keep an empty folder in Git.
const PLACEHOLDERS: [&str; 3] = [".gitignore", ".gitkeep", ".keep"];
/// A file that is this much newer than a killed check's last run is the user's.
const IN_USE: Duration = Duration::from_secs(120);

/// The absolute path of a folder that may be moved aside. The error is the cause and its fix.
pub(super) fn resolve(folder: &Path) -> Result<PathBuf, String> {
    resolve_in(folder, &fs::canonicalize(".").map_err(|error| error.to_string())?)
}

pub(super) fn resolve_in(folder: &Path, project: &Path) -> Result<PathBuf, String> {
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

/// The hidden folder beside the user's. Dropping it puts the original back.
pub(super) struct Aside {
    folder: PathBuf,
    home: PathBuf,
    /// Locked for as long as this check runs. Its time is that of the last run.
    lock: File,
}

impl Aside {
    /// First puts back an original that a killed check has left here.
    pub(super) fn open(folder: &Path, notify: &dyn Fn(&str)) -> io::Result<Self> {
        let name = folder.file_name().unwrap_or_default().to_string_lossy();
        let home = folder.with_file_name(format!(".{name}.locklab"));
        fs::create_dir_all(&home)?;
        let lock = File::options().create(true).append(true).open(home.join(LOCK))?;
        lock.try_lock().map_err(|_| {
            io::Error::other("another check is using it. Wait until that has ended")
        })?;
        let is_left = home.join(ORIGINAL).exists() || home.join(ABSENT).exists();
        if is_left && tree::newest_change(folder)? > Some(lock.metadata()?.modified()? + IN_USE) {
            let names = (1..1_000)
                .map(|number| folder.with_file_name(format!("{name}.locklab-copy-{number}")));
            let copy = names
                .into_iter()
                .find(|copy| !copy.exists())
                .ok_or(io::ErrorKind::AlreadyExists)?;
            fs::rename(folder, &copy)?;
            notify(&format!(
                "Files were added to {name} after a check was killed. They are now in {}.",
                copy.display()
            ));
        }
        let aside = Self { folder: folder.to_owned(), home, lock };
        aside.put_back()?;
        if is_left {
            notify(&format!(
                "A killed check had left the original of {name} aside. Locklab has put it back."
            ));
        }
        fs::write(aside.home.join(".gitignore"), "*\n")?;
        fs::create_dir(aside.contents())?;
        Ok(aside)
    }

    pub(super) fn original(&self) -> PathBuf {
        self.home.join(ORIGINAL)
    }

    /// Where the versions of files are kept.
    pub(super) fn contents(&self) -> PathBuf {
        self.home.join("contents")
    }

    pub(super) fn move_original(&self) -> io::Result<()> {
        self.mark_use();
        if self.folder.exists() {
            fs::rename(&self.folder, self.original())
        } else {
            fs::write(self.home.join(ABSENT), "")
        }
    }

    pub(super) fn mark_use(&self) {
        self.lock.set_modified(SystemTime::now()).ok();
    }

    /// Each step leaves a state from which it can start over.
    fn put_back(&self) -> io::Result<()> {
        if self.original().exists() {
            tree::remove(&self.folder)?;
            fs::rename(self.original(), &self.folder)?;
        } else if self.home.join(ABSENT).exists() {
            tree::remove(&self.folder)?;
            fs::remove_file(self.home.join(ABSENT))?;
        }
        tree::remove(&self.contents())
    }
}

impl Drop for Aside {
    fn drop(&mut self) {
        // After an error, the original stays aside for the next start.
        if self.put_back().is_ok() {
            tree::remove(&self.home).ok();
        }
    }
}
