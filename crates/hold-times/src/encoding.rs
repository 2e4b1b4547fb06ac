//! Decodes a file to text with `\n` line endings, and one at the end.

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

/// Decodes UTF-8, UTF-16 with or without a byte order mark, and Latin-1, which agrees with
/// Windows-1252 on every character that a duration can contain.
pub(super) fn decode(bytes: &[u8]) -> Result<String, String> {
    let text = match bytes {
        [0xFF, 0xFE, ..] | [1..=0xFF, 0, ..] => utf16(bytes, u16::from_le_bytes),
        [0xFE, 0xFF, ..] | [0, 1..=0xFF, ..] => utf16(bytes, u16::from_be_bytes),
        _ => Some(match str::from_utf8(bytes) {
            Ok(text) => text.to_owned(),
            Err(_) => bytes.iter().copied().map(char::from).collect(),
        }),
    };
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

fn utf16(bytes: &[u8], code_unit: fn([u8; 2]) -> u16) -> Option<String> {
    let (pairs, [] | [b'\n']) = bytes.as_chunks() else { return None };
    char::decode_utf16(pairs.iter().copied().map(code_unit)).collect::<Result<_, _>>().ok()
}
