//! Finds out which of the user's programs has opened a connection on the loopback interface.

use std::fs;

use nix::unistd::Pid;

use crate::engine::process_group;

/// Whether this process, or one of its descendants, has the socket with this local port. Without
/// `/proc`, none does.
pub(crate) fn has_socket(process: i32, port: u16) -> bool {
    !owners(process, port).is_empty()
}

/// Those among a process and its descendants that have the socket with this local port.
pub(crate) fn owners(process: i32, port: u16) -> Vec<Pid> {
    let tables = ["tcp", "tcp6"]
        .map(|name| fs::read_to_string(format!("/proc/{process}/net/{name}")).unwrap_or_default());
    let suffix = format!(":{port:04X}");
    let inode = |line: &str| {
        let mut fields = line.split_whitespace();
        fields
            .nth(1)?
            .ends_with(&suffix)
            .then(|| fields.nth(7))?
            .map(|inode| format!("socket:[{inode}]"))
    };
    let sockets: Vec<String> =
        tables.iter().flat_map(|table| table.lines()).filter_map(inode).collect();
    let mut processes = process_group::with_descendants(Pid::from_raw(process));
    processes.retain(|process| {
        let files = fs::read_dir(format!("/proc/{process}/fd")).into_iter().flatten().flatten();
        files
            .filter_map(|file| fs::read_link(file.path()).ok())
            .any(|target| sockets.iter().any(|socket| target.as_os_str() == socket.as_str()))
    });
    processes
}
