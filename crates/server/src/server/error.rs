//! The errors of `locklab serve`, and their exit codes.

use std::{io, net::SocketAddr, process::ExitStatus};

use crate::telemetry::TelemetryError;
use locklab_cli::{EXIT_FAILURE, EXIT_USAGE};
use locklab_lab::error::LabError;
use locklab_scenarios::system_hint;

/// Why the server could not start, or did not shut down cleanly.
#[derive(Debug, thiserror::Error)]
pub enum ServerError {
    /// The log or the export of spans could not be started.
    #[error(transparent)]
    Telemetry(#[from] TelemetryError),
    /// The address is in use, or does not belong to this machine.
    #[error(
        "cannot listen on {address}: {source}. Choose another address with --listen. To let \
         Locklab pick a free port, use port 0"
    )]
    Listen {
        /// The address on which the server should listen.
        address: SocketAddr,
        /// The OS error.
        source: io::Error,
    },
    /// The lab could not be opened.
    #[error("{0}{alternative}", alternative = alternative(.0))]
    Lab(#[from] LabError),
    /// Several servers should share the port, which works on Linux only.
    #[error(
        "--servers requires Linux, which can spread one port's connections across several \
         processes. On this system, run several Locklab instances on separate ports, and give \
         them the same --redis-url"
    )]
    OnlyOnLinux,
    /// One of several server processes exited during startup.
    #[error("server process {number} did not start ({status}). See its error message above")]
    Member {
        /// Its number.
        number: u16,
        /// The exit status.
        status: ExitStatus,
    },
    /// Purchases or resets outlasted the shutdown timeout, and were cancelled.
    #[error(
        "Locklab aborted unfinished requests during shutdown. To see whether an aborted purchase \
         made a sale, check /audit. If a /reset request was aborted, send it again. To give \
         requests more time to finish, raise --drain-timeout"
    )]
    Abandoned,
    /// Another system call failed.
    #[error("{0}{hint}", hint = system_hint(.0))]
    System(#[from] io::Error),
}

/// Of the embedded servers, only the Redis of the stock keeps a lab from opening.
fn alternative(error: &LabError) -> &'static str {
    match error {
        LabError::Embedded(_) => ". To use a running server instead, set --redis-url (REDIS_URL)",
        _ => "",
    }
}

impl ServerError {
    /// The exit code for this error.
    #[must_use]
    pub fn exit(&self) -> u8 {
        match self {
            Self::Telemetry(_) | Self::OnlyOnLinux => EXIT_USAGE,
            Self::Lab(error) if error.is_usage() => EXIT_USAGE,
            Self::Lab(_)
            | Self::Listen { .. }
            | Self::Member { .. }
            | Self::Abandoned
            | Self::System(_) => EXIT_FAILURE,
        }
    }
}
