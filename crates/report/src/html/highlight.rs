//! Syntax highlighting for the short snippets of pages: comments, strings, numbers, keywords and
//! names. A table replaces full grammars, whose libraries would slow down the first build.

use maud::{Html, html};

struct Syntax {
    /// The names of the language in Markdown.
    names: &'static [&'static str],
    line_comments: &'static [&'static str],
    quotes: &'static str,
    /// Separated by spaces.
    keywords: &'static str,
    style: Style,
}

/// The rules that apply in addition to the common ones.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    /// Function calls.
    Program,
    /// Commands and flags.
    Shell,
    /// Upper-case words are keywords.
    Query,
    /// Keys before a colon.
    Data,
}

const SHELL: Syntax = Syntax {
    names: &["sh", "bash"],
    line_comments: &["#"],
    quotes: "'\"",
    keywords: "case do done elif else esac export fi for if in then until while",
    style: Style::Shell,
};

const SYNTAXES: [Syntax; 10] = [
    SHELL,
    Syntax {
        names: &["sql", "redis"],
        line_comments: &["--"],
        quotes: "'\"",
        keywords: "",
        style: Style::Query,
    },
    Syntax {
        names: &["json", "yaml"],
        line_comments: &["#"],
        quotes: "\"",
        keywords: "false null true",
        style: Style::Data,
    },
    Syntax {
        names: &["lua"],
        line_comments: &["--"],
        quotes: "'\"",
        keywords: "and do else elseif end false for function if in local nil not or return then \
                   true while",
        style: Style::Program,
    },
    Syntax {
        names: &["python"],
        line_comments: &["#"],
        quotes: "'\"",
        keywords: "False None True and as def elif else except finally for from if import in not \
                   or raise return try while with",
        style: Style::Program,
    },
    Syntax {
        names: &["js", "javascript", "node"],
        line_comments: &["//"],
        quotes: "'\"`",
        keywords: "async await catch const else export false finally for from function if import \
                   let new null of return throw true try while",
        style: Style::Program,
    },
    Syntax {
        names: &["php"],
        line_comments: &["//", "#"],
        quotes: "'\"",
        keywords: "as catch else false finally fn foreach function if new null return throw true \
                   try use while",
        style: Style::Program,
    },
    Syntax {
        names: &["ruby"],
        line_comments: &["#"],
        quotes: "'\"",
        keywords: "def do else end ensure false if next nil rescue return true unless",
        style: Style::Program,
    },
    Syntax {
        names: &["java"],
        line_comments: &["//"],
        quotes: "\"",
        keywords: "catch else false finally if new null return throw true try var",
        style: Style::Program,
    },
    Syntax {
        names: &["rust"],
        line_comments: &["//"],
        quotes: "\"",
        keywords: "async await else false fn for if impl in let loop match move mut pub return \
                   struct true use while",
        style: Style::Program,
    },
];

/// Renders source code with a `span` around each token. An unknown language stays plain text.
pub fn highlight(language: &str, source: &str) -> Html {
    if language == "console" {
        return console(source);
    }
    match SYNTAXES.iter().find(|syntax| syntax.names.contains(&language)) {
        Some(syntax) => syntax.render(source),
        None => html! { (source) },
    }
}

/// A terminal session: commands after a prompt, and their output.
fn console(source: &str) -> Html {
    html! {
        @for line in source.split_inclusive('\n') {
            @match line.strip_prefix("$ ") {
                Some(command) => {
                    span.hl-comment { "$ " }
                    span.hl-input { (SHELL.render(command)) }
                }
                None => (line),
            }
        }
    }
}

impl Syntax {
    fn render(&self, source: &str) -> Html {
        let mut start = 0;
        let tokens = std::iter::from_fn(|| {
            let (before, rest) = source.split_at(start);
            let (class, length) = self.token(before, rest)?;
            start += length;
            Some((class, &rest[..length]))
        });
        html! {
            @for (class, text) in tokens {
                @if let Some(class) = class { span class={ "hl-" (class) } { (text) } }
                @else { (text) }
            }
        }
    }

    /// The class and the length in bytes of the token at the start of `rest`.
    fn token(&self, before: &str, rest: &str) -> Option<(Option<&'static str>, usize)> {
        let first = rest.chars().next()?;
        let is_shell = self.style == Style::Shell;
        let follows_space = before.chars().next_back().is_none_or(char::is_whitespace);
        let is_key = |end: usize| self.style == Style::Data && rest[end..].starts_with(':');
        if follows_space && self.line_comments.iter().any(|it| rest.starts_with(it)) {
            return Some((Some("comment"), rest.find('\n').unwrap_or(rest.len())));
        }
        if !is_shell
            && rest.starts_with("/*")
            && let Some(end) = rest.find("*/")
        {
            return Some((Some("comment"), end + 2));
        }
        if self.quotes.contains(first)
            && let Some(end) = string_end(rest, first)
        {
            return Some((Some(if is_key(end) { "name" } else { "string" }), end));
        }
        // Paths, URLs and flags are single words in a shell or a configuration file.
        let joiners = match self.style {
            Style::Shell if first != '$' => "_-./:",
            Style::Data => "_-./",
            _ => "_",
        };
        let is_word = |it: char| it.is_alphanumeric() || joiners.contains(it);
        let start = usize::from(first == '$');
        let end = rest[start..].find(|it| !is_word(it)).map_or(rest.len(), |end| start + end);
        if end == start {
            return Some((None, first.len_utf8()));
        }
        let (word, after) = rest.split_at(end);
        let class = match self.style {
            _ if first == '$' => Some("name"),
            _ if self.keywords.split(' ').any(|it| it == word) => Some("keyword"),
            _ if first.is_ascii_digit() && word.parse::<f64>().is_ok() => Some("number"),
            Style::Shell if first == '-' || after.starts_with('=') => Some("name"),
            Style::Shell if starts_command(before) => Some("function"),
            Style::Query if word.chars().all(|it| it.is_ascii_uppercase() || it == '_') => {
                Some("keyword")
            }
            Style::Data if is_key(end) && follows_space => Some("name"),
            Style::Program if after.starts_with('(') => Some("function"),
            _ => None,
        };
        Some((class, end))
    }
}

/// The length of the string literal at the start of `text`. `None` if it is not closed.
fn string_end(text: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    let mut rest = text.char_indices().skip(1);
    let closing = rest.find(|&(_, it)| {
        let closes = it == quote && !is_escaped;
        is_escaped = it == '\\' && !is_escaped;
        closes
    });
    closing.map(|(index, _)| index + quote.len_utf8())
}

/// Whether a shell reads the word after this text as a command.
fn starts_command(before: &str) -> bool {
    let before = before.trim_end_matches(' ');
    let is_separated = before.ends_with(['\n', '|', ';', '&', '(']) && !before.ends_with("\\\n");
    is_separated || before.is_empty() || [" do", " then"].iter().any(|it| before.ends_with(it))
}
