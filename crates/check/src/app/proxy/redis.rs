//! Relays a Redis connection. Each command that reads or writes keys is a step.

use redis::Value;
use tokio::net::TcpStream;

use crate::{
    app::{
        proxy::{gate::REJECTION, peer::MESSAGE_MAX, session::Session},
        run::step::{SessionId, Tampering},
        statement::{parsed::Statement, reply::Reply},
    },
    engine::{
        redis_command::Command,
        redis_link::{self, Link},
        resp::{self, Closed},
    },
};

pub(super) async fn relay(
    client: TcpStream,
    server: TcpStream,
    session: &mut Session,
) -> Result<(), Closed> {
    session.identify(SessionId::Redis(server.local_addr().map_err(|_| Closed::Disconnected)?));
    let mut link = Link::new(client, server).with_limit(MESSAGE_MAX);
    loop {
        let frame = tokio::select! {
            push = link.server.next(resp::reply) => {
                link.client.send(&push?.bytes).await;
                continue;
            }
            frame = link.client.next(resp::command) => frame?,
        };
        // Redis does not answer an empty command.
        let Some(command) = Command::parse(&frame.value) else { continue };
        command.check_supported()?;
        if command.name.ends_with("SUBSCRIBE") {
            link.subscribe(&frame.bytes).await;
            continue;
        }
        let is_blocking = redis_link::is_blocking(&command.name);
        if command.name == "SELECT" {
            let number = command.arguments.first().and_then(|it| str::from_utf8(it).ok());
            session.database = number.and_then(|it| it.parse().ok()).unwrap_or_default();
        }
        let is_exec = command.name == "EXEC";
        session.hold(link.step(command).map(|it| Statement::redis(&it))).await?;
        if session.must(Tampering::Reject) {
            if is_exec {
                link.exchange(b"DISCARD\r\n", false).await?;
            }
            session.finish(Reply::error(REJECTION, None), false).await?;
            link.client.send(format!("-ERR {REJECTION}\r\n").as_bytes()).await;
            continue;
        }
        let response = link.exchange(&frame.bytes, is_blocking).await?;
        let summary = resp::words(&response.value).join(" ");
        let is_error = matches!(response.value, Value::ServerError(_));
        let reply = if is_error { Reply::error(&summary, None) } else { Reply::Value(summary) };
        session.finish(reply, false).await?;
        link.client.send(&response.bytes).await;
    }
}
