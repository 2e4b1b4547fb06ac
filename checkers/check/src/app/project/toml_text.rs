//! Reads a TOML file of the user's, in any usual encoding, and says in which line it is wrong.

use std::{
    fs::File,
    io::{self, Read},
};

use serde::de::DeserializeOwned;

use crate::{
    app::project::toml_depth::{self, DEPTH_MAX},
    engine::text::shorten,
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

/// PowerShell writes UTF-16 with a byte order mark.
pub(super) fn decode(name: &str, bytes: &[u8]) -> Result<String, String> {
    let utf16 = |rest: &[u8], unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = rest.as_chunks().0.iter().copied().map(unit).collect();
        String::from_utf16_lossy(&units)
    };
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        _ => str::from_utf8(bytes).map(str::to_owned).map_err(|error| {
            let line = bytes[..error.valid_up_to()].split(|byte| *byte == b'\n').count();
            format!("{name}, line {line}: the text is not UTF-8. Save the file as UTF-8")
        })?,
    };
    // A carriage return in a multi-line command would reach the shell.
    Ok(text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n"))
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
