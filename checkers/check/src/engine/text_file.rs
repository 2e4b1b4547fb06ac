//! Reads a file of the user's project, which may be missing or of any kind.

use std::{fs::File, io::Read, path::Path};

use encoding_rs::UTF_8;

const LENGTH_MAX: u64 = 1 << 20;

/// The start of a file. A folder or a pipe of that name is empty.
pub(crate) fn read(name: &str) -> String {
    let mut bytes = Vec::new();
    if Path::new(name).is_file() {
        File::open(name).and_then(|file| file.take(LENGTH_MAX).read_to_end(&mut bytes)).ok();
    }
    decode(&bytes)
}

/// Decodes UTF-8, or what a byte order mark says: PowerShell writes UTF-16. Invalid bytes become
/// U+FFFD, as in the output of commands, so that a secret reads the same in both.
pub(crate) fn decode(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_selects_the_encoding_and_is_removed() {
        let marked = "\u{feff}A=é";
        let utf16 = Vec::from_iter(marked.encode_utf16().flat_map(u16::to_le_bytes));
        for bytes in [marked.as_bytes(), &utf16] {
            assert_eq!(decode(bytes), "A=é");
        }
    }
}
