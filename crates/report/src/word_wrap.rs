//! Word wrapping for terminal output.

use std::fmt;

use textwrap::{Options, WordSeparator, WordSplitter, WrapAlgorithm};

/// The greatest width of a line, in characters.
pub const WIDTH: usize = 80;
/// The distance of a table from the left margin, in characters.
pub const INDENT: usize = 2;
/// The distance between columns, in characters: for the line below the head, and for padding.
pub const GAP: usize = 2;
/// The narrowest layout. Below this, tables and timelines would be unreadable.
const WIDTH_MIN: usize = 40;

/// The width of a line: that of the format, as in `{text:60}`, or else [`WIDTH`].
pub fn line_width(f: &fmt::Formatter<'_>) -> usize {
    f.width().map_or(WIDTH, |width| width.clamp(WIDTH_MIN, WIDTH))
}

/// Writes a text in lines that fit a terminal. All but the first line are indented: the caller has
/// already written up to there.
pub fn wrap(f: &mut fmt::Formatter<'_>, indent: usize, text: &str) -> fmt::Result {
    // Control characters could move the cursor of a terminal.
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let options = options(line_width(f).saturating_sub(indent).max(WIDTH_MIN / 2));
    let lines = textwrap::wrap(&words.join(" "), options).join(&format!("\n{:indent$}", ""));
    writeln!(f, "{lines}")
}

/// Like [`wrap`], for a list with semicolons. Only an item that is longer than a line is broken.
pub fn wrap_list(f: &mut fmt::Formatter<'_>, indent: usize, items: &[String]) -> fmt::Result {
    let width = line_width(f).saturating_sub(indent);
    let mut line = String::new();
    for (index, item) in items.iter().enumerate() {
        let item = if index + 1 < items.len() { format!("{item};") } else { item.clone() };
        if !line.is_empty() && line.chars().count() + item.chars().count() > width {
            wrap(f, indent, &line)?;
            write!(f, "{:indent$}", "")?;
            line.clear();
        }
        line += &item;
        line.push(' ');
    }
    wrap(f, indent, &line)
}

/// Breaks lines at spaces, and inside a word only if it is longer than a line.
pub fn options(width: usize) -> Options<'static> {
    Options::new(width)
        .word_separator(WordSeparator::AsciiSpace)
        // Flags and names are not broken at hyphens, so that readers can search for them.
        .word_splitter(WordSplitter::NoHyphenation)
        .wrap_algorithm(WrapAlgorithm::FirstFit)
}
