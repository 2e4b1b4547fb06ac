//! The client-side sockets of the simulated network.

use std::{
    io::{self, ErrorKind},
    pin::Pin,
    task::{Context, Poll},
};

use async_trait::async_trait;
use locklab_locks::clients::redis::{Connect, Stream};
use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    time::{self, Duration},
};

use super::{Network, Packet, Socket, TCP_TIMEOUT_MS};
use crate::fake_redis::Connection;

/// The connector from a process to a server.
pub(super) struct Connector {
    pub(super) network: Network,
    pub(super) host: usize,
    pub(super) server: usize,
}

#[async_trait]
impl Connect for Connector {
    async fn connect(&self) -> io::Result<Box<dyn Stream>> {
        let Self { network, host, server } = self;
        let now_ms = network.now_ms();
        let (at_ms, held_ms) = network.state.lock().arrival(*host, *server, now_ms);
        if held_ms >= TCP_TIMEOUT_MS {
            time::sleep(Duration::from_millis(TCP_TIMEOUT_MS)).await;
            return Err(io::Error::new(ErrorKind::TimedOut, "no answer in time"));
        }
        time::sleep(Duration::from_millis(at_ms - now_ms)).await;
        let mut state = network.state.lock();
        state.count += 1;
        let connection = state.count;
        state
            .sockets
            .insert(connection, Socket { host: *host, server: *server, ..Socket::default() });
        Ok(Box::new(ClientStream { network: network.clone(), connection }))
    }
}

/// The client's end of a connection.
struct ClientStream {
    network: Network,
    connection: Connection,
}

impl AsyncRead for ClientStream {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let mut state = self.network.state.lock();
        let Some(socket) = state.sockets.get_mut(&self.connection) else {
            return Poll::Ready(Ok(()));
        };
        if !socket.inbox.is_empty() {
            let length = socket.inbox.len().min(buffer.remaining());
            buffer.put_slice(&socket.inbox[..length]);
            socket.inbox.drain(..length);
            return Poll::Ready(Ok(()));
        }
        if socket.is_broken {
            return Poll::Ready(Err(ErrorKind::ConnectionReset.into()));
        }
        socket.reader = Some(context.waker().clone());
        Poll::Pending
    }
}

impl AsyncWrite for ClientStream {
    fn poll_write(
        self: Pin<&mut Self>,
        _: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let is_broken =
            self.network.state.lock().sockets.get(&self.connection).is_none_or(|it| it.is_broken);
        if is_broken {
            return Poll::Ready(Err(ErrorKind::BrokenPipe.into()));
        }
        self.network.send(self.connection, Packet::Commands(bytes.to_vec()));
        Poll::Ready(Ok(bytes.len()))
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }
}

impl Drop for ClientStream {
    /// Data in flight still arrives. Data delayed by a partition does not: the kernel discards it.
    fn drop(&mut self) {
        let now_ms = self.network.now_ms();
        let mut state = self.network.state.lock();
        let connection = self.connection;
        let late_ms = state.pace.late_ms.max(state.pace.usual_ms);
        state
            .in_transit
            .retain(|(at_ms, _), (of, _)| *of != connection || *at_ms <= now_ms + late_ms);
        if let Some(socket) = state.sockets.get_mut(&connection) {
            socket.is_client_closed = true;
        }
        state.remove_if_drained(connection);
    }
}
