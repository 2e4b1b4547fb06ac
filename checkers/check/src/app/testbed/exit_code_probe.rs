//! Finds out whether the operation can fail at all, by running it against servers that only fail.

use std::net::Ipv4Addr;

use tokio::{
    io::{self, AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpStream},
    time,
};

use crate::{
    app::{
        project::operation::Action,
        testbed::{
            commands::{Commands, Identity},
            environment::Addresses,
        },
        waits,
    },
    engine::inconclusive::Fallible,
};

const RESPONSE: &[u8] =
    b"HTTP/1.1 500 Internal Server Error\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

/// Rejects a command that exits with 0 while its database and its application are down. Every
/// refused purchase would count as a success.
pub(crate) async fn require_failure(commands: &Commands<'_>, action: &Action) -> Fallible<()> {
    let store = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let app = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let closing = store.local_addr()?;
    let at = Addresses {
        database: closing,
        redis: closing,
        app: app.local_addr()?,
        stub: closing,
        smtp: closing,
    };
    let identity = Identity { at, buyer: 1, token: None };
    let command = match action {
        Action::Program(words) => commands.spawn(words, &identity)?,
        Action::Script(script) => commands.spawn_shell(script, &identity)?,
        Action::Request(_) | Action::Recorded(_) => return Ok(()),
    };
    tokio::select! {
        _ = commands.await_exit(&command, waits::FAILURE_PROBE) => {}
        () = async { while store.accept().await.is_ok() {} } => {}
        () = async {
            while let Ok((client, _)) = app.accept().await {
                respond(client).await.ok();
            }
        } => {}
    }
    if command.status().is_some_and(|it| it.success()) {
        let reason = "the command always succeeds: it exits with 0 even when the database is down \
            and the application answers 500. Make it exit with another code when the operation \
            fails. For curl, add --fail";
        return Err(commands.explain(reason, &[("command", &command)]).await);
    }
    Ok(())
}

async fn respond(mut client: TcpStream) -> io::Result<()> {
    client.read_u8().await?;
    client.write_all(RESPONSE).await?;
    client.shutdown().await?;
    // Closing with unread data would reset the connection, which is another kind of failure.
    time::timeout(waits::CLIENT_CLOSE, io::copy(&mut client, &mut io::sink())).await??;
    Ok(())
}
