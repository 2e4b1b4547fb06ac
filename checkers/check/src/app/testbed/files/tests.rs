use std::{
    fs::{self, File},
    io::Write,
    os::unix::fs::symlink,
    path::{Path, PathBuf},
    process::Command,
    rc::Rc,
};

use super::{
    chunks::{ChunkStore, Retention},
    folder::Folder,
    open_folder,
    scope::Scope,
    tree::Tree,
    validation,
};

fn project() -> (tempfile::TempDir, PathBuf) {
    let folder = tempfile::tempdir().unwrap();
    let root = fs::canonicalize(folder.path()).unwrap();
    fs::create_dir_all(root.join("media/a")).unwrap();
    fs::write(root.join("media/a/real.txt"), "real").unwrap();
    (folder, root)
}

fn names(folder: &Path) -> Vec<String> {
    let mut names: Vec<String> = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    names.sort();
    names
}

fn scope(root: &Path) -> Rc<Scope> {
    let folders = vec![root.join("media")];
    Rc::new(Scope { project: root.to_owned(), folders, state: root.join("state") })
}

fn open(root: &Path) -> Box<dyn Folder> {
    fs::create_dir_all(root.join("state")).unwrap();
    open_folder(&scope(root), &root.join("media")).unwrap()
}

fn read(root: &Path, path: &str) -> String {
    fs::read_to_string(root.join(path)).unwrap()
}

#[test]
fn any_snapshot_comes_back_and_then_the_original() {
    let (_folder, root) = project();
    let media = root.join("media");
    let mut folder = open(&root);
    folder.begin_run(None).unwrap();
    fs::write(media.join("a/real.txt"), "edit").unwrap();
    fs::write(media.join("upload"), "new").unwrap();
    let later = folder.snapshot().unwrap();

    folder.begin_setup().unwrap();
    assert_eq!(names(&media), ["a"]);
    assert_eq!(read(&media, "a/real.txt"), "real");
    fs::remove_dir_all(media.join("a")).unwrap();
    symlink(&root, media.join("a")).unwrap();
    fs::write(root.join("outside"), "outside").unwrap();
    fs::hard_link(root.join("outside"), media.join("upload")).unwrap();
    folder.begin_run(Some(&later)).unwrap();
    assert_eq!([read(&media, "a/real.txt"), read(&media, "upload")], ["edit", "new"]);

    let error = open_folder(&scope(&root), &media.join("a")).err().unwrap();
    assert!(error.to_string().contains("another check"), "{error}");
    folder.close().unwrap();
    drop(folder);
    assert_eq!(names(&root), ["media", "outside", "state"]);
    assert_eq!([names(&media), names(&root.join("state"))], [["a"], ["lock"]]);
    assert_eq!([read(&media, "a/real.txt"), read(&root, "outside")], ["real", "outside"]);
}

#[test]
fn every_version_between_runs_is_rescued_and_an_open_log_only_once() {
    let (_folder, root) = project();
    let mut log = File::options().append(true).open(root.join("media/a/real.txt")).unwrap();
    let mut folder = open(&root);
    for number in ["1", "2", "3"] {
        folder.begin_setup().unwrap();
        fs::write(root.join("media/own"), number).unwrap();
        folder.end_run().unwrap();
        fs::write(root.join("media/upload"), number).unwrap();
        log.write_all(number.as_bytes()).unwrap();
    }
    folder.close().unwrap();
    let copy = root.join("media.locklab-copy-1");
    let files = ["upload", "upload.~1~", "upload.~2~", "a/real.txt", "a/real.txt.appended"];
    assert_eq!(files.map(|file| read(&copy, file)), ["1", "2", "3", "real1", "23"]);
    assert!(!copy.join("own").exists());
    assert_eq!(read(&root, "media/a/real.txt"), "real");
}

#[test]
fn only_the_versions_in_use_count_towards_the_limit() {
    let (_folder, root) = project();
    let mut tree = Tree::new(&root.join("media"), &ChunkStore::new(root.join("chunks"), 250));
    let mut snapshot = |byte: u8| {
        fs::write(root.join("media/a/real.txt"), [byte; 100]).unwrap();
        tree.scan(Retention::Copy)
    };
    (0..10).for_each(|byte| drop(snapshot(byte).unwrap()));
    assert_eq!(names(&root.join("chunks")).len(), 1);
    let _kept = [snapshot(10).unwrap(), snapshot(11).unwrap()];
    assert!(snapshot(12).err().unwrap().to_string().contains("shorter journey"));
}

#[test]
fn a_folder_that_an_earlier_version_found_absent_is_rescued() {
    let (_folder, root) = project();
    fs::create_dir(root.join(".media.locklab")).unwrap();
    fs::write(root.join(".media.locklab/absent"), "").unwrap();
    open(&root).close().unwrap();
    assert_eq!(names(&root), ["media.locklab-copy-1", "state"]);
    assert_eq!(read(&root, "media.locklab-copy-1/a/real.txt"), "real");
}

#[test]
fn the_root_tracked_files_and_links_that_lead_outside_are_refused() {
    let (_folder, root) = project();
    symlink("/tmp", root.join("link")).unwrap();
    fs::create_dir(root.join("storage")).unwrap();
    fs::write(root.join("storage/.keep"), "").unwrap();
    for arguments in [&["init", "-q"][..], &["add", "-f", "media", "storage"]] {
        assert!(Command::new("git").args(arguments).current_dir(&root).status().unwrap().success());
    }
    for (folder, expected) in [
        (".", "whole project"),
        ("media/..", "whole project"),
        ("../other", "outside"),
        ("link/a", "outside"),
        ("media", "Git tracks media/a/real.txt"),
        (".git", "no folder"),
    ] {
        let error = validation::resolve(Path::new(folder), &root).unwrap_err();
        assert!(error.contains(expected), "{folder}: {error}");
    }
    assert_eq!(validation::resolve(Path::new("./storage/"), &root).unwrap(), root.join("storage"));
    symlink("/tmp", root.join("storage/link")).unwrap();
    assert!(
        validation::check_contents(&root.join("storage"))
            .unwrap_err()
            .to_string()
            .contains("leads outside")
    );
}
