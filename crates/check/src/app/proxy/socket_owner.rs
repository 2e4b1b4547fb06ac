//! Finds out which of the user's programs has opened a connection on the loopback interface.

use std::{fs, sync::Arc};

use nix::unistd::Pid;
use parking_lot::Mutex;

use crate::{
    app::{model::ids::Slot, proxy::gate::Gate},
    engine::process_group,
};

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

/// The gates of all testbeds. An application that has stored the address of a stub in a row may call
/// that of another slot, or of another testbed.
#[derive(Clone, Default)]
pub(crate) struct Gates(Arc<Mutex<Vec<Gate>>>);

impl Gates {
    pub(crate) fn add(&self, gate: &Gate) {
        self.0.lock().push(gate.clone());
    }

    /// The slot whose process has the socket with this local port, and its gate.
    pub(super) fn owner(&self, port: u16) -> Option<(Gate, Slot)> {
        self.0.lock().iter().find_map(|gate| Some((gate.clone(), slot(gate, port)?)))
    }
}

/// The slot of this gate whose process has the socket with this local port.
pub(super) fn slot(gate: &Gate, port: u16) -> Option<Slot> {
    Slot::ALL.into_iter().find(|slot| {
        let process = gate.borrow().clients[*slot].process;
        process.is_some_and(|process| has_socket(process, port))
    })
}
