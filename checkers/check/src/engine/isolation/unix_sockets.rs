//! Hides the Unix sockets of other programs. Those with a path ignore network namespaces.

use std::{
    collections::BTreeSet,
    fs,
    os::unix::fs::FileTypeExt,
    path::{Path, PathBuf},
};

use nix::mount::{MsFlags, mount};

/// The kernel does not list a socket that was mounted from another container, nor the whole path
/// of one that was bound to a relative path. These folders are searched for such sockets.
const FOLDERS: [&str; 6] = ["/run", "/tmp", "/var/lib/mysql", "/cloudsql", "/sockets", "."];
const DEPTH_MAX: usize = 2;
const ENTRIES_MAX: usize = 5_000;
/// They look up users and host names, or take log lines.
const KEPT: [&str; 5] = [
    "/run/nscd/",
    "/run/systemd/journal/",
    "/run/systemd/resolve/",
    "/run/systemd/userdb/",
    "/var/lib/sss/",
];

/// Mounts a device over each socket, so that a connection to it is refused.
pub(super) fn hide() {
    // `procfs` would cut a path at a space, and reject the whole table for one that is not UTF-8.
    let listed = fs::read("/proc/net/unix").unwrap_or_default();
    let listed = String::from_utf8_lossy(&listed);
    let paths = listed.lines().filter_map(|line| Some(PathBuf::from(&line[line.find('/')?..])));
    let mut sockets: BTreeSet<PathBuf> = paths.collect();
    for folder in FOLDERS {
        search(Path::new(folder), DEPTH_MAX, &mut sockets);
    }
    for socket in sockets.into_iter().filter_map(|it| it.canonicalize().ok()) {
        let is_socket = socket.metadata().is_ok_and(|it| it.file_type().is_socket());
        if is_socket && !KEPT.iter().any(|it| socket.starts_with(it)) {
            // It may be gone by now.
            mount(Some("/dev/null"), &socket, None::<&str>, MsFlags::MS_BIND, None::<&str>).ok();
        }
    }
}

fn search(folder: &Path, depth: usize, sockets: &mut BTreeSet<PathBuf>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten().take(ENTRIES_MAX) {
        match entry.file_type() {
            Ok(kind) if kind.is_dir() && depth > 0 => search(&entry.path(), depth - 1, sockets),
            // A socket that is itself a mount point is listed as the file below it.
            Ok(kind)
                if kind.is_socket() || entry.path().extension().is_some_and(|it| it == "sock") =>
            {
                sockets.insert(entry.path());
            }
            _ => {}
        }
    }
}
