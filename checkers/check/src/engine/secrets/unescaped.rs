//! A text without the escapes of SQL, JSON, URLs and HTML, so that a secret matches in any of them.

use std::ops::Range;

const ENTITIES: [(&str, char); 5] =
    [("amp", '&'), ("apos", '\''), ("gt", '>'), ("lt", '<'), ("quot", '"')];

/// The form is lossy, which does no harm, because secrets get the same form.
pub(super) struct Unescaped<'a> {
    pub source: &'a str,
    pub bytes: Vec<u8>,
    /// Where each byte begins in the source.
    offsets: Vec<usize>,
}

impl<'a> Unescaped<'a> {
    pub(super) fn new(source: &'a str) -> Self {
        let mut text = Self { source, bytes: Vec::new(), offsets: Vec::new() };
        let mut offset = 0;
        while let Some(&byte) = source.as_bytes().get(offset) {
            let escape = match byte {
                b'\\' => Some(backslash_escape(&source[offset..])),
                b'%' => hexadecimal(&source[offset + 1..], 2).map(|code| (3, vec![code as u8])),
                b'&' => entity(&source[offset..]),
                _ => None,
            };
            match &escape {
                Some((_, bytes)) => bytes.iter().for_each(|byte| text.push(*byte, offset)),
                None => text.push(byte, offset),
            }
            offset += escape.map_or(1, |(length, _)| length);
        }
        text
    }

    fn push(&mut self, byte: u8, offset: usize) {
        let is_doubled = matches!(byte, b'\'' | b'"') && self.bytes.last() == Some(&byte);
        if !is_doubled && byte != b'\\' {
            self.bytes.push(if byte == b'+' || byte.is_ascii_control() { b' ' } else { byte });
            self.offsets.push(offset);
        }
    }

    pub(super) fn source_range(&self, range: Range<usize>) -> Range<usize> {
        let end = self.offsets.get(range.end).copied().unwrap_or(self.source.len());
        self.source.floor_char_boundary(self.offsets[range.start])
            ..self.source.ceil_char_boundary(end)
    }
}

/// Its length and its value. Each further layer of quoting doubles the backslashes.
fn backslash_escape(text: &str) -> (usize, Vec<u8>) {
    let rest = text.trim_start_matches('\\');
    let escape = match rest.bytes().next() {
        Some(b'n' | b'r' | b't') => Some((1, vec![b' '])),
        Some(b'x') => hexadecimal(&rest[1..], 2).map(|code| (3, vec![code as u8])),
        Some(b'u') => utf16_escape(rest),
        _ => None,
    };
    let (length, bytes) = escape.unwrap_or_default();
    (text.len() - rest.len() + length, bytes)
}

/// `u00e9`, or the surrogate pair `ud83d\udd11`.
fn utf16_escape(text: &str) -> Option<(usize, Vec<u8>)> {
    let first = hexadecimal(&text[1..], 4)?;
    if let Ok(single) = String::from_utf16(&[first]) {
        return Some((5, single.into()));
    }
    let rest = text[5..].trim_start_matches('\\').strip_prefix('u')?;
    let pair = String::from_utf16(&[first, hexadecimal(rest, 4)?]).ok()?;
    Some((text.len() - rest.len() + 4, pair.into()))
}

fn entity(text: &str) -> Option<(usize, Vec<u8>)> {
    let end = text.bytes().take(10).position(|byte| byte == b';')?;
    let name = &text[1..end];
    let character = match (name.strip_prefix("#x"), name.strip_prefix('#')) {
        (Some(digits), _) => char::from_u32(u32::from_str_radix(digits, 16).ok()?)?,
        (None, Some(digits)) => char::from_u32(digits.parse().ok()?)?,
        (None, None) => ENTITIES.iter().find(|(known, _)| *known == name)?.1,
    };
    Some((end + 1, character.to_string().into()))
}

pub(super) fn hexadecimal(text: &str, digits: usize) -> Option<u16> {
    u16::from_str_radix(text.get(..digits).filter(|digits| !digits.starts_with('+'))?, 16).ok()
}
