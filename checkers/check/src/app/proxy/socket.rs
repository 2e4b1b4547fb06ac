//! One side of a proxied connection, read as whole messages.

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

use crate::engine::resp::Closed;

/// The largest message, and the most that a client may send before it awaits a reply.
pub(super) const MESSAGE_MAX: usize = 64 << 20;
/// The most prepared statements that are remembered per connection.
pub(super) const PREPARED_MAX: usize = 20_000;
/// The most statements of one round trip that become steps of their own.
pub(super) const SPLIT_MAX: usize = 50;
/// Of a longer reply, only the end is held.
const HELD_MAX: usize = 256 << 10;

/// Finds the length of the first message in a buffer, once enough of it has arrived.
pub(super) type Framing = fn(&[u8]) -> Option<usize>;

pub(super) struct Peer {
    stream: TcpStream,
    buffer: Vec<u8>,
    /// Where the next message starts in `buffer`.
    start: usize,
}

impl Peer {
    pub(super) fn new(stream: TcpStream) -> Self {
        stream.set_nodelay(true).ok();
        Self { stream, buffer: Vec::new(), start: 0 }
    }

    /// The next message. Cancel-safe.
    pub(super) async fn next(&mut self, length: Framing) -> Result<Vec<u8>, Closed> {
        self.next_while_sending(length, &mut &[][..]).await
    }

    /// Like [`Self::next`], and sends from `unsent` meanwhile.
    pub(super) async fn next_while_sending(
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
    pub(super) async fn send(&mut self, bytes: &[u8]) {
        self.stream.write_all(bytes).await.ok();
    }

    /// Appends a message to a reply that is being held. Its start is sent on if it grows too long.
    pub(super) async fn append(&mut self, held: &mut Vec<u8>, message: &[u8]) {
        if held.len() > HELD_MAX {
            self.send(held).await;
            held.clear();
        }
        held.extend_from_slice(message);
    }
}

pub(super) fn oversized() -> Closed {
    Closed::Unsupported("sent or requested more than 64 MiB at once".to_owned())
}
