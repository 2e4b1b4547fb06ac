//! Splits SQL into tokens, which is enough to name, classify and display a statement.

use std::{collections::BTreeSet, iter};

use crate::{app::model::statement::dialect::Dialect, engine::text::shorten};

/// The most characters of a value that are displayed, or compared as a key.
pub(crate) const VALUE_MAX: usize = 40;

/// A longer select list is displayed as an ellipsis.
const SELECT_LIST_MAX: usize = 30;
/// The most characters of a statement that a report has.
const LINE_MAX: usize = 20_000;
/// Tokens take many times the memory of their text.
const TOKENS_MAX: usize = 100_000;
const PLAIN_COMMANDS: &str = "begin call close commit deallocate delete discard do end insert \
    listen lock merge notify release replace reset rollback savepoint select set start unlisten \
    unlock update with";
/// The most values, conditions and assignments that are kept of a statement.
const TERMS_MAX: usize = 64;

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
    is_quoted: bool,
    follows_space: bool,
    /// The offset after it in the source.
    end: usize,
}

impl Token<'_> {
    fn is(&self, text: &str) -> bool {
        self.kind != TokenKind::Literal && !self.is_quoted && self.text.eq_ignore_ascii_case(text)
    }

    fn display<'a>(&'a self, parameters: &'a [String]) -> &'a str {
        match self.kind {
            TokenKind::Parameter(index) => parameters.get(index).map_or(self.text, String::as_str),
            _ => self.text,
        }
    }

    /// The value of a literal, a number or a parameter, without quotes.
    fn value(&self, parameters: &[String]) -> Option<String> {
        let is_number = !self.is_quoted && self.text.starts_with(|it: char| it.is_ascii_digit());
        let is_constant = is_number || ["true", "false"].iter().any(|it| self.is(it));
        let text = match self.kind {
            TokenKind::Parameter(index) => parameters.get(index)?,
            TokenKind::Literal => self.text,
            TokenKind::Word if is_constant => self.text,
            TokenKind::Word | TokenKind::Symbol => return None,
        };
        Some(shorten(text.trim_matches('\''), VALUE_MAX))
    }
}

/// A keyword or an identifier.
#[derive(Debug, Clone)]
pub(super) struct Word {
    /// In lower case, and without quotes.
    pub name: String,
    /// False if it is quoted, or follows a dot.
    pub may_be_keyword: bool,
    /// Whether a parenthesis follows.
    pub is_call: bool,
}

/// A token as a report shows it, with its value in place of a parameter.
#[derive(Debug, Clone)]
pub(crate) struct DisplayToken {
    pub text: String,
    pub is_value: bool,
    pub is_quoted: bool,
    pub follows_space: bool,
}

/// A column that an `UPDATE` sets, or an `INSERT` fills.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Assignment {
    pub column: String,
    /// Whether the database computes it from its present value, as in `n = n + 1`.
    pub is_relative: bool,
}

/// What a statement says about rows. Names are in lower case.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Clauses {
    /// Every value, in order.
    pub values: Vec<String>,
    /// The values after `WHERE`.
    pub filter_values: Vec<String>,
    /// The columns that must equal a value.
    pub equalities: Vec<String>,
    /// The value for each of them.
    pub equal_values: Vec<String>,
    /// Whether there is another kind of condition, such as a range.
    pub has_other_filter: bool,
    pub has_range: bool,
    /// The `SET` list of an update or an upsert.
    pub assignments: Vec<Assignment>,
}

impl Clauses {
    /// Each column that must equal a value, with that value.
    pub(crate) fn conditions(&self) -> impl Iterator<Item = (&String, &String)> + Clone {
        self.equalities.iter().zip(&self.equal_values)
    }

    pub(crate) fn assigns(&self, column: &str) -> bool {
        self.assignments.iter().any(|assignment| assignment.column == column)
    }
}

/// One or more statements, without comments.
pub(crate) struct Sql<'a> {
    source: &'a str,
    tokens: Vec<Token<'a>>,
    /// The last block comment, where sqlcommenter and Rails name the caller.
    pub comment: Option<&'a str>,
    pub is_truncated: bool,
}

impl<'a> Sql<'a> {
    pub(crate) fn parse(source: &'a str, dialect: Dialect) -> Self {
        let mut tokens = Vec::new();
        let mut comment = None;
        let mut parameters = 0;
        let mut follows_space = false;
        let mut end = 0;
        while end < source.len() && tokens.len() < TOKENS_MAX {
            let (length, kind) = scan(&source[end..], dialect, parameters);
            let token = &source[end..end + length];
            end += length;
            if let Some(kind) = kind {
                parameters += usize::from(matches!(kind, TokenKind::Parameter(_)));
                let is_word = kind == TokenKind::Word;
                let text = if is_word { token.trim_matches(['"', '`']) } else { token };
                tokens.push(Token {
                    kind,
                    text,
                    is_quoted: text.len() < token.len(),
                    follows_space,
                    end,
                });
            }
            comment = token.strip_circumfix("/*", "*/").or(comment);
            follows_space = kind.is_none();
        }
        Self { source, tokens, comment, is_truncated: end < source.len() }
    }

    /// The source of each statement. `None` if a semicolon may be part of one, as in the body of a
    /// procedure.
    pub(crate) fn statements(&self) -> Option<Vec<&'a str>> {
        let is_plain = |words: &Vec<Word>| {
            words.first().is_some_and(|first| PLAIN_COMMANDS.split(' ').any(|it| it == first.name))
                && !words.iter().any(|word| word.may_be_keyword && word.name == "atomic")
        };
        // MySQL executes these comments, which are no tokens.
        let has_code_comment = ["/*!", "/*M!"].iter().any(|it| self.source.contains(it));
        if self.is_truncated || has_code_comment || !self.words().iter().all(is_plain) {
            return None;
        }
        let mut start = 0;
        let parts = self.tokens.split_inclusive(|token| token.is(";")).filter_map(|tokens| {
            let end = tokens.last()?.end;
            let text = &self.source[std::mem::replace(&mut start, end)..end];
            (!tokens[0].is(";")).then_some(text)
        });
        Some(parts.collect())
    }

    /// Whether this lower-case text occurs anywhere, as in the body of a `DO` block.
    pub(crate) fn mentions(&self, text: &str) -> bool {
        self.source.to_lowercase().contains(text)
    }

    /// The source with `clause` after its last token, before any semicolon or comment.
    pub(crate) fn with_clause(&self, clause: &str) -> String {
        let end = self.tokens.iter().rfind(|token| !token.is(";")).map_or(0, |token| token.end);
        format!("{} {clause}{}", &self.source[..end], &self.source[end..])
    }

    /// The source with each string literal and each number replaced. `map` gets no quotes.
    pub(crate) fn map_literals(&self, map: impl Fn(&str) -> String) -> String {
        let mut text = String::new();
        let mut copied = 0;
        for token in self.tokens.iter().filter(|token| token.value(&[]).is_some()) {
            text += &self.source[copied..token.end - token.text.len()];
            text += &map_quoted(token.text, &map);
            copied = token.end;
        }
        text + &self.source[copied..]
    }

    pub(crate) fn clauses(&self, parameters: &[String]) -> Clauses {
        let tokens = &self.tokens;
        let values = |tokens: &[Token<'_>]| {
            tokens.iter().filter_map(|token| token.value(parameters)).take(TERMS_MAX).collect()
        };
        let filter = after(tokens, "where");
        let filter = until(filter, &["order", "limit", "group", "fetch", "returning", "for"]);
        let is_equality = |it: &&[Token<'_>]| it[1].is("=") && it[2].value(parameters).is_some();
        let equalities =
            filter.windows(3).filter(is_equality).filter(|it| it[0].kind == TokenKind::Word);
        let others = ["<", ">", "!", "&", "(", "between", "like", "ilike", "in", "is", "not", "or"];
        let is_grouping = |(index, token): &(usize, &Token<'_>)| {
            token.is("(")
                && (*index == 0 || filter[index - 1].is("and") || filter[index - 1].is("("))
        };
        let conjunctions = filter.iter().filter(|token| token.is("and")).count();
        let mut operators = filter.iter().enumerate().filter(|it| !is_grouping(it));
        let (equalities, equal_values): (Vec<String>, Vec<String>) = equalities
            .take(TERMS_MAX)
            .filter_map(|it| Some((it[0].text.to_lowercase(), it[2].value(parameters)?)))
            .unzip();
        Clauses {
            values: values(tokens),
            filter_values: values(filter),
            has_range: filter
                .iter()
                .any(|token| ["<", ">", "between"].iter().any(|it| token.is(it))),
            has_other_filter: operators.any(|(_, it)| others.iter().any(|other| it.is(other)))
                || !filter.is_empty() && equalities.len() <= conjunctions,
            equalities,
            equal_values,
            assignments: assignments(tokens),
        }
    }

    /// The distinct values that the rows of `INSERT … VALUES` have in a unique index of the catalog.
    pub(super) fn inserted_keys(&self, index: &str, parameters: &[String]) -> Vec<Vec<String>> {
        let insert = after(&self.tokens, "into");
        let names = Vec::from_iter(items(after(until(insert, &["values"]), "(")));
        let key = |row: &[Token<'_>]| -> Option<Vec<String>> {
            let cell = |column: &str| {
                let (number, name) = column.split_once(':')?;
                let is_named = |token: &Token<'_>| token.text.eq_ignore_ascii_case(name);
                let position = match names[..] {
                    [[]] => number.parse::<usize>().ok()?.checked_sub(1)?,
                    _ => names.iter().position(|tokens| tokens.iter().any(is_named))?,
                };
                items(after(row, "("))
                    .nth(position)?
                    .iter()
                    .find_map(|token| token.value(parameters))
            };
            index.split(',').map(cell).collect()
        };
        let rows = items(until(after(insert, "values"), &["on", "returning"]));
        let mut seen = BTreeSet::new();
        rows.filter_map(key).filter(|key| seen.insert(key.clone())).collect()
    }

    /// The words of each statement.
    pub(super) fn words(&self) -> Vec<Vec<Word>> {
        let statements = self.tokens.split(|token| token.is(";")).filter(|it| !it.is_empty());
        let words = |tokens: &[Token<'_>]| {
            let is_at = |index: Option<usize>, symbol| {
                index.and_then(|index| tokens.get(index)).is_some_and(|token| token.is(symbol))
            };
            let words =
                tokens.iter().enumerate().filter(|(_, token)| token.kind == TokenKind::Word);
            words
                .map(|(index, token)| Word {
                    name: token.text.to_lowercase(),
                    may_be_keyword: !token.is_quoted && !is_at(index.checked_sub(1), "."),
                    is_call: is_at(Some(index + 1), "("),
                })
                .collect()
        };
        statements.map(words).collect()
    }

    pub(super) fn has_star(&self) -> bool {
        self.tokens.iter().any(|token| token.is("*"))
    }

    /// The text without values and generated names, which differ between runs. A word with a digit
    /// counts as generated, unless it is one of `tables`.
    pub(crate) fn normalized(&self, tables: &BTreeSet<String>) -> String {
        let mut words: Vec<&str> = Vec::new();
        for token in &self.tokens {
            let is_value = match token.kind {
                TokenKind::Word => {
                    token.text.contains(|it: char| it.is_ascii_digit())
                        && !tables.contains(&token.text.to_lowercase())
                }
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

    pub(crate) fn display_tokens(&self, values: &[String]) -> Vec<DisplayToken> {
        let display = |token: &Token<'_>| DisplayToken {
            text: token.display(values).to_owned(),
            is_value: token.value(values).is_some(),
            is_quoted: token.is_quoted,
            follows_space: token.follows_space,
        };
        self.tokens.iter().map(display).collect()
    }

    /// One line, with `values` in place of the parameters. The short form leaves out long lists of
    /// columns, and the tables that qualify columns.
    pub(crate) fn display(&self, values: &[String], is_short: bool) -> String {
        let mut text = String::new();
        let mut rest = self.tokens.as_slice();
        while let [token, following @ ..] = rest {
            if token.follows_space && !text.is_empty() {
                text.push(' ');
            }
            if is_short
                && token.kind == TokenKind::Word
                && token.value(values).is_none()
                && following.first().is_some_and(|next| next.is("."))
            {
                rest = &following[1..];
                continue;
            }
            text.extend(token.display(values).chars().take(LINE_MAX));
            rest = following;
            if is_short
                && token.is("select")
                && let Some(length) = long_select_list(rest)
            {
                text += " …";
                rest = &rest[length..];
            }
        }
        let text = text.trim_end_matches([';', ' ']).replace(char::is_control, " ");
        shorten(&text, LINE_MAX)
    }
}

/// Replaces what is between the quotes of a literal, or all of it if it has none.
pub(crate) fn map_quoted(literal: &str, map: impl Fn(&str) -> String) -> String {
    let parts = ["'", "E'", "e'", "\""].into_iter().find_map(|open| {
        let close = &open[open.len() - 1..];
        Some((open, literal.strip_circumfix(open, close)?, close))
    });
    let (open, content, close) = parts.unwrap_or(("", literal, ""));
    [open, &map(content), close].concat()
}

fn after<'a, 'b>(tokens: &'a [Token<'b>], keyword: &str) -> &'a [Token<'b>] {
    tokens.iter().position(|token| token.is(keyword)).map_or(&[], |at| &tokens[at + 1..])
}

fn until<'a, 'b>(tokens: &'a [Token<'b>], keywords: &[&str]) -> &'a [Token<'b>] {
    let end = tokens.iter().position(|token| keywords.iter().any(|it| token.is(it)));
    &tokens[..end.unwrap_or(tokens.len())]
}

/// Splits a list at the commas that are outside of parentheses.
fn items<'a, 'b>(list: &'a [Token<'b>]) -> impl Iterator<Item = &'a [Token<'b>]> {
    let mut depth = 0;
    list.split(move |token| {
        depth += i32::from(token.is("(")) - i32::from(token.is(")"));
        depth == 0 && token.is(",")
    })
}

fn assignments(tokens: &[Token<'_>]) -> Vec<Assignment> {
    let list = match after(tokens, "set") {
        [] => after(after(tokens, "duplicate"), "update"),
        list => list,
    };
    let terms = items(until(list, &["where", "returning"]));
    let assignment = |term: &[Token<'_>]| {
        let (name, value) = term.split_at(term.iter().position(|token| token.is("="))?);
        let column = name.last()?.text;
        // `excluded.n` and `VALUES(n)` are the client's value.
        let is_clients = |at: usize| {
            at >= 2
                && ["excluded", "values", "new"]
                    .iter()
                    .any(|name| value[at - 2].text.eq_ignore_ascii_case(name))
        };
        let is_column = |token: &Token<'_>| {
            token.kind == TokenKind::Word && token.text.eq_ignore_ascii_case(column)
        };
        let is_relative = (0..value.len()).any(|at| is_column(&value[at]) && !is_clients(at));
        Some(Assignment { column: column.to_lowercase(), is_relative })
    };
    terms.filter_map(assignment).take(TERMS_MAX).collect()
}

/// The number of tokens before `FROM`, if they are a long list of plain columns.
fn long_select_list(tokens: &[Token<'_>]) -> Option<usize> {
    let end =
        tokens.iter().position(|token| ["from", "(", ")", ";"].iter().any(|it| token.is(it)))?;
    let width: usize = tokens[..end].iter().map(|token| token.text.len()).sum();
    (tokens[end].is("from") && width > SELECT_LIST_MAX).then_some(end)
}

/// The source of every token that the server executes, however many there are. That includes the
/// content of MySQL's `/*! … */`, which [`Sql`] must skip to keep its labels.
pub(crate) fn lexemes(mut rest: &str, dialect: Dialect) -> impl Iterator<Item = &str> {
    let is_mysql = dialect == Dialect::Mysql;
    let is_name = |character: char| character.is_alphanumeric() || "_$".contains(character);
    let mut is_in_code_comment = false;
    iter::from_fn(move || {
        while !rest.is_empty() {
            if is_mysql && let Some(code) = rest.strip_prefix("/*!").or(rest.strip_prefix("/*M!")) {
                is_in_code_comment = true;
                rest = code.trim_start_matches(char::is_numeric);
                continue;
            }
            let (length, is_token) = match scan(rest, dialect, 0) {
                _ if is_in_code_comment && rest.starts_with("*/") => {
                    is_in_code_comment = false;
                    (2, false)
                }
                _ if is_mysql
                    && rest.starts_with("--")
                    && rest[2..].starts_with(|next| next > ' ') =>
                {
                    (1, true)
                }
                _ if !is_mysql && rest.starts_with("/*") => (nested_comment(rest), false),
                (_, Some(TokenKind::Word)) if rest.starts_with(is_name) => {
                    (rest.len() - rest.trim_start_matches(is_name).len(), true)
                }
                (length, kind) => (length, kind.is_some()),
            };
            let (token, following) = rest.split_at(length);
            rest = following;
            if is_token {
                return Some(token);
            }
        }
        None
    })
}

/// The length of a block comment of PostgreSQL.
fn nested_comment(text: &str) -> usize {
    let mut depth = 0;
    let mut end = 0;
    while let Some(pair) = text.as_bytes().get(end..end + 2) {
        let change = i32::from(pair == b"/*") - i32::from(pair == b"*/");
        depth += change;
        end += 1 + usize::from(change != 0);
        if depth == 0 {
            return end;
        }
    }
    text.len()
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
            let name = |text| Sql::parse(text, dialect).normalized(&BTreeSet::new());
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
            assert_eq!(Sql::parse(text, dialect).display(&values, true), expected);
        }
    }

    #[test]
    fn clauses_tell_equalities_from_other_conditions() {
        for (filter, equalities, has_other_filter) in [
            ("(t.a = $1 AND \"B\" = 'x') ORDER BY c LIMIT 1", &["a", "b"][..], false),
            ("a = 1 AND b <= 2", &["a"], true),
            ("a = 1 AND on_call", &["a"], true),
            ("lower(a) = 'x'", &[], true),
        ] {
            let text = format!("SELECT * FROM t WHERE {filter}");
            let clauses = Sql::parse(&text, Dialect::Postgres).clauses(&["7".to_owned()]);
            assert_eq!(clauses.equalities, equalities, "{filter}");
            assert_eq!(clauses.has_other_filter, has_other_filter, "{filter}");
        }
    }

    #[test]
    fn an_assignment_is_relative_if_it_uses_the_stored_value() {
        for (text, expected) in [
            ("UPDATE t SET a = 1, b = greatest(t.b - 1, 0) WHERE a = a", [false, true]),
            (
                "INSERT INTO t VALUES (1) ON DUPLICATE KEY UPDATE a = VALUES(a), b = b",
                [false, true],
            ),
            (
                "INSERT INTO t VALUES (1) ON CONFLICT DO UPDATE SET a = t.a, b = excluded.b",
                [true, false],
            ),
        ] {
            let assignments = Sql::parse(text, Dialect::Mysql).clauses(&[]).assignments;
            assert_eq!(assignments.iter().map(|it| it.is_relative).collect::<Vec<_>>(), expected);
        }
    }

    #[test]
    fn statements_are_split_and_extended_outside_of_literals_and_comments() {
        let sql = Sql::parse("BEGIN;; SELECT ';' /* ; */; END", Dialect::Postgres);
        assert_eq!(sql.statements().unwrap(), ["BEGIN;", " SELECT ';' /* ; */;", " END"]);
        let sql = Sql::parse("SELECT 1 FROM \"t\"; -- end", Dialect::Postgres);
        assert_eq!(sql.with_clause("FOR UPDATE"), "SELECT 1 FROM \"t\" FOR UPDATE; -- end");
    }

    #[test]
    fn unterminated_tokens_end_with_the_text() {
        for text in ["'é", "\"", "`a", "/*", "$a$ b", "$", "$0", "e'\\é", "'\\", "--"] {
            for dialect in [Dialect::Postgres, Dialect::Mysql] {
                assert!(Sql::parse(text, dialect).tokens.len() <= 4, "{text}");
            }
        }
    }

    #[test]
    fn a_script_with_an_executable_comment_is_not_split() {
        let sql = Sql::parse("SELECT 1; /*!40101 SET NAMES utf8 */; SELECT 2", Dialect::Mysql);
        assert_eq!(sql.statements(), None);
    }
}
