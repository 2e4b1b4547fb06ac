//! The subset of the Redis protocol (RESP2) that Locklab's clients use.

use std::borrow::Cow;

/// A RESP reply.
#[derive(Debug, Clone, PartialEq)]
pub enum Reply {
    /// A simple string, such as `OK`.
    Status(Cow<'static, str>),
    /// An error, which begins with its code.
    Error(String),
    /// An integer.
    Number(i64),
    /// A bulk string.
    Text(String),
    /// A null bulk string.
    Nothing,
    /// A null array.
    NoList,
    /// An array.
    List(Vec<Self>),
}

pub const OK: Reply = Reply::Status(Cow::Borrowed("OK"));

impl Reply {
    /// Appends the encoded reply.
    pub fn write(&self, out: &mut Vec<u8>) {
        let mut line = |kind: char, text: &str| {
            out.push(kind as u8);
            out.extend_from_slice(text.as_bytes());
            out.extend_from_slice(b"\r\n");
        };
        match self {
            Self::Status(word) => line('+', word),
            Self::Error(words) => line('-', words),
            Self::Number(number) => line(':', &number.to_string()),
            Self::Text(text) => {
                line('$', &text.len().to_string());
                out.extend_from_slice(text.as_bytes());
                out.extend_from_slice(b"\r\n");
            }
            Self::Nothing => line('$', "-1"),
            Self::NoList => line('*', "-1"),
            Self::List(items) => {
                line('*', &items.len().to_string());
                items.iter().for_each(|item| item.write(out));
            }
        }
    }
}

/// Parses the first command, and returns it with its length in bytes. `None` if it is incomplete.
#[must_use]
pub fn command(bytes: &[u8]) -> Option<(Vec<String>, usize)> {
    let (count, mut at) = number(bytes, 0)?;
    let mut words = Vec::with_capacity(count);
    for _ in 0..count {
        let (length, begin) = number(bytes, at)?;
        // Skip the trailing CRLF.
        at = begin + length + 2;
        let word = bytes.get(begin..at)?.get(..length)?;
        words.push(String::from_utf8_lossy(word).into_owned());
    }
    Some((words, at))
}

/// The number in a line such as `*3` or `$11`, and where the next line begins.
fn number(bytes: &[u8], from: usize) -> Option<(usize, usize)> {
    let line = bytes.get(from + 1..)?;
    let digits = line.iter().position(|byte| *byte == b'\r')?;
    let number = std::str::from_utf8(line.get(..digits)?).ok()?.parse().ok()?;
    Some((number, from + 1 + digits + 2))
}
