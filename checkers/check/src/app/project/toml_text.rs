//! Reads a TOML file of the user's, in any usual encoding, and says in which line it is wrong.

use std::{
    fs::File,
    io::{self, Read},
};

use encoding_rs::{Encoding, UTF_8};
use serde::de::DeserializeOwned;

use crate::{
    app::project::toml_depth::{self, DEPTH_MAX},
    engine::{text::shorten, text_file},
};

const SIZE_MAX: usize = 1 << 20;

/// `None` if the file does not exist.
pub(super) fn read(name: &str) -> Result<Option<String>, String> {
    let mut bytes = Vec::new();
    match File::open(name).and_then(|file| file.take(SIZE_MAX as u64 + 1).read_to_end(&mut bytes)) {
        Ok(size) => {
            check_size(name, size)?;
            let text = decode(name, &bytes)?;
            check_depth(name, &text)?;
            Ok(Some(text))
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(format!("cannot read {name}: {error}")),
    }
}

pub(super) fn check_size(name: &str, bytes: usize) -> Result<(), String> {
    if bytes > SIZE_MAX {
        return Err(format!(
            "{name} is larger than its limit of 1 MiB. Remove what you do not need"
        ));
    }
    Ok(())
}

fn check_depth(name: &str, text: &str) -> Result<(), String> {
    let Some(offset) = toml_depth::first_excess(text) else { return Ok(()) };
    let cause = format!(
        "tables and arrays nest deeper than the limit of {DEPTH_MAX} levels. Flatten this value"
    );
    Err(locate(name, text, offset, &cause))
}

pub(super) fn decode(name: &str, bytes: &[u8]) -> Result<String, String> {
    if let Err(error) = str::from_utf8(bytes)
        && Encoding::for_bom(bytes).is_none_or(|(encoding, _)| encoding == UTF_8)
    {
        let line = bytes[..error.valid_up_to()].split(|byte| *byte == b'\n').count();
        return Err(format!("{name}, line {line}: the text is not UTF-8. Save the file as UTF-8"));
    }
    let text = text_file::decode(bytes);
    // A one-byte line feed after UTF-16, which Unix tools append, becomes U+FFFD.
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{fffd}');
    // A carriage return in a multi-line command would reach the shell.
    Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
}

pub(super) fn parse<T: DeserializeOwned>(name: &str, text: &str) -> Result<T, String> {
    toml::from_str(text).map_err(|error: toml::de::Error| {
        let cause = error
            .message()
            .replace("unknown field", "unknown key")
            .replace("missing field", "missing key");
        locate(name, text, error.span().unwrap_or_default().start, &cause)
    })
}

/// A cause, with the line that has this offset.
pub(super) fn locate(name: &str, text: &str, offset: usize, cause: &str) -> String {
    let number = line_number(text, offset);
    let line = shorten(text.lines().nth(number - 1).unwrap_or_default(), 100);
    format!("{name}, line {number}: {}\n  {line}", shorten(cause, 500))
}

fn line_number(text: &str, offset: usize) -> usize {
    text.as_bytes()[..offset.min(text.len())].split(|byte| *byte == b'\n').count()
}
