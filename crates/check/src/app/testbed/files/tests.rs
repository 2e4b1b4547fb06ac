use std::{
    fs,
    os::unix::fs::symlink,
    path::{Path, PathBuf},
    process::Command,
    time::{Duration, SystemTime},
};

use super::{
    aside::{self, Aside},
    tree::{self, Tree},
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

#[test]
fn any_snapshot_comes_back_and_the_original_stays() {
    let (_folder, root) = project();
    let media = root.join("media");
    let aside = Aside::open(&media, &|_| {}).unwrap();
    let original = tree::list_original(&media, &aside.original()).unwrap();
    aside.move_original().unwrap();
    let mut tree = Tree::new(media.clone(), aside.contents());
    tree.restore(&original).unwrap();
    fs::write(media.join("a/real.txt"), "edit").unwrap();
    fs::write(media.join("upload"), "new").unwrap();
    let later = tree.snapshot().unwrap();

    tree.restore(&original).unwrap();
    assert_eq!(
        (names(&media), fs::read(media.join("a/real.txt")).unwrap()),
        (vec!["a".to_owned()], b"real".to_vec())
    );
    fs::remove_dir_all(media.join("a")).unwrap();
    symlink(&root, media.join("a")).unwrap();
    tree.restore(&later).unwrap();
    assert_eq!(fs::read(media.join("a/real.txt")).unwrap(), b"edit");
    assert_eq!(fs::read(media.join("upload")).unwrap(), b"new");

    assert!(Aside::open(&media, &|_| {}).err().unwrap().to_string().contains("another check"));
    drop(aside);
    assert_eq!((names(&root), names(&media)), (vec!["media".to_owned()], vec!["a".to_owned()]));
    assert_eq!(fs::read(media.join("a/real.txt")).unwrap(), b"real");
}

#[test]
fn the_next_start_puts_back_what_a_killed_check_left_and_keeps_later_files() {
    for (age, expected) in [(0, &["media"][..]), (3_600, &["media", "media.locklab-copy-1"])] {
        let (_folder, root) = project();
        let home = root.join(".media.locklab");
        fs::create_dir(&home).unwrap();
        fs::File::create(home.join("lock"))
            .unwrap()
            .set_modified(SystemTime::now() - Duration::from_secs(age))
            .unwrap();
        fs::rename(root.join("media"), home.join("original")).unwrap();
        fs::create_dir(root.join("media")).unwrap();
        fs::write(root.join("media/upload"), "").unwrap();
        drop(Aside::open(&root.join("media"), &|_| {}).unwrap());
        assert_eq!(names(&root), expected);
        assert_eq!(names(&root.join("media")), ["a"]);
    }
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
        let error = aside::resolve_in(Path::new(folder), &root).unwrap_err();
        assert!(error.contains(expected), "{folder}: {error}");
    }
    assert_eq!(aside::resolve_in(Path::new("./storage/"), &root).unwrap(), root.join("storage"));
    symlink("/tmp", root.join("storage/link")).unwrap();
    assert!(
        tree::list_original(&root.join("storage"), &root)
            .err()
            .unwrap()
            .to_string()
            .contains("leads outside")
    );
}
