//! Decodes a file to text with `\n` line endings, and one at the end.

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// Names the fix for the binary files that people pass by mistake.
pub(super) fn reject_archives(bytes: &[u8]) -> Result<(), &'static str> {
    match bytes {
        [b'P', b'K', 3, 4, ..] | [0xD0, 0xCF, 0x11, 0xE0, ..] => {
            Err("the file is a spreadsheet workbook or a ZIP archive. Save the sheet as CSV")
        }
        [0x1F, 0x8B, ..] => {
            Err("the file is compressed with gzip. Run `zcat FILE | locklab choose-ttl --holds -`")
        }
        _ => Ok(()),
    }
}

/// Decodes UTF-8, UTF-16 with or without a byte order mark, and Windows-1252.
pub(super) fn decode(bytes: &[u8]) -> Result<String, String> {
    // No statistical detector: `chardetng` takes `750 µs` in Windows-1252 for Big5.
    let encoding = match bytes {
        [0xFF, 0xFE, ..] | [1..=0xFF, 0, ..] => UTF_16LE,
        [0xFE, 0xFF, ..] | [0, 1..=0xFF, ..] => UTF_16BE,
        _ if str::from_utf8(bytes).is_ok() => UTF_8,
        _ => WINDOWS_1252,
    };
    // Unix tools may append a one-byte line feed to UTF-16.
    let bytes = match bytes.as_chunks::<2>() {
        (pairs, [b'\n']) if !encoding.is_ascii_compatible() => pairs.as_flattened(),
        _ => bytes,
    };
    let text = encoding.decode_without_bom_handling_and_without_replacement(bytes);
    let text = text.filter(|text| !text.contains('\0'));
    let text = text.ok_or("the file is not UTF-8 or UTF-16 text. Save the file as UTF-8")?;
    // Concatenated files have a byte order mark each, and DOS tools append Ctrl-Z.
    let text = text.trim_end_matches('\x1a').replace('\u{feff}', "");
    let has_line_feeds = text.contains('\n');
    let mut pieces = text.split('\r');
    let mut normalized = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        // CR LF and CR CR LF each end one line.
        if !(has_line_feeds && matches!(piece.as_bytes(), [] | [b'\n', ..])) {
            normalized.push('\n');
        }
        normalized.push_str(piece);
    }
    Ok(if normalized.ends_with('\n') { normalized } else { normalized + "\n" })
}
