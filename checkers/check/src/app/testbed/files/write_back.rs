//! Applies the upper layer of an overlay to the real project, and destroys nothing.
//!
//! Files enter and leave the project only by renames that cannot replace one, and each original
//! moves to an archive. All copies are made first and removals come last, so a kill or a full disk
//! leaves every file under its old or its new name, or in the archive.

use std::{
    collections::{BTreeMap, BTreeSet},
    ffi::OsStr,
    fs::{self, Metadata},
    io::{self, ErrorKind},
    os::unix::{ffi::OsStrExt, fs::MetadataExt},
    path::{Path, PathBuf},
};

use locklab_proc::{flocked_files, may_be_open};

use super::{
    archive::{self, Archive},
    disk::{self, Access},
    inventory::{self, Inventory, Stamp},
    messages,
    scope::Scope,
    upper_layer::{Changes, UpperLayer},
};

/// The two folders of the archive.
const STAGED: &str = "staged";
const ORIGINAL: &str = "original";

/// The overlay must be unmounted. `before` is the project as it was when the overlay was mounted.
pub(super) fn apply(scope: &Scope, layer: &UpperLayer, before: &Inventory) -> io::Result<()> {
    let changes = layer.changes(before)?;
    let mut write_back = WriteBack {
        scope,
        before,
        archive: None,
        staged: BTreeMap::new(),
        skipped: BTreeSet::new(),
    };
    let result = write_back.stage(&layer.root, &changes).and_then(|()| write_back.apply(&changes));
    write_back.finish();
    result
}

/// Paths are relative to the project.
struct WriteBack<'a> {
    scope: &'a Scope,
    before: &'a Inventory,
    archive: Option<Archive>,
    /// The copy of each file that differs from the project's.
    staged: BTreeMap<PathBuf, (PathBuf, Option<Stamp>)>,
    /// What is left alone because of another program.
    skipped: BTreeSet<PathBuf>,
}

impl WriteBack<'_> {
    fn stage(&mut self, upper: &Path, changes: &Changes) -> io::Result<()> {
        for (path, _) in changes.written.iter().filter(|(_, metadata)| !metadata.is_dir()) {
            let source = upper.join(path);
            if !self.target(path).is_some_and(|target| disk::is_equal(&source, &target)) {
                let copy = self.archive_path(STAGED, path)?;
                let copied = disk::copy(&source, &copy, Access::Forced);
                let stamp = Stamp::at(&copy).map(Stamp::without_ctime);
                self.staged.insert(path.clone(), (copy, stamp));
                copied?;
            }
        }
        Ok(())
    }

    fn apply(&mut self, changes: &Changes) -> io::Result<()> {
        self.skipped = self.busy_paths(changes);
        let sidecars = self.sidecars(changes);
        let all_sidecars = BTreeSet::from_iter(sidecars.values().flatten());
        let write = |this: &mut Self, path: &PathBuf| {
            this.write(path, sidecars.get(path).map(Vec::as_slice).unwrap_or_default(), changes)
        };
        let written = changes.written.keys().filter(|path| !all_sidecars.contains(path));
        // A file that becomes a folder, or the reverse, must make room first.
        let (late, mut early): (Vec<_>, Vec<_>) =
            written.partition(|path| path.ancestors().any(|it| changes.removed.contains(it)));
        // A renamed file gets its new name before its old one is reused.
        early.sort_by_key(|path| self.before.get(path).is_some());
        for path in early {
            write(self, path)?;
        }
        self.skip_sources_of_skipped_moves(changes);
        for path in changes.removed.iter().rev().filter(|path| !all_sidecars.contains(path)) {
            self.try_change(path, |this, target| this.remove(path, target))?;
        }
        late.into_iter().try_for_each(|path| write(self, path))
    }

    /// A moved file keeps its old name if it did not get the new one.
    fn skip_sources_of_skipped_moves(&mut self, changes: &Changes) {
        let size = |path: &Path| path.symlink_metadata().map_or(0, |it| it.len());
        let mut copies: BTreeMap<u64, Vec<&Path>> = BTreeMap::new();
        for (copy, _) in self.skipped.iter().filter_map(|path| self.staged.get(path)) {
            copies.entry(size(copy)).or_default().push(copy);
        }
        // All empty files are equal, and have nothing to lose.
        copies.remove(&0);
        let is_source = |target: PathBuf| {
            let mut candidates = copies.get(&size(&target)).into_iter().flatten();
            candidates.any(|copy| disk::is_equal(copy, &target))
        };
        let sources =
            changes.removed.iter().filter(|path| self.target(path).is_some_and(is_source));
        let sources = Vec::from_iter(sources.cloned());
        self.skipped.extend(sources);
    }

    /// For each staged file, the changed files that extend its name, as `db-wal` does for `db`.
    fn sidecars(&self, changes: &Changes) -> BTreeMap<PathBuf, Vec<PathBuf>> {
        let staged = BTreeSet::from_iter(self.staged.keys().cloned());
        let removed = changes.removed.iter().filter(|path| !changes.written.contains_key(*path));
        let mut sidecars: BTreeMap<PathBuf, Vec<PathBuf>> = BTreeMap::new();
        for path in staged.iter().chain(removed) {
            let main = main_file(path, &staged);
            if main != *path && self.before.get(path).is_none_or(|old| !old.is_folder) {
                sidecars.entry(main).or_default().push(path.clone());
            }
        }
        sidecars
    }

    /// SQLite corrupts a database that it opens beside the WAL of another version. So the old
    /// sidecars leave just before the file changes, and the new ones follow it.
    fn write(&mut self, path: &Path, sidecars: &[PathBuf], changes: &Changes) -> io::Result<()> {
        let group = || sidecars.iter().map(PathBuf::as_path).chain([path]);
        let skip_together = |this: &mut Self| {
            if group().any(|file| this.skipped.contains(file)) {
                this.skipped.extend(group().map(Path::to_owned));
            }
        };
        let is_replaced = self.before.get(path).is_some() && !changes.removed.contains(path);
        if is_replaced && !sidecars.is_empty() && group().any(|file| self.is_in_use(file)) {
            self.skipped.insert(path.to_owned());
        }
        skip_together(self);
        let before = self.before;
        for old in sidecars.iter().filter(|file| before.get(file).is_some()) {
            self.try_change(old, |this, target| this.remove(old, target))?;
        }
        skip_together(self);
        self.try_change(path, |this, target| match is_replaced {
            true => this.replace(path, target, &changes.written[path]),
            false => this.add(path, target, &changes.written[path]),
        })?;
        skip_together(self);
        for (new, metadata) in sidecars.iter().filter_map(|it| changes.written.get_key_value(it)) {
            self.try_change(new, |this, target| this.add(new, target, metadata))?;
        }
        Ok(())
    }

    /// `change` returns false if another program is in its way.
    fn try_change(
        &mut self,
        path: &Path,
        change: impl FnOnce(&mut Self, &Path) -> io::Result<bool>,
    ) -> io::Result<()> {
        let target = self.target(path).filter(|_| !self.skipped.contains(path));
        match target.map_or(Ok(false), |target| change(self, &target)) {
            Ok(true) => return Ok(()),
            Ok(false) => {}
            Err(error)
                if matches!(error.kind(), ErrorKind::AlreadyExists | ErrorKind::NotFound) => {}
            Err(error) => return Err(disk::at(path)(error)),
        }
        self.skipped.insert(path.to_owned());
        Ok(())
    }

    fn add(&self, path: &Path, target: &Path, metadata: &Metadata) -> io::Result<bool> {
        if let Some((copy, _)) = self.staged.get(path) {
            archive::rename_new(copy, target)?;
        } else if metadata.is_dir() && !target.is_dir() {
            fs::create_dir(target)?;
            disk::set_metadata(target, metadata);
            disk::grant(target, metadata, 0o700);
        }
        Ok(true)
    }

    fn replace(&mut self, path: &Path, target: &Path, metadata: &Metadata) -> io::Result<bool> {
        let Some((copy, _)) = self.staged.get(path).cloned() else {
            // The contents are equal, but there may have been a `chmod` or a `touch`.
            let is_due = self.before.get(path).is_some_and(|old| match old.is_folder {
                true => old.mode != metadata.mode(),
                false => Stamp::at(target) == Some(old),
            });
            if is_due {
                disk::set_metadata(target, metadata);
            }
            return Ok(true);
        };
        let original = self.archive_path(ORIGINAL, path)?;
        if !self.is_unused(path, target) {
            return Ok(false);
        }
        archive::exchange(&copy, target)?;
        // Another program may have opened it in the last moment.
        if !self.is_unused(path, &copy) {
            return archive::exchange(&copy, target).map(|()| false);
        }
        archive::rename_new(&copy, &original).map(|()| true)
    }

    fn remove(&mut self, path: &Path, target: &Path) -> io::Result<bool> {
        if self.before.get(path).is_some_and(|old| old.is_folder) {
            // This fails, as it should, for a folder that has kept something.
            fs::remove_dir(target).ok();
            return Ok(true);
        }
        let original = self.archive_path(ORIGINAL, path)?;
        if !self.is_unused(path, target) {
            return Ok(false);
        }
        archive::rename_new(target, &original)?;
        if !self.is_unused(path, &original) {
            return archive::rename_new(&original, target).map(|()| false);
        }
        Ok(true)
    }

    /// Whether `location` has the file that was at `path`, unchanged and closed.
    fn is_unused(&self, path: &Path, location: &Path) -> bool {
        !may_be_open(location)
            && Stamp::at(location).map(Stamp::without_ctime)
                == self.before.get(path).map(Stamp::without_ctime)
    }

    /// The changes that would disturb another program.
    ///
    /// A file lock in the overlay excludes no program outside it, so the commands may have opened a
    /// store, such as LevelDB, that is in use. A busy file therefore holds back its whole folder.
    /// The project's root is exempt, or an open log would keep a setup from putting `.env` back.
    fn busy_paths(&self, changes: &Changes) -> BTreeSet<PathBuf> {
        // This includes a lock file that was opened for writing, and left as it was.
        let touched = BTreeSet::from_iter(changes.written.keys().chain(&changes.removed));
        let is_file =
            |path: &&PathBuf| changes.removed.contains(*path) || !changes.written[*path].is_dir();
        let in_use = self.files_in_use(&touched.iter().copied().filter(is_file).collect());
        let mut busy_folders = self.locked_folders(&touched);
        busy_folders.extend(in_use.iter().filter_map(|path| path.parent()));
        busy_folders.remove(Path::new(""));

        let is_changed = |path: &&PathBuf| {
            self.staged.contains_key(*path)
                || changes.removed.contains(*path)
                || self.target(path).is_none_or(|target| !target.exists())
        };
        let is_busy = |path: &&PathBuf| {
            in_use.contains(*path) || path.ancestors().skip(1).any(|it| busy_folders.contains(it))
        };
        touched.iter().copied().filter(is_busy).filter(is_changed).cloned().collect()
    }

    /// The folders of these paths that have an `flock`, on themselves or on one of their files. It
    /// needs no write access, so the commands' own attempt leaves no trace in the overlay.
    fn locked_folders<'p>(&self, paths: &BTreeSet<&'p PathBuf>) -> BTreeSet<&'p Path> {
        let locked = flocked_files();
        let is_locked = |path: &Path| {
            let metadata = self.scope.project.join(path).metadata();
            metadata.is_ok_and(|it| locked.contains(&(it.dev(), it.ino())))
        };
        let mut folders = BTreeSet::from_iter(paths.iter().filter_map(|&path| path.parent()));
        folders.retain(|folder| {
            is_locked(folder)
                || self.before.children(folder).any(|(path, it)| !it.is_folder && is_locked(&path))
        });
        folders
    }

    /// The paths in whose group another program has changed a file, or has one open.
    fn files_in_use(&self, paths: &BTreeSet<&PathBuf>) -> BTreeSet<PathBuf> {
        let mut files = BTreeSet::from_iter(paths.iter().copied().cloned());
        files.retain(|path| self.before.get(path).is_none_or(|old| !old.is_folder));
        for folder in BTreeSet::from_iter(paths.iter().filter_map(|path| path.parent())) {
            let present = inventory::read_folder(self.scope, folder).into_iter();
            let present = present.map(|(name, stamp)| (folder.join(name), stamp));
            let entries = present.chain(self.before.children(folder));
            files.extend(entries.filter(|(_, stamp)| !stamp.is_folder).map(|(path, _)| path));
        }
        let mut groups: BTreeMap<PathBuf, Vec<&PathBuf>> = BTreeMap::new();
        for file in &files {
            groups.entry(main_file(file, &files)).or_default().push(file);
        }
        groups
            .into_values()
            .filter(|group| {
                group.iter().any(|it| paths.contains(it))
                    && group.iter().any(|it| self.is_in_use(it))
            })
            .flatten()
            .filter(|path| paths.contains(path))
            .cloned()
            .collect()
    }

    fn is_in_use(&self, path: &Path) -> bool {
        self.target(path)
            .is_some_and(|it| Stamp::at(&it) != self.before.get(path) || may_be_open(&it))
    }

    /// `None` unless its parents are real folders. A link could lead anywhere.
    fn target(&self, path: &Path) -> Option<PathBuf> {
        let project = &self.scope.project;
        let is_folder =
            |parent| Stamp::at(&disk::join(project, parent)).is_some_and(|it| it.is_folder);
        path.ancestors().skip(1).all(is_folder).then(|| project.join(path))
    }

    fn archive_path(&mut self, folder: &str, path: &Path) -> io::Result<PathBuf> {
        let archive = match self.archive.take() {
            Some(archive) => archive,
            None => Archive::create(&self.scope.project).or_else(|error| match error.kind() {
                ErrorKind::PermissionDenied => Archive::create(&self.scope.state),
                _ => Err(error),
            })?,
        };
        self.archive.insert(archive).prepare(&Path::new(folder).join(path))
    }

    fn finish(self) {
        // The upper layer still has these. After an exchange, the path has an original instead.
        for (copy, stamp) in self.staged.values() {
            if Stamp::at(copy).map(Stamp::without_ctime) == *stamp {
                fs::remove_file(copy).ok();
            }
        }
        if !self.skipped.is_empty() {
            messages::warn(&messages::left_alone(&self.skipped));
        }
        let archive = self.archive.map(|archive| archive.path.clone());
        if let Some(archive) = archive.filter(|archive| archive.exists()) {
            messages::warn(&messages::archived(&archive));
        }
    }
}

/// The shortest of `files` whose name this one extends, as `db-wal` extends `db`. Such a group is
/// consistent only as a whole.
fn main_file(file: &Path, files: &BTreeSet<PathBuf>) -> PathBuf {
    let name = file.file_name().unwrap_or_default().as_bytes();
    (1..name.len())
        .filter(|&end| name[end].is_ascii_punctuation())
        .map(|end| file.with_file_name(OsStr::from_bytes(&name[..end])))
        .find(|prefix| files.contains(prefix))
        .unwrap_or_else(|| file.to_owned())
}
