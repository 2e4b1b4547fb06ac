//! The supervisor of `--servers`. It owns the shared embedded servers, restarts exited server
//! processes with exponential backoff, and serves the routes that cover all of them.

use std::net::SocketAddr;

use futures_util::future::{join, join_all, try_join_all};
use nix::unistd::Pid;
use tokio::{
    process::Command,
    time::{self, Duration, Instant},
};
use tokio_util::sync::CancellationToken;

use super::{
    banner::announce,
    child_handle::Process,
    error::ServerError,
    lifecycle::Server,
    shared_port::{self, Port},
};
use crate::{
    http::multi_process::{Fleet, Member},
    lab::HttpLab,
};
use locklab_cli::{Config, Secret};
use locklab_lab::{http_client, latency::AddedLatency};

/// The initial restart backoff. It doubles each time, up to [`BACKOFF_MAX`].
const BACKOFF: Duration = Duration::from_millis(100);
const BACKOFF_MAX: Duration = Duration::from_secs(30);
/// The uptime after which the backoff is reset.
const BACKOFF_RESET: Duration = Duration::from_secs(10);

/// Starts the servers, and keeps them running until the first signal.
///
/// # Errors
/// A server could not start, or cancelled purchases when it stopped.
pub(super) async fn serve(config: &Config) -> Result<(), ServerError> {
    if !cfg!(target_os = "linux") {
        return Err(ServerError::OnlyOnLinux);
    }
    let port = Port::take(config.listen)?;
    let own = (1..=config.servers).map(|number| port.reserve_offset(config.listen, number));
    let own = own.collect::<Result<Vec<_>, _>>()?;
    let supervisor = port.reserve_offset(config.listen, config.servers + 1)?;
    let listener = shared_port::listen(supervisor.address)?;
    let Some(server) = Server::open(config).await? else { return Ok(()) };
    let stop = server.signals.first.clone();
    let mut supervised = Ok(());
    let serve = async |lab: &HttpLab| {
        let token = config.admin_token.as_ref().map(Secret::expose).unwrap_or_default();
        lab.fleet().supervise(supervisor.address);
        // For a duplicate name, the last value wins.
        let token = [("LOCKLAB_ADMIN_TOKEN", token.to_owned())];
        let group = ProcessGroup {
            config,
            environment: [config.environment().as_slice(), lab.child_env.as_slice(), &token]
                .concat(),
            port: port.address,
            supervisor: http_client::connect_address(supervisor.address),
            fleet: lab.fleet(),
            latency: lab.latency(),
            shutdown_timeout: config.drain_delay + lab.longest_end(),
            stop: stop.clone(),
        };
        let monitor = async {
            supervised = group.monitor(lab, &own).await;
            // The supervisor has nothing to do without servers.
            stop.cancel();
        };
        join(lab.serve(listener), monitor).await.0
    };
    let closed = server.until_stopped(config, serve).await;
    supervised.and(closed)
}

/// What all servers have in common.
struct ProcessGroup<'a> {
    config: &'a Config,
    environment: Vec<(&'static str, String)>,
    /// The port that they share.
    port: SocketAddr,
    supervisor: SocketAddr,
    fleet: &'a Fleet,
    latency: &'a AddedLatency,
    /// The shutdown timeout of a server process.
    shutdown_timeout: Duration,
    stop: CancellationToken,
}

impl ProcessGroup<'_> {
    /// Starts a server for each of these addresses, and keeps them running until `stop`.
    async fn monitor(&self, lab: &HttpLab, own: &[Port]) -> Result<(), ServerError> {
        let slots = (1..).zip(own).map(|(number, own)| Slot {
            group: self,
            number,
            address: own.address,
            restarts: 0,
        });
        let start = slots.map(async |mut slot| {
            // Servers that are already running when a signal arrives still shut down gracefully.
            let process = self.stop.run_until_cancelled(slot.start()).await.transpose()?;
            Ok::<_, ServerError>(process.map(|process| (slot, process)))
        });
        let started: Vec<_> = try_join_all(start).await?.into_iter().flatten().collect();
        if !self.stop.is_cancelled() {
            announce(self.config, lab, self.port);
        }
        let exit = started.into_iter().map(|(slot, process)| slot.monitor(process));
        let have_finished = join_all(exit).await.into_iter().all(|has_finished| has_finished);
        if have_finished { Ok(()) } else { Err(ServerError::Abandoned) }
    }
}

/// The slot of one server, which outlives restarts of its process.
struct Slot<'a> {
    group: &'a ProcessGroup<'a>,
    number: u16,
    address: SocketAddr,
    restarts: u32,
}

impl Slot<'_> {
    /// Starts a process, and waits until it serves.
    async fn start(&mut self) -> Result<Process, ServerError> {
        let mut command = Command::from(locklab_cli::again(&self.group.environment)?);
        command.args(["member", "--listen", &self.group.port.to_string()]);
        command.args(["--number", &self.number.to_string()]);
        command.args(["--own", &self.address.to_string()]);
        command.args(["--supervisor", &self.group.supervisor.to_string()]);
        let mut process = Process::start(command, self.group.latency.subscribe())?;
        self.note(Some(process.pid), false);
        if let Err(status) = process.wait_until_ready().await? {
            return Err(ServerError::Member { number: self.number, status });
        }
        self.note(Some(process.pid), true);
        Ok(process)
    }

    fn note(&self, pid: Option<Pid>, serves: bool) {
        let Self { number, address, restarts, .. } = *self;
        self.group.fleet.note(Member { number, address, pid, serves, restarts });
    }

    /// Keeps a process running until shutdown, restarting it if it exits. Returns whether the last
    /// one exited cleanly.
    async fn monitor(mut self, mut process: Process) -> bool {
        let stop = self.group.stop.clone();
        let mut backoff = BACKOFF;
        loop {
            let started_at = Instant::now();
            let Some(exit) = stop.run_until_cancelled(process.wait_for_exit()).await else {
                return process.terminate(self.group.shutdown_timeout).await;
            };
            if started_at.elapsed() > BACKOFF_RESET {
                backoff = BACKOFF;
            }
            let server = self.number;
            let pid = process.pid.as_raw();
            let how = exit.map_or_else(|error| error.to_string(), |status| status.to_string());
            tracing::error!(server, pid, how, "server process exited; restarting it");
            let restarting = stop.run_until_cancelled(self.restart(&mut backoff));
            let Some(next) = restarting.await else { return true };
            process = next;
            tracing::info!(server, pid = process.pid.as_raw(), "server process restarted");
        }
    }

    /// Restarts the process with backoff until it is ready.
    async fn restart(&mut self, backoff: &mut Duration) -> Process {
        loop {
            self.note(None, false);
            time::sleep(*backoff).await;
            *backoff = BACKOFF_MAX.min(*backoff * 2);
            self.restarts = self.restarts.saturating_add(1);
            match self.start().await {
                Ok(process) => return process,
                Err(error) => {
                    tracing::error!(%error, "restart failed; retrying in {} ms", backoff.as_millis());
                }
            }
        }
    }
}
