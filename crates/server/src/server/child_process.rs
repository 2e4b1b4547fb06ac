//! A child process of `--servers`. It is a complete server on the shared port, and exits with its
//! supervisor.

use std::{
    io::{self, Write},
    process, thread,
};

use tokio::time::Instant;

use super::{error::ServerError, lifecycle::Server, shared_port};
use locklab_cli::{Config, EXIT_FAILURE, MemberArgs};

/// The readiness line that the supervisor reads from standard output.
pub(super) const READY_LINE: &str = "serves";

/// Serves on the port that is shared, and on an address of its own.
///
/// # Errors
/// The server could not start, or cancelled purchases when it stopped.
pub(super) async fn serve(config: &Config, member: &MemberArgs) -> Result<(), ServerError> {
    // Standard input closes when the supervisor exits, for any reason. Its embedded servers are
    // gone too, so there is nothing to drain. If this process is stopped, the kernel resumes it.
    thread::spawn(|| {
        io::copy(&mut io::stdin().lock(), &mut io::sink()).ok();
        process::exit(EXIT_FAILURE.into());
    });
    let Some(server) = Server::open(config).await? else { return Ok(()) };
    // The supervisor's SIGTERM may be this process's second signal, and must not force an exit.
    server.signals.be_patient();
    let own = shared_port::listen(member.own)?;
    let shared = shared_port::listen(config.listen)?;
    // An error means that the supervisor is gone, which the thread above notices.
    writeln!(io::stdout(), "{READY_LINE}").ok();
    let serve = async |lab: &crate::lab::HttpLab| -> Instant {
        tokio::join!(lab.serve(own), lab.serve_shared(shared, member.supervisor)).0
    };
    server.until_stopped(config, serve).await
}
