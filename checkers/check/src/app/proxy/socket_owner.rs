//! Finds out which of the user's programs has opened a connection on the loopback interface.

use std::sync::Arc;

use locklab_proc::{self as proc, TcpSocket};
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
    holders(Pid::from_raw(process), |socket| socket.local_port == port)
}

/// The processes of this check that have the connection between these ports. Connections to
/// different servers may share a local port.
pub(super) fn clients(local_port: u16, remote_port: u16) -> Vec<Pid> {
    holders(Pid::this(), |it| it.local_port == local_port && it.remote_port == remote_port)
}

/// The ports at which any process listens. Without `/proc`, there are none.
pub(crate) fn listening_ports() -> Vec<u16> {
    let sockets = proc::tcp_sockets(Pid::this());
    sockets.iter().filter(|it| it.is_listening).map(|it| it.local_port).collect()
}

fn holders(root: Pid, is_wanted: impl Fn(&TcpSocket) -> bool) -> Vec<Pid> {
    let wanted = Vec::from_iter(proc::tcp_sockets(root).into_iter().filter(is_wanted));
    let mut processes = process_group::with_descendants(root);
    processes.retain(|process| {
        let inodes = proc::socket_inodes(*process).unwrap_or_default();
        wanted.iter().any(|socket| inodes.contains(&socket.inode))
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
