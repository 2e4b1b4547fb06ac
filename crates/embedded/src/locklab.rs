//! A second Locklab server in a child process, which can be paused as a whole.

use std::{env, io, net::SocketAddr, path::PathBuf, process};

use super::{Embedded, EmbeddedError, StopMode, folder, free_address, on_free_ports};

const PROGRAM: &str = "locklab";

/// Starts this program again as a server, with `environment`, on a free loopback port. Waits until
/// `is_ready` says that the server at that address is ready.
///
/// # Errors
/// The server did not start.
pub async fn start(
    environment: &[(&'static str, String)],
    is_ready: impl AsyncFn(SocketAddr) -> bool,
) -> Result<Embedded, EmbeddedError> {
    on_free_ports(|| start_once(environment, &is_ready)).await
}

async fn start_once(
    environment: &[(&'static str, String)],
    is_ready: &impl AsyncFn(SocketAddr) -> bool,
) -> Result<Embedded, EmbeddedError> {
    let failed = |source| EmbeddedError::Start { program: PROGRAM, source };
    let program = program().map_err(failed)?.display().to_string();
    let address = free_address(PROGRAM)?;
    let folder = folder(PROGRAM)?;
    let command = [program, "--listen".to_owned(), address.to_string()];
    let url = format!("http://{address}");
    // Variables with an empty value count as not set.
    let environment = environment.iter().filter(|(_, value)| !value.is_empty()).cloned();
    let stop_mode = StopMode::Kill;
    let server =
        Embedded::spawn(environment, PROGRAM, address, url, stop_mode, folder, &command).await?;
    server.wait_until_ready(async |_| is_ready(address).await).await
}

/// The file of this program. If it was replaced while the program runs, Linux still has the program
/// itself. `/proc/self` would not lead to it, because a shell starts the server.
fn program() -> io::Result<PathBuf> {
    let file = env::current_exe()?;
    Ok(if file.exists() { file } else { format!("/proc/{}/exe", process::id()).into() })
}
