//! Splits SQL into tokens, which is enough to name, classify and display a statement.

use crate::app::args::Dialect;

/// A longer select list is displayed as an ellipsis.
const SELECT_LIST_MAX: usize = 30;
/// The characters that are displayed from the start and from the end of a long statement.
const HEAD: usize = 110;
const TAIL: usize = 45;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TokenKind {
    /// A keyword, or an identifier without its quotes.
    Word,
    Literal,
    /// `$1` or `?`, with the index of its value.
    Parameter(usize),
    Symbol,
}

#[derive(Debug, Clone, Copy)]
struct Token<'a> {
    kind: TokenKind,
    text: &'a str,
    follows_space: bool,
}

impl Token<'_> {
    fn is(&self, text: &str) -> bool {
        self.kind != TokenKind::Literal && self.text.eq_ignore_ascii_case(text)
    }
}

/// One or more statements, without comments.
pub(crate) struct Sql<'a>(Vec<Token<'a>>);

impl<'a> Sql<'a> {
    pub(crate) fn parse(mut text: &'a str, dialect: Dialect) -> Self {
        let mut tokens = Vec::new();
        let mut parameters = 0;
        let mut follows_space = false;
        while !text.is_empty() {
            let (length, kind) = scan(text, dialect, parameters);
            let (token, rest) = text.split_at(length);
            if let Some(kind) = kind {
                parameters += usize::from(matches!(kind, TokenKind::Parameter(_)));
                let is_word = kind == TokenKind::Word;
                let text = if is_word { token.trim_matches(['"', '`']) } else { token };
                tokens.push(Token { kind, text, follows_space });
            }
            follows_space = kind.is_none();
            text = rest;
        }
        Self(tokens)
    }

    /// The lower-case words of each statement.
    pub(crate) fn words(&self) -> Vec<Vec<String>> {
        let statements = self.0.split(|token| token.is(";")).filter(|it| !it.is_empty());
        let words = |tokens: &[Token<'_>]| {
            let words = tokens.iter().filter(|token| token.kind == TokenKind::Word);
            words.map(|token| token.text.to_lowercase()).collect()
        };
        statements.map(words).collect()
    }

    /// The text without values and generated names, which differ between runs.
    pub(crate) fn normalized(&self) -> String {
        let mut words: Vec<&str> = Vec::new();
        for token in &self.0 {
            let is_value = match token.kind {
                TokenKind::Word => token.text.contains(|it: char| it.is_ascii_digit()),
                TokenKind::Literal | TokenKind::Parameter(_) => true,
                TokenKind::Symbol => false,
            };
            if is_value && words.ends_with(&["?", ","]) {
                // A list has the same name at any length.
                words.pop();
            } else {
                words.push(if is_value { "?" } else { token.text });
            }
        }
        words.join(" ").to_lowercase()
    }

    /// One short line, with `values` in place of the parameters.
    pub(crate) fn display(&self, values: &[String]) -> String {
        let mut text = String::new();
        let mut rest = self.0.as_slice();
        while let [token, following @ ..] = rest {
            if token.follows_space && !text.is_empty() {
                text.push(' ');
            }
            text += match token.kind {
                TokenKind::Parameter(index) => values.get(index).map_or(token.text, String::as_str),
                _ => token.text,
            };
            rest = following;
            if token.is("select")
                && let Some(length) = long_select_list(rest)
            {
                text += " …";
                rest = &rest[length..];
            }
        }
        let text = text.trim_end_matches([';', ' ']).replace(char::is_control, " ");
        let length = text.chars().count();
        if length <= HEAD + TAIL + 3 {
            return text;
        }
        let head: String = text.chars().take(HEAD).collect();
        let tail: String = text.chars().skip(length - TAIL).collect();
        format!("{head} … {tail}")
    }
}

/// The number of tokens before `FROM`, if they are a long list of plain columns.
fn long_select_list(tokens: &[Token<'_>]) -> Option<usize> {
    let end =
        tokens.iter().position(|token| ["from", "(", ")", ";"].iter().any(|it| token.is(it)))?;
    let width: usize = tokens[..end].iter().map(|token| token.text.len()).sum();
    (tokens[end].is("from") && width > SELECT_LIST_MAX).then_some(end)
}

/// The length of the first token, and its kind. Space and comments have none.
fn scan(text: &str, dialect: Dialect, parameters: usize) -> (usize, Option<TokenKind>) {
    let is_mysql = dialect == Dialect::Mysql;
    let is_word = |it: char| it.is_alphanumeric() || it == '_';
    let first = text.chars().next().unwrap_or_default();
    let until = |start: usize, end: &str| {
        text[start..].find(end).map_or(text.len(), |at| start + at + end.len())
    };
    let word =
        |start: usize| text[start..].find(|it| !is_word(it)).map_or(text.len(), |at| start + at);
    match first {
        _ if first.is_whitespace() => (first.len_utf8(), None),
        '-' if text.starts_with("--") => (until(2, "\n"), None),
        '#' if is_mysql => (until(1, "\n"), None),
        '/' if text.starts_with("/*") => (until(2, "*/"), None),
        '\'' => (quoted(text, 0, is_mysql), Some(TokenKind::Literal)),
        'E' | 'e' if text[1..].starts_with('\'') => {
            (quoted(text, 1, true), Some(TokenKind::Literal))
        }
        '"' if is_mysql => (quoted(text, 0, true), Some(TokenKind::Literal)),
        '"' | '`' => (quoted(text, 0, false), Some(TokenKind::Word)),
        '?' if is_mysql => (1, Some(TokenKind::Parameter(parameters))),
        '$' if !is_mysql => {
            let end = word(1);
            match text[1..end].parse::<usize>() {
                Ok(number) => (end, Some(TokenKind::Parameter(number.wrapping_sub(1)))),
                Err(_) if text[end..].starts_with('$') => {
                    (until(end + 1, &text[..=end]), Some(TokenKind::Literal))
                }
                Err(_) => (1, Some(TokenKind::Symbol)),
            }
        }
        _ if is_word(first) => (word(0), Some(TokenKind::Word)),
        _ => (first.len_utf8(), Some(TokenKind::Symbol)),
    }
}

/// The end of the quoted text that opens at `start`.
fn quoted(text: &str, start: usize, has_escapes: bool) -> usize {
    let bytes = text.as_bytes();
    let mut at = start + 1;
    while let Some(&byte) = bytes.get(at) {
        let is_quote = byte == bytes[start];
        if is_quote && bytes.get(at + 1) != Some(&byte) {
            return at + 1;
        }
        at += 1 + usize::from(is_quote || has_escapes && byte == b'\\');
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_and_comments_do_not_change_the_name() {
        for (dialect, one, other) in [
            (
                Dialect::Postgres,
                "SELECT a FROM t WHERE b = 'it''s'",
                "select a from \"t\" where b=$1",
            ),
            (Dialect::Postgres, "SELECT $x$ ; $x$, E'\\'' -- é", "/* trace 1 */ SELECT 7"),
            (Dialect::Postgres, "DELETE FROM t WHERE a IN (1, 2)", "DELETE FROM t WHERE a IN (3)"),
            (Dialect::Mysql, "UPDATE `t` SET a = 'x\\'y' # z", "UPDATE t SET a = \"é\""),
            (Dialect::Mysql, "ROLLBACK TO SAVEPOINT `s14_x1`", "ROLLBACK TO SAVEPOINT s15_x2"),
        ] {
            let name = |text| Sql::parse(text, dialect).normalized();
            assert_eq!(name(one), name(other));
            assert_ne!(name(one), name("SELECT b FROM u"));
        }
    }

    #[test]
    fn statements_are_displayed_with_their_values() {
        let values = ["1".to_owned(), "'x'".to_owned()];
        for (dialect, text, expected) in [
            (Dialect::Postgres, "SELECT $2,\n  '$1', $1, $3;", "SELECT 'x', '$1', 1, $3"),
            (Dialect::Mysql, "SELECT ?, '?', ? FROM `t`", "SELECT 1, '?', 'x' FROM t"),
            (
                Dialect::Postgres,
                r#"SELECT "product"."id", "product"."stock", "product"."price" FROM "product""#,
                "SELECT … FROM product",
            ),
        ] {
            assert_eq!(Sql::parse(text, dialect).display(&values), expected);
        }
    }

    #[test]
    fn unterminated_tokens_end_with_the_text() {
        for text in ["'é", "\"", "`a", "/*", "$a$ b", "$", "$0", "e'\\é", "'\\", "--"] {
            for dialect in [Dialect::Postgres, Dialect::Mysql] {
                assert!(Sql::parse(text, dialect).0.len() <= 4, "{text}");
            }
        }
    }
}
