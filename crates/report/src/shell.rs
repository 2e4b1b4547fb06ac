//! Command lines that a reader can paste into a shell.

use std::{ffi::OsString, fmt, slice};

use super::word_wrap::{INDENT, line_width};

/// A command line, quoted for a shell.
#[must_use]
pub fn shell_words(command: &[OsString]) -> String {
    let quoted = |word: &OsString| {
        let word = word.to_string_lossy().replace(char::is_control, " ");
        let is_plain = |it: char| it.is_alphanumeric() || "%+,-./:=@_".contains(it);
        if !word.is_empty() && word.chars().all(is_plain) {
            word
        } else {
            format!("'{}'", word.replace('\'', r"'\''"))
        }
    };
    command.iter().map(quoted).collect::<Vec<_>>().join(" ")
}

/// Writes a command in lines that fit a terminal. A word stays whole, however long it is.
pub(crate) fn wrap_command(f: &mut fmt::Formatter<'_>, command: &[OsString]) -> fmt::Result {
    const CONTINUATION: &str = " \\";
    let mut used = 0;
    for word in command.iter().map(|word| shell_words(slice::from_ref(word))) {
        let width = word.chars().count();
        if used > 0 && used + 1 + width + CONTINUATION.len() > line_width(f) {
            write!(f, "{CONTINUATION}\n{:INDENT$}", "")?;
            used = INDENT;
        } else if used > 0 {
            write!(f, " ")?;
            used += 1;
        }
        write!(f, "{word}")?;
        used += width;
    }
    writeln!(f)
}
