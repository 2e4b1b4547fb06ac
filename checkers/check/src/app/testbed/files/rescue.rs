//! Saves what another program may have written, before a restore removes it. The files wait in the
//! workspace, and move beside the folder when the user can be told.

use std::{
    collections::HashMap,
    fs::{self, File},
    io::{self, Read, Seek, SeekFrom, Write},
    path::{Path, PathBuf},
    rc::Rc,
};

use super::{
    chunks::{self, Retention},
    disk::{self, Access},
    messages,
    tree::{self, Content, Listing, Tree, Version},
    workspace::Workspace,
};

/// Files may change while others are saved, so the folder is scanned up to this many times.
const SCANS_MAX: usize = 5;

/// The last version of a path that was saved.
struct Saved {
    version: Rc<Version>,
    file: PathBuf,
    /// Whether the file has only what was appended.
    is_tail: bool,
}

pub(super) struct Rescue {
    folder: PathBuf,
    staging: PathBuf,
    saved: HashMap<PathBuf, Saved>,
    /// The bytes that it has saved.
    pub size: u64,
}

impl Rescue {
    pub(super) fn new(workspace: &Workspace) -> Self {
        Self {
            folder: workspace.folder.clone(),
            staging: workspace.rescued(),
            saved: HashMap::new(),
            size: 0,
        }
    }

    /// Scans the folder, and saves whatever is new or has changed since `known`. Returns the last scan.
    pub(super) fn save_changes(&mut self, tree: &mut Tree, known: &Listing) -> io::Result<Listing> {
        let mut known = Rc::clone(known);
        for _ in 0..SCANS_MAX {
            let present = tree.scan(Retention::HashOnly)?;
            let before = tree::by_path(&known);
            let mut is_unchanged = true;
            for version in present.iter() {
                let old = before.get(version.path.as_path()).map(|old| &***old);
                if old.is_none_or(|old| old.content != version.content) {
                    is_unchanged = false;
                    disk::unless_vanished(
                        &self.folder.join(&version.path),
                        self.save(&tree.root, version, old),
                    )?;
                }
            }
            known = present;
            if is_unchanged {
                break;
            }
        }
        Ok(known)
    }

    /// `root` is the folder, or its working copy.
    pub(super) fn save(
        &mut self,
        root: &Path,
        version: &Rc<Version>,
        old: Option<&Version>,
    ) -> io::Result<()> {
        let last = self.saved.get(&version.path);
        match version.content {
            Content::Special => return Ok(()),
            Content::Folder => return self.create_folder(&version.path).map(drop),
            _ if last
                .is_some_and(|last| !last.is_tail && last.version.content == version.content) =>
            {
                return Ok(());
            }
            _ => {}
        }
        let source = disk::join(root, &version.path);
        let parent = self.create_folder(version.path.parent().unwrap_or(Path::new("")))?;
        let target = parent.join(source.file_name().unwrap_or_default());
        let is_free = |path: &Path| path.symlink_metadata().is_err();
        // A log is saved whole only once.
        let prefix = old.filter(|old| {
            !old.chunks().is_empty()
                && version.metadata.is_file()
                && chunks::starts_with(&source, version.chunks(), old.chunks())
        });
        let (file, start, is_tail) = match last.zip(prefix) {
            Some((last, old)) if last.is_tail || last.version.content == old.content => {
                (last.file.clone(), chunks::length(old.chunks()), last.is_tail)
            }
            Some((_, old)) => (
                numbered(&with_suffix(&target, ".appended"), is_free),
                chunks::length(old.chunks()),
                true,
            ),
            None => (numbered(&target, is_free), 0, false),
        };
        let length = chunks::length(version.chunks()).saturating_sub(start);
        disk::walk(&source, Access::Forced, &mut |_, _| {
            if !version.metadata.is_file() {
                return disk::copy(&source, &file, Access::AsIs);
            }
            let mut reader = File::open(&source)?;
            reader.seek(SeekFrom::Start(start))?;
            append(&file, &mut reader.take(length)).map_err(disk::at_target(&file))
        })?;
        disk::set_metadata(&file, &version.metadata);
        disk::grant(&file, &version.metadata, 0o600);
        self.size += length;
        self.saved
            .insert(version.path.clone(), Saved { version: Rc::clone(version), file, is_tail });
        Ok(())
    }

    /// Creates the counterpart of a folder and of its parents, as private as they are.
    fn create_folder(&self, relative: &Path) -> io::Result<PathBuf> {
        let path = match relative.parent().zip(relative.file_name()) {
            Some((parent, name)) => numbered(&self.create_folder(parent)?.join(name), |path| {
                path.symlink_metadata().ok().is_none_or(|metadata| metadata.is_dir())
            }),
            None => self.staging.clone(),
        };
        if !path.exists() {
            fs::create_dir(&path).map_err(disk::at_target(&path))?;
            if let Ok(metadata) = self.folder.join(relative).metadata() {
                disk::set_metadata(&path, &metadata);
                disk::grant(&path, &metadata, 0o700);
            }
        }
        Ok(path)
    }

    /// Moves the saved files beside the folder, if it can, and tells the user where they are.
    pub(super) fn publish(&self) {
        if self.staging.exists() && fs::remove_dir(&self.staging).is_err() {
            let place = self.move_beside_folder().unwrap_or_else(|_| self.staging.clone());
            messages::warn(&format!(
                "Files in {} may be yours: they were moved or unpacked there, or written between runs, or during or after a killed check. They are now in {}. Move back what you need before you run `git clean`.",
                self.folder.display(),
                place.display()
            ));
        }
    }

    fn move_beside_folder(&self) -> io::Result<PathBuf> {
        let target = (1..u32::MAX)
            .map(|number| with_suffix(&self.folder, &format!(".locklab-copy-{number}")))
            .find(|path| path.symlink_metadata().is_err())
            .ok_or(io::ErrorKind::AlreadyExists)?;
        // Uploads must not be committed by accident.
        File::create_new(self.staging.join(".gitignore"))
            .and_then(|mut file| file.write_all(b"*\n"))
            .ok();
        if fs::rename(&self.staging, &target).is_err() {
            disk::copy(&self.staging, &target, Access::Forced)
                .inspect_err(|_| drop(disk::remove(&target)))?;
            disk::remove(&self.staging).ok();
        }
        Ok(target)
    }
}

/// Appends all or nothing, so that a full disk leaves no truncated copy.
fn append(path: &Path, reader: &mut impl Read) -> io::Result<()> {
    let mut file = File::options().create(true).append(true).open(path)?;
    let length = file.metadata()?.len();
    io::copy(reader, &mut file).map(drop).inspect_err(|_| {
        drop(if length == 0 { fs::remove_file(path) } else { file.set_len(length) });
    })
}

/// The first of `path`, `path.~1~`, `path.~2~` and so on that is usable.
fn numbered(path: &Path, is_usable: impl Fn(&Path) -> bool) -> PathBuf {
    let mut candidate = path.to_owned();
    let mut number = 0;
    while !is_usable(&candidate) {
        number += 1;
        candidate = with_suffix(path, &format!(".~{number}~"));
    }
    candidate
}

fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut path = path.as_os_str().to_owned();
    path.push(suffix);
    path.into()
}
