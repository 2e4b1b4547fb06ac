//! Wraps the paragraphs of a text report.

use anstyle::Style;
use textwrap::{Options, WordSeparator, WordSplitter, WrapAlgorithm};

pub(super) const INDENT: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verbosity {
    Quiet,
    Usual,
    Details,
}

pub(super) struct Writer {
    pub text: String,
    pub width: usize,
    pub verbosity: Verbosity,
}

impl Writer {
    pub(super) fn new(width: usize, verbosity: Verbosity) -> Self {
        Self { text: String::new(), width, verbosity }
    }

    /// How many lines `write` would add.
    pub(super) fn measure(&self, write: impl FnOnce(&mut Self)) -> usize {
        let mut draft = Self::new(self.width, self.verbosity);
        write(&mut draft);
        draft.text.lines().count()
    }

    pub(super) fn blank(&mut self) {
        if !self.text.is_empty() && self.verbosity != Verbosity::Quiet {
            self.text.push('\n');
        }
    }

    pub(super) fn paragraph(&mut self, indent: usize, text: &str, style: Style) {
        self.wrapped(indent, indent, text, style);
    }

    /// Everything passes through here, because control characters could move the cursor.
    pub(super) fn wrapped(&mut self, indent: usize, hanging: usize, text: &str, style: Style) {
        let indents = [indent, hanging].map(|it| " ".repeat(it));
        let options = Options::new(self.width)
            .initial_indent(&indents[0])
            .subsequent_indent(&indents[1])
            .word_separator(WordSeparator::AsciiSpace)
            .word_splitter(WordSplitter::NoHyphenation)
            .wrap_algorithm(WrapAlgorithm::FirstFit);
        for line in textwrap::wrap(&text.replace(char::is_control, " "), options) {
            self.text += &format!("{style}{}{style:#}\n", line.trim_end());
        }
    }

    /// A line to be copied, which is never broken.
    pub(super) fn verbatim(&mut self, text: &str) {
        self.text += &format!("{}\n", text.replace(char::is_control, " "));
    }
}
