//! Splits a byte stream into RESP2 or RESP3 frames, and keeps their bytes for forwarding.

use std::io::{self, Read};

use redis::{Parser, Value};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

/// The most bytes that are buffered per connection and direction.
pub(crate) const BUFFER_MAX: usize = 1 << 20;
/// The first byte of a TLS handshake.
const TLS_HANDSHAKE: u8 = 0x16;

pub(crate) struct Frame {
    pub bytes: Vec<u8>,
    pub value: Value,
}

/// Why a connection ends.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Closed {
    /// By a peer, or by an injected fault.
    Disconnected,
    /// The worker did something that cannot be checked. Completes "the worker …".
    Unsupported(String),
}

pub(crate) struct Connection {
    stream: TcpStream,
    buffer: Vec<u8>,
    pub is_eof: bool,
}

impl Connection {
    pub(crate) fn new(stream: TcpStream) -> Self {
        stream.set_nodelay(true).ok();
        Self { stream, buffer: Vec::new(), is_eof: false }
    }

    /// Reads more bytes into the buffer. Cancel-safe.
    pub(crate) async fn fill(&mut self) -> Result<(), Closed> {
        if self.buffer.len() >= BUFFER_MAX {
            return Err(oversized());
        }
        self.buffer.reserve(1 << 14);
        self.is_eof = !matches!(self.stream.read_buf(&mut self.buffer).await, Ok(1..));
        Ok(())
    }

    /// The next frame. Frames that arrived before the peer disconnected still count. Cancel-safe.
    pub(crate) async fn next(&mut self, parse: Parse) -> Result<Frame, Closed> {
        loop {
            if let Some((length, value)) = parse(&self.buffer)? {
                return Ok(Frame { bytes: self.buffer.drain(..length).collect(), value });
            }
            if self.is_eof {
                return Err(Closed::Disconnected);
            }
            self.fill().await?;
        }
    }

    /// Ignores errors: the next read reports the disconnect.
    pub(crate) async fn send(&mut self, bytes: &[u8]) {
        self.stream.write_all(bytes).await.ok();
    }
}

pub(crate) fn oversized() -> Closed {
    Closed::Unsupported("sent or requested more than 1 MiB at once".to_owned())
}

/// The length and value of the first frame in a buffer, or `None` if it is incomplete.
type Parsed = Result<Option<(usize, Value)>, Closed>;
type Parse = fn(&[u8]) -> Parsed;

/// Parses a frame from a server.
pub(crate) fn reply(buffer: &[u8]) -> Parsed {
    if buffer.is_empty() {
        return Ok(None);
    }
    let mut lines = Lines { rest: buffer, is_exhausted: false };
    match Parser::new().parse_value(&mut lines) {
        Ok(value) => Ok(Some((buffer.len() - lines.rest.len(), value))),
        Err(_) if lines.is_exhausted => Ok(None),
        Err(_) => Err(Closed::Unsupported("sent bytes that are not valid RESP".to_owned())),
    }
}

/// Parses a frame from a client: an array, or an inline command.
pub(crate) fn command(buffer: &[u8]) -> Parsed {
    match buffer.first() {
        Some(b'*') => reply(buffer),
        Some(&TLS_HANDSHAKE) => Err(Closed::Unsupported(
            "started a TLS handshake, which is not supported. Connect to REDIS_URL without TLS"
                .to_owned(),
        )),
        _ => Ok(buffer.iter().position(|byte| *byte == b'\n').map(|end| {
            let words = buffer[..end].split(u8::is_ascii_whitespace).filter(|it| !it.is_empty());
            (end + 1, Value::Array(words.map(|word| Value::BulkString(word.to_vec())).collect()))
        })),
    }
}

/// Yields one line per read. Every frame ends with a line, so the parser, which does not report
/// how much it has consumed, never reads past the frame.
struct Lines<'a> {
    rest: &'a [u8],
    is_exhausted: bool,
}

impl Read for Lines<'_> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        self.is_exhausted = self.rest.is_empty();
        let line = self.rest.iter().take(out.len()).position(|byte| *byte == b'\n');
        let length = line.map_or(out.len(), |end| end + 1);
        Read::read(&mut self.rest, &mut out[..length])
    }
}

/// The first words of a command or a reply, each shortened for display.
pub(crate) fn words(value: &Value) -> Vec<String> {
    match value {
        Value::Array(items) => items.iter().take(8).map(word).collect(),
        other => vec![word(other)],
    }
}

/// The first arguments of a command, each cut to the length to which snapshots cut key names.
pub(crate) fn arguments(command: &Value) -> Vec<Vec<u8>> {
    let Value::Array(items) = command else { return Vec::new() };
    let bytes = |item: &Value| match item {
        Value::BulkString(bytes) => Some(bytes[..bytes.len().min(200)].to_vec()),
        _ => None,
    };
    items.iter().skip(1).take(8).filter_map(bytes).collect()
}

fn word(value: &Value) -> String {
    match value {
        Value::Nil => "nil".to_owned(),
        Value::Okay => "OK".to_owned(),
        Value::Int(number) => number.to_string(),
        Value::Boolean(truth) => truth.to_string(),
        Value::BulkString(bytes) => shorten(&String::from_utf8_lossy(bytes), 20),
        Value::SimpleString(text) => shorten(text, 20),
        Value::ServerError(error) => {
            shorten(&format!("{} {}", error.code(), error.details().unwrap_or_default()), 60)
        }
        _ => "…".to_owned(),
    }
}

/// A text on one line, of at most `max` characters.
pub(crate) fn shorten(text: &str, max: usize) -> String {
    let visible = text.trim().chars().map(|it| if it.is_control() { ' ' } else { it });
    let mut short: Vec<char> = visible.take(max + 1).collect();
    if short.len() > max {
        short.splice(max - 1.., ['…']);
    }
    short.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_frame_ends_at_its_last_byte_however_it_is_split() {
        let frames: [&[u8]; 11] = [
            b"+OK\r\n",
            b"-NOSCRIPT No matching script\r\n",
            b"$-1\r\n",
            b"$6\r\na\r\n\xff\r\n\r\n",
            b"*0\r\n",
            b"*2\r\n*1\r\n:1\r\n$0\r\n\r\n",
            b"_\r\n",
            b"#t\r\n",
            b"%1\r\n+a\r\n,1.5\r\n",
            b"=7\r\ntxt:a\nb\r\n",
            b">2\r\n+message\r\n~1\r\n:1\r\n",
        ];
        for frame in frames {
            for end in 0..frame.len() {
                assert_eq!(reply(&frame[..end]), Ok(None), "{frame:?} up to {end}");
            }
            for next in [&b""[..], b"+next\r\n"] {
                let (length, _) = reply(&[frame, next].concat()).unwrap().unwrap();
                assert_eq!(length, frame.len(), "{frame:?}");
            }
        }
    }

    #[test]
    fn commands_are_arrays_or_inline() {
        for bytes in [&b"*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"[..], b"GET  k\r\n", b"GET k\n"] {
            let (length, value) = command(bytes).unwrap().unwrap();
            assert_eq!((length, words(&value).join(" ")), (bytes.len(), "GET k".to_owned()));
        }
    }

    #[test]
    fn declared_lengths_allocate_nothing() {
        for bytes in [&b"*9000000000000000000\r\n:1\r\n"[..], b"*1\r\n$9000000000000000000\r\n"] {
            assert_eq!(command(bytes), Ok(None));
        }
        assert!(command(b"*x\r\n").is_err() && command(&b"*1\r\n".repeat(1_000)).is_err());
    }
}
