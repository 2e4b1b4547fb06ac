//! Starts the application of `serve`, and waits until it is ready.

use std::ffi::OsStr;

use tokio::{
    net::{TcpSocket, TcpStream},
    time::{self, Instant},
};

use crate::{
    app::{
        proxy::socket_owner,
        testbed::{
            commands::{Commands, Identity, advice_on_exit},
            environment::Addresses,
        },
        waits,
    },
    engine::{flags::seconds, inconclusive::Fallible, process_group::Process},
};

/// Starts one instance of the application, and waits until it listens.
pub(super) async fn start(
    commands: &Commands<'_>,
    serve: &OsStr,
    identity: &Identity,
) -> Fallible<Process> {
    let app = commands.spawn_shell(serve, identity)?;
    let deadline = Instant::now() + commands.project.patience;
    while !is_listening(identity.at).await? {
        let reason = match app.status() {
            Some(status) => format!(
                "the application exited before it listened ({status}). {}",
                advice_on_exit(&app, status)
            ),
            None if Instant::now() > deadline => format!(
                "the application did not listen on 127.0.0.1:$PORT in {}. Pass $PORT to it, \
                     in single quotes, or raise --patience",
                seconds(waits::missed(commands.project.patience))
            ),
            None => {
                time::sleep(waits::TICK).await;
                continue;
            }
        };
        return Err(commands.explain(&reason, &[("application", &app)]).await);
    }
    Ok(app)
}

/// Connects only where the system lists no sockets, because an empty connection ends some servers.
async fn is_listening(at: Addresses) -> Fallible<bool> {
    let ports = socket_owner::listening_ports();
    // A list that works has Locklab's own listeners.
    if ports.is_empty() {
        return Ok(TcpStream::connect(at.app).await.is_ok());
    }
    if !ports.contains(&at.app.port()) {
        return Ok(false);
    }
    // The list does not tell whether an IPv6 socket also serves 127.0.0.1.
    let socket = TcpSocket::new_v4()?;
    socket.set_reuseaddr(true)?;
    Ok(socket.bind(at.app).is_err())
}
