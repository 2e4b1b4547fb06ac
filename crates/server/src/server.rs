//! `locklab serve`: opens a lab and serves it over HTTP until a shutdown signal. With `--servers`,
//! several processes share one port.

mod banner;
mod child_handle;
mod child_process;
mod error;
mod lifecycle;
mod process_supervisor;
mod shared_port;

pub use self::error::ServerError;
use self::{banner::announce, lifecycle::Server};
use crate::telemetry::Telemetry;
use locklab_cli::{Config, MemberArgs};

/// Serves until a signal comes. Then lets purchases finish, and stops. `member` is for a process
/// that shares its port with others.
///
/// # Errors
/// The server could not start, or cancelled purchases when it stopped.
pub async fn run(config: &Config, member: Option<&MemberArgs>) -> Result<(), ServerError> {
    let telemetry = Telemetry::start(config, member.map(|member| member.number))?;
    let served = match member {
        Some(member) => child_process::serve(config, member).await,
        None if config.servers > 1 => process_supervisor::serve(config).await,
        None => serve(config).await,
    };
    telemetry.close().await;
    served
}

async fn serve(config: &Config) -> Result<(), ServerError> {
    let listener = shared_port::listen_exclusively(config.listen)?;
    let address = listener.local_addr()?;
    let Some(server) = Server::open(config).await? else { return Ok(()) };
    announce(config, &server.lab, address);
    server.until_stopped(config, async |lab| lab.serve(listener).await).await
}
