//! The proxies between the application and the private servers. Each protocol has its own file.

pub mod fuzzing;
mod mysql;
mod mysql_packets;
mod postgres;
mod postgres_messages;
mod redis;

use std::net::{Ipv4Addr, SocketAddr};

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpStream},
    task::JoinSet,
};

use crate::{
    app::{
        args::Dialect,
        gate::{Gate, Session},
        plan::Buyer,
    },
    engine::{inconclusive::Measured, resp::Closed},
};

const CONNECTIONS_MAX: usize = 150;
/// The largest message, and the most that a client may send before it awaits a reply.
const MESSAGE_MAX: usize = 64 << 20;
/// Of a longer reply, only the end is held.
const HELD_MAX: usize = 256 << 10;
/// The most prepared statements that are remembered per connection.
const PREPARED_MAX: usize = 20_000;

#[derive(Clone, Copy)]
pub(crate) enum Protocol {
    Sql(Dialect),
    Redis,
}

/// Starts a proxy in `tasks`, and returns its address.
pub(crate) async fn start(
    tasks: &mut JoinSet<()>,
    protocol: Protocol,
    server: SocketAddr,
    gate: &Gate,
    buyer: Option<Buyer>,
) -> Measured<SocketAddr> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let address = listener.local_addr()?;
    let gate = gate.clone();
    tasks.spawn(async move {
        let mut connections = JoinSet::new();
        loop {
            let accepted = listener.accept().await;
            while connections.try_join_next().is_some() {}
            let session = Session::open(gate.clone(), buyer);
            match accepted {
                Ok(_) if connections.len() == CONNECTIONS_MAX => {
                    session.record_violation(&format!(
                        "opened more than {CONNECTIONS_MAX} connections. Reduce its pool size"
                    ));
                }
                Ok((client, _)) => {
                    drop(connections.spawn(serve(client, protocol, server, session)));
                }
                Err(error) => return session.record_violation(&format!("cannot connect: {error}")),
            }
        }
    });
    Ok(address)
}

async fn serve(client: TcpStream, protocol: Protocol, server: SocketAddr, mut session: Session) {
    let closed = match (TcpStream::connect(server).await, protocol) {
        (Err(error), _) => Err(Closed::Unsupported(format!("cannot reach its server: {error}"))),
        (Ok(server), Protocol::Redis) => redis::relay(client, server, &mut session).await,
        (Ok(server), Protocol::Sql(Dialect::Postgres)) => {
            postgres::relay(Peer::new(client), Peer::new(server), &mut session).await
        }
        (Ok(server), Protocol::Sql(Dialect::Mysql)) => {
            mysql::relay(Peer::new(client), Peer::new(server), &mut session).await
        }
    };
    if let Err(Closed::Unsupported(description)) = closed {
        session.record_violation(&description);
    }
}

/// Finds the length of the first message in a buffer, once enough of it has arrived.
type Framing = fn(&[u8]) -> Option<usize>;

/// One side of an SQL connection.
struct Peer {
    stream: TcpStream,
    buffer: Vec<u8>,
    /// Where the next message starts in `buffer`.
    start: usize,
}

impl Peer {
    fn new(stream: TcpStream) -> Self {
        stream.set_nodelay(true).ok();
        Self { stream, buffer: Vec::new(), start: 0 }
    }

    /// The next message. Cancel-safe.
    async fn next(&mut self, length: Framing) -> Result<Vec<u8>, Closed> {
        self.next_while_sending(length, &mut &[][..]).await
    }

    /// Like [`Self::next`], and sends from `unsent` meanwhile.
    async fn next_while_sending(
        &mut self,
        length: Framing,
        unsent: &mut &[u8],
    ) -> Result<Vec<u8>, Closed> {
        loop {
            let unread = &self.buffer[self.start..];
            match length(unread) {
                Some(length) if length <= unread.len() => {
                    self.start += length;
                    return Ok(unread[..length].to_vec());
                }
                length if length.unwrap_or(unread.len()) > MESSAGE_MAX => return Err(oversized()),
                _ => {}
            }
            self.buffer.drain(..self.start);
            self.start = 0;
            self.buffer.reserve(1 << 14);
            let (mut reader, mut writer) = self.stream.split();
            let transferred = tokio::select! {
                written = writer.write_buf(&mut *unsent), if !unsent.is_empty() => written,
                read = reader.read_buf(&mut self.buffer) => read,
            };
            if !matches!(transferred, Ok(1..)) {
                return Err(Closed::Disconnected);
            }
        }
    }

    /// Ignores errors: the next read reports the disconnect.
    async fn send(&mut self, bytes: &[u8]) {
        self.stream.write_all(bytes).await.ok();
    }

    /// Appends a message to a reply that is being held. Its start is sent on if it grows too long.
    async fn append(&mut self, held: &mut Vec<u8>, message: &[u8]) {
        if held.len() > HELD_MAX {
            self.send(held).await;
            held.clear();
        }
        held.extend_from_slice(message);
    }
}

fn oversized() -> Closed {
    Closed::Unsupported("sent or requested more than 64 MiB at once".to_owned())
}
