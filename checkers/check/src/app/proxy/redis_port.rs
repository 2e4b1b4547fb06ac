//! `--redis-port`: one address for all commands. Each connection is handed to the proxy that the
//! `REDIS_URL` of its command names.

use std::{
    collections::BTreeMap,
    io,
    net::{Ipv4Addr, Ipv6Addr, SocketAddr},
    sync::Arc,
};

use nix::{
    sys::signal::kill,
    unistd::{Pid, getpgid},
};
use parking_lot::Mutex;
use tokio::{
    io::AsyncWriteExt,
    net::{TcpListener, TcpStream},
    sync::mpsc,
    task::JoinSet,
};

use crate::{
    app::proxy::socket_owner,
    engine::process_group::{self, Process},
};

const UNKNOWN_CLIENT: &[u8] = b"-ERR Locklab cannot tell which command opened this connection. \
    Keep its process in the foreground, or use REDIS_URL instead\r\n";

/// A connection, and the address of its client.
type Accepted = (TcpStream, SocketAddr);

#[derive(Clone, Default)]
pub(crate) struct RedisRouter(Arc<Mutex<Routes>>);

#[derive(Default)]
struct Routes {
    /// The Redis address of each command, by the leader of its process group.
    commands: BTreeMap<Pid, SocketAddr>,
    proxies: BTreeMap<SocketAddr, mpsc::Sender<Accepted>>,
}

impl RedisRouter {
    pub(crate) async fn listen(&self, tasks: &mut JoinSet<()>, port: u16) -> io::Result<()> {
        let ipv4 = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await?;
        // `localhost` may resolve to this address, if the system has IPv6.
        let ipv6 = TcpListener::bind((Ipv6Addr::LOCALHOST, port)).await;
        for listener in [ipv4].into_iter().chain(ipv6) {
            tasks.spawn(self.clone().serve(listener, port));
        }
        Ok(())
    }

    pub(super) fn add_proxy(&self, address: SocketAddr, proxy: mpsc::Sender<Accepted>) {
        self.0.lock().proxies.insert(address, proxy);
    }

    /// Registers the command that `spawn` starts, before any of its connections is routed.
    pub(crate) fn add_command(
        &self,
        redis: SocketAddr,
        spawn: impl FnOnce() -> io::Result<Process>,
    ) -> io::Result<Process> {
        let commands = &mut self.0.lock().commands;
        commands.retain(|leader, _| kill(*leader, None).is_ok());
        let process = spawn()?;
        commands.insert(process.leader(), redis);
        Ok(process)
    }

    async fn serve(self, listener: TcpListener, port: u16) {
        while let Ok((mut client, peer)) = listener.accept().await {
            match self.proxy_of(&socket_owner::clients(peer.port(), port)) {
                Some(proxy) => proxy.send((client, peer)).await.ok(),
                None => client.write_all(UNKNOWN_CLIENT).await.ok(),
            };
        }
    }

    fn proxy_of(&self, owners: &[Pid]) -> Option<mpsc::Sender<Accepted>> {
        let Routes { commands, proxies } = &*self.0.lock();
        let by_group = owners.iter().find_map(|owner| commands.get(&getpgid(Some(*owner)).ok()?));
        // A wrapper such as `timeout` starts a group of its own.
        let by_ancestor = || {
            commands.iter().find_map(|(leader, address)| {
                let tree = process_group::with_descendants(*leader);
                owners.iter().any(|owner| tree.contains(owner)).then_some(address)
            })
        };
        proxies.get(by_group.or_else(by_ancestor)?).cloned()
    }
}
