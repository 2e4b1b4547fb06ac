//! A copy-on-write view of the whole project, for this process and its children only. In it, a
//! folder of `files` is no mount point, so a command can remove it, or rename a file into it.
//!
//! It covers the mounted copies, which go on shielding the user's folders underneath.

use std::{
    env, fs, io,
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
};

use nix::{
    mount::{MntFlags, MsFlags, mount, umount2},
    unistd::geteuid,
};

use super::{disk, write_back::WriteBack};

/// The commands' `TMPDIR`, from which they can rename a file into the project.
const TEMP_FOLDER: &str = ".locklab-tmp";

pub(super) struct Overlay {
    project: PathBuf,
    /// Holds the upper layer, which has what the commands have written.
    home: PathBuf,
    write_back: WriteBack,
}

impl Overlay {
    /// `folders` are those of `files`, and `home` is a path that does not exist yet.
    pub(super) fn mount(project: &Path, folders: &[PathBuf], home: &Path) -> io::Result<Self> {
        let volumes = volumes(project, folders)?;
        let private = folders.iter().cloned().chain([project.join(TEMP_FOLDER)]).collect();
        let write_back = WriteBack::new(project, home.join("upper"), private);
        let overlay = Self { project: project.to_owned(), home: home.to_owned(), write_back };
        fs::create_dir(home)?;
        overlay.mount_layers().or_else(|_| {
            // In a container, the state folder is on an overlay itself, which can be no upper layer.
            mount(Some("tmpfs"), home, Some("tmpfs"), MsFlags::empty(), Some("mode=700"))?;
            overlay.mount_layers()
        })?;
        overlay.enter(&volumes).inspect_err(|_| drop(overlay.unmount()))?;
        Ok(overlay)
    }

    fn mount_layers(&self) -> io::Result<()> {
        let [upper, work] = ["upper", "work"].map(|name| self.home.join(name));
        [&upper, &work].into_iter().try_for_each(fs::create_dir)?;
        disk::set_metadata(&upper, &self.project.metadata()?);
        let [upper, work] = [upper, work]
            .map(|path| path.to_string_lossy().replace('\\', "\\\\").replace(',', "\\,"));
        // Either way, the upper layer has whole files, which can be copied back.
        let features =
            if geteuid().is_root() { "redirect_dir=nofollow,metacopy=off" } else { "userxattr" };
        let options = format!("lowerdir=.,upperdir={upper},workdir={work},index=off,{features}");
        Ok(mount(
            Some("overlay"),
            &self.project,
            Some("overlay"),
            MsFlags::empty(),
            Some(&*options),
        )?)
    }

    fn enter(&self, volumes: &[PathBuf]) -> io::Result<()> {
        // The working directory is still the real project, so a relative path leads to the volume.
        for volume in volumes {
            let flags = MsFlags::MS_BIND | MsFlags::MS_REC;
            mount(Some(volume), &self.project.join(volume), None::<&str>, flags, None::<&str>)?;
        }
        fs::create_dir_all(self.temp_folder())?;
        env::set_current_dir(&self.project)
    }

    pub(super) fn temp_folder(&self) -> PathBuf {
        self.project.join(TEMP_FOLDER)
    }

    /// The kernel detaches a mount if a process outside removes its mount point.
    pub(super) fn verify(&self) -> io::Result<()> {
        if self.project.metadata()?.dev() == fs::metadata(".")?.dev() {
            return Ok(());
        }
        Err(io::Error::other("another program replaced the project's folder. Run the check again"))
    }

    fn unmount(&self) -> io::Result<()> {
        umount2(&self.project, MntFlags::MNT_DETACH)?;
        env::set_current_dir(&self.project)
    }

    /// Applies what the commands have written outside `files` to the real project.
    pub(super) fn close(self) -> io::Result<()> {
        self.verify()?;
        let changes = self.write_back.changes();
        self.unmount()?;
        self.write_back.apply(&changes?)
    }
}

impl Drop for Overlay {
    fn drop(&mut self) {
        umount2(&self.home, MntFlags::MNT_DETACH).ok();
        disk::remove(&self.home).ok();
    }
}

/// The relative paths of the other mount points in the project, which an overlay would hide.
fn volumes(project: &Path, folders: &[PathBuf]) -> io::Result<Vec<PathBuf>> {
    const ESCAPES: [(&str, &str); 4] =
        [("\\040", " "), ("\\011", "\t"), ("\\012", "\n"), ("\\134", "\\")];
    let mut volumes = Vec::new();
    for line in fs::read_to_string("/proc/self/mounts")?.lines() {
        let escaped = line.split(' ').nth(1).unwrap_or_default().to_owned();
        let path = PathBuf::from(
            ESCAPES.iter().fold(escaped, |text, (code, own)| text.replace(code, own)),
        );
        let Ok(relative) = path.strip_prefix(project) else { continue };
        if path == project || folders.iter().any(|folder| path.starts_with(folder)) {
            continue;
        }
        if folders.iter().any(|folder| folder.starts_with(&path)) {
            return Err(io::Error::other(format!("{} is a volume", relative.display())));
        }
        volumes.push(relative.to_owned());
    }
    Ok(volumes)
}
