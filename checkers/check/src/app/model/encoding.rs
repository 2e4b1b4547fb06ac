//! Unwraps the encodings in which applications store values: hexadecimal, Base64, gzip and zlib.
//!
//! A binary value is a text of hexadecimal digits after `\x` or `0x`, as the databases print it.

use std::io::Read;

use base64::{
    Engine,
    prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD},
};
use flate2::read::{GzDecoder, ZlibDecoder};

/// A shorter value may look encoded by chance.
const ENCODED_MIN: usize = 12;
/// A cache may put a header of up to this length before the compressed part, as Rails does.
const HEADER_MAX: usize = 64;
/// A value that expands further stays compressed.
const INFLATED_MAX: u64 = 64 << 20;

/// Any bytes as a text, from which [`binary`] gets them back unless they are plain text.
pub(crate) fn text(bytes: &[u8]) -> String {
    plain(bytes).map_or_else(|| hexadecimal(bytes), str::to_owned)
}

fn plain(bytes: &[u8]) -> Option<&str> {
    let is_binary = |character: char| character.is_control() && !"\t\r\n".contains(character);
    str::from_utf8(bytes).ok().filter(|text| !text.contains(is_binary))
}

fn hexadecimal(bytes: &[u8]) -> String {
    format!("\\x{}", hex::encode(bytes))
}

pub(crate) fn binary(text: &str) -> Option<Vec<u8>> {
    hex::decode(text.strip_prefix("\\x").or_else(|| text.strip_prefix("0x"))?).ok()
}

/// The content of a value, if it is wrapped in an encoding. A random token has none.
pub(crate) fn decode(value: &str) -> Option<String> {
    let content = |bytes: Vec<u8>, may_be_pickle: bool| {
        let is_pickle = may_be_pickle && matches!(bytes[..], [0x80, 2..=5, .., b'.']);
        match inflate(&bytes) {
            Some(inflated) => Some(text(&inflated)),
            None if bytes.len() < ENCODED_MIN => None,
            None if is_pickle => Some(hexadecimal(&bytes)),
            None => plain(&bytes).map(str::to_owned),
        }
    };
    match binary(value) {
        Some(bytes) => content(bytes, false),
        None => hex::decode(value).ok().and_then(|bytes| content(bytes, true)).or_else(|| {
            content(BASE64_STANDARD.decode(value.replace(['\r', '\n'], "")).ok()?, true)
        }),
    }
}

/// Whether a word has compressed data between its dots, as the sessions of Django and Flask do.
pub(crate) fn is_compressed(word: &str) -> bool {
    let mut parts = word.split('.').filter_map(|part| BASE64_URL_SAFE_NO_PAD.decode(part).ok());
    parts.any(|bytes| inflate(&bytes).is_some())
}

/// The header, and the content of the compressed stream after it. A checksum rules out chance.
fn inflate(bytes: &[u8]) -> Option<Vec<u8>> {
    (0..bytes.len().min(HEADER_MAX)).find_map(|start| {
        let (header, stream) = bytes.split_at(start);
        let decoder: Box<dyn Read> = match stream {
            [0x1f, 0x8b, ..] => Box::new(GzDecoder::new(stream)),
            [0x78, 0x01 | 0x5e | 0x9c | 0xda, ..] => Box::new(ZlibDecoder::new(stream)),
            _ => return None,
        };
        let mut inflated = header.to_vec();
        let length = decoder.take(INFLATED_MAX).read_to_end(&mut inflated).ok()? as u64;
        (1..INFLATED_MAX).contains(&length).then_some(inflated)
    })
}

/// Bytes for display, with escapes for those that are not printable.
pub(crate) fn readable(bytes: &[u8]) -> String {
    plain(bytes).map_or_else(|| bytes.escape_ascii().to_string(), str::to_owned)
}

/// A float keeps a number of this length exactly.
const EXACT_DIGITS: usize = 15;

/// JSON in which the numbers that parsing would round are strings.
pub(crate) fn with_long_numbers_quoted(json: &str) -> String {
    let mut quoted = String::with_capacity(json.len());
    let mut rest = json;
    while let Some(start) = rest.find(|it: char| it == '"' || it == '-' || it.is_ascii_digit()) {
        let (before, token) = rest.split_at(start);
        let mut is_escaped = false;
        let ends_string = |it: char| {
            let is_end = it == '"' && !is_escaped;
            is_escaped = it == '\\' && !is_escaped;
            is_end
        };
        let length = match token.strip_prefix('"') {
            Some(string) => string.find(ends_string).map(|end| end + 2),
            None => token.find(|it: char| !it.is_ascii_digit() && !"+-.eE".contains(it)),
        };
        let (token, after) = token.split_at(length.unwrap_or(token.len()));
        let quote = if !token.starts_with('"') && token.len() > EXACT_DIGITS { "\"" } else { "" };
        quoted.extend([before, quote, token, quote]);
        rest = after;
    }
    quoted + rest
}
