//! Splits a byte stream into RESP2 or RESP3 frames, and keeps their bytes for forwarding.

use std::mem;

use redis::Value;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
};

use crate::engine::text::shorten;

/// The most bytes that a connection buffers by default.
pub(crate) const BUFFER_MAX: usize = 1 << 20;
pub(crate) const ARGUMENT_MAX: usize = 200;
/// The first byte of a TLS handshake.
pub(crate) const TLS_HANDSHAKE: u8 = 0x16;
/// The first bytes of all RESP2 and RESP3 types.
const TYPE_BYTES: &[u8] = b"+-:_,#($!=*~>%|";
/// The nesting limit of the `redis` crate's parser.
const DEPTH_MAX: usize = 100;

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
    scanner: Scanner,
    pub is_eof: bool,
    /// The most bytes that are buffered.
    pub limit: usize,
}

impl Connection {
    pub(crate) fn new(stream: TcpStream) -> Self {
        stream.set_nodelay(true).ok();
        Self {
            stream,
            buffer: Vec::new(),
            scanner: Scanner::default(),
            is_eof: false,
            limit: BUFFER_MAX,
        }
    }

    /// Reads more bytes into the buffer. Cancel-safe.
    pub(crate) async fn fill(&mut self) -> Result<(), Closed> {
        if self.buffer.len() >= self.limit {
            return Err(oversized(self.limit));
        }
        self.buffer.reserve(1 << 14);
        self.is_eof = !matches!(self.stream.read_buf(&mut self.buffer).await, Ok(1..));
        Ok(())
    }

    /// The next frame. Frames that arrived before the peer disconnected still count. Cancel-safe.
    pub(crate) async fn next(&mut self, parse: Parse) -> Result<Frame, Closed> {
        loop {
            // Also reset after an error, so that another call reports it again.
            if let Some(parsed) = parse(&mut self.scanner, &self.buffer).transpose() {
                self.scanner = Scanner::default();
                let (length, value) = parsed?;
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

pub(crate) fn oversized(limit: usize) -> Closed {
    Closed::Unsupported(format!("sent or requested more than {} MiB at once", limit >> 20))
}

fn invalid() -> Closed {
    Closed::Unsupported("sent bytes that are not valid RESP".to_owned())
}

/// The length and value of the first frame in a buffer, or `None` if it is incomplete.
type Parsed = Result<Option<(usize, Value)>, Closed>;
type Parse = fn(&mut Scanner, &[u8]) -> Parsed;

/// Parses a frame from a server.
pub(crate) fn reply(scanner: &mut Scanner, buffer: &[u8]) -> Parsed {
    let Some(end) = scanner.frame_end(buffer)? else { return Ok(None) };
    let value = redis::parse_redis_value(&buffer[..end]).map_err(|_| invalid())?;
    Ok(Some((end, value)))
}

/// Parses a frame from a client: an array, or an inline command.
pub(crate) fn command(scanner: &mut Scanner, buffer: &[u8]) -> Parsed {
    match buffer.first() {
        Some(b'*') => reply(scanner, buffer),
        Some(&TLS_HANDSHAKE) => Err(Closed::Unsupported(
            "started a TLS handshake, which is not supported. Connect to REDIS_URL without TLS"
                .to_owned(),
        )),
        _ => Ok(scanner.line_end(buffer).map(|end| {
            let words = buffer[..end].split(u8::is_ascii_whitespace).filter(|it| !it.is_empty());
            (end, Value::Array(words.map(|word| Value::BulkString(word.to_vec())).collect()))
        })),
    }
}

/// Finds the end of the first frame in a growing buffer. It resumes where it stopped, so a frame
/// that arrives in many reads still takes linear time.
#[derive(Default)]
pub(crate) struct Scanner {
    /// Where the current element starts.
    start: usize,
    /// Where the search for a line feed resumes. Beyond the buffer while a bulk string arrives.
    position: usize,
    /// Whether the next line feed ends a bulk string, rather than an element's first line.
    is_in_bulk: bool,
    /// How many elements each open aggregate still lacks, outermost first.
    missing: Vec<usize>,
    #[cfg(test)]
    scanned_bytes: usize,
}

impl Scanner {
    /// The offset after the next line feed.
    fn line_end(&mut self, buffer: &[u8]) -> Option<usize> {
        let rest = buffer.get(self.position..)?;
        let found = rest.iter().position(|byte| *byte == b'\n');
        let length = found.map_or(rest.len(), |index| index + 1);
        self.position += length;
        #[cfg(test)]
        {
            self.scanned_bytes += length;
        }
        found.map(|_| self.position)
    }

    /// The length of the frame, once it is complete. The parser validates its values.
    fn frame_end(&mut self, buffer: &[u8]) -> Result<Option<usize>, Closed> {
        while let Some(&kind) = buffer.get(self.start) {
            if self.missing.len() >= DEPTH_MAX || !TYPE_BYTES.contains(&kind) {
                return Err(invalid());
            }
            let Some(end) = self.line_end(buffer) else { break };
            if !mem::take(&mut self.is_in_bulk) {
                let Some(line) = buffer[self.start + 1..end].strip_suffix(b"\r\n") else {
                    continue;
                };
                match Body::of(kind, line)? {
                    Body::Bytes(length) => {
                        self.position = end.saturating_add(length);
                        self.is_in_bulk = true;
                        continue;
                    }
                    Body::Elements(0) => {}
                    Body::Elements(count) => {
                        self.missing.push(count);
                        self.start = end;
                        continue;
                    }
                }
            }
            self.start = end;
            if self.complete_element() {
                return Ok(Some(end));
            }
        }
        Ok(None)
    }

    /// Counts an element, and each aggregate that it completes. True if it completes the frame.
    fn complete_element(&mut self) -> bool {
        while let Some(missing) = self.missing.pop() {
            if missing > 1 {
                self.missing.push(missing - 1);
                return false;
            }
        }
        true
    }
}

/// What follows the first line of an element.
enum Body {
    Bytes(usize),
    Elements(usize),
}

impl Body {
    fn of(kind: u8, line: &[u8]) -> Result<Self, Closed> {
        if !b"$!=*~>%|".contains(&kind) {
            return Ok(Self::Elements(0));
        }
        let declared = str::from_utf8(line).ok().and_then(|it| it.trim().parse::<i64>().ok());
        match (kind, usize::try_from(declared.ok_or_else(invalid)?)) {
            (b'$' | b'!' | b'=', Ok(length)) => Ok(Self::Bytes(length)),
            (b'%', Ok(pairs)) => Ok(Self::Elements(pairs.saturating_mul(2))),
            // Attributes are followed by the value that they describe.
            (b'|', Ok(pairs)) => Ok(Self::Elements(pairs.saturating_mul(2).saturating_add(1))),
            (_, Ok(count)) => Ok(Self::Elements(count)),
            // A negative length means null.
            (b'$' | b'*' | b'~' | b'>', Err(_)) => Ok(Self::Elements(0)),
            (_, Err(_)) => Err(invalid()),
        }
    }
}

/// The first words of a command or a reply, each shortened for display.
pub(crate) fn words(value: &Value) -> Vec<String> {
    match value {
        Value::Array(items) | Value::Set(items) => items.iter().take(8).map(word).collect(),
        Value::Map(pairs) => {
            pairs.iter().flat_map(|(name, value)| [name, value]).take(8).map(word).collect()
        }
        other => vec![word(other)],
    }
}

/// The first arguments of a command, each cut to the length to which snapshots cut key names.
pub(crate) fn arguments(command: &Value) -> Vec<Vec<u8>> {
    let Value::Array(items) = command else { return Vec::new() };
    let bytes = |item: &Value| match item {
        Value::BulkString(bytes) => Some(bytes[..bytes.len().min(ARGUMENT_MAX)].to_vec()),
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

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use tokio::net::TcpListener;

    use super::*;

    fn at_once(parse: Parse, bytes: &[u8]) -> Parsed {
        parse(&mut Scanner::default(), bytes)
    }

    #[test]
    fn a_frame_ends_at_its_last_byte_however_it_is_split() {
        let frames: [&[u8]; 18] = [
            b"+OK\r\n",
            b"-NOSCRIPT No matching script\r\n",
            b"$-1\r\n",
            b"$6\r\na\r\n\xff\r\n\r\n",
            b"*0\r\n",
            b"*2\r\n*1\r\n:1\r\n$0\r\n\r\n",
            b"*-1\r\n",
            b"+a\nb\r\n",
            b"_\r\n",
            b"(12345678901234567890\r\n",
            b"!5\r\nERR a\r\n",
            b"%0\r\n",
            b"|0\r\n:1\r\n",
            b"*2\r\n|1\r\n+ttl\r\n:3\r\n$1\r\n\n\r\n:2\r\n",
            b"#t\r\n",
            b"%1\r\n+a\r\n,1.5\r\n",
            b"=7\r\ntxt:a\nb\r\n",
            b">2\r\n+message\r\n~1\r\n:1\r\n",
        ];
        for frame in frames {
            let expected = Ok(Some((frame.len(), redis::parse_redis_value(frame).unwrap())));
            let mut scanner = Scanner::default();
            for end in 0..frame.len() {
                assert_eq!(at_once(reply, &frame[..end]), Ok(None), "{frame:?} up to {end}");
                assert_eq!(reply(&mut scanner, &frame[..end]), Ok(None), "{frame:?} up to {end}");
            }
            assert_eq!(reply(&mut scanner, frame), expected);
            for next in [&b""[..], b"+next\r\n"] {
                assert_eq!(at_once(reply, &[frame, next].concat()), expected);
            }
        }
    }

    #[test]
    fn commands_are_arrays_or_inline() {
        for bytes in [&b"*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"[..], b"GET  k\r\n", b"GET k\n"] {
            let (length, value) = at_once(command, bytes).unwrap().unwrap();
            assert_eq!((length, words(&value).join(" ")), (bytes.len(), "GET k".to_owned()));
        }
    }

    #[test]
    fn declared_lengths_allocate_nothing() {
        for bytes in [&b"*9000000000000000000\r\n:1\r\n"[..], b"*1\r\n$9000000000000000000\r\n"] {
            assert_eq!(at_once(command, bytes), Ok(None));
        }
    }

    #[test]
    fn invalid_frames_are_rejected() {
        for bytes in ["?", "*x\r\n", "*2\r\nGET", "%-1\r\n", ":x\r\n", "$1\r\nab\r\n", "$1\r\na\n"]
        {
            assert_eq!(at_once(reply, bytes.as_bytes()), Err(invalid()), "{bytes:?}");
        }
        assert_eq!(at_once(command, &b"*1\r\n".repeat(1_000)), Err(invalid()));
    }

    #[test]
    fn the_nesting_limit_is_that_of_the_parser() {
        for (arrays, is_valid) in [(DEPTH_MAX - 1, true), (DEPTH_MAX, false)] {
            let frame = "*1\r\n".repeat(arrays) + ":1\r\n";
            assert_eq!(redis::parse_redis_value(frame.as_bytes()).is_ok(), is_valid);
            assert_eq!(at_once(reply, frame.as_bytes()).is_ok(), is_valid);
        }
    }

    #[test]
    fn no_byte_is_scanned_twice() {
        let frames: [(Parse, String); 4] = [
            (reply, "*1000\r\n".to_owned() + &"$3\r\nkey\r\n".repeat(1_000)),
            (reply, format!("$10000\r\n{}\r\n", "\r\n".repeat(5_000))),
            (reply, format!("+{}\r\n", "a\n".repeat(5_000))),
            (command, format!("GET {}\r\n", "k".repeat(10_000))),
        ];
        for (parse, frame) in frames {
            let frame = frame.as_bytes();
            let mut scanner = Scanner::default();
            for end in 0..frame.len() {
                assert_eq!(parse(&mut scanner, &frame[..end]), Ok(None));
            }
            assert_eq!(parse(&mut scanner, frame).unwrap().unwrap().0, frame.len());
            assert!(
                (1..=frame.len()).contains(&scanner.scanned_bytes),
                "{}",
                scanner.scanned_bytes
            );
        }
    }

    #[tokio::test]
    async fn a_cancelled_read_keeps_its_progress() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mut peer = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let mut connection = Connection::new(listener.accept().await.unwrap().0);
        peer.write_all(b"*2\r\n:1\r\n").await.unwrap();
        connection.fill().await.unwrap();
        assert!(connection.next(reply).now_or_never().is_none());
        assert_eq!(connection.scanner.position, connection.buffer.len());
        peer.write_all(b":2\r\n+OK\r\n").await.unwrap();
        drop(peer);
        assert_eq!(connection.next(reply).await.unwrap().bytes, b"*2\r\n:1\r\n:2\r\n");
        assert_eq!(connection.next(reply).await.unwrap().value, Value::Okay);
        assert_eq!(connection.next(reply).await.err(), Some(Closed::Disconnected));
    }
}
