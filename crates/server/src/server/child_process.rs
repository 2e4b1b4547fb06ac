//! A child process of `--servers`. It is a complete server on the shared port, and exits with its
//! supervisor.

use std::{
    io::{self, BufRead, Write},
    process,
    sync::Arc,
    thread,
};

use tokio::{sync::watch, time::Instant};
use tokio_util::task::AbortOnDropHandle;

use super::{error::ServerError, lifecycle::Server, shared_port};
use crate::http::multi_process::forward::Forwarding;
use locklab_cli::{Config, EXIT_FAILURE, LatencyFlag, MemberArgs};

/// The readiness line that the supervisor reads from standard output.
pub(super) const READY_LINE: &str = "serves";

/// Serves on the port that is shared, and on an address of its own.
///
/// # Errors
/// The server could not start, or cancelled purchases when it stopped.
pub(super) async fn serve(config: &Config, member: &MemberArgs) -> Result<(), ServerError> {
    // Each line of standard input has the latencies of the supervisor's relays.
    let (sender, mut latencies) = watch::channel(LatencyFlag::default());
    thread::spawn(move || {
        for line in io::stdin().lock().lines().map_while(Result::ok) {
            sender.send_replace(line.parse().unwrap_or_default());
        }
        // Standard input closes when the supervisor exits, for any reason. Its embedded servers are
        // gone too, so there is nothing to drain. If this process is stopped, the kernel resumes it.
        process::exit(EXIT_FAILURE.into());
    });
    let Some(server) = Server::open(config).await? else { return Ok(()) };
    let latency = Arc::clone(server.lab.latency());
    let _follower = AbortOnDropHandle::new(tokio::spawn(async move {
        while latencies.changed().await.is_ok() {
            latency.follow(&latencies.borrow_and_update());
        }
    }));
    // The supervisor's SIGTERM may be this process's second signal, and must not force an exit.
    server.signals.be_patient();
    let own = shared_port::listen(member.own)?;
    let shared = shared_port::listen(config.listen)?;
    // An error means that the supervisor is gone, which the thread above notices.
    writeln!(io::stdout(), "{READY_LINE}").ok();
    let serve = async |lab: &crate::lab::HttpLab| -> Instant {
        let own = lab.serve_forwarding(own, Forwarding::OwnPort(member.supervisor));
        tokio::join!(own, lab.serve_shared(shared, member.supervisor)).0
    };
    server.until_stopped(config, serve).await
}
